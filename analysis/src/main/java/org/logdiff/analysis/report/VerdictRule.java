package org.logdiff.analysis.report;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.assess.Detail;

/** What findings and gaps in the examination make of a partition. */
@Deprecated(since = "0.1.0")
public final class VerdictRule {
  private static final Set<FindingKind> LEAVES_OPEN =
      EnumSet.of(
          FindingKind.DAMAGED_BATCH,
          FindingKind.DISPUTED_VALUE,
          FindingKind.MISSING_SEGMENT,
          FindingKind.UNACCOUNTED_RECORDS,
          FindingKind.POSSIBLY_COMMITTED_TAIL);

  private VerdictRule() {}

  /**
   * Damage by itself says nothing of the replicas' agreement: it leaves the verdict open, though it
   * is an error. So does a value of which nobody can tell who is right, though it is a warning.
   */
  public static Verdict of(List<Finding> findings, List<NotExamined> notes) {
    boolean isInconsistent =
        findings.stream()
            .anyMatch(
                f ->
                    f.severity() == Severity.ERROR
                        && f.kind() != FindingKind.DAMAGED_BATCH
                        && !f.kind().isOfStart());
    if (isInconsistent) {
      return Verdict.INCONSISTENT;
    }
    boolean isOpen =
        findings.stream().anyMatch(VerdictRule::leavesOpen)
            || notes.stream().anyMatch(NotExamined::leavesVerdictOpen);
    return isOpen ? Verdict.UNDETERMINED : Verdict.CONSISTENT;
  }

  /** Replicas that have all lost one marker agree with each other, but none of them is correct. */
  private static boolean leavesOpen(Finding finding) {
    return LEAVES_OPEN.contains(finding.kind())
        || finding.kind().isOfStart()
        || finding.detail().has(Detail.Fact.PASSED_BY_CLEANER);
  }
}
