package org.logdiff.analysis.evidence.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;

/** Which of several given and stored settings counts, and how certain it is. */
class ResolutionTest {
  private static final ClusterMetadataLog NO_METADATA =
      ClusterMetadataLog.read(EvidenceView.shared(), List.of(), Set.of());

  private static final String CLUSTER =
"""
Topic: foo\tTopicId: 8TfzolkUQDan_lhIXWTE6Q\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: cleanup.policy=compact,min.compaction.lag.ms=7
\tTopic: foo\tPartition: 0\tLeader: 3\tReplicas: 3,1,2\tIsr: 3,1\tElr: N/A\tLastKnownElr: N/A
\tTopic: foo\tPartition: 1\tLeader: none\tReplicas: 1,2,4\tIsr: \tElr: 1\tLastKnownElr: 2
Topic:bar\tPartitionCount:1\tReplicationFactor:1\tConfigs:
""";

  private static GivenConfig files(String... texts) throws InvalidConfigException {
    return GivenConfig.of(List.of(), List.of(texts));
  }

  private static ReplicaConfig of(String topic, GivenConfig given, int node, boolean wasCleaned) {
    return TopicConfiguration.of(topic, given, NO_METADATA, Optional.empty(), wasCleaned)
        .last(Optional.of(node));
  }

  private static String policy(String topic, GivenConfig given) {
    return of(topic, given, 1, false).value(ConfigKey.CLEANUP_POLICY).inWords();
  }

  @Test
  void onlyAPairWithTheTopicsKeyOverridesTheTopic() throws Exception {
    Path broker = Samples.named("lost-tombstone").broker("kafka1");
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(EvidenceView.shared(), List.of(broker), Set.of("foo"));
    Function<GivenConfig, Boolean> isCompacted =
        given ->
            TopicConfiguration.of(
                    metadata.topic("foo").map(TopicHistory::name).orElse(""),
                    given,
                    metadata,
                    metadata.topic("foo"),
                    false)
                .last(Optional.of(1))
                .isCompacted();
    assertTrue(isCompacted.apply(files("log.cleanup.policy=delete")));
    assertTrue(isCompacted.apply(files("cleanup.policy=delete")));
    assertTrue(isCompacted.apply(GivenConfig.of(List.of("log.cleanup.policy=delete"))));
    assertFalse(isCompacted.apply(GivenConfig.of(List.of("cleanup.policy=delete"))));
  }

  @Test
  void dynamicSettingsBeatEachBrokersOwnFile() throws Exception {
    String one = "node.id=1\nlog.retention.ms=1\nlog.roll.ms=1\nlog.retention.bytes=1";
    String two = "broker.id=2\nlog.retention.ms=2\nlog.roll.ms=2\nlog.retention.bytes=2";
    String dynamic =
"""
Default configs for brokers in the cluster are:
  log.roll.ms=30 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:log.roll.ms=30}
  log.retention.ms=30 sensitive=false synonyms={}
Dynamic configs for broker 2 are:
  log.retention.ms=40 sensitive=false synonyms={}
  log.retention.bytes=null sensitive=false synonyms={}
""";
    GivenConfig given = files(one, two, dynamic);
    List<ConfigKey> keys =
        List.of(ConfigKey.RETENTION_MS, ConfigKey.SEGMENT_MS, ConfigKey.RETENTION_BYTES);
    assertEquals(
        List.of(30L, 30L, 1L), keys.stream().map(of("foo", given, 1, false)::longValue).toList());
    assertEquals(
        List.of(40L, 30L, 2L), keys.stream().map(of("foo", given, 2, false)::longValue).toList());
  }

  @Test
  void aDescriptionIsForItsTopicAlone() throws Exception {
    GivenConfig given = files(CLUSTER);
    assertEquals("cleanup.policy=compact (given)", policy("foo", given));
    assertEquals("cleanup.policy=delete (Kafka's default)", policy("bar", given));
    assertEquals(
        "cleanup.policy=delete (Kafka's default, unless the topic sets it)",
        policy("other", given));
    assertEquals(
        "cleanup.policy=delete (Kafka's default)", policy("bar", files(CLUSTER, "node.id=1")));
    assertEquals(
        Optional.of("7"),
        TopicConfiguration.of("foo", given, NO_METADATA, Optional.empty(), false)
            .valueToRestore(ConfigKey.MIN_COMPACTION_LAG_MS));
  }

  @Test
  void theValueToRestoreMayBeSetByAStrongerName(@TempDir Path folder) throws Exception {
    new InternalLog()
        .metadata(0, 0, new TopicRecord().setName("foo").setTopicId(new Uuid(1, 1)), 0)
        .metadata(
            1,
            0,
            new ConfigRecord()
                .setResourceType((byte) 2)
                .setResourceName("foo")
                .setName("internal.segment.bytes")
                .setValue("8192"),
            0)
        .writeTo(folder, "__cluster_metadata-0");
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(new EvidenceView(), List.of(folder), Set.of("foo"));

    assertEquals(
        Optional.of("8192"),
        TopicConfiguration.of("foo", GivenConfig.NONE, metadata, metadata.topic("foo"), false)
            .valueToRestore(ConfigKey.SEGMENT_BYTES));
  }

