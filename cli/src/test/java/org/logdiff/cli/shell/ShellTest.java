package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.console.Console;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ShellTest {
  private static final String SAMPLE = "lost-abort-marker-tv2-killed-cleaned";

  @TempDir Path folder;

  /** As in scripts: the gravest of all commands counts. */
  @ParameterizedTest
  @CsvSource({
    "'ls', 0",
    "'', 0",
    "'# a remark', 0",
    "'diff', 1",
    "'diff; ls', 1",
    "'nonsense', 2",
    "'nonsense; diff', 1",
    "'next', 2",
    "'exit; nonsense', 0",
    "'findings', 0",
    "'quit; nonsense', 0"
  })
  void theExitStatusIsThatOfTheGravestCommand(String commands, int status) {
    assertEquals(status, Sessions.run(SAMPLE, commands).status());
  }

  @Test
  void commandsComeFromStandardInputToo() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console =
        new Console(
            new ByteArrayInputStream("cd kafka2/foo-0\nls\nexit\nnonsense\n".getBytes()),
            out,
            err,
            false,
            false,
            false,
            true,
            Map.of());
    int status =
        Program.run(console, "shell", Sessions.CAPTURED.resolve("healthy/kafka2").toString());
    assertEquals(0, status, err.toString(StandardCharsets.UTF_8));
    assertTrue(out.toString(StandardCharsets.UTF_8).contains("00000000000000000000.log"));
  }

  /** Each command of the command line gets its directories from the session. */
  @ParameterizedTest
  @CsvSource({
    "diff, 'foo-0: INCONSISTENT'",
    "check, 'foo-0 on broker 2'",
    "'check --quick', 'foo-0 on broker 2'",
    "'inspect --tail 1', 'kafka3/foo-0'",
    "'cd kafka2; txns', 'foo-0 on broker 2'",
    "'cd kafka2; clean', 'foo-0 on broker 2'",
    "risk, 'foo-0'",
    "'finding 1; explain', 'Confirm by hand'",
    "'explain --list', 'torn-tail'",
    "schema, 'logdiff-evidence/1'",
    "'help', 'around'",
    "'help txns', 'Usage: logdiff txns'",
    "'help find', 'Usage: find'"
  })
  void commandsOfTheCommandLineTakeTheSessionsDirectories(String command, String shown) {
    Sessions.Result result = Sessions.run(SAMPLE, "cd foo-0", command);
    assertTrue(result.out().contains(shown), result.out() + result.err());
  }

  /** Names, and the paths beside them. */
  @ParameterizedTest
  @ValueSource(strings = {"/", "kafka2", "foo-0", "kafka2/foo-0"})
  void whatIsListedCanBeEntered(String place) {
    List<String> lines =
        Sessions.run(SAMPLE, "ls " + place).out().lines().filter(line -> !line.isEmpty()).toList();
    assertFalse(lines.isEmpty());
    for (String line : lines) {
      String[] columns = line.split("  +");
      assertEquals(0, Sessions.run(SAMPLE, "cd " + place, "cd " + columns[0]).status(), line);
      if (columns[columns.length - 1].contains("/")) {
        assertEquals(0, Sessions.run(SAMPLE, "cd " + columns[columns.length - 1]).status(), line);
      }
    }
  }

  @Test
  void anExportListsTheFilesOfAComparisonThatPrintedOnlyText() throws IOException {
    Path file = folder.resolve("evidence.json");
    Sessions.run(SAMPLE, "diff -p foo-0", "export " + file);
    JsonNode partition = new ObjectMapper().readTree(file.toFile()).findValue("partitions").get(0);
    assertTrue(partition.findValue("files").size() > 0, partition.toString());
  }

  @Test
  void whatIsExportedHoldsAndHasWhatWasSeenAndNoted() throws IOException {
    Path file = folder.resolve("evidence.json");
    Sessions.Result result =
        Sessions.run(
            SAMPLE,
            "cd kafka2/foo-0; goto 4; next; show batch 2; next; mark end; note here it was",
            "export " + file,
            "verify-evidence " + file);
    assertEquals(0, result.status(), result.err());
    assertTrue(result.out().contains("The report is verified."), result.out());
    JsonNode session = new ObjectMapper().readTree(file.toFile()).path("session");
    assertEquals(
        List.of(4L, 6L, 2L, 3L),
        Stream.of(0, 1, 2, 3)
            .map(i -> session.path("seen").path(i).path("offset").longValue())
            .toList());
    assertEquals(4, session.path("seen").size());
    assertEquals("kafka2/foo-0@3", session.path("marks").path(0).path("place").asString());
    assertEquals("here it was", session.path("notes").path(0).path("text").asString());
    assertTrue(result.out().contains("brokers' files: 12 of 12"), result.out());
  }

  @Test
  void aChangedExportDoesNotHold() throws IOException {
    Path file = folder.resolve("evidence.json");
    Sessions.run(SAMPLE, "set values; cd kafka2/foo-0; goto 4; export " + file);
    String text = Files.readString(file);
    int seen = text.indexOf("\"seen\"", text.indexOf("\"session\""));
    int digest = text.indexOf("\"sha256\" : \"", seen) + "\"sha256\" : \"".length();
    char other = text.charAt(digest) == '0' ? '1' : '0';
    Files.writeString(file, text.substring(0, digest) + other + text.substring(digest + 1));
    Sessions.Result result = Sessions.run(SAMPLE, "verify-evidence " + file);
    assertEquals(1, result.status(), result.out());
    assertTrue(result.out().contains("/session/seen/0"), result.out());
  }

  /** Whatever command it is, and also those that know nothing of directories. */
  @ParameterizedTest
  @CsvSource({
    "export %s/x.json",
    "'explain --list --json %s/x.json'",
    "findings > %s/x.txt",
    "ls >> %s/leader-epoch-checkpoint",
    "diff --json %s/x.json",
    "diff samples/captured/healthy/kafka1 samples/captured/healthy/kafka2 --report %s/x.html",
    "diff --remedy-script %s/x.sh",
    "'cd kafka1/foo-0; clean --write %s/x'",
    "'inspect --offsets 0 -j %s/x.json'"
  })
  void nothingIsWrittenIntoTheEvidence(String command) throws IOException {
    Path evidence = folder.resolve("sample");
    copy(Sessions.CAPTURED.resolve(SAMPLE), evidence);
    Path place = evidence.resolve("kafka2").resolve("foo-0");
    long before = files(place);
    Sessions.Result result = Sessions.run(evidence, 3, command.formatted(place));
    assertEquals(2, result.status());
    assertTrue(result.err().contains("being examined"), result.err());
    assertEquals(before, files(place));
  }

  @Test
  void damageIsShownAndHidesWhatLiesThere() throws IOException {
    Path evidence = folder.resolve("sample");
    copy(Sessions.CAPTURED.resolve(SAMPLE), evidence);
    Path log = evidence.resolve("kafka1/foo-0/00000000000000000000.log");
    byte[] bytes = Files.readAllBytes(log);
    bytes[166 + 70] ^= 1; // in the batch of offset 6
    Files.write(log, bytes);
    Sessions.Result result =
        Sessions.run(evidence, 3, "cd kafka1/foo-0; find damage; around 6; goto 6");
    assertTrue(result.out().contains("! damaged"), result.out());
    assertTrue(
        result.out().lines().anyMatch(line -> line.matches("> +6 +\\? +data +data .* p2000 .*")),
        result.out());
    assertTrue(result.out().contains("! Broker 1: 79 bytes at position 166"), result.out());
  }

  @Test
  void aPlaceCanBeGivenAtTheStart() {
    Sessions.Result result = Sessions.run(SAMPLE, "cd kafka2/foo-0", "goto 7");
    assertTrue(result.out().contains("COMMIT"), result.out());
    assertEquals(2, Sessions.run(Path.of("nowhere"), 2, "ls").status());
  }

  @Test
  void historyListsWhatWasTyped() {
    Sessions.Result result = Sessions.run(SAMPLE, "cd foo-0; goto 6", "history");
    assertTrue(result.out().endsWith("cd foo-0; goto 6\nhistory\n"), result.out());
    assertFalse(Sessions.run(SAMPLE, "ls", "history 1").out().contains("\nls\n"));
  }

  private static long files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.count();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Files.copy(each, to.resolve(from.relativize(each).toString()));
      }
    }
  }
}
