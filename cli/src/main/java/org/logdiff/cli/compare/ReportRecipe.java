package org.logdiff.cli.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.diagnosis.assess.EarlierFingerprints;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.json.RequestJson;
import org.logdiff.cli.option.BrokersWereOption;
import org.logdiff.cli.option.KnownInReport;
import org.logdiff.cli.option.RedactedResult;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Everything besides the files that decides what a report says. The comparison, the shell and
 * {@code verify-evidence} all make their reports by a recipe, and the JSON records it.
 *
 * @param known the fingerprints of {@code --known}
 * @param options the same request in words, each as {@code --name} or {@code --name=value}
 */
public record ReportRecipe(
    ComparisonRequest request,
    boolean requiresAllReplicas,
    Set<String> known,
    List<String> options) {
  /** The options of the comparison that change its report, apart from {@code --known}. */
  private static final List<String> RECORDED =
      List.of(
          "--partition",
          "--topic",
          "--exclude-topic",
          "--finding",
          "--max-keys",
          "--ignore-ids",
          "--require-all-replicas",
          "--config",
          "--broker-logs",
          "--no-unclean-election",
          "--away",
          "--cannot-answer",
          BrokersWereOption.NAME,
          "--show-keys",
          "--show-values",
          "--manifest",
          "--reveal",
          "--redact-topics");

  /** Says that replicas were fetched from a running cluster. The address is not recorded. */
  public static final String FETCHED = "--bootstrap-server";

  public ReportRecipe {
    known = Set.copyOf(known);
    options = List.copyOf(options);
  }

  /** The options of a command line that a recipe records. */
  public static List<String> optionsOf(ParseResult parsed) {
    List<String> options = new ArrayList<>();
    for (String name : RECORDED) {
      OptionSpec option = parsed.matchedOption(name);
      if (option != null && option.arity().max() == 0) {
        if (option.<Boolean>getValue()) {
          options.add(name);
        }
      } else if (option != null) {
        for (String value : option.originalStringValues()) {
          options.add(name + "=" + value);
        }
      }
    }
    if (parsed.hasMatchedOption(FETCHED)) {
      options.add(FETCHED);
    }
    return options;
  }

  /** The same recipe, in which an option has these words in place of its earlier ones. */
  public ReportRecipe withOption(String name, List<String> words) {
    List<String> others = new ArrayList<>(options);
    others.removeIf(option -> option.equals(name) || option.startsWith(name + "="));
    others.addAll(words);
    return new ReportRecipe(request, requiresAllReplicas, known, others);
  }

  /** The same recipe for another form of its request. */
  public ReportRecipe withRequest(ComparisonRequest other) {
    return new ReportRecipe(other, requiresAllReplicas, known, options);
  }

  /**
   * Turns what the comparison has found into the result that is shown.
   *
   * @param at when the brokers of the plan would start
   */
  public Result<ComparisonReport> finished(
      EvidenceView view, Result<ComparisonReport> compared, Instant at) {
    return finished(view, compared, at, Progress.NONE);
  }

  /** The same, with the progress of the brokers' simulated starts. */
  public Result<ComparisonReport> finished(
      EvidenceView view, Result<ComparisonReport> compared, Instant at, Progress progress) {
    ComparisonReport report = compared.report();
    report = requiresAllReplicas ? report.requiringAllReplicas() : report;
    report = known.isEmpty() ? report : report.without(known);
    return new GivenCluster(
            view,
            request.directories(),
            request.config(),
            request.namesNodes(),
            request.brokerNames(),
            at.toEpochMilli())
        .complete(
            Results.revised(compared, report, each -> Comparison.resultOf(view, each)),
            known,
            progress);
  }

  /** A redacted report has fingerprints of its own, which may be known too. */
  public Result<ComparisonReport> redacted(
      EvidenceView view, Result<ComparisonReport> finished, Redaction redaction) {
    if (redaction == Redaction.NONE) {
      return finished;
    }
    Function<ComparisonReport, Result<ComparisonReport>> resultOf =
        report -> Comparison.resultOf(view, report);
    Result<ComparisonReport> redacted =
        RedactedResult.of(redaction, finished, ComparisonReport.class, resultOf);
    return Results.revised(
        redacted,
        redacted.report().without(known),
        new KnownInReport(known).without(redacted.ofStarts()),
        resultOf);
  }

  /** The recipe as the JSON of a report has it. */
  public RequestJson json(EvidenceView view, ComparisonReport shown, Redaction redaction) {
    // Anybody could test a guessed key against a fingerprint that was made without the secret.
    Stream<String> fingerprints =
        redaction == Redaction.NONE
            ? knownAsToday(shown).stream()
            : shown.partitions().stream()
                .flatMap(partition ->
                    FurtherKeys.muting(partition.background().knownFindings(), partition.findings())
                        .stream());
    boolean hasQuestion =
        shown.partitions().stream()
            .anyMatch(partition -> partition.background().premises().question() != null);
    List<List<Path>> brokers = Intake.of(view, request.directories()).brokers();
    return new RequestJson(
        /* nodeIds= */ brokers.stream()
            .flatMap(broker -> nodeIdOf(view, broker).stream())
            .distinct()
            .sorted()
            .toList(),
        /* partitionDirectories= */ partitionDirectoriesIn(view, brokers),
        /* options= */ options.stream().map(redaction::ofOption).toList(),
        /* known= */ fingerprints.sorted().toList(),
        /* commandLine= */ hasQuestion ? request.statement().commandLine() : List.of());
  }

  /** The same holds for the fingerprints of earlier releases, so the present ones replace them. */
  private Set<String> knownAsToday(ComparisonReport shown) {
    Set<String> today = new HashSet<>(known);
    for (PartitionReport partition : shown.partitions()) {
      EarlierFingerprints.forEach(
          partition.background().knownFindings(),
          (earlier, present) -> {
            if (today.remove(earlier)) {
              today.add(present);
            }
          });
    }
    return today;
  }

  /** How many of the brokers' directories hold segments themselves. */
  public static int partitionDirectoriesIn(EvidenceView view, List<List<Path>> brokers) {
    return (int)
        brokers.stream()
            .flatMap(List::stream)
            .filter(directory -> hasSegments(view, directory))
            .count();
  }

  private static boolean hasSegments(EvidenceView view, Path directory) {
    try {
      return PartitionDirectory.list(view, directory)
          .filter(each -> !each.segments().isEmpty())
          .isPresent();
    } catch (IOException e) {
      return false; // the comparison reports what it cannot read
    }
  }

  /** The node id of one broker's directories; empty if they do not show it. */
  public static Optional<Integer> nodeIdOf(EvidenceView view, List<Path> directories) {
    for (Path directory : directories) {
      try {
        OptionalInt nodeId = LogDirectory.nodeIdOf(view, directory);
        if (nodeId.isPresent()) {
          return Optional.of(nodeId.getAsInt());
        }
      } catch (IOException e) {
        // the comparison reports what it cannot read
      }
    }
    return Optional.empty();
  }
}
