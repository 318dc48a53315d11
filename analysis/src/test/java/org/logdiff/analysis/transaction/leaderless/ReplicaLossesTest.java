package org.logdiff.analysis.transaction.leaderless;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.replica.LeaderEpochs;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The data at offsets 2 and 3 has lost its marker. The longer log ends that data at offset 5, and
 * shows no loss.
 */
class ReplicaLossesTest {
  private static final long PRODUCER_ID = 7;
  private static final OffsetRange OFFSETS = new OffsetRange(2, 3);

  @ParameterizedTest
  @CsvSource({
    "true, true, 2, true",
    "false, false, 2, true",
    "true, false, 2, false",
    "false, true, 2, false",
    ", true, 2, false",
    "true, true, 3, false"
  })
  void onlyAMarkerOfTheRightTypeThatTheReplicaWillFetchEndsTheLoss(
      Boolean isCommit, boolean isNextCommit, int ownLeaderEpoch, boolean isEnded) {
    LostOnAll loss =
        new LostOnAll(
            PRODUCER_ID,
            null,
            -1,
            OFFSETS,
            false,
            0,
            isCommit,
            1L,
            null,
            LostOnAll.Doubt.NONE,
            LifeEvent.NO_LEADER,
            "",
            null,
            null);
    InterruptedData ended =
        new InterruptedData(
            PRODUCER_ID,
            (short) 0,
            List.of(new InterruptedData.Stretch(-1, OFFSETS, 0, 0, 2, true, false, false)),
            null,
            new InterruptedData.Marker(5, (short) 0, 2, isNextCommit),
            false,
            false,
            false,
            InterruptedData.Remains.BATCHES,
            List.of(),
            Set.of());
    ReplicaLosses shorter = new ReplicaLosses(end(4, ownLeaderEpoch), List.of(), List.of(loss));
    assertEquals(
        isEnded, shorter.isEndedOn(new ReplicaLosses(end(6, 2), List.of(ended), List.of()), loss));
  }

  private static ReplicaEnd end(long logEndOffset, int leaderEpoch) {
    return new ReplicaEnd(
        1,
        0,
        logEndOffset,
        -1,
        false,
        true,
        Map.of(),
        Set.of(),
        new LeaderEpochs(
            List.of(new LeaderEpochs.Entry(0, 0), new LeaderEpochs.Entry(leaderEpoch, 4))));
  }
}
