package org.logdiff.analysis.evidence.replica.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.replica.intake.GivenEntry.Use;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * The law of the intake, over directories made up at random: each path given, and each entry of a
 * log dir that is taken, is told of exactly once; and a directory with segments is used, or leaves
 * the verdict open, or lies beside the partition that it is a copy of.
 */
class IntakeLawTest {
  private static final int DIRECTORIES = 300;

  private static final List<String> NAMES =
      List.of(
          "foo-0",
          "foo-1",
          "foo-0 (copy)",
          "foo-0.bak",
          "foo-0-1",
          "broker1_foo-0",
          "backup",
          "kafka-0",
          "data",
          "lost+found",
          "meta.properties",
          "replication-offset-checkpoint",
          "remote-log-index-cache",
          "foo-0.0123456789abcdef0123456789abcdef-delete",
          "00000000000000000000.log",
          "notes.txt",
          ".DS_Store",
          "\u00e9-0",
          "-0");

  @TempDir Path temporary;

  @Test
  @Tag(Effort.SLOW)
  void nothingIsPassedOver() throws IOException {
    Path broker = Samples.named("lost-tombstone").broker("kafka1");
    for (int seed = 0; seed < DIRECTORIES; seed++) {
      Path root = temporary.resolve("case-" + seed);
      Random random = new Random(seed);
      List<List<Path>> given = new ArrayList<>();
      for (int i = 0; i <= random.nextInt(3); i++) {
        Path argument = root.resolve("given-" + i);
        fill(argument, random, 3, broker);
        given.add(List.of(argument));
      }
      holds(Intake.of(EvidenceView.shared(), given), given, "seed " + seed);
    }
  }

  private static void fill(Path directory, Random random, int depth, Path broker)
      throws IOException {
    Files.createDirectories(directory);
    for (int i = random.nextInt(5); i > 0; i--) {
      String name = NAMES.get(random.nextInt(NAMES.size()));
      Path entry = directory.resolve(name);
      if (Files.exists(entry)) {
        continue;
      }
      if (name.equals("meta.properties")) {
        Files.copy(broker.resolve(name), entry);
      } else if (name.endsWith(".log")) {
        Files.copy(broker.resolve("foo-0").resolve(name), entry);
      } else if (depth > 0 && random.nextInt(4) > 0) {
        fill(entry, random, depth - 1, broker);
      } else {
        Files.createFile(entry);
      }
    }
  }

  private static void holds(Intake intake, List<List<Path>> given, String which)
      throws IOException {
    List<Path> told = intake.entries().stream().map(GivenEntry::path).toList();
    assertEquals(Set.copyOf(told).size(), told.size(), which + ": told twice");
    for (List<Path> argument : given) {
      assertTrue(told.containsAll(argument), which + ": a path given is passed over");
    }
    for (Path directory : intake.brokers().stream().flatMap(List::stream).toList()) {
      if (Files.exists(directory.resolve("meta.properties"))) {
        Set<String> there = new TreeSet<>();
        try (Stream<Path> entries = Files.list(directory)) {
          entries.forEach(entry -> there.add(entry.getFileName().toString()));
        }
        Set<String> toldHere =
            told.stream()
                .filter(path -> directory.equals(path.getParent()))
                .map(path -> path.getFileName().toString())
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(there, toldHere, which + ": " + directory);
      }
    }
    for (GivenEntry entry : intake.entries()) {
      assertFalse(
          entry.use() == Use.USED && entry.mayHideFault(), which + ": used and open " + entry);
      if (entry.use() == Use.NOT_USED && !entry.mayHideFault()) {
        assertTrue(
            !holdsLogs(entry.path()) || entry.why().startsWith("another copy of"),
            which + ": silent " + entry);
      }
    }
  }

  private static boolean holdsLogs(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return false;
    }
    List<DirectoryEntry> entries = EvidenceView.shared().list(path);
    return PlaceFinder.holdsLogs(entries);
  }
}
