package org.logdiff.brokers.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * One transaction over three topics loses its ABORT in one of them. Groups read before, while and
 * after broker 2 leads, and write down what they get.
 */
final class ReadWhileWrong implements Scenario {
  private static final long WAIT_MS = 180_000;
  private static final Duration POLL = Duration.ofMillis(300);

  private final Variant variant = new Variant(2, true, false, false);

  @Override
  public String name() {
    return variant.name("lost-abort-marker-read");
  }

  @Override
  public String title() {
    return "broker 2 lost the ABORT in one of three topics, and groups read from it";
  }

  @Override
  public ClusterSettings settings() {
    return variant
        .remembering()
        .with("broker.session.timeout.ms", "12000")
        .with("offsets.topic.num.partitions", "1")
        .with("transaction.state.log.num.partitions", "1")
        .with("share.coordinator.state.topic.num.partitions", "1")
        .with("share.coordinator.state.topic.min.isr", "1");
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    List<TopicPartition> siblings =
        List.of(new TopicPartition("orders", 0), new TopicPartition("shipments", 0));
    for (TopicPartition sibling : siblings) {
      stage.createTopic(sibling.topic(), 1, Stage.compacted());
    }
    stage.write("first", "1");
    read(stage, "behind", 0, true);
    AbortedHistory history = new AbortedHistory(stage, variant);
    history.writeThenAbortWhileBroker2IsAway(siblings);
    history.commitNext();
    history.cleanAway(1, 3);
    long beyond = history.first() + 3;
    read(stage, "early", beyond, true);
    variant.bringBroker2Back(stage);
    stage.lead(2);
    read(stage, "victim", beyond, true);
    read(stage, "bulk", beyond, false);
    readShared(stage, "queue", beyond);
    stage.lead(1);
    read(stage, "late", beyond, true);
    stage.truth().verdict("divergent");
    history.tellBeginning();
    history.find("lost-abort-marker");
  }

  @Override
  public void confirm(Truth truth) {
    for (int broker : Cluster.BROKERS) {
      AbortedHistory.confirm(truth, broker, broker == 2);
    }
  }

  /**
   * @param commitsEach else it commits after its first record and after its last
   */
  private static void read(Stage stage, String group, long untilOffset, boolean commitsEach)
      throws Exception {
    List<Long> got = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                stage.bootstrapServers(),
                "group.id",
                group,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                "false",
                "max.poll.records",
                "1"),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.assign(List.of(Stage.FOO_0));
      Waiting.until(
          group + " has read",
          WAIT_MS,
          () -> {
            for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
              if (commitsEach || got.isEmpty() || record.offset() >= untilOffset) {
                consumer.commitSync(
                    Map.of(
                        Stage.FOO_0,
                        new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), "")));
              }
              got.add(record.offset());
            }
            return got.stream().anyMatch(offset -> offset >= untilOffset);
          });
    }
    stage.truth().fact("Group " + group + " got " + got + ".");
  }

  private static void readShared(Stage stage, String group, long untilOffset) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", stage.bootstrapServers()))) {
      admin
          .incrementalAlterConfigs(
              Map.of(
                  new ConfigResource(ConfigResource.Type.GROUP, group),
                  List.of(
                      set("share.auto.offset.reset", "earliest"),
                      set("share.isolation.level", "read_committed"))))
          .all()
          .get();
    }
    List<Long> got = new ArrayList<>();
    try (KafkaShareConsumer<String, String> consumer =
        new KafkaShareConsumer<>(
            Map.of("bootstrap.servers", stage.bootstrapServers(), "group.id", group),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.subscribe(List.of(Stage.FOO_0.topic()));
      Waiting.until(
          group + " has read",
          WAIT_MS,
          () -> {
            consumer.poll(POLL).forEach(record -> got.add(record.offset()));
            return got.stream().anyMatch(offset -> offset >= untilOffset);
          });
      consumer.commitSync();
    }
    stage.truth().fact("Group " + group + " got " + got + ".");
  }

  private static AlterConfigOp set(String name, String value) {
    return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
  }
}
