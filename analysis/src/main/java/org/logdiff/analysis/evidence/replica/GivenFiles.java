package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.disk.StandIns.StandIn;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/** Makes the notes about a partition's files whose name or form is not one that a broker writes. */
public final class GivenFiles {
  /** A segment in some form: its base offset, and that it is a log or packed. */
  private static final Pattern MAY_HOLD_RECORDS =
      Pattern.compile("(?i).*([0-9]{20}.*log|\\.(tar|tgz|zip|gz|zst|bz2|xz|lz4|7z|rar)).*");

  private static final Pattern SEGMENT_NAME = Pattern.compile("[0-9]{20}");
  private static final int NESTED_LEVELS = 6;
  private static final int TEXT_SAMPLE_BYTES = 256;
  private static final int COMPARED_BYTES = 64 << 10;

  private GivenFiles() {}

  public static void note(String replica, PartitionDirectory directory, List<NotExamined> notes) {
    MacNote.ofPartition(directory).ifPresent(notes::add);
    if (directory.view().showsOnlyDisk() && directory.unrecognised().isEmpty()) {
      return;
    }
    List<StandIn> others =
        directory.entries().stream()
            .map(DirectoryEntry::path)
            .map(directory.view()::standInAt)
            .flatMap(Optional::stream)
            .toList();
    if (!others.isEmpty()) {
      StandIn first = others.get(0);
      notes.add(
          new NotExamined(
              replica,
              Shown.fileName(first.source())
                  + (others.size() > 1 ? " and " + (others.size() - 1) + " more" : ""),
              "read " + (first.isUnpacked() ? "unpacked, " : "") + "as " + nameOf(first),
              false,
              true));
    }
    for (StandIn other : others) {
      other
          .trouble()
          .forEach(trouble ->
              notes.add(
                  new NotExamined(
                      replica,
                      Shown.fileName(other.source()),
                      Shown.foreign(trouble, "was not unpacked completely"),
                      true)));
    }
    directory.unrecognised().stream()
        .filter(entry -> !entry.name().equals(SlimCopy.GUARD))
        .filter(entry -> !entry.name().equals(FetchedReplica.FILE_NAME))
        .forEach(entry -> notes.add(unrecognised(directory.view(), replica, entry)));
  }

  private static String nameOf(StandIn standIn) {
    return Shown.fileName(standIn.shown());
  }

  /** The segments of another partition must not be mixed with those of this one. */
  private static String whereItBelongs(DirectoryEntry nested) {
    Optional<TopicPartition> around =
        PartitionDirectoryName.parse(
                String.valueOf(nested.path().toAbsolutePath().getParent().getFileName()))
            .map(PartitionDirectoryName::partition);
    return TopicPartition.parse(nested.name())
            .filter(named -> !around.equals(Optional.of(named)))
            .isPresent()
        ? "If it is the partition of that name, the whole directory belongs in a log dir of its broker"
        : "If it is a restored backup of this partition, its files belong one level higher";
  }

  private static NotExamined unrecognised(EvidenceView view, String replica, DirectoryEntry entry) {
    LogFileName name = LogFileName.parse(entry.name());
    if (name.kind() != LogFileName.Kind.UNRECOGNISED) {
      boolean isSegment = name.kind() == LogFileName.Kind.LOG && name.isInUse();
      return new NotExamined(
              replica, Shown.fileName(entry.path()), "expected a file, found a directory", true)
          .withCause(isSegment ? NotExamined.Cause.ABSENT_OFFSETS : NotExamined.Cause.OTHER);
    }
    if (entry.isDirectory()) {
      boolean hasRecords =
          hasOtherSegments(view, entry.path(), entry.path().getParent(), NESTED_LEVELS);
      return new NotExamined(
          replica,
          Shown.fileName(entry.path()),
          hasRecords
              ? "a directory with segments that the broker does not load. " + whereItBelongs(entry)
              : "not a file that a broker creates",
          hasRecords);
    }
    return new NotExamined(
        replica,
        Shown.fileName(entry.path()),
        view.unpackingRefusal(entry.path())
            .map(why -> Shown.foreign(why, "cannot be unpacked"))
            .orElse("not a file that a broker creates"),
        mayHaveOtherRecords(view, entry, entry.path().getParent()));
  }

  private static boolean hasOtherSegments(
      EvidenceView view, Path nested, Path partition, int levels) {
    try {
      return view.list(nested).stream()
          .anyMatch(entry ->
              entry.isDirectory()
                  ? levels > 1 && hasOtherSegments(view, entry.path(), partition, levels - 1)
                  : mayHaveOtherRecords(view, entry, partition));
    } catch (IOException e) {
      return true;
    }
  }

  /** Text has no batch, and neither has a copy of a segment any that the segment lacks. */
  private static boolean mayHaveOtherRecords(
      EvidenceView view, DirectoryEntry entry, Path partition) {
    if (!MAY_HOLD_RECORDS.matcher(entry.name()).matches()) {
      return false;
    }
    Matcher segment = SEGMENT_NAME.matcher(entry.name());
    try (ReadOnlyFile file = view.open(entry.path())) {
      return !segment.find()
          || !(isText(file)
              || isBeginningOf(view, file, partition.resolve(segment.group() + ".log")));
    } catch (IOException e) {
      return true;
    }
  }

  /** A segment begins with zeros, and packed data has no lines of printable characters. */
  private static boolean isText(ReadOnlyFile file) throws IOException {
    byte[] head = new byte[(int) Math.min(file.sizeBytes(), TEXT_SAMPLE_BYTES)];
    file.readFully(head, 0, head.length, 0);
    String text = new String(head, StandardCharsets.ISO_8859_1);
    return text.length() < RecordBatchHeader.CRC_POSITION
        || (text.contains(" ")
            && text.chars().allMatch(c -> (c >= ' ' && c < 0x7f) || Character.isWhitespace(c)));
  }

  private static boolean isBeginningOf(EvidenceView view, ReadOnlyFile copy, Path segment)
      throws IOException {
    try (ReadOnlyFile log = view.open(segment)) {
      byte[] ours = new byte[COMPARED_BYTES];
      byte[] theirs = new byte[COMPARED_BYTES];
      boolean isEqual = copy.sizeBytes() <= log.sizeBytes();
      for (long position = 0; isEqual && position < copy.sizeBytes(); position += COMPARED_BYTES) {
        int length = (int) Math.min(COMPARED_BYTES, copy.sizeBytes() - position);
        copy.readFully(ours, 0, length, position);
        log.readFully(theirs, 0, length, position);
        isEqual = Arrays.equals(ours, 0, length, theirs, 0, length);
      }
      return isEqual;
    }
  }
}
