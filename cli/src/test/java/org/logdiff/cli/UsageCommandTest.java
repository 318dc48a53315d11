package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/**
 * The command on a real broker's files, which {@code tools/drill DIR usage-remedies} has captured
 * and then freed. A stray directory there holds the only copy of 20 records, so the exit status is
 * 3.
 */
class UsageCommandTest {
  private static final Path SAMPLE = Path.of("samples", "usage");
  private static final String FIRST = "00000000000000000000";

  @TempDir Path scratch;
  private Path broker;
  private String at;

  @BeforeEach
  void copy() throws IOException {
    broker = scratch.resolve("kafka1");
    at = Files.readString(SAMPLE.resolve("time.txt")).strip();
    FileTime time = FileTime.from(Instant.parse(at).minusSeconds(600));
    for (Path file : files(SAMPLE.resolve("kafka1"))) {
      Path to = broker.resolve(SAMPLE.resolve("kafka1").relativize(file).toString());
      Files.createDirectories(to.getParent());
      Files.setLastModifiedTime(Files.copy(file, to), time);
    }
  }

  @Test
  void namesEachReasonThatTheBrokerWasGiven() throws IOException {
    for (boolean isDeep : List.of(true, false)) {
      JsonNode usage = isDeep ? json("--deep") : json();
      for (String line : Files.readAllLines(SAMPLE.resolve("truth.properties"))) {
        List<String> ids =
            new ArrayList<>(List.of(line.substring(line.indexOf('=') + 1).split(" ", -1)));
        ids.removeIf(id -> !isDeep && id.equals("offset-map-full"));
        assertTrue(
            topic(usage, line.substring(0, line.indexOf('=')))
                .findValuesAsString("id")
                .containsAll(ids),
            line);
      }
    }
  }

  @Test
  void theTimeOfACopyChangesNoReasonAndIsToldOf() throws IOException {
    JsonNode original = json("--deep");
    assertFalse(original.toString().contains("cp -a"));
    for (long hours : List.of(1L, 3L, 24L * 170, 24L * 3650)) {
      for (Path file : files(broker)) {
        Files.setLastModifiedTime(
            file, FileTime.from(Instant.parse(at).plus(Duration.ofHours(hours))));
      }
      JsonNode copy = json("--deep");
      assertEquals(original.get("topics"), copy.get("topics"), hours + " h later");
      assertEquals(original.get("plan"), copy.get("plan"), hours + " h later");
      assertTrue(copy.get("notExamined").toString().contains("cp -a"));
    }
  }

  @Test
  void everyByteIsAccountedFor() throws IOException {
    Files.write(
        Files.createDirectories(broker.resolve("backup/inner")).resolve("old.tar"), new byte[777]);
    Files.write(broker.resolve("clicks-0/notes.txt"), new byte[55]);
    JsonNode usage = json();
    assertEquals(
        files(broker).stream().mapToLong(file -> file.toFile().length()).sum(),
        usage.get("bytes").asLong() + usage.get("preallocatedBytes").asLong());
    assertTrue(usage.get("preallocatedBytes").asLong() > 0);
  }

  @Test
  void theAnswerFitsAScreenAndCleanUsesItsWords() throws IOException {
    TestConsole screen = TestConsole.screen();
    assertEquals(3, Program.run(screen.console, "usage", broker.toString(), "--at", at));
    assertTrue(
        screen.out().lines().count() <= 30
            && screen.out().lines().allMatch(line -> line.length() <= 80),
        screen.out());

    for (String topic : List.of("pinned", "prices", "lagging", "stalled", "quiet")) {
      TestConsole clean = TestConsole.pipe();
      Program.run(
          clean.console,
          "clean",
          broker.toString(),
          "-p",
          topic + "-0",
          "--at",
          at,
          "--config",
          SAMPLE.resolve("server.properties").toString());
      String why = topic(json(), topic).findValue("why").asString();
      assertTrue(clean.out().contains(why), why + " is not in " + clean.out());
    }
  }

  @Test
  void theCostOfDeletingIsSaidInRecords() throws IOException {
    JsonNode relief = action(json(), "delete-records").orElseThrow().findValue("relief");
    assertEquals(3, relief.get("recordsStillKept").asLong());
    assertEquals(relief.get("logStartOffset").asLong(), relief.get("records").asLong());
    assertTrue(relief.get("logStartOffset").asLong() <= 103, "the fresh records begin at 103");
  }

  @Test
  void nothingIsDeletedOrMovedThatExpiresOnlyLater() throws IOException {
    at = Instant.now().plus(Duration.ofDays(8)).toString();
    JsonNode usage =
        json(
            "--make-room",
            "--config",
            "retention.ms="
                + (System.currentTimeMillis()
                    - Instant.parse(Files.readString(SAMPLE.resolve("time.txt")).strip())
                        .minus(Duration.ofDays(1))
                        .toEpochMilli()));
    assertTrue(topic(usage, "events").findValue("dueBytes").asLong() > 0);
    assertEquals(Optional.empty(), action(usage, "delete-records"));
    assertFalse(
        action(usage, "make-room")
            .orElseThrow()
            .findValues("files")
            .toString()
            .contains("events-"));
  }

