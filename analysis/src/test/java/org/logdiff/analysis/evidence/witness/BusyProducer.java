package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.leaderless.BatchesAround;
import org.logdiff.analysis.diagnosis.transaction.leaderless.RecentBatches;
import org.logdiff.analysis.evidence.witness.alignment.DataInLog;
import org.logdiff.analysis.evidence.witness.alignment.LeaderChanges;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.alignment.TransactionAlignment;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * A random life of a producer in one partition, with the outcomes that the producer was told. Its
 * partition loses its leader at times, and each leader has another clock.
 */
final class BusyProducer {
  private static final TopicPartition FOO = new TopicPartition("foo", 0);
  private static final long ID = Coordinator.FIRST_PRODUCER_ID;

  /** A batch of the partition, and the truth about its transaction. */
  record Written(ProducerEvent event, int leaderEpoch, boolean isCommit, boolean hasMarker) {}

  /** A transaction's batches, if it has any, lie from one offset to below another. */
  record Place(long fromOffset, long untilOffset) {}

  /** The transactions that alignments put between two batches, and those that were there. */
  record Vanished(Set<Long> certain, Set<Long> truly, Set<Long> possible) {}

  private final Map<Long, Place> placesByStartMs = new HashMap<>();
  private final Random random;
  private final Coordinator coordinator;
  private final boolean isOfProtocol2;
  private final int periodMs;
  private final int jitterMs;
  private final int mostSkewMs;
  private final int abortPercent;
  private final int timeoutPercent;
  private final int movePercent;
  private final List<Written> log = new ArrayList<>();
  private int leaderEpoch;
  private long skewMs;
  private int epoch;
  private List<Written> left;
  private ProducerHistory history;
  private boolean isCopiedLast;

  /** Whether both logs have everything. */
  final boolean isWhole;

  BusyProducer(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    isOfProtocol2 = random.nextInt(8) == 0;
    coordinator = new Coordinator(isOfProtocol2 ? 2 : 0).onNewBrokers().after(1_000_000_000).init();
    periodMs = pick(5, 100, 300, 60_000);
    jitterMs = pick(0, 10, 40, periodMs);
    mostSkewMs = pick(0, 300, 8000, 120_000, 7_200_000);
    abortPercent = pick(0, 2, 40);
    timeoutPercent = pick(0, 0, 1, 10);
    movePercent = pick(0, 0, 10);
    isWhole = random.nextBoolean();
    for (int outages = 1 + random.nextInt(3); outages > 0; outages--) {
      lead();
      transaction(true, random.nextBoolean(), false);
      if (random.nextBoolean()) {
        transaction(false, false, false);
      }
      coordinator.after(random.nextInt(30_000));
      leaderEpoch += 2;
    }
    if (random.nextBoolean()) {
      lead();
    }
    cut();
  }

