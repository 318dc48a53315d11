package org.logdiff.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;

/** Which partitions {@code txns --open} has to fetch. */
class ClusterTransactionsTest {
  private static final TopicPartition IDLE = new TopicPartition("foo", 0);
  private static final TopicPartition HELD = new TopicPartition("foo", 1);
  private static final TopicPartition OFFLINE = new TopicPartition("bar", 0);

  private final ModelBrokers brokers = new ModelBrokers();

  ClusterTransactionsTest() {
    brokers.add(IDLE, 1, new ModelReplica()).producers.addAll(List.of(producer(-1)));
    brokers.add(IDLE, 2, new ModelReplica()).producers.addAll(List.of(producer(0)));
    brokers.add(HELD, 1, new ModelReplica()).producers.addAll(List.of(producer(-1), producer(0)));
    brokers.add(new TopicPartition("__transaction_state", 0), 1, new ModelReplica());
    brokers.add(OFFLINE, 3, new ModelReplica());
    brokers.addresses.remove(3);
    brokers.beforeFetch =
        (node, offset) -> {
          throw new AssertionError("records were fetched");
        };
  }

  private static FetchedReplica.Producer producer(long openFrom) {
    return new FetchedReplica.Producer(7, 0, 0, 0, 0, openFrom);
  }

  private ClusterTransactions.Answer ask(PartitionSelection selection, OptionalInt broker)
      throws IOException {
    return new ClusterTransactions(brokers).ask(Optional.of(selection), broker);
  }

  @Test
  void theLeadersAreAskedAndAPartitionWithoutOneIsNamed() throws IOException {
    assertEquals(
        new ClusterTransactions.Answer(
            "model", 1, 2, Set.of(HELD), Map.of(OFFLINE, "it has no leader"), List.of()),
        ask(PartitionSelection.ALL, OptionalInt.empty()));
  }

  @Test
  void oneBrokerIsAskedAboutItsOwnReplicas() throws IOException {
    assertEquals(
        new ClusterTransactions.Answer("model", 1, 1, Set.of(IDLE), Map.of(), List.of("fo")),
        ask(new PartitionSelection(List.of(), List.of("f*", "fo")), OptionalInt.of(2)));
  }
}
