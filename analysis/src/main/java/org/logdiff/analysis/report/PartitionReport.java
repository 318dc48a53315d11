package org.logdiff.analysis.report;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.bulk.LazyList;

/**
 * What was found out about one partition.
 *
 * @param partition as in {@code foo-0}
 * @param topicId null if no replica says
 * @param findings errors first, then by offset and replica
 * @param findingsNotListed how many more there are than {@code findings} holds
 * @param findingsKnown how many were left out because they are known and dealt with
 * @param compared offsets that at least two replicas cover; null if none
 * @param evidence what it rests on, in the order of the replicas; empty if that was not collected
 * @param outline what the replicas hold by offset; null if it was not asked for
 */
public record PartitionReport(
    String partition,
    String topicId,
    Verdict verdict,
    List<ReplicaSummary> replicas,
    List<Finding> findings,
    long findingsNotListed,
    int findingsKnown,
    OffsetRange compared,
    List<NotExamined> notExamined,
    List<ReplicaEvidence> evidence,
    TouchedTransactions transactions,
    PartitionOutline outline,
    PartitionBackground background) {
  /** Of findings. */
  public static final Comparator<Finding> ORDER =
      Comparator.comparing(Finding::severity)
          .thenComparing(Finding::kind)
          .thenComparing(Finding::offset, Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(Finding::replica, Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(Finding::fingerprint);

  public PartitionReport {
    replicas = List.copyOf(replicas);
    findings = LazyList.copyOf(findings);
    notExamined = List.copyOf(notExamined);
    evidence = List.copyOf(evidence);
  }

  /** As in {@code foo}. */
  public String topic() {
    int hyphen = partition.lastIndexOf('-');
    return hyphen < 0 ? partition : partition.substring(0, hyphen);
  }

  /** As in {@code 0} of {@code foo-0}. */
  public int number() {
    return Integer.parseInt(partition.substring(topic().length() + 1));
  }

  /**
   * The same with what it rests on, and with other forms of its findings.
   *
   * @param drawn null for none
   */
  public PartitionReport with(
      List<ReplicaEvidence> collected, List<Finding> otherFindings, PartitionOutline drawn) {
    return changed(copy -> {
      copy.findings = otherFindings;
      copy.evidence = collected;
      copy.outline = drawn;
    });
  }

  /** The same with other findings, and the verdict that they give. */
  public PartitionReport judgedBy(List<Finding> others, List<NotExamined> further) {
    List<NotExamined> notes = Stream.concat(notExamined.stream(), further.stream()).toList();
    return changed(copy -> {
      copy.verdict = VerdictRule.of(others, notes);
      copy.findings = others.stream().sorted(ORDER).toList();
      copy.notExamined = notes;
    });
  }

  /** The same without findings that are known and dealt with, and the verdict that remains. */
  public PartitionReport without(Set<String> known) {
    Set<String> knownFingerprints = FindingGroup.knownAmong(findings, known);
    List<Finding> others =
        findings.stream().filter(f -> !knownFingerprints.contains(f.fingerprint())).toList();
    return others.size() == findings.size()
        ? this
        : changed(copy -> {
          copy.verdict = VerdictRule.of(others, notExamined);
          copy.findings = others;
          copy.findingsKnown =
              Math.toIntExact(
                  findingsKnown + FurtherKeys.count(findings) - FurtherKeys.count(others));
          copy.background = withKnown(knownFingerprints, others);
        });
  }

  /** When no error or warning is left, the keys that differ are dealt with too. */
  private PartitionBackground withKnown(Set<String> known, List<Finding> left) {
    PartitionBackground next =
        background.withKnown(findings.stream().filter(f -> known.contains(f.fingerprint())));
    boolean isAnyLeft =
        findingsNotListed > 0
            || left.stream()
                .anyMatch(f -> f.severity() == Severity.ERROR || f.severity() == Severity.WARNING);
    return isAnyLeft ? next : next.withDifferingKeys(DifferingKeys.NONE);
  }

  /** The same, but undetermined unless it is certain that all replicas were compared. */
  public PartitionReport requiringAllReplicas() {
    Coverage coverage = background.coverage();
    // The metadata log is on every node, and is assigned to none.
    return coverage.hasAllReplicas() || replicas.isEmpty() || topic().equals("__cluster_metadata")
        ? this
        : judgedBy(
            findings,
            List.of(
                new NotExamined(
                    null,
                    "the other replicas",
                    coverage.replicasAssigned() == null
                        ? "all are required, but their number is unknown; pass the output of kafka-topics.sh"
                            + " --describe with --config"
                        : "all are required",
                    true)));
  }

  /** The verdict if the known findings counted too. */
  public Verdict verdictWithKnown() {
    return findingsKnown == 0
        ? verdict
        : VerdictRule.of(
            Stream.concat(findings.stream(), background.knownFindings().stream()).toList(),
            notExamined);
  }

  /** The same with another background. */
  public PartitionReport withBackground(PartitionBackground other) {
    return changed(copy -> copy.background = other);
  }

  private PartitionReport changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.build();
  }

  /** The components that a copy can replace. It takes the others from this record. */
  private final class Copy {
    Verdict verdict = PartitionReport.this.verdict;
    List<Finding> findings = PartitionReport.this.findings;
    int findingsKnown = PartitionReport.this.findingsKnown;
    List<NotExamined> notExamined = PartitionReport.this.notExamined;
    List<ReplicaEvidence> evidence = PartitionReport.this.evidence;
    PartitionOutline outline = PartitionReport.this.outline;
    PartitionBackground background = PartitionReport.this.background;

    PartitionReport build() {
      return new PartitionReport(
          partition,
          topicId,
          verdict,
          replicas,
          findings,
          findingsNotListed,
          findingsKnown,
          compared,
          notExamined,
          evidence,
          transactions,
          outline,
          background);
    }
  }
}
