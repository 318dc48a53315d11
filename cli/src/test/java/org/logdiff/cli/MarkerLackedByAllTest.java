package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.WatchedCluster.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.WatchedCluster.Run;
import org.logdiff.samples.Effort;

/**
 * Broker 2 loses the marker of producer 7, and two reassignments copy its log to all brokers. No
 * coordinator knows the producer. {@code CommitTrial} carries the plan out on real brokers.
 */
@Tag(Effort.SLOW)
class MarkerLackedByAllTest {
  private static final String ERRORS = "logdiff_findings.*severity=\"error\"";

  @TempDir Path folder;
  private WatchedCluster cluster;
  private ProtocolMock.Partition log;

  @BeforeEach
  void start() throws IOException {
    cluster = new WatchedCluster(folder, 1);
    log = cluster.orders.partitions().get(0);
    log.appendInTransaction(7, "paid", "v");
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private void loseMarker(boolean isCommit, boolean leavesEmptyBatch) throws IOException {
    log.appendMarker(7, isCommit, 1, 3);
    if (leavesEmptyBatch) {
      log.replaceByEmptyControlBatch(2, 2, 7);
    }
    log.append("later", "v");
    expect(1, cluster.compare());
    log.reassign(List.of(2));
    log.reassign(List.of(2, 1, 3));
  }

  private static List<String> actions(Run run) {
    return run.json().at("/plan/steps").findValues("actions").stream()
        .flatMap(actions -> actions.valueStream())
        .map(action -> action.get("type").asString())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLostCommitIsWrittenAgainAndThatEndsTheFindings(boolean leavesEmptyBatch)
      throws IOException {
    loseMarker(true, leavesEmptyBatch);
    for (int comparison = 0; comparison < 2; comparison++) {
      Run run = expect(1, cluster.compare("--plan"), "logdiff-repair commit", " orders 0 1 ");
      assertFalse(actions(run).contains("choose-values"), run.out());
      assertEquals(leavesEmptyBatch ? 3 : 1, run.gauge(ERRORS), run.metrics());
      assertFalse(run.metrics().contains("lost-end-marker"), run.metrics());
    }
    log.appendMarker(7, true);
    if (leavesEmptyBatch) {
      assertEquals(
          List.of("save-copies", "save-wrong-outcomes", "check-later-marker", "compare"),
          actions(expect(1, cluster.compare())));
      log.append("paid", "again");
      for (int node : List.of(1, 2, 3)) { // as their cleaners do
        log.remove(node, 1);
        log.remove(node, 2);
      }
    }
    assertEquals(0, expect(0, cluster.compare()).gauge(ERRORS));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAbortOfTheCommittedTransactionEndsNoFinding(boolean leavesEmptyBatch) throws IOException {
    loseMarker(true, leavesEmptyBatch);
    expect(1, cluster.compare());
    log.appendMarker(7, false);
    assertFalse(actions(expect(1, cluster.compare())).contains("commit-transaction"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLostAbortLeadsToNoCommit(boolean leavesEmptyBatch) throws IOException {
    loseMarker(false, leavesEmptyBatch);
    Run run = expect(1, cluster.compare());
    assertFalse(actions(run).contains("commit-transaction"), run.out());
    assertFalse(actions(run).contains("choose-values"), run.out());
    assertEquals(leavesEmptyBatch, actions(run).contains("release-consumers"), run.out());
    assertEquals(leavesEmptyBatch, run.out().contains("write the ABORT marker again"), run.out());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void thePlanEndsAnEarlierPauseUnlessAnAbortHasReplacedTheCommit(boolean isCommitted)
      throws IOException {
    loseMarker(true, true);
    cluster.orders.settings().putAll(CompactionPause.settings(Map.of()));
    Run first =
        expect(
            1,
            cluster.compare("--plan"),
            "repeat it with --plan and follow that plan",
            "--transaction orders-0:7:1");
    assertFalse(first.out().contains("replaced-markers.txt"), first.out());

    log.appendMarker(7, isCommitted);
    Run second = expect(1, cluster.compare("--plan"));
    Matcher accepted =
        Pattern.compile("printf \\S+ ([0-9a-f ]+) >replaced-markers.txt").matcher(second.text());
    assertEquals(isCommitted, accepted.find(), second.out());
    if (isCommitted) {
      String known = "--known=" + Files.writeString(folder.resolve("known"), accepted.group(1));
      assertTrue(actions(second).contains("resume-compaction"), second.out());
      expect(0, cluster.run(Stream.of(known)));
      expect(0, cluster.compare(known));
    }
  }

  @Test
  void withoutTheStateFileTheOwnerDecides() throws IOException {
    loseMarker(true, true);
    List<String> actions = actions(expect(1, cluster.run(Stream.of())));
    assertTrue(actions.contains("find-outcome"), actions.toString());
    assertFalse(actions.contains("commit-transaction"), actions.toString());
    assertFalse(actions.contains("choose-values"), actions.toString());
  }

  /** A wrong ABORT has the records compacted away, and a wrong COMMIT the keys' earlier values. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void compactionIsPausedWhileTheLaterMarkerMayBeOfTheWrongType(boolean isLaterCommit)
      throws IOException {
    loseMarker(!isLaterCommit, true);
    log.appendMarker(7, isLaterCommit);
    Run run = expect(1, cluster.run(Stream.of("--plan")), "may have the wrong outcome");
    assertFalse(run.text().contains("no difference"), run.out());
    assertEquals(
        List.of(
            "pause-compaction",
            "save-copies",
            "save-wrong-outcomes",
            "check-later-marker",
            "compare",
            "resume-compaction"),
        actions(run),
        run.out());
  }

  @Test
  void aLaterTransactionOfTheProducerIsNotCommitted() throws IOException {
    loseMarker(true, true);
    log.appendInTransaction(7, "running", "v");
    List<String> actions = actions(expect(1, cluster.compare()));
    assertTrue(actions.contains("commit-later-transaction"), actions.toString());
    assertFalse(actions.contains("commit-transaction"), actions.toString());
  }
}
