package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.ExaminedFile;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.privacy.Shown;

/** The files of a replica as they were when the comparison began, and what has become of them. */
public final class ExaminedFiles {
  private final Replica replica;
  private final List<DirectoryEntry> entries = new ArrayList<>();

  /**
   * Looks at all files of an opened replica that a broker puts there, and at its log dir's own.
   *
   * @param logDir of the replica
   * @throws IOException if a directory cannot be listed
   */
  public ExaminedFiles(Replica replica, Path logDir) throws IOException {
    this.replica = replica;
    for (DirectoryEntry entry : replica.view().list(replica.directory())) {
      boolean isKnown = LogFileName.parse(entry.name()).kind() != LogFileName.Kind.UNRECOGNISED;
      if (isKnown && !entry.isDirectory() && !entry.isBrokenLink()) {
        entries.add(entry);
      }
    }
    add(logDir.resolve(MetaProperties.FILE_NAME));
    for (OffsetCheckpoint.Kind kind : OffsetCheckpoint.Kind.values()) {
      add(logDir.resolve(kind.fileName()));
    }
    entries.sort(Comparator.comparing(DirectoryEntry::path));
  }

  private void add(Path file) {
    described(replica.view(), file).filter(entry -> !entry.isDirectory()).ifPresent(entries::add);
  }

  private static Optional<DirectoryEntry> described(EvidenceView view, Path file) {
    try {
      return Optional.ofNullable(view.describe(file));
    } catch (IOException e) {
      return Optional.empty(); // whoever wants to read it has complained about it
    }
  }

  /**
   * What is to be said of each file, now that the comparison has ended.
   *
   * @param withDigest whether to read all files again for their SHA-256
   * @param failures takes what could not be read
   */
  public List<ExaminedFile> after(boolean withDigest, List<String> failures) {
    Map<Path, Segment> segments = new HashMap<>();
    replica.segments().forEach(segment -> segments.put(segment.log().path(), segment));
    FileDigest digest = withDigest ? new FileDigest() : null;
    List<ExaminedFile> files = new ArrayList<>();
    for (DirectoryEntry entry : entries) {
      Segment segment = segments.get(entry.path());
      files.add(
          new ExaminedFile(
              replica.name(),
              entry.path(),
              entry.sizeBytes(),
              entry.lastModifiedMs(),
              segment == null ? null : firstOffset(segment),
              segment == null ? null : lastOffset(segment),
              hasChanged(replica.view(), entry),
              withDigest ? digest(replica.view(), digest, entry.path(), failures) : null));
    }
    return files;
  }

  private static boolean hasChanged(EvidenceView view, DirectoryEntry before) {
    return described(view, before.path())
        .filter(now ->
            now.sizeBytes() == before.sizeBytes()
                && now.lastModifiedMs() == before.lastModifiedMs()
                && now.fileKey().equals(before.fileKey()))
        .isEmpty();
  }

  private static String digest(
      EvidenceView view, FileDigest digest, Path file, List<String> failures) {
    try {
      return digest.of(view, file);
    } catch (IOException e) {
      failures.add("no SHA-256 of " + Shown.path(file) + ": " + Shown.message(e));
      return null;
    }
  }

  private Long firstOffset(Segment segment) {
    try {
      return new BatchLocator()
          .firstAbove(replica, segment.baseOffset() - 1)
          .filter(batch -> batch.segment() == segment)
          .map(batch -> batch.header().baseOffset())
          .orElse(null);
    } catch (IOException e) {
      return null; // the comparison has failed on it too
    }
  }

  private static Long lastOffset(Segment segment) {
    try {
      long end = LogEnd.of(segment);
      return end > segment.baseOffset() ? end - 1 : null;
    } catch (IOException e) {
      return null; // the comparison has failed on it too
    }
  }
}
