package org.logdiff.analysis.evidence.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings in the texts that people have at hand. */
class ConfigTextTest {
  private static Map<String, String> given(String... texts) throws InvalidConfigException {
    GivenConfig config = GivenConfig.of(List.of(), List.of(texts));
    Map<String, String> values = new TreeMap<>();
    Arrays.stream(ConfigKey.values())
        .map(config::value)
        .flatMap(Optional::stream)
        .forEach(value -> values.put(value.setAs(), value.text()));
    return values;
  }

  @Test
  void propertiesOfABroker() throws Exception {
    assertEquals(
        Map.of("log.cleanup.policy", "compact,delete", "log.retention.ms", "5"),
        given(
            """
            # log.cleanup.policy=delete
            node.id=2
            log.dirs=/var/lib/kafka/data
            log.cleanup.policy = compact,\\
              delete
            log.retention.hours=168
            log.retention.ms=5
            """));
  }

  @Test
  void whatKafkaConfigsPrints() throws Exception {
    Map<String, String> expected =
        Map.of("cleanup.policy", "compact,delete", "delete.retention.ms", "1000");
    assertEquals(
        expected,
        given(
            """
            Dynamic configs for topic foo are:
              cleanup.policy=compact,delete sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:\
            cleanup.policy=compact,delete, DEFAULT_CONFIG:log.cleanup.policy=delete}
              delete.retention.ms=1000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:\
            delete.retention.ms=1000}
            """));
    assertEquals(
        expected,
        given(
            "Configs for topic 'foo' are cleanup.policy=compact,delete,delete.retention.ms=1000"));
  }

  @Test
  void whatKafkaTopicsPrints() throws Exception {
    assertEquals(
        Map.of("cleanup.policy", "compact,delete", "segment.bytes", "1048576"),
        given(
            "Topic: foo\tTopicId: 8TfzolkUQDan_lhIXWTE6Q\tPartitionCount: 1\tReplicationFactor: 3"
                + "\tConfigs: cleanup.policy=compact,delete,segment.bytes=1048576\n"
                + "\tTopic: foo\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"));
  }

  @Test
  void otherTexts() throws Exception {
    Map<String, String> expected =
        Map.of("log.cleanup.policy", "compact", "log.cleaner.delete.retention.ms", "1000");
    assertEquals(
        expected,
        given(
            """
            spec:
              kafka:
                config:
                  log.cleanup.policy: "compact" # for all
                  log.cleaner.delete.retention.ms: 1000
            """));
    assertEquals(
        expected,
        given("{\"log.cleanup.policy\":\"compact\",\"log.cleaner.delete.retention.ms\":\"1000\"}"));
    assertEquals(
        expected,
        given("KAFKA_LOG_CLEANUP_POLICY=compact\nKAFKA_CFG_LOG_CLEANER_DELETE_RETENTION_MS=1000"));
    assertEquals(
        expected,
        given("name;value\nlog.cleanup.policy;compact\nlog.cleaner.delete.retention.ms;1s"));
  }

  @Test
  void severalTopics() throws Exception {
    GivenConfig given =
        GivenConfig.of(
            List.of(),
            List.of("Topic: foo\tConfigs: retention.ms=5\nTopic: bar\tConfigs: retention.ms=6"));
    assertEquals(
        "5",
        given
            .value(ConfigScope.topic("foo"), ConfigKey.RETENTION_MS, List.of("retention.ms"))
            .orElseThrow()
            .text());
    assertEquals(
        "6",
        given
            .value(ConfigScope.topic("bar"), ConfigKey.RETENTION_MS, List.of("retention.ms"))
            .orElseThrow()
            .text());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Topic: foo Partition: 1 Leader: 1 Replicas: 1,2",
        "Topic: foo Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,",
        "Partition: 1 Leader: 1 Replicas: 1,2 Isr: 1,2",
        "Thema: foo, Teil 1",
        "foo: retention.ms=5 sensitive=false"
      })
  void aLineOfADescriptionThatCannotBeReadIsNamed(String line) throws Exception {
    String partition = "Topic: foo Partition: %d Leader: 1 Replicas: 1, 2 Isr:\t1 , 2\n";
    GivenConfig given =
        GivenConfig.of(
            List.of(), List.of(partition.formatted(0) + line + "\n" + partition.formatted(2)));
    assertEquals(
        List.of(
            "line 2 of the description could not be read, and was ignored; give the tool's output as it was printed"),
        given.notes());
    assertEquals(
        List.of(List.of(1, 2), List.of(1, 2)),
        given.describedPartitions().stream()
            .map(each -> given.described(each).orElseThrow().isr())
            .toList());
  }

  @Test
  void theRestOfAWrappedHeadingIsNotTakenForEveryTopic() {
    String text =
        "Topic: foo Configs: segment.ms=5,\nretention.ms=5\nTopic: foo Partition: 0 Leader: 1 Replicas: 1 Isr: 1";
    assertEquals(
        "line 2 interrupts the description of topic foo; save the output of kafka-topics.sh again, without wrapping its lines",
        assertThrows(InvalidConfigException.class, () -> given(text)).getMessage());
  }

  @Test
  void oneTextCannotDescribeTwoTopicsOfOneName() {
    assertThrows(
        InvalidConfigException.class,
        () -> given("Topic: foo TopicId: one Configs: \nTopic: foo TopicId: two Configs: "));
  }

  @Test
  void nothingThatMatters() {
    assertEquals(
        "has no setting that logdiff uses, such as cleanup.policy=compact",
        assertThrows(InvalidConfigException.class, () -> given("listeners=PLAINTEXT://:9092"))
            .getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "delete.retention.ms=24h | 86400000",
        "log.retention.hours=7d | 604800000",
        "segment.ms=1.5 min | 90000",
        "segment.bytes=1g | 1073741824",
        "segment.bytes: 64 KiB | 65536",
        "segment.bytes=1,073,741,824 | 1073741824",
        "min.cleanable.dirty.ratio=0,5 | 0.5",
        "'\"cleanup.policy=Compact, Delete\"' | compact,delete",
        "cleanup.policy=[compact,delete] | compact,delete",
      })
  void valuesAsPeopleWriteThem(String pair, String text) throws Exception {
    GivenConfig config = GivenConfig.of(List.of(pair));
    assertEquals(
        List.of(text),
        Arrays.stream(ConfigKey.values())
            .map(config::value)
            .flatMap(Optional::stream)
            .map(ConfigValue::text)
            .toList());
  }
}
