package org.logdiff.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

class RescueCommandsTest {
  private static final Pattern CONSUMED =
      Pattern.compile("consume-(kafka\\d+)-(?:(.+-\\d+)-)?(read_(?:un)?committed)\\.tsv");
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path temporary;

  static Stream<Sample> samples() {
    return Samples.all().stream();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void exportsWhatRealConsumersGot(Sample sample) throws IOException {
    try (Stream<Path> files = Files.list(sample.directory())) {
      for (Path file : files.toList()) {
        Matcher name = CONSUMED.matcher(file.getFileName().toString());
        if (name.matches()) {
          TestConsole console = TestConsole.pipe();
          int status =
              Program.run(
                  console.console,
                  "export",
                  sample.broker(name.group(1)).toString(),
                  "-p",
                  Objects.requireNonNullElse(name.group(2), "foo-0"),
                  "--isolation",
                  name.group(3));
          List<String> lines = new ArrayList<>();
          for (String line : console.out().lines().toList()) {
            JsonNode record = JSON.readTree(line);
            lines.add(
                record.get("offset")
                    + "\t"
                    + record.get("timestamp")
                    + "\t"
                    + text(record.get("key"))
                    + "\t"
                    + text(record.get("value")));
          }
          assertEquals(Files.readAllLines(file), lines, file::toString);
          assertEquals(
              console.err().contains("Skipped the transaction") ? 3 : 0, status, console::err);
        }
      }
    }
  }

  private static String text(JsonNode bytes) {
    String text =
        bytes.isObject()
            ? new String(Base64.getDecoder().decode(bytes.get("base64").asText()), UTF_8)
            : bytes.asText();
    return bytes.isNull()
        ? "\\N"
        : text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r");
  }

  @Test
  void healthyReplicasHaveNothingThatAnotherLacks() {
    for (String name : List.of("healthy", "healthy-after-outage", "healthy-transactions-tv2")) {
      assertEquals("", onlyOn(name, "kafka2", "kafka1"), name);
    }
  }

  @Test
  void aReplicaThatMissedATombstoneHasTheDeletedValueAlone() {
    assertEquals("1 ", onlyOn("lost-tombstone", "kafka2", "kafka1"));
  }

  private static String onlyOn(String name, String broker, String other) {
    Sample sample = Samples.named(name);
    TestConsole console = TestConsole.pipe();
    assertEquals(
        0,
        Program.run(
            console.console,
            "export",
            sample.broker(broker).toString(),
            "-p",
            "foo-0",
            "-f",
            "%o ",
            "--not-on",
            sample.broker(other).toString()),
        console::err);
    return console.out();
  }

  @Test
  void theLatestValuesAreWhatAConsumerEndsWith() throws IOException {
    Sample sample = Samples.named("not-compacted");
    Map<String, String> state = new TreeMap<>();
    for (String line : Files.readAllLines(sample.consumed("kafka1", "read_committed"))) {
      String[] fields = line.split("\t", -1);
      state.put(fields[2], fields[3].equals("\\N") || fields[2].equals("\\N") ? null : fields[0]);
    }
    TestConsole console = TestConsole.pipe();
    Program.run(
        console.console,
        "export",
        sample.broker("kafka1").toString(),
        "-p",
        "foo-0",
        "--latest",
        "-f",
        "%o\\n");
    assertEquals(
        state.values().stream().filter(Objects::nonNull).sorted().toList(),
        console.out().lines().sorted().toList());
  }

  @Test
  void neitherWritesIntoEvidenceNorOverADirectory() throws IOException {
    Path logDir =
        Samples.named("lost-tombstone").copyTo(temporary.resolve("copy")).broker("kafka1");
    Path inside = logDir.resolve("new/foo-0");
    assertEquals(2, run("salvage", logDir, inside));
    assertEquals(2, run("export", logDir, logDir.resolve("new")));
    assertFalse(Files.exists(inside.getParent()));
    Path out = temporary.resolve("salvaged/foo-0");
    assertEquals(0, run("salvage", logDir, out));
    assertEquals(2, run("salvage", logDir, out));
    try (Stream<Path> beside = Files.list(out.getParent())) {
      assertEquals(List.of(out), beside.toList());
    }
  }

  private static int run(String command, Path logDir, Path out) {
    return Program.run(
        TestConsole.pipe().console,
        command,
        logDir.toString(),
        "-p",
        "foo-0",
        "--out",
        out.toString());
  }
}
