package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Premises;
import org.logdiff.format.disk.DirectoryEntry;

/**
 * The time since which the operator's answer must hold. It must not be later than the writing of
 * the record in question, or a truthful answer could leave out the outage that matters.
 */
final class QuestionPeriod {
  /** The default of message.timestamp.after.max.ms since Kafka 4.0. */
  private static final long MOST_AHEAD_MS = 3_600_000;

  private static final long MINUTE_MS = 60_000;

  private QuestionPeriod() {}

  static Premises.Inquiry of(PartitionEvidence evidence, long offset) throws IOException {
    PartitionContext context = evidence.context();
    Long shortestMs = context.cluster().deleteRetention().certainLowestMs().orElse(null);
    OptionalLong byBroker = byBrokerClock(evidence, offset);
    OptionalLong sinceMs = byBroker.isPresent() ? byBroker : byProducerClock(evidence, offset);
    return new Premises.Inquiry(
        sinceMs.isPresent() ? Math.floorDiv(sinceMs.getAsLong(), MINUTE_MS) * MINUTE_MS : null,
        byBroker.isEmpty() && sinceMs.isPresent(),
        shortestMs,
        List.of(),
        List.of(),
        context.cluster().cited().isPresent()
            && context.cluster().logged().filter(logs -> logs.hasGapAbove(offset)).isEmpty());
  }

  /** The beginning of the offset's leader epoch, or the last marker below the offset. */
  private static OptionalLong byBrokerClock(PartitionEvidence evidence, long offset) {
    int epoch = evidence.context().epochAt(offset);
    LongStream elections =
        evidence.context().cluster().leadership().events().stream()
            .filter(event -> event.leaderEpoch() == epoch)
            .limit(1)
            .filter(event -> event.kind() != PartitionEvent.Kind.SNAPSHOT)
            .mapToLong(PartitionEvent::timestampMs);
    return LongStream.concat(elections, markerTimes(evidence, each -> each < offset)).max();
  }

  /**
   * The earliest timestamp around the offset; empty if the files show that this clock was ahead.
   */
  private static OptionalLong byProducerClock(PartitionEvidence evidence, long offset)
      throws IOException {
    long earliestMs = Long.MAX_VALUE;
    long latestPossibleMs =
        markerTimes(evidence, each -> each > offset).min().orElse(Long.MAX_VALUE);
    for (Replica replica : evidence.context().replicas()) {
      for (long at : List.of(Math.max(0, offset - 1), offset, replica.logEndOffset() - 1)) {
        Optional<BatchLocator.Located> batch = new BatchLocator().firstEndingAtOrAbove(replica, at);
        if (batch.isPresent() && batch.get().header().maxTimestamp() >= 0) {
          earliestMs = Math.min(earliestMs, batch.get().header().maxTimestamp());
          DirectoryEntry file = replica.view().describe(batch.get().segment().log().path());
          if (file != null) {
            latestPossibleMs = Math.min(latestPossibleMs, file.lastModifiedMs());
          }
        }
      }
    }
    return earliestMs == Long.MAX_VALUE || earliestMs - MOST_AHEAD_MS > latestPossibleMs
        ? OptionalLong.empty()
        : OptionalLong.of(earliestMs - MOST_AHEAD_MS);
  }

  private static LongStream markerTimes(PartitionEvidence evidence, LongPredicate offsets) {
    return evidence.survey().events.stream()
        .filter(batch -> batch.kind().isEnd() && offsets.test(batch.firstOffset()))
        .mapToLong(ProducerEvent::lastTimestamp)
        .filter(timestampMs -> timestampMs > 0);
  }
}
