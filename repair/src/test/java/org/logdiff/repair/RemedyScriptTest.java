package org.logdiff.cli.compare.script;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.command.key.Partitioner;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.Reports;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.compare.script.ModelCluster.Answer;
import org.logdiff.cli.writer.Escaped;
import org.logdiff.cli.writer.Message;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/** The script that writes tombstones, against a model cluster. */
@Tag(Effort.SLOW)
class RemedyScriptTest {

  private static final long COMPARED = 3;

  @TempDir Path directory;
  private final ModelCluster cluster = new ModelCluster();

  private final TestConsole screen = new TestConsole();
  private StandIns tools;

  @BeforeEach
  void writeFiveRecords() throws Exception {
    cluster.topic("foo");
    for (int i = 0; i < 5; i++) {
      cluster.leaders.produce("foo", Bytes.ofUtf8("load-" + i).toArray(), "value");
    }
    tools = new StandIns(directory, cluster);
    tools.environment.put("LOGDIFF", "none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.4.0", "3.9.1", "3.2.3"})
  void itWritesAndReadsBack(String release) throws Exception {
    cluster.version = release;
    prepare(keys("user-17"));
    String properties = Files.writeString(tools.file("my client.properties"), "").toString();
    tools.run("script", "", StandIns.SERVER, properties).ends(0, "1 deletion written to foo-0");
    assertEquals(List.of("user-17"), deleted());

    assertTrue(
        cluster.calls.stream()
            .skip(1)
            .allMatch(call -> call.contains(" " + properties) || call.endsWith("KeyWriter")));
  }

  @Test
  void itBacksUpBeforeAndComparesAfterwards() throws Exception {
    tools.environment.remove("LOGDIFF");
    prepare(keys("user-17"));
    run().ends(1, "the writer has failed");
    assertEquals(List.of(), deleted());
    cluster.logdiff = RemedyScriptTest::releaseAll;
    cluster.refusals.put("logdiff compare", Answer.failed("INCONSISTENT"));
    run().ends(1, "Fetching all replicas", "1 deletion written", "comparison is not clean");
    cluster.refusals.clear();
    run().ends(0, "Comparing the replicas");
  }

  /** Stands for the gate, which {@link MistakesTest} runs. */
  private static Answer releaseAll(List<String> arguments) {
    for (String word : arguments) {
      if (word.startsWith("--work=")) {
        Path work = Path.of(word.substring("--work=".length()));
        assertDoesNotThrow(() -> Files.copy(work.resolve("rows"), work.resolve("released")));
      }
    }
    return Answer.of("");
  }

  /** Each byte and each character up to U+00FF: alone, and at the start, middle and end. */
  private static List<Bytes> keysOfAllBytes() {
    Set<Bytes> keys =
        new LinkedHashSet<>(keys("", "NULL", "$(x) `y`", "END-OF:ROWS", "\\x5C", "1", "1.0", "01"));
    keys.addAll(keys("\\u0041", "\u4e2d", "\ud83d\ude00", "long".repeat(3000)));
    for (int value = 0; value < 256; value++) {
      for (String form : List.of("%c", "%cz", "a%cz", "a%c")) {
        String key = form.replace("%c", Character.toString(value));
        keys.add(Bytes.copyOf(key.getBytes(StandardCharsets.ISO_8859_1)));
        keys.add(Bytes.ofUtf8(key));
      }
    }
    return List.copyOf(keys);
  }

  @Test
  void theScreenSaysHowManyKeysAreLeftOut() throws Exception {
    prepare(keys("user-17", "\1", "\2"));
    assertEquals("", screen.err());
    prepare("__consumer_offsets", 0, keys("a", "b"));
    assertEquals(
        "logdiff: --remedy-script: the script leaves out 2 of 2 keys, because only Kafka itself may write to that topic. See its comments.\n",
        screen.err());
  }

