package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseAcrossKeys;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseSearch;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OffsetShortage;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Support;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyGroups;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/**
 * The losers have lost values that were never deleted, although each key by itself fits {@link
 * MissedTombstone}.
 *
 * <p><b>In the files:</b> the gaps are too few, because each tombstone and each marker had an
 * offset of its own. The count does not show which keys were not deleted, so each key becomes
 * disputed: its causes that need no gap become traced, and a key without such a cause gets {@link
 * LostRange}.
 *
 * <p><b>Ruled out</b> if every missed tombstone and every lost marker can have had an offset of its
 * own ({@link OffsetDemand}).
 *
 * <pre>
 * history: a=1 b=1 c=1 | cut 2 | a=2 b=2 c=2 | clean | unclean 2 at once
 * history: back 1 3 | x=1 x=2 | clean
 *
 * offset   0      1      2      3      4
 * kafka1   .      .      .      .      x=2
 * kafka2   a=1    b=1    c=1    .      x=2
 * kafka3   .      .      .      .      x=2
 *
 * finding: disputed-value, with too few gaps
 *   cause: unexplained-loss on kafka1 (tail-cut-off)
 *   cause: unexplained-loss on kafka3 (tail-cut-off)
 *   cause: unexplained-loss on kafka1 (lost-segment)
 *   cause: unexplained-loss on kafka3 (lost-segment)
 *   cause: lost-tombstone on kafka2 (away)
 * verdict: kafka1 not-ruled-out, kafka2 not-ruled-out, kafka3 not-ruled-out
 * </pre>
 *
 * <p>The count covers the gone keys of all replicas together, and the markers that are certainly
 * lost. It leaves out a key of which a log has a later record, or whose only other cause is another
 * outcome of its transaction. A key without a cause that needs no gap is disputed only if such keys
 * alone are too many. The leadership does not move to a replica without the disputed keys before
 * they are decided.
 */
final class TombstoneCount implements CauseAcrossKeys {
  /** In a group of up to so many keys, each key is diagnosed by itself. */
  private static final int SMALL_GROUP = 64;

  /**
   * The other causes of a key that need no offset for it. A key is counted with those of its own
   * and of the earlier constants, so that keys which an election explains put no proven loss in
   * doubt.
   */
  private enum Rivals {
    NONE,
    LOST_VALUE,
    LOST_VALUE_OR_OTHER_OUTCOME
  }

  private final PartitionEvidence evidence;
  private final KeyGroups groups;
  private final OffsetRanges gaps;

  /** The samples for which a missed tombstone is a possible cause. */
  private final BitSet mayBeDeleted = new BitSet();

  private final Map<Rivals, OffsetShortage> shortages = new EnumMap<>(Rivals.class);

  TombstoneCount(PartitionEvidence evidence) {
    this.evidence = evidence;
    groups = evidence.details().orElseThrow().groups();
    gaps = evidence.details().orElseThrow().gaps().all();
  }

  @Override
  public void noteSample(int key, List<PossibleCauses> explanations) {
    mayBeDeleted.set(key, explanations.stream().anyMatch(TombstoneCount::needsOffset));
  }

  /**
   * Usually the gaps suffice for all keys of the samples' groups, and then no further key is
   * diagnosed.
   */
  @Override
  public void survey(CauseSearch.Keys keys) throws IOException {
    if (mayBeDeleted.isEmpty()) {
      return;
    }
    List<KeyGroups.Range> suspected =
        LazyList.filter(groups.all(), group -> groups.keysOf(group).anyMatch(mayBeDeleted::get));
    OffsetDemand atMost = demandOfMarkers();
    suspected.forEach(group ->
        groups.keysOf(group).mapToLong(groups::highestOffset).forEach(atMost::addTombstoneAbove));
    if (atMost.shortage().isEmpty()) {
      return;
    }
    Map<Rivals, OffsetDemand> demands = new EnumMap<>(Rivals.class);
    for (Rivals rivals : Rivals.values()) {
      demands.put(rivals, demandOfMarkers());
    }
    for (KeyGroups.Range group : suspected) {
      Set<Optional<Rivals>> atEnds =
          group.size() <= SMALL_GROUP ? Set.of() : rivalsAtEnds(group, keys);
      for (int position = group.first(); position <= group.last(); position++) {
        int key = groups.keyAt(position);
        Optional<Rivals> own =
            atEnds.size() == 1 ? atEnds.iterator().next() : rivalsOf(key, keys.explain(key));
        own.ifPresent(rivals -> add(groups.highestOffset(key), rivals, demands));
      }
    }
    demands.forEach(
        (rivals, demand) -> demand.shortage().ifPresent(found -> shortages.put(rivals, found)));
  }

  private static void add(long valueOffset, Rivals own, Map<Rivals, OffsetDemand> demands) {
    EnumSet.range(own, Rivals.LOST_VALUE_OR_OTHER_OUTCOME)
        .forEach(rivals -> demands.get(rivals).addTombstoneAbove(valueOffset));
  }

