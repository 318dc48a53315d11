package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.command.compare.StagedComparison;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;
import tools.jackson.databind.JsonNode;

/**
 * The findings of each lost key are made after the verdict, and are the same as if made at once.
 */
@Tag(Effort.SLOW)
class LargeJsonTest {
  @TempDir static Path cluster;
  @TempDir Path results;

  @BeforeAll
  static void loseTombstones() throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            cluster.toString(),
            "--shape",
            "broken",
            "--partitions",
            "2",
            "--records",
            "1000",
            "--records-per-batch",
            "10"));
  }

  /** The last statement is contradicted, so the findings are those without it. */
  @ParameterizedTest
  @ValueSource(
      strings = {"-k", "--no-unclean-election --away 2", "--no-unclean-election --away none"})
  void theJsonIsThatOfOneStage(String options) throws IOException {
    JsonNode staged = partitions(options);
    assertTrue(staged.at("/1/findings").size() > 80);
    assertEquals(0, staged.at("/1/findingsNotListed").asInt());
    // The questions quote the command line. The --all after --describe is that of kafka-configs.sh.
    assertEquals(
        partitions(options + " --all")
            .toString()
            .replaceAll("(?<!--describe) --all|,\"--all\"", ""),
        staged.toString());
  }

  private static JsonNode partitions(String options) throws IOException {
    return JsonRun.of(Stream.concat(Stream.of(cluster), Stream.of(options.split(" "))).toArray())
        .get("partitions");
  }

  @Test
  void theVerdictAndTheKeysComeBeforeTheJson() throws IOException {
    Path json = results.resolve("all.json");
    Path keys = results.resolve("keys");
    List<Boolean> wasJsonThere = new ArrayList<>();
    OutputStream screen =
        new OutputStream() {
          @Override
          public void write(int any) {
            wasJsonThere.add(Files.exists(json));
          }
        };
    assertEquals(
        1,
        Program.run(
            new TestConsole(screen).console,
            cluster.toString(),
            "--json",
            json.toString(),
            "--keys",
            keys.toString()));
    assertEquals(Set.of(false), Set.copyOf(wasJsonThere));
    assertTrue(Files.getLastModifiedTime(keys).compareTo(Files.getLastModifiedTime(json)) <= 0);
  }

  @Test
  void onlyTheSecondStageMakesTheFindingsAndEachStepIsCounted() {
    Set<String> ended = ConcurrentHashMap.newKeySet();
    Progress progress =
        new Progress() {
          @Override
          public void advanced(String step, long bytesDone, long bytesTotal) {}

          @Override
          public void counted(String step, long done, long total, String unit) {
            if (done == total) {
              ended.add(step + " in " + unit);
            }
          }
        };
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(List.of(List.of(cluster)))
            .threads(1)
            .memoryBytes(64 << 20)
            .listedFindings(1000)
            .build();
    try (EvidenceView view = new EvidenceView()) {
      StagedComparison<Progress> staged = Comparison.inStages(view, request, Progress.NONE);
      assertTrue(FurtherKeys.lackFindings(staged.first().report().partitions().get(1).findings()));
      assertFalse(
          FurtherKeys.lackFindings(
              staged
                  .withAllFindings()
                  .orElseThrow()
                  .apply(progress)
                  .report()
                  .partitions()
                  .get(1)
                  .findings()));
    }
    assertTrue(
        ended.containsAll(
            List.of("foo-1: listing the keys of a loss in keys", "planning in partitions")),
        ended::toString);
  }
}
