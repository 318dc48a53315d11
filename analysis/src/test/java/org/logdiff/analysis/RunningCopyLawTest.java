package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.examination.CheckedTruncations;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.plan.Action;
import org.logdiff.analysis.plan.ActionType;
import org.logdiff.analysis.plan.Note;
import org.logdiff.analysis.plan.OpenTransactionResults;
import org.logdiff.analysis.plan.Result;
import org.logdiff.analysis.plan.Results;
import org.logdiff.analysis.readiness.GivenCluster;
import org.logdiff.analysis.readiness.MetadataVersions;
import org.logdiff.analysis.readiness.StartReport;
import org.logdiff.analysis.readiness.StartRequest;
import org.logdiff.analysis.readiness.Starts;
import org.logdiff.analysis.replica.StatedBrokers;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.analysis.transaction.survey.SurveyRequest;
import org.logdiff.analysis.transaction.survey.TransactionSurvey;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * Each file of a running cluster is copied at a moment of its own, in any order. No command then
 * states a loss or plans a change, and a real loss is still found.
 */
class RunningCopyLawTest {
  private static final String HEALTHY =
      "brokers 4 | p1: begin a=1 commit | p2: begin b=1 abort | k=1 | k=- | f=1 | clean | g=1";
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
  void aHealthyClusterRaisesNoAlarm(int seed) {
    try (Copy copy = new Copy(HEALTHY, seed)) {
      for (boolean isStated : List.of(true, false)) {
        try (EvidenceView view = EvidenceView.shared().newRun()) {
          StatedBrokers.of(view).set(Optional.of(true).filter(any -> isStated));
          Result<ComparisonReport> compared = copy.compare(view);
          Map<String, Result<?>> answers =
              new TreeMap<>(
                  Map.of(
                      "compare",
                      compared,
                      "check",
                      copy.check(view),
                      "txns",
                      copy.txns(view),
                      "start",
                      copy.start(view)));
          answers.forEach(
              (command, answer) ->
                  assertEquals(
                      List.of(),
                      alarmsOf(answer),
                      command + (isStated ? ", as stated: " : ": ") + copy.history));
          PartitionReport report = compared.report().partitions().get(0);
          // Without the metadata log, a change of leader during a transaction can stay in doubt.
          assertTrue(
              !isStated || !hasMetadata(seed) || report.verdict() == Verdict.CONSISTENT,
              () -> ComparedHistory.findings(report) + " " + report.notExamined());
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRealLossStillComesFirst(int seed) {
    FindingKind kind = seed % 2 == 0 ? FindingKind.LOST_TOMBSTONE : FindingKind.LOST_ABORT_MARKER;
    try (Copy copy = new Copy(LOSSES.get(kind), seed);
        EvidenceView view = EvidenceView.shared().newRun()) {
      PartitionReport report = copy.compare(view).report().partitions().get(0);
      assertEquals(Verdict.INCONSISTENT, report.verdict(), copy.history);
      assertEquals(kind, report.findings().get(0).kind(), copy.history);
      assertEquals(
          Set.of("kafka2"),
          report.findings().stream()
              .filter(each -> each.severity() == Severity.ERROR)
              .map(Finding::replica)
              .collect(Collectors.toSet()),
          copy.history);
    }
  }

  private static boolean hasMetadata(int seed) {
    return seed % 3 != 0;
  }

  /** A plan that first checks that the brokers are down ends there. */
  private static List<String> alarmsOf(Result<?> answer) {
    return Stream.concat(
            answer.partitions().stream()
                .flatMap(each -> each.assessment().findings().stream())
                .filter(
                    each ->
                        each.severity() == Severity.ERROR
                            || each.detail().has(Detail.Fact.LOST_COMMITTED_END))
                .filter(each -> !each.detail().has(Detail.Fact.MAY_BE_OF_RUNNING_COPY))
                .map(each -> each.kind().id() + ": " + each.summary()),
            answer.plan().actions().stream()
                .map(Action::type)
                .takeWhile(type -> type != Note.CHECK_BROKERS_ARE_DOWN)
                .filter(type -> type.effect() != ActionType.Effect.NONE)
                // These only wait for a running transaction, or ask about it.
                .filter(type -> type != Note.WAIT_FOR_TRANSACTION && type != Note.ASK_COORDINATOR)
                .map(ActionType::name))
        .toList();
  }

  private static final class Copy implements AutoCloseable {
    private final MemoryDirectory directory;
    private final List<List<Path>> brokers;
    private final long nowMs;
    private final String history;

    Copy(String before, int seed) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Map<String, byte[]>> moments = new ArrayList<>();
      StringBuilder steps = new StringBuilder(before);
      Set<Integer> open = new HashSet<>();
      RealLife life = null;
      for (int moment = 0; moment < MOMENTS; moment++) {
        steps.append(" | ").append(traffic(random, open));
        life = new RealLife(History.history(steps.toString()), seed);
        moments.add(life.files(Knowledge.METADATA));
      }
      Map<String, byte[]> files = copied(moments, random);
      files.keySet().removeIf(file -> !hasMetadata(seed) && file.contains("__cluster_metadata"));
      files.keySet().removeIf(file -> file.endsWith(CleanShutdownMarker.FILE_NAME));
      history = steps.toString().replaceAll("v+", "v");
      nowMs = life.aftermath().nowMs();
      directory = new MemoryDirectory(files, nowMs);
      brokers = life.logDirs(directory.path()).stream().map(List::of).toList();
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

    Result<ComparisonReport> compare(EvidenceView view) {
      return new GivenCluster(view, brokers, GivenConfig.NONE, false, BrokerNames.STORED, nowMs)
          .complete(Comparison.result(view, request(), Progress.NONE), Set.of(), Progress.NONE);
    }

    private ComparisonRequest request() {
      return new ComparisonRequest(brokers, List.of(), List.of("foo"), 1, 64L << 20, 100);
    }

    Result<?> check(EvidenceView view) {
      CheckRequest request =
          new CheckRequest(
              brokers, List.of(), List.of("foo"), CheckLevel.NORMAL, GivenConfig.NONE, 1);
      return new CheckedTruncations(view, request, BrokerNames.STORED)
          .addedTo(Checkup.result(view, request, BrokerNames.STORED, Progress.NONE), Progress.NONE);
    }

    Result<?> txns(EvidenceView view) {
      return OpenTransactionResults.of(
          view,
          TransactionSurvey.run(
              view,
              new SurveyRequest(
                  brokers,
                  PartitionSelection.ALL,
                  TransactionFilter.ALL,
                  100,
                  1,
                  OptionalInt.empty(),
                  BrokerNames.STORED),
              Progress.NONE::advanced));
    }

    /** The model writes too few files of the internal topics for a start. */
    Result<?> start(EvidenceView view) {
      Result<StartReport> all =
          new Starts(
                  view,
                  new StartRequest(
                      brokers.subList(0, 1),
                      brokers.subList(1, 3),
                      GivenConfig.NONE,
                      nowMs,
                      MetadataVersions.any(),
                      BrokerNames.STORED))
              .result(Optional.empty());
      return Results.of(
          all.report(),
          all.partitions().stream()
              .filter(each -> each.assessment().partition().equals("foo-0"))
              .toList());
    }

    @Override
    public void close() {
      directory.close();
    }
  }
}
