package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.ofKey;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.orBlaming;
import static org.logdiff.analysis.report.FindingKind.LOST_ABORT_MARKER;
import static org.logdiff.analysis.report.FindingKind.LOST_COMMIT_MARKER;
import static org.logdiff.analysis.report.FindingKind.LOST_TOMBSTONE;
import static org.logdiff.analysis.report.FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP;
import static org.logdiff.analysis.report.FindingKind.UNCLEAN_ELECTION;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.NotExamined;

/** When the files prove that a key may be deleted again. */
class DeletedKeysTest {
  private final FindingBuilder lost = ofKey("a", LOST_TOMBSTONE, "k2");

  @ParameterizedTest
  @CsvSource({"0-9 0-9 10-20, 0", "0-10 0-9 10-20, 1", "0-9 10-20 10-20, 1"})
  void offsetsThatNoLogCoversCanHideANewerValue(String logs, int deleted) {
    assertDeleted(deleted, new StatedPartition(lost).logs(logs));
  }

  @Test
  void anUnreadableReplicaCanHideANewerValue() {
    assertDeleted(0, new StatedPartition(lost).withGap(null, NotExamined.Cause.UNREADABLE_REPLICA));
    assertDeleted(1, new StatedPartition(lost).withGap(null, NotExamined.Cause.OTHER));
  }

  @Test
  void aCauseThatBlamesAnotherReplicaKeepsTheKey() {
    assertDeleted(0, new StatedPartition(orBlaming("k1", lost)));
    assertDeleted(1, new StatedPartition(orBlaming("k2", lost)));
  }

  @Test
  void aDoubtWithoutAKeyKeepsAllKeys() {
    assertDeleted(0, new StatedPartition(lost, orBlaming("k1", finding(LOST_ABORT_MARKER, "k2"))));
    assertDeleted(1, new StatedPartition(lost, orBlaming("k1", ofKey("b", LOST_TOMBSTONE, "k2"))));
  }

  @Test
  void aReplicaThatIsBehindNeitherProvesNorDisputesADeletion() {
    FindingBuilder behind = ofKey("a", TOMBSTONE_GONE_BEFORE_CATCH_UP, "k3");
    assertDeleted(0, new StatedPartition(behind));
    assertDeleted(1, new StatedPartition(lost, orBlaming("k1", behind)));
  }

  @Test
  void aLostCommitDeletesNoKey() {
    assertDeleted(0, new StatedPartition(finding(LOST_COMMIT_MARKER, "k2")));
  }

  @Test
  void correctReplicasDecideTheKeysOnlyWithoutAnUncleanElection() {
    assertTrue(new StatedPartition(lost).withValue("a", 2).assess().mayHaveServedWrongKeys());
    assertFalse(
        new StatedPartition(lost, finding(UNCLEAN_ELECTION, null))
            .withValue("a", 2)
            .assess()
            .mayHaveServedWrongKeys());
  }

  private static void assertDeleted(int keys, StatedPartition partition) {
    assertEquals(keys, partition.assess().deletedKeys().size());
  }
}
