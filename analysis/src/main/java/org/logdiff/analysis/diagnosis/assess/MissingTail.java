package org.logdiff.analysis.diagnosis.assess;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The batches that a replica would fetch from a longer log with the same leader epoch history, as
 * byte ranges of that log's files.
 *
 * @param recipient the node id of the shorter replica
 * @param source the node id of the longer replica
 * @param kept the recipient's active segment, without a torn batch at its end
 * @param parts of the source's segments, in order
 * @param mayBeTakenForCleaned whether the recipient's cleaner checkpoint may be beyond its log end
 */
public record MissingTail(
    int recipient,
    int source,
    OffsetRange offsets,
    Part kept,
    List<Part> parts,
    boolean mayBeTakenForCleaned) {
  /** A range of bytes in the log file of a segment. */
  public record Part(long baseOffset, long fileBytes, long position, long bytes) {}

  /** Empty if the logs have diverged, or if the files do not show where to join them. */
  static Optional<MissingTail> of(Replica shorter, Replica longer) {
    try {
      return locate(shorter, longer);
    } catch (IOException e) {
      return Optional.empty(); // the report lists the files that could not be read
    }
  }

  private static Optional<MissingTail> locate(Replica shorter, Replica longer) throws IOException {
    long first = shorter.logEndOffset();
    if (!longer.covers(first)
        || !hasBrokersFiles(shorter)
        || !hasBrokersFiles(longer)
        || !isContinuedBy(shorter, longer)) {
      return Optional.empty();
    }
    Optional<BatchLocator.Located> next = new BatchLocator().firstAbove(longer, first - 1);
    Optional<Part> kept = activeSegment(shorter);
    Optional<Part> last = activeSegment(longer);
    if (next.isEmpty() || kept.isEmpty() || last.isEmpty()) {
      return Optional.empty();
    }
    List<Part> parts = new ArrayList<>();
    for (Segment segment : longer.segments()) {
      if (segment.baseOffset() >= next.get().segment().baseOffset()) {
        long from = parts.isEmpty() ? next.get().position() : 0;
        long until =
            segment.baseOffset() == last.get().baseOffset ? last.get().bytes : segment.sizeBytes();
        parts.add(new Part(segment.baseOffset(), segment.sizeBytes(), from, until - from));
      }
    }
    return Optional.of(
        new MissingTail(
            shorter.nodeId().orElseThrow(),
            longer.nodeId().orElseThrow(),
            new OffsetRange(first, longer.logEndOffset() - 1),
            kept.get(),
            parts,
            !shorter.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
                || shorter.cleanedTo().orElse(0) > first));
  }

  private static boolean hasBrokersFiles(Replica replica) {
    return replica.fetched().isEmpty()
        && replica.slim().isEmpty()
        && replica.segments().stream()
            .allMatch(each -> each.log().path().toString().endsWith(".log"));
  }

  /** Two logs with the same leader epoch at an offset have the same history up to it (KIP-101). */
  private static boolean isContinuedBy(Replica shorter, Replica longer) {
    long last = shorter.logEndOffset() - 1;
    OptionalInt epoch = shorter.leaderEpochs().epochAt(last);
    return epoch.equals(longer.leaderEpochs().epochAt(last))
        && (epoch.isPresent()
            || (!shorter.covers(last)
                && longer.leaderEpochs().epochAt(longer.logEndOffset() - 1).isPresent()));
  }

  private static Optional<Part> activeSegment(Replica replica) throws IOException {
    Segment active = replica.segments().get(replica.segments().size() - 1);
    Optional<Long> intactBytes =
        active.baseOffset() == replica.logEndOffset()
            ? Optional.of(0L)
            : new BatchLocator()
                .holding(replica, replica.logEndOffset() - 1)
                .filter(batch -> batch.segment().baseOffset() == active.baseOffset())
                .map(batch -> batch.position() + batch.header().sizeBytes());
    return intactBytes.map(bytes -> new Part(active.baseOffset(), active.sizeBytes(), 0, bytes));
  }

  public long bytes() {
    return parts.stream().mapToLong(Part::bytes).sum();
  }
}
