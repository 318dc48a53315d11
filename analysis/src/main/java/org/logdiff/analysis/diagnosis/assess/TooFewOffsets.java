package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/** What follows from the findings for whose keys the gaps cannot have held a tombstone each. */
public final class TooFewOffsets {
  /** The rule of the step of reasoning that has the count. */
  public static final String RULE = "law C";

  private TooFewOffsets() {}

  private static Stream<Finding> among(List<Finding> findings) {
    return findings.stream().filter(finding -> finding.detail().key().hasTooFewOffsets());
  }

  /** The count as a clause; empty if the gaps suffice. */
  public static Optional<String> proof(List<Finding> findings) {
    return among(findings)
        .flatMap(finding -> finding.reasoning().stream())
        .filter(step -> RULE.equals(step.rule()))
        .map(Step::statement)
        .findFirst();
  }

  /** Whether a replica lacks such keys, and so would hide live keys if it were the leader. */
  public static boolean areLackedBy(String replica, List<Finding> findings) {
    return among(findings)
        .flatMap(TooFewOffsets::losses)
        .anyMatch(cause -> replica.equals(cause.replica()));
  }

  /** Whether no known event explains how the values of some such keys were lost. */
  public static boolean lackKnownCause(List<Finding> findings) {
    return among(findings)
        .anyMatch(finding ->
            losses(finding)
                .flatMap(cause -> cause.faults().stream())
                .allMatch(fault -> fault.event() == LifeEvent.UNKNOWN));
  }

  private static Stream<Reading> losses(Finding finding) {
    return finding.readings().stream()
        .filter(cause -> cause.kind() == FindingKind.UNEXPLAINED_LOSS);
  }
}
