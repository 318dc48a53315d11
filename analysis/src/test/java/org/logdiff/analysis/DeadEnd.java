package org.logdiff.analysis;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;

/**
 * An answer by which nobody can repair a broken partition: no error names one of the replicas that
 * lack something, or none is called right although one in sync is sound. For one that may still
 * catch up a warning is the answer.
 */
final class DeadEnd {
  private static final Set<FindingKind> OF_TAILS =
      EnumSet.of(FindingKind.CONFLICTING_RECORD, FindingKind.POSSIBLY_COMMITTED_TAIL);

  private DeadEnd() {}

  /** What keeps the answer open, in words that are the same for one kind; empty if nothing does. */
  static Optional<String> of(HarmCheck truth, PartitionReport partition) {
    Set<String> blamed =
        partition.findings().stream()
            .filter(finding -> finding.severity() == Severity.ERROR && HarmCheck.blames(finding))
            .map(Finding::replica)
            .collect(Collectors.toSet());
    boolean isSourceNamed = !Planned.truthful(partition).isEmpty();
    if (truth.lacking().isEmpty()) {
      return Optional.empty();
    }
    if (truth.lacking().stream()
        .anyMatch(replica -> !blamed.contains(replica) && !truth.mayStillCatchUp(replica))) {
      return Optional.of("a wrong replica has no error; " + cause(truth, partition));
    }
    return isSourceNamed || truth.sound().isEmpty()
        ? Optional.empty()
        : Optional.of("none is called right; " + cause(truth, partition));
  }

  /** What is supposed of sound replicas; else what was found at all. */
  private static String cause(HarmCheck truth, PartitionReport partition) {
    if (partition.findings().stream().map(Finding::kind).anyMatch(OF_TAILS::contains)) {
      return "a replica still has the tail that an unclean election left";
    }
    Set<String> supposed = new TreeSet<>();
    partition.findings().stream()
        .flatMap(Claim::of)
        .filter(claim -> truth.sound().contains(claim.replica()))
        .filter(claim -> !claim.faults().isEmpty())
        .forEach(claim -> supposed.add(claim.kind().id() + " by " + claim.faults().get(0).event()));
    if (!supposed.isEmpty()) {
      return "supposed of a sound one: " + String.join(", ", supposed);
    }
    List<String> found =
        partition.findings().stream()
            .filter(finding -> finding.severity() == Severity.WARNING)
            .map(finding -> finding.kind().id())
            .distinct()
            .sorted()
            .toList();
    return found.isEmpty() ? "no warning" : "warnings: " + String.join(", ", found);
  }
}
