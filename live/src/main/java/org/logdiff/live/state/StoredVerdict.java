package org.logdiff.live.state;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;

/**
 * What the comparisons of a partition have come to.
 *
 * @param triedAtMs the time of the last comparison, whatever its result, or {@link #NEVER}
 * @param readAtMs when the last run began that read every replica, or {@link #NEVER}
 * @param decidedAtMs the time of the last comparison that was not undetermined, or {@link #NEVER}
 * @param verdict of the last comparison, but inconsistent until a comparison is consistent
 * @param findings the errors and warnings
 */
public record StoredVerdict(
    long triedAtMs,
    long readAtMs,
    long decidedAtMs,
    Verdict verdict,
    List<StoredFindings> findings) {
  public static final long NEVER = -1;

  /** Of a partition that no run has tried to compare. */
  public static final StoredVerdict NONE =
      new StoredVerdict(NEVER, NEVER, NEVER, Verdict.UNDETERMINED, List.of());

  /**
   * A group of similar findings, without their proof and without anything of a record.
   *
   * @param replica the name of the replica that they blame; null if they blame none
   * @param fingerprint of the group
   * @param members the fingerprints of the single findings; empty if there are too many
   * @param foundAtMs when a comparison last reported them
   */
  public record StoredFindings(
      String id,
      Severity severity,
      String replica,
      int count,
      String fingerprint,
      List<String> members,
      long foundAtMs) {
    private static final int MOST_MEMBERS = 100;

    private static StoredFindings of(FindingGroup group, long atMs) {
      List<Finding> all = group.findings();
      return new StoredFindings(
          group.first().kind().id(),
          group.first().severity(),
          group.first().replica(),
          all.size(),
          group.fingerprint(),
          all.size() > MOST_MEMBERS ? List.of() : all.stream().map(Finding::fingerprint).toList(),
          atMs);
    }

    /** How many of them {@code --known} does not mute. */
    public int countWithout(Set<String> known) {
      return known.contains(fingerprint)
          ? 0
          : count - (int) members.stream().filter(known::contains).count();
    }

    private boolean isReplacedBy(StoredFindings later) {
      return id.equals(later.id) && Objects.equals(replica, later.replica);
    }
  }

  public StoredVerdict {
    findings = List.copyOf(findings);
  }

  /** After a run that could not compare the partition. */
  StoredVerdict afterFailure(long atMs) {
    return new StoredVerdict(atMs, readAtMs, decidedAtMs, unlessInconsistent(), findings);
  }

  /** For a partition whose past can no longer be related to the present. */
  StoredVerdict withoutTimes() {
    return new StoredVerdict(NEVER, NEVER, NEVER, unlessInconsistent(), findings);
  }

  /**
   * After a comparison. One that lacked a replica or is undetermined removes no finding.
   *
   * @param runStartMs a time before the replicas were read
   * @param atMs when they had been read
   * @param hasAllReplicas whether every replica was read
   */
  StoredVerdict after(long runStartMs, long atMs, PartitionReport report, boolean hasAllReplicas) {
    List<StoredFindings> found =
        FindingGroup.of(report.findings()).stream()
            .filter(group -> group.first().severity() != Severity.INFO)
            .map(group -> StoredFindings.of(group, atMs))
            .toList();
    if (hasAllReplicas && report.verdict() != Verdict.UNDETERMINED) {
      return new StoredVerdict(atMs, runStartMs, atMs, report.verdict(), found);
    }
    boolean isInconsistent = report.verdict() == Verdict.INCONSISTENT;
    return new StoredVerdict(
        atMs,
        hasAllReplicas ? runStartMs : readAtMs,
        isInconsistent ? atMs : decidedAtMs,
        isInconsistent ? Verdict.INCONSISTENT : unlessInconsistent(),
        Stream.concat(
                found.stream(),
                findings.stream().filter(each -> found.stream().noneMatch(each::isReplacedBy)))
            .toList());
  }

  private Verdict unlessInconsistent() {
    return verdict == Verdict.INCONSISTENT ? verdict : Verdict.UNDETERMINED;
  }
}
