package org.logdiff.analysis.diagnosis.assess;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.ReplicaSummaries;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;

/**
 * Everything that the assessment and the plan of one partition depend on. Every command describes
 * its partitions in this form, whether it has compared several replicas or has examined only one.
 *
 * @param partition as in {@code foo-0}; {@link Assessment#LOG_DIR} for the files of a log dir
 * @param topicId null if unknown
 * @param replicas the replicas that were examined
 * @param findings the findings that are reported
 * @param knownFindings the findings that {@code --known} hides
 * @param copies says where the files of a slim copy are on their broker, because advice must name
 *     those files
 */
public record PartitionFacts(
    String partition,
    String topicId,
    List<ReplicaSummary> replicas,
    Placement placement,
    List<Finding> findings,
    List<Finding> knownFindings,
    Verdict verdict,
    OfComparison comparison,
    OfCommand command,
    SlimCopies copies) {

  /**
   * The facts that only a comparison of several replicas provides.
   *
   * @param clusterId null if unknown
   * @param settings the topic's settings on all replicas
   */
  public record OfComparison(
      String clusterId,
      boolean hasUnlistedFindings,
      List<NotExamined> notExamined,
      Coverage coverage,
      List<ReplicaEvidence.Setting> settings,
      Premises premises,
      List<Impact> impacts,
      DifferingKeys differingKeys) {
    /** Without impacts on applications, and without keys that differ. */
    public OfComparison(
        String clusterId,
        boolean hasUnlistedFindings,
        List<NotExamined> notExamined,
        Coverage coverage,
        List<ReplicaEvidence.Setting> settings,
        Premises premises) {
      this(
          clusterId,
          hasUnlistedFindings,
          notExamined,
          coverage,
          settings,
          premises,
          List.of(),
          DifferingKeys.NONE);
    }

    static final OfComparison NONE =
        new OfComparison(null, false, List.of(), Coverage.NONE, List.of(), Premises.NONE);
  }

  /**
   * The facts that are not findings, and that only one command provides.
   *
   * @param needed from {@code risk}, the tombstones and markers that replicas still need
   * @param aboutToStart from {@code start}, the brokers that somebody is about to start
   * @param open from {@code txns}, the transactions that are open on the examined replica
   */
  public record OfCommand(
      List<RecordAtRisk> needed, List<Broker> aboutToStart, List<OpenTransaction> open) {
    public static final OfCommand NONE = new OfCommand(List.of(), List.of(), List.of());
  }

  /**
   * A transaction that has no marker on the examined replica.
   *
   * @param detail what is known about its outcome
   */
  public record OpenTransaction(long producerId, long firstOffset, FindingDetail detail) {}

  /** The facts of a report whose evidence is not at hand, as the library's users assess it. */
  public static PartitionFacts of(PartitionReport report) {
    return of(SlimCopies.none(), report);
  }

  /** The facts of a partition whose replicas were compared. */
  public static PartitionFacts of(SlimCopies copies, PartitionReport report) {
    PartitionBackground background = report.background();
    return new PartitionFacts(
        report.partition(),
        report.topicId(),
        report.replicas(),
        background.placement(),
        report.findings(),
        background.knownFindings(),
        report.verdict(),
        new OfComparison(
            background.clusterId(),
            hasUnjudgedKeys(report),
            report.notExamined(),
            background.coverage(),
            report.evidence().stream().flatMap(each -> each.configuration().stream()).toList(),
            background.premises(),
            ImpactRuns.examples(background.impacts()),
            background.differingKeys()),
        OfCommand.NONE,
        copies);
  }

  /** The facts of one replica that was examined by itself. */
  public static PartitionFacts ofReplica(
      SlimCopies copies,
      String partition,
      String topicId,
      ReplicaSummary replica,
      List<Finding> findings,
      Placement placement) {
    return new PartitionFacts(
        partition,
        topicId,
        List.of(replica),
        placement,
        List.copyOf(findings),
        List.of(),
        Verdict.UNDETERMINED,
        OfComparison.NONE,
        OfCommand.NONE,
        copies);
  }

  /**
   * The facts of one directory of a broker, whose offsets are not known.
   *
   * @param directory null if it was not read
   */
  public static PartitionFacts ofDirectory(
      SlimCopies copies,
      String partition,
      Broker broker,
      Path directory,
      List<Finding> findings,
      Placement placement) {
    return ofReplica(
        copies,
        partition,
        null,
        ReplicaSummaries.withoutOffsets(broker.name(), directory, broker.nodeId()),
        findings,
        placement);
  }

  /** As in {@code foo}. */
  public String topic() {
    int hyphen = partition.lastIndexOf('-');
    return hyphen < 0 ? partition : partition.substring(0, hyphen);
  }

  /** The broker of the only replica, or of the first of several. */
  public Broker firstBroker() {
    return new Broker(replicas.get(0).name(), replicas.get(0).nodeId());
  }

  /** The reported findings, followed by the known ones. */
  public List<Finding> allFindings() {
    return Stream.concat(findings.stream(), knownFindings.stream()).toList();
  }

  /** Adds the findings whose fingerprints are new. */
  public PartitionFacts withFindings(List<Finding> further) {
    Set<String> had = allFindings().stream().map(Finding::fingerprint).collect(Collectors.toSet());
    List<Finding> added =
        further.stream().filter(each -> !had.contains(each.fingerprint())).toList();
    if (added.isEmpty()) {
      return this; // sorting would reorder a redacted report's findings by their new fingerprints
    }
    List<Finding> all =
        Stream.concat(findings.stream(), added.stream()).sorted(PartitionReport.ORDER).toList();
    return with(all, knownFindings, verdict, command);
  }

  /** Hides the findings that are known, by their own fingerprints or by those of their groups. */
  public PartitionFacts without(Set<String> known) {
    Set<String> hidden = FindingGroup.knownAmong(findings, known);
    if (hidden.isEmpty()) {
      return this;
    }
    Map<Boolean, List<Finding>> isHidden =
        findings.stream()
            .collect(Collectors.partitioningBy(each -> hidden.contains(each.fingerprint())));
    return with(
        isHidden.get(false),
        Stream.concat(knownFindings.stream(), isHidden.get(true).stream()).toList(),
        VerdictRule.of(isHidden.get(false), comparison.notExamined()),
        command);
  }

  public PartitionFacts with(ElectionForecast forecast) {
    return with(placement.with(Optional.of(forecast)));
  }

  private PartitionFacts with(Placement other) {
    return new PartitionFacts(
        partition,
        topicId,
        replicas,
        other,
        findings,
        knownFindings,
        verdict,
        comparison,
        command,
        copies);
  }

  /** Adds the topic's settings to the facts of a replica that was not compared. */
  public PartitionFacts withSettings(List<ReplicaEvidence.Setting> settings) {
    return new PartitionFacts(
        partition,
        topicId,
        replicas,
        placement,
        findings,
        knownFindings,
        verdict,
        new OfComparison(null, false, List.of(), Coverage.NONE, settings, Premises.NONE),
        command,
        copies);
  }

  public PartitionFacts withNeeded(List<RecordAtRisk> records) {
    return with(new OfCommand(List.copyOf(records), command.aboutToStart(), command.open()));
  }

  public PartitionFacts withAboutToStart(List<Broker> brokers) {
    return with(placement.beforeStartOf(brokers))
        .with(new OfCommand(command.needed(), List.copyOf(brokers), command.open()));
  }

  public PartitionFacts withOpen(List<OpenTransaction> transactions) {
    return with(new OfCommand(command.needed(), command.aboutToStart(), List.copyOf(transactions)));
  }

  private PartitionFacts with(OfCommand other) {
    return with(findings, knownFindings, verdict, other);
  }

  private PartitionFacts with(
      List<Finding> reported, List<Finding> known, Verdict otherVerdict, OfCommand otherCommand) {
    return new PartitionFacts(
        partition,
        topicId,
        replicas,
        placement,
        reported,
        known,
        otherVerdict,
        comparison,
        otherCommand,
        copies);
  }

  /** The library's form of a report also counts its {@link FurtherKeys} as not listed. */
  private static boolean hasUnjudgedKeys(PartitionReport report) {
    long further = FurtherKeys.count(report.findings()) - report.findings().size();
    return report.findingsNotListed() > 0
        && (report.findingsNotListed() != further
            || report.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen));
  }
}
