package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.SegmentPath;
import org.logdiff.format.Decoded;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.disk.ZeroTail;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.layout.LogFileName;

/**
 * The offset or time index of a segment as a check meets it, whatever the log says.
 *
 * @param file where it lies or would lie
 * @param content empty if it is not there, or damaged by itself
 * @param damaged the entries of an index that was reported as damaged
 * @param endsInZeros whether the segment is closed and slots of its index are zero all the same
 */
record SegmentIndex<T>(Path file, Optional<T> content, Optional<T> damaged, boolean endsInZeros) {

  /** How an index of one kind is read, and what of it is looked at whatever its entries are. */
  record Kind<T>(
      LogFileName.Kind fileKind,
      int entrySizeBytes,
      Reader<T> reader,
      Function<byte[], Decoded<T>> decoder,
      ToIntFunction<T> entryCount,
      ToIntFunction<T> preallocatedCount) {}

  /** Reads an index whole. */
  @FunctionalInterface
  interface Reader<T> {
    Decoded<T> read(EvidenceView view, Path file) throws IOException;
  }

  /**
   * Opens the index of a segment and tells what is wrong with it by itself. That of an active
   * segment may be stale or half written unless the broker stopped in order.
   *
   * @param segment number of the segment
   * @throws IOException if the medium fails
   */
  static <T> SegmentIndex<T> open(ReplicaFindings findings, int segment, Kind<T> kind)
      throws IOException {
    CheckContext context = findings.context();
    Segment owner = context.replica().segments().get(segment);
    Path file = SegmentPath.of(owner, kind.fileKind());
    if (context.replica().view().describe(file) == null) {
      return new SegmentIndex<>(file, Optional.empty(), Optional.empty(), false);
    }
    boolean isActive = context.isActive(segment);
    boolean isComplete = !isActive || context.replica().copy().wasStoppedCleanly();
    Decoded<T> read =
        isComplete
            ? kind.reader().read(context.replica().view(), file)
            : readEntries(findings, file, kind);
    if (!read.isIntact()) {
      if (isComplete) {
        findings.add(DamagedIndex.draft(findings, file, read.damages()));
        return new SegmentIndex<>(file, Optional.empty(), read.value(), false);
      }
      return new SegmentIndex<>(file, Optional.empty(), Optional.empty(), false);
    }
    T content = read.value().orElseThrow();
    int zeros = kind.preallocatedCount().applyAsInt(content);
    boolean endsInZeros = !isActive && zeros > 0;
    if (endsInZeros) {
      int entries = kind.entryCount().applyAsInt(content);
      findings.add(DamagedIndex.zeros(findings, file, entries, zeros, kind.entrySizeBytes()));
    }
    return new SegmentIndex<>(file, Optional.of(content), Optional.empty(), endsInZeros);
  }

  /** A broker never uses what follows the entries, and rebuilds this index after a crash. */
  private static <T> Decoded<T> readEntries(ReplicaFindings findings, Path path, Kind<T> kind)
      throws IOException {
    EvidenceView view = findings.context().replica().view();
    try (ReadOnlyFile file = view.open(path)) {
      OptionalLong end = ZeroTail.presumedStart(file);
      if (end.isPresent() && file.sizeBytes() <= OffsetIndex.LIMIT_BYTES) {
        findings.noteUnreadIndexTail();
        return kind.decoder().apply(ZeroTail.shortened(file, end.getAsLong()));
      }
    }
    return kind.reader().read(view, path);
  }
}
