package org.logdiff.analysis.compare.diagnosis;

import static org.logdiff.analysis.compare.diagnosis.Story.Support.ORDINARY;
import static org.logdiff.analysis.compare.diagnosis.Story.Support.TRACED;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.walk.BatchLocator;

/**
 * The event "incomplete copy", where no file shows it: a stretch without any batch may be a lost
 * segment, and then nothing that is missing in it proves a deletion. This event is weighed across
 * keys.
 */
final class MissingStretches {
  /**
   * So many keys that two replicas have and the third lacks in one stretch are rather lost there
   * than deleted without either of the two having received any of it.
   */
  private static final int LOST_TOGETHER = 3;

  private final PartitionContext context;
  private final BatchLocator locator = new BatchLocator();

  /** By stretch: a record that is missing there and that no cleaner can have removed. */
  private final Map<List<Long>, Long> lossIn = new HashMap<>();

  /**
   * By stretch: how many keys only one replica shows deleted there, and the mask of their holders.
   */
  private final Map<List<Long>, Integer> keysIn = new HashMap<>();

  private final Map<List<Long>, Integer> holdersIn = new HashMap<>();

  /** The replicas that have missed a tombstone which no lost segment explains. */
  private final Set<Integer> missedOthers = new HashSet<>();

  private boolean hasInferredDeletion;
  private boolean hasLostValue;

  /**
   * A stretch without any batch, known by where the log goes on.
   *
   * @param isBetweenSegments whether a segment ends and the next begins in it, above the offset
   *     that was asked for
   */
  private record Stretch(int replica, long goesOnAt, boolean isBetweenSegments) {
    List<Long> id() {
      return List.of((long) replica, goesOnAt);
    }
  }

  interface Search {
    Explanation explain(Difference difference) throws IOException;
  }

  MissingStretches(PartitionContext context) {
    this.context = context;
  }

  /** Notes the stretches in which a record is missing that no cleaner can have removed. */
  void noteLosses(List<Explanation> some) throws IOException {
    for (Explanation each : some) {
      hasInferredDeletion |= isInferredDeletion(each);
      for (Story story : each.told()) {
        if (story.cause() instanceof Story.Lost) {
          hasLostValue = true;
          long offset = each.difference().offset();
          stretch(story.replica(), offset)
              .ifPresent(at -> lossIn.merge(at.id(), offset, Math::min));
        }
      }
    }
  }

  /** Whether a key's cause can depend on the very stretch that its value lies in. */
  boolean dependOnEachOther() {
    return hasInferredDeletion && hasLostValue;
  }

  /** Fills {@link #missedOthers}; after {@link #noteLosses}. */
  void noteMissedOthers(List<Explanation> some) throws IOException {
    for (Explanation each : some) {
      if (shownByOne(each)
              .filter(at -> at.isBetweenSegments || lossIn.containsKey(at.id()))
              .isEmpty()
          && each.best().cause() instanceof Story.Deletion
          && !each.isDisputed()) {
        missedOthers.add(each.difference().holder());
      }
    }
  }

  /** Counts a key that is missing between two segments; after {@link #noteMissedOthers}. */
  void count(List<Explanation> ofOneKey) throws IOException {
    Set<List<Long>> counted = new HashSet<>();
    for (Explanation each : ofOneKey) {
      Optional<List<Long>> id = shownAlone(each).map(Stretch::id);
      if (id.isPresent()) {
        KeyEvaluation key = each.difference().key();
        keysIn.merge(id.get(), counted.add(id.get()) ? key.weight : 0, Integer::sum);
        holdersIn.merge(id.get(), 1 << each.difference().holder(), (a, b) -> a | b);
      }
    }
  }

  /** The same explanations, with this story where it fits; after {@link #count}. */
  List<Explanation> weigh(List<Explanation> some, Search search) throws IOException {
    List<Explanation> weighed = new ArrayList<>();
    for (Explanation each : some) {
      Stretch stretch = shownAlone(each).orElse(null);
      if (stretch == null) {
        weighed.add(
            isInferredDeletion(each) && !lossIn.isEmpty() ? byCredibleWitness(each, search) : each);
        continue;
      }
      int count = keysIn.getOrDefault(stretch.id(), 1);
      weighed.add(
          each.with(
              new Story(
                  stretch.replica,
                  count >= LOST_TOGETHER
                          && Integer.bitCount(holdersIn.getOrDefault(stretch.id(), 0)) > 1
                      ? TRACED
                      : ORDINARY,
                  new Story.SegmentNotCopied(stretch.goesOnAt, -1, count))));
    }
    return weighed;
  }

  private static boolean isInferredDeletion(Explanation each) {
    return each.difference().judgement().row() == KeyCase.D
        && each.best().cause() instanceof Story.TombstoneGone
        && !each.isDisputed();
  }

  /**
   * The stretch of a deletion that a single replica shows, between two of its segments, where
   * nothing else says that the holder has missed a tombstone.
   */
  private Optional<Stretch> shownAlone(Explanation each) throws IOException {
    return missedOthers.contains(each.difference().holder())
        ? Optional.empty()
        : shownByOne(each).filter(at -> at.isBetweenSegments && !lossIn.containsKey(at.id()));
  }

  private Optional<Stretch> shownByOne(Explanation each) throws IOException {
    Difference difference = each.difference();
    return isInferredDeletion(each) && difference.losers().size() == 1
        ? stretch(difference.losers().get(0), difference.offset())
        : Optional.empty();
  }

  /** By a witness that has not lost other records beside the value, if there is one. */
  private Explanation byCredibleWitness(Explanation each, Search search) throws IOException {
    Difference difference = each.difference();
    Optional<Stretch> lost = withLoss(difference.judgement().witness(), difference.offset());
    if (lost.isEmpty()) {
      return each;
    }
    for (int other : difference.losers()) {
      if (withLoss(other, difference.offset()).isEmpty()) {
        return search.explain(difference.witnessedBy(other));
      }
    }
    return each.with(
        new Story(
            lost.get().replica,
            TRACED,
            new Story.SegmentNotCopied(lost.get().goesOnAt, lossIn.get(lost.get().id()), 1)));
  }

  private Optional<Stretch> withLoss(int replica, long offset) throws IOException {
    return stretch(replica, offset).filter(at -> lossIn.containsKey(at.id()));
  }

  /**
   * The stretch around an offset, up to the log's end if nothing follows; empty if a batch covers
   * it.
   */
  private Optional<Stretch> stretch(int replica, long offset) throws IOException {
    Replica log = context.replicas().get(replica);
    if (locator.holding(log, offset).isPresent()) {
      return Optional.empty();
    }
    Optional<BatchLocator.Located> next = locator.firstAbove(log, offset);
    long goesOnAt = next.map(batch -> batch.header().baseOffset()).orElse(log.logEndOffset());
    long segment =
        next.map(BatchLocator.Located::segment)
            .orElse(log.segments().get(log.segments().size() - 1))
            .baseOffset();
    return Optional.of(new Stretch(replica, goesOnAt, segment > offset));
  }
}
