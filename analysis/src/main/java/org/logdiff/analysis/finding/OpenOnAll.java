package org.logdiff.analysis.finding;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.align.BatchLocator;
import org.logdiff.analysis.assess.Detail;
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
import org.logdiff.analysis.transaction.InheritedLosses;
import org.logdiff.analysis.transaction.OpenAtLogEnd;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.ProducerEvents;
import org.logdiff.analysis.transaction.TransactionPart;
import org.logdiff.analysis.witness.MarkerTime;

/**
 * A transaction that has held up the consumers of all replicas alike for longer than a running one
 * does.
 */
public record OpenOnAll(
    PartitionContext context,
    PartitionTransactions transactions,
    InheritedLosses open,
    List<ProducerEvent> events) {

  Optional<Finding> finding() throws IOException {
    Replica longest =
        Collections.max(context.replicas(), Comparator.comparingLong(Replica::logEndOffset));
    long offset = Arrays.stream(context.lastStableOffsets()).max().orElseThrow();
    Optional<OpenAtLogEnd> holding =
        IntStream.range(0, context.replicas().size())
            .filter(
                r -> offset < longest.logEndOffset() && context.lastStableOffsets()[r] == offset)
            .boxed()
            .flatMap(r -> open.openOn(r).stream().limit(1))
            .findFirst()
            .filter(transaction -> !isLost(transaction.producerId()));
    if (holding.isEmpty()) {
      return Optional.empty();
    }
    Optional<BatchLocator.Located> last =
        new BatchLocator().holding(longest, longest.logEndOffset() - 1);
    if (last.isEmpty()) {
      return Optional.empty();
    }
    OpenAtLogEnd transaction = holding.get();
    long latestMs = last.get().header().maxTimestamp();
    long sinceMs = sinceMs(transaction);
    boolean isOverdue = sinceMs >= 0 && latestMs - sinceMs > InheritedLosses.LONGEST_TRANSACTION_MS;
    Optional<CoordinatorWord.Ended> ended = ended(transaction, offset, latestMs);
    return isOverdue || ended.isPresent()
        ? Optional.of(
            finding(transaction.producerId(), offset, sinceMs, latestMs, ended)
                .withDetail(detail(transaction, offset, ended.isPresent())))
        : Optional.empty();
  }

  private Detail detail(OpenAtLogEnd transaction, long offset, boolean hasEnded) {
    Optional<CoordinatorWord.Decision> decision =
        transactions
            .ledger()
            .partOf(transaction.producerId(), offset)
            .flatMap(TransactionPart::decision);
    Optional<MarkerTime> ended =
        decision
            .filter(each -> each.decidedMs().isPresent())
            .map(each -> new MarkerTime(each.decidedMs().getAsLong(), each.completedMs()));
    // The marker before the open data is that of its own transaction (KAFKA-12671).
    boolean cameLate =
        events.stream()
            .filter(event -> event.producerId() == transaction.producerId())
            .filter(
                event -> event.kind().isEnd() && event.firstOffset() < transaction.firstOffset())
            .reduce((earlier, later) -> later)
            .filter(
                marker -> ended.filter(time -> time.includes(marker.lastTimestamp())).isPresent())
            .isPresent();
    return Detail.ofOpenTransaction(
        hasEnded, decision.filter(CoordinatorWord.Decision::isCommit).isPresent(), cameLate);
  }

  private boolean isLost(long producerId) {
    return transactions.losses().stream().anyMatch(loss -> loss.part().producerId() == producerId)
        || open.losses().stream().anyMatch(loss -> loss.open().producerId() == producerId);
  }

  /** Data carries what its producer likes; the marker before it carries a broker's clock. */
  private long sinceMs(OpenAtLogEnd transaction) {
    int first = ProducerEvents.firstAbove(events, transaction.firstOffset() - 1);
    boolean hasFirst =
        first < events.size() && events.get(first).firstOffset() == transaction.firstOffset();
    return Math.max(
        hasFirst ? events.get(first).lastTimestamp() : transaction.lastTimestampMs(),
        timeOfMarkerBefore(first));
  }

  /** By how it ended, if the coordinator's log tells that. */
  private Optional<CoordinatorWord.Ended> ended(
      OpenAtLogEnd transaction, long offset, long latestMs) throws IOException {
    Optional<CoordinatorWord.Ended> decided =
        transactions
            .ledger()
            .partOf(transaction.producerId(), offset)
            .flatMap(TransactionPart::decision)
            .filter(decision -> decision.completedMs().orElse(Long.MAX_VALUE) < latestMs)
            .map(
                decision ->
                    new CoordinatorWord.Ended(
                        decision.text(),
                        decision.completedMs().getAsLong(),
                        false,
                        decision.exhibits()));
    return decided.isPresent()
        ? decided
        : open.endedByCoordinator(transaction).filter(CoordinatorWord.Ended::isByEpoch);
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
      long producerId,
      long offset,
      long sinceMs,
      long latestMs,
      Optional<CoordinatorWord.Ended> ended) {
    FindingKind kind = FindingKind.OPEN_ON_ALL_REPLICAS;
    long seconds = Math.max(0, latestMs - sinceMs) / 1000;
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, context.partition(), context.topicId(), "", null, offset),
            null,
            "a transaction of producer %d is open from offset %d on all replicas, since %s; that is %s before the last write to the log"
                .formatted(
                    producerId,
                    offset,
                    Instant.ofEpochMilli(sinceMs),
                    seconds < 120 ? seconds + " s" : seconds / 60 + " minutes"))
        .confidence(Confidence.INFERRED)
        .at(offset)
        .producerId(producerId)
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "no replica has a transaction marker after its data",
                    "section 4"),
                new Step(
                    Confidence.INFERRED,
                    ended
                        .map(CoordinatorWord.Ended::text)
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
        .exhibits(ended.map(CoordinatorWord.Ended::exhibits).orElse(List.of()))
        .build();
  }
}