  @Test
  void aMissingFileOfSettingsIsCalledMissing() {
    String said = run(2, "--config", "absent.properties").err();
    assertTrue(said.contains("--config absent.properties: no such file"), said);
  }

  @Test
  void nothingIsDeletedOrMovedByAnAssumedSetting() throws IOException {
    for (Path file : files(broker.resolve("__cluster_metadata-0"))) {
      Files.delete(file);
    }
    Files.delete(broker.resolve("__cluster_metadata-0"));
    JsonNode usage =
        JsonTree.read(
            run(3, "--json", "-", "--make-room", "--at", "2040-01-01")
                .out()
                .getBytes(StandardCharsets.UTF_8));
    String giving = action(usage, "give-settings").orElseThrow().toString();
    assertTrue(giving.contains("--describe >topic-settings.txt"), giving);
    assertTrue(giving.contains("${SERVER_PROPERTIES:?}"), giving);
    assertFalse(
        usage.findValuesAsString("id").contains("records-not-needed"),
        usage.get("plan").toString());
    assertFalse(
        action(usage, "make-room").orElseThrow().findValues("files").toString().contains(".log\""));
  }

  @Test
  void makingRoomMovesOnlyWhatTheStartDoesNotNeed() throws IOException {
    Files.copy(
        broker.resolve("prices-0/" + FIRST + ".log"),
        broker.resolve("prices-0/" + FIRST + ".log.swap"));
    Files.write(broker.resolve("prices-0/" + FIRST + ".log.cleaned"), new byte[10]);

    String moved =
        action(json("--make-room", "--config", "retention.ms=1"), "make-room")
            .orElseThrow()
            .findValues("files")
            .toString();
    for (String wanted : List.of("java_pid1.hprof", ".log.deleted", "events-0/" + FIRST + ".log")) {
      assertTrue(moved.contains(wanted), wanted + " is not in " + moved);
    }
    Path active =
        files(broker.resolve("events-0")).stream()
            .filter(file -> file.toString().endsWith(".log"))
            .max(Comparator.naturalOrder())
            .orElseThrow();
    for (String kept :
        List.of(
            "-stray",
            "prices-0",
            "clicks-0",
            "traces-0",
            "sessions-0",
            "__cluster_metadata",
            broker.relativize(active).toString())) {
      assertFalse(moved.contains(kept), kept + " is in " + moved);
    }
  }

  @Test
  @Tag(Effort.SLOW)
  void theStartAfterMakingRoomFindsNothingNew() throws IOException {
    String config = "--config=retention.bytes=2000";
    List<String> before = startFindings(config);
    JsonNode step = action(json("--make-room", config), "make-room").orElseThrow();
    for (JsonNode files : step.findValues("files")) {
      for (JsonNode file : files) {
        Files.delete(broker.resolve(file.asString()));
      }
    }
    assertFalse(before.containsAll(startFindings(config)));
    String printf =
        step.findValues("commands").stream()
            .flatMap(JsonNode::valueStream)
            .map(JsonNode::asString)
            .filter(command -> command.startsWith("printf"))
            .findFirst()
            .orElseThrow();
    Path known =
        Files.write(
            scratch.resolve("known"),
            Stream.of(printf.split("\\s+")).filter(word -> word.matches("[0-9a-f]{24}")).toList());
    List<String> after = startFindings(config, "--known=" + known);
    assertTrue(before.containsAll(after), after::toString);
  }

