package org.logdiff.analysis.compare.diagnosis;

import static org.logdiff.analysis.compare.diagnosis.Story.Support.ORDINARY;
import static org.logdiff.analysis.compare.diagnosis.Story.Support.POSSIBLE;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.UnseenRecords;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.report.FindingKind;

/** The stories of a value whose loss no tombstone explains that the losers have received. */
final class LostValues {
  private final PartitionContext context;
  private final UnseenRecords unseen;
  private final MissedTombstones tombstones;
  private final MissedAborts aborts;
  private final CutOffTails tails;
  private final OutcomeReadings outcomes;
  private final RivalOutcomes rivals;

  LostValues(
      PartitionEvidence evidence,
      MissedTombstones tombstones,
      MissedAborts aborts,
      CutOffTails tails,
      OutcomeReadings outcomes,
      RivalOutcomes rivals) {
    this.rivals = rivals;
    context = evidence.context();
    unseen = evidence.details().orElseThrow().unseen();
    this.tombstones = tombstones;
    this.aborts = aborts;
    this.tails = tails;
    this.outcomes = outcomes;
  }

  /**
   * @param isAlive whether a witness rules out every deletion
   */
  List<Story> of(Difference difference, CutOffTails.Sign cut, boolean isAlive) throws IOException {
    if (tails.mayBeOfTail(difference.value(), difference.losers())) {
      return Story.only(difference, Story.Harmless.IN_TAIL);
    }
    List<Story> stories = new ArrayList<>();
    for (int loser : difference.losers()) {
      if (hasLostIt(difference, loser, isAlive)) {
        stories.addAll(ofLoser(difference, loser, cut, isAlive));
      }
    }
    if (stories.isEmpty()) {
      return Story.only(difference, Story.Harmless.HIDDEN_BY_DAMAGE);
    }
    stories.addAll(ofOthers(difference, stories, isAlive));
    return stories;
  }

  /** One whose log goes on beyond the witness's may have received a tombstone there. */
  private boolean hasLostIt(Difference difference, int loser, boolean isAlive) {
    long offset = difference.offset();
    return !context.ranges().get(loser).mayHide(offset, offset)
        && (isAlive
            || difference.losers().size() == 1
            || loser == difference.key().witnessOf(difference.judgement())
            || !unseen.hidesTombstone(offset));
  }

  private List<Story> ofLoser(
      Difference difference, int loser, CutOffTails.Sign cut, boolean isAlive) {
    List<Story> stories = new ArrayList<>();
    if (cut.compareTo(CutOffTails.Sign.AS_LIKELY) >= 0 && isKeyGone(difference)) {
      stories.add(new Story(loser, ORDINARY, new Story.TailCutOff()));
    }
    aborts
        .on(difference, loser)
        .ifPresent(
            missed ->
                stories.add(
                    new Story(
                        loser,
                        isAlive && isKeyGone(difference) && !missed.aborts().isEmpty()
                            ? ORDINARY
                            : POSSIBLE,
                        missed)));
    stories.add(new Story(loser, ORDINARY, new Story.Lost()));
    stories.addAll(rivals.of(difference, loser));
    return stories;
  }

  /** What may be wrong with the replicas that these stories do not blame. */
  private List<Story> ofOthers(Difference difference, List<Story> told, boolean isAlive) {
    List<Story> stories = new ArrayList<>();
    if (difference.lacksLaterValue(context.ranges().get(difference.holder()))) {
      stories.add(new Story(difference.holder(), POSSIBLE, new Story.Lost()));
    }
    if (!isAlive && isKeyGone(difference)) {
      stories.addAll(ofLongerLogs(difference, told));
    }
    if (!isAlive || !isKeyGone(difference)) {
      stories.addAll(
          outcomes.of(difference.key(), difference.judgement(), FindingKind.UNEXPLAINED_LOSS));
    }
    if (!isAlive && unseen.missingAbove(difference.offset(), told.get(0).replica()) > 0) {
      stories.add(new Story(difference.holder(), POSSIBLE, new Story.TombstoneMissedByAll()));
    }
    return stories;
  }

  /**
   * A loser whose log goes on further may have lost the value too, or have received a tombstone
   * that the holder lacks.
   */
  private List<Story> ofLongerLogs(Difference difference, List<Story> told) {
    List<Story> stories = new ArrayList<>();
    for (int loser : difference.losers()) {
      if (told.stream().noneMatch(story -> story.replica() == loser)) {
        stories.add(new Story(loser, POSSIBLE, new Story.Lost()));
        tombstones
            .gone(difference.witnessedBy(loser))
            .filter(Story.TombstoneGone.class::isInstance)
            .ifPresent(gone -> stories.add(new Story(difference.holder(), POSSIBLE, gone)));
      }
    }
    return stories;
  }

  /** Whether the losers have not even an older value. */
  private static boolean isKeyGone(Difference difference) {
    return difference.judgement().row() == KeyCase.D;
  }
}
