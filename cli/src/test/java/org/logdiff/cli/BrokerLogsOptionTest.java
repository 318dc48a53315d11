package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The brokers' text logs in the forms in which people have them, on a real cluster with ZooKeeper
 * in which broker 3 has copied the faults of broker 2.
 */
@Tag(Effort.SLOW)
class BrokerLogsOptionTest {
  private static final Path SAMPLE =
      Samples.directory().resolveSibling("broker-logs").resolve("3.9.1");
  private static final List<String> BROKERS = List.of("kafka1", "kafka2", "kafka3");
  private static final String SECRET = "password=hunter2";
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path folder;

  /** A line of the sample, with its time in UTC. Broker 2 has logged in Indian time. */
  private record Line(String broker, Instant at, String message) {
    String local(String pattern) {
      return DateTimeFormatter.ofPattern(pattern, Locale.US)
          .format(at.atOffset(ZoneOffset.ofHours(-8)));
    }

    String plain() {
      return "[" + local("uuuu-MM-dd HH:mm:ss,SSS") + "] INFO " + message;
    }

    Map<String, Object> ofFilebeat() {
      String[] parts =
          message.matches("\\[.*\\] .*")
              ? message.substring(1).split("\\] ", 2)
              : new String[] {"unknown", message};
      return Map.of(
          "@timestamp",
          at.toString(),
          "message",
          parts[1],
          "kafka",
          Map.of("log", Map.of("component", parts[0])));
    }

    String json(String timeField, Object time) {
      return JSON.valueToTree(Map.of(timeField, time, "message", message, "env", SECRET))
          .toString()
          .replace("=", "\\u003d");
    }
  }

  private static List<Line> lines() throws IOException {
    List<Line> lines = new ArrayList<>();
    for (String broker : BROKERS) {
      for (String line : Files.readAllLines(SAMPLE.resolve("logs").resolve(broker + ".log"))) {
        if (line.matches("\\d{4}-.* - .*")) {
          lines.add(
              new Line(
                  broker,
                  Instant.parse(line.substring(0, 23) + "Z")
                      .minusSeconds(broker.equals("kafka2") ? 19_800 : 0),
                  line.replaceFirst(".*? - ", "")));
        }
      }
    }
    lines.sort(Comparator.comparing(Line::at));
    return lines;
  }

  static Stream<Named<Function<Line, String>>> layouts() {
    return Stream.of(
        Named.of(
            "Kafka's default",
            line ->
                "["
                    + line.local("uuuu-MM-dd HH:mm:ss,SSS")
                    + "] INFO "
                    + line.message
                    + " (state.change.logger) "
                    + SECRET),
        Named.of(
            "log4j's DATE, and CRLF",
            line -> line.local("dd MMM uuuu HH:mm:ss,SSS") + " INFO " + line.message + "\r"),
        Named.of(
            "kubectl logs --prefix --timestamps",
            line -> "[pod/" + line.broker + "/kafka] " + line.at + " INFO " + line.message),
        Named.of(
            "docker compose logs",
            line ->
                "\u001b[36m"
                    + line.broker
                    + "  | \u001b[0m["
                    + line.local("uuuu-MM-dd HH:mm:ss,SSS")
                    + "] INFO "
                    + line.message),
        Named.of(
            "journalctl",
            line ->
                line.local("MMM dd HH:mm:ss")
                    + " "
                    + line.broker
                    + " kafka[812]: ["
                    + line.local("uuuu-MM-dd HH:mm:ss,SSS")
                    + "] INFO "
                    + line.message),
        Named.of(
            "a shipper that read the files later",
            line ->
                JSON.valueToTree(
                        Map.of("@timestamp", "2027-03-01T10:07:00Z", "message", line.plain()))
                    .toString()),
        Named.of(
            "logcli",
            line ->
                line.at.truncatedTo(ChronoUnit.SECONDS)
                    + " {pod=\""
                    + line.broker
                    + "\"} "
                    + line.plain()),
        Named.of(
            "Kibana's CSV",
            line ->
                "\""
                    + line.local("MMM d, uuuu @ HH:mm:ss.SSS")
                    + "\","
                    + line.broker
                    + ",\""
                    + line.message
                    + "\""),
        Named.of("Filebeat's Kafka module", line -> JSON.valueToTree(line.ofFilebeat()).toString()),
        Named.of(
            "local times that a shipper took for UTC",
            line -> line.json("@timestamp", line.local("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'"))),
        Named.of(
            "journalctl -o json",
            line -> line.json("__REALTIME_TIMESTAMP", line.at.toEpochMilli() + "000")),
        Named.of(
            "JSON with an offset",
            line -> line.json("@timestamp", line.local("uuuu-MM-dd'T'HH:mm:ss.SSSxxx"))),
        Named.of(
            "Docker's file around log4j's JSON",
            line ->
                JSON.valueToTree(
                        Map.of("log", line.json("timeMillis", line.at.toEpochMilli()) + "\n"))
                    .toString()));
  }

