package org.logdiff.analysis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.CopyDoubts;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.StatedBrokers;
import org.logdiff.analysis.model.FileFault;
import org.logdiff.analysis.model.OneFault;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.RunningCopy;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;

/**
 * Compares {@link RunningCopy copies of running brokers}, with and without the metadata log.
 * Arguments: the first seed, and the number of seeds.
 */
final class RunningCopyCampaign {
  static final String UNSTATED = "nothing says that it trusts the copy: ";

  private static final List<FileFault> FAULTS =
      Stream.of(FileFault.values()).filter(FileFault::isOfSegment).toList();

  /** The repairs, and the questions whose answer gives one. */
  private static final Set<String> REPAIRS =
      Set.of(
          "rebuild-by-reassignment", "rebuild-on-disk", "decide", "decide-keys", "choose-values");

  /** These lose data, so a copy that may be torn is no reason for them. */
  private static final Set<String> LAST_RESORTS =
      Set.of("salvage", "choose-values", "choose-replica");

  final List<String> violations = new ArrayList<>();
  final Map<String, Integer> counts = new TreeMap<>();

  public static void main(String[] args) {
    long first = Long.parseLong(args[0]);
    RunningCopyCampaign campaign = new RunningCopyCampaign();
    LongStream.range(first, first + Long.parseLong(args[1]))
        .forEach(seed -> {
          campaign.judgeHealthy(seed);
          campaign.judgeFaulty(seed);
        });
    campaign.violations.forEach(System.out::println);
    campaign.counts.forEach((row, count) -> System.out.printf("%6d  %s%n", count, row));
    System.exit(campaign.violations.isEmpty() ? 0 : 1);
  }

  /**
   * No replica is called wrong, and each doubt names the copy. A torn copy without a sign of that
   * can get a probable error.
   */
  void judgeHealthy(long seed) {
    try (RamDirectory directory = new RamDirectory()) {
      RunningCopy.Copies copies = RunningCopy.ofHealthy(seed, directory.path());
      for (boolean hasMetadata : List.of(false, true)) {
        Result<ComparisonReport> result =
            compare(
                copies.cluster(), directory.path(), hasMetadata, seed % 2 == 0, GivenConfig.NONE);
        PartitionReport report = result.report().partitions().get(0);
        String name = "seed " + seed + (hasMetadata ? " with" : " without") + " the metadata log: ";
        count("healthy: " + report.verdict());
        result.partition("foo-0").assessment().replicas().stream()
            .filter(each -> each.is(ReplicaState.WRONG))
            .forEach(each -> violations.add(name + each.name() + " is " + each.state()));
        result.plan().actions().stream()
            .map(each -> each.type().id())
            .filter(LAST_RESORTS::contains)
            .forEach(each -> violations.add(name + "the plan has the step " + each));
        // The histories let a cleaner pause for days.
        report.findings().stream()
            .filter(each -> each.kind() != FindingKind.STALLED_CLEANER)
            .filter(each ->
                (each.severity() == Severity.ERROR
                        && !each.isDoubted(CopyDoubt.Reason.CHANGED_WITHOUT_SIGN))
                    || (each.severity() == Severity.WARNING && !namesCopy(each)))
            .map(Finding::summary)
            .limit(1)
            .forEach(each -> violations.add(name + each));
        report.findings().stream()
            .filter(each -> each.severity() == Severity.ERROR && KindMeaning.asksWhoIsCorrect(each))
            .filter(each -> !namesCopy(each) && !isOnlyLikelyByCopy(each))
            .forEach(each -> violations.add(name + UNSTATED + each.summary()));
        List<String> open =
            report.notExamined().stream()
                .filter(NotExamined::leavesVerdictOpen)
                .map(NotExamined::why)
                .toList();
        if (!open.isEmpty()
            && open.stream().noneMatch(each -> each.contains("copied") || each.contains("copy"))
            && report.findings().stream().noneMatch(RunningCopyCampaign::namesCopy)) {
          violations.add(name + open.get(0));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The first copy's plan has a repair, or pauses compaction for a second copy. That one's plan has
   * a repair.
   */
  void judgeFaulty(long seed) {
    try (RamDirectory directory = new RamDirectory()) {
      FileFault fault = FAULTS.get((int) (seed / 3 % FAULTS.size()));
      Optional<RunningCopy.Copies> copies = RunningCopy.after(fault, seed, directory.path());
      if (copies.isEmpty() || Set.copyOf(copies.get().cluster().served().values()).size() == 1) {
        return;
      }
      for (boolean hasMetadata : List.of(false, true)) {
        for (Path copy : copies.get().directories()) {
          boolean isFirst = copy.equals(copies.get().directories().get(0));
          Result<ComparisonReport> result =
              compare(
                  copies.get().cluster(),
                  copy,
                  hasMetadata,
                  true,
                  isFirst ? GivenConfig.NONE : paused());
          Verdict verdict = result.report().partitions().get(0).verdict();
          List<String> steps =
              result.plan().actions().stream().map(each -> each.type().id()).toList();
          boolean hasRepair = steps.stream().anyMatch(REPAIRS::contains);
          count(
              "faulty, %s copy: %s, %s"
                  .formatted(copy.getFileName(), verdict, hasRepair ? "a repair" : "no repair"));
          if (!hasRepair
              && !(isFirst && steps.containsAll(List.of("pause-compaction", "compare")))) {
            violations.add(
                "seed %d, %s, %s copy %s the metadata log: %s, and the plan has no repair"
                    .formatted(
                        seed,
                        fault,
                        copy.getFileName(),
                        hasMetadata ? "with" : "without",
                        verdict));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The plan asks for the topic's settings with the second copy. */
  private static GivenConfig paused() {
    try {
      return GivenConfig.of(List.of("min.compaction.lag.ms=99999999999999"));
    } catch (InvalidConfigException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean isOnlyLikelyByCopy(Finding finding) {
    return finding.assumptions().contains(CopyDoubts.ONE_PASS)
        && (FindingCertainty.isOnlyMostLikely(finding)
            || FindingCertainty.of(finding) != FindingCertainty.PROVEN);
  }

  private static boolean namesCopy(Finding finding) {
    return finding.mayBeOfIncompleteCopy()
        || finding.isDoubted(CopyDoubt.Reason.CHANGED_WITHOUT_SIGN)
        || finding.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN);
  }

  private void count(String row) {
    counts.merge(row, 1, Integer::sum);
  }

  /**
   * @param isStatedRunning as by {@code --brokers-were running}
   */
  private static Result<ComparisonReport> compare(
      OneFault cluster, Path copy, boolean hasMetadata, boolean isStatedRunning, GivenConfig config)
      throws IOException {
    List<Path> logDirs = Stream.of("kafka1", "kafka2", "kafka3").map(copy::resolve).toList();

    for (Path logDir : logDirs) {
      FileTime copied = Files.getLastModifiedTime(logDir.resolve("replication-offset-checkpoint"));
      Map<String, byte[]> metadata =
          hasMetadata ? OneFaultCampaign.metadataOf(cluster, copied.toMillis()) : Map.of();
      for (Map.Entry<String, byte[]> each : metadata.entrySet()) {
        Path file = logDir.resolve(each.getKey());
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.write(file, each.getValue()), copied);
      }
    }

    try (EvidenceView view = EvidenceView.shared().newRun()) {
      StatedBrokers.of(view).set(Optional.of(true).filter(any -> isStatedRunning));
      return Comparison.result(
          view,
          ComparedHistory.request(logDirs, "foo", OperatorStatement.NONE, config),
          Progress.NONE);
    }
  }
}