  private int pick(int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void lead() {
    skewMs = random.nextInt(2 * mostSkewMs + 1) - mostSkewMs;
    for (int count = random.nextInt(pick(4, 30, 150)); count > 0; count--) {
      transaction(random.nextInt(30) > 0, random.nextInt(100) >= abortPercent, true);
    }
  }

  private void transaction(boolean writes, boolean isCommit, boolean hasMarker) {
    if (random.nextInt(100) < movePercent) {
      long aheadMs = random.nextInt(2 * mostSkewMs + 1) - mostSkewMs;
      coordinator.moves(aheadMs);
      skewMs -= aheadMs;
    }
    failToBegin();
    coordinator.begin("foo-0");
    long startMs = coordinator.nowMs();
    long fromOffset = log.size();
    if (writes) {
      append(ProducerEvent.Kind.DATA, random.nextInt(Integer.MAX_VALUE), isCommit, hasMarker);
    }
    int bump = isOfProtocol2 || (!isCommit && random.nextInt(hasMarker ? 20 : 2) == 0) ? 1 : 0;
    epoch += bump;
    if (timesOut()) {
      coordinator.failsTo(each -> each.decide(random.nextBoolean(), bump));
      if (random.nextBoolean()) {
        coordinator.add("bar-0");
      }
    }
    coordinator.after(periodMs + random.nextInt(jitterMs + 1)).decide(isCommit, bump);
    for (int copies = !hasMarker ? 0 : random.nextInt(40) == 0 ? 2 : 1; copies > 0; copies--) {
      append(
          isCommit ? ProducerEvent.Kind.COMMIT : ProducerEvent.Kind.ABORT,
          coordinator.nowMs() + skewMs + (20 - random.nextInt(10)) / copies,
          isCommit,
          true);
    }
    coordinator.complete(isCommit);
    if (timesOut()) {
      coordinator.repeatsLastEntry();
    }
    placesByStartMs.put(startMs, new Place(fromOffset, log.size()));
  }

  private boolean timesOut() {
    return random.nextInt(100) < timeoutPercent;
  }

  private void failToBegin() {
    if (timesOut()) {
      coordinator.failsTo(Coordinator::init);
    }
    while (timesOut()) {
      coordinator.failsTo(each -> each.begin("foo-0"));
    }
    // A transaction is named by the time of its start.
    while (placesByStartMs.containsKey(coordinator.nowMs())) {
      coordinator.after(1);
    }
  }

  private void append(
      ProducerEvent.Kind kind, long timestampMs, boolean isCommit, boolean hasMarker) {
    log.add(
        new Written(
            new ProducerEvent(
                1,
                kind,
                ID,
                (short) epoch,
                log.size(),
                log.size(),
                timestampMs,
                kind.isEnd() ? coordinator.coordinatorEpoch() : -1,
                1),
            leaderEpoch,
            isCommit,
            hasMarker));
  }

  /** Compacts and cuts both logs. */
  private void cut() {
    int start = isWhole || random.nextBoolean() ? 0 : random.nextInt(log.size());
    int cleanedTo = isWhole || random.nextBoolean() ? 0 : random.nextInt(log.size());
    int end = random.nextBoolean() ? log.size() : start + 1 + random.nextInt(log.size() - start);
    left =
        log.subList(start, end).stream()
            .filter(each -> each.event().firstOffset() >= cleanedTo || random.nextInt(3) > 0)
            .toList();

    List<Coordinator.Written> entries = coordinator.written();
    int from = isWhole || random.nextBoolean() ? 0 : random.nextInt(entries.size());
    int to =
        isWhole || random.nextInt(3) > 0
            ? entries.size()
            : from + 1 + random.nextInt(entries.size() - from);
    // Only the next entry shows that an append has failed.
    while (coordinator.hasFailed(entries.get(to - 1))) {
      to++;
    }
    history =
        Coordinator.history(
            ID,
            entries.subList(from, to),
            ReadableOffsets.of(List.of(new OffsetRange(from, to - 1))),
            true);
    isCopiedLast = to == entries.size();
  }

  /** What the comparison is told of some batches anywhere in the log, whose markers may be gone. */
  Map<Written, Optional<CoordinatorOutcome>> outcomesAmongNeighbours() {
    List<ProducerEvent> events = left.stream().map(Written::event).toList();
    Map<Written, Optional<CoordinatorOutcome>> outcomes = new LinkedHashMap<>();
    for (int i = 0;
        isCopiedLast && i + 1 < left.size() && outcomes.size() < 3;
        i += 1 + random.nextInt(8)) {
      ProducerEvent event = events.get(i);
      if (!event.kind().isEnd() && events.get(i + 1).firstOffset() > event.lastOffset() + 1) {
        OffsetRange offsets = new OffsetRange(event.firstOffset(), event.lastOffset());
        DataInLog asked =
            new DataInLog(
                ProducerBatch.alone(event.producerEpoch(), offsets, -1, -1),
                -1,
                BatchesAround.among(
                    events,
                    offsets,
                    (after, before) -> after + 1 < before,
                    offset -> log.get((int) offset).leaderEpoch()),
                LeaderChanges.UNKNOWN);
        outcomes.put(left.get(i), new OutcomeQuery(history, asked, FOO, () -> false).answer());
      }
    }
    return outcomes;
  }

  /** For each gap that follows no open data. A transaction is named by the time of its start. */
  List<Vanished> vanished() {
    RecentBatches recent = new RecentBatches((after, before) -> after + 1 < before);
    left.stream().limit(150).forEach(each -> recent.add(each.event(), each.leaderEpoch()));
    List<ProducerBatch> batches = recent.finish();
    List<LoggedTransaction> sequence = history.sequenceIn(FOO);
    TransactionAlignment alignment =
        new TransactionAlignment(
            sequence, batches, LeaderChanges.UNKNOWN, isCopiedLast ? Long.MAX_VALUE : -1);
    List<Vanished> all = new ArrayList<>();
    for (int i = 0; i < batches.size(); i++) {
      long from = i == 0 ? 0 : batches.get(i - 1).lastOffset() + 1;
      long until = batches.get(i).firstOffset();
      if (from < until && (i == 0 || !batches.get(i - 1).isData())) {
        Set<Long> truly = new HashSet<>(startsOf(sequence));
        truly.removeIf(ms ->
            placesByStartMs.get(ms).fromOffset() < from
                || placesByStartMs.get(ms).untilOffset() > until);
        all.add(
            new Vanished(
                startsOf(alignment.vanishedAt(from, any -> false)),
                truly,
                startsOf(alignment.perhapsVanishedAt(from))));
      }
    }
    return all;
  }

  private static Set<Long> startsOf(List<LoggedTransaction> transactions) {
    return transactions.stream()
        .filter(each -> each.kind() == LoggedTransaction.Kind.REGISTERED)
        .map(each -> each.times().startMs())
        .collect(Collectors.toSet());
  }

  /** Aligns what is left of the producer's last batches. */
  Map<Written, Match> matches() {
    RecentBatches recent = new RecentBatches((after, before) -> after + 1 < before);
    left.forEach(each -> recent.add(each.event(), each.leaderEpoch()));
    List<ProducerBatch> batches = recent.finish();
    TransactionAlignment alignment =
        new TransactionAlignment(
            history.sequenceIn(FOO),
            batches,
            LeaderChanges.UNKNOWN,
            isCopiedLast ? Long.MAX_VALUE : -1);
    Map<Written, Match> matches = new LinkedHashMap<>();
    for (Written each : left) {
      long offset = each.event().firstOffset();
      if (!each.event().kind().isEnd() && offset >= batches.get(0).firstOffset()) {
        matches.put(each, alignment.of(new OffsetRange(offset, offset), () -> false));
      }
    }
    return matches;
  }
}
