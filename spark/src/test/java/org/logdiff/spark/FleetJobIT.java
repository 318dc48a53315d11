package org.logdiff.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.Program;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.input.unpack.Unpacker;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;

/** The jar on a real Spark gives the rows of {@code logdiff fleet}, whatever fails on the way. */
class FleetJobIT {
  @TempDir Path folder;
  private Path fleet;
  private Path out;
  private List<String> expected;

  @BeforeEach
  void onOneMachine() throws IOException {
    fleet = Files.createDirectory(folder.resolve("fleet"));
    out = folder.resolve("out");
    for (String name :
        List.of("healthy", "healthy-message-formats", "lost-tombstone", "unclean-election")) {
      addCluster(name, name);
    }
    Path slim = Files.createDirectory(fleet.resolve("_slim [eu]"));
    for (Path broker : Samples.named("lost-abort-marker-read-tv2-killed").brokers()) {
      assertEquals(
          0, logdiff("collect", broker, "--to", slim.resolve(broker.getFileName() + ".tar.zst")));
    }
    assertEquals(1, logdiff("fleet", fleet, "--out", folder.resolve("plain")));
    expected = rows(folder.resolve("plain/clusters"));
  }

  @Test
  void inLocalMode() throws Exception {
    try (LocalSpark spark = new LocalSpark(folder)) {
      assertEnds(
          2,
          "of direct memory",
          spark.submit("local[2]", FleetJob.class, fleet, "--out", out, "--memory", "2g"));
      assertEnds(
          0,
          "Verdict: inconsistent",
          spark.submit("local[2]", FleetJob.class, fleet, "--out", out));
      assertEquals(expected, rows(out.resolve("clusters")));
      assertEnds(
          0,
          "",
          spark.submit(
              "local", ParquetLines.class, out.resolve("rows.parquet"), folder.resolve("lines")));
      assertEquals(expected, rows(folder.resolve("lines")));
    }
    assertNothingIsLeft();
  }

  @Test
  void onAMasterWithAWorkerAndAStoreThatFails() throws Exception {
    addCluster("behind", "unreadable");
    Path faults = Files.createDirectory(folder.resolve("faults"));
    for (String fault : List.of("error", "throw", "kill")) {
      Files.createFile(faults.resolve(fault));
    }
    try (LocalSpark spark = new LocalSpark(folder)) {
      assertEnds(
          0,
          "1 failed",
          spark.submit(
              spark.standalone(), FleetJob.class, "flaky:" + fleet, "--out", "flaky:" + out));
    }
    assertEquals(0, faults.toFile().list().length);
    Map<Boolean, List<String>> rows =
        rows(out.resolve("clusters")).stream()
            .collect(Collectors.partitioningBy(row -> row.contains("\"unreadable\"")));
    assertEquals(expected, rows.get(false));
    assertEquals(1, rows.get(true).stream().filter(row -> row.contains("503 Slow Down")).count());
    assertNothingIsLeft();
  }

  private void addCluster(String sample, String name) throws IOException {
    Files.move(
        Samples.named(sample).copyTo(folder.resolve("copy")).directory(), fleet.resolve(name));
  }

  private void assertNothingIsLeft() throws IOException {
    try (Stream<Path> left = Files.walk(folder.resolve("tmp"))) {
      assertEquals(
          List.of(),
          left.filter(path -> path.getFileName().toString().matches("logdiff-\\d+")).toList());
    }
  }

  private static void assertEnds(int status, String words, LocalSpark.Ended ended) {
    assertEquals(status, ended.status(), ended.output());
    assertTrue(ended.output().replaceAll("\\s+", " ").contains(words), ended.output());
  }

  private static int logdiff(Object... words) {
    Console console =
        new Console(
            OutputStream.nullOutputStream(),
            OutputStream.nullOutputStream(),
            false,
            false,
            true,
            Map.of());
    console.use(new EvidenceView(new Unpacker(Path.of(System.getProperty("java.io.tmpdir")))));
    return Program.run(console, Stream.of(words).map(Object::toString).toArray(String[]::new));
  }

  private static List<String> rows(Path directory) throws IOException {
    List<String> rows = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(path -> path.toString().matches(".*\\.jsonl?")).toList()) {
        rows.addAll(Files.readAllLines(file));
      }
    }
    return rows.stream().sorted().toList();
  }
}
