package org.logdiff.analysis.diagnosis.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.Confidence;

/** Table 5.2, row by row, in written histories. Replicas are numbered from 0. */
class MarkerJudgeTest {
  private static void healthy(WrittenHistory history) {
    assertEquals(List.of(), history.losses());
  }

  private static void losses(WrittenHistory history, String... expected) {
    assertEquals(List.of(expected), history.losses());
  }

  // lists of gaps that are cut

  /** The epoch rises behind a batch, and a gap at 5 is the third. */
  private static final String BUMPED_BEHIND_THE_THIRD_GAP =
      """
      0 plain  p- e- **
      2 plain  p- e- **
      4 data   p1 e0 **
      6 data   p1 e1 **
      7 commit p1 e2 **
      9 plain  p- e- **
      """;

  @Test
  void aGapThatIsToldApartIsCertain() {
    losses(
        WrittenHistory.of(BUMPED_BEHIND_THE_THIRD_GAP).gapsKept(4),
        "EPOCH_RAISED: 0 lacks the end of p1 4..4 at 5",
        "EPOCH_RAISED: 1 lacks the end of p1 4..4 at 5");
  }

  /** The third begins the range that covers the fourth too: its first offset is still certain. */
  @Test
  void theFirstOffsetOfTheRangeThatCoversManyIsCertain() {
    losses(
        WrittenHistory.of(BUMPED_BEHIND_THE_THIRD_GAP).gapsKept(3),
        "EPOCH_RAISED: 0 lacks the end of p1 4..4 at 5? cut",
        "EPOCH_RAISED: 1 lacks the end of p1 4..4 at 5? cut");
  }

  /** Whether an offset is missing there is not known any more, so that no loss is claimed. */
  @Test
  void aGapWithinTheRangeThatCoversManyIsNotCertain() {
    losses(
        WrittenHistory.of(BUMPED_BEHIND_THE_THIRD_GAP).gapsKept(2),
        "HIDDEN_BY_DAMAGE: 0 lacks the end of p1 4..4 at 5? cut",
        "HIDDEN_BY_DAMAGE: 1 lacks the end of p1 4..4 at 5? cut");
  }

  @Test
  void whatWasCertainWithoutAGapStaysSo() {
    losses(
        WrittenHistory.of(
                """
                0 plain  p- e- **
                2 plain  p- e- **
                4 data   p1 e0 *.
                6 plain  p- e- **
                8 plain  p- e- **
                """)
            .gapsKept(2),
        "DATA_REMOVED: 0 lacks the end of p1 4..4 at 5-7? cut");
  }

  // Q has no batch of that transaction

  @Test
  void noDataLeft_dataAndMarkerAreGoneTogether() {
    healthy(
        WrittenHistory.of(
            """
            0 data  p1 e0 *..
            1 abort p1 e1 *..
            2 plain p- e- ***
            """));
  }

  @Test
  void noDataLeft_theMarkerIsLeftWithoutItsData() {
    healthy(
        WrittenHistory.of(
            """
            0 data  p1 e0 *..
            1 abort p1 e1 **.
            2 plain p- e- ***
            """));
  }

  @Test
  void noDataLeft_aGravestoneIsLeftWithoutData() {
    healthy(
        WrittenHistory.of(
            """
            0 data   p1 e0 *..
            1 commit p1 e1 *o.
            2 plain  p- e- ***
            """));
  }

  @Test
  void noDataLeft_aLoneAbortWithoutDataIsHealthy() {
    healthy(
        WrittenHistory.of(
            """
            0 abort p1 e1 *.
            1 plain p- e- **
            """));
  }

  @Test
  void noDataLeft_aDuplicateMarkerThatGoesEarlyIsHealthy() {
    healthy(
        WrittenHistory.of(
            """
            0 data   p1 e0 **
            1 commit p1 e0 **
            2 commit p1 e0 *.
            3 plain  p- e- **
            """));
  }

  // A full marker on P, Q covers it, lacks it, and still has data

