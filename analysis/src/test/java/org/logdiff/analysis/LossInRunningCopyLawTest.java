package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * Each file of a running cluster is copied at a moment of its own, in any order, while no cleaner
 * works. The logs are being written and have just rolled, which is no reason to doubt a true loss.
 */
class LossInRunningCopyLawTest {
  private static final Map<FindingKind, String> LOSSES =
      Map.of(
          FindingKind.LOST_TOMBSTONE, "brokers 4 | k=1 | away 2 | k=- | f=1 | clean | back 2 | g=1",
          FindingKind.LOST_ABORT_MARKER,
              "brokers 4 | p3: begin k=1 | away 2 | p3: abort | f=1 | clean | p3: begin j=1 commit | f=2 | clean | back 2 | p3: begin h=1 commit | g=1");
  private static final int MOMENTS = 10;

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("logdiff.copies", Effort.of(12, 1000)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRealLossStillComesFirst(int seed) {
    FindingKind kind = seed % 2 == 0 ? FindingKind.LOST_TOMBSTONE : FindingKind.LOST_ABORT_MARKER;
    SplittableRandom random = new SplittableRandom(seed);
    List<Map<String, byte[]>> moments = new ArrayList<>();
    StringBuilder steps = new StringBuilder(LOSSES.get(kind));
    Set<Integer> open = new HashSet<>();
    RealLife life = null;
    for (int moment = 0; moment < MOMENTS; moment++) {
      steps.append(" | ").append(traffic(random, open));
      life = new RealLife(History.history(steps.toString()), seed);
      moments.add(life.files(Knowledge.METADATA));
    }
    Map<String, byte[]> files = copied(moments, random);
    files.keySet().removeIf(file -> seed % 3 == 0 && file.contains("__cluster_metadata"));
    files.keySet().removeIf(file -> file.endsWith(CleanShutdownMarker.FILE_NAME));
    String history = steps.toString().replaceAll("v+", "v");

    try (MemoryDirectory directory = new MemoryDirectory(files, life.aftermath().nowMs());
        EvidenceView view = EvidenceView.shared().newRun()) {
      ComparisonRequest request =
          ComparedHistory.request(
              life.logDirs(directory.path()), "foo", OperatorStatement.NONE, GivenConfig.NONE);
      PartitionReport report =
          Comparison.result(view, request, Progress.NONE).report().partitions().get(0);
      assertEquals(Verdict.INCONSISTENT, report.verdict(), history);
      assertEquals(kind, report.findings().get(0).kind(), history);
      assertEquals(
          Set.of("kafka2"),
          report.findings().stream()
              .filter(each -> each.severity() == Severity.ERROR)
              .map(Finding::replica)
              .collect(Collectors.toSet()),
          history);
    }
  }

  private static String traffic(SplittableRandom random, Set<Integer> open) {
    int producer = 1 + random.nextInt(2);
    String record = "x" + random.nextInt(3) + "=" + (random.nextInt(4) == 0 ? "-" : "1");
    return switch (random.nextInt(8)) {
      case 0 -> "roll " + (1 + random.nextInt(3)) + " | " + record;
      case 1 -> "leader " + (random.nextBoolean() ? 1 : 3) + " | " + record;
      // Enough bytes for an entry in the indexes.
      case 2 -> "y=" + "v".repeat(4200) + " | " + record;
      case 3 -> record;
      default -> {
        if (open.add(producer)) {
          yield "p" + producer + ": begin " + record;
        }
        open.remove(producer);
        yield "p" + producer + (random.nextBoolean() ? ": commit" : ": abort");
      }
    };
  }

  /** A directory is listed before its files are read. */
  private static Map<String, byte[]> copied(
      List<Map<String, byte[]>> moments, SplittableRandom random) {
    Map<String, byte[]> files = new HashMap<>();
    Map<Path, Integer> listedAt = new HashMap<>();
    for (String file :
        moments.stream().flatMap(each -> each.keySet().stream()).distinct().sorted().toList()) {
      int listed =
          listedAt.computeIfAbsent(Path.of(file).getParent(), any -> random.nextInt(MOMENTS));
      byte[] content = moments.get(random.nextInt(listed, MOMENTS)).get(file);
      if (moments.get(listed).containsKey(file) && content != null) {
        files.put(file, content);
      }
    }
    return files;
  }
}
