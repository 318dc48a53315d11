package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.cli.WatchedCluster.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.samples.Effort;

/** What ends the stored finding of a marker that broker 2 has lost, and what does not. */
@Tag(Effort.SLOW)
class LastingMarkerLossesTest {
  private static final String ERRORS = "logdiff_findings.*id=\"lost-.*severity=\"error\"";
  private static final List<Integer> ALL = List.of(1, 2, 3);
  private static final boolean COMMIT = true;
  private static final boolean ABORT = false;

  @TempDir Path folder;
  private WatchedCluster cluster;
  private ProtocolMock.Partition log;

  @BeforeEach
  void start() throws IOException {
    cluster = new WatchedCluster(folder, 1);
    log = cluster.orders.partitions().get(0);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  /** The other replicas have cleaned the aborted records away, and then the marker. */
  private void loseAbort(long producerId, String... keys) {
    for (String key : keys) {
      log.appendInTransaction(producerId, key, "aborted", 2);
    }
    log.skipOffset();
    log.append("kept", "v");
  }

  private void spread() {
    log.reassign(List.of(2));
    log.reassign(ALL);
    log.elect(1);
  }

  private void overwrite(String key, long offset) {
    log.append(key, "new");
    ALL.forEach(node -> log.remove(node, offset));
  }

  private void assertStays() throws IOException {
    WatchedCluster.Run run = expect(1, cluster.compare(), "Every replica now has this fault");
    assertEquals(1, run.gauge("logdiff_exit_status"));
  }

  private void assertEnds() throws IOException {
    assertEquals(0, expect(0, cluster.compare()).gauge(ERRORS));
  }

  @Test
  void aTransactionThatIsStuckBehindAnEarlierOneHasItsOwnSymptom() throws IOException {
    log.appendInTransaction(7, "slow", "v");
    loseAbort(8, "a");
    assertEquals(1, expect(1, cluster.compare()).gauge(ERRORS));
    spread();
    log.appendMarker(7, COMMIT);
    assertStays();
    log.appendMarker(8, ABORT);
    assertEnds();
  }

  @Test
  void eachStuckTransactionOfAGroupMustEndInTheRightWay() throws IOException {
    loseAbort(7, "a");
    loseAbort(8, "b");
    assertEquals(2, expect(1, cluster.compare()).gauge(ERRORS));
    spread();
    log.appendMarker(7, ABORT);
    log.appendMarker(8, COMMIT);
    assertStays();
    overwrite("b", 4);
    assertEnds();
  }

  @Test
  void aTransactionThatHasEndedWronglyBehindAStuckOneStays() throws IOException {
    loseAbort(7, "a");
    loseAbort(8, "b");
    log.appendInTransaction(8, "next", "v");
    log.appendMarker(8, COMMIT);
    assertEquals(2, expect(1, cluster.compare()).gauge(ERRORS));
    spread();
    log.appendMarker(7, ABORT);
    assertStays();
    overwrite("b", 4);
    assertEnds();
  }

  @Test
  void aWronglyCommittedTransactionStaysAfterItsFirstRecordIsCleanedAway() throws IOException {
    loseAbort(7, "a", "b");
    assertEquals(1, expect(1, cluster.compare()).gauge(ERRORS));
    spread();
    log.appendMarker(7, COMMIT);
    overwrite("a", 1);
    assertStays();
    overwrite("b", 2);
    assertEnds();
  }

  @Test
  void aRebuildEndsItWhileTheProducerGoesOn() throws IOException {
    loseAbort(7, "a", "b");
    log.appendInTransaction(7, "next", "v");
    assertEquals(1, expect(1, cluster.compare()).gauge(ERRORS));
    log.reassign(List.of(1, 3));
    log.reassign(ALL);
    log.appendMarker(7, COMMIT);
    assertEnds();
  }

  @Test
  void aSpreadTransactionOfUnknownOutcomeWarnsOfAnAbort() throws IOException {
    loseAbort(7, "a");
    expect(1, cluster.watch());
    spread();
    expect(1, cluster.compare(), "may have committed the transaction at offset 1, and an abort");
  }

  @Test
  void anAcceptedLossDoesNotMuteALaterStuckTransactionOfItsBroker() throws IOException {
    loseAbort(7, "a");
    Path known =
        Files.writeString(folder.resolve("known"), expect(1, cluster.compare()).json().toString());
    expect(0, cluster.watch("--known=" + known));
    loseAbort(8, "b");
    expect(1, cluster.watch("--known=" + known), "producer 8");
  }
}
