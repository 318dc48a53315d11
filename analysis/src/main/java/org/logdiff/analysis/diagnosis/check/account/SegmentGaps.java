package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.layout.LogFileName;

/**
 * Judges the offsets between the last batch of a segment and the base offset of the next one. That
 * a topic is compacted explains no gap: a cleaner must have been there.
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>an index or a producer snapshot names batches in the gap ({@link SegmentTraces})</td><td>missing</td></tr>
 * <tr><td>only an empty segment follows, and the broker has closed the log before the gap</td><td>perhaps missing</td></tr>
 * <tr><td>this broker's cleaner has reached the gap, by its checkpoint, by the files that it has replaced, or by gaps inside a neighbouring segment</td><td>perhaps compacted</td></tr>
 * <tr><td>the topic was compacted, and the replica can have fetched the gap from a leader</td><td>perhaps compacted</td></tr>
 * <tr><td>the topic is not compacted</td><td>missing</td></tr>
 * <tr><td>else</td><td>perhaps missing</td></tr>
 * </table>
 */
final class SegmentGaps {
  private final PartitionSurroundings evidence;
  private final Replica replica;
  private final List<Replica> others;
  private final List<Long> orphanedIndexes;
  private final List<Long> deletedBaseOffsets;

  SegmentGaps(
      PartitionSurroundings evidence,
      Replica replica,
      List<Replica> others,
      List<Long> orphanedIndexes,
      List<Long> deletedBaseOffsets) {
    this.evidence = evidence;
    this.replica = replica;
    this.others = others;
    this.orphanedIndexes = orphanedIndexes;
    this.deletedBaseOffsets = deletedBaseOffsets;
  }

  /**
   * @param segment the number of the one before the gap
   * @param to the base offset of the next
   */
  Expiry.Judgement of(int segment, long from, long to) throws IOException {
    Optional<String> trace =
        SegmentTraces.inGap(
            replica,
            replica.segments().get(segment),
            new OffsetRange(from, to - 1),
            orphanedIndexes);
    if (trace.isPresent()) {
      return new Expiry.Judgement(Reason.MISSING, trace.get());
    }
    if (isAddedAfterShutdown(segment + 1, from)) {
      return new Expiry.Judgement(
          Reason.PERHAPS_MISSING,
          "only the empty %s says that they existed, and the broker has closed the log at offset %d. If somebody has created that file, move it away"
              .formatted(LogFileName.of(LogFileName.Kind.LOG, to), from));
    }
    if (wasCleanedHere(segment, to)) {
      return new Expiry.Judgement(Reason.PERHAPS_COMPACTED, "the log cleaner has been there");
    }
    boolean wasCompacted =
        Stream.concat(Stream.of(replica), others.stream())
                .anyMatch(each -> each.cleanedTo().orElse(0) > from)
            || evidence.config().history(ConfigKey.CLEANUP_POLICY, evidence.nodeId()).stream()
                .anyMatch(policy -> policy.value().asPolicies().contains("compact"));
    if (wasCompacted && mayHaveFetched(from, to)) {
      return new Expiry.Judgement(
          Reason.PERHAPS_COMPACTED, "the broker may have fetched the log after its compaction");
    }
    if (wasCompacted) {
      return new Expiry.Judgement(
          Reason.PERHAPS_MISSING,
          replica.cleanedTo().isPresent()
              ? "the cleaner's checkpoint is at offset %d, so no finished compaction has reached them"
                  .formatted(replica.cleanedTo().getAsLong())
              : "the topic is compacted, but nothing shows that a log cleaner has reached them");
    }
    return evidence.config().last(evidence.nodeId()).mayBeCompacted()
        ? new Expiry.Judgement(
            Reason.PERHAPS_MISSING,
            "a segment is missing, unless the topic is compacted (give its settings with --config)")
        : new Expiry.Judgement(
            Reason.MISSING, "the topic is not compacted, so its offsets have no gaps");
  }

  private boolean isAddedAfterShutdown(int segment, long endOffset) {
    return segment + 1 == replica.segments().size()
        && replica.segments().get(segment).sizeBytes() == 0
        && replica.lastStop().hasClosedAt(endOffset);
  }

  /** Gaps in the segment before count only if the checkpoint does not already explain them. */
  private boolean wasCleanedHere(int segment, long to) throws IOException {
    Segment before = replica.segments().get(segment);
    long cleanedTo = replica.cleanedTo().orElse(0);
    return cleanedTo >= to
        || deletedBaseOffsets.contains(before.baseOffset())
        || (cleanedTo <= before.baseOffset() && hasGaps(before))
        || hasGaps(replica.segments().get(segment + 1));
  }

  /**
   * A cleaner stays below the high watermark, so only a replica outside the ISR can fetch offsets
   * that the leader has compacted. Deleted segments in the gap show that the broker had them.
   */
  private boolean mayHaveFetched(long from, long to) {
    if (replica.cleanedTo().isPresent()
        && deletedBaseOffsets.stream().anyMatch(base -> from <= base && base < to)) {
      return false;
    }
    List<PartitionEvent> history = evidence.history();
    if (history.isEmpty() || evidence.nodeId().isEmpty()) {
      return true;
    }
    int node = evidence.nodeId().get();
    if (history.stream().allMatch(event -> event.replicas().equals(List.of(node)))) {
      return false;
    }
    int inIsr = (int) history.stream().takeWhile(event -> event.isr().contains(node)).count();
    if (history.get(0).kind() != PartitionEvent.Kind.CREATED || inIsr == 0) {
      return true;
    }
    return inIsr < history.size() && !hasStoppedFor(history.get(inIsr), node);
  }

  /** Whether the broker left the ISR because it stopped, and has not run since. */
  private boolean hasStoppedFor(PartitionEvent leaving, int node) {
    List<BrokerEvent> events = evidence.metadata().brokerEvents(node);
    return !events.isEmpty()
        && events.get(events.size() - 1).kind() != BrokerEvent.Kind.UNFENCED
        && events.stream()
            .filter(event -> event.timestampMs() >= leaving.timestampMs())
            .allMatch(event ->
                event.kind() == BrokerEvent.Kind.CONTROLLED_SHUTDOWN
                    || event.kind() == BrokerEvent.Kind.FENCED)
        && events.stream().anyMatch(event -> event.timestampMs() == leaving.timestampMs());
  }

  /** Only compaction removes records from the inside of a segment. */
  private static boolean hasGaps(Segment segment) throws IOException {
    SegmentCursor spans = SegmentCursor.ofHeaders();
    spans.open(segment.log(), segment.baseOffset());
    long next = segment.baseOffset();
    for (SpanKind kind = spans.next(); kind == SpanKind.BATCH; kind = spans.next()) {
      if (spans.baseOffset() > next
          || spans.recordsCount() <= spans.lastOffset() - spans.baseOffset()) {
        return true;
      }
      next = spans.nextOffset();
    }
    return false;
  }
}
