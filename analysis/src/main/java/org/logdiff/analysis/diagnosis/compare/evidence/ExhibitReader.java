package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.ExhibitContent;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.privacy.Shown;

/** Reads back what lies at the places that findings name. */
public final class ExhibitReader {
  /** More than that does not belong into a document. */
  static final int MOST_BYTES = 1 << 20;

  /** Longer stretches, of damage, are named and not digested. */
  private static final long LONGEST_DIGESTED_BYTES = 256L << 20;

  private static final int RECENT_PLACES = 4096;

  /** A place with its bytes can take a MiB. */
  private static final int RECENT_PLACES_WITH_BYTES = 32;

  private final EvidenceView view;
  private final boolean withBytes;

  /** Its buffer is far larger than most batches. */
  private SegmentCursor cursor;

  private final List<String> failures;
  private final Map<Path, String> logDirs;

  /** The findings of one loss cite the same few batches again and again. */
  private final Map<List<Object>, ExhibitContent> recent = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * @param logDirs the names of the brokers that they are of; an exhibit in one of them is of that
   *     broker
   * @param withBytes whether the bytes themselves are wanted
   * @param failures takes what could not be read
   */
  public ExhibitReader(
      EvidenceView view, Map<Path, String> logDirs, boolean withBytes, List<String> failures) {
    this.view = view;
    this.logDirs = logDirs;
    this.withBytes = withBytes;
    this.failures = failures;
  }

  /** The same findings, their exhibits with what lies there. */
  public List<Finding> read(List<Finding> findings) {
    return findings.stream().map(this::read).toList();
  }

  /** The same exhibits with what lies there. */
  public List<Exhibit> readAll(List<Exhibit> exhibits) {
    List<Exhibit> read = new ArrayList<>();
    for (Exhibit exhibit : exhibits) {
      read.add(
          exhibit.content() == null ? read(named(withOriginal(view, exhibit), logDirs)) : exhibit);
    }
    return read;
  }

  /** The same findings, each exhibit with the name of its broker; nothing is read. */
  public List<Finding> named(List<Finding> findings) {
    return findings.stream().map(finding -> named(finding, logDirs)).toList();
  }

  private static Finding named(Finding example, Map<Path, String> logDirs) {
    return FurtherKeys.changeAll(
        example,
        finding ->
            finding.with(
                finding.timeline(),
                LazyList.map(finding.exhibits(), each -> named(each, logDirs))));
  }

  /** Witnesses know only the log dir that they have read. */
  private static Exhibit named(Exhibit exhibit, Map<Path, String> logDirs) {
    return logDirs.entrySet().stream()
        .filter(logDir -> exhibit.file().startsWith(logDir.getKey()))
        .findFirst()
        .map(logDir -> exhibit.of(logDir.getValue()))
        .orElse(exhibit);
  }

  public Finding read(Finding finding) {
    return finding.with(finding.timeline(), readAll(finding.exhibits()));
  }

  private Exhibit read(Exhibit exhibit) {
    if (exhibit.length() > LONGEST_DIGESTED_BYTES) {
      return exhibit;
    }
    try {
      List<Object> place = List.of(exhibit.file(), exhibit.position(), exhibit.length());
      if (!recent.containsKey(place)) {
        if (recent.size() == (withBytes ? RECENT_PLACES_WITH_BYTES : RECENT_PLACES)) {
          recent.remove(recent.keySet().iterator().next());
        }
        cursor = cursor == null ? new SegmentCursor() : cursor;
        recent.put(place, content(view, exhibit, withBytes, cursor));
      }
      return exhibit.with(recent.get(place));
    } catch (IOException e) {
      failures.add("the evidence could not be read again: " + Shown.message(e));
      return exhibit;
    }
  }

  private static ExhibitContent content(
      EvidenceView view, Exhibit exhibit, boolean withBytes, SegmentCursor cursor)
      throws IOException {
    try (ReadOnlyFile file = view.open(exhibit.file())) {
      return content(file, exhibit.position(), exhibit.length(), withBytes, cursor);
    }
  }

  private static ExhibitContent content(
      ReadOnlyFile file, long position, long length, boolean withBytes, SegmentCursor cursor)
      throws IOException {
    String digest = new FileDigest().of(file, position, length);
    Optional<Bytes> bytes = Optional.empty();
    if (withBytes && length <= MOST_BYTES) {
      byte[] read = new byte[(int) length];
      file.readFully(read, 0, read.length, position);
      bytes = Optional.of(Bytes.copyOf(read));
    }
    return new ExhibitContent(digest, header(file, position, length, cursor), bytes);
  }

  /** Of a batch that fills the place and whose checksum holds; older messages have no such one. */
  private static Optional<RecordBatchHeader> header(
      ReadOnlyFile file, long position, long length, SegmentCursor cursor) throws IOException {
    if (length < RecordBatchHeader.SIZE_BYTES) {
      return Optional.empty();
    }
    byte[] head = new byte[RecordBatchHeader.SIZE_BYTES];
    file.readFully(head, 0, head.length, position);
    RecordBatchHeader header = RecordBatchHeader.read(head, 0);
    if (header.magic() != RecordBatchHeader.MAGIC) {
      return Optional.empty();
    }

    cursor.open(file, 0, position, position + length, 0);
    boolean isBatch = cursor.next() == SpanKind.BATCH && cursor.length() == length;
    return isBatch ? Optional.of(header) : Optional.empty();
  }

  private static Exhibit withOriginal(EvidenceView view, Exhibit exhibit) {
    return SlimCopies.of(view)
        .originalPosition(exhibit.file(), exhibit.position())
        .map(position ->
            new Exhibit(
                exhibit.replica(),
                exhibit.file(),
                exhibit.position(),
                exhibit.length(),
                exhibit.offset(),
                exhibit.shows()
                    + " (slim copy; in the original: position "
                    + position
                    + ", length "
                    + SlimCopies.of(view)
                        .originalLength(exhibit.file(), exhibit.position(), exhibit.length())
                    + ")"))
        .orElse(exhibit);
  }
}
