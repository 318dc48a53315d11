package org.logdiff.cli.remedy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.tools.LineMessageReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.Reports;
import org.logdiff.cli.remedy.ReplayedTools.Run;
import org.logdiff.format.Bytes;

/** The script against recorded tools; what it gives the console producer, read by Kafka's code. */
class RemedyScriptTest {
  private static final String SERVER = ReplayedTools.SERVER;
  private static final String CONSUMER = "kafka-console-consumer.sh";
  private static final String TOPICS = "kafka-topics.sh";

  @TempDir Path directory;
  private ReplayedTools tools;

  /** The leader's end at the check. The replicas were compared two offsets before. */
  private long end;

  @ParameterizedTest
  @ValueSource(strings = {"4.4.0", "3.9.1"})
  void itWritesAndReadsBack(String release) throws Exception {
    prepare(release, "foo-0", 0, keys("user-17"));
    Files.writeString(tools.file("my client.properties"), "");
    Run run = tools.run("", SERVER, "my client.properties");
    assertEquals(List.of("produce"), run.ends(0, "1 deletion written to foo-0").changes());
    assertTrue(
        tools.lines("calls").stream()
            .skip(1)
            .allMatch(call -> call.contains("config my client.properties")));
  }

  @Test
  void theConsoleProducerMakesTombstonesOfAnyText() throws Exception {
    Random random = new Random(20261201);
    String letters = "|<>1N UL'\"\\$`a\u00e9\u4e2d#-";
    Set<String> keys = new LinkedHashSet<>(List.of("", " ", "NULL", "$(x) `y`", "END-OF:ROWS"));
    for (int i = 0; i < 300; i++) {
      StringBuilder key = new StringBuilder();
      for (int length = random.nextInt(6); length > 0; length--) {
        key.append(letters.charAt(random.nextInt(letters.length())));
      }
      keys.add(key.toString());
    }
    prepare(keys(keys.toArray(String[]::new)));
    // The recorded log has none of these tombstones.
    tools.run("", SERVER).ends(1, "no tombstone of NULL was read back");
    List<ProducerRecord<byte[], byte[]>> records = records();
    assertEquals(
        List.copyOf(keys),
        records.stream().map(r -> new String(r.key(), StandardCharsets.UTF_8)).toList());
    records.forEach(record -> assertNull(record.value()));
    records.forEach(record -> assertEquals("foo", record.topic()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "version # 4\\.4\\.0 # 3.1.2 # older than Kafka 3.2",
        "version # 4\\.4\\.0 # 7.1.4-ccs # older than Kafka 3.2",
        "version # 4\\.4\\.0 # unknown # does not tell a version",
        "kafka-cluster.sh # ID:.* # ID: other # is of cluster other",
        "kafka-topics.sh # TopicId: \\S+ # TopicId: other # the id of topic foo is other",
        "kafka-topics.sh # Topic: foo # Topic: f-o # has no topic foo",
        "kafka-topics.sh # Isr: \\S+ # Isr: 1,3 # broker 2 is not in the ISR",
        "kafka-topics.sh # Elr: # Adding Replicas: # is being reassigned",
        "kafka-get-offsets.sh # :\\d+\\n # :1 # ends at offset 1",
        "kafka-get-offsets.sh # foo:0 # foo:1 # does not tell where foo-0 ends",
        "kafka-console-consumer.sh # Offset:.* # '' # could not be read up to",
        "kafka-console-consumer.sh # load-\\S+ # user-17 # user-17 was written at offset"
      })
  void nothingIsWrittenUnlessAllIsAsItWas(String tool, String pattern, String other, String reason)
      throws Exception {
    prepare(keys("user-17"));
    tools.edit(tool, 0, text -> text.replaceAll(pattern, other));
    assertEquals(List.of(), tools.run("", SERVER).ends(1, reason).changes());
  }

  @Test
  void aKeyThatIsNotAsciiIsKnownAgain() throws Exception {
    prepare(keys("sch\u00f6n"));
    tools.edit(CONSUMER, 0, text -> text.replaceAll("load-\\S+", "sch\\\\xC3\\\\xB6n"));
    assertEquals(List.of(), tools.run("", SERVER).ends(1, "sch\u00f6n was written").changes());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void unreadOffsetsAreMarkersOnlyIfThereAreProducersForThem(int producers) throws Exception {
    prepare(keys("user-17"));
    tools.edit(
        CONSUMER, 0, text -> text.contains("null-") ? text : "Offset:" + (end - 3) + "\tk\tv\n");
    tools.complain(CONSUMER, "org.apache.kafka.common.errors.TimeoutException\n");
    tools.edit(
        "kafka-transactions.sh",
        0,
        none -> "7 0 -1 5 1 None\n" + "8 3 2 0 1 None\n".repeat(producers));
    tools.run("", SERVER).ends(2 - producers, producers == 1 ? "could not be read" : "read back");
  }

  @Test
  void aWriteThatCameBetweenIsReportedAndSaved() throws Exception {
    prepare(keys("user-17"));
    tools.edit(CONSUMER, 1, text -> "Offset:" + end + "\tuser-17\tnew\n" + text);
    tools.run("", SERVER).ends(1, "deleted that value");
    assertEquals(List.of("foo-0\t" + end + "\tuser-17\tnew"), tools.lines("script.overwritten"));
  }

  @Test
  void nothingIsWrittenIfTheTopicCannotBeSeen() throws Exception {
    prepare(keys("user-17"));
    tools.fail(TOPICS, 0);
    assertEquals(List.of(), tools.run("", SERVER).ends(1, "Timed out").changes());
    tools.run("").ends(2, "usage");
  }

  @Test
  void aDotInATopicIsNoWildcard() throws Exception {
    prepare("4.4.0", "f.o-0", 0, keys("user-17"));
    tools.run("", SERVER).ends(1, "has no topic f.o");
    assertTrue(tools.lines("calls").get(2).endsWith("--topic f[.]o"));
  }

  /** Elsewhere a tombstone would delete nothing, or a good value. */
  @Test
  void keysOfAnotherPartitionerAreLeftOut() throws Exception {
    List<String> keys = IntStream.range(0, 20).mapToObj(i -> "key-" + i).toList();
    prepare(keys(keys.toArray(String[]::new)));
    tools.edit(TOPICS, 0, text -> text.replace("PartitionCount: 1", "PartitionCount: 3"));
    List<String> own =
        keys.stream()
            .filter(
                k -> BuiltInPartitioner.partitionForKey(k.getBytes(StandardCharsets.UTF_8), 3) == 0)
            .toList();
    tools.run("", SERVER).ends(1, "Left out: " + (20 - own.size()) + " keys of foo-0");
    assertEquals(
        own, records().stream().map(r -> new String(r.key(), StandardCharsets.UTF_8)).toList());
  }

  @Test
  void itSaysWhatElseItLeavesOut() throws Exception {
    prepare("4.4.0", "foo-0", 5, keys("user-17"));
    tools.run("", SERVER).ends(1, "beyond --max-keys").ends(1, "1 deletion written");
    prepare("4.4.0", "__consumer_offsets-0", 0, keys("k"));
    tools.run("", SERVER).ends(1, "only Kafka itself may write");
    assertEquals(List.of(), tools.lines("calls"));

    List<Bytes> binary = new ArrayList<>(keys("a\nb", "a\tb", "\u001b[31m", "\u2028"));
    binary.add(Bytes.copyOf(new byte[] {(byte) 0xff, 0}));
    prepare(binary);
    tools.run("", SERVER).ends(1, "5 keys of foo-0 that the console producer cannot write");
    for (Bytes key : binary) {
      String line = "#   foo-0 " + Base64.getEncoder().encodeToString(key.toArray());
      assertTrue(tools.lines("script").contains(line), line);
    }
  }

  @Test
  void hashesAreThoseOfKafka() {
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      byte[] key = new byte[random.nextInt(20)];
      random.nextBytes(key);
      int partitions = 1 + random.nextInt(1000);
      assertEquals(
          BuiltInPartitioner.partitionForKey(key, partitions), KeyPartition.hash(key) % partitions);
    }
  }

  private static List<Bytes> keys(String... keys) {
    return Stream.of(keys).map(Bytes::ofUtf8).toList();
  }

  private void prepare(List<Bytes> keys) throws Exception {
    prepare("4.4.0", "foo-0", 0, keys);
  }

  private void prepare(String release, String partition, long notListed, List<Bytes> keys)
      throws Exception {
    tools = new ReplayedTools(directory, "remedy-" + release);
    end = Long.parseLong(tools.recorded("> foo:0:(\\d+)"));
    List<Finding> findings =
        keys.stream()
            .map(key -> Reports.finding(FindingKind.LOST_TOMBSTONE, key).with(List.of()))
            .toList();
    StringWriter script = new StringWriter();
    new RemedyScript(ReplayedTools.TOOL, ReplayedTools.RUN)
        .render(Reports.of(tools.compared(partition, end - 2, notListed, findings)), script);
    Files.writeString(tools.file("script"), script.toString());
  }

  /** By Kafka's own reading of the arguments and of the lines. */
  private List<ProducerRecord<byte[], byte[]>> records() throws Exception {
    Object options =
        accessible(
                Class.forName("org.apache.kafka.tools.ConsoleProducer$ConsoleProducerOptions")
                    .getDeclaredConstructor(String[].class))
            .newInstance((Object) tools.lines("producer-arguments").toArray(String[]::new));
    Map<?, ?> given = (Map<?, ?>) method(options, "readerProps").invoke(options);
    Map<String, Object> properties = new HashMap<>();
    given.forEach((name, value) -> properties.put((String) name, value));
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    try (LineMessageReader reader = new LineMessageReader()) {
      reader.configure(properties);
      Iterator<ProducerRecord<byte[], byte[]>> read =
          reader.readRecords(new ByteArrayInputStream(Files.readAllBytes(tools.file("produced"))));
      read.forEachRemaining(records::add);
    }
    assertEquals(true, method(options, "sync").invoke(options));
    Properties producer = (Properties) method(options, "producerProps").invoke(options);
    assertEquals(SERVER, producer.getProperty("bootstrap.servers"));
    return records;
  }

  private static Method method(Object of, String name) throws NoSuchMethodException {
    return accessible(of.getClass().getDeclaredMethod(name));
  }

  /** The options' class is not public. */
  private static <T extends AccessibleObject> T accessible(T member) {
    member.setAccessible(true);
    return member;
  }
}