  @Test
  void noKeyEntersAScriptOnTheDiagnosisOfAnother() {
    FurtherKeys unchecked =
        new FurtherKeys(List.of(new FurtherKeys.Member(Bytes.ofUtf8("b"), 1, () -> "b", null)));
    Finding example =
        Reports.finding(FindingKind.LOST_TOMBSTONE, Bytes.ofUtf8("a")).withCauses(List.of());
    List<Finding> loss = List.of(example.withDetail(example.detail().with(unchecked)));
    Assessment partition =
        Comparison.resultOf(
                EvidenceView.shared(), Reports.of(Compared.of("foo", COMPARED, 0, loss)))
            .partition("foo-0")
            .assessment();
    assertThrows(IllegalStateException.class, () -> new Tombstones().add(partition, loss));
  }

  @Test
  void eachKeyIsDeleted() throws Exception {
    List<Bytes> keys = keysOfAllBytes();
    prepare(keys);
    run().ends(0, keys.size() + " deletions written to foo-0 and read back");
    assertEquals(Set.copyOf(escaped(keys)), Set.copyOf(deleted()));
  }

  @Test
  void aNewValueOfAnyKeyIsSeen() throws Exception {
    List<Bytes> keys = keysOfAllBytes();
    prepare(keys);
    keys.forEach(key -> cluster.leaders.produce("foo", key.toArray(), "new"));
    String said = run().ends(1, "No tombstone was written").said();
    assertEquals(List.of(), deleted());
    assertEquals(
        Files.readAllLines(tools.file("script")).stream()
            .filter(row -> row.startsWith("foo\t"))
            .count(),
        said.split(" was written at offset ", -1).length - 1);
  }

