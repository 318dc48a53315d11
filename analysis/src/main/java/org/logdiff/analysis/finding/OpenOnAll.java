package org.logdiff.analysis.finding;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.align.BatchLocator;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.evidence.PartitionTransactions;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.transaction.CoordinatorWord;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.ProducerEvents;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * A transaction that has held up the consumers of all replicas alike for longer than a running one
 * does.
 */
public record OpenOnAll(
    PartitionContext context, PartitionTransactions transactions, List<ProducerEvent> events) {
  /** The default of transaction.max.timeout.ms. */
  private static final long LONGEST_TRANSACTION_MS = 15 * 60_000;

  Optional<Finding> finding() throws IOException {
    Replica longest =
        Collections.max(context.replicas(), Comparator.comparingLong(Replica::logEndOffset));
    long offset = Arrays.stream(context.lastStableOffsets()).max().orElseThrow();
    int first = ProducerEvents.firstAbove(events, offset - 1);
    if (offset >= longest.logEndOffset() || first == events.size()) {
      return Optional.empty();
    }
    Optional<TransactionPart> open =
        transactions
            .ledger()
            .partOf(events.get(first).producerId(), offset)
            .filter(
                part ->
                    transactions.losses().stream()
                        .noneMatch(loss -> loss.part().producerId() == part.producerId()));
    Optional<BatchLocator.Located> last =
        new BatchLocator().holding(longest, longest.logEndOffset() - 1);
    if (open.isEmpty() || last.isEmpty()) {
      return Optional.empty();
    }
    TransactionPart part = open.get();
    long latestMs = last.get().header().maxTimestamp();
    // Data carries what its producer likes; the marker before it carries a broker's clock.
    long sinceMs = Math.max(events.get(first).lastTimestamp(), timeOfMarkerBefore(first));
    boolean isOverdue = sinceMs >= 0 && latestMs - sinceMs > LONGEST_TRANSACTION_MS;
    Optional<CoordinatorWord.Decision> ended =
        part.decision()
            .filter(decision -> decision.completedMs().orElse(Long.MAX_VALUE) < latestMs);
    return isOverdue || ended.isPresent()
        ? Optional.of(finding(part, offset, sinceMs, latestMs, ended))
        : Optional.empty();
  }

  private long timeOfMarkerBefore(int event) {
    for (int i = event - 1; i >= 0; i--) {
      if (events.get(i).kind().isEnd()) {
        return events.get(i).lastTimestamp();
      }
    }
    return -1;
  }

  private Finding finding(
      TransactionPart part,
      long offset,
      long sinceMs,
      long latestMs,
      Optional<CoordinatorWord.Decision> ended) {
    FindingKind kind = FindingKind.OPEN_ON_ALL_REPLICAS;
    long seconds = Math.max(0, latestMs - sinceMs) / 1000;
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, context.partition(), context.topicId(), "", null, offset),
            null,
            "a transaction of producer %d is open from %d on all replicas, since %s: for %s when the log ends"
                .formatted(
                    part.producerId(),
                    offset,
                    Instant.ofEpochMilli(sinceMs),
                    seconds < 120 ? seconds + " s" : seconds / 60 + " minutes"))
        .confidence(Confidence.INFERRED)
        .at(offset)
        .producerId(part.producerId())
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "no replica has an end marker after its data",
                    "section 4"),
                new Step(
                    Confidence.INFERRED,
                    ended
                        .map(CoordinatorWord.Decision::text)
                        .orElse(
                            "by default a coordinator aborts a transaction after 15 minutes at the latest"),
                    "section 6")))
        .assumptions(List.of("the timestamps of the batches are the times of writing"))
        .effects(
            context.replicas().stream()
                .map(
                    replica ->
                        new Effect(
                            replica.name(),
                            "read_committed",
                            "the last stable offset is stuck at " + offset))
                .toList())
        .exhibits(ended.map(CoordinatorWord.Decision::exhibits).orElse(List.of()))
        .remedy(
            List.of(
                "See what would release it: logdiff txns DIR --partition "
                    + context.partition()
                    + " --open",
                "Rebuilding a replica does not help: all have the same."))
        .build();
  }
}
