package org.logdiff.cli.remedy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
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
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.tools.LineMessageReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.Reports;
import org.logdiff.cli.json.RunJson;
import org.logdiff.cli.json.ToolJson;
import org.logdiff.format.Bytes;

/** The script, run by a shell; what it gives Kafka's console producer, read by Kafka's own code. */
class RemedyScriptTest {
  private static final String SERVER = "localhost:9092";

  @TempDir Path directory;

  @Test
  void theConsoleProducerMakesTombstonesOfTheKeys() throws Exception {
    List<String> keys =
        List.of("user-17", "", " ", "a|b", "ends|", "NULL", "it's", "$(x) `y` \\ \"", "sch\u00f6n");
    Run run = run(script(0, bytes(keys)), 1);
    assertEquals(0, run.status(), run.errors());
    List<ProducerRecord<byte[], byte[]>> records = records(run);
    assertEquals(
        keys, records.stream().map(r -> new String(r.key(), StandardCharsets.UTF_8)).toList());
    records.forEach(record -> assertNull(record.value()));
    records.forEach(record -> assertEquals("foo", record.topic()));
  }

  @Test
  void anyTextIsReadBackAsItWas() throws Exception {
    Random random = new Random(20261201);
    String letters = "|<>1N UL'\"\\$`a\u00e9\u4e2d#-";
    Set<String> keys = new LinkedHashSet<>();
    for (int i = 0; i < 300; i++) {
      StringBuilder key = new StringBuilder();
      for (int length = random.nextInt(6); length > 0; length--) {
        key.append(letters.charAt(random.nextInt(letters.length())));
      }
      keys.add(key.toString());
    }
    keys.addAll(List.of("<1>", "<2>", "|", "NULL", "NULL1", "END_OF_KEYS"));
    Run run = run(script(0, bytes(List.copyOf(keys))), 1);
    assertEquals(0, run.status(), run.errors());
    assertEquals(
        List.copyOf(keys),
        records(run).stream().map(r -> new String(r.key(), StandardCharsets.UTF_8)).toList());
  }

  /** Its records are for the coordinators alone. */
  @Test
  void nothingIsWrittenToATopicOfKafka() throws Exception {
    String script = script("__consumer_offsets-0", List.of(Bytes.ofUtf8("k")));
    assertTrue(script.contains("# There are no deletions to be written again."), script);
    assertTrue(script.endsWith("exit 0\n"), script);
  }

  @Test
  void keysThatAreNoTextAreListedAndNotWritten() throws Exception {
    List<Bytes> binary =
        List.of(
            Bytes.copyOf(new byte[] {(byte) 0xff, 0}),
            Bytes.ofUtf8("a\nb"),
            Bytes.ofUtf8("a\rb"),
            Bytes.ofUtf8("\u001b[31m"),
            Bytes.ofUtf8("\u2028"));
    String script = script(0, binary);
    for (Bytes key : binary) {
      assertTrue(script.contains("#   foo-0 " + Base64.getEncoder().encodeToString(key.toArray())));
    }
    Run run = run(script, 1);
    assertEquals(0, run.status());
    assertFalse(Files.exists(directory.resolve("stdin")));
    assertTrue(run.errors().contains("5 keys of foo cannot be written as text"), run.errors());
  }

  /** The partitioner would send the deletions elsewhere, where they delete nothing. */
  @Test
  void nothingIsWrittenIfTheKeyBelongsElsewhere() throws Exception {
    byte[] key = "user-17".getBytes(StandardCharsets.UTF_8);
    int partition = BuiltInPartitioner.partitionForKey(key, 3);
    String script = script(partition, List.of(Bytes.copyOf(key)));
    assertEquals(0, run(script, 3).status());
    Files.delete(directory.resolve("stdin"));
    int others = 0;
    for (int partitions = partition + 1; partitions < 12; partitions++) {
      boolean isThere = BuiltInPartitioner.partitionForKey(key, partitions) == partition;
      assertEquals(isThere ? 0 : 1, run(script, partitions).status(), partitions + " partitions");
      assertEquals(isThere, Files.deleteIfExists(directory.resolve("stdin")));
      others += isThere ? 0 : 1;
    }
    assertTrue(others > 0);
  }

