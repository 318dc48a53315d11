package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.Reports;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.RemedyScript;
import org.logdiff.cli.compare.script.Script;
import org.logdiff.cli.compare.script.ScriptFile;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.ModelCluster.Answer;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.samples.Effort;

/** The script that writes tombstones, against a model cluster. */
@Tag(Effort.SLOW)
class RemedyScriptTest {

  @TempDir Path directory;
  private final ModelCluster cluster = new ModelCluster();

  private final TestConsole screen = new TestConsole();
  private Host tools;

  @BeforeEach
  void createTopic() throws Exception {
    cluster.topic("foo");
    tools = new Host(directory, cluster);
  }

  @Test
  void itBacksUpBeforeAndComparesAfterwards() throws Exception {
    prepare(keys("user-17"));
    cluster.refusedOnce.put("logdiff collect", Answer.failed("disk full"));
    run().ends(1, "the backup is not complete");
    assertEquals(List.of(), deleted());
    cluster.refusals.put("logdiff compare", Answer.failed("INCONSISTENT"));
    run().ends(1, "Fetching all replicas", "1 deletion written", "comparison is not clean");
    cluster.refusals.clear();
    run().ends(0, "Comparing foo-0");
  }

  @Test
  void aScriptThatWritesNothingOffersNoWayBack() throws Exception {
    prepare(keys("user-17"));
    cluster.lostDeletions.clear();
    run().ends(0, "that no replica has any more").never("To undo");
    assertEquals(List.of(), deleted());
  }

  /** Each byte and each character up to U+00FF: alone, and at the start, middle and end. */
  private static List<Bytes> keysOfAllBytes() {
    Set<Bytes> keys =
        new LinkedHashSet<>(
            keys(
                "",
                "NULL",
                "$(x) `y`",
                Script.END,
                Listing.KEYS.head(),
                "# a",
                "\\x5C",
                "1",
                "1.0",
                "01"));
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
        Files.readAllLines(tools.file("script.keys")).stream()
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
    run().ends(1, "user-17 was written at offset 5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Describe", "DescribeConfigs", "Read", "Write"})
  void aMissingAclIsNamed(String operation) throws Exception {
    prepare(keys("user-17"));
    cluster.denied.add(AclOperation.fromString(operation.replace("Configs", "_configs")) + " foo");
    run().ends(1, operation + " on topic foo");
    assertEquals(List.of(), deleted());
  }

  @Test
  void aWriteThatCameBetweenEndsUpAsTheLastRecord() throws Exception {
    prepare(keys("user-17"));
    cluster.leaders.beforeSend.add(
        () -> cluster.leaders.produce("foo", Bytes.ofUtf8("user-17").toArray(), "new"));
    run().ends(0, "a producer wrote user-17 at offset 4, between the check and the write");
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
    cluster.refusals.put("^describe", Answer.failed("TimeoutException: Timed out"));
    run().ends(1, "Timed out");
    assertEquals(List.of(), deleted());
    tools.run("script", "").ends(2, "usage");
  }

  @Test
  void keysOfAnotherPartitionerGoToTheirOwnPartition() throws Exception {
    List<Bytes> keys = IntStream.range(0, 20).mapToObj(i -> Bytes.ofUtf8("key-" + i)).toList();
    prepare(keys);
    cluster.topic("foo").partitions = 3;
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

  private static List<Bytes> keys(String... keys) {
    return Stream.of(keys).map(Bytes::ofUtf8).toList();
  }

  private Host.Run run() throws Exception {
    return tools.run("script", "", Host.SERVER);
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

  @Test
  void itWritesAndReadsBackWithTheClientsProperties() throws Exception {
    prepare(keys("user-17"));
    String properties =
        Files.writeString(tools.file("my client.properties"), "client.id=mine").toString();

    tools.run("script", "", Host.SERVER, properties).ends(0, "1 deletion written to foo-0");

    assertEquals(List.of("user-17"), deleted());
    assertEquals("connect {client.id=mine}", cluster.calls.getFirst());
    assertTrue(
        cluster.calls.stream()
            .filter(call -> call.startsWith("logdiff"))
            .allMatch(call -> call.contains(properties)));
    assertTrue(
        Files.readString(tools.folder().resolve("repair.log"))
            .contains("change: foo-0: writes 0 values and 1 tombstone"));
  }

  static Stream<Arguments> differences() {
    return Stream.<Map.Entry<String, Consumer<ModelCluster>>>of(
            Map.entry("is of cluster other", cluster -> cluster.id = "other"),
            Map.entry("the id of topic foo is other", cluster -> cluster.topic("foo").id = "other"),
            Map.entry("has no topic foo", cluster -> cluster.topics.clear()),
            Map.entry("broker 2 is not in the ISR", cluster -> cluster.topic("foo").isr.remove(2)),
            Map.entry(
                "is being reassigned",
                cluster ->
                    cluster.shown =
                        was -> new PartitionState(1, was.replicas(), was.isr(), List.of(), true)),
            Map.entry(
                "cannot be read",
                cluster -> cluster.refusals.put("^leaders", Answer.failed("cannot be read"))))
        .map(each -> Arguments.of(each.getKey(), each.getValue()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("differences")
  void nothingIsWrittenUnlessAllIsAsItWas(String reason, Consumer<ModelCluster> event)
      throws Exception {
    prepare(keys("user-17"));
    event.accept(cluster);

    run().ends(1, reason);

    assertEquals(List.of(), deleted());
  }

  @Test
  void aKeyWhoseLineIsTakenOutStays() throws Exception {
    prepare(keys("stays", "goes"));
    Files.writeString(
        tools.file("script"),
        Files.readString(tools.file("script")).replaceFirst("foo\t.*stays.*\n", ""));

    run().ends(0);

    assertEquals(List.of("goes"), deleted());
  }

  @Test
  void manyKeysAreInAFileThatMustBelongToTheScript() throws Exception {
    prepare(keysOfAllBytes());
    Path keys = tools.file("script.keys");
    assertTrue(Files.readAllLines(tools.file("script")).size() < 150);
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(keys)));
    List<String> lines = Files.readAllLines(keys);

    Files.write(keys, lines.subList(0, lines.size() - 2));
    run().ends(1, "script.keys was cut short");
    Files.delete(keys);
    run().ends(1, "script.keys, which is not here");
    prepare(keysOfAllBytes());
    Files.write(keys, lines);
    run().ends(1, "belongs to another script");

    assertEquals(List.of(), cluster.calls);
  }

  private void prepare(List<Bytes> keys) throws Exception {
    prepare("foo", 0, keys);
  }

  private void prepare(String topic, long notListed, List<Bytes> keys) throws Exception {
    cluster.lostDeletions.clear();
    cluster.lostDeletions.addAll(keys);
    long endOffset = 2L * keys.size() + 2;
    cluster.leaders.skipTo(topic, endOffset);
    List<Finding> findings =
        keys.stream()
            .map(key -> Reports.finding(FindingKind.LOST_TOMBSTONE, key).withCauses(List.of()))
            .toList();
    ScriptFile.write(
        "--remedy-script",
        tools.file("script").toString(),
        screen.console,
        () ->
            RemedyScript.of(
                Comparison.resultOf(
                    EvidenceView.shared(),
                    Reports.of(Compared.of(topic, endOffset, notListed, findings))),
                Compared.origin(Optional.empty())));
  }
}
