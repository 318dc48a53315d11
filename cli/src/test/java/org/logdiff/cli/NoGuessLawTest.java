package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * A default report lets nobody test a guess of a key or a value: two clusters that differ only in
 * those bytes have the same reports.
 */
@Tag(Effort.SLOW)
class NoGuessLawTest {
  private static final String LOST = "lost-tombstone";

  /** Each word that begins with @ names a file. */
  private static final List<String> COMMANDS =
      List.of(
          "DIR",
          "DIR --verbose --plan --json @json --incident @incident --report @html"
              + " --markdown @md --junit @xml --metrics @prom",
          "risk DIR --verbose --json @json",
          "check DIR/kafka2 --verbose --json @json",
          "start DIR/kafka2 --beside DIR/kafka1 DIR/kafka3 --verbose --json @json",
          "usage DIR/kafka2 --records --verbose --json @json",
          "txns DIR --verbose --json @json",
          "clean DIR -p foo-0 --verbose --json @json",
          "clean DIR/kafka2 -p foo-0 --explain 1 --json @json",
          "key /.*/ DIR -p foo-0 --verbose --json @json",
          "shell DIR -c findings -c export~@a.json -c export~@a.html -c export~@a.md");

  private static final Pattern TIME =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(</span>)?[T\\s]+\\d\\d:\\d\\d(:\\d\\d)?(\\.\\d+)?");

  @TempDir Path folder;

  static List<String> samples() {
    return Stream.concat(
            Stream.of(LOST, "lost-commit-marker-tv0-stopped", "lost-group-offsets"),
            Effort.oneIn(30, 0, Samples.names()).stream())
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void reportsDoNotDependOnTheBytesOfKeysAndValues(String sample) throws IOException {
    Path cluster = Samples.named(sample).copyTo(folder.resolve("cluster")).directory();
    Map<String, String> before = outputs(cluster, COMMANDS);
    // The keys of internal topics and of compressed batches are not changed below.
    before.forEach((name, text) -> assertFalse(text.contains("sha256:"), name));

    if (OtherBytes.writeInto(cluster)) {
      outputs(cluster, COMMANDS)
          .forEach((name, text) -> assertEquals(before.get(name), text, name));
    }
  }

  /** The examples of a large loss must not be chosen or ordered by their hashes either. */
  @Test
  void norDoTheReportsOfALargeLoss() throws IOException {
    Path cluster = folder.resolve("cluster");
    ManyFindingsTest.write(cluster, "foo-0", 200);
    List<String> commands = COMMANDS.subList(0, 2);
    Map<String, String> before = outputs(cluster, commands);
    assertTrue(OtherBytes.writeInto(cluster));

    outputs(cluster, commands).forEach((name, text) -> assertEquals(before.get(name), text, name));
  }

  @Test
  void theOtherBytesShowInAReportThatAsksForThem() throws IOException {
    Path cluster = Samples.named(LOST).copyTo(folder.resolve("cluster")).directory();
    List<String> commands = List.of("DIR -k --json @json", "DIR --show-values --json @json");
    Map<String, String> before = outputs(cluster, commands);
    assertTrue(OtherBytes.writeInto(cluster));
    Map<String, String> after = outputs(cluster, commands);

    for (String command : commands) {
      assertNotEquals(before.get(command + " @json"), after.get(command + " @json"));
    }
  }

  @Test
  void theChecksumOfADamagedBatchIsShownOnlyByInspect() throws IOException {
    Path cluster = Samples.named(LOST).copyTo(folder.resolve("cluster")).directory();
    Path segment = cluster.resolve("kafka2/foo-0/00000000000000000000.log");
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(segment));
    String crc = Integer.toUnsignedString(log.getInt(17));
    log.put(30, (byte) ~log.get(30));
    Files.write(segment, log.array());

    outputs(cluster, COMMANDS).forEach((name, text) -> assertFalse(text.contains(crc), name));
    assertTrue(SlimRuns.run("inspect", segment, "--batches").out().contains(crc));
  }

  private Map<String, String> outputs(Path cluster, List<String> commands) throws IOException {
    Map<String, String> outputs = new LinkedHashMap<>();
    Path out = Files.createDirectories(folder.resolve("out"));
    for (String command : commands) {
      SlimRuns.Run run =
          SlimRuns.run(
              Stream.of(command.split(" "))
                  .map(word -> word.replace('~', ' ').replace("DIR", cluster.toString()))
                  .map(word -> word.replace("@", out + "/"))
                  .toList());
      assertFalse(run.err().contains("--help"), run.err());
      outputs.put(command, withoutPresent(run.status() + run.out() + run.err()));
      try (Stream<Path> files = Files.list(out)) {
        for (Path file : files.toList()) {
          outputs.put(command + " @" + file.getFileName(), withoutPresent(Files.readString(file)));
          Files.delete(file);
        }
      }
    }
    return outputs;
  }

  /** The two runs differ in when they ran, and in how long they took. */
  private static String withoutPresent(String text) {
    Instant now = Instant.now();
    String yesterday = now.minus(Duration.ofDays(1)).toString().substring(0, 10);
    return TIME.matcher(text)
        .replaceAll(time -> time.group(1).compareTo(yesterday) < 0 ? time.group() : "NOW")
        .replaceAll("(Ms\" ?: ?|_seconds(\\{.*\\})? )[\\d.]+", "$1")
        .replaceAll("\\b[\\d.]+ (ms|s|min|h|d)\\b", "A WHILE");
  }
}