  /** Of the lowest and the highest value that has a gap above it. */
  private Set<Optional<Rivals>> rivalsAtEnds(KeyGroups.Range group, CauseSearch.Keys keys)
      throws IOException {
    Comparator<Integer> byOffset = Comparator.comparingLong(groups::highestOffset);
    Set<Optional<Rivals>> atEnds = new HashSet<>();
    for (Comparator<Integer> order : List.of(byOffset, byOffset.reversed())) {
      int end =
          groups
              .keysOf(group)
              .filter(key -> gaps.intersects(groups.highestOffset(key) + 1, Long.MAX_VALUE))
              .boxed()
              .min(order)
              .orElse(groups.keyAt(group.first()));
      atEnds.add(rivalsOf(end, keys.explain(end)));
    }
    return atEnds;
  }

  /**
   * The data of one producer epoch may be one transaction, so it counts as one marker. The records
   * of an abandoned tail can hide gaps of the other logs.
   */
  private OffsetDemand demandOfMarkers() {
    PartitionContext context = evidence.context();
    OffsetDemand demand =
        new OffsetDemand(
            gaps,
            IntStream.range(0, context.replicas().size())
                .mapToLong(
                    r -> context.replicas().get(r).logEndOffset() - context.ranges().get(r).end())
                .sum());
    Map<Long, Long> countedEpochs = new HashMap<>();
    for (MarkerLoss loss : evidence.transactions().losses()) {
      long epoch = loss.part().producerEpoch();
      if (PartitionTransactions.isProven(loss)
          && loss.transaction().end().isEmpty()
          && !loss.candidates().isEmpty()
          && epoch > countedEpochs.getOrDefault(loss.part().producerId(), -1L)) {
        countedEpochs.put(loss.part().producerId(), epoch);
        demand.addMarkerFrom(loss.candidates().ranges().get(0).first());
      }
    }
    return demand;
  }

  private static boolean needsOffset(PossibleCauses explanation) {
    return explanation.best().event() instanceof ReplicaEvent.Deletion
        && explanation.has(MissedTombstone.Removed.class);
  }

  /**
   * Empty if the key is not counted: a log has a later record that can explain it, or the only
   * other cause is that the value was never committed.
   */
  private Optional<Rivals> rivalsOf(int key, List<PossibleCauses> explanations) {
    for (PossibleCauses each : explanations) {
      if (needsOffset(each) && each.difference().offset() == groups.highestOffset(key)) {
        boolean mayBeLost = each.causes().stream().anyMatch(TombstoneCount::isLossWithoutOffset);
        if (!each.has(OtherOutcome.Event.class)) {
          return Optional.of(mayBeLost ? Rivals.LOST_VALUE : Rivals.NONE);
        }
        return mayBeLost ? Optional.of(Rivals.LOST_VALUE_OR_OTHER_OUTCOME) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static boolean isLossWithoutOffset(PossibleCause cause) {
    return cause.event() instanceof ReplicaEvent.Loss loss && loss.explainsLossWithoutGap();
  }

  /**
   * The explanations of a key in view of the count. Once a shortage shows that values were lost, an
   * older value that can have been lost too is disputed, even if there is an offset for its
   * tombstone.
   */
  @Override
  public List<PossibleCauses> revise(
      int key, List<PossibleCauses> explanations, CauseSearch search) {
    Rivals rivals = shortages.isEmpty() ? null : rivalsOf(key, explanations).orElse(null);
    OffsetShortage shortage = shortages.get(rivals);
    if (shortage == null) {
      return explanations;
    }
    boolean isAmongThem =
        !gaps.intersects(groups.highestOffset(key) + 1, shortage.firstOffset() - 1);
    if (rivals == Rivals.NONE && !isAmongThem) {
      return explanations;
    }
    PossibleCauses.Count count =
        new PossibleCauses.Count(
            shortage,
            isAmongThem
                && rivals != Rivals.LOST_VALUE_OR_OTHER_OUTCOME
                && 2 * shortage.keysWithoutOffset() > shortage.keys());
    return explanations.stream()
        .map(each -> needsOffset(each) ? withLikelyLoss(each, count) : each)
        .toList();
  }

  private static PossibleCauses withLikelyLoss(
      PossibleCauses explanation, PossibleCauses.Count count) {
    List<PossibleCause> causes = new ArrayList<>();
    for (PossibleCause cause : explanation.causes()) {
      causes.add(
          isLossWithoutOffset(cause)
              ? new PossibleCause(cause.replica(), Support.TRACED, cause.event())
              : cause);
    }
    if (causes.stream().noneMatch(TombstoneCount::isLossWithoutOffset)) {
      explanation
          .difference()
          .losers()
          .forEach(loser ->
              causes.add(new PossibleCause(loser, Support.TRACED, new LostRange.Unexplained())));
    }
    return new PossibleCauses(
        explanation.difference(), explanation.tombstone(), causes, explanation.inSync(), count);
  }
}
