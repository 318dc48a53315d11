package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.TRACED;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseAcrossKeys;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseSearch;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Doubt;
import org.logdiff.analysis.diagnosis.compare.diagnosis.EmptyRanges.Range;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.RangeLosses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.RangeLosses.Loss;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Support;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.LackedRuns;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * A loser has lost a range of its log: a segment was removed, emptied or cut. Kafka does not notice
 * that, and the cleaner merges the neighbouring segments. Each key of the range then looks deleted.
 *
 * <p><b>In the files:</b> the values that the loser lacks lie in one range in which it has no batch
 * ({@link RangeLosses}). A value that no tombstone can have followed is lost wherever it lies.
 *
 * <p><b>Ruled out</b> if a file has the tombstone, or if two losers have received the value
 * independently and it is in no long run ({@link LackedRuns}): one script or one snapshot can cost
 * two brokers the same segment. A range within a segment is also ruled out if its broker has not
 * restarted since the value was written, because a cleaner cannot merge a file that was cut under
 * the broker.
 *
 * <pre>
 * history: replicas 2 | a=1 | roll | k=1 | roll | cut 2 | b=1 b=2
 * history: clean 1 | back 2 | lacks 2 1
 *
 * offset   0      1      2      3
 * kafka1   a=1    k=1    .      b=2
 * kafka2   a=1    .      .      b=2
 *
 * finding: disputed-value
 *   cause: missing-segment on kafka2 (incomplete-copy)
 *   cause: unexplained-loss on kafka2 (lost-segment)
 *   cause: lost-tombstone on kafka1 (away)
 * verdict: kafka1 not-ruled-out, kafka2 copy-incomplete
 * </pre>
 */
public final class LostRange implements CauseAcrossKeys {
  private final CauseEvidence evidence;
  private final RangeLosses losses;

  LostRange(CauseEvidence evidence) {
    this.evidence = evidence;
    losses = new RangeLosses(evidence.partition());
  }

