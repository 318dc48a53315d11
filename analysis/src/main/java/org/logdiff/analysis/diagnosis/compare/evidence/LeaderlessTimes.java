package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.diagnosis.transaction.ProducerTransaction;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.replica.ByProducer;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;

/**
 * The places in a log at which the partition had no leader, or may have had none, and the
 * transactions that can have lost their markers there. The coordinator of Kafka 4.3 and 4.4 skips a
 * marker then (KAFKA-20734), and a leader that has crashed can return without its last marker.
 *
 * <p>Such a loss alone leaves the replicas alike, and {@code LostOnAllJudge} reports it. But if one
 * replica then misses the marker that takes the lost one's place, that replica can be the only one
 * with the right outcome, although the others have never left the ISR.
 */
public final class LeaderlessTimes {

  /** Linux writes a dirty page after 30 seconds by default (vm.dirty_expire_centisecs). */
  private static final long UNFLUSHED_MS = 60_000;

  public static final String CRASH_LOSES_LITTLE = "a crash loses at most 60 seconds of writes";

  private final PartitionTransactions transactions;
  private final int replicaCount;
  private final List<Long> afterLostAborts;

  /** The offsets of the periods in which only their times show that no ABORT was lost. */
  private final NavigableSet<Long> withAbortsAtOtherTimes = new TreeSet<>();

  /** The offsets of the periods that begin {@link #UNFLUSHED_MS} before a crash. */
  private final Set<Long> afterCrashes = new HashSet<>();

  private final ByProducer<LostOnAll> lostOnAll;

  /** By the offset at which the log went on. */
  private final NavigableMap<Long, Period> periods = new TreeMap<>();

  /**
   * The time in which a transaction must have been completed to lose its marker.
   *
   * @param isLikely whether the partition is known to have had no leader under a release that may
   *     skip markers
   */
  private record Period(long fromMs, long untilMs, boolean isLikely) {
    Period and(Period other) {
      return new Period(
          Math.min(fromMs, other.fromMs),
          Math.max(untilMs, other.untilMs),
          isLikely || other.isLikely);
    }

    boolean includes(long ms, long toleranceMs) {
      return fromMs <= ms + toleranceMs && ms - toleranceMs <= untilMs;
    }
  }

  LeaderlessTimes(
      PartitionContext context,
      PartitionTransactions transactions,
      List<ProducerEvent> batches,
      CoordinatorWord coordinator) {
    this.transactions = transactions;
    replicaCount = context.replicas().size();
    lostOnAll = new ByProducer<>(transactions.lostOnAll(), LostOnAll::producerId);
    Leadership leadership = context.cluster().leadership();
    boolean maySkipMarkers = !context.cluster().isOnZooKeeper() && leadership.maySkipMarkers();
    if (maySkipMarkers) {
      addRecorded(context, leadership);
      addUnrecorded(context, leadership);
    }

    for (PartitionEvent election : leadership.truncatingElectionsAfter(-1)) {
      add(context, election, leadership.winnerInSyncUntilMs(election) - UNFLUSHED_MS, false);
      afterCrashes.add(context.startOfEpoch(election.leaderEpoch()));
    }
    afterLostAborts = findLostAborts(batches, coordinator);
    if (!periods.isEmpty()
        && batches.stream()
            .map(ProducerEvent::producerId)
            .distinct()
            .flatMap(coordinator::abortTimes)
            .findAny()
            .isPresent()) {
      periods.headMap(Long.MAX_VALUE).keySet().stream()
          .filter(offset -> periods.get(offset).fromMs() > 0 && !afterLostAborts.contains(offset))
          .forEach(withAbortsAtOtherTimes::add);
    }
  }

  /** The times of text logs can be in any zone, so they rule nothing out. */
  private void add(
      PartitionContext context, PartitionEvent election, long fromMs, boolean isLikely) {
    boolean isDated = context.cluster().leadership().logged().isEmpty();
    periods.merge(
        context.startOfEpoch(election.leaderEpoch()),
        new Period(
            isDated ? fromMs : 0, isDated ? election.timestampMs() : Long.MAX_VALUE, isLikely),
        Period::and);
  }

