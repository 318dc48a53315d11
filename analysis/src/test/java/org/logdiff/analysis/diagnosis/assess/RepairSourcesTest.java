package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.names;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.ofKey;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.orBlaming;
import static org.logdiff.analysis.report.FindingKind.DISPUTED_VALUE;
import static org.logdiff.analysis.report.FindingKind.FUTURE_TIMESTAMP;
import static org.logdiff.analysis.report.FindingKind.LOST_ABORT_MARKER;
import static org.logdiff.analysis.report.FindingKind.LOST_TOMBSTONE;
import static org.logdiff.analysis.report.FindingKind.TOMBSTONE_AT_RISK;
import static org.logdiff.analysis.report.FindingKind.UNEXPLAINED_LOSS;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;

/** Which replicas are copied, and which are rebuilt, if none is proven correct. */
class RepairSourcesTest {
  @Test
  void keysRepairNeitherTheMetadataLogNorUnjudgedKeys() {
    assertEquals(Optional.empty(), doubted().named("__cluster_metadata-0").assess().keyRepair());
    assertEquals(Optional.empty(), doubted().withUnlistedFindings().assess().keyRepair());
  }

  @Test
  void aReplicaThatIsNoSourceIsNotThereforeWrong() {
    assertEquals("k2", names(doubted().logs("0-5 0-20 0-20").assess().wrong()));
  }

  @Test
  void aProbablyMissedMarkerNeedsARebuildAndATombstoneDoesNot() {
    assertRepair("k1 k3", "", doubted());
    assertEquals("k2", names(doubted().assess().wrong()));
    assertRepair("k1", "k3", doubted(orBlaming("k1", finding(LOST_ABORT_MARKER, "k3"))));
  }

  @Test
  void aStoppedReplicaIsNoSourceAndIsRebuiltIfItHasAFault() {
    assertRepair("k1", "k2", doubted().ledBy(1, 1));
    assertRepair("k1", "k3", doubted(finding(TOMBSTONE_AT_RISK, "k3")));
  }

  @Test
  void aSourceReachesBeyondTheLastDifference() {
    assertRepair("k3", "", doubted().logs("0-5 0-20 0-6"));
    assertRepair(
        "k1 k3", "", doubted(finding(FUTURE_TIMESTAMP, "k3").at(15)).logs("0-6 0-20 0-20"));
  }

  @Test
  void aSourceWasExaminedWholeApartFromTheValuesOfKeys() {
    assertRepair("k3", "", doubted().withGap("k1", NotExamined.Cause.ABSENT_OFFSETS));
    assertRepair("k1 k3", "", doubted().withGap("k1", NotExamined.Cause.UNKNOWN_OUTCOME));
  }

  @Test
  void amongWrongReplicasTheLeaderIsTheSourceAndIsNotRebuilt() {
    StatedPartition partition =
        new StatedPartition(
                finding(LOST_ABORT_MARKER, "k1"),
                finding(LOST_ABORT_MARKER, "k2"),
                finding(LOST_ABORT_MARKER, "k3"))
            .ledBy(2, 1, 2, 3);
    assertRepair("k2", "k1 k3", partition);
    assertEquals("k1 k3", names(partition.assess().wrong()));
  }

  @Test
  void inAnInternalTopicOnlyTheHolderOfADisputedValueIsRebuilt() {
    assertRepair(
        "k1 k3",
        "k2",
        new StatedPartition(ofKey("a", DISPUTED_VALUE, null))
            .withValue("a", 2)
            .named("__consumer_offsets-0"));
  }

  @Test
  void provenTombstonesReplaceTheOwnersOnlyIfAllWasExamined() {
    StatedPartition partition =
        new StatedPartition(ofKey("a", LOST_TOMBSTONE, "k1"), ofKey("b", LOST_TOMBSTONE, "k2"))
            .logs("0-20 0-20")
            .withValue("a", 1)
            .withValue("b", 2);
    assertEquals(Optional.empty(), partition.assess().keyRepair());
    assertRepair("k1", "", partition.withGap("k1", NotExamined.Cause.UNKNOWN_OUTCOME));
  }

  @Test
  void keysAreKnownOnlyBelowTheEndOfTheComparison() {
    List<Disputes.Key> keys = doubted().withValue("b", 2).assess().disputes().keys();
    assertTrue(Disputes.of(keys, 2, Set.of()).areKnown());
    assertFalse(Disputes.of(keys, 1, Set.of()).areKnown());
    assertFalse(Disputes.of(keys, 1, 1, Set.of(), Silence.NONE).areKnown());
    assertTrue(Disputes.of(keys, 1, 2, Set.of(), Silence.NONE).areKnown());
    assertTrue(Disputes.of(List.of(), 0, Set.of()).areKnown());
  }

  @Test
  void aDoubtWithoutAKeyTakesEveryHolderFromTheSourcesOfASample() {
    assertEquals("k1 k3", names(sample(doubted().withValue("b", 3)).sources()));
    assertEquals(
        "k1",
        names(
            sample(doubted(orBlaming("k1", finding(LOST_ABORT_MARKER, "k2"))).withValue("b", 3))
                .sources()));
    assertEquals(
        "k1",
        names(
            sample(doubted().withValue("b", 3).withGap("k3", NotExamined.Cause.UNKNOWN_OUTCOME))
                .sources()));
  }

  @Test
  void theSampleHasEachDoubtedFindingsKeyAndNoProvenOne() {
    StatedPartition partition =
        doubted(ofKey("c", DISPUTED_VALUE, null), ofKey("e", LOST_TOMBSTONE, "k2"))
            .withGap("k2", NotExamined.Cause.UNKNOWN_OUTCOME);
    Stream.of("b", "c", "d", "e").forEach(key -> partition.withValue(key, 2));
    List<ExtraValues.Example> examples = sample(partition).examples();
    assertEquals(
        List.of("a", "c", "d"),
        examples.stream().map(each -> each.key().bytes().toString()).toList());
    assertEquals(Set.of(LifeEvent.AWAY), examples.get(0).rivals());
  }

  @Test
  void noSampleJustifiesARebuildIfAValueWasProbablyLost() {
    assertEquals(
        Optional.empty(),
        doubted(orBlaming("k2", ofKey("b", UNEXPLAINED_LOSS, "k3")))
            .withValue("b", 2)
            .assess()
            .extraValues());
  }

  /** The replica k2 has probably missed the tombstone of the key a. */
  private static StatedPartition doubted(FindingBuilder... others) {
    return new StatedPartition(
            Stream.concat(
                    Stream.of(orBlaming("k1", ofKey("a", LOST_TOMBSTONE, "k2"))), Stream.of(others))
                .toArray(FindingBuilder[]::new))
        .withValue("a", 2);
  }

  private static ExtraValues sample(StatedPartition partition) {
    return partition.assess().extraValues().orElseThrow();
  }

  private static void assertRepair(String sources, String rebuilt, StatedPartition partition) {
    KeyRepair repair = partition.assess().keyRepair().orElseThrow();
    assertEquals(
        List.of(sources, rebuilt), List.of(names(repair.sources()), names(repair.faulty())));
  }
}
