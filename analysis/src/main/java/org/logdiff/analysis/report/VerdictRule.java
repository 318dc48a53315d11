package org.logdiff.analysis.report;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.KindTable;

/** What findings and gaps in the examination make of a partition. */
public final class VerdictRule {
  private VerdictRule() {}

  /**
   * Damage by itself says nothing of the replicas' agreement: it leaves the verdict open, though it
   * is an error. Replicas that serve different data are inconsistent, whichever of them is right.
   */
  public static Verdict of(List<Finding> findings, List<NotExamined> notes) {
    boolean isInconsistent =
        findings.stream()
            .anyMatch(finding -> KindTable.of(finding).verdict() == Verdict.INCONSISTENT);
    if (isInconsistent) {
      return Verdict.INCONSISTENT;
    }
    boolean isOpen =
        findings.stream().anyMatch(VerdictRule::leavesOpen)
            || notes.stream().anyMatch(NotExamined::leavesVerdictOpen);
    return isOpen ? Verdict.UNDETERMINED : Verdict.CONSISTENT;
  }

  /** Replicas that have all lost one marker agree with each other, but none of them is correct. */
  public static boolean leavesOpen(Finding finding) {
    return KindTable.of(finding).verdict() == Verdict.UNDETERMINED
        || finding.detail().open().isPassedByCleaner();
  }
}
