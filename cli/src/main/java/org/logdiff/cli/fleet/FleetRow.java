package org.logdiff.cli.fleet;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.logdiff.analysis.ClusterComparison;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.compare.summary.PartitionSummary;

/** One partition of a fleet, as docs/schema/logdiff-fleet-1.schema.json describes it. */
public record FleetRow(
    String cluster,
    String partition,
    String verdict,
    long bytes,
    Integer gravity,
    String consequence,
    List<String> wrong,
    List<String> probablyWrong,
    List<String> right,
    String now,
    List<RowFinding> findings,
    long findingsNotListed,
    int findingsKnown,
    List<String> notExamined,
    List<String> failures) {
  /** A row lists the findings of so many keys, and counts the others. */
  static final int LISTED_KEYS = 100;

  public static final String FAILED = "failed";
  public static final String NOT_COMPARED = "not-compared";
  public static final String UNDETERMINED = "undetermined";

  /** A finding, without keys and proof: the plain command has those. */
  public record RowFinding(
      String id,
      String fingerprint,
      String severity,
      String confidence,
      String certainty,
      String replica,
      Long offset,
      Long sinceMs,
      String summary,
      String broker,
      Loss loss) {

    boolean isProbable() {
      return word(FindingCertainty.PROBABLE).equals(certainty);
    }

    /** With the findings that it stands for. */
    int count() {
      return 1 + (loss == null ? 0 : loss.notListed);
    }

    static RowFinding of(Finding finding, ListedFindings listed, BrokerNames names) {
      return new RowFinding(
          finding.kind().id(),
          finding.fingerprint(),
          word(finding.severity()),
          word(finding.confidence()),
          word(finding.certainty()),
          names.stored(finding.replica()),
          finding.offset(),
          finding.timeline().stream().findFirst().map(TimelineEntry::fromMs).orElse(null),
          FindingCertainty.summaryOf(finding),
          finding.replica() != null && names.isByNodeId(finding.replica())
              ? finding.replica()
              : null,
          Loss.of(finding, listed));
    }
  }

  /**
   * The loss of a finding that stands for others which are not listed.
   *
   * @param fingerprint of all findings of the loss
   */
  public record Loss(String fingerprint, int notListed) {
    static Loss of(Finding finding, ListedFindings listed) {
      int notListed = FurtherKeys.of(finding).size();
      return notListed == 0
          ? null
          : listed.groups().stream()
              .filter(each -> each.fingerprints().contains(finding.fingerprint()))
              .map(each -> new Loss(each.group().fingerprint(), notListed))
              .findFirst()
              .orElseThrow();
    }
  }

  static FleetRow of(
      String cluster,
      BrokerNames names,
      ClusterComparison.Outcome outcome,
      Function<PartitionResult, Plan> planOf) {
    if (outcome.report().isEmpty()) {
      return without(cluster, outcome.partition().toString(), outcome.notes(), outcome.failures());
    }
    PartitionReport report = outcome.report().get();
    PartitionResult result = outcome.result().orElseThrow();
    PartitionSummary summary = new PartitionSummary(report, result);
    ListedFindings listed = new ListedFindings(report.findings(), LISTED_KEYS);
    Assessment assessment = result.assessment();
    boolean needsAttention = assessment.needsAttention();
    return new FleetRow(
        cluster,
        report.partition(),
        outcome.failures().isEmpty() || report.verdict() == Verdict.INCONSISTENT
            ? word(report.verdict())
            : FAILED,
        summary.bytes(),
        needsAttention ? summary.gravity() : null,
        summary.consequence().orElse(null),
        needsAttention ? stored(assessment.names(ReplicaState.WRONG), names) : List.of(),
        stored(assessment.names(ReplicaState.PROBABLY_WRONG), names),
        needsAttention ? stored(assessment.correctNames(), names) : List.of(),
        needsAttention ? Remedies.urgent(planOf.apply(result)) : null,
        listed.findings().stream().map(finding -> RowFinding.of(finding, listed, names)).toList(),
        report.findingsNotListed() + listed.notListed(),
        report.findingsKnown(),
        lines(report.notExamined()),
        outcome.failures());
  }

  /**
   * Where nothing was compared.
   *
   * @param partition null for the cluster as a whole
   */
  static FleetRow without(
      String cluster, String partition, List<NotExamined> notes, List<String> failures) {
    String verdict =
        notes.stream().anyMatch(NotExamined::leavesVerdictOpen) ? UNDETERMINED : NOT_COMPARED;
    return new FleetRow(
        cluster,
        partition,
        failures.isEmpty() ? verdict : FAILED,
        0,
        null,
        null,
        List.of(),
        List.of(),
        List.of(),
        null,
        List.of(),
        0,
        0,
        lines(notes),
        failures);
  }

  List<RowFinding> errors() {
    return findings.stream()
        .filter(finding -> finding.severity.equals(word(Severity.ERROR)))
        .toList();
  }

  String name() {
    return partition == null ? cluster : cluster + "/" + partition;
  }

  private static List<String> lines(List<NotExamined> notes) {
    return notes.stream()
        .map(note ->
            (note.replica() == null ? "" : note.replica() + ": ") + note.what() + ": " + note.why())
        .toList();
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static List<String> stored(List<String> replicas, BrokerNames names) {
    return replicas.stream().map(names::stored).toList();
  }
}
