package org.logdiff.analysis.compare.diagnosis;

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
import org.logdiff.analysis.bulk.LazyList;
import org.logdiff.analysis.compare.evidence.KeyGroups;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.replica.walk.OffsetRanges;
import org.logdiff.analysis.transaction.MarkerLoss;

/**
 * Law C: each tombstone and each marker had an offset of its own (docs/internals/semantics.md,
 * 5.1). Where the gaps are too few, some of the keys were not deleted. The count does not show
 * which ones, so each becomes disputed.
 */
final class TombstoneCount {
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

  interface Search {
    List<Explanation> of(int key) throws IOException;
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

  void noteSample(int key, List<Explanation> explanations) {
    mayBeDeleted.set(key, explanations.stream().anyMatch(TombstoneCount::needsOffset));
  }

  /**
   * Counts all keys; call it after {@link #noteSample}. Usually all keys of the samples' groups
   * fit, and then no further key is diagnosed.
   *
   * @param needsEachKey see {@link StorySearch#needsEachKey}
   */
  void count(Search search, boolean needsEachKey) throws IOException {
    if (mayBeDeleted.isEmpty()) {
      return;
    }
    List<KeyGroups.Range> suspected =
        LazyList.filter(groups.all(), group -> keysOf(group).anyMatch(mayBeDeleted::get));
    OffsetDemand atMost = demandOfMarkers();
    suspected.forEach(
        group -> keysOf(group).mapToLong(groups::highestOffset).forEach(atMost::addTombstoneAbove));
    if (atMost.shortage().isEmpty()) {
      return;
    }
    Map<Rivals, OffsetDemand> demands = new EnumMap<>(Rivals.class);
    for (Rivals rivals : Rivals.values()) {
      demands.put(rivals, demandOfMarkers());
    }
    for (KeyGroups.Range group : suspected) {
      Set<Optional<Rivals>> atEnds =
          needsEachKey || group.size() <= SMALL_GROUP ? Set.of() : rivalsAtEnds(group, search);
      for (int position = group.first(); position <= group.last(); position++) {
        int key = groups.keyAt(position);
        Optional<Rivals> own =
            atEnds.size() == 1 ? atEnds.iterator().next() : rivalsOf(key, search.of(key));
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

  private IntStream keysOf(KeyGroups.Range group) {
    return IntStream.rangeClosed(group.first(), group.last()).map(groups::keyAt);
  }

  /** Of the lowest and the highest value that has a gap above it. */
  private Set<Optional<Rivals>> rivalsAtEnds(KeyGroups.Range group, Search search)
      throws IOException {
    Comparator<Integer> byOffset = Comparator.comparingLong(groups::highestOffset);
    Set<Optional<Rivals>> atEnds = new HashSet<>();
    for (Comparator<Integer> order : List.of(byOffset, byOffset.reversed())) {
      int end =
          keysOf(group)
              .filter(key -> gaps.intersects(groups.highestOffset(key) + 1, Long.MAX_VALUE))
              .boxed()
              .min(order)
              .orElse(groups.keyAt(group.first()));
      atEnds.add(rivalsOf(end, search.of(end)));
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
      if (LostEnds.isProven(loss)
          && loss.transaction().end().isEmpty()
          && !loss.candidates().isEmpty()
          && epoch > countedEpochs.getOrDefault(loss.part().producerId(), -1L)) {
        countedEpochs.put(loss.part().producerId(), epoch);
        demand.addMarkerFrom(loss.candidates().ranges().get(0).first());
      }
    }
    return demand;
  }

  private static boolean needsOffset(Explanation explanation) {
    return explanation.best().cause() instanceof Story.Deletion
        && explanation.has(Story.TombstoneGone.class);
  }

  /**
   * Empty if the key is not counted: a log has a later record that can explain it, or the only
   * other cause is that the value was never committed.
   */
  private Optional<Rivals> rivalsOf(int key, List<Explanation> explanations) {
    for (Explanation each : explanations) {
      if (needsOffset(each) && each.difference().offset() == groups.highestOffset(key)) {
        boolean mayBeLost = each.stories().stream().anyMatch(TombstoneCount::isLossWithoutOffset);
        if (!each.has(Story.OtherOutcome.class)) {
          return Optional.of(mayBeLost ? Rivals.LOST_VALUE : Rivals.NONE);
        }
        return mayBeLost ? Optional.of(Rivals.LOST_VALUE_OR_OTHER_OUTCOME) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** An aborted record that misled a cleaner had an offset too, and "lost" is no known cause. */
  private static boolean isLossWithoutOffset(Story story) {
    return story.cause() instanceof Story.Loss
        && !(story.cause() instanceof Story.AbortMissed)
        && !(story.cause() instanceof Story.Lost);
  }

  /**
   * The explanations of a key in view of the count. Once a shortage shows that values were lost, an
   * older value that can have been lost too is disputed, even if there is an offset for its
   * tombstone.
   */
  List<Explanation> weigh(int key, List<Explanation> explanations) {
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
    Explanation.Count count =
        new Explanation.Count(
            shortage,
            isAmongThem
                && rivals != Rivals.LOST_VALUE_OR_OTHER_OUTCOME
                && 2 * shortage.keysWithoutOffset() > shortage.keys());
    return explanations.stream()
        .map(each -> needsOffset(each) ? withLikelyLoss(each, count) : each)
        .toList();
  }

  private static Explanation withLikelyLoss(Explanation explanation, Explanation.Count count) {
    List<Story> stories = new ArrayList<>();
    for (Story story : explanation.stories()) {
      stories.add(
          isLossWithoutOffset(story)
              ? new Story(story.replica(), Story.Support.TRACED, story.cause())
              : story);
    }
    if (stories.stream().noneMatch(TombstoneCount::isLossWithoutOffset)) {
      explanation
          .difference()
          .losers()
          .forEach(loser -> stories.add(new Story(loser, Story.Support.TRACED, new Story.Lost())));
    }
    return new Explanation(explanation.difference(), stories, explanation.inSync(), count);
  }
}
