package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.WholeOutageTest.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.WholeOutageTest.Printed;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** Folders that have passed through a Mac. */
class MacFilesTest {
  private static final String APPLE_DOUBLE = "\0\5\26\7\0\2\0\0Mac OS X";
  private static final String NOTE = "macOS metadata files";

  @TempDir Path folder;

  private Path copy(String sample) throws IOException {
    Path from = Samples.named(sample).directory();
    Path to = Files.createDirectory(folder.resolve("fleet")).resolve("cluster");
    for (Path file : below(from)) {
      Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
    }
    return to;
  }

  private static List<Path> below(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.toList();
    }
  }

  private static void addMacFiles(Path directory, String ending) throws IOException {
    for (Path file : below(directory)) {
      if (file.toString().endsWith(ending)) {
        Files.writeString(file.resolveSibling("._" + file.getFileName()), APPLE_DOUBLE);
      }
    }
  }

  private static List<String> verdictAndSteps(Printed printed) {
    return printed
        .text()
        .lines()
        .filter(line -> line.matches("Verdict.*|  (-|\\d\\.) .*"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "lost-tombstone, ''",
    "lost-tombstone, .log",
    "healthy-after-outage, ''",
    "healthy-after-outage, .log"
  })
  @Tag(Effort.SLOW)
  void theComparisonOnlyGainsOneNote(String sample, String ending) throws IOException {
    Path cluster = copy(sample);
    Printed usual = run(cluster);
    addMacFiles(cluster, ending);
    Printed printed = run(cluster);
    assertEquals(usual.status(), printed.status());
    assertEquals(verdictAndSteps(usual), verdictAndSteps(printed));
    assertEquals(
        1, printed.text().lines().filter(line -> line.contains(NOTE)).count(), printed.text());
  }

  @Test
  void aFileWithOtherContentIsNotSkipped() throws IOException {
    Path cluster = copy("healthy-after-outage");
    Files.writeString(cluster.resolve("kafka1/foo-0/._00000000000000000000.log"), "\0\0\0\0\0\0");
    assertNotEquals(0, run(cluster).status());
  }

  @Test
  void aBrokerDoesNotStartUntilThePlanHasMovedThem() throws Exception {
    Path broker = copy("healthy-after-outage").resolve("kafka1");
    addMacFiles(broker, "");
    Path slim = folder.resolve("slim.tar.zst");
    run("collect", broker, "--to", slim).assertIs(0);
    run("start", slim).assertIs(1, "through a Mac", "move them out");
    run("start", broker).assertIs(1, "through a Mac", "move them out");
    Printed checked = run("check", broker, "--plan");
    checked.assertIs(1, "1 error", "would fail", "through a Mac");

    Matcher command = Pattern.compile("(?s)\\(to=.*?done\\)").matcher(checked.text());
    assertTrue(command.find(), checked.text());
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", command.group());
    shell
        .environment()
        .putAll(Map.of("BROKER_LOG_DIR", broker.toString(), "BACKUP_DIR", folder.toString()));
    assertEquals(0, shell.start().waitFor());
    run("check", broker).assertIs(0);
  }

  @Test
  void theFindersFolderIsNeitherAClusterNorABroker() throws IOException {
    Path fleet = copy("healthy-after-outage").getParent();
    Printed usual = run(fleet);
    Path partition = Files.createDirectories(fleet.resolve("__MACOSX/cluster/kafka1/foo-0"));
    Files.writeString(partition.resolve("._00000000000000000000.log"), APPLE_DOUBLE);
    assertEquals(usual, run(fleet));
    run("fleet", fleet, "--out", folder.resolve("out")).assertIs(0);
  }
}
