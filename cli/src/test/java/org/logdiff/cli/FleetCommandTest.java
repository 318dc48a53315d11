package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.SlimRuns.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import org.logdiff.samples.generate.GenerateFleet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A row for each partition, the same however the work is cut. */
@Tag(Effort.SLOW)
class FleetCommandTest {
  @TempDir Path folder;
  private Path fleet;
  private Path out;

  @BeforeEach
  void places() throws IOException {
    fleet = Files.createDirectory(folder.resolve("fleet"));
    out = folder.resolve("out");
  }

  @Test
  @Tag(Effort.LONG)
  void findsThePlantedFaultsAloneAndInShards() throws IOException {
    List<String> planted = GenerateFleet.generate(fleet, 2, 1010, 7);
    assertEquals(1, run("fleet", fleet, "--out", out).status());
    List<JsonNode> rows = rows(out);
    assertEquals(2020, rows.size());
    assertEquals(
        planted,
        rows.stream()
            .flatMap(row ->
                row.findValuesAsString("id").stream()
                    .map(id ->
                        row.get("cluster").asString()
                            + " "
                            + row.get("partition").asString()
                            + " "
                            + id))
            .distinct()
            .sorted()
            .toList());
    Path sharded = folder.resolve("sharded");
    for (String shard : List.of("2/3", "1/3")) {
      assertEquals(0, run("fleet", fleet, "--out", sharded, "--shard", shard).status());
    }
    assertTrue(run("fleet", "--merge", "--out", sharded).out().contains("1000 failed"));
    assertEquals(rows.size(), rows(sharded).size());
    run("fleet", fleet, "--out", sharded, "--shard", "0/3");
    assertEquals(1, run("fleet", "--merge", "--out", sharded).status());
    assertEquals(rows, rows(sharded));
    TemporaryFiles.remove(fleet); // JUnit warns of each link
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost-abort-marker-read-tv2-killed", "unclean-election", "healthy"})
  void saysWhatThePlainCommandSaysOfDirectoriesAndArchives(String name) throws IOException {
    Sample sample = Samples.named(name).copyTo(fleet);
    Path slim = SlimRuns.collect(sample.brokers(), fleet).get(0);
    assertEquals(run(sample.brokers()).status(), run("fleet", fleet, "--out", out).status());
    assertEquals(Optional.empty(), EvidenceView.shared().standInAt(slim));
    List<JsonNode> rows = rows(out);
    for (JsonNode plain : JsonRun.of(sample.brokers().toArray()).get("partitions")) {
      assertEquals(
          Collections.nCopies(2, essence(plain)),
          rows.stream()
              .filter(row -> row.get("partition").equals(plain.get("partition")))
              .map(FleetCommandTest::essence)
              .toList());
    }
  }

  @Test
  void passesOverWhatIsDoneUnlessItHasChanged() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(fleet);
    assertEquals(0, run("fleet", fleet, "--out", out).status());
    assertTrue(run("fleet", fleet, "--out", out).err().startsWith("0 groups"));
    new Mutation.FlipBit("kafka1/foo-0/00000000000000000000.log", 800).apply(sample.directory());
    Files.setLastModifiedTime(
        sample.broker("kafka1").resolve("foo-0/00000000000000000000.log"), FileTime.fromMillis(0));
    assertEquals(1, run("fleet", fleet, "--out", out).status());
    assertEquals(0, run("fleet", fleet, "--out", out, "--topic", "__*").status());
    assertEquals(2, run("fleet", fleet, "--out", out, "--topic", "nothing").status());
  }

  @Test
  void whatFailsHasARowAndIsTriedAgain() throws IOException {
    Path log =
        Samples.named("healthy")
            .copyTo(fleet)
            .broker("kafka1")
            .resolve("foo-0/00000000000000000000.log");
    Files.delete(log);
    Files.createSymbolicLink(log, folder.resolve("nowhere"));
    Files.writeString(fleet.resolve("torn.tar.zst"), "no archive");
    assertEquals(2, run("fleet", fleet, "--out", out).status());
    assertEquals(
        List.of("foo-0", "null"),
        rows(out).stream()
            .filter(row -> row.get("verdict").asString().equals("failed"))
            .map(row -> row.get("partition").asString("null"))
            .toList());
    assertTrue(run("fleet", fleet, "--out", out).err().startsWith("2 groups"));
  }

  @Test
  void earlierRowsServeAsKnownFindings() throws IOException {
    Samples.named("lost-tombstone").copyTo(fleet);
    assertTrue(
        run("fleet", fleet, "--out", out)
            .out()
            .contains("Broker 2 (lost-tombstone/kafka2): 1 error in 1 partition, since"));
    assertEquals(
        0,
        run(
                "fleet",
                fleet,
                "--out",
                folder.resolve("next"),
                "--known",
                out.resolve("clusters/lost-tombstone.jsonl"))
            .status());
    assertTrue(run("fleet", fleet, "--out", fleet.resolve("out")).err().contains("being examined"));
    assertTrue(
        run("fleet", fleet, "--out", out, "--shard", "4/4").err().contains("is not a shard"));
  }

  private static String essence(JsonNode partition) {
    return partition.get("verdict")
        + " "
        + partition.get("findings").findValuesAsString("fingerprint");
  }

  static List<JsonNode> rows(Path results) throws IOException {
    List<JsonNode> rows = new ArrayList<>();
    try (Stream<Path> files = Files.list(results.resolve("clusters"))) {
      for (Path file : files.sorted().toList()) {
        rows.addAll(
            new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(file.toFile())
                .readAll());
      }
    }
    return rows;
  }
}