  private List<String> startFindings(String... options) throws IOException {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        Stream.concat(
                Stream.of(
                    "start",
                    broker.toString(),
                    "--json=-",
                    "--at=" + at,
                    "--config=" + SAMPLE.resolve("server.properties")),
                Stream.of(options))
            .toArray(String[]::new));
    return JsonTree.read(test.out().getBytes(StandardCharsets.UTF_8))
        .get("brokers")
        .findValuesAsString("fingerprint");
  }

  @Test
  void aFutureDirectoryIsMovedOnlyBesideItsReplica() throws IOException {
    Path sample = Path.of("samples", "starts", "abandoned-future");
    for (List<String> logDirs : List.of(List.of("kafka2"), List.of("kafka2", "kafka2-disk2"))) {
      List<String> copies = new ArrayList<>();
      for (String logDir : logDirs) {
        Path copy = scratch.resolve(logDirs.size() + "/" + logDir);
        for (Path file : files(sample.resolve(logDir))) {
          Path to = copy.resolve(sample.resolve(logDir).relativize(file).toString());
          Files.createDirectories(to.getParent());
          Files.copy(file, to);
        }
        copies.add(copy.toString());
      }
      TestConsole test = TestConsole.pipe();
      Program.run(test.console, "usage", String.join(",", copies), "--make-room", "--json", "-");
      JsonNode usage = JsonTree.read(test.out().getBytes(StandardCharsets.UTF_8));
      assertTrue(usage.findValuesAsString("id").contains("future-directory"), test.err());
      assertEquals(
          logDirs.size() == 2,
          usage.get("plan").findValues("files").toString().contains("-future"));
    }
  }

  @Test
  void keysAndGroupsAreHiddenUnlessAskedFor() throws IOException {
    for (String form : List.of("--json", "--report")) {
      assertFalse(run(3, "--deep", form, "-").out().contains("key-1"), form);
      assertTrue(run(3, "--deep", "--show-keys", form, "-").out().contains("key-1"), form);
    }
    JsonNode heaviest = topic(json("--deep", "-k"), "prices").findValue("heaviest");
    assertEquals(List.of("50", "50", "50", "50"), heaviest.findValuesAsString("records"));
  }

  @Test
  void thePageIsWellFormedAndTheMetricsAddUp() throws Exception {
    Files.write(broker.resolve("<b>&.txt"), new byte[5]);
    String page = run(3, "--report", "-").out();
    assertEquals(
        json().get("topics").size(),
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(page.getBytes(StandardCharsets.UTF_8)))
            .getElementsByTagName("svg")
            .getLength());
    assertEquals(
        json().get("bytes").asLong(),
        run(3, "--metrics", "-")
            .out()
            .lines()
            .filter(line -> line.startsWith("logdiff_usage_bytes{"))
            .mapToLong(line -> Long.parseLong(line.replaceAll(".* ", "")))
            .sum());
  }

  @Test
  void aPlanWithoutStepsSaysWhyAndUnknownFilesAreNamed() throws IOException {
    Files.write(broker.resolve("quiet-0/" + FIRST + ".tierstate.adler"), new byte[0]);
    String said = run(0, "--topic", "quiet", "--at", at, "--config", "segment.ms=1000").out();
    assertTrue(said.contains("There is no step, because "), said);
    assertTrue(said.contains("no step moves: quiet-0/" + FIRST + ".tierstate.adler"), said);
    assertFalse(run(3, "--at", at).out().contains("There is no step"));
  }

  @Test
  void compactionIsNotClearedWithoutReadingItsRecords() throws IOException {
    ManyFindingsTest.write(scratch.resolve("small"), "foo-0", 3);
    Object logDir = scratch.resolve("small/kafka2");
    String compact = "--config=cleanup.policy=compact";
    String said = LargeLossTest.run(0, "usage", logDir, compact).replaceAll("\\s+", " ");
    assertTrue(said.contains("were not read, so it is unknown what compaction could free"), said);
    assertFalse(LargeLossTest.run(0, "usage", logDir, compact, "--deep").contains("not read"));
  }

  @Test
  void eachLogDirIsNamedWithItsBytes() throws IOException {
    Path sample = Path.of("samples", "starts", "abandoned-future");
    String logDirs = sample.resolve("kafka2") + "," + sample.resolve("kafka2-disk2");
    for (String form : List.of("--verbose", "--metrics=-", "--report=-")) {
      TestConsole test = TestConsole.pipe();
      Program.run(test.console, "usage", logDirs, form);
      assertTrue(
          PageSource.of(test.out())
              .matches("(?s).*(kafka2-disk2 holds \\d|log_dir=\"[^\"]*kafka2-disk2\").*"),
          test.out());
    }
  }

  @Test
  void badInputIsNamedWithTheNextStep() {
    Map.of(
            "nowhere",
            "does not exist",
            "samples/captured/healthy",
            "give those of one broker",
            "docs",
            "log dir",
            "samples/captured/healthy/kafka1 -t nothing",
            "has no directory of")
        .forEach((arguments, complaint) -> {
          TestConsole test = TestConsole.pipe();
          assertEquals(
              2, Program.run(test.console, ("usage " + arguments).split(" ", -1)), arguments);
          assertTrue(test.err().contains(complaint), test.err());
        });
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static JsonNode topic(JsonNode usage, String name) {
    return usage
        .get("topics")
        .valueStream()
        .filter(topic -> topic.get("topic").asString().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Optional<JsonNode> action(JsonNode usage, String type) {
    return usage
        .get("plan")
        .get("steps")
        .valueStream()
        .map(step -> step.get("actions").get(0))
        .filter(action -> action.get("type").asString().equals(type))
        .findFirst();
  }

  private JsonNode json(String... options) throws IOException {
    List<String> all =
        new ArrayList<>(
            List.of(
                "--json",
                "-",
                "--at",
                at,
                "--config",
                SAMPLE.resolve("server.properties").toString()));
    all.addAll(List.of(options));
    return JsonTree.read(run(3, all.toArray(String[]::new)).out().getBytes(StandardCharsets.UTF_8));
  }

  private TestConsole run(int status, String... options) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        status,
        Program.run(
            test.console,
            Stream.concat(Stream.of("usage", broker.toString()), Stream.of(options))
                .toArray(String[]::new)),
        test::err);
    return test;
  }
}
