package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Evidence of another cluster or topic decides nothing, and hides no replica. */
class OtherClusterTest {
  /** Broker 2 is wrong, and no metadata log says where the partition is. */
  private static final Sample BROKEN = Samples.named("lost-tombstone-and-abort-zookeeper");

  private static final Path WITH_LOGS = Samples.directory().resolveSibling("broker-logs/3.9.1");
  private static final String OTHER_ID = "8TfzolkUQDan_lhIXWTE6Q";

  @TempDir Path folder;

  private static String run(int status, Object... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        status,
        Program.run(
            test.console, Stream.of(arguments).map(Object::toString).toArray(String[]::new)),
        () -> test.err() + test.out());
    return (test.err() + "OUT " + test.out()).replaceAll("\\s+", " ");
  }

  private static void assertHas(String text, String... parts) {
    Stream.of(parts).forEach(part -> assertTrue(text.contains(part), text));
  }

  private static String idOf(String topic) throws IOException {
    return PartitionMetadata.read(BROKEN.broker("kafka1").resolve(topic + "-0/partition.metadata"))
        .value()
        .orElseThrow()
        .topicId()
        .toString();
  }

  private static String description(String topic, String id, String replicas) {
    return """
    Topic: %1$s\t%2$s\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: cleanup.policy=compact
    \tTopic: %1$s\tPartition: 0\tLeader: 1\tReplicas: %3$s\tIsr: %3$s
    """
        .formatted(topic, id.isEmpty() ? "" : "TopicId: " + id, replicas);
  }

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("topics.txt"), text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compare ALL",
        "risk ALL",
        "check ONE",
        "check ONE/foo-0",
        "start ONE",
        "usage ONE",
        "clean ONE -p foo-0",
        "key k ALL -t foo",
        "export ONE -p foo-0",
        "salvage ONE -p foo-0 --out NEW",
        "collect ONE --out NEW"
      })
  void everyCommandRefusesTheDescriptionOfAnotherCluster(String line) throws IOException {
    Path file = file(description("foo", OTHER_ID, "1,3,4"));
    Stream<String> words =
        Stream.of(line.split(" "))
            .map(word ->
                switch (word) {
                  case "ALL" -> BROKEN.directory().toString();
                  case "NEW" -> folder.resolve("new").toString();
                  default -> word.replace("ONE", BROKEN.broker("kafka2").toString());
                });

    assertHas(
        run(2, Stream.concat(words, Stream.of("--config", file)).toArray()),
        "topics.txt: it describes another topic foo",
        OTHER_ID,
        idOf("foo"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "KAFKA_LOG_CLEANUP_POLICY=delete\nCLUSTER_ID=" + OTHER_ID,
        "{kind: KafkaTopic, metadata: {name: foo}, status: {topicId: " + OTHER_ID + "}}"
      })
  void settingsWithOtherIdsAreRefused(String text) throws IOException {
    assertHas(run(2, BROKEN.directory(), "--config", file(text)), "another cluster", OTHER_ID);
  }

  @Test
  void ofTheRightClusterOnlyTheRecreatedTopicIsIgnored() throws IOException {
    String state = "__transaction_state";
    Path file =
        file(description("foo", OTHER_ID, "1,3,4") + description(state, idOf(state), "1,2,3,5"));

    assertHas(
        run(1, BROKEN.directory(), "--config", file),
        "INCONSISTENT",
        "Left out: a topic in a file of --config: it describes another topic foo",
        "broker 5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "AAAAAAAAAAAAAAAAAAAAAA"})
  void aDescriptionWithoutAnIdHidesNoReplica(String id) throws IOException {
    Path file = file(description("foo", id, "1,3,4"));

    assertHas(
        run(1, BROKEN.directory(), "--config", file),
        "Left out: a file of --config: it assigns a partition of foo to the brokers 1, 3, 4, but broker 2 has a replica too");
  }

  @Test
  void aDescriptionOfUnknownAgeProvesNoReplicaStale() throws IOException {
    Path file = file(description("foo", idOf("foo"), "1,3"));

    assertHas(
        run(3, BROKEN.directory(), "--config", file),
        "foo-0 (broker 2",
        "the description may be older than the replica");
    run(1, BROKEN.directory(), "--config", file, "--ignore-ids");
  }

  @Test
  void aReplicaThatTheMetadataLogProvesStaleIsNamedBesideTheGreenVerdict() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder.resolve("copy"));
    Path meta = sample.broker("kafka3").resolve("meta.properties");
    Files.writeString(meta, Files.readString(meta).replace("node.id=3", "node.id=9"));
    Object[] words = {
      sample.broker("kafka1"), sample.broker("kafka2"), meta.getParent(), "-p", "foo-0"
    };

    assertHas(
        run(0, words), "Left out: foo-0 (broker 9", "the metadata log assigns the partition to");
    Files.writeString(meta.resolveSibling("foo-0/leader-epoch-checkpoint"), "0\n1\n99 0\n");
    assertHas(run(3, words), "the replica has a later leader epoch than the metadata log");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Cluster ID = " + OTHER_ID,
        "[BrokerLifecycleManager id=1] Incarnation x of broker 1 in cluster "
            + OTHER_ID
            + " is now STARTING."
      })
  void textLogsOfAnotherClusterDecideNothing(String message) throws IOException {
    Path start = file("[2026-11-29 17:23:20,000] INFO " + message);
    List<Object> words =
        List.of(
            WITH_LOGS.resolve("kafka1"),
            WITH_LOGS.resolve("kafka2"),
            WITH_LOGS.resolve("kafka3"),
            "--plan",
            "--broker-logs",
            WITH_LOGS.resolve("logs"));
    String text =
        run(1, Stream.concat(words.stream(), Stream.of("--broker-logs", start)).toArray());

    assertHas(text, "Left out: --broker-logs: topics.txt:1 shows a broker of cluster " + OTHER_ID);
    assertHas(run(1, words.toArray()), "out of the ISR from");
    assertFalse(text.contains("out of the ISR from"), text);
  }

  @Test
  void aFollowersLineDoesNotMakeTheLogsOfAnotherTopicOurs() throws IOException {
    Path logs =
        file(
            """
            [2026-11-29 17:23:20,000] INFO [Broker id=1] Leader foo-0 with topic id Some(%s) starts at leader epoch 0 from offset 0 with partition epoch 0, high watermark 0, ISR [1,2], adding replicas [] and removing replicas [] . Previous leader None and previous leader epoch was -1.
            [2026-11-29 17:23:20,005] INFO [Broker id=2] Follower foo-0 starts at leader epoch 0 from offset 0 with partition epoch 0 and high watermark 0. Current leader is 1.
            """
                .formatted(OTHER_ID));

    assertHas(
        run(1, BROKEN.directory(), "-p", "foo-0", "--broker-logs", logs),
        "were not used, because topics.txt:1 is about a topic with another id");
  }

  @ParameterizedTest
  @ValueSource(strings = {"> ", ">> ", "> > ", "topics.txt:", "kafka-1  | "})
  void aQuotedDescriptionGivesTheSameAnswer(String prefix) throws IOException {
    String text = description("foo", idOf("foo"), "1,2,3").replace("Leader: 1", "Leader: 2");
    String plain = run(1, BROKEN.directory(), "-p", "foo-0", "--config", file(text));
    String quoted =
        "\uFEFF"
            + text.replaceAll("(?m)^", prefix)
                .replace("\n", "\r\n")
                .replace("Leader", "\033[1mLeader\033[m");

    assertEquals(plain, run(1, BROKEN.directory(), "-p", "foo-0", "--config", file(quoted)));
  }
}