  @Test
  void markerElsewhere_aCommitOneAboveTheDataIsProven() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 ***
            2 commit p1 e1 *..
            3 plain  p- e- ***
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 2",
        "MARKER_ELSEWHERE: 2 lacks the end of p1 0..0 at 2");
  }

  @Test
  void markerElsewhere_aCommitIsMissingThoughOnlyAnEmptyBatchOfItsTransactionIsLeft() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 plain  p- e- **
            1 data   p1 e0 *o
            2 commit p1 e1 *.
            3 plain  p- e- **
            """);
    losses(history, "MARKER_ELSEWHERE: 1 lacks the end of p1 1..1 at 2");
    assertEquals(List.of(4L, 1L), history.lastStableOffsets());
  }

  @Test
  void markerElsewhere_anAbortOneAboveTheDataIsProvenIfNoGapCanHideAnotherEnd() {
    losses(
        WrittenHistory.of(
            """
            0 data  p1 e0 **
            1 abort p1 e1 *.
            2 plain p- e- **
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void markerElsewhere_anAbortOneAboveTheDataBehindAGapMayBeTheFenceOfALaterTransaction() {
    losses(
        WrittenHistory.of(
            """
            0 data  p1 e0 **
            3 abort p1 e1 *.
            4 plain p- e- **
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 1-2,3?");
  }

  @Test
  void markerElsewhere_anAbortBehindAGapIsProvenIfTheProducerSpeaksProtocol2() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 **
            3 abort  p1 e1 *.
            4 data   p1 e1 **
            5 commit p1 e2 **
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 3");
  }

  @Test
  void markerElsewhere_underTheOlderProtocolANearMarkerIsProven() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 **
            1 commit p1 e0 *.
            2 plain  p- e- **
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void markerElsewhere_underTheOlderProtocolAGapMayHideAnotherEnd() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 **
            2 commit p1 e0 *.
            3 plain  p- e- **
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 1,2?");
  }

  @Test
  void markerElsewhere_theCoordinatorsWordProvesWhatAGapLeavesOpen() {
    losses(
        WrittenHistory.of(
                """
                0 data   p1 e0 **
                2 commit p1 e0 *.
                3 plain  p- e- **
                """)
            .coordinator((producerId, epoch, first, last) ->
                Optional.of(
                    new CoordinatorWord.Decision(
                        true,
                        "it says so",
                        Confidence.DERIVED,
                        List.of(),
                        List.of(),
                        OptionalLong.empty(),
                        OptionalLong.empty()))),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 2");
  }

  @Test
  void markerElsewhere_theLaterMarkerOfTheProducerOnTheLateReplicaDecidesNothing() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            1 abort  p1 e1 *.
            2 data   p1 e1 **
            3 commit p1 e2 **
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void markerElsewhere_oneWitnessIsEnough() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 .*.
            1 abort  p1 e1 ..*
            2 data   p1 e1 ***
            3 commit p1 e2 ***
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 1");
  }

  // A gravestone, and Q has data but no full marker

  @Test
  void onlyEmptyBatch_aGravestoneBesideDataOnTheSameReplica() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data  p1 e0 .*.
            1 abort p1 e1 ooo
            2 plain p- e- ***
            """);
    losses(history, "ONLY_EMPTY_BATCH: 1 lacks the end of p1 0..0 at 1");
    assertEquals(List.of(3L, 0L, 3L), history.lastStableOffsets());
  }

  @Test
  void onlyEmptyBatch_aGravestoneBehindAGapMayBeOfAFenceThatClosedALaterTransaction() {
    losses(
        WrittenHistory.of(
            """
            0 data  p1 e0 .*.
            3 abort p1 e1 ooo
            4 plain p- e- ***
            """),
        "ONLY_EMPTY_BATCH: 1 lacks the end of p1 0..0 at 1-2,3?");
  }

  @Test
  void onlyEmptyBatch_underProtocol2AGravestoneOneAboveIsOfJustThatData() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 .*.
            3 abort  p1 e1 ooo
            4 data   p1 e1 ***
            5 commit p1 e2 ***
            """),
        "ONLY_EMPTY_BATCH: 1 lacks the end of p1 0..0 at 3");
  }

  @Test
  void onlyEmptyBatch_aGravestoneOnlyOnAnother() {
    losses(
        WrittenHistory.of(
            """
            0 data  p1 e0 .*
            1 abort p1 e0 o.
            2 plain p- e- **
            """),
        "ONLY_EMPTY_BATCH: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void onlyEmptyBatch_underTheOlderProtocolAGravestoneBehindAGapMayBeOfALaterTransaction() {
    losses(
        WrittenHistory.of(
            """
            0 data  p1 e0 .*
            2 abort p1 e0 oo
            3 plain p- e- **
            """),
        "ONLY_EMPTY_BATCH: 1 lacks the end of p1 0..0 at 1,2?");
  }

  @Test
  void onlyEmptyBatch_aFullMarkerOnTheReplicaMakesItHealthy() {
    healthy(
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            1 commit p1 e1 o*
            2 plain  p- e- **
            """));
  }

  // Nobody has the end

  @Test
  void endGone_anotherReplicaHasRemovedTheDataSoItHadSeenTheEnd() {
    losses(
        WrittenHistory.of(
            """
            0 data  p1 e0 .*
            3 plain p- e- **
            """),
        "DATA_REMOVED: 1 lacks the end of p1 0..0 at 1-2?");
  }

  @Test
  void endGone_anotherReplicaHasRemovedSomeOfTheData() {
    losses(
        WrittenHistory.of(
            """
            0-1 data  p1 e0 -*
            3   plain p- e- **
            """),
        "DATA_REMOVED: 0 lacks the end of p1 0..1 at 2",
        "DATA_REMOVED: 1 lacks the end of p1 0..1 at 2");
  }

  @Test
  void endGone_theOnlyGapNamesTheOffset() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            2 data   p1 e1 **
            3 commit p1 e2 **
            """),
        "EPOCH_RAISED: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void endGone_anEpochBumpWithoutAMarkerIsProofByItself() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 **
            2 data   p1 e1 **
            3 commit p1 e2 **
            """),
        "EPOCH_RAISED: 0 lacks the end of p1 0..0 at 1",
        "EPOCH_RAISED: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void endGone_anEndThatDoesNotFitIsALaterTransactions() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            4 commit p1 e2 **
            5 plain  p- e- **
            """),
        "EPOCH_RAISED: 1 lacks the end of p1 0..0 at 1-3?");
  }

  @Test
  void endGone_withoutAGapThereWasNoMarker() {
    healthy(
        WrittenHistory.of(
            """
            0 plain  p- e- **
            1 data   p1 e0 **
            2 data   p1 e1 **
            3 commit p1 e2 **
            """));
  }

  @Test
  void endGone_dataAfterTheAbortOfItsOwnEpochIsTheOldHangingBug() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data   p1 e0 **
            1 abort  p1 e0 **
            2 data   p1 e0 **
            3 data   p1 e1 **
            4 commit p1 e1 **
            """);
    healthy(history);
    assertEquals(List.of(5L, 5L), history.lastStableOffsets());
  }

  /** To replica 0 the ABORT ended data from 8 on, to replica 1 from 0 on. */
  private static WrittenHistory twoIndexesForOneAbort(String middle) {
    return WrittenHistory.of(
            """
            0 data  p1 e0 .*
            %s
            8 data  p1 e0 **
            9 abort p1 e0 **
            """
                .formatted(middle))
        .aborted(0, 1, 8, 9)
        .aborted(1, 1, 0, 9);
  }

  @Test
  void endGone_theIndexOfOneBeginsEarlierForTheSameAbort() {
    losses(
        twoIndexesForOneAbort("3-6 plain p- e- **"),
        "INDEXES_DIFFER: 1 lacks the end of p1 0..0 at 1-2,7?");
  }

  @Test
  void endGone_withoutAGapForAnEndTheOtherHasCopiedAHalfCleanedTransaction() {
    healthy(twoIndexesForOneAbort("1-7 plain p- e- **"));
  }

  @Test
  void endGone_aThirdWithoutTheDataAndWithTheEarlyEntryHasCleanedItAsAborted() {
    healthy(
        WrittenHistory.of(
                """
                0 data  p1 e0 .*.
                8 data  p1 e0 ***
                9 abort p1 e0 ***
                """)
            .aborted(0, 1, 8, 9)
            .aborted(1, 1, 0, 9)
            .aborted(2, 1, 0, 9));
  }

  // A fence two epochs above

  @Test
  void anAbortTwoAboveIsAFence() {
    losses(
        WrittenHistory.of(
            """
            0 data  p1 e0 **
            1 abort p1 e2 *.
            2 plain p- e- **
            """),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void anAbortTwoAboveIsALaterTransactionsIfDataFollowsAtItsEpoch() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            3 abort  p1 e2 **
            4 data   p1 e2 **
            5 commit p1 e3 **
            """),
        "EPOCH_RAISED: 1 lacks the end of p1 0..0 at 1-2?");
  }

  @Test
  void anAbortTwoAboveIsALaterTransactionsIfAMarkerOneAboveFollows() {
    losses(
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            3 abort  p1 e2 **
            5 commit p1 e3 **
            """),
        "EPOCH_RAISED: 1 lacks the end of p1 0..0 at 1-2?");
  }

  // The marker lies past Q's log end

  @Test
  void beyondLogEnd_whileAllPastItHaveTheMarkerItIsOnlyBehind() {
    healthy(
        WrittenHistory.of(
                """
                0 data  p1 e0 .*.
                1 abort p1 e1 *.*
                2 plain p- e- *.*
                """)
            .ends(3, 1, 3));
  }

  @Test
  void beyondLogEnd_onceOneLacksItItIsAtRisk() {
    losses(
        WrittenHistory.of(
                """
                0 data  p1 e0 .*.
                1 abort p1 e1 *..
                2 plain p- e- *.*
                """)
            .ends(3, 1, 3),
        "AT_RISK: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void beyondLogEnd_onceNobodyHasItItIsGone() {
    losses(
        WrittenHistory.of(
                """
                0 data  p1 e0 .*.
                2 plain p- e- *.*
                """)
            .ends(3, 1, 3),
        "GONE_BEFORE_CATCH_UP: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void beyondLogEnd_aGravestonePastTheEndClosesNothingEither() {
    losses(
        WrittenHistory.of(
                """
                0 data  p1 e0 .*.
                1 abort p1 e1 o.o
                2 plain p- e- *.*
                """)
            .ends(3, 1, 3),
        "GONE_BEFORE_CATCH_UP: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void beyondLogEnd_aLogStartTakesDataAwayButEndsNoTransaction() {
    losses(
        WrittenHistory.of(
                """
                0 data  p1 e0 .*.
                1 abort p1 e1 o.o
                2 plain p- e- *.*
                """)
            .starts(1, 0, 1)
            .ends(3, 1, 3),
        "GONE_BEFORE_CATCH_UP: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void beyondLogEnd_aLogStartAboveItsEndEmptiesTheReplica() {
    healthy(
        WrittenHistory.of(
                """
                0 data  p1 e0 .*.
                1 abort p1 e1 o.o
                2 plain p- e- *.*
                """)
            .starts(2, 0, 2)
            .ends(3, 1, 3));
  }

  @Test
  void beyondLogEnd_aLaterMarkerEndsATransactionOfWhichTheLogStartHasTakenTheData() {
    healthy(
        WrittenHistory.of(
                """
                0 data   p1 e0 .*.
                1 abort  p1 e1 o.o
                2 data   p1 e1 *.*
                3 commit p1 e2 *.*
                """)
            .starts(1, 0, 1)
            .ends(4, 1, 4));
  }

  @Test
  void beyondLogEnd_aLaterMarkerIsNoCureWhereTheDataStays() {
    losses(
        WrittenHistory.of(
                """
                0 data   p1 e0 .*.
                1 abort  p1 e1 o.o
                2 data   p1 e1 *.*
                3 commit p1 e2 *.*
                """)
            .starts(1, 0, 0)
            .ends(4, 1, 4),
        "AT_RISK: 1 lacks the end of p1 0..0 at 1");
  }

  @Test
  void beyondLogEnd_aMarkerIsNeededForATransactionBelowTheLogStartToo() {
    losses(
        WrittenHistory.of(
                """
                0 data  p1 e0 .*.
                1 abort p1 e1 *.o
                2 plain p- e- *.*
                """)
            .starts(1, 0, 1)
            .ends(3, 1, 3),
        "AT_RISK: 1 lacks the end of p1 0..0 at 1");
  }

  // Nobody has decided it

  @Test
  void openOnAll_openOnAllIsNoDivergence() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 plain p- e- ***
            1 data  p1 e0 ***
            4 plain p- e- ***
            """);
    healthy(history);
    assertEquals(List.of("p1 1..1 OPEN"), history.outcomes());
    assertEquals(List.of(1L, 1L, 1L), history.lastStableOffsets());
  }

  @Test
  void openOnAll_dataAfterTheAbortOfItsEpochHangsOnAll() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data  p1 e0 **
            1 abort p1 e0 **
            2 data  p1 e0 **
            3 plain p- e- **
            """);
    healthy(history);
    assertEquals(List.of("p1 0..0 ABORTED", "p1 2..2 OPEN"), history.outcomes());
    assertEquals(List.of(2L, 2L), history.lastStableOffsets());
  }

  @Test
  void openOnAll_aReplicaThatEndsBeforeTheDataHasNotRemovedIt() {
    healthy(
        WrittenHistory.of(
                """
                0 plain p- e- **
                1 data  p1 e0 *.
                2 plain p- e- *.
                """)
            .ends(3, 1));
  }

  @Test
  void openOnAll_aReplicaThatStartsAfterTheDataHasNotRemovedIt() {
    healthy(
        WrittenHistory.of(
                """
                0 data  p1 e0 *.
                3 plain p- e- **
                """)
            .starts(0, 3));
  }

  // Damage

  @Test
  void hiddenByDamage_damageMayHideTheMarker() {
    losses(
        WrittenHistory.of(
                """
                0 data   p1 e0 **
                1 commit p1 e1 *.
                2 plain  p- e- **
                """)
            .damaged(1, 1, 1),
        "HIDDEN_BY_DAMAGE: 1 lacks the end of p1 0..0 at 1");
  }

  // Several producers, several transactions

  @Test
  void producersDoNotMix() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data   p1 e0 **
            1 data   p2 e5 **
            2 commit p2 e6 **
            3 data   p3 e0 **
            4 abort  p1 e1 *.
            5 data   p2 e6 **
            6 commit p3 e1 **
            7 abort  p2 e7 **
            """);
    losses(history, "MARKER_ELSEWHERE: 1 lacks the end of p1 0..0 at 4");
    assertEquals(
        List.of("p1 0..0 ABORTED", "p2 1..1 COMMITTED", "p3 3..3 COMMITTED", "p2 5..5 ABORTED"),
        history.outcomes());
    assertEquals(List.of(8L, 0L), history.lastStableOffsets());
  }

  @Test
  void eachOfSeveralTransactionsHasItsOwnEnd() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data   p1 e0 **
            1 commit p1 e0 **
            2 data   p1 e0 **
            3 abort  p1 e0 *.
            4 data   p1 e0 **
            5 commit p1 e0 **
            """);
    losses(history, "MARKER_ELSEWHERE: 1 lacks the end of p1 2..2 at 3");
    assertEquals(
        List.of("p1 0..0 COMMITTED", "p1 2..2 ABORTED", "p1 4..4 COMMITTED"), history.outcomes());
  }

  @Test
  void underTheOlderProtocolTwoTransactionsAroundAGapLookLikeOne() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            2 data   p1 e0 **
            3 commit p1 e0 **
            """);
    healthy(history);
    assertEquals(List.of("p1 0..0 UNPROVEN", "p1 2..2 COMMITTED"), history.outcomes());
  }

  @Test
  void underTheOlderProtocolDataWithoutAGapIsOneTransaction() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            1 plain  p- e- **
            2 data   p1 e0 **
            3 commit p1 e0 **
            """);
    healthy(history);
    assertEquals(List.of("p1 0..2 COMMITTED"), history.outcomes());
  }

  @Test
  void underProtocol2DataAroundAGapIsOneTransaction() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data   p1 e0 .*
            2 data   p1 e0 **
            3 commit p1 e1 **
            """);
    healthy(history);
    assertEquals(List.of("p1 0..2 COMMITTED"), history.outcomes());
  }

  @Test
  void aProducerIdThatIsUsedAgainAfterExpiryMayStartAtALowerEpoch() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data   p1 e7 **
            1 commit p1 e8 **
            2 data   p1 e0 **
            3 abort  p1 e1 **
            """);
    healthy(history);
    assertEquals(List.of("p1 0..0 COMMITTED", "p1 2..2 ABORTED"), history.outcomes());
  }

  @Test
  void offsetsMayBeAnywhere() {
    long base = 1L << 33;
    losses(
        WrittenHistory.of(
                """
                %d data   p1 e0 **
                %d commit p1 e1 *.
                %d plain  p- e- **
                """
                    .formatted(base, base + 2, base + 3))
            .starts(base, base),
        "MARKER_ELSEWHERE: 1 lacks the end of p1 %d..%d at %d".formatted(base, base, base + 2));
  }

  /** The log has only the batch, and no snapshot that would tell a broker of its transaction. */
  @Test
  void dataBelowTheLogStartOpensNoTransaction() {
    WrittenHistory history =
        WrittenHistory.of(
            """
            0 data p1 e0 **
            1 data p2 e0 **
            2 commit p2 e0 **
            """);

    assertEquals(OptionalLong.of(0), history.firstOpenOffset(0, 0));
    assertEquals(OptionalLong.empty(), history.firstOpenOffset(0, 1));
  }
}
