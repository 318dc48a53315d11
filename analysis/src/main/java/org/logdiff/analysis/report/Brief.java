package org.logdiff.analysis.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A partition for somebody who reads three lines.
 *
 * @param wrong replicas that lack something by every reading of a finding
 * @param right replicas that nothing speaks against
 * @param who both in words, with what stays open
 * @param since when the first of it happened; null if nothing tells
 * @param now what to do at once, in words
 */
public record Brief(
    List<String> wrong, List<String> right, String who, TimelineEntry since, String now) {
  /** Their replica is away, and does no harm until it returns. */
  private static final Set<FindingKind> BEFORE_RETURN =
      EnumSet.of(
          FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP, FindingKind.MARKER_GONE_BEFORE_CATCH_UP);

  public Brief {
    wrong = List.copyOf(wrong);
    right = List.copyOf(right);
  }

  /** Empty if no finding is an error or leaves the verdict open. */
  public static Optional<Brief> of(PartitionReport partition) {
    if (VerdictRule.of(partition.findings(), List.of()) == Verdict.CONSISTENT) {
      return Optional.empty();
    }
    Trust trust = Trust.of(partition);
    TimelineEntry since =
        partition.findings().stream()
            .filter(finding -> finding.severity() == Severity.ERROR)
            .flatMap(finding -> finding.timeline().stream().limit(1))
            .min(Comparator.comparingLong(TimelineEntry::fromMs))
            .orElse(null);
    return Optional.of(
        new Brief(
            trust.wrong(),
            trust.right(),
            withPremises(who(trust), partition.background().premises()),
            since,
            steps(partition).stream()
                .map(step -> step.of(partition.partition()))
                .collect(Collectors.joining("; "))));
  }

  private static String withPremises(String who, Premises premises) {
    String words = premises.inWords();
    return words.isEmpty() ? who : who + (who.endsWith(".") ? " " : ". ") + words;
  }

  private static String who(Trust trust) {
    if (trust.lacking().isEmpty() && trust.incomplete().isEmpty() && !trust.right().isEmpty()) {
      return "none yet. The next start of " + Words.and(trust.unsafeToStart()) + " goes wrong.";
    }
    if (trust.lacking().isEmpty()) {
      return !trust.withOnlyCopy().isEmpty()
          ? "none by itself. " + trust.inWords()
          : trust.incomplete().isEmpty()
              ? "cannot be told. The replicas differ, and either side may be at fault."
              : "cannot be told. The files of "
                  + Words.and(trust.incomplete())
                  + " may not have been copied whole.";
    }
    return (trust.wrong().isEmpty()
            ? "probably " + Words.and(trust.lacking())
            : Words.and(trust.wrong()))
        + ". "
        + (trust.right().isEmpty() ? trust.inWords() : "Right: " + Words.and(trust.right()));
  }

  /**
   * One thing to do at once.
   *
   * @param takesPartition whether the words go on with a partition's name
   */
  record Urgent(String words, boolean takesPartition, boolean forbids) {
    String of(String partition) {
      return takesPartition ? words + partition : words;
    }
  }

  static List<Urgent> steps(PartitionReport partition) {
    Trust trust = Trust.of(partition);
    List<Urgent> steps = new ArrayList<>();
    if (!trust.withOnlyCopy().isEmpty()) {
      steps.add(
          new Urgent(
              "do not start " + Words.or(trust.withOnlyCopy()) + " before you have copied its ",
              true,
              true));
    }
    if (!trust.incomplete().isEmpty()) {
      steps.add(
          new Urgent(
              "if this is a copy, compare the files' names and sizes with the original, and copy again",
              false,
              false));
    }
    if (!trust.unsafeToStart().isEmpty()) {
      steps.add(
          new Urgent(
              "do not start or restart " + Words.or(trust.unsafeToStart()) + " with these files",
              false,
              true));
    }
    Map<Boolean, List<String>> byIsAway =
        trust.lacking().stream()
            .collect(
                Collectors.partitioningBy(
                    replica ->
                        partition.findings().stream()
                            .anyMatch(
                                finding ->
                                    replica.equals(finding.replica())
                                        && BEFORE_RETURN.contains(finding.kind()))));
    if (!byIsAway.get(true).isEmpty()) {
      steps.add(
          new Urgent("do not start " + Words.or(byIsAway.get(true)) + " with its ", true, true));
    }
    if (!byIsAway.get(false).isEmpty() && trust.lacking().size() < partition.replicas().size()) {
      steps.add(new Urgent("do not let " + Words.or(byIsAway.get(false)) + " lead ", true, true));
    }
    steps.add(new Urgent("keep full copies of all replicas", false, false));
    Premises.Question question = partition.background().premises().question();
    if (question != null && !question.options().isEmpty()) {
      steps.add(
          new Urgent("if you can, decide it with " + Words.and(question.options()), false, false));
    }
    return steps;
  }
}
