package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.model.History.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Histories that random ones have found and that the tables once got wrong. A name begins with the
 * row or the section of docs/internals/semantics.md that decides; the model agrees with what is
 * expected.
 */
class WrittenHistoriesTest {

  @Test
  void locating_aTombstoneMayLieWhereAMarkerIsOnlyTakenToHaveBeen() {
    finds(
        """
        replicas 3 | p2: protocol 1 | [k2=v0 k0=- k2=v2] | p1: begin | p1: [k0=v3 k0=v4] | cut 2
        kill 3 | back 2 from 1 | p2: k0=v22 | away 2 | k2=- | p1: abort | p2: abort | p3: abort
        roll 1 | fullpass 1 | fullpass 1 | wait 1000 | fullpass 1
        """,
        "tombstone-gone-before-catch-up on kafka2 at 6,8",
        "tombstone-gone-before-catch-up on kafka3 at 6,8",
        "marker-gone-before-catch-up on kafka2 at 6,7",
        "marker-gone-before-catch-up on kafka3 at 6,7");
  }

  /**
   * The first gap after the data can only be the tombstone's, so the marker's would be the second;
   * but nobody knows how the leaders were elected since, and so whether there was a tombstone.
   */
  @Test
  void locating_aMarkerMayHaveBeenWhereATombstoneIsInDoubt() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | k0=v1 | p1: begin | p1: k1=v2 | kill 2 | k0=- | k5=v7 | p1: abort | k6=v8
            roll 1 | roll 3 | pass 1 | pass 3 | fullpass 1 | fullpass 3 | wait 1000 | fullpass 1
            fullpass 3 | fullpass 1 | fullpass 3 | wait 1000 | filler=v2 | roll 1 | roll 3 | pass 1
            pass 3 | fullpass 1 | fullpass 3 | back 2 from 3 | y=1 | away 1 | back 1 | z=1
            """,
            "lost-tombstone on kafka2 at 2",
            "lost-end-marker on kafka2 at 2,4");
    assertNull(findings.get(1).offset());
  }

  @Test
  void supersededByAborted_aHiddenRecordLiesBelowTheLostEnd() {
    finds(
        """
        replicas 3 | p1: protocol 1 | p2: protocol 1 | p3: protocol 1 | p3: k3=v4 | p2: begin
        p2: k3=v8 | away 2 | p1: commit | p1: begin | p1: [k3=v24]gzip | kill 1 | p3: abort
        p2: k0=- | p1: abort | p1: begin | p1: k4=v31 | rollnext | p1: commit | p2: commit
        pass 3 | fullpass 3 | wait 1000 | filler=v4 | roll 3 | pass 3 | back 1 from 3 | roll 1
        pass 1
        """,
        "lost-abort-marker on kafka1 at 4,6");
  }

  @Test
  void locating_theIndexShowsThatACommittedTombstoneWasTakenForAborted() {
    finds(
        """
        replicas 3 | k6=v3 | p2: begin | p2: k6=- | kill 1 | p2: commit | roll 3 | pass 3
        wait 1000 | fullpass 3 | fullpass 3 | wait 1000 | fullpass 3 | back 1 from 3 | rollnext
        p2: abort | pass 1
        """,
        "lost-commit-marker on kafka1 at 2");
  }

  @Test
  void locating_anIndexEntryOfAnEarlierTransactionShowsNothing() {
    finds(
        """
        replicas 3 | p2: begin | p2: k5=- | p3: begin | [k5=v4 k2=v5] | kill 2 | p1: commit
        p3: abort | p2: commit | p2: begin | p2: k2=- | rollnext 1 | p3: begin
        p3: [k4=v19 k3=-] | p2: commit | p3: k6=v26 | pass 1 | p3: commit | roll 1 | wait 1000
        fullpass 1 | filler=v3 | roll 1 | pass 1 | wait 1000 | filler=v2 | roll 1 | pass 1
        p2: fence | back 2 from 1
        """,
        "lost-tombstone on kafka2 at 6",
        "lost-commit-marker on kafka2 at 5");
  }

  @Test
  void olderValue_anAbortedTombstoneMayHaveMisledTheCleaner() {
    finds(
        """
        replicas 3 | p3: begin | p3: k3=v23 | p3: commit | p3: begin | p3: k3=- | cut 2
        p3: abort | roll 3 | fullpass 3 | fullpass 3 | wait 1000 | filler=v2 | roll 3 | pass 3
        back 2 from 3 | roll 2 | p3: commit | fullpass 2 | wait 1000 | fullpass 2
        """,
        "unexplained-loss on kafka2 at 0");
  }

  @Test
  void unprovenOutcome_eachFurtherReplicaThatMissedAnEndIsAFault() {
    finds(
        """
        replicas 3 | p1: protocol 1 | cut 1 | p1: begin | p1: [k2=v23 k3=v24 k7=-]
        back 1 from 3 | p2: commit | p1: commit | p3: k2=- | p2: commit | p1: begin
        p1: [k5=v31]snappy | p1: commit | p3: commit | roll 2 | fullpass 2 | roll 3 | fullpass 3
        wait 1000 | filler=v4 | roll 2 | pass 2 | roll 3 | pass 3 | away 2 | [k3=-]lz4 | roll 1
        fullpass 1 | wait 1000 | filler=v1 | roll 1 | pass 1 | back 2 from 1
        """,
        "lost-tombstone on kafka2 at 11");
  }

  @Test
  void unprovenOutcome_oneLostEndExplainsAllPartsBeforeIt() {
    finds(
        new OperatorStatement(true, Optional.empty()),
        """
        replicas 3 | p1: protocol 1 | cut 3 | p1: abort | back 3 from 2 | p3: begin | kill 2
        cut 3 | p3: commit | p1: begin | p1: [k2=v15 k3=v16 k2=-] | p1: k4=- | p3: begin
        p3: [k1=- k4=v21] | p1: [k5=- k5=v23 k5=v24] | back 2 from 1 | kill 1 | p3: commit
        p1: abort | p1: begin | p1: k1=v30 | p1: commit | roll 2 | fullpass 2 | fullpass 2
        wait 1000 | filler=v3 | roll 2 | pass 2 | back 1 from 2 | roll 1 | pass 1
        """,
        "lost-abort-marker on kafka1 at 12");
  }

  @Test
  void unprovenOutcome_theLostEndMayLieBehindLaterParts() {
    finds(
        """
        replicas 3 | p1: protocol 1 | p2: protocol 1 | away 2 | p1: begin
        p1: [k0=- k2=v6 k5=v7] | p2: commit | p2: begin | p2: [k1=v9]zstd | p1: k0=v10
        p2: [k6=v11 k7=v12] | roll 1 | cut 1 | p1: abort | p1: begin | p1: [k0=v17 k6=-]
        roll 3 | p2: abort | p1: commit | pass 3 | fullpass 3 | wait 1000 | filler=v2 | roll 3
        pass 3 | back 1 from 3 | cut 1 | back 1 from 3 | pass 1
        """,
        "lost-abort-marker on kafka1 at 4,8");
  }

  @Test
  void beyondLogEnd_aLogStartHealsWhatTheReplicaItselfHolds() {
    finds(
        """
        replicas 3 | cut 3 | p1: begin | p1: k1=- | p2: [k0=- k1=v3 k2=v4] | away 1 | p1: k1=v5
        back 3 from 2 | kill 2 | p1: abort | roll 3 | pass 3 | fullpass 3 | wait 1000
        fullpass 3 | start 4 | p1: commit
        """,
        "marker-gone-before-catch-up on kafka2 at 5");
  }

  @Test
  void unprovenOutcome_theSameTombstoneIsLostWhoeverIsTheWitness() {
    finds(
        """
        replicas 3 | k5=v2 | kill 2 | p2: begin | p2: k2=v3 | kill 1 | roll 3
        p3: [k0=- k7=v6 k4=-] | p2: abort | pass 3 | p2: begin | p2: k1=v25 | p1: commit
        p2: commit | roll 3 | pass 3 | wait 1000 | fullpass 3 | back 1 from 3 | k5=- | roll 1
        pass 1 | roll 3 | pass 3 | wait 1000 | fullpass 3 | fullpass 1
        p3: [k2=v52 k6=v53 k7=v54]
        """,
        "lost-end-marker on kafka1 at 5",
        "tombstone-gone-before-catch-up on kafka2 at 2,4,9");
  }

  @Test
  void unprovenOutcome_outcomesThatMeetInAKeyAreTriedTogether() {
    finds(
        """
        replicas 3 | p3: protocol 1 | p1: begin | p3: begin | p1: commit | [k1=v18 k6=- k1=v20]
        p1: begin | cut 3 | p1: k1=v27 | p3: [k1=- k0=-] | cut 2 | p1: abort | roll 1
        p1: begin | p1: k3=- | p3: abort | p3: begin | p3: k6=v39 | p3: commit | roll 1 | pass 1
        p1: commit | pass 1 | back 3 from 1 | k5=v49 | wait 1993 | roll 1 | pass 1 | roll 3
        pass 3 | fullpass 3 | back 2 from 1
        """,
        "lost-abort-marker on kafka2 at 7-9",
        "lost-abort-marker on kafka2 at 7-9");
  }

  @Test
  void unprovenOutcome_aValueCannotGoWithoutAPlaceForItsTombstone() {
    finds(
        """
        replicas 3 | p3: begin | k5=v4 | kill 1 | p1: commit | p2: commit | p3: abort
        p3: begin | p3: k5=- | rollnext | kill 3 | p3: commit | pass 2 | wait 1000 | roll 2
        fullpass 2 | fullpass 2 | wait 1000 | fullpass 2 | back 1 from 2
        """,
        "lost-tombstone on kafka1 at 4",
        "marker-gone-before-catch-up on kafka3 at 5");
  }

  @Test
  void endGone_aRebuiltReplicaMayHaveCopiedAHalfCleanedAbort() {
    finds(
        """
        replicas 3 | p2: protocol 1 | p2: begin | p2: k3=v18 | cut 3 | p2: [k1=- k5=v21]
        p2: k4=v22 | p2: abort | p3: fence | roll 1 | fullpass 1 | rebuild 2 from 1
        rebuild 1 from 2 | back 3 from 1
        """);
  }

  @Test
  void endGone_norDoesItShowInTheLeaderEpochs() {
    finds(
        """
        replicas 3 | p3: protocol 1 | p3: begin | p3: [k0=- k0=v22 k0=-] | cut 1 | p3: commit
        p3: begin | p3: k0=v33 | cut 3 | back 1 from 2 | k0=- | p3: k0=v36 | p1: commit
        p2: abort | p3: abort | roll 2 | fullpass 2 | wait 1000 | fullpass 2 | back 3 from 2
        kill 2 | back 2 from 1 | rebuild 1 from 2 | p3: begin | p3: k0=- | fullpass 2
        fullpass 2
        """);
  }

  @Test
  void unprovenOutcome_theTombstoneItselfMayBeOfAnOpenOutcome() {
    finds(
        """
        replicas 3 | p3: begin | p3: k2=v1 | away 3 | p3: commit | p2: commit | p3: begin
        p3: [k1=- k2=-] | rollnext 2 | away 1 | p3: commit | p3: abort | pass 2 | wait 1000
        roll 2 | fullpass 2 | back 3 from 2 | p2: commit | p3: abort | fullpass 2 | roll 3
        fullpass 3 | wait 1000 | filler=v4 | roll 2 | pass 2 | roll 3 | pass 3
        """,
        "lost-tombstone on kafka3 at 4-6",
        "marker-gone-before-catch-up on kafka1 at 5-6");
  }

  @Test
  void unprovenOutcome_aLostCommitByKeysMayBeALostTombstone() {
    finds(
        """
        replicas 3 | p3: begin | p1: begin | p1: commit | p3: commit | p1: begin
        [k2=- k0=v23]zstd | p3: begin | p3: k0=- | away 3 | p1: k0=- | p3: fence | p1: commit
        roll 1 | fullpass 1 | roll 2 | fullpass 2 | wait 1000 | fullpass 1 | fullpass 2
        back 3 from 2
        """,
        "lost-commit-marker on kafka3 at 5");
  }

  @Test
  void unprovenOutcome_aTieLeavesBothReadings() {
    finds(
        """
        replicas 3 | p1: protocol 1 | p1: begin | p1: k0=v0 | cut 1 | [k0=v1 k0=-] | kill 3
        p1: abort | p1: begin | p1: k0=v19 | p3: [k0=-]gzip | p1: commit | p3: commit | roll 2
        fullpass 2 | fullpass 2 | wait 1000 | fullpass 2 | back 3 from 2 | back 1 from 2
        """,
        "lost-tombstone on kafka1 at 2");
  }

  @Test
  void unprovenOutcome_keysThatContradictThemselvesDecideNothing() {
    finds(
        """
        replicas 3 | k1=v4 | p3: begin | cut 3 | p1: abort | p3: k1=- | kill 1 | p3: commit
        roll 2 | pass 2 | wait 1000 | fullpass 2 | filler=v1 | roll 2 | pass 2 | wait 1000
        fullpass 2 | back 3 from 2 | cut 3 | p2: k3=- | p3: commit | p1: commit | roll 2
        fullpass 2 | wait 1000 | filler=v3 | roll 2 | pass 2
        """,
        "marker-gone-before-catch-up on kafka1 at 3",
        "disputed-value on null at 0");
  }

  @Test
  void unprovenOutcome_aMarkerThatIsStillToComeCountsAsOnesOwn() {
    finds(
        """
        replicas 3 | k1=v1 | p3: begin | p3: k1=- | kill 1 | p1: begin | p1: [k1=v26 k1=-]
        p3: [k1=v28]zstd | cut 2 | k1=- | p1: commit | p3: k0=v31 | p2: commit | roll 3
        p3: abort | pass 3 | fullpass 3 | wait 1000 | fullpass 3
        """,
        "marker-gone-before-catch-up on kafka2 at 5,6");
  }

  @Test
  void tombstoneElsewhere_aTombstoneOfUnprovenOutcomeIsNotTheOnlyCandidate() {
    finds(
        onlyAway("1", "2"),
        """
        replicas 3 | p3: begin | k1=v33 | kill 2 | p3: commit | p2: k1=- | p2: commit | roll 1
        fullpass 1 | wait 1000 | filler=v1 | roll 1 | pass 1 | back 2 from 1 | rebuild 1 from 2
        p3: begin | p3: k1=- | away 2 | p3: abort | p2: abort | roll 1 | fullpass 1 | roll 3
        fullpass 3 | fullpass 1 | fullpass 3 | wait 1000 | filler=v1 | roll 1 | pass 1 | roll 3
        pass 3
        """,
        "lost-tombstone on kafka1 at 2,5",
        "marker-gone-before-catch-up on kafka2 at 6");
  }

  @Test
  void tombstoneElsewhere_aProvenTombstoneBelowAnUnprovenOneIsObserved() {
    finds(
        """
        replicas 3 | p3: [k1=v18 k5=v19] | p3: commit | cut 2 | p1: [k5=- k1=-] | p2: begin
        p2: abort | roll 1 | fullpass 1 | wait 1000 | filler=v3 | roll 1 | pass 1
        back 2 from 1 | p2: begin | p2: [k1=-]lz4 | roll 1 | kill 3 | p2: abort | pass 1
        roll 2 | pass 2 | roll 1 | fullpass 1 | fullpass 2 | wait 1000 | fullpass 1 | fullpass 2
        """,
        "lost-tombstone on kafka2 at 3",
        "lost-tombstone on kafka2 at 4",
        "marker-gone-before-catch-up on kafka3 at 8");
  }

  @Test
  void keyGoneElsewhere_thePlaceOfATombstoneIsNotAllThatIsOpen() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p1: protocol 1 | p2: begin | cut 2 | away 3 | p1: abort | p3: [k4=- k1=v14]
            p1: begin | p1: k5=- | rollnext | p1: abort | p2: commit | p3: commit | fullpass 1
            p2: begin | p2: k1=- | back 2 from 1 | cut 2 | roll 1 | p2: commit | pass 1 | wait 1000
            fullpass 1 | filler=v2 | roll 1 | pass 1 | wait 1375 | p1: abort | rollnext | p3: commit
            p2: abort | pass 1
            """,
            "tombstone-gone-before-catch-up on kafka2 at 3,8");
    assertEquals(
        List.of("tombstone-gone-before-catch-up", "lost-tombstone", "marker-gone-before-catch-up"),
        findings.get(0).readings().stream().map(reading -> reading.kind().id()).toList());
  }

  @Test
  void keyGoneElsewhere_theCleanerElsewhereMayHaveMissedAnAbort() {
    finds(
        """
        replicas 3 | p2: begin | k6=v12 | p2: commit | p2: begin | p2: k6=- | kill 1 | roll
        p2: abort | pass 2 | pass 3 | roll 2 | fullpass 2 | wait 1000 | fullpass 2 | p2: commit
        back 1 from 2 | roll 1 | fullpass 1 | wait 1000 | fullpass 1
        """,
        "disputed-value on null at 0");
  }

  @Test
  void keyGoneElsewhere_anAbortThatIsGoneEverywhereMayHaveBeenMissed() {
    finds(
        """
        replicas 3 | p2: begin | [k7=- k3=v9] | p2: abort | p2: begin | p2: [k1=- k3=-] | kill 3
        p2: abort | roll 1 | pass 1 | roll 2 | pass 2 | fullpass 1 | fullpass 2 | wait 1000
        filler=v1 | roll 1 | pass 1 | back 3 from 1 | p2: commit | fullpass 1 | fullpass 2
        roll 3 | fullpass 3 | wait 1000 | filler=v4 | roll 3 | pass 3 | fullpass 3 | wait 1000
        fullpass 3
        """,
        "disputed-value on null at 1");
  }

  @Test
  void unprovenOutcome_aCopyOfOneThatMissedAnAbortLooksLikeAWitness() {
    finds(
        """
        replicas 3 | p1: begin | kill 2 | kill 3 | back 3 from 1 | k3=v10 | back 2 from 3
        p1: abort | p2: abort | p1: begin | p1: [k5=- k3=-] | kill 2 | p1: abort | p3: fence
        roll 1 | fullpass 1 | filler=v1 | roll 1 | pass 1 | wait 1000 | fullpass 1
        back 2 from 1 | rebuild 3 from 2 | p1: commit | p2: abort | p3: abort | roll 3
        fullpass 3 | wait 1000 | fullpass 3
        """,
        "lost-end-marker on kafka2 at 5",
        "disputed-value on null at 0");
  }

  @Test
  void supersededByAborted_sequencesRuleOutAHiddenRecord() {
    finds(
        """
        replicas 3 | p3: protocol 1 | p2: begin | p3: begin | p3: k2=- | away 1 | k2=v41
        p2: k3=v42 | kill 3 | p2: [k4=v44]snappy | [k5=v45 k2=-] | p2: abort | p3: commit
        roll 2 | fullpass 2 | wait 1000 | filler=v3 | roll 2 | pass 2 | p3: begin | p3: k0=-
        back 3 from 2 | p3: abort | roll 3 | pass 3
        """,
        "lost-tombstone on kafka3 at 2-3,5");
  }

  @Test
  void unprovenOutcome_theOneThatHasTheDataLacksItsAbort() {
    finds(
        """
        replicas 3 | p3: protocol 1 | p3: abort | cut 1 | back 1 from 2 | [k2=- k1=v10]
        p3: begin | p3: [k1=-]gzip | kill 1 | away 3 | p3: abort | p3: begin | p3: k0=v30
        p3: commit | roll 2 | fullpass 2 | fullpass 2 | wait 1000 | fullpass 2 | back 3 from 2
        back 1 from 3
        """,
        "disputed-value on null at 2");
  }

  @Test
  void locating_aRecordOfAnOpenOutcomeDoesNotBoundThePlace() {
    finds(
        """
        replicas 3 | p2: protocol 1 | p3: protocol 1 | p3: commit | cut 1 | back 1 from 3
        p3: begin | p3: k2=v22 | kill 2 | p3: commit | [k2=- k4=v32 k4=v33] | kill 3
        p1: commit | rollnext | p3: abort | fullpass 1 | wait 1000 | filler=v1 | roll 1 | pass 1
        back 2 from 1 | cut 2 | p3: abort | back 3 from 1 | back 2 from 3 | p2: begin
        p2: [k2=v46 k3=v47 k3=v48] | away 1 | roll 2 | p2: abort | p2: begin | p2: k3=v50
        rollnext 3 | rollnext 2 | pass 2 | p2: commit | fullpass 2 | fullpass 3 | fullpass 3
        wait 1000 | fullpass 2 | fullpass 3
        """,
        "tombstone-gone-before-catch-up on kafka1 at 13",
        "disputed-value on null at 1");
  }

  @Test
  void locating_theSnapshotShowsThatACommittedTombstoneWasReceived() {
    finds(
        """
        replicas 3 | p3: begin | p3: abort | [k6=v21 k0=-] | p3: begin | p3: [k6=- k1=- k3=v25]
        [=v26 k3=- k0=v28] | kill 2 | p3: commit | roll 3 | fullpass 3 | wait 1000 | fullpass 3
        filler=v5 | roll 3 | pass 3 | wait 1000 | fullpass 3 | back 2 from 3 | p2: commit
        p3: abort | roll 2 | fullpass 2 | filler=v3 | roll 2 | pass 2 | wait 1000 | fullpass 2
        """,
        "lost-commit-marker on kafka2 at 9",
        "uneven-compaction on kafka1 at 6");
  }

  @Test
  void locating_theAbortThatEndedItMayHaveBeenCleanedSince() {
    finds(
        """
        replicas 3 | p2: begin | [k1=- =v2 k2=v3] | p2: k2=- | kill 2 | p2: commit | roll 1
        fullpass 1 | wait 1000 | p2: begin | p2: [k0=v8]zstd | p2: abort | fullpass 1
        fullpass 1 | wait 1000 | filler=v3 | roll 1 | pass 1 | back 2 from 1 | p2: begin
        p2: k0=v30 | p2: commit | p3: commit | roll 2 | pass 2 | fullpass 2 | wait 1000
        fullpass 2
        """,
        "lost-commit-marker on kafka2 at 4",
        "uneven-compaction on kafka3 at 1");
  }

  @Test
  void unprovenOutcome_whereAnEndIsLostForCertainNoneIsLostForFree() {
    finds(
        """
        replicas 3 | p2: protocol 1 | p2: begin | p2: k4=v0 | cut 2 | p1: k4=- | p3: k5=-
        p1: commit | [k0=v5 k1=v6 k5=-] | p2: commit | p3: commit | roll 1 | fullpass 1
        p2: begin | p2: [k2=v23 k5=- k5=v25]snappy | p1: commit | p2: abort | roll 3 | pass 3
        fullpass 3 | wait 1000 | fullpass 3 | back 2 from 3
        """,
        "lost-end-marker on kafka2 at 2,7");
  }

  @Test
  void unprovenOutcome_anOlderRecordOnALateCopyProvesNothing() {
    finds(
        """
        replicas 3 | p1: begin | p2: [k3=- k1=v3] | p2: commit | p1: fence | cut 3 | p3: abort
        p1: begin | p1: [k1=v22]zstd | away 2 | p1: commit | p1: begin | p1: k1=- | p1: commit
        roll 1 | pass 1 | filler=v2 | roll 1 | pass 1 | wait 1000 | fullpass 1 | back 3 from 1
        rebuild 1 from 3 | back 2 from 1
        """,
        "lost-abort-marker on kafka2 at 6-7");
  }

  @Test
  void locating_anEmptiedMarkerMayHaveBeenTheAbort() {
    finds(
        """
        replicas 3 | cut 1 | back 1 from 3 | k4=v5 | p3: begin | p3: [k4=-]zstd | away 2
        p2: commit | p3: commit | roll 1 | fullpass 1 | wait 1000 | away 3 | fullpass 1
        p2: abort | fullpass 1 | wait 1000 | fullpass 1 | back 3 from 1 | back 2 from 1
        p3: abort | roll 1 | fullpass 1 | roll 2 | fullpass 2 | roll 3 | fullpass 3 | wait 1000
        filler=v3 | roll 1 | pass 1 | roll 2 | pass 2 | roll 3 | pass 3 | wait 1000 | fullpass 2
        """,
        "lost-tombstone on kafka2 at 1-2");
  }

  @Test
  void locating_theAbortMayOnlyBeLeftElsewhere() {
    finds(
        """
        replicas 3 | p3: begin | away 1 | away 3 | p3: commit | p2: k4=v26 | back 3 from 2
        back 1 from 3 | p3: begin | p2: [k2=- k7=- k6=v33] | p3: k4=- | kill 3 | cut 1
        p3: commit | roll 2 | fullpass 2 | wait 1000 | filler=v1 | roll 2 | pass 2 | fullpass 2
        wait 1000 | fullpass 2 | back 1 from 2 | back 3 from 2 | roll | p3: abort | fullpass 1
        fullpass 3
        """,
        "disputed-value on null at 1");
  }

  @Test
  void keyGoneElsewhere_aCommitThatIsGoneEverywhereMayHaveBeenMissed() {
    finds(
        """
        replicas 3 | p2: begin | kill 1 | cut 3 | p1: k3=v9 | p3: abort | p2: k3=-
        back 3 from 2 | cut 3 | p2: commit | p3: commit | roll 2 | fullpass 2 | wait 1000
        filler=v3 | roll 2 | pass 2 | fullpass 2 | wait 1000 | fullpass 2 | back 3 from 2
        back 1 from 3 | p2: abort | roll 1 | pass 1 | roll 2 | pass 2 | roll 3 | pass 3
        """,
        "disputed-value on null at 0");
  }

  @Test
  void locating_theIndexShowsACommitMissedOfWhichNoDataIsLeft() {
    finds(
        """
        replicas 3 | p1: protocol 1 | p2: begin | p2: abort | leader 3 | p1: begin | p1: k1=v18
        p2: begin | p2: [k1=- k1=-] | kill 2 | p2: commit | p1: commit | roll 1 | roll 3
        fullpass 3 | wait 1000 | fullpass 3 | p1: begin | p1: k0=- | pass 1 | p1: commit
        p2: fence | fullpass 1 | fullpass 3 | fullpass 1 | fullpass 3 | wait 1000 | fullpass 3
        fullpass 1 | p3: abort | back 2 | roll 2 | fullpass 2 | fullpass 1
        """,
        "lost-commit-marker on kafka2 at 4");
  }

  @Test
  void beyondLogEnd_aLogStartTakesDataAwayButEndsNoTransaction() {
    finds(
        """
        replicas 3 | p2: begin | p2: k3=v0 | [k1=v5 k2=v6 k1=v7] | cut 2 | p2: abort | start 4
        p1: commit | roll | pass | filler=v1 | roll | pass | wait 1000 | filler=v2 | roll | pass
        """,
        "marker-gone-before-catch-up on kafka2 at 4");
  }

  @Test
  void beyondLogEnd_aLogStartAboveTheEndOfTheOneThatIsBehindEmptiesIt() {
    finds(
        """
        replicas 3 | p2: begin | p2: k3=v0 | [k1=v5 k2=v6 k1=v7] | cut 2 | p2: abort | p1: commit
        start 5 | roll | pass | filler=v1 | roll | pass | wait 1000 | filler=v2 | roll | pass
        """);
  }

  @Test
  void beyondLogEnd_aLaterMarkerEndsATransactionOfWhichTheLogStartHasTakenTheData() {
    finds(
        """
        replicas 3 | p2: begin | p2: k3=v0 | [k1=v5 k2=v6 k1=v7] | cut 2 | p2: abort | start 4
        p2: begin | p2: k1=v8 | p2: commit | pass | roll | pass | wait 1000 | filler=v2 | roll
        pass
        """);
  }

  @Test
  void beyondLogEnd_theNextMarkerThatIsStillToComeWouldCommitWhatWasAborted() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p3: protocol 1 | [k6=v20]gzip | p3: begin | p3: k6=v24 | leader 2 | away 1
            p3: abort | p3: begin | p3: k1=- | p3: commit | roll 2 | pass 2 | roll 3 | pass 3
            fullpass 2 | fullpass 3 | wait 1000 | filler=v2 | roll 2 | pass 2 | roll 3 | pass 3
            p2: [k2=-]lz4
            """,
            "marker-gone-before-catch-up on kafka1 at 2");
    assertEquals(
        List.of("marker-gone-before-catch-up", "lost-tombstone"),
        findings.get(0).readings().stream().map(reading -> reading.kind().id()).toList());
  }

  @Test
  void beyondLogEnd_orDeleteAKeyByATombstoneThatWasAborted() {
    finds(
        """
        replicas 3 | p3: protocol 1 | k4=v0 | p3: begin | p3: k4=- | kill 2 | p3: abort
        p3: begin | p3: k1=- | p1: commit | p3: commit | roll | pass | filler=v1 | roll | pass
        wait 1000 | filler=v2 | roll | pass
        """,
        "marker-gone-before-catch-up on kafka2 at 2");
  }

  @Test
  void keyGoneElsewhere_aTombstoneThatIsThereIsObservedWhateverCameLater() {
    finds(
        """
        replicas 3 | p1: commit | [k0=v3 k1=v4 k1=-] | kill 3 | p3: k0=- | p2: begin | p3: commit
        p2: commit | p2: begin | p2: k0=v28 | roll 1 | away 2 | p2: fence | fullpass 1 | p2: abort
        roll 1 | pass 1 | wait 1000 | fullpass 1 | back 3 from 1
        """,
        "lost-tombstone on kafka3 at 4",
        "marker-gone-before-catch-up on kafka2 at 8");
  }

  /** Of the key at 1 nothing shows, unless one transaction committed and the other did not. */
  @Test
  void unprovenOutcome_aKeyInTwoTransactionsIsSeenAsConsumersSeeIt() {
    finds(
        """
        replicas 3 | p1: protocol 1 | p2: protocol 1 | p1: commit | p1: begin
        p1: [k5=v16 k1=v17]snappy | filler=v2 | p1: commit | filler=v2 | roll 1 | fullpass 1
        leader 2 | p2: begin | p2: [k6=v27 k5=-] | [k1=v29 k6=- k0=-] | p3: fence | away 1
        p2: commit | roll 2 | pass 2 | roll 3 | pass 3 | pass 2 | pass 3 | pass 3 | fullpass 2
        pass 2 | pass 3 | wait 1000 | p2: begin | p2: k1=- | p2: abort | roll | pass | filler=v1
        roll | pass | wait 1000 | filler=v2 | roll | pass | back 1
        """,
        "lost-commit-marker on kafka1 at 12");
  }

  /** That a value went and an older one did not weighs more than an end that two have missed. */
  @Test
  void unprovenOutcome_anOlderValueSpeaksForAnAbortThatTwoReplicasMissed() {
    finds(
        """
        replicas 3 | p2: protocol 1 | away 2 | p3: begin | k2=v4 | p2: begin
        p2: [k2=v6 k1=v7]snappy | back 2 from 3 | cut 1 | p3: commit | p3: begin | p3: k0=-
        kill 2 | p2: abort | p2: begin | p2: [k3=-]gzip | p1: abort | p2: commit | p3: commit
        roll 3 | fullpass 3 | filler=v2 | fullpass 3 | wait 1000 | roll 3 | pass 3 | back 2 from 3
        back 1 from 3 | p2: begin | p2: k1=- | p2: commit
        """,
        "lost-abort-marker on kafka1 at 5",
        "lost-abort-marker on kafka2 at 5");
  }

  /** To lay it to an end that the third missed takes a record for granted that nobody has. */
  @Test
  void unprovenOutcome_whatNobodyHasSeenWeighsMoreThanAnEndThatTwoReplicasMissed() {
    finds(
        """
        replicas 3 | p2: protocol 1 | away 2 | p3: begin | k2=v4 | p1: begin | p2: begin
        p2: [k2=v6 k1=v7]snappy | back 2 from 3 | p1: abort | cut 1 | p1: begin | p3: commit
        p3: begin | p3: k0=- | kill 2 | p1: k1=- | p2: abort | p2: begin | p2: [k3=-]gzip
        p1: abort | p2: commit | p3: commit | roll 3 | fullpass 3 | filler=v2 | fullpass 3
        wait 1000 | roll 3 | pass 3 | back 2 from 3 | back 1 from 3 | p2: begin | p2: k1=-
        p2: commit
        """,
        "lost-abort-marker on kafka1 at 6-7",
        "lost-abort-marker on kafka2 at 6-7");
  }

  /** The value at 3 was deleted by the tombstone at 6, if its transaction was committed. */
  @Test
  void unprovenOutcome_aKeyThatRestsOnAnOutcomeInDoubtHasBothReadings() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p1: begin | p1: [k2=- k0=v1 k0=v2] | away 1 | k0=v3 | p3: [k1=v4 k2=v5]
            p1: [k0=-]zstd | cut 3 | p3: commit | [k1=- k0=-] | p1: commit | roll 2 | fullpass 2
            filler=v4 | roll 2 | pass 2 | wait 1000 | filler=v3 | roll 2 | pass 2 | back 1 from 2
            """,
            "lost-abort-marker on kafka1 at 8-9,10",
            "tombstone-gone-before-catch-up on kafka3 at 8-9,11",
            "tombstone-gone-before-catch-up on kafka3 at 8-9,11",
            "marker-gone-before-catch-up on kafka3 at 8-9,10");
    assertTrue(hasReading(findings.get(1), FindingKind.MARKER_GONE_BEFORE_CATCH_UP));
  }

  /** Nothing is amiss with the key at 1 and 3 only if both its transactions were aborted. */
  @Test
  void unprovenOutcome_outcomesInDoubtAreReadTogether() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p1: protocol 1 | p2: protocol 1 | p1: abort | p1: begin | p1: k7=v14
            p2: begin | p2: [k4=v15 k7=v16] | away 3 | cut 1 | p1: abort | back 3 from 2
            p2: abort | p1: begin | p1: [k1=v33 k5=v34 k2=v35] | p2: begin
            p2: [k1=v36 k1=- k0=v38] | p1: commit | p2: commit | roll 2 | fullpass 2 | fullpass 2
            wait 1000 | fullpass 2 | roll 3 | fullpass 3 | fullpass 3 | wait 1000 | filler=v3
            roll 3 | pass 3
            """,
            "tombstone-gone-before-catch-up on kafka1 at 4-6,9-10",
            "tombstone-gone-before-catch-up on kafka1 at 4-6,9-10");
    assertTrue(
        findings.stream()
            .allMatch(each -> hasReading(each, FindingKind.MARKER_GONE_BEFORE_CATCH_UP)));
  }

  /** Its end is gone, but one replica that was away still has the record that misled another. */
  @Test
  void keyGoneElsewhere_anAbortThatIsGoneCanHaveMisledTheOneWithoutTheValue() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | k1=v6 | kill 2 | p3: begin | p3: [k3=- k4=- k1=-] | back 2 from 3
            rollnext | kill 3 | kill 2 | p3: abort | roll 1 | p3: begin | p3: k0=- | p2: commit
            p3: commit | pass 1 | fullpass 1 | wait 1000 | fullpass 1 | back 2 from 1 | fullpass 2
            wait 1000 | fullpass 2
            """,
            "marker-gone-before-catch-up on kafka3 at 4",
            "disputed-value on null at 0");
    assertTrue(hasReading(findings.get(1), FindingKind.LOST_ABORT_MARKER));
  }

  /** The value at 0 of 2 is alive for want of a COMMIT, and the ABORT in its place is gone too. */
  @Test
  void keyGoneElsewhere_anAbortThatTookTheTombstoneMayBeRemovedSince() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p2: protocol 1 | p1: begin | [k2=v4 k0=v5 k1=v6] | p1: commit | p2: begin
            p2: k2=- | roll 3 | cut 2 | kill 3 | back 3 from 1 | cut 1 | p2: commit | pass 3
            p1: abort | p2: begin | p2: [k5=v21]snappy | wait 1874 | p2: abort | roll 3 | pass 3
            fullpass 3 | wait 1000 | fullpass 3 | back 1 from 3 | roll 1 | pass 1 | p1: begin
            p1: [k0=- k3=- k1=v34] | back 2 from 1 | p2: begin | p2: k0=- | p1: commit | p2: commit
            roll 2 | pass 2 | fullpass 2 | wait 1000 | fullpass 2
            """,
            "disputed-value on null at 0");
    assertTrue(
        findings.stream().allMatch(each -> hasReading(each, FindingKind.LOST_COMMIT_MARKER)));
  }

  /** Either both committed, or the first lost an ABORT besides: the first explains as much. */
  @Test
  void unprovenOutcome_ofOutcomesThatExplainAsMuchTheMarkersOwnAreTaken() {
    finds(
        """
        replicas 3 | p2: protocol 1 | p1: begin | p2: commit | kill 1 | kill 2 | back 1 from 3
        p1: commit | back 2 from 3 | p2: begin | p2: k2=v39 | k5=v40 | p2: k5=v41 | p2: commit
        roll 2 | fullpass 2 | p1: begin | p1: k2=- | away 2 | p1: commit | p2: abort | roll 1
        pass 1 | roll 3 | pass 3 | wait 1000 | fullpass 1 | fullpass 3 | fullpass 1 | fullpass 3
        wait 1000 | fullpass 1 | fullpass 3
        """,
        "marker-gone-before-catch-up on kafka2 at 7");
  }

  /** What 2 lacks if the transaction was committed is the other reading of what 1 still needs. */
  @Test
  void unprovenOutcome_theOtherReadingMayBeAboutAnotherReplica() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p2: protocol 1 | [k2=v0 k6=v1 k7=v2] | kill 1 | p2: begin | p2: k7=v19
            roll 2 | cut 2 | p2: [k1=- k7=- k0=v22]gzip | back 1 from 3 | kill 1 | p1: begin
            p1: [k1=v25 k6=v26]zstd | p2: commit | roll 3 | k0=v29 | p1: abort | fullpass 3
            wait 1000 | filler=v2 | roll 3 | pass 3 | p2: begin | p2: k6=v34 | back 2 from 3
            fullpass 2 | fullpass 3
            """,
            "disputed-value on null at 3");
    assertTrue(
        findings.get(0).readings().stream()
            .anyMatch(reading -> "kafka2".equals(reading.replica())));
  }

  /**
   * The COMMIT that 1 took for the end of aborted data is emptied on the others, and gone there.
   */
  @Test
  void keyGoneElsewhere_theEndThatMisledACleanerMayBeRemovedSince() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p2: [k2=v3 k1=v4 k4=-] | p3: begin | p3: [k0=v12 k0=v13 k1=-] | away 1
            p3: abort | roll 3 | fullpass 3 | fullpass 3 | wait 1000 | [k0=v21 k2=v22 k0=v23]
            away 2 | roll 3 | pass 3 | back 1 from 3 | back 2 from 3 | p3: commit | roll 1 | pass 1
            roll 2 | fullpass 2 | roll 3 | fullpass 3 | wait 1000 | fullpass 1 | fullpass 2
            fullpass 3 | p3: begin | p3: [k1=v38 k1=v39 k1=-]snappy | fullpass 1 | wait 1000
            fullpass 1
            """,
            "disputed-value on null at 1");
    assertTrue(findings.stream().allMatch(each -> hasReading(each, FindingKind.LOST_ABORT_MARKER)));
  }

  /** Of the data, its ABORT and the COMMIT that misled 1 nothing is left but one emptied ABORT. */
  @Test
  void keyGoneElsewhere_oneAgainstTwoMayHaveBeenMisledByWhatIsGone() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p2: [k2=v3 k1=v4 k4=-] | p3: begin | p3: [k0=v12 k0=v13 k1=-] | away 1
            p3: abort | roll 3 | fullpass 3 | fullpass 3 | wait 1000 | [k0=v21 k2=v22 k0=v23]
            away 2 | roll 3 | pass 3 | back 1 from 3 | back 2 from 3 | p3: commit | roll 1 | pass 1
            roll 2 | fullpass 2 | roll 3 | fullpass 3 | wait 1000 | fullpass 1 | p3: begin
            p3: [k1=v38 k1=v39 k1=-]snappy | fullpass 1 | fullpass 2 | fullpass 3 | wait 1000
            fullpass 1
            """,
            "disputed-value on null at 1");
    assertTrue(findings.stream().allMatch(each -> hasReading(each, FindingKind.LOST_ABORT_MARKER)));
  }

  /** That the COMMIT was missed is proven; that the tombstone was in its transaction is not. */
  @Test
  void locating_besideAMissedCommitATombstoneMayBeMissedToo() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p3: [k6=v3 k0=v4] | p3: commit | kill 3 | p2: begin | p2: =v18 | away 1
            k0=- | rollnext 2 | p2: commit | back 3 from 2 | pass 2 | away 3 | roll 2 | fullpass 2
            wait 1000 | fullpass 2 | back 1 from 2 | rollnext 1 | p2: abort | pass 1 | p3: commit
            back 3 from 2 | roll 3 | fullpass 3 | wait 1000 | fullpass 3
            """,
            "lost-commit-marker on kafka1 at 5");
    assertTrue(hasReading(findings.get(0), FindingKind.LOST_TOMBSTONE));
  }

  /** 3 took the tombstone of another producer for committed, and shows deleted what is not. */
  @Test
  void unprovenOutcome_theOneThatLacksTheDataMayHaveBeenMisledByAnotherTransaction() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p1: protocol 1 | p2: begin | p2: commit | p1: begin | p1: k2=v10
            p2: begin | p2: [k1=v14 k2=-] | away 3 | rollnext 1 | p1: commit | p2: fence | pass 1
            roll 2 | pass 2 | fullpass 2 | wait 1000 | filler=v1 | roll 2 | pass 2 | p2: begin
            p2: k1=- | p1: begin | p1: k1=v24 | back 3 from 2 | p2: commit | p1: abort | roll 3
            pass 3 | wait 1000 | fullpass 3
            """,
            "disputed-value on null at 1");
    assertTrue(
        findings.stream()
            .allMatch(finding ->
                finding.readings().stream()
                    .anyMatch(reading -> "kafka3".equals(reading.replica()))));
  }

  /** The data is gone with the next log start, and another ABORT has ended it since. */
  @Test
  void comparedOffsets_whatLiesBelowTheOthersLogStartIsNotTold() {
    finds(
        """
        replicas 3 | p2: protocol 1 | p2: begin | p2: k0=v0 | away 1 | p2: abort | filler=v2
        filler=v1 | filler=v2 | roll 2 | pass 2 | p2: begin | p2: [k0=v7 k0=- k0=v9] | away 2
        rollnext | p2: abort | fullpass 3 | fullpass 3 | wait 1000 | roll 3 | pass 3
        back 1 from 3 | away 1 | start 4 | back 2 from 3
        """);
  }

  /** 3 shows the value deleted only if its open transaction commits; 2 does in any case. */
  @Test
  void keyGoneElsewhere_whoShowsItGoneWhateverTheOutcomeSaysHowFarTheTombstoneCanLie() {
    finds(
        onlyAway("1", "3"),
        """
        replicas 3 | p3: protocol 1 | away 1 | p3: begin | [k0=- k6=v25] | p3: fence
        back 1 from 2 | p3: begin | p3: k6=- | cut 1 | cut 3 | p3: abort | p3: begin | p3: k7=v46
        [k6=- k6=- k7=-] | p3: commit | roll 2 | fullpass 2 | wait 1000 | fullpass 2 | wait 1000
        back 1 from 2 | p1: abort | roll 1 | pass 1 | roll 2 | pass 2 | filler=v1 | roll 1
        pass 1
        """,
        "lost-tombstone on kafka1 at 3-8");
  }

  @Test
  void tombstoneNotFetched_hadTheLaterValueBeenAbortedTheEarlierOnesTombstoneWasLost() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p2: protocol 1 | kill 2 | p2: begin | p2: k0=v9 | away 1
            p2: [k0=- k1=v15] | p2: commit | roll 3 | fullpass 3 | wait 1000 | fullpass 3
            p2: begin | p2: k0=v20 | back 1 from 3 | kill 1 | p2: abort | roll 3 | p2: begin
            p2: k3=- | p2: commit | fullpass 3 | roll 3 | pass 3 | wait 1000 | filler=v1 | roll 3
            pass 3
            """,
            "tombstone-gone-before-catch-up on kafka1 at 5-6");
    assertTrue(hasReading(findings.get(0), FindingKind.LOST_TOMBSTONE));
  }

  /** The transaction's first batch may have been aborted before; the lost end explains it too. */
  @Test
  void onlyEmptyBatch_anEndOfOpenKindExplainsTheEarlierPartOfTheSame() {
    finds(
        """
        replicas 3 | p3: begin | p3: [k5=v5 k7=v6 k1=v7] | k3=v8 | [k4=v9 k3=v10] | p1: fence
        p3: k5=- | rollnext 2 | rollnext 3 | kill 2 | p3: fence | roll 1 | fullpass 1 | fullpass 3
        filler=v4 | roll 1 | pass 1 | roll 3 | pass 3 | wait 1000 | fullpass 1 | fullpass 3
        back 2 from 3 | p3: commit | pass 2
        """,
        "lost-end-marker on kafka2 at 8");
  }

  /** A fenced producer's epoch goes up under the older protocol too, after more than one end. */
  @Test
  void beyondLogEnd_anEpochBumpNeedNotJoinTransactionsOfTheOlderProtocol() {
    finds(
        """
        replicas 3 | p3: protocol 1 | p3: begin | p3: k6=v12 | cut 1 | kill 3 | rollnext
        p3: abort | wait 86400000 | expire 2 | fullpass 2 | filler=v2 | roll 2 | pass 2
        wait 1000 | fullpass 2 | back 1 from 2 | p3: begin | p3: k1=v21 | cut 2 | rollnext 1
        p3: fence | pass 1 | roll 1 | fullpass 1 | wait 1000 | p3: commit | fullpass 1
        """,
        "marker-gone-before-catch-up on kafka2 at 4",
        "marker-gone-before-catch-up on kafka3 at 1,4");
  }

  /** But one end is not told as two. */
  @Test
  void endGone_anEpochBumpMayJoinThemAsWell() {
    finds(
        new OperatorStatement(true, Optional.empty()),
        """
        replicas 3 | p3: begin | p2: begin | p2: k4=v1 | [k3=v2 k1=v3 k0=-] | p2: k1=v5 | p1: k3=-
        away 1 | p1: commit | roll 3 | p3: commit | rollnext 2 | p2: fence | p3: begin
        p3: k2=v12 | [k1=- k0=v14]zstd | p3: commit | pass 2 | pass 3 | filler=v2 | roll 2
        pass 2 | roll 3 | pass 3 | wait 1000 | fullpass 2 | p2: commit | back 1 from 2 | roll 1
        pass 1 | roll 2 | pass 2 | roll 3 | pass 3 | wait 1000 | fullpass 1
        """,
        "lost-abort-marker on kafka1 at 7-8");
  }

  /** An ABORT on 2 would explain both keys, as long as a record of one is gone from all. */
  @Test
  void unprovenOutcome_theOtherReadingNamesWhatALostAbortOnlyExcuses() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p3: protocol 1 | p3: begin | [k3=v25 k5=v26 k5=v27] | kill 1 | kill 3
            k3=- | p3: k4=v37 | p3: k0=v38 | [k2=- k5=- k0=-] | rollnext 2 | p3: commit
            fullpass 2 | wait 1000 | fullpass 2 | p3: begin | p3: [k5=v49 k1=-] | back 1 from 2
            kill 2 | p1: k4=- | p1: commit | p3: commit | roll 1 | pass 1 | wait 1000 | filler=v2
            roll 1 | pass 1
            """,
            "tombstone-gone-before-catch-up on kafka2 at 5-8,12",
            "disputed-value on null at 0");
    assertTrue(
        findings.get(1).readings().stream()
            .filter(reading -> reading.kind() == FindingKind.LOST_TOMBSTONE)
            .anyMatch(reading -> "kafka1".equals(reading.replica())));
  }

  /** Both of its ends are lost on 2, and the aborted tombstone there hides the committed one. */
  @Test
  void tombstoneElsewhere_aKeyOfTwoDisputedTransactionsIsJudgedByTheirTrueOutcomes() {
    finds(
        """
        replicas 3 | p1: begin | p3: begin | p3: [k4=v15 k3=-]zstd | p1: [k2=- k4=-] | away 2
        p1: fence | p3: [k4=-]gzip | p3: commit | roll 1 | pass 1 | wait 1000 | fullpass 1
        filler=v3 | roll 1 | pass 1 | wait 1000 | fullpass 1 | back 2 from 1
        """,
        "lost-tombstone on kafka2 at 5",
        "lost-abort-marker on kafka2 at 4",
        "lost-commit-marker on kafka2 at 6");
  }

  /** If the tombstone that 3 still has was aborted, 2 never received that ABORT. */
  @Test
  void keyGoneElsewhere_theTombstoneThatIsLeftMayHaveBeenAborted() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p3: protocol 1 | k1=v6 | kill 2 | p3: begin | p3: [k3=- k4=- k1=-]
            back 2 from 3 | rollnext | kill 3 | kill 2 | p3: abort | roll 1 | p3: begin | p3: k0=-
            p2: commit | p3: commit | pass 1 | fullpass 1 | wait 1000 | fullpass 1 | back 2 from 1
            fullpass 2 | wait 1000 | fullpass 2
            """,
            "disputed-value on null at 0");
    assertTrue(
        findings.get(0).readings().stream()
            .anyMatch(reading -> "kafka2".equals(reading.replica())));
  }

  /** Had 8 been committed, 1 would have lost a value for no reason, which weighs more. */
  @Test
  void unprovenOutcome_whatNoCleanerDoesWeighsMoreThanWhatIsStillToGoWrong() {
    // One truncation on kafka3 would explain as much as two missed tombstones.
    finds(
        new OperatorStatement(true, Optional.empty()),
        """
        replicas 3 | p2: begin | p2: [k2=v6 k4=- k4=v8] | cut 1 | p2: commit | p3: begin | k4=v13
        cut 2 | [k4=-]snappy | p1: abort | p3: abort | roll 3 | pass 3 | wait 1000 | fullpass 3
        back 1 from 3 | p2: begin | p2: [k2=v37 k4=v38] | p3: begin | p3: k2=v39 | cut 3
        p3: commit | p1: commit | p2: abort | roll 1 | pass 1 | fullpass 1 | wait 1000
        fullpass 1
        """,
        "lost-tombstone on kafka1 at 5",
        "tombstone-gone-before-catch-up on kafka2 at 5",
        "marker-gone-before-catch-up on kafka3 at 13");
  }

  /** The replica that had cleaned the tombstone away was rebuilt from one that never had it. */
  @Test
  void olderValue_allMayHaveLostTheTombstoneWhateverElseCanHaveMisledOne() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p2: begin | [k2=v6 k0=v7 =v8] | cut 3 | [k3=v10 k0=v11 k2=v12]lz4
            p2: [k0=v13 k1=v14]lz4 | rollnext | p2: fence | away 1 | p1: k0=- | p2: begin
            p2: k1=v18 | p2: commit | fullpass 2 | filler=v2 | roll 2 | pass 2 | wait 1000
            fullpass 2 | back 3 from 2 | back 1 from 3 | rebuild 2 from 1
            """,
            "unexplained-loss on kafka3 at 4");
    assertTrue(hasReading(findings.get(0), FindingKind.LOST_TOMBSTONE));
  }

  /** 3 missed a COMMIT of producer 1002, and could as well have missed one of 1001. */
  @Test
  void unprovenOutcome_eachProducerWhoseCommitMayHaveBeenMissedIsNamed() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p3: protocol 1 | p3: begin | p3: k3=v4 | p1: abort | rollnext 3
            p3: commit | fullpass 3 | p2: begin | p2: [k3=-]zstd | cut 3 | p2: commit | roll 1
            fullpass 1 | roll 2 | fullpass 2 | wait 1000 | fullpass 1 | fullpass 2 | filler=v2
            roll 1 | pass 1 | roll 2 | pass 2 | wait 1000 | fullpass 1 | p3: begin
            p3: [k1=-]snappy | p3: commit | p2: abort | p1: abort | back 3 from 1 | fullpass 1
            p2: commit | fullpass 2 | roll 3 | fullpass 3
            """,
            "lost-tombstone on kafka3 at 1,3-4");
    assertTrue(hasReading(findings.get(0), FindingKind.LOST_COMMIT_MARKER));
  }

  /** The index of 2 shows that the transaction was open there, not that it had the tombstone. */
  @Test
  void locating_theIndexDoesNotShowHowMuchOfTheDataWasReceived() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | kill 1 | away 3 | back 1 from 2 | k4=v19 | p1: begin | p1: k4=v24 | cut 2
            back 3 from 1 | p1: k4=- | p1: commit | kill 1 | p1: begin | p1: k3=- | k4=-
            rollnext 3 | p1: abort | p3: abort | pass 3 | fullpass 3 | wait 1000 | fullpass 3
            back 2 from 3 | roll 2 | fullpass 2
            """,
            "lost-commit-marker on kafka2 at 3");
    assertTrue(hasReading(findings.get(0), FindingKind.LOST_TOMBSTONE));
  }

  /** Of the ABORT that ended the tombstone's transaction on 3 only the next epoch tells. */
  @Test
  void keyGoneElsewhere_theEndThatAbortedAnUnseenTombstoneMayBeGoneToo() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p3: begin | p3: k3=v4 | p1: abort | p3: commit | p2: begin
            p2: [k3=-]zstd | cut 3 | p2: commit | roll 1 | fullpass 1 | wait 1000 | fullpass 1
            filler=v2 | roll 1 | pass 1 | wait 1000 | fullpass 1 | p2: abort | p3: begin
            p3: [=v27 k2=- k1=v29] | back 3 from 1 | p2: begin | p2: k5=v32 | p2: commit
            p3: commit | roll 1 | fullpass 1 | roll 2 | fullpass 2 | roll 3 | fullpass 3
            fullpass 1 | fullpass 2 | fullpass 3 | wait 1000 | fullpass 1 | fullpass 2
            fullpass 3
            """,
            "lost-tombstone on kafka3 at 3,6-8");
    assertTrue(hasReading(findings.get(0), FindingKind.LOST_COMMIT_MARKER));
  }

  /** The value's transaction was aborted, and nobody has that ABORT; or a tombstone followed. */
  @Test
  void tombstoneNotFetched_anOlderTombstoneElsewhereDoesNotSayHowTheValuesTransactionEnded() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p1: protocol 1 | p3: commit | [k1=v9 k1=- k4=v11] | away 1 | p1: begin
            p1: [k1=v12 k4=v13]gzip | cut 2 | p1: abort | p1: begin | p1: k3=v17 | roll 3
            p1: commit | fullpass 3 | fullpass 3 | wait 1000 | fullpass 3 | [k4=v32 k0=v33]
            back 1 from 3
            """,
            "tombstone-gone-before-catch-up on kafka2 at 6");
    assertTrue(hasReading(findings.get(0), FindingKind.MARKER_GONE_BEFORE_CATCH_UP));
  }

  /** 1 missed an ABORT of producer 1001, and could as well have missed one of 1000. */
  @Test
  void unprovenOutcome_eachProducerWhoseAbortMayHaveBeenMissedIsNamed() {
    List<Finding> findings =
        finds(
            """
            replicas 3 | p3: protocol 1 | cut 2 | p3: begin | p3: k1=v3 | cut 3 | p2: begin
            back 3 from 1 | p1: k2=v8 | p1: commit | p2: [k1=-]snappy | roll 1 | kill 1
            p2: abort | p3: commit | roll 3 | fullpass 3 | filler=v4 | roll 3 | pass 3 | p2: begin
            p2: k0=v18 | p2: commit | wait 1000 | filler=v2 | roll 3 | pass 3 | p3: begin
            p3: k0=- | p3: commit | back 1 from 3 | rollnext 3 | pass 1 | p2: abort | pass 3
            wait 1000 | roll 1 | fullpass 1
            """,
            "disputed-value on null at 0");
    assertTrue(
        findings.get(0).readings().stream()
            .map(reading -> reading.assumptions().toString())
            .anyMatch(text -> text.contains("producer 1000") && text.contains("producer 1001")));
  }

  /** Nothing proves how the transaction at 5 ended, of which the key has a record too. */
  @Test
  void tombstoneElsewhere_aTombstoneThatIsThereIsMissedWhateverCameLater() {
    finds(
        """
        replicas 3 | away 1 | p2: begin | k0=v3 | back 1 from 3 | away 2 | [k7=v27 k0=- k3=v29]
        rollnext 1 | p2: abort | cut 3 | pass 1 | wait 1000 | roll 1 | pass 1 | back 2 from 1
        rebuild 1 from 2 | p2: begin | p2: k0=v50 | cut 1 | p2: abort | p3: commit | roll 2
        fullpass 2 | fullpass 2 | wait 1000 | filler=v2 | roll 2 | pass 2
        """,
        "lost-tombstone on kafka2 at 2",
        "marker-gone-before-catch-up on kafka1 at 6");
  }

  /** On 1 the transaction has an emptied batch left. */
  @Test
  void unprovenOutcome_ofEmptiedDataNothingIsServed() {
    finds(
        """
        replicas 3 | p2: protocol 1 | p2: begin | p2: [k5=v11 k1=v12] | away 2 | p2: [k3=- k5=-]
        k1=- | p2: commit | roll 1 | fullpass 1 | wait 1000 | fullpass 1 | roll 3 | fullpass 3
        wait 1000 | back 2 from 1 | p3: begin | p3: commit | p2: begin | p2: [k3=- k4=-]
        p2: abort | roll 3 | pass 3 | p3: begin | p3: k0=- | p2: abort | p2: begin | p2: k0=v40
        p2: commit
        """,
        "lost-tombstone on kafka2 at 2-4",
        "lost-tombstone on kafka2 at 2-4");
  }

  /** The ABORT of the value at 4 is gone, and the COMMIT at 8 will end it. */
  @Test
  void unprovenOutcome_whereTheValuesTransactionWasAbortedItsEndIsGoneToo() {
    finds(
        """
        replicas 3 | p3: protocol 1 | p1: k1=v0 | filler=v4 | filler=v2 | filler=v1 | p3: begin
        p3: k1=v4 | kill 1 | p3: abort | p3: begin | p3: [k1=v7]zstd | k1=- | roll | p3: commit
        p2: abort | pass 2 | pass 3 | fullpass 2 | fullpass 3 | wait 1000 | filler=v1 | roll 2
        pass 2 | roll 3 | pass 3 | away 3 | start 4
        """,
        "tombstone-gone-before-catch-up on kafka1 at 5-7");
  }

  private static boolean hasReading(Finding finding, FindingKind kind) {
    return finding.readings().stream().anyMatch(reading -> reading.kind() == kind);
  }

  private static OperatorStatement onlyAway(String... brokers) {
    return new OperatorStatement(
        false, Optional.of(Stream.of(brokers).map(OperatorStatement.Outage::new).toList()));
  }

  static List<Finding> finds(String text, String... expected) {
    return finds(OperatorStatement.NONE, text, expected);
  }

  private static List<Finding> finds(OperatorStatement statement, String text, String... expected) {
    Aftermath aftermath = history(text).replay();
    ComparisonReport report;
    try (RamDirectory directory = new RamDirectory()) {
      report = ComparedHistory.compare(ReplicaWriter.write(aftermath, directory.path()), statement);
    }
    List<Finding> findings = report.partitions().get(0).findings();
    assertEquals(List.of(expected), findings.stream().map(WrittenHistoriesTest::text).toList());
    assertEquals(List.of(), HistoryCheck.problems(aftermath, report));
    return findings;
  }

  private static String text(Finding finding) {
    return finding.kind().id()
        + " on "
        + finding.replica()
        + " at "
        + finding.candidateOffsets().stream()
            .map(WrittenHistoriesTest::text)
            .collect(Collectors.joining(","));
  }

  private static String text(OffsetRange range) {
    return range.count() == 1 ? Long.toString(range.first()) : range.first() + "-" + range.last();
  }
}
