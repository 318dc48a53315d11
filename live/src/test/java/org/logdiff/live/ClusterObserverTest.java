package org.logdiff.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.TopicPartition;

/** Brokers whose answers differ from each other, or from one request to the next. */
class ClusterObserverTest implements BulkQuestions {
  private static final TopicPartition FOO = new TopicPartition("foo", 0);
  private static final List<Integer> ALL = List.of(1, 2, 3);
  private static final long FIRST_OFFSET = 5;

  private final Map<Integer, Integer> timesAsked = new ConcurrentHashMap<>();
  private final ClusterObserver observer = new ClusterObserver(this, () -> 1000);
  private List<Integer> trueIsr = ALL;
  private IntToLongFunction logEnds = node -> 10;

  /** By node, and by how often it has been asked. */
  private BiPredicate<Integer, Integer> isOpen = (node, time) -> false;

  private Observation observe() throws IOException {
    return observer.observe(Scope.ALL, Set.of(), GivenConfig.NONE);
  }

  private List<List<Integer>> stuckOn() throws IOException {
    timesAsked.clear();
    return observer.openTransactions(observe()).stuck().stream()
        .map(ReportedTransactions.Transaction::openOn)
        .toList();
  }

  @Test
  void aBootstrapBrokerWithOutdatedMetadataDoesNotHideItsOwnOutage() throws IOException {
    trueIsr = List.of(1, 3);
    assertEquals(trueIsr, observe().partitions().get(0).isr());
  }

  @Test
  void aTopicIsDeletedOnlyIfAllAnswersAgree() throws IOException {
    assertEquals(
        Set.of("deleted"), observer.deletedAmong(Map.of("deleted", "a", "new", "b"), observe()));
  }

  @Test
  void settingsOfAnotherClusterAreRefused() throws Exception {
    GivenConfig given =
        GivenConfig.of(
            List.of(), List.of("CLUSTER_ID=8TfzolkUQDan_lhIXWTE6Q\ncleanup.policy=delete"));
    assertTrue(
        assertThrows(IOException.class, () -> observer.observe(Scope.ALL, Set.of(), given))
            .getMessage()
            .contains("It describes another cluster"));
  }

  @Test
  void theLowestDefaultOfAnyBrokerCounts() throws IOException {
    assertEquals(3000, observe().settingsOf(FOO).deleteRetentionMs());
  }

  @Test
  void aTransactionIsStuckOnlyOnAReplicaThatHasPassedItsEnd() throws IOException {
    isOpen = (node, time) -> node == 2;
    assertEquals(List.of(List.of(2)), stuckOn());

    logEnds = node -> node == 2 ? 9 : 10;
    assertEquals(List.of(), stuckOn(), "the replica has not fetched the marker yet");

    logEnds = node -> node == 2 ? 10 : FIRST_OFFSET;
    assertEquals(List.of(), stuckOn(), "the others have not fetched the first record yet");
  }

  @Test
  void answersFromDifferentMomentsAreNoStuckTransaction() throws IOException {
    isOpen = (node, time) -> node == 2 && time < 4;
    assertEquals(List.of(), stuckOn(), "the marker arrives");

    isOpen = (node, time) -> node == 2 || time > 1;
    assertEquals(List.of(), stuckOn(), "the first record arrives");
  }

  /** Broker 2 is the bootstrap server, and always believes that the ISR is complete. */
  @Test
  void aBrokerWhoseOwnMetadataStillAssignsAReplicaHasNotDeletedIt() throws IOException {
    ClusterObserver observer = new ClusterObserver(this, () -> 1);
    Observation now = observer.observe(Scope.ALL, Set.of(), GivenConfig.NONE);
    assertEquals(
        List.of(), observer.goneAmong(2, List.of(new ClusterObserver.LeftLog(FOO, true)), now));
  }

  @Override
  public Brokers.Cluster describeAll() {
    return describeAllOn(2);
  }

  @Override
  public Brokers.Cluster describeAllOn(int node) {
    return new Brokers.Cluster(
        "cluster",
        Map.of(1, "a:1", 2, "b:1", 3, "c:1"),
        List.of(new Brokers.Partition(FOO, null, 1, 0, ALL, node == 2 ? ALL : trueIsr)));
  }

  @Override
  public Map<String, FetchManifest.Settings> settings(
      int node, Collection<String> topics, List<String> names) {
    return Map.of(
        "foo",
        new FetchManifest.Settings(
            Map.of("cleanup.policy", "compact"),
            Map.of("delete.retention.ms", node == 3 ? "3000" : "86400000")));
  }

  /** Broker 2 has not heard of any topic yet. */
  @Override
  public Set<String> unknownTopics(int node, Map<String, String> idsByName) {
    return node == 2 ? idsByName.keySet() : Set.of("deleted");
  }

  @Override
  public Set<TopicPartition> logsAmong(int node, Collection<TopicPartition> partitions)
      throws Refusal {
    throw new Refusal(Refusal.Kind.NOT_AUTHORIZED, "refuses to list its logs");
  }

  @Override
  public boolean isOnZooKeeper(int node) {
    return false;
  }

  @Override
  public Answers<Long> highWatermarks(int leader, Collection<TopicPartition> partitions) {
    return logEndOffsets(leader, partitions);
  }

  @Override
  public Answers<Long> logEndOffsets(int node, Collection<TopicPartition> partitions) {
    return new Answers<>(Map.of(FOO, logEnds.applyAsLong(node)), Map.of());
  }

  @Override
  public Answers<List<FetchedReplica.Producer>> openTransactions(
      int node, Collection<TopicPartition> partitions) {
    boolean isOpenNow = isOpen.test(node, timesAsked.merge(node, 1, Integer::sum));
    return new Answers<>(
        Map.of(
            FOO,
            isOpenNow
                ? List.of(new FetchedReplica.Producer(7, 0, 0, 0, 0, FIRST_OFFSET))
                : List.of()),
        Map.of());
  }

  @Override
  public void close() {}
}