  private void addRecorded(PartitionContext context, Leadership leadership) {
    for (LeaderHistory.Outage outage :
        LeaderHistory.outagesIn(leadership.past(), Integer.MIN_VALUE, Integer.MAX_VALUE)) {
      PartitionEvent from = outage.from();
      if (from.leader() < 0 && outage.election() != null) {
        add(
            context,
            outage.election(),
            from.kind() == PartitionEvent.Kind.SNAPSHOT ? 0 : from.timestampMs(),
            true);
      }
    }
  }

  /** A time without a leader takes a leader epoch of its own, which no replica has. */
  private void addUnrecorded(PartitionContext context, Leadership leadership) {
    NavigableMap<Integer, Long> starts = new TreeMap<>();
    context.replicas().stream()
        .flatMap(replica -> replica.leaderEpochs().entries().stream())
        .forEach(entry -> starts.merge(entry.epoch(), entry.startOffset(), Math::min));
    for (int epoch : starts.keySet()) {
      Integer before = starts.lowerKey(epoch);
      if (before != null && epoch > before + 1 && !leadership.knowsElections(before, epoch)) {
        periods.merge(starts.get(epoch), new Period(0, Long.MAX_VALUE, false), Period::and);
      }
    }
  }

  /**
   * An abort that was decided before a surviving marker has got its own marker into the log too.
   */
  private List<Long> findLostAborts(List<ProducerEvent> batches, CoordinatorWord coordinator) {
    Map<Long, Long> lastMarkersMs = new HashMap<>();
    periods
        .headMap(Long.MAX_VALUE)
        .forEach((offset, period) -> {
          if (period.fromMs() > 0) {
            lastMarkersMs.put(offset, lastMarkerMsBelow(offset, batches));
          }
        });
    if (lastMarkersMs.isEmpty()) {
      return List.of();
    }
    return batches.stream()
        .map(ProducerEvent::producerId)
        .distinct()
        .flatMap(coordinator::abortTimes)
        .flatMap(abort ->
            lastMarkersMs.keySet().stream()
                .filter(offset -> abort.decidedMs() > lastMarkersMs.get(offset))
                .filter(offset ->
                    periods.get(offset).includes(abort.completedMs(), ClockSkew.ASSUMED_MS)))
        .distinct()
        .toList();
  }

  private static long lastMarkerMsBelow(long offset, List<ProducerEvent> batches) {
    for (int i = ProducerEvents.firstAbove(batches, offset - 1) - 1; i >= 0; i--) {
      if (batches.get(i).kind() != ProducerEvent.Kind.DATA) {
        return batches.get(i).lastTimestamp();
      }
    }
    return -1;
  }

  /**
   * The offsets at which the log went on after the times in which the coordinator completed an
   * abort. The transaction's data may be gone.
   */
  public LongStream afterLostAborts() {
    return afterLostAborts.stream().mapToLong(Long::longValue);
  }

  /**
   * The offset at which the log went on after the last such time between two batches; -1 if there
   * is none.
   */
  public long lastBetween(long afterOffset, long untilOffset) {
    NavigableMap<Long, Period> within = between(afterOffset, untilOffset);
    return within.isEmpty() ? -1 : within.lastKey();
  }

  private NavigableMap<Long, Period> between(long afterOffset, long untilOffset) {
    return periods.subMap(
        afterOffset, false, Math.max(afterOffset, untilOffset), untilOffset < Long.MAX_VALUE);
  }

  /** Whether all replicas can have lost a transaction's marker, of either type. */
  boolean mayHaveLost(TransactionPart part) {
    return Stream.of(true, false)
        .anyMatch(isCommit -> causesOfLoss(part, isCommit, any -> true).findAny().isPresent());
  }

  /**
   * Whether all replicas can have lost a transaction's marker of one type, and some replica can
   * then have missed the producer's next marker.
   */
  public boolean mayExplainDifference(TransactionPart part, boolean isCommit, Outages outages) {
    return causesOfLoss(part, isCommit, offset -> mayAnyHaveMissed(offset, outages))
        .findAny()
        .isPresent();
  }

  /** The same, if the loss is proven, or the partition is known to have had no leader. */
  public boolean isLikelyToExplainDifference(
      TransactionPart part, boolean isCommit, Outages outages) {
    return causesOfLoss(part, isCommit, offset -> mayAnyHaveMissed(offset, outages))
        .anyMatch(Period::isLikely);
  }

  /** What it takes to rule out that all replicas lost an ABORT above a value. */
  public Stream<String> assumptionsAbove(long valueOffset, Outages outages) {
    return assumptionsAt(withAbortsAtOtherTimes.tailSet(valueOffset, false).stream(), outages);
  }

