package org.logdiff.analysis.diagnosis.check.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.command.start.MetadataVersions;
import org.logdiff.analysis.diagnosis.assess.Hazard;

/** What the metadata log says about one node: its place among the voters, and its release. */
class NodeInQuorumTest {
  private static final RaftLog LOG = log(21, 21, 21);

  @Test
  void aVoterWithANewDiskNeedsNoLogWhileTheOthersAreAMajority() {
    Quorum quorum = new Quorum(List.of(node(1, "a", LOG), node(3, "new", RaftLog.EMPTY)));
    assertTrue(quorum.canRefill("node3"));
    assertEquals(
        List.of("directory.id=c"),
        quorum.replacedDiskOf("node3").orElseThrow().restore().identities());
    assertEquals(Optional.empty(), quorum.replacedDiskOf("node1"));
  }

  @Test
  void anEmptiedVoterWithItsOldDirectoryIdStillVotes() {
    Quorum quorum = new Quorum(List.of(node(1, "a", LOG), node(3, "c", RaftLog.EMPTY)));
    assertFalse(quorum.canRefill("node3"));
    assertEquals(Optional.empty(), quorum.replacedDiskOf("node3"));
  }

  @Test
  void twoNewDisksOfThreeLeaveNoLeader() {
    Quorum quorum =
        new Quorum(
            List.of(node(1, "a", LOG), node(2, "x", RaftLog.EMPTY), node(3, "y", RaftLog.EMPTY)));
    assertEquals(Hazard.Cause.NO_ELECTABLE_VOTER, quorum.hazard().orElseThrow().cause());
    assertEquals(Optional.empty(), quorum.replacedDiskOf("node3"));
  }

  @ParameterizedTest
  @CsvSource({
    "3.9, 21, 21, 21, false",
    "3.9, 21, 22, 21, true",
    "4.0, 21, 22, 21, false",
    "4.0, 4, 21, 21, true"
  })
  void aReleaseMustSupportEveryLevelThatItReplays(
      String release, int first, int highest, int last, boolean isRefused) {
    assertEquals(
        isRefused,
        MetadataVersions.of(release).orElseThrow().refusal(log(first, highest, last)).isPresent());
  }

  private static RaftLog log(int firstLevel, int highestLevel, int lastLevel) {
    return new RaftLog(
        0,
        50,
        1,
        0,
        40,
        new RaftLog.Mark(0, 1, 1000),
        2000,
        Map.of(1, 0L),
        Map.of(1, "a", 2, "b", 3, "c"),
        lastLevel,
        firstLevel,
        highestLevel,
        Map.of(),
        Map.of(),
        1);
  }

  private static QuorumNode node(int id, String directoryId, RaftLog log) {
    return new QuorumNode("node" + id, id, "cluster", directoryId, Path.of("node" + id), true, log);
  }
}
