package org.logdiff.analysis.compare.diagnosis.cause;

import static org.logdiff.analysis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.compare.diagnosis.Support.TRACED;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.compare.diagnosis.CauseAcrossKeys;
import org.logdiff.analysis.compare.diagnosis.CauseSearch;
import org.logdiff.analysis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.compare.diagnosis.Difference;
import org.logdiff.analysis.compare.diagnosis.Explanation;
import org.logdiff.analysis.compare.diagnosis.PossibleCause;
import org.logdiff.analysis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.walk.BatchLocator;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * The loser's broker has the value, but the copy of its log dir lacks that segment. No leftover
 * index file shows the omission, so each key of the segment looks deleted.
 *
 * <p><b>In the files:</b> one loser has no batch in a stretch of offsets that ends with a segment.
 * Several keys are missing in that stretch, or a record that no cleaner can have removed.
 *
 * <p><b>Ruled out</b> if a batch of the loser spans the value's offset. Unless such a record is
 * missing, it is also ruled out if several replicas lack the value, or if the holder has missed
 * other tombstones.
 *
 * <pre>
 * history: replicas 2 | a=1 | roll | k=1 | roll | cut 2 | b=1 b=2
 * history: clean 1 | back 2 | lacks 2 1
 *
 * offset   0      1      2      3
 * kafka1   a=1    k=1    .      b=2
 * kafka2   a=1    .      .      b=2
 *
 * finding: lost-tombstone on kafka1
 *   cause: missing-segment on kafka2 (incomplete-copy)
 *   cause: lost-tombstone (away)
 * verdict: kafka1 in-doubt, kafka2 copy-incomplete
 * </pre>
 */
public final class IncompleteCopy implements CauseAcrossKeys {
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

  /**
   * @param goesOnAt the next offset that the copy has
   * @param lostBeside the offset of a missing record there that no cleaner can have removed; -1 for
   *     none
   * @param keys how many keys other replicas have in the stretch
   */
  public record Event(long goesOnAt, long lostBeside, int keys) implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.MISSING_SEGMENT,
          LifeEvent.INCOMPLETE_COPY,
          replica,
          replica
              + " has no batch from there to "
              + (goesOnAt - 1)
              + ", and may lack a segment; check whether the copy is complete",
          CauseWords.DELETED);
    }

    @Override
    public boolean isOfCopy() {
      return true;
    }
  }

  IncompleteCopy(PartitionContext context) {
    this.context = context;
  }

  /** Notes the stretches in which a record is missing that no cleaner can have removed. */
  @Override
  public void noteSample(int key, List<Explanation> some) throws IOException {
    for (Explanation each : some) {
      hasInferredDeletion |= isInferredDeletion(each);
      for (PossibleCause cause : each.reported()) {
        if (cause.event() instanceof UnknownLoss.Event) {
          hasLostValue = true;
          long offset = each.difference().offset();
          stretch(cause.replica(), offset)
              .ifPresent(at -> lossIn.merge(at.id(), offset, Math::min));
        }
      }
    }
  }

  /** Whether a key's cause can depend on the very stretch that its value lies in. */
  @Override
  public boolean needsEachKey() {
    return hasInferredDeletion && hasLostValue;
  }

  @Override
  public void survey(CauseSearch.Keys keys) throws IOException {
    if (keys.needsEachKey()) {
      for (KeyEvaluation key : keys.all()) {
        noteSample(key.history.number, keys.explain(key));
      }
    }
    for (KeyEvaluation key : keys.needsEachKey() ? keys.all() : keys.samples()) {
      noteMissedOthers(keys.explain(key));
    }
    for (KeyEvaluation key : keys.samples()) {
      count(keys.explain(key));
    }
  }

  private void noteMissedOthers(List<Explanation> some) throws IOException {
    for (Explanation each : some) {
      if (shownByOne(each)
              .filter(at -> at.isBetweenSegments || lossIn.containsKey(at.id()))
              .isEmpty()
          && each.best().event() instanceof ReplicaEvent.Deletion
          && !each.isDisputed()) {
        missedOthers.add(each.difference().holder());
      }
    }
  }

  /** Counts a key that is missing between two segments. */
  private void count(List<Explanation> ofOneKey) throws IOException {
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

  @Override
  public List<Explanation> revise(int key, List<Explanation> some, CauseSearch search)
      throws IOException {
    List<Explanation> weighed = new ArrayList<>();
    for (Explanation each : some) {
      Stretch stretch = shownAlone(each).orElse(null);
      if (stretch == null) {
        weighed.add(
            isInferredDeletion(each) && !lossIn.isEmpty() ? byIntactLoser(each, search) : each);
        continue;
      }
      int count = keysIn.getOrDefault(stretch.id(), 1);
      weighed.add(
          each.with(
              new PossibleCause(
                  stretch.replica,
                  count >= LOST_TOGETHER
                          && Integer.bitCount(holdersIn.getOrDefault(stretch.id(), 0)) > 1
                      ? TRACED
                      : ORDINARY,
                  new Event(stretch.goesOnAt, -1, count))));
    }
    return weighed;
  }

  private static boolean isInferredDeletion(Explanation each) {
    return each.difference().isKeyGone()
        && each.best().event() instanceof MissedTombstone.Removed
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

  /**
   * A loser that has lost other records beside the value shows no deletion, so another loser must.
   */
  private Explanation byIntactLoser(Explanation each, CauseSearch search) throws IOException {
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
        new PossibleCause(
            lost.get().replica,
            TRACED,
            new Event(lost.get().goesOnAt, lossIn.get(lost.get().id()), 1)));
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
