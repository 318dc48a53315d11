package org.logdiff.brokers.scenario;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.ConsumerGroups;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * The same in Kafka's own {@code __consumer_offsets}: while broker 2 is down, one group's offset is
 * deleted, and the transaction is committed in which another group's offset was sent.
 */
final class LostGroupOffsets implements Scenario {
  private static final String DELETED = "billing";
  private static final String SENT = "shipping";
  private static final long WAIT_MS = 180_000;

  private final Variant variant = new Variant(2, true, false, false);
  private final Map<Integer, List<String>> told = new TreeMap<>();

  @Override
  public String name() {
    return "lost-group-offsets";
  }

  @Override
  public String title() {
    return "broker 2 lost a tombstone and a COMMIT in __consumer_offsets";
  }

  @Override
  public ClusterSettings settings() {
    return variant.forgetting().with("offsets.topic.num.partitions", "1");
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    stage.write("color", "red");
    try (ConsumerGroups groups = new ConsumerGroups(stage.bootstrapServers())) {
      play(stage, groups);
    }
  }

  private void play(Stage stage, ConsumerGroups groups) throws Exception {
    groups.commit(DELETED, 1);
    long value = lastBatch(stage).baseOffset();
    stage.lead(ConsumerGroups.OFFSETS, 1);
    for (Map.Entry<String, String> setting :
        Map.of("delete.retention.ms", "1500", "min.cleanable.dirty.ratio", "0.001").entrySet()) {
      stage.setTopic(ConsumerGroups.OFFSETS.topic(), setting.getKey(), setting.getValue());
    }
    KafkaProducer<String, String> producer =
        stage
            .writer("payments", Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "payments"))
            .producer();
    producer.beginTransaction();
    producer.sendOffsetsToTransaction(
        Map.of(Stage.FOO_0, new OffsetAndMetadata(1)), groupWithoutMembers());
    ReplicaLog.Batch sent = lastBatch(stage);
    stage.truth().event(SENT + "'s offset sent in a transaction -> " + sent.baseOffset());
    stage.awaitReplicated(ConsumerGroups.OFFSETS, 1, 2, 3);
    variant.takeBroker2Away(stage);

    groups.delete(DELETED);
    long tombstone = lastBatch(stage).baseOffset();
    producer.commitTransaction();
    long commit =
        stage
            .awaitMarker(ConsumerGroups.OFFSETS, sent.producerId(), sent.baseOffset())
            .baseOffset();
    groups.commit(SENT, 2);
    stage.truth().event("tombstone of " + DELETED + " at " + tombstone + ", COMMIT at " + commit);
    cleanAway(stage, groups, new long[] {value, sent.baseOffset(), tombstone, commit});
    variant.bringBroker2Back(stage);
    stage.awaitIsr(ConsumerGroups.OFFSETS, 1, 2, 3);
    for (int broker : Cluster.BROKERS) {
      stage.lead(ConsumerGroups.OFFSETS, broker);
      List<String> offsets = List.of(groups.committed(DELETED), groups.committed(SENT));
      told.put(broker, offsets);
      stage
          .truth()
          .event("coordinator " + broker + " tells " + DELETED + " and " + SENT + ": " + offsets);
    }
    tell(stage.truth(), sent, value, tombstone, commit);
  }

  private static ReplicaLog.Batch lastBatch(Stage stage) throws Exception {
    List<ReplicaLog.Batch> batches = stage.leaderLog(ConsumerGroups.OFFSETS).batches();
    return batches.get(batches.size() - 1);
  }

  /** A third group goes on committing, so that segments roll and cleaners have work. */
  private static void cleanAway(Stage stage, ConsumerGroups groups, long[] offsets)
      throws Exception {
    String topic = ConsumerGroups.OFFSETS.topic();
    stage.setTopic(topic, "segment.ms", "700");
    long[] position = {0};
    Waiting.until(
        "brokers 1 and 3 have removed all of it",
        WAIT_MS,
        () -> {
          groups.commit("clock", position[0]++);
          Thread.sleep(200);
          return stage.log(ConsumerGroups.OFFSETS, 1).noBatchAt(offsets)
              && stage.log(ConsumerGroups.OFFSETS, 3).noBatchAt(offsets);
        });
    stage.setTopic(topic, "segment.ms", "600000");
    stage.truth().event("brokers 1 and 3 have removed " + offsets.length + " batches");
  }

  private static void tell(
      Truth truth, ReplicaLog.Batch sent, long value, long tombstone, long commit) {
    String partition = ConsumerGroups.OFFSETS.toString();
    truth.verdict("divergent");
    truth.transaction(
        new Truth.Transaction(
            "TX1",
            "payments",
            partition,
            sent.producerId(),
            sent.producerEpoch(),
            sent.baseOffset(),
            sent.lastOffset(),
            "COMMIT",
            commit,
            sent.producerEpoch() + 1));
    truth.fact(
        String.format(
            "Group billing's offset at %d was deleted at %d, and the transaction with group shipping's offset at %d was committed at %d, while broker 2 was down (SIGKILL).",
            value, tombstone, sent.baseOffset(), commit));
    truth.fact(
        "Brokers 1 and 3 removed all of that before broker 2 was back. foo-0 itself is healthy.");
    truth.fact(
        "With broker 2 as coordinator, billing has its old offset again, and consumers of shipping get none: it waits for the end of the transaction.");
    truth.finding(
        "lost-tombstone",
        2,
        "partition",
        partition,
        "key",
        ConsumerGroups.key(DELETED),
        "valueOffset",
        value,
        "offset",
        tombstone);
    truth.finding(
        "lost-commit-marker",
        2,
        "partition",
        partition,
        "offset",
        commit,
        "firstOffset",
        sent.baseOffset(),
        "lastOffset",
        sent.lastOffset());
  }

  @Override
  public void confirm(Truth truth) {
    List<String> healthy = List.of("none", "2");
    Map<Integer, List<String>> expected =
        Map.of(1, healthy, 2, List.of("1", ConsumerGroups.WAITS), 3, healthy);
    if (!told.equals(expected)) {
      throw new IllegalStateException("coordinators tell " + told);
    }
  }

  /** There is no other way to name a group that nobody is in. */
  @SuppressWarnings("removal")
  private static ConsumerGroupMetadata groupWithoutMembers() {
    return new ConsumerGroupMetadata(SENT);
  }
}
