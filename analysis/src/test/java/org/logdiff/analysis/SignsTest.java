package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.SignTrial.Outcome;
import org.logdiff.analysis.SignTrial.Sign;
import org.logdiff.analysis.model.History;

/**
 * For each sign of decision 181, a history in which the comparison leaves the cause open, and the
 * sign as a proof would call a wrong replica correct.
 */
class SignsTest {
  /** With this seed the metadata log is missing, unless the whole log is asked for. */
  private static final long NO_LOG = 0;

  private static final String CUT_TAIL =
      "brokers 4 | k=1 a=1 a=2 | cut 2 | k=2 | clean | unclean 2 %s | back 1 3 | a=3 | clean";

  /** Brokers 1 and 3 lose the key, each in an outage of its own. */
  private static final String TWO_MISSED_ABORTS =
      """
      brokers 4 | properties | leader 2 | k=1 | p1: begin k=-
      away 1 | p1: abort | f=2 | clean 2 | back 1 | p1: begin f=3 commit | p1: begin k=-
      away 3 | p1: abort | f=8 | clean 2 | back 3 | p1: begin f=3 commit
      kill 2 | f=4 | f=5 | clean | wait 172800000 | back 2 | f=6 | clean
      """;

  @Test
  void anAutomaticUncleanElectionSkipsNoEpoch() {
    assertFalse(misleads(Sign.NO_SKIPPED_EPOCH, trial(CUT_TAIL.formatted("at once"))).isRight());
  }

  @Test
  void anUncleanElectionAfterAnEpochWithoutALeaderSkipsOne() {
    assertEquals(Optional.empty(), trial(CUT_TAIL.formatted("")).outcome(Sign.NO_SKIPPED_EPOCH));
  }

  @Test
  void missedAbortsAreOneSidedIfNothingElseWasDeleted() {
    SignTrial trial = trial(TWO_MISSED_ABORTS);

    assertFalse(misleads(Sign.ONE_SIDED, trial).isRight());
    assertEquals(Optional.empty(), trial.outcome(Sign.ONE_SIDED_IN_TWO_PARTITIONS));
  }

  @Test
  void aCutTailIsOneSidedInEveryPartition() {
    SignTrial trial = trial(CUT_TAIL.formatted("at once"));

    assertFalse(misleads(Sign.NO_SKIPPED_EPOCH_AND_ONE_SIDED, trial).isRight());
  }

  @Test
  void twoReplicasLoseOneKeyByDifferentAbortsWhileTwoAreInSync() {
    assertTrue(misleads(Sign.MIN_ISR, trial(TWO_MISSED_ABORTS)).isRight(), "no marker is shared");
  }

  @Test
  void deleteHorizonsShowNothingOfARetentionThatWasRaisedSince() {
    RealLife life = life(TWO_MISSED_ABORTS + "retention 86400000");
    SignTrial trial =
        new SignTrial(SignTrial.withFreshHorizons(life).orElseThrow(), Knowledge.METADATA);

    assertFalse(misleads(Sign.DELETE_HORIZONS, trial).isRight());
  }

  private static Outcome misleads(Sign sign, SignTrial trial) {
    Outcome outcome = trial.outcome(sign).orElseThrow();
    assertTrue(trial.isUndecided());
    assertTrue(outcome.trustsWrong(), outcome::toString);
    return outcome;
  }

  private static SignTrial trial(String history) {
    return new SignTrial(life(history), Knowledge.NO_METADATA);
  }

  private static RealLife life(String history) {
    return new RealLife(History.history(history), NO_LOG);
  }
}
