package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.WatchedCluster.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.WatchedCluster.Run;
import org.logdiff.live.state.StateFile;
import org.logdiff.samples.Effort;

/**
 * {@code txns} agrees with the alarm about a marker that broker 2, a follower, has lost. The mock
 * has no coordinators, so a run that finds an open transaction ends with status 2.
 */
@Tag(Effort.SLOW)
class TransactionsOfFollowersTest {
  @TempDir Path folder;
  private WatchedCluster cluster;
  private ProtocolMock.Partition log;

  @BeforeEach
  void start() throws IOException {
    cluster = new WatchedCluster(folder, 2);
    log = cluster.orders.partitions().get(0);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private void loseMarker(boolean isCommit) {
    log.appendInTransaction(7, "paid", "v");
    log.appendMarker(7, isCommit, 1, 3);
    log.appendInTransaction(8, "later", "v");
    log.appendMarker(8, true);
  }

  private void spread() {
    log.reassign(List.of(2));
    log.reassign(List.of(2, 1, 3));
  }

  private Run txns(String... options) throws IOException {
    TestConsole test = TestConsole.pipe();
    Stream<String> words = Stream.of("txns", "--bootstrap-server=" + cluster.brokers.address());
    int status =
        Program.run(test.console, Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    return new Run(status, test.out(), test.err(), null, "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--open", "--topic=orders", "--partition=orders-0"})
  void aTransactionThatIsStuckOnAFollowerIsListed(String option) throws IOException {
    loseMarker(true);
    Run run =
        expect(
            1,
            txns(option),
            "orders-0 on broker 2",
            "this replica lacks its marker",
            "Compare orders-0");
    assertFalse(run.text().matches("(?i).*no transaction is open.*"), run.out());
    assertFalse(run.text().contains("kafka-transactions.sh"), run.out());
  }

  @Test
  void theReplicasThatWereNotAskedAreNamed() throws IOException {
    loseMarker(true);
    expect(
        0, txns("--open", "--broker=1"), "No transaction is open", "--broker asks only broker 1");
    log.setIsr(1, 3);
    expect(0, txns("--open"), "No transaction is open", "out of the ISR, and were not asked");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--open", "--partition=orders-0"})
  void theStateFileKnowsTheOutcomeOfALossThatHasSpread(String option) throws IOException {
    loseMarker(true);
    expect(1, cluster.compare());
    spread();
    byte[] before = Files.readAllBytes(cluster.state);
    expect(1, txns(option, "--state=" + cluster.state), "has lost its marker. It was committed.");
    assertArrayEquals(before, Files.readAllBytes(cluster.state));
  }

  @Test
  void aStuckTransactionThatOnlyAnObservationHasSeenMayBeCommitted() throws IOException {
    loseMarker(true);
    expect(1, cluster.watch());
    spread();
    expect(1, txns("--open", "--state=" + cluster.state), "It may have been committed.");
    log.appendMarker(7, false);
    expect(
        2,
        txns("--open", "--state=" + cluster.state),
        "No transaction is open",
        "the state file has a lost marker");
  }

  @Test
  void aLostAbortIsNotCalledCommitted() throws IOException {
    loseMarker(false);
    expect(1, cluster.compare());
    spread();
    Run run = expect(2, txns("--open", "--state=" + cluster.state));
    assertTrue(
        run.text().contains("orders-0") && !run.text().contains("has lost its marker"), run.out());
  }

  @Test
  void aWrongStateFileIsRefused() throws IOException {
    expect(2, txns("--open", "--state=" + cluster.state), "does not exist");
    cluster.watch();
    expect(
        2,
        txns("--open", "--state=" + cluster.state, "--metrics=" + cluster.state),
        "that is the file of --state");
    new StateFile(folder.resolve("other.state")).update("cluster-b", state -> {});
    expect(2, txns("--open", "--state=" + folder.resolve("other.state")), "belongs to cluster");
  }
}