  @Test
  void anotherKeyCannotPassForRecords() throws Exception {
    prepare(keys("user-17"));
    cluster.leaders.produce(
        "foo", Bytes.ofUtf8("x\nPartition:0\tOffset:99\t\0\nOffset:99").toArray(), "Offset:99");
    cluster.leaders.produce("foo", Bytes.ofUtf8("user-17").toArray(), "new");
    run().ends(1, "user-17 was written at offset 6");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "--version # 4\\.4\\.0 # 3.1.2 # older than Kafka 3.2",
        "--version # 4\\.4\\.0 # 7.1.4-ccs # older than Kafka 3.2",
        "--version # 4\\.4\\.0 # unknown # does not tell a version",
        "kafka-cluster # ID:.* # ID: other # is of cluster other",
        "kafka-topics # TopicId: \\S+ # TopicId: other # the id of topic foo is other",
        "kafka-topics # Topic: foo # Topic: f-o # has no topic foo",
        "kafka-topics # Isr: \\S+ # Isr: 1,3 # broker 2 is not in the ISR",
        "kafka-topics # Elr: # Adding Replicas: # is being reassigned"
      })
  void nothingIsWrittenUnlessAllIsAsItWas(String call, String pattern, String other, String reason)
      throws Exception {
    prepare(keys("user-17"));
    cluster.edit(call, pattern, other);
    run().ends(1, reason);
    assertEquals(List.of(), deleted());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Describe", "DescribeConfigs", "Read", "Write"})
  void aMissingAclIsNamed(String operation) throws Exception {
    prepare(keys("user-17"));
    cluster.denied.add(operation + " foo");
    run().ends(1, operation + " on topic foo");
    assertEquals(List.of(), deleted());
  }

  @Test
  void nothingIsWrittenAfterTheCheckHasFailed() throws Exception {
    prepare(keys("user-17"));
    cluster.refusals.put("new-values", new Answer(137, "", "Killed\n"));
    run().ends(1, "Killed", "the writer has failed");
    assertEquals(List.of(), deleted());
  }

  @Test
  void aWriteThatCameBetweenEndsUpAsTheLastRecord() throws Exception {
    prepare(keys("user-17"));
    cluster.leaders.beforeSend.add(
        () -> cluster.leaders.produce("foo", Bytes.ofUtf8("user-17").toArray(), "new"));
    run().ends(0, "a producer wrote user-17 at offset 5, between the check and the write");
    assertEquals("new", cluster.leaders.store("foo").get("user-17"));
  }

  @Test
  void theNextRunFinishesAnInterruptedWriteBeforeItRefuses() throws Exception {
    prepare(keys("user-17"));
    cluster.leaders.beforeSend.add(
        () -> cluster.leaders.produce("foo", Bytes.ofUtf8("user-17").toArray(), "new"));
    cluster.leaders.beforeSend.add(() -> {
      throw new KafkaException("the connection is lost");
    });
    run().ends(1, "A write is not finished");
    run().ends(1, "is written again", "were written since").never("is not finished");
    assertEquals("new", cluster.leaders.store("foo").get("user-17"));
  }

  @Test
  void nothingIsWrittenIfTheTopicCannotBeSeen() throws Exception {
    prepare(keys("user-17"));
    cluster.refusals.put("kafka-topics", Answer.failed("TimeoutException: Timed out"));
    run().ends(1, "Timed out");
    assertEquals(List.of(), deleted());
    tools.run("script", "").ends(2, "usage");
  }

  /**
   * The writer that starts here is the script's own jar. It ends at the settings, before it
   * connects.
   */
  @Test
  void ifKafkasJavaCannotRunTheWriterThenLogdiffsJavaDoes() throws Exception {
    prepare(keys("user-17"));
    cluster.refusals.put("kafka-run-class", Answer.failed("UnsupportedClassVersionError"));
    Path settings = Files.writeString(tools.file("client.properties"), "security.protocol=unknown");
    tools
        .run("script", "", StandIns.SERVER, settings.toString())
        .ends(1, "The writer has stopped", "security.protocol");
    Path script = tools.file("script");
    Files.writeString(
        script,
        Files.readString(script).replaceFirst("(?m)^LOGDIFF_JAVA=.*", "LOGDIFF_JAVA=absent"));
    run().ends(1, "UnsupportedClassVersionError", "Java 17 or later");
  }

  @Test
  void aDotInATopicIsNoWildcard() throws Exception {
    prepare("f.o", 0, keys("user-17"));
    run().ends(1, "has no topic f.o");
    assertTrue(cluster.calls.get(2).endsWith("--topic f[.]o"));
  }

  @Test
  void keysOfAnotherPartitionerGoToTheirOwnPartition() throws Exception {
    List<Bytes> keys = IntStream.range(0, 20).mapToObj(i -> Bytes.ofUtf8("key-" + i)).toList();
    prepare(keys);
    cluster.edit("kafka-topics", "PartitionCount: 1", "PartitionCount: 3");
    run().ends(0, "20 deletions written to foo-0");
  }

  @Test
  void itSaysWhatElseItLeavesOut() throws Exception {
    prepare("__consumer_offsets", 0, keys("k"));
    run().ends(1, "only Kafka itself may write");
    assertEquals(List.of(), cluster.calls);
    prepare("foo", 5, keys("user-17"));
    run().ends(1, "the heap had no room", "1 deletion written");
  }

  @Test
  void hashesAreThoseOfKafka() {
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      byte[] key = new byte[random.nextInt(20)];
      random.nextBytes(key);
      int partitions = 1 + random.nextInt(1000);
      assertEquals(
          BuiltInPartitioner.partitionForKey(key, partitions),
          Partitioner.JAVA.partitionOf(Bytes.copyOf(key), partitions));
    }
  }

  private static List<Bytes> keys(String... keys) {
    return Stream.of(keys).map(Bytes::ofUtf8).toList();
  }

  private StandIns.Run run() throws Exception {
    return tools.run("script", "", StandIns.SERVER);
  }

  private static List<String> escaped(List<Bytes> keys) {
    return keys.stream().map(key -> Escaped.of(key.toArray())).toList();
  }

  private List<String> deleted() {
    return cluster.leaders.sent.stream()
        .filter(each -> each.value() == null)
        .map(Message::key)
        .toList();
  }

  private void prepare(List<Bytes> keys) throws Exception {
    prepare("foo", 0, keys);
  }

  private void prepare(String topic, long notListed, List<Bytes> keys) throws Exception {
    List<Finding> findings =
        keys.stream()
            .map(key -> Reports.finding(FindingKind.LOST_TOMBSTONE, key).withCauses(List.of()))
            .toList();
    ScriptFile.write(
        "--remedy-script",
        tools.file("script").toString(),
        screen.console,
        script ->
            new RemedyScript(Compared.TOOL, Compared.RUN, Optional.empty())
                .render(
                    Comparison.resultOf(
                        EvidenceView.shared(),
                        Reports.of(Compared.of(topic, COMPARED, notListed, findings))),
                    script));
  }
}
