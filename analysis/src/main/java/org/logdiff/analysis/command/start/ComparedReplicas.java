package org.logdiff.analysis.command.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.command.examination.ComparedReplica;
import org.logdiff.analysis.diagnosis.assess.Consequence;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.LostEnd;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.UnknownEvidence;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/** Sorts what the comparison has found by whose start it concerns. No error is left out. */
record ComparedReplicas(
    List<PartitionReport> partitions, ClusterMetadataLog metadata, GivenConfig given) {
  private static final int PARTITIONS_NAMED = 3;

  List<Finding> asFollower(Optional<Integer> nodeId) {
    return select((partition, finding) ->
            isOfFollowing(finding)
                && (concerns(partition, finding, nodeId) || mayCause(partition, finding, nodeId)))
        .stream()
        .map(StartReport.ReplicaError::finding)
        .toList();
  }

  /** The warnings that the node has records which compaction has removed from other replicas. */
  List<Finding> recordsLackedElsewhere(Optional<Integer> nodeId) {
    return select((partition, finding) ->
            finding.kind() == FindingKind.UNEVEN_COMPACTION && concerns(partition, finding, nodeId))
        .stream()
        .map(StartReport.ReplicaError::finding)
        .toList();
  }

  /** Whether the node's election can make another replica truncate its tail. */
  private static boolean mayCause(
      PartitionReport partition, Finding finding, Optional<Integer> nodeId) {
    return finding.detail().divergence().is(DivergenceFacts.Type.AWAITS_ELECTION)
        && partition
            .background()
            .placement()
            .forecast()
            .flatMap(next ->
                nodeId.flatMap(node -> next.gravestOf(next.electionsAtStartOf(node, List.of()))))
            .isPresent();
  }

  /** A follower joins the ISR with another partition's log, if the leader epochs happen to fit. */
  private static boolean isOfFollowing(Finding finding) {
    return KindTable.of(finding).isOfFollowing()
        || finding.kind() == FindingKind.CONFLICTING_RECORD;
  }

  /** By partition, the findings that a node's replica is a copy of another partition. */
  Map<String, List<Finding>> copiesOn(Optional<Integer> nodeId) {
    return select((partition, finding) ->
            finding.detail().divergence().is(DivergenceFacts.Type.OTHER_PARTITIONS_LOG)
                && concerns(partition, finding, nodeId))
        .stream()
        .collect(
            Collectors.groupingBy(
                StartReport.ReplicaError::partition,
                Collectors.mapping(StartReport.ReplicaError::finding, Collectors.toList())));
  }

  /** The balance of a node's replica, with the gaps that the comparison shows to be compacted. */
  Balance verified(Balance balance, Optional<Integer> nodeId) {
    if (balance.unverifiedGaps().isEmpty()) {
      return balance;
    }
    String name = balance.partition().toString();
    return partitions.stream()
        .filter(partition -> partition.partition().equals(name))
        .flatMap(partition -> replicasOn(partition, nodeId))
        .findFirst()
        .map(replica -> replica.verified(balance))
        .orElse(balance);
  }

  /** Without those of the start itself, which the replay tells. */
  List<StartReport.ReplicaError> errorsOf(Optional<Integer> nodeId) {
    return select((partition, finding) ->
        finding.kind().severity() == Severity.ERROR
            && !isOfFollowing(finding)
            && !KindMeaning.isOfStart(finding.kind())
            && concerns(partition, finding, nodeId));
  }

  List<StartReport.ReplicaError> errorsBeside(List<Optional<Integer>> started) {
    return select((partition, finding) ->
        finding.kind().severity() == Severity.ERROR
            && started.stream().noneMatch(nodeId -> concerns(partition, finding, nodeId)));
  }

  /**
   * What the comparison has left open, or had to do without.
   *
   * @param isSettled whether the account shows that a replica lacks only offsets that have expired
   */
  List<NotExamined> notes(BiPredicate<String, ReplicaSummary> isSettled) {
    return Stream.of(undetermined(isSettled), notGiven(), UnknownEvidence.note(coverage(2)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Stream<Coverage> coverage(int leastReplicas) {
    return partitions.stream()
        .filter(partition -> partition.replicas().size() >= leastReplicas)
        .filter(partition -> !partition.topic().equals(PartitionStart.METADATA_TOPIC))
        .map(partition -> partition.background().coverage());
  }

  private Optional<NotExamined> notGiven() {
    long count = coverage(0).mapToLong(Coverage::replicasNotCompared).sum();
    if (count == 0 && coverage(0).allMatch(Coverage::hasAllReplicas)) {
      return Optional.empty();
    }
    return Optional.of(
        new NotExamined(
            null,
            "the replicas on other brokers",
            count == 0
                ? "it is not known whether there are more replicas than these"
                : count + " not compared; give every broker with --beside",
            false));
  }

  /** The partitions in which an error could hide. */
  private Optional<NotExamined> undetermined(BiPredicate<String, ReplicaSummary> isSettled) {
    List<String> open =
        partitions.stream()
            .filter(partition -> partition.verdict() == Verdict.UNDETERMINED)
            .filter(partition ->
                partition.findings().stream().noneMatch(f -> f.kind().severity() == Severity.ERROR))
            .filter(partition -> !lacksOnlyExpired(partition, isSettled))
            .filter(partition -> !isOpenOnlyForElections(partition))
            .filter(partition -> !lacksOnlyEmptyMetadataLogs(partition))
            // The start checks the same invariants for its own broker, and makes findings of them.
            .filter(partition ->
                partition.notExamined().stream()
                    .noneMatch(note -> note.has(NotExamined.Cause.FILES_DISAGREE)))
            .map(PartitionReport::partition)
            .toList();
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                null,
                "whether the replicas of "
                    + Words.some(open.stream().map(Shown::partition).toList(), PARTITIONS_NAMED)
                    + " agree",
                "the comparison is undetermined; run logdiff compare on the same directories to see why",
                true));
  }

  /** {@link StartElections} judges the next election, and no start changes an earlier one. */
  private static boolean isOpenOnlyForElections(PartitionReport partition) {
    List<Finding> others =
        bearingOnStart(partition)
            .filter(each ->
                each.detail().lostEnd() == LostEnd.NONE
                    && !each.detail().divergence().is(DivergenceFacts.Type.ELECTED_WITH_EMPTY_DISK))
            .toList();
    return !partition.replicas().isEmpty()
        && VerdictRule.of(
                others,
                partition.notExamined().stream()
                    .filter(note -> !note.has(NotExamined.Cause.START_ORDER))
                    .toList())
            == Verdict.CONSISTENT;
  }

  /** A formatted node has no segment to compare. {@link Quorum} judges whether that does harm. */
  private static boolean lacksOnlyEmptyMetadataLogs(PartitionReport partition) {
    List<String> compared = partition.replicas().stream().map(ReplicaSummary::name).toList();
    List<NotExamined> open =
        partition.notExamined().stream().filter(NotExamined::leavesVerdictOpen).toList();
    return partition.partition().equals(PartitionStart.METADATA.toString())
        && partition.findings().isEmpty()
        && !open.isEmpty()
        && open.stream()
            .allMatch(note -> note.replica() != null && !compared.contains(note.replica()));
  }

  /** A wrong time index hides no difference, and the start judges its effect on retention. */
  private static Stream<Finding> bearingOnStart(PartitionReport partition) {
    return partition.findings().stream()
        .filter(each -> each.kind() != FindingKind.TIME_INDEX_WRONG_ENTRY);
  }

  private static boolean lacksOnlyExpired(
      PartitionReport partition, BiPredicate<String, ReplicaSummary> isSettled) {
    Set<String> settled =
        partition.replicas().stream()
            .filter(replica -> isSettled.test(partition.partition(), replica))
            .map(ReplicaSummary::name)
            .collect(Collectors.toSet());
    return !settled.isEmpty()
        && VerdictRule.of(
                bearingOnStart(partition)
                    .filter(finding ->
                        (finding.kind() != FindingKind.MISSING_SEGMENT
                                && !finding.isDoubted(CopyDoubt.Reason.FIRST_SEGMENTS_LEFT_OUT))
                            || !settled.contains(finding.replica()))
                    .toList(),
                partition.notExamined().stream()
                    .filter(note ->
                        !note.has(NotExamined.Cause.ABSENT_OFFSETS)
                            || !settled.contains(note.replica()))
                    .toList())
            == Verdict.CONSISTENT;
  }

  private static boolean concerns(
      PartitionReport partition, Finding finding, Optional<Integer> nodeId) {
    return replicasOn(partition, nodeId).anyMatch(replica -> replica.isConcernedBy(finding));
  }

  private static Stream<ComparedReplica> replicasOn(
      PartitionReport partition, Optional<Integer> nodeId) {
    return ComparedReplica.allIn(partition)
        .filter(each -> nodeId.equals(Optional.ofNullable(each.replica().nodeId())));
  }

  /**
   * Whether a longer replica has ended a transaction that hangs by the check of a node's own log.
   * The node then fetches the marker, or else the comparison reports its loss.
   */
  boolean isEndedOnLongerLog(String partition, Finding finding, Integer nodeId) {
    return finding.kind() == FindingKind.HANGING_TRANSACTION
        && partitions.stream()
            .filter(each -> each.partition().equals(partition))
            .anyMatch(each ->
                replicasOn(each, Optional.ofNullable(nodeId))
                    .anyMatch(own ->
                        each.replicas().stream()
                            .anyMatch(
                                other -> other.lastStableOffset() > own.replica().logEndOffset())));
  }

  /**
   * Whether the segments that a log lacks are lost on every replica, so that neither its start nor
   * its election deletes anything more.
   *
   * @param hazard null for a finding without one
   */
  boolean allLack(String partition, Hazard hazard) {
    return hazard != null
        && (hazard.cause() == Hazard.Cause.LEADS_WITHOUT_FIRST_SEGMENTS
            || hazard.cause() == Hazard.Cause.MISSING_SEGMENTS)
        && partitions.stream()
            .filter(each -> each.partition().equals(partition))
            .filter(each -> each.background().coverage().hasAllReplicas())
            .flatMap(each -> each.findings().stream())
            .filter(each -> each.kind() == FindingKind.SEGMENT_LOST_ON_ALL_REPLICAS)
            .flatMap(each -> each.candidateOffsets().stream())
            .anyMatch(lost ->
                lost.contains(hazard.offsets().last())
                    && (hazard.cause() == Hazard.Cause.LEADS_WITHOUT_FIRST_SEGMENTS
                        || lost.contains(hazard.offsets().first())));
  }

  /** An error that the check has found on one node. */
  StartReport.ReplicaError errorOf(String partition, Finding finding, Integer nodeId) {
    TopicPartition name = TopicPartition.parse(partition).orElseThrow();
    // If another replica had the marker, the comparison would have reported this one.
    boolean isOnAllReplicas =
        KindTable.of(finding).consequence() == Consequence.CONSUMERS_ARE_BLOCKED
            && (!finding.detail().open().wasMarkerWritten()
                || partitions.stream().anyMatch(each -> each.partition().equals(partition)));
    return new StartReport.ReplicaError(
        partition,
        withName(partition, finding),
        finding,
        metadata.replicas(name).size() != 1
            && !isOnAllReplicas
            && finding.replica() != null
            && preferredLeader(name).filter(node -> node.equals(nodeId)).isPresent());
  }

  private Optional<Integer> preferredLeader(TopicPartition partition) {
    return Stream.concat(
            metadata.replicas(partition).stream(),
            given.described(partition).stream().flatMap(now -> now.replicas().stream()))
        .findFirst();
  }

  private List<StartReport.ReplicaError> select(BiPredicate<PartitionReport, Finding> isWanted) {
    List<StartReport.ReplicaError> selected = new ArrayList<>();
    for (PartitionReport partition : partitions) {
      Optional<Integer> preferred =
          preferredLeader(new TopicPartition(partition.topic(), partition.number()));
      for (Finding finding : partition.findings()) {
        if (isWanted.test(partition, finding)) {
          selected.add(
              new StartReport.ReplicaError(
                  partition.partition(),
                  withName(partition.partition(), finding),
                  finding,
                  preferred.isPresent()
                      && finding.replica() != null
                      && concerns(partition, finding, preferred)));
        }
      }
    }
    return selected;
  }

  private static Finding withName(String partition, Finding example) {
    String prefix = Shown.partition(partition) + ": ";
    return FurtherKeys.changeAll(example, each -> each.withSummary(prefix + each.summary()));
  }
}
