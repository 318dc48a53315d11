package org.logdiff.analysis.report;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.ReplicaState;
import org.logdiff.analysis.plan.Planner;
import org.logdiff.analysis.plan.words.Remedies;
import org.logdiff.format.Internal;

/**
 * A partition for somebody who reads three lines.
 *
 * @param wrong replicas that lack something by every reading of a finding
 * @param right replicas that nothing speaks against
 * @param who both in words, with what stays open
 * @param since when the first of it happened; null if nothing tells
 * @param now what to do at once, in words
 */
@Internal
public record Brief(
    List<String> wrong, List<String> right, String who, TimelineEntry since, String now) {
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
            String.join("; ", Remedies.urgent(Planner.of(Assessment.of(partition))))));
  }

  private static String withPremises(String who, Premises premises) {
    String words = premises.inWords();
    return words.isEmpty() ? who : who + (who.endsWith(".") ? " " : ". ") + words;
  }

  private static String who(Trust trust) {
    if (trust.lacking().isEmpty()
        && trust.names(ReplicaState.COPY_INCOMPLETE).isEmpty()
        && !trust.right().isEmpty()) {
      return "none yet. The next start of "
          + Words.and(trust.names(ReplicaState.UNSAFE_TO_START))
          + " goes wrong.";
    }
    if (trust.lacking().isEmpty()) {
      return !trust.names(ReplicaState.ONLY_COPY).isEmpty()
          ? "none by itself. " + trust.inWords()
          : trust.names(ReplicaState.COPY_INCOMPLETE).isEmpty()
              ? "cannot be told. The replicas differ, and either side may be at fault."
              : "cannot be told. The files of "
                  + Words.and(trust.names(ReplicaState.COPY_INCOMPLETE))
                  + " may not have been copied whole.";
    }
    return (trust.wrong().isEmpty()
            ? "probably " + Words.and(trust.lacking())
            : Words.and(trust.wrong()))
        + ". "
        + (trust.right().isEmpty() ? trust.inWords() : "Right: " + Words.and(trust.right()));
  }
}
