package org.logdiff.analysis.diagnosis.compare.finding;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.Election;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;

/** Broker 1 leads alone up to offset 8, and broker 2 was killed and ends at offset 6. */
class UncleanElectionAheadTest {
  @Test
  void aMemberOfTheElrThatHasLostCommittedRecordsLeavesTheVerdictOpen() {
    assertTrue(isNoted(Set.of(2, 3), 8, true));
  }

  @Test
  void aReplicaThatIsOnlyBehindOrCannotWinDoesNot() {
    assertFalse(isNoted(Set.of(3), 8, true));
    assertFalse(isNoted(Set.of(2, 3), 6, true));
    assertFalse(isNoted(Set.of(2, 3), 8, false));
  }

  private static boolean isNoted(Set<Integer> elr, long highWatermark, boolean allowsUnclean) {
    Election running =
        new Election(
            new Election.Rules(List.of(1, 2, 3), true, 3, 3, allowsUnclean),
            1,
            Set.of(1),
            elr,
            Election.NOBODY,
            Set.of(1),
            Election.Way.FROM_ISR_OR_ELR);
    LeaderEpochs epochs = new LeaderEpochs(List.of(new LeaderEpochs.Entry(0, 0)));
    ElectionForecast forecast =
        new ElectionForecast(
            running.afterStop(1),
            Map.of(
                1,
                new ElectionForecast.Log(
                    8,
                    highWatermark,
                    epochs,
                    Set.of(0),
                    BrokerCopy.because(BrokerCopy.Reason.FENCED)),
                2,
                new ElectionForecast.Log(
                    6, 5, epochs, Set.of(), BrokerCopy.because(BrokerCopy.Reason.FENCED))),
            true,
            List.of(),
            List.of());
    return new ElectionFindings("foo-0", null, List.of(), forecast)
        .uncleanElectionAhead(List.of())
        .isPresent();
  }
}