  @Test
  void aDescriptionGivesReplicasAndIsr() throws Exception {
    assertEquals(
        Optional.of(new DescribedPartition(3, List.of(3, 1, 2), List.of(3, 1), List.of(), null)),
        files(CLUSTER).described(new TopicPartition("foo", 0)));
    assertEquals(
        Optional.of(new DescribedPartition(-1, List.of(1, 2, 4), List.of(), List.of(1), null)),
        files(CLUSTER).described(new TopicPartition("foo", 1)));
  }

  @Test
  void kafkaTopicResources() throws Exception {
    GivenConfig given =
        files(
"""
apiVersion: v1
items:
- kind: KafkaTopic
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"spec":{"config":{"cleanup.policy":"delete"}}}
    name: my-orders
  spec:
    config:
      cleanup.policy: compact
    topicName: My_Orders
kind: List
---
{"kind": "KafkaTopic", "metadata": {"name": "plain"}, "spec": {"partitions": 1}}
""");
    assertTrue(of("My_Orders", given, 1, false).isCompacted());
    assertFalse(of("plain", given, 1, false).mayBeCompacted());
    assertFalse(of("my-orders", given, 1, false).isCompacted());
    assertTrue(
        assertThrows(InvalidConfigException.class, () -> files("kind: KafkaTopic\nspec: ["))
            .getMessage()
            .contains("at line 2"));
  }

  @Test
  void namesThatKafkaWouldIgnoreAreTold() throws Exception {
    GivenConfig given =
        files(
            "log.dirs=/d\nlog.cleanup.polcy=compact\nlog.segment.ms=5\nretention.ms=5\nlog.retention.check.interval.ms=5");
    assertEquals(
        List.of(
            "log.cleanup.polcy was ignored; did you mean log.cleanup.policy?",
            "log.segment.ms was ignored; did you mean log.roll.ms?",
            "retention.ms was ignored, because it is not a setting of a broker; there it is called log.retention.ms"),
        given.notes());
    assertEquals(Optional.empty(), given.value(ConfigKey.RETENTION_MS));
  }

  @Test
  void internalTopicsHaveTheirOwnPolicy() throws Exception {
    GivenConfig given = files("log.cleanup.policy=delete", "cleanup.policy=delete");
    assertTrue(of("__consumer_offsets", given, 1, false).isCompacted());
    assertFalse(of("__transaction_state", given, 1, false).isDeleted());
    assertEquals(-1, of("__share_group_state", given, 1, false).longValue(ConfigKey.RETENTION_MS));
  }

  @Test
  void theCleanersCheckpointBeatsOnlyWhatIsAssumed() throws Exception {
    GivenConfig given = files(CLUSTER, "log.cleanup.policy=delete");
    ConfigValue traced = of("other", given, 1, true).value(ConfigKey.CLEANUP_POLICY);
    assertEquals("compact", traced.text());
    assertFalse(traced.isKnown());
    assertFalse(of("bar", given, 1, true).isCompacted());
  }

  @Test
  void theMetadataLogOfABrokerOnZooKeeperIsReadOnlyIfAsked(@TempDir Path logDir) throws Exception {
    Path copy = Files.createDirectory(logDir.resolve("__cluster_metadata-0"));
    try (Stream<Path> files =
        Files.list(
            Samples.named("lost-tombstone").broker("kafka1").resolve("__cluster_metadata-0"))) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
    }
    // The log has broker 1 registered in KRaft mode, as after a migration, and no broker 7.
    Files.writeString(logDir.resolve("meta.properties"), "version=0\nbroker.id=1\n");
    assertTrue(
        ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), Set.of("foo"))
            .topic("foo")
            .isPresent());
    Files.writeString(logDir.resolve("meta.properties"), "version=0\nbroker.id=7\n");
    ClusterMetadataLog unasked =
        ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), Set.of("foo"));
    assertTrue(unasked.isSilent());
    assertTrue(unasked.notes().get(0).why().contains("on ZooKeeper"));
    assertTrue(
        ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), Set.of("foo"), true)
            .topic("foo")
            .isPresent());
  }

  @Test
  void whatABrokersDescriptionOmitsIsTheDefault() throws Exception {
    String heading = "Topic: foo\t%sPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n";
    String partition = "\tTopic: foo\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1";
    for (String text :
        List.of(
            heading.formatted("TopicId: AAAAAAAAAAAAAAAAAAAAAg\t"),
            heading.formatted("") + partition + "\tElr: \tLastKnownElr: ")) {
      ReplicaConfig config = of("foo", files(text), 1, true);
      assertEquals(
          "cleanup.policy=delete (Kafka's default)",
          config.value(ConfigKey.CLEANUP_POLICY).inWords());
      assertFalse(config.value(ConfigKey.RETENTION_MS).isKnown());
      assertFalse(config.value(ConfigKey.LOG_CLEANER_ENABLE).isKnown());
      assertTrue(of("foo", files(text, "log.cleanup.policy=compact"), 1, true).isCompacted());
    }
    assertTrue(of("foo", files(heading.formatted("") + partition), 1, true).isCompacted());
    assertTrue(of("foo", files("Dynamic configs for topic foo are:"), 1, true).isCompacted());
  }
}