  /** A segment that only damaged files have can come from another log, and proves no loss. */
  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) {
    Difference difference = inquiry.difference();
    if (inquiry.found().isEmpty() && difference.isOnlyInDamagedSegments(evidence.context())) {
      inquiry.addForLosers(ORDINARY, Doubt.ONLY_IN_DAMAGED_SEGMENT);
      return;
    }
    none.losers().forEach(loser -> inquiry.add(loser, ORDINARY, new Unexplained()));
    if (difference.lacksLaterValue(evidence.context().ranges().get(difference.holder()))) {
      inquiry.addForHolder(POSSIBLE, new Unexplained());
    }
    none.longerLogs().forEach(loser -> inquiry.add(loser, POSSIBLE, new Unexplained()));
  }

  @Override
  public void noteSample(int key, List<PossibleCauses> explanations) throws IOException {
    for (PossibleCauses each : explanations) {
      if (!(each.best().event() instanceof Doubt)) {
        losses.addHolder(each.difference());
      }
      if (mayBeLost(each)) {
        boolean isProven = each.causes().stream().allMatch(LostRange::isUnexplained);
        losses.addLosers(
            each.difference(),
            loser -> isProven && each.reported().stream().anyMatch(own -> own.replica() == loser));
      }
    }
  }

  private static boolean mayBeLost(PossibleCauses each) {
    return !(each.best().event() instanceof Doubt)
        && !(each.tombstone() instanceof Tombstone.Exists)
        && !(each.tombstone() instanceof Tombstone.Ahead);
  }

  private static boolean isUnexplained(PossibleCause cause) {
    return cause.event() instanceof Unexplained;
  }

  @Override
  public List<PossibleCauses> revise(int key, List<PossibleCauses> some, CauseSearch search)
      throws IOException {
    List<PossibleCauses> revised = new ArrayList<>(some.size());
    for (PossibleCauses each : some) {
      revised.add(mayBeLost(each) ? revise(each, search) : each);
    }
    return revised;
  }

  private PossibleCauses revise(PossibleCauses each, CauseSearch search) throws IOException {
    Difference difference = each.difference();
    Optional<Loss> loss = losses.of(difference);
    if (loss.isPresent()) {
      return with(each, loss.get());
    }
    int witness = difference.judgement().witness();
    // A loser that has lost other records beside the value shows no deletion, so another must.
    if (difference.isKeyGone() && losses.isProven(witness, difference.value())) {
      for (int other : difference.losers()) {
        if (!losses.isProven(other, difference.value())) {
          return search.explain(difference.witnessedBy(other));
        }
      }
    }
    return each.best().event() instanceof MissedTombstone.Removed removed
            && losses.history().isAfterOutages(difference.value())
        ? each.with(new PossibleCause(removed.tombstone().loser(), POSSIBLE, new Unexplained()))
        : each;
  }

  private PossibleCauses with(PossibleCauses each, Loss loss) throws IOException {
    List<PossibleCause> causes = new ArrayList<>();
    Map<Integer, Range> unlisted = new LinkedHashMap<>(loss.ranges());
    for (PossibleCause cause : each.causes()) {
      if (isUnexplained(cause) && unlisted.containsKey(cause.replica())) {
        causes.add(
            new PossibleCause(
                cause.replica(), cause.support(), Event.in(unlisted.remove(cause.replica()))));
      } else if (cause.event() instanceof ReplicaEvent.Deletion) {
        deletionBeside(loss, cause, each.difference())
            .ifPresent(left -> causes.add(new PossibleCause(cause.replica(), left, cause.event())));
      } else {
        causes.add(cause);
      }
    }
    // A better supported cause that blames the same replica leaves nothing for this one to add.
    causes.stream()
        .filter(cause -> cause.isLoss() && cause.support().compareTo(loss.support()) < 0)
        .forEach(cause -> unlisted.remove(cause.replica()));
    unlisted.forEach(
        (loser, range) -> causes.add(new PossibleCause(loser, loss.support(), Event.in(range))));
    return new PossibleCauses(each.difference(), each.tombstone(), causes, each.inSync());
  }

  /** The support that a deletion keeps beside the lost range; empty if it is ruled out. */
  private Optional<Support> deletionBeside(Loss loss, PossibleCause deletion, Difference difference)
      throws IOException {
    if (loss.support() == TRACED) {
      return Optional.of(POSSIBLE)
          .filter(any -> losses.history().hadOutagesAfter(loss.any().last()));
    }
    if (!(deletion.event() instanceof RestoredReplica.Event) || loss.support() != ORDINARY) {
      return Optional.of(deletion.support());
    }
    return losses.mayHoldersLackTombstones(difference, loss.any())
        ? Optional.of(loss.any().keys() >= LackedRuns.LOST_TOGETHER ? POSSIBLE : deletion.support())
        : Optional.empty();
  }

  /**
   * The replica has no batch from the value up to an offset.
   *
   * @param endsWithSegment whether a copy that has left out a file would look the same
   */
  public record Event(long goesOnAt, boolean endsWithSegment) implements ReplicaEvent.Loss {
    private static Event in(Range range) {
      return new Event(range.goesOnAt(), range.endsWithSegment());
    }

    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.UNEXPLAINED_LOSS,
          LifeEvent.LOST_SEGMENT,
          replica,
          replica + " has lost a segment, or a part of one, below offset " + goesOnAt,
          "no replica has lost a segment");
    }

    @Override
    public Object form() {
      return List.of(getClass(), endsWithSegment);
    }
  }

  /** No tombstone explains the missing value, and no single range does either. */
  public record Unexplained() implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          FindingKind.UNEXPLAINED_LOSS,
          LifeEvent.UNKNOWN,
          replica,
          replica + " lost the value in another way, for example with a file",
          CauseWords.DELETED);
    }

    /** An unknown cause explains nothing. */
    @Override
    public boolean explainsLossWithoutGap() {
      return false;
    }
  }
}
