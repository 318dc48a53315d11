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
 * segment, and then nothing that is missing in it proves a deletion. The one event that is weighed
 * across keys.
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

  /** The same explanations, with this story where it fits. */
  List<Explanation> weigh(List<Explanation> all, Search search) throws IOException {
    for (Explanation each : all) {
      for (Story story : each.told()) {
        if (story.cause() instanceof Story.Lost) {
          long offset = each.difference().offset();
          stretch(story.replica(), offset).ifPresent(at -> lossIn.putIfAbsent(at.id(), offset));
        }
      }
    }
    Map<Integer, Stretch> alone = shownAlone(all);
    Map<List<Long>, Set<KeyEvaluation>> keys = new HashMap<>();
    Map<List<Long>, Integer> holders = new HashMap<>();
    alone.forEach(
        (i, stretch) -> {
          keys.computeIfAbsent(stretch.id(), id -> new HashSet<>())
              .add(all.get(i).difference().key());
          holders.merge(stretch.id(), 1 << all.get(i).difference().holder(), (a, b) -> a | b);
        });
    List<Explanation> weighed = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Stretch stretch = alone.get(i);
      if (stretch == null) {
        weighed.add(
            isInferredDeletion(all.get(i)) && !lossIn.isEmpty()
                ? byCredibleWitness(all.get(i), search)
                : all.get(i));
        continue;
      }
      int count = keys.get(stretch.id()).size();
      weighed.add(
          all.get(i)
              .with(
                  new Story(
                      stretch.replica,
                      count >= LOST_TOGETHER && Integer.bitCount(holders.get(stretch.id())) > 1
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
   * By their places in the list: the deletions that a single replica shows, between two of its
   * segments, where nothing else says that the holder has missed a tombstone.
   */
  private Map<Integer, Stretch> shownAlone(List<Explanation> all) throws IOException {
    Map<Integer, Stretch> alone = new HashMap<>();
    Set<Integer> missedOthers = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      Explanation each = all.get(i);
      Difference difference = each.difference();
      Optional<Stretch> stretch =
          isInferredDeletion(each) && difference.losers().size() == 1
              ? stretch(difference.losers().get(0), difference.offset())
              : Optional.empty();
      if (stretch.filter(at -> lossIn.containsKey(at.id())).isPresent()) {
        continue;
      }
      if (stretch.filter(Stretch::isBetweenSegments).isPresent()) {
        alone.put(i, stretch.get());
      } else if (each.best().cause() instanceof Story.Deletion && !each.isDisputed()) {
        missedOthers.add(difference.holder());
      }
    }
    alone.keySet().removeIf(i -> missedOthers.contains(all.get(i).difference().holder()));
    return alone;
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
