package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.assess.ReplicaStates;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.format.TopicPartition;

/**
 * What is known about one partition while its comparison is still going on. Each stage reads the
 * draft and contributes its part, and {@link #toReport} then makes the report in one step. For one
 * thread at a time.
 */
public final class PartitionDraft implements Cloneable {
  private final String partition;
  private final String topicId;
  private final List<ReplicaSummary> replicas;

  private final OffsetRange compared;
  private final TouchedTransactions transactions;

  private List<Finding> findings = List.of();
  private List<NotExamined> notExamined = List.of();
  private TriedAnswers answers = TriedAnswers.NONE;
  private Premises premises = Premises.NONE;
  private DifferingKeys differingKeys = DifferingKeys.NONE;
  private List<MetadataCopy> quorum = List.of();
  private Coverage coverage = Coverage.NONE;
  private String clusterId;
  private Placement placement = Placement.UNKNOWN;
  private List<TimelineEntry> leaders = List.of();
  private List<Impact> impacts = List.of();
  private List<ReplicaEvidence> evidence = List.of();
  private PartitionOutline outline;
  private List<GroupStanding> readers;

  /** The parameters are those of {@link PartitionReport}. */
  public PartitionDraft(
      String partition,
      String topicId,
      List<ReplicaSummary> replicas,
      OffsetRange compared,
      TouchedTransactions transactions) {
    this.partition = partition;
    this.topicId = topicId;
    this.replicas = replicas;

    this.compared = compared;
    this.transactions = transactions;
  }

  /**
   * A partition whose replicas could not be compared.
   *
   * @param notes the reasons
   */
  public static PartitionDraft notCompared(
      String partition, String topicId, List<NotExamined> notes) {
    PartitionDraft draft =
        new PartitionDraft(partition, topicId, List.of(), null, TouchedTransactions.NONE);
    draft.addNotes(notes);
    return draft;
  }

  /** A draft that can be changed without changing this one. No field's value is ever modified. */
  public PartitionDraft copy() {
    try {
      return (PartitionDraft) clone();
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  /** As in {@code foo-0}. */
  public String partition() {
    return partition;
  }

  public TopicPartition topicPartition() {
    return TopicPartition.parse(partition).orElseThrow();
  }

  /** Null if no replica has one. */
  public String topicId() {
    return topicId;
  }

  /** Empty if the partition was not compared. */
  public List<ReplicaSummary> replicas() {
    return replicas;
  }

  public TouchedTransactions transactions() {
    return transactions;
  }

  /** In the order of {@link PartitionReport#ORDER}. */
  public List<Finding> findings() {
    return findings;
  }

  public List<NotExamined> notExamined() {
    return notExamined;
  }

  public Premises premises() {
    return premises;
  }

  public DifferingKeys differingKeys() {
    return differingKeys;
  }

  public Coverage coverage() {
    return coverage;
  }

  /** In the order of the replicas. */
  public List<ReplicaEvidence> evidence() {
    return evidence;
  }

  /** The names of the replicas that are in a state, by the findings so far. */
  public List<String> replicasThatAre(ReplicaState state) {
    return new ReplicaStates(findings, notExamined, placement).names(replicas, state);
  }

  public void setFindings(List<Finding> all) {
    findings = all.stream().sorted(PartitionReport.ORDER).toList();
  }

  public void addFindings(List<Finding> further) {
    if (!further.isEmpty()) {
      setFindings(Stream.concat(findings.stream(), further.stream()).toList());
    }
  }

  void removeNotes(List<NotExamined> replaced) {
    notExamined = notExamined.stream().filter(note -> !replaced.contains(note)).toList();
  }

  public void addNotes(List<NotExamined> further) {
    notExamined = Stream.concat(notExamined.stream(), further.stream()).toList();
  }

  /** What the partition makes of the answers that an operator can give. */
  TriedAnswers answers() {
    return answers;
  }

  public boolean lacksAnswers() {
    return answers.isPostponed();
  }

  public void setAnswers(TriedAnswers answers) {
    this.answers = answers;
  }

  public void setPremises(Premises premises) {
    this.premises = premises;
  }

  public void setDifferingKeys(DifferingKeys differingKeys) {
    this.differingKeys = differingKeys;
  }

  public void setDisputes(Disputes disputes) {
    differingKeys =
        new DifferingKeys(
            differingKeys.listed(),
            differingKeys.notListed(),
            differingKeys.hasUnreadableRecords(),
            disputes);
  }

  public void setQuorum(List<MetadataCopy> quorum) {
    this.quorum = List.copyOf(quorum);
  }

  public void setCoverage(Coverage coverage) {
    this.coverage = coverage;
  }

  /**
   * @param clusterId null if unknown
   */
  public void setCluster(String clusterId, Placement placement, List<TimelineEntry> leaders) {
    this.clusterId = clusterId;
    this.placement = placement;
    this.leaders = List.copyOf(leaders);
  }

  public void setImpacts(List<Impact> impacts) {
    this.impacts = impacts;
  }

  public void setEvidence(List<ReplicaEvidence> evidence) {
    this.evidence = evidence;
  }

  public void setOutline(PartitionOutline outline) {
    this.outline = outline;
  }

  public void setReaders(List<GroupStanding> readers) {
    this.readers = List.copyOf(readers);
  }

  /** The report, with the verdict that the findings and the notes give. */
  public PartitionReport toReport() {
    return new PartitionReport(
        partition,
        topicId,
        replicas.isEmpty() ? Verdict.UNDETERMINED : VerdictRule.of(findings, notExamined),
        replicas,
        findings,
        0,
        0,
        compared,
        notExamined,
        evidence,
        transactions,
        outline,
        new PartitionBackground(
            List.of(),
            readers,
            clusterId,
            leaders,
            impacts,
            coverage,
            premises,
            placement,
            quorum,
            differingKeys));
  }

  public FollowerReads followerReads() {
    return placement.followerReads();
  }
}