  /** What it takes to rule out that all replicas lost a transaction's own marker. */
  public Stream<String> assumptionsFor(TransactionPart part, Outages outages) {
    if (periods.higherKey(part.firstOffset()) == null
        || part.decision().filter(each -> each.completedMs().isPresent()).isEmpty()
        || mayHaveLost(part)) {
      return Stream.empty();
    }
    ProducerTransaction whole = transactions.ledger().transactionOf(part);
    return hasOwnMarker(whole)
        ? Stream.empty()
        : assumptionsAt(
            between(
                    part.firstOffset(),
                    whole.end().map(TransactionEnd::offset).orElse(whole.nextOffset()))
                .keySet()
                .stream()
                .filter(offset -> hasRoomForNextMarker(part, offset)),
            outages);
  }

  private Stream<String> assumptionsAt(Stream<Long> offsets, Outages outages) {
    return offsets
        .filter(offset -> mayAnyHaveMissed(offset, outages))
        .flatMap(offset ->
            afterCrashes.contains(offset)
                ? Stream.of(ClockSkew.ASSUMED, CRASH_LOSES_LITTLE)
                : Stream.of(ClockSkew.ASSUMED));
  }

  private boolean mayAnyHaveMissed(long fromOffset, Outages outages) {
    return IntStream.range(0, replicaCount).anyMatch(r -> !outages.isInSync(r, fromOffset - 1));
  }

  private Stream<Period> causesOfLoss(
      TransactionPart part, boolean isCommit, LongPredicate mayBeMissedFrom) {
    for (LostOnAll loss : lostOnAll.of(part.producerId())) {
      // Under the older protocol, a part can go on into the producer's next transaction.
      if (loss.isProven()
          && loss.offsets().first() <= part.lastOffset()
          && part.firstOffset() <= loss.offsets().last()) {
        if (!Boolean.valueOf(!isCommit).equals(loss.isCommit())
            && mayBeMissedFrom.test(loss.offsets().last() + 1)) {
          return Stream.of(new Period(0, Long.MAX_VALUE, true));
        }
        if (part.lastOffset() <= loss.offsets().last()) {
          return Stream.empty();
        }
      }
    }
    if (periods.higherKey(part.firstOffset()) == null) {
      return Stream.empty();
    }
    ProducerTransaction whole = transactions.ledger().transactionOf(part);
    NavigableMap<Long, Period> whileOpen =
        between(
            part.firstOffset(), whole.end().map(TransactionEnd::offset).orElse(whole.nextOffset()));
    Optional<CoordinatorWord.Decision> decision = part.decision();
    if (whileOpen.isEmpty()
        || hasOwnMarker(whole)
        || decision.filter(each -> each.isCommit() != isCommit).isPresent()) {
      return Stream.empty();
    }
    OptionalLong completedMs =
        decision.map(CoordinatorWord.Decision::completedMs).orElse(OptionalLong.empty());
    return whileOpen.entrySet().stream()
        .filter(each ->
            completedMs.stream().allMatch(ms -> each.getValue().includes(ms, ClockSkew.ASSUMED_MS)))
        .filter(each ->
            hasRoomForNextMarker(part, each.getKey()) && mayBeMissedFrom.test(each.getKey()))
        .map(Map.Entry::getValue);
  }

  /** Whether some replica lacks an offset at which the producer's next marker can have been. */
  private boolean hasRoomForNextMarker(TransactionPart part, long fromOffset) {
    Optional<TransactionEnd> next =
        transactions.ledger().nextEnd(part.producerId(), part.lastOffset());
    return next.filter(end -> Integer.bitCount(end.fullMask()) < replicaCount).isPresent()
        || !transactions
            .ledger()
            .gapsBetween(fromOffset - 1, next.map(TransactionEnd::offset).orElse(Long.MAX_VALUE), 1)
            .isEmpty();
  }

  /** With transaction.version=2, only a transaction's own marker has the next producer epoch. */
  private boolean hasOwnMarker(ProducerTransaction whole) {
    return whole.end().filter(end -> end.producerEpoch() == whole.producerEpoch() + 1).isPresent()
        && transactions.ledger().speaksProtocol2(whole.producerId(), whole.producerEpoch());
  }
}