  @ParameterizedTest
  @MethodSource("layouts")
  void oneStreamInAnyLayoutGivesTheSameAnswerAndTimes(Function<Line, String> layout)
      throws IOException {
    List<String> lines = new ArrayList<>(lines().stream().map(layout).toList());
    assertSameAsSample(Files.write(folder.resolve("all"), lines));
    Collections.reverse(lines);
    assertSameAsSample(Files.write(folder.resolve("newest-first"), lines));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theAnswersOfLokiAndElasticsearchAreRead(boolean isIndented) throws IOException {
    List<List<String>> values =
        new ArrayList<>(
            Collections.nCopies(
                30_000, List.of("1798509000000000000", "a line about something else")));
    lines().forEach(line -> values.add(List.of(line.at.toEpochMilli() + "000000", line.message)));
    for (Object answer :
        List.of(
            Map.of("data", Map.of("result", List.of(Map.of("values", values)))),
            Map.of(
                "hits",
                Map.of(
                    "hits",
                    lines().stream()
                        .map(line -> Map.of("_source", line.ofFilebeat()))
                        .toList())))) {
      JsonNode document = JSON.valueToTree(answer);
      String text = isIndented ? document.toPrettyString() : "{\"hits\":[]}" + document;
      assertSameAsSample(Files.writeString(folder.resolve("answer.json"), text));
      Path cut =
          Files.writeString(folder.resolve("cut.json"), text.substring(0, text.length() - 40));
      assertTrue(run(1, "--broker-logs", cut, "--verbose").contains("its JSON is cut off"));
    }
  }

  static Stream<Arguments> uselessParts() {
    Function<Line, String> unreadable = line -> line.local("d.M.uu h:mm a ") + line.message;
    Function<Line, String> shipped = line -> line.json("@timestamp", "2027-03-01T10:07:00Z");
    Function<Line, String> bare = line -> line.at + " " + line.ofFilebeat().get("message");
    Function<Line, String> server =
        line -> line.message.matches("\\[(Broker|Controller) id.*") ? "" : line.plain();
    return Stream.of(
        Arguments.of(unreadable, "no time could be read"),
        Arguments.of(shipped, "may be those of a log shipper"),
        Arguments.of(bare, "with the prefix [Broker id=N]"),
        Arguments.of(server, "(logger state.change.logger, level INFO) are missing"));
  }

  @ParameterizedTest
  @MethodSource("uselessParts")
  void theReportSaysWhyLinesAreOfNoUseAndDatesNoOutage(Function<Line, String> layout, String why)
      throws IOException {
    Path all = Files.write(folder.resolve("all"), lines().stream().map(layout).toList());
    String text = run(1, "--broker-logs", all, "--verbose");
    assertTrue(text.contains(why), text);
    assertFalse(text.contains("out of the ISR from"), text);
  }

  private static void assertSameAsSample(Path all) throws IOException {
    String report = run(1, "--broker-logs", all, "--json", "-");
    assertDecided(report);
    assertEquals(
        outageMs(run(1, "--broker-logs", SAMPLE.resolve("logs"), "--json", "-")),
        outageMs(report),
        1000);
    assertFalse(report.contains("hunter2"));
  }

  private static long outageMs(String report) throws IOException {
    return JSON.readTree(report).at("/partitions/0/findings/0/timeline/0/fromMs").longValue();
  }

  @Test
  void rotatedCompressedAndSplitFilesAreRead() throws IOException {
    int number = 0;
    for (Line line : lines()) {
      String name =
          line.message.contains("[Broker id")
              ? "state-change.log"
              : line.message.contains("offset map") ? "log-cleaner.log" : "server.log";
      Path file =
          Files.createDirectories(folder.resolve("logs").resolve(line.broker))
              .resolve(name + "." + number++ / 100 + ".gz");
      try (OutputStream out =
          new GZIPOutputStream(
              Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND))) {
        out.write(
            ("[" + line.at + "] INFO " + line.message + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    Files.writeString(folder.resolve("logs/kafka1/kafkaServer-gc.log"), "Pause Young " + SECRET);
    String text = run(1, "--broker-logs", folder.resolve("logs"), "--verbose");
    assertTrue(text.matches("(?s).*kafka1/kafkaServer-gc.log[^\n]*no line was recognised.*"), text);
    assertTrue(
        text.matches("(?s).*the cleaner of broker 1 reached offset[^\n]*kafka1/log-cleaner.log.*"),
        text);
    assertDecided(run(1, "--broker-logs", folder.resolve("logs"), "--json", "-"));
  }

  @Test
  void linesBeyondTheBufferAreReadBackFromDisk() throws IOException {
    Path noise =
        Files.write(
            folder.resolve("z.log"),
            IntStream.range(0, 30_000)
                .mapToObj(i ->
                    "[Partition bar-"
                        + i % 7
                        + " broker=1] ISR updated to 1,2  and version updated to "
                        + i)
                .toList(),
            StandardCharsets.UTF_16);
    assertDecided(
        run(1, "--broker-logs", SAMPLE.resolve("logs"), "--broker-logs", noise, "--json", "-"));
  }

  @Test
  void theQuestionOffersTheLogsFirstAndSaysWhereTheyLie() {
    String text = run(1, "--verbose");
    assertTrue(
        text.matches(
            "(?s).*depends on it:\\s+- The brokers' text logs seem to be in \\S*3\\.9\\.1/logs\\.\\s+- The brokers' server.log and state-change.log can tell, if they reach back to each broker's last start before 20.*: repeat this run with --broker-logs PATH\\..*"),
        text);
  }

  @Test
  void aMistypedPathIsSaidNotToExist() {
    String said = console(2, words("--broker-logs", folder.resolve("lgos"))).err();
    assertTrue(said.contains("lgos: no such file or directory"), said);
  }

  @Test
  void whatIsMissingIsNamed() throws IOException {
    Path cut =
        Files.write(
            folder.resolve("cut.log"),
            lines().stream()
                .filter(line -> !line.message.contains("ISR updated"))
                .map(line -> line.at + " " + line.message)
                .toList());
    String text = run(1, "--broker-logs", cut);
    assertTrue(
        text.matches(
            "(?s).*The brokers' logs show leader epochs 0 to \\d+, and lack changes between cut.log:\\d+ and cut.log:\\d+.*"),
        text);
  }

  @Test
  void logsThatBeginInTheOutageAllowAnotherAndTheQuestionNamesADate() throws IOException {
    long leftMs = outageMs(run(1, "--broker-logs", SAMPLE.resolve("logs"), "--json", "-"));
    Path late =
        Files.write(
            folder.resolve("late.log"),
            lines().stream()
                .filter(line -> line.at.toEpochMilli() > leftMs + 10_000)
                .map(Line::plain)
                .toList());
    String text = run(1, "--broker-logs", late, "--verbose");
    assertTrue(text.matches("(?s).*out of the ISR until [^,]*, or at another time.*"), text);
    assertTrue(text.contains("back to each broker's last start before 2026-12-29"), text);
  }

  @Test
  void aPathWithoutLogsIsNotPassedOver() {
    assertTrue(
        console(2, words("--broker-logs", folder.resolve("none"))).err().contains("--broker-logs"));
    assertTrue(
        console(1, words("--broker-logs", SAMPLE.resolve("kafka1")))
            .err()
            .contains("only the files of a log dir"));
  }

  @Test
  void verifyEvidenceChecksTheCitedLines() throws IOException {
    Path report = folder.resolve("report.json");
    run(1, "--broker-logs", SAMPLE.resolve("logs"), "--json", report);
    JsonNode cited = JSON.readTree(report.toFile()).at("/partitions/0/findings/0/logLines/1");
    String line =
        Files.readAllLines(SAMPLE.resolve("logs").resolve(cited.get("file").asString()))
            .get(cited.get("line").asInt() - 1);
    assertTrue(line.contains("[Broker id=2] Follower foo-0 starts at"), line);

    Path moved = Files.createDirectory(folder.resolve("moved"));
    for (String broker : BROKERS) {
      Files.copy(SAMPLE.resolve("logs").resolve(broker + ".log"), moved.resolve(broker + ".log"));
    }
    assertTrue(verify(0, report, "--broker-logs", moved).out().contains("The report is verified."));
    assertTrue(verify(2, report).out().contains("give the same logs with --broker-logs"));
    Files.writeString(
        report,
        Files.readString(report).replaceFirst("(\"line\" ?: ?)" + cited.get("line"), "$11"));
    assertTrue(verify(1, report, "--broker-logs", moved).out().contains("logLines"));
  }

  @Test
  void aRedactedReportHidesTheFilesNames() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef0123");
    Path report = folder.resolve("report.json");
    run(
        1,
        "--broker-logs",
        SAMPLE.resolve("logs"),
        "--redact",
        secret,
        "--redact-topics",
        "--json",
        report);
    String text = Files.readString(report);
    assertTrue(
        text.contains("log-2") && !text.contains("kafka2.log") && !text.contains("foo"), text);
    verify(0, report, "--redact", secret, "--broker-logs", SAMPLE.resolve("logs"));
  }

  @Test
  void aSlimCopyTakesOnlyTheRecognisedLinesAlong() throws IOException {
    List<String> compare = new ArrayList<>(List.of("-p", "foo-0", "--json", "-"));
    for (String broker : BROKERS) {
      Path log =
          Files.write(
              folder.resolve(broker + ".log"),
              lines().stream()
                  .filter(line -> line.broker.equals(broker))
                  .map(line ->
                      line.at
                          + " "
                          + SECRET
                          + " "
                          + line.message.replace("properties {", "properties {" + SECRET + ", ")
                          + " "
                          + SECRET)
                  .toList());
      Path copy = folder.resolve(broker + ".tar.zst");
      console(
          0,
          Stream.of("collect", SAMPLE.resolve(broker), "--broker-logs", log, "--to", copy)
              .map(String::valueOf)
              .toList());
      try (InputStream in = new ZstdInputStream(Files.newInputStream(copy))) {
        String content = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        assertTrue(content.contains("starts at leader epoch") && !content.contains("hunter2"));
      }
      compare.add(copy.toString());
    }
    String report = console(1, compare).out();
    assertDecided(report);
    // The log dirs from which the keys are saved lack those lines.
    assertTrue(report.contains(" --broker-logs \\\"${TEXT_LOGS:?}"), report);
  }

  /** The directory that a reassignment has left is no deleted topic. */
  @Test
  void aDirectoryThatAReassignmentHasLeftDoesNotHoldAStartBack() throws IOException {
    Path third = Files.createDirectories(folder.resolve("kafka3"));
    Path left = Files.createDirectory(third.resolve("foo-0." + "1".repeat(32) + "-delete"));
    Files.copy(SAMPLE.resolve("kafka3/meta.properties"), third.resolve("meta.properties"));
    for (String name : List.of("0".repeat(20) + ".log", "partition.metadata")) {
      Files.copy(SAMPLE.resolve("kafka1/foo-0").resolve(name), left.resolve(name));
    }
    Files.writeString(left.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
    TestConsole alone = TestConsole.pipe();
    Program.run(alone.console, "start", third.toString());
    assertTrue(alone.out().contains("unaccounted-records"), alone::out);
    TestConsole beside = TestConsole.pipe();
    Program.run(
        beside.console,
        "start",
        third.toString(),
        "--beside",
        SAMPLE.resolve("kafka1").toString(),
        SAMPLE.resolve("kafka2").toString());
    assertFalse(beside.out().contains("unaccounted-records"), beside::out);
  }

  private static void assertDecided(String report) throws IOException {
    JsonNode partition = JSON.readTree(report).at("/partitions/0");
    assertEquals(
        "[\"kafka1\"]", partition.at("/right").toString(), partition.at("/premises")::toString);
    assertEquals("[\"kafka2\",\"kafka3\"]", partition.at("/wrong").toString());
  }

  private static List<String> words(Object... options) {
    return Stream.of(
            BROKERS.stream().map(SAMPLE::resolve), Stream.of("-p", "foo-0"), Stream.of(options))
        .flatMap(each -> each.map(String::valueOf))
        .toList();
  }

  private static String run(int status, Object... options) {
    return console(status, words(options)).out();
  }

  private static TestConsole verify(int status, Path report, Object... options) {
    return console(
        status,
        Stream.of(
                Stream.of("verify-evidence", report),
                BROKERS.stream().map(SAMPLE::resolve),
                Stream.of(options))
            .flatMap(each -> each.map(String::valueOf))
            .toList());
  }

  private static TestConsole console(int status, List<String> words) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        status,
        Program.run(test.console, words.toArray(String[]::new)),
        () -> test.err() + test.out());
    return test;
  }
}