  @Test
  void keysOfAnotherPartitionerAreNotGivenToTheConsoleProducer() throws Exception {
    List<Bytes> keys = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      keys.add(Bytes.ofUtf8("key-" + i));
    }
    String script = script(5, keys); // by murmur2 they are not all in one of many partitions
    assertTrue(script.contains("another has written them"), script);
    assertFalse(script.contains("kafka-console-producer.sh"));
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
    assertArrayEquals(
        new int[] {1, 2, 4}, KeyPartition.counts(4, 0).stream().mapToInt(n -> n).toArray());
  }

  @Test
  void withoutAServerNothingIsDone() throws Exception {
    Path file = Files.writeString(directory.resolve("remedy.sh"), script(0, bytes(List.of("k"))));
    Process process = new ProcessBuilder("sh", file.toString()).start();
    assertEquals(2, process.waitFor());
  }

  @Test
  void nothingIsWrittenIfTheTopicCannotBeSeen() throws Exception {
    Run run = run(script(0, bytes(List.of("k"))), "echo 'not allowed' >&2; exit 1");
    assertEquals(1, run.status());
    assertTrue(run.errors().contains("The number of partitions of foo could not be read"));
    assertFalse(Files.exists(directory.resolve("stdin")));
  }

  /** Of a cluster that wants to know who its clients are. */
  @Test
  void bothToolsAreGivenTheClientsProperties() throws Exception {
    Path asked = directory.resolve("asked");
    String keepAndSay = "printf '%s\\n' \"$@\" > '" + asked + "'; printf 'PartitionCount: 1\\n'";
    Run run = run(script(0, bytes(List.of("k"))), keepAndSay, "my client.properties");
    assertEquals(0, run.status(), run.errors());
    assertEquals(
        List.of(
            "--bootstrap-server",
            SERVER,
            "--command-config",
            "my client.properties",
            "--describe",
            "--topic",
            "foo"),
        Files.readAllLines(asked));
    assertEquals(
        List.of("--producer.config", "my client.properties"), run.arguments().subList(2, 4));
  }

  @Test
  void withoutLostTombstonesTheScriptDoesNothing() throws Exception {
    StringWriter script = new StringWriter();
    renderer()
        .render(
            Reports.of(
                Reports.partition(
                    "foo-0",
                    Verdict.INCONSISTENT,
                    Reports.finding(FindingKind.LOST_ABORT_MARKER, Bytes.ofUtf8("K")))),
            script);
    assertTrue(script.toString().contains("kafka1 and kafka3 are correct"));
    assertTrue(script.toString().contains("There are no deletions to be written again."));
    assertEquals(0, run(script.toString(), 1).status());
    assertFalse(Files.exists(directory.resolve("stdin")));
  }

  @Test
  void commentsSayWhatElseThereIsToDo() throws Exception {
    String script = script(0, bytes(List.of("k")));
    for (String part :
        List.of(
            "# kafka1 and kafka3 are correct",
            "#     kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics"
                + " --entity-name foo --add-config min.compaction.lag.ms=99999999999999",
            "# Rebuild kafka2 from kafka1 or kafka3:",
            "# Risk: ")) {
      assertTrue(script.contains(part), script);
    }
    assertTrue(
        script
            .lines()
            .filter(line -> line.startsWith("# "))
            .allMatch(line -> line.length() <= 78 || line.startsWith("#     ")));
  }

  private static List<Bytes> bytes(List<String> keys) {
    return keys.stream().map(Bytes::ofUtf8).toList();
  }

  private static RemedyScript renderer() {
    return new RemedyScript(
        ToolJson.of("1.0", null, List.of()), new RunJson("a", "b", "c", null, "17", "Linux"));
  }

  private static String script(int partition, List<Bytes> keys) throws IOException {
    return script("foo-" + partition, keys);
  }

  private static String script(String partition, List<Bytes> keys) throws IOException {
    StringWriter script = new StringWriter();
    renderer()
        .render(
            Reports.of(
                Reports.partition(
                    partition,
                    Verdict.INCONSISTENT,
                    keys.stream()
                        .map(key -> Reports.finding(FindingKind.LOST_TOMBSTONE, key))
                        .toArray(Finding[]::new))),
            script);
    return script.toString();
  }

  /** What came of a script. */
  private record Run(int status, String errors, List<String> arguments, byte[] input) {}

  private Run run(String script, int partitions) throws Exception {
    return run(
        script,
        "printf 'Topic: foo\\tTopicId: x\\tPartitionCount: %d\\tReplicationFactor: 3\\n'"
            .formatted(partitions));
  }

  /** With tools in the place of Kafka's that keep what they are given. */
  private Run run(String script, String topicsTool, String... clientProperties) throws Exception {
    Path bin = Files.createDirectories(directory.resolve("bin"));
    tool(bin.resolve("kafka-topics.sh"), topicsTool);
    tool(
        bin.resolve("kafka-console-producer.sh"),
        "printf '%s\\n' \"$@\" > '" + directory + "/arguments'; cat > '" + directory + "/stdin'");
    Path file = Files.writeString(directory.resolve("remedy.sh"), script);
    List<String> command = new ArrayList<>(List.of("sh", file.toString(), SERVER));
    command.addAll(List.of(clientProperties));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("PATH", bin + ":" + System.getenv("PATH"));
    builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    Process process = builder.start();
    String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    int status = process.waitFor();
    Path arguments = directory.resolve("arguments");
    Path input = directory.resolve("stdin");
    return new Run(
        status,
        errors,
        Files.exists(arguments) ? Files.readAllLines(arguments) : List.of(),
        Files.exists(input) ? Files.readAllBytes(input) : new byte[0]);
  }

  /**
   * Another process writes it: were it open here, a process that a test beside this one starts
   * could still hold it open when it is run, which is refused then ("Text file busy").
   */
  private static void tool(Path file, String command) throws Exception {
    Process writer =
        new ProcessBuilder(
                "sh",
                "-c",
                "printf '#!/bin/sh\\n%s\\n' \"$1\" > \"$0\" && chmod +x \"$0\"",
                file.toString(),
                command)
            .inheritIO()
            .start();
    assertEquals(0, writer.waitFor());
  }

  /** By Kafka's own reading of the arguments and of the lines. */
  private static List<ProducerRecord<byte[], byte[]>> records(Run run) throws Exception {
    Object options =
        accessible(
                Class.forName("org.apache.kafka.tools.ConsoleProducer$ConsoleProducerOptions")
                    .getDeclaredConstructor(String[].class))
            .newInstance((Object) run.arguments().toArray(String[]::new));
    Map<?, ?> given = (Map<?, ?>) method(options, "readerProps").invoke(options);
    Map<String, Object> properties = new HashMap<>();
    given.forEach((name, value) -> properties.put((String) name, value));
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    try (LineMessageReader reader = new LineMessageReader()) {
      reader.configure(properties);
      Iterator<ProducerRecord<byte[], byte[]>> read =
          reader.readRecords(new ByteArrayInputStream(run.input()));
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
