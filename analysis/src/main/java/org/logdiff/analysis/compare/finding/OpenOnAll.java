package org.logdiff.analysis.compare.finding;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.finding.Fingerprint;
import org.logdiff.analysis.replica.walk.BatchLocator;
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
import org.logdiff.analysis.transaction.health.OutlookJudge;
import org.logdiff.analysis.witness.MarkerTime;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;

/**
 * A transaction that has held up the consumers of all replicas alike for longer than a running one
 * does, or although it has ended.
 */
public record OpenOnAll(
    PartitionContext context,
    PartitionTransactions transactions,
    InheritedLosses open,
    List<ProducerEvent> events) {

  private static final String NEVER =
      "read_committed consumers are stuck, and waiting does not help";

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
    OpenAtLogEnd transaction = holding.get();
    long latestMs =
        new BatchLocator()
            .holding(longest, longest.logEndOffset() - 1)
            .map(last -> last.header().maxTimestamp())
            .orElse(-1L);
    long sinceMs = sinceMs(transaction);
    boolean isOverdue = sinceMs >= 0 && latestMs - sinceMs > InheritedLosses.LONGEST_TRANSACTION_MS;
    Optional<CoordinatorWord.Decision> decision = decision(transaction, offset, sinceMs);
    Optional<CoordinatorWord.Ended> ended = ended(transaction, decision, latestMs);
    boolean isPassed = open.isPassedAndOpenOnAll(transaction);
    if (!isOverdue && ended.isEmpty() && !isPassed) {
      return Optional.empty();
    }
    Detail detail = detail(transaction, decision, ended.isPresent() || isPassed);
    Prospect prospect;
    if (isPassed) {
      open.explainPassed(transaction);
      prospect = passed(transaction, detail);
    } else if (ended.isPresent()) {
      prospect =
          new Prospect(NEVER + ": its coordinator has finished it", ended.get().text(), detail);
    } else {
      prospect = overdue(transaction, latestMs, detail);
    }
    return Optional.of(finding(transaction, offset, sinceMs, latestMs, prospect, ended));
  }

  /**
   * Whether waiting helps.
   *
   * @param verdict ends the finding's summary
   */
  private record Prospect(String verdict, String reason, Detail detail) {}

  /** A cleaner removes aborted records, so those that it has kept were committed. */
  private Prospect passed(OpenAtLogEnd transaction, Detail detail) {
    boolean hasKeptRecords =
        events.stream()
            .filter(event -> event.producerId() == transaction.producerId())
            .filter(event -> event.kind() == ProducerEvent.Kind.DATA && event.recordsCount() > 0)
            .filter(event -> event.firstOffset() >= transaction.firstOffset())
            .anyMatch(this::isCleanedOnAHolder);
    return new Prospect(
        NEVER + ": it had ended when a cleaner passed it",
        "a cleaner stops at an open transaction, and has gone beyond this one"
            + (hasKeptRecords ? "; it has kept records of it, so it was committed" : ""),
        detail
            .with(Detail.Fact.COMMITTED, hasKeptRecords)
            .with(Detail.Fact.PASSED_BY_CLEANER, true));
  }

  private boolean isCleanedOnAHolder(ProducerEvent data) {
    return IntStream.range(0, context.replicas().size())
        .filter(r -> (data.mask() & 1 << r) != 0)
        .anyMatch(r -> data.firstOffset() < context.replicas().get(r).cleanedTo().orElse(0));
  }

  private Prospect overdue(OpenAtLogEnd transaction, long latestMs, Detail detail) {
    OptionalLong timeoutAt =
        open.coordinator().timeoutAtMs(transaction.producerId(), transaction.producerEpoch());
    if (timeoutAt.isEmpty()) {
      return new Prospect(
          "read_committed consumers are stuck, and waiting is unlikely to help",
          "by default a coordinator aborts a transaction after 15 minutes at the latest",
          detail);
    }
    if (timeoutAt.getAsLong() == Long.MAX_VALUE) {
      return new Prospect(
          NEVER + ": it has no timeout",
          "its coordinator has it as Ongoing, as a transaction of two-phase commit",
          detail.with(Detail.Fact.HAS_NO_TIMEOUT, true));
    }
    Instant at = Instant.ofEpochMilli(timeoutAt.getAsLong());
    boolean isLate = latestMs > timeoutAt.getAsLong() + OutlookJudge.GRACE_MS;
    return new Prospect(
        isLate
            ? "read_committed consumers are stuck; its coordinator should have aborted it at " + at
            : "read_committed consumers wait; its coordinator aborts it at "
                + at
                + " unless it ends before",
        "its coordinator has it as Ongoing, and its timeout passes at " + at,
        detail.with(isLate ? Detail.Fact.COORDINATOR_IS_LATE : Detail.Fact.MAY_BE_RUNNING, true));
  }

  /**
   * An end that was decided before the data was written speaks of that data only if the
   * coordinator's log goes on after it. Otherwise the data may be that of the next transaction.
   */
  private Optional<CoordinatorWord.Decision> decision(
      OpenAtLogEnd transaction, long offset, long sinceMs) {
    boolean isCurrent =
        open.coordinator().currentAsOfMs(transaction.producerId())
            > sinceMs + TransactionCoordinatorLog.DELIVERY_MS;
    long markerBeforeMs =
        timeOfMarkerBefore(ProducerEvents.firstAbove(events, transaction.firstOffset() - 1));
    return transactions
        .ledger()
        .partOf(transaction.producerId(), offset)
        .flatMap(TransactionPart::decision)
        .filter(each -> isCurrent || markerBeforeMs < each.decidedMs().orElse(Long.MAX_VALUE));
  }

  private Detail detail(
      OpenAtLogEnd transaction, Optional<CoordinatorWord.Decision> decision, boolean hasEnded) {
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
      OpenAtLogEnd transaction, Optional<CoordinatorWord.Decision> proven, long latestMs)
      throws IOException {
    Optional<CoordinatorWord.Ended> decided =
        proven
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
      OpenAtLogEnd transaction,
      long offset,
      long sinceMs,
      long latestMs,
      Prospect prospect,
      Optional<CoordinatorWord.Ended> ended) {
    FindingKind kind = FindingKind.OPEN_ON_ALL_REPLICAS;
    long producerId = transaction.producerId();
    long seconds = Math.max(0, latestMs - sinceMs) / 1000;
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, context.partition(), context.topicId(), "", null, offset),
            null,
            "a transaction of producer %d is open from offset %d on all replicas, since %s; that is %s before the last write to the log; %s"
                .formatted(
                    producerId,
                    transaction.firstOffset(),
                    Instant.ofEpochMilli(sinceMs),
                    seconds < 120 ? seconds + " s" : seconds / 60 + " minutes",
                    prospect.verdict()))
        .confidence(Confidence.INFERRED)
        // An abort needs the first offset, which can be below the last stable offset.
        .at(transaction.firstOffset())
        .producerId(producerId)
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "no replica has a transaction marker after its data",
                    "section 4"),
                new Step(Confidence.INFERRED, prospect.reason(), "section 6")))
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
        .detail(prospect.detail())
        .build();
  }
}
