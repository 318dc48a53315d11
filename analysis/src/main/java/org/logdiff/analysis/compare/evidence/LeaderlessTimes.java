package org.logdiff.analysis.compare.evidence;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.replica.ByProducer;
import org.logdiff.analysis.transaction.CoordinatorWord;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.ProducerTransaction;
import org.logdiff.analysis.transaction.TransactionEnd;
import org.logdiff.analysis.transaction.TransactionPart;
import org.logdiff.analysis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.witness.PartitionEvent;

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
  /** How far the clocks of a coordinator and the controller are taken to be apart. */
  private static final long TOLERANCE_MS = 1000;

  /** Linux writes a dirty page after 30 seconds by default (vm.dirty_expire_centisecs). */
  private static final long UNFLUSHED_MS = 60_000;

  private final PartitionTransactions transactions;
  private final List<Long> afterLostAborts;
  private final ByProducer<LostOnAll> lostOnAll;

  /** By the offset at which the log went on. */
  private final NavigableMap<Long, Period> periods = new TreeMap<>();

  /**
   * The time in which a transaction must have been completed to lose its marker.
   *
   * @param isLikely whether every transaction that was completed then has lost its marker
   */
  private record Period(long fromMs, long untilMs, boolean isLikely) {
    Period and(Period other) {
      return new Period(
          Math.min(fromMs, other.fromMs),
          Math.max(untilMs, other.untilMs),
          isLikely || other.isLikely);
    }

    boolean includes(long ms) {
      return fromMs <= ms + TOLERANCE_MS && ms - TOLERANCE_MS <= untilMs;
    }
  }

  LeaderlessTimes(
      PartitionContext context,
      PartitionTransactions transactions,
      List<ProducerEvent> batches,
      CoordinatorWord coordinator) {
    this.transactions = transactions;
    lostOnAll = new ByProducer<>(transactions.lostOnAll(), LostOnAll::producerId);
    Leadership leadership = context.cluster().leadership();
    boolean maySkipMarkers = !context.cluster().isOnZooKeeper() && leadership.maySkipMarkers();
    if (maySkipMarkers) {
      addRecorded(context, leadership);
      addUnrecorded(context, leadership);
    }

    for (PartitionEvent election : leadership.truncatingElectionsAfter(-1)) {
      add(context, election, leadership.winnerInSyncUntilMs(election) - UNFLUSHED_MS, false);
    }
    afterLostAborts = findLostAborts(batches, coordinator);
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
    PartitionEvent from = null;
    for (PartitionEvent event : leadership.past()) {
      if (event.leader() < 0) {
        from = from == null ? event : from;
      } else if (from != null) {
        add(
            context,
            event,
            from.kind() == PartitionEvent.Kind.SNAPSHOT ? 0 : from.timestampMs(),
            true);
        from = null;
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

  private List<Long> findLostAborts(List<ProducerEvent> batches, CoordinatorWord coordinator) {
    List<Map.Entry<Long, Period>> dated =
        periods.headMap(Long.MAX_VALUE).entrySet().stream()
            .filter(each -> each.getValue().fromMs() > 0)
            .toList();
    if (dated.isEmpty()) {
      return List.of();
    }
    return batches.stream()
        .mapToLong(ProducerEvent::producerId)
        .distinct()
        .flatMap(coordinator::abortTimesMs)
        .flatMap(
            ms ->
                dated.stream()
                    .filter(
                        each -> each.getValue().fromMs() <= ms && ms <= each.getValue().untilMs())
                    .mapToLong(Map.Entry::getKey))
        .distinct()
        .boxed()
        .toList();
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

  /** Whether a transaction can have had an outcome, and no replica can have got that marker. */
  public boolean mayHaveLost(TransactionPart part, boolean isCommit) {
    return causesOfLoss(part, isCommit).findAny().isPresent();
  }

  /** The same, if the loss is proven, or the partition is known to have had no leader. */
  public boolean isLikelyToHaveLost(TransactionPart part, boolean isCommit) {
    return causesOfLoss(part, isCommit).anyMatch(Period::isLikely);
  }

  private Stream<Period> causesOfLoss(TransactionPart part, boolean isCommit) {
    for (LostOnAll loss : lostOnAll.of(part.producerId())) {
      if (loss.isProven() && loss.offsets().contains(part.lastOffset())) {
        return Boolean.valueOf(!isCommit).equals(loss.isCommit())
            ? Stream.empty()
            : Stream.of(new Period(0, Long.MAX_VALUE, true));
      }
    }
    if (periods.higherKey(part.firstOffset()) == null) {
      return Stream.empty();
    }
    ProducerTransaction whole = transactions.ledger().transactionOf(part);
    Collection<Period> whileOpen =
        between(
                part.firstOffset(),
                whole.end().map(TransactionEnd::offset).orElse(whole.nextOffset()))
            .values();
    Optional<CoordinatorWord.Decision> decision = part.decision();
    if (whileOpen.isEmpty()
        || hasOwnMarker(whole)
        || decision.filter(each -> each.isCommit() != isCommit).isPresent()) {
      return Stream.empty();
    }
    OptionalLong completedMs =
        decision.map(CoordinatorWord.Decision::completedMs).orElse(OptionalLong.empty());
    return whileOpen.stream().filter(period -> completedMs.stream().allMatch(period::includes));
  }

  /** With transaction.version=2, only a transaction's own marker has the next producer epoch. */
  private boolean hasOwnMarker(ProducerTransaction whole) {
    return whole.end().filter(end -> end.producerEpoch() == whole.producerEpoch() + 1).isPresent()
        && transactions.ledger().speaksProtocol2(whole.producerId(), whole.producerEpoch());
  }
}
