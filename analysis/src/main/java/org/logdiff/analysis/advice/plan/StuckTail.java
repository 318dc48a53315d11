package org.logdiff.analysis.advice.plan;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;

/**
 * Row "tail that a start keeps" of docs/reference/plan.md: a replica has records that a later
 * leader lacks, and its files keep it from truncating them as a follower.
 */
record StuckTail(Assessment partition, AssessedReplica replica) {
  boolean exists() {
    return own().stream().anyMatch(StuckTail::isTail)
        && own().stream()
            .anyMatch(each -> each.detail().divergence().hasNoLeaderEpochs() || isDamage(each));
  }

  /** Whether leader epochs are all that the replica needs to truncate its tail. */
  boolean lacksOnlyEpochs() {
    return own().stream().filter(this::isDamage).allMatch(StuckTail::isOfEpochFile);
  }

  /**
   * The replicas of the later leader, if a rebuild from them removes no more than a truncation
   * would. That needs the logs to agree below the tail, and one of those replicas to lead.
   */
  List<AssessedReplica> sources() {
    if (replica == null || !exists()) {
      return List.of();
    }
    long firstOffset =
        own().stream().filter(StuckTail::isTail).mapToLong(Finding::offset).min().orElseThrow();
    List<AssessedReplica> later =
        partition.replicas().stream()
            .filter(other -> other.logEndOffset() != null && other.logEndOffset() >= firstOffset)
            .filter(this::isSound)
            .toList();
    return includeLeader(later) && agreeBelow(firstOffset) ? later : List.of();
  }

  /** Whether the repair of the tail ends another finding of the replica too. */
  boolean removes(Finding finding) {
    return !sources().isEmpty() || (exists() && isOfEpochFile(finding));
  }

  private boolean agreeBelow(long firstOffset) {
    return partition.disputes().keys().stream().allMatch(key -> key.lastOffset() >= firstOffset)
        && partition.allFindings().stream()
            .filter(KindMeaning::asksWhoIsCorrect)
            .allMatch(each -> isTail(each) || (isOwn(each) && isDamage(each)));
  }

  private boolean isSound(AssessedReplica other) {
    return partition.allFindings().stream()
            .filter(each -> other.name().equals(each.replica()))
            .allMatch(each -> KindMeaning.of(each) == KindMeaning.NONE)
        && partition.facts().comparison().notExamined().stream()
            .noneMatch(note -> note.leavesVerdictOpen() && other.name().equals(note.replica()));
  }

  /** Without a metadata log, the operator checks the leader. */
  private boolean includeLeader(List<AssessedReplica> replicas) {
    Placement placement = partition.placement();
    if (!placement.isKnown()) {
      return true;
    }
    List<Integer> nodes = replicas.stream().map(each -> each.broker().nodeId()).toList();
    return placement.leader() >= 0
        ? nodes.contains(placement.leader())
        : !placement.possibleLeaders().isEmpty() && nodes.containsAll(placement.possibleLeaders());
  }

  private List<Finding> own() {
    return partition.allFindings().stream().filter(this::isOwn).toList();
  }

  private boolean isOwn(Finding finding) {
    return replica.name().equals(finding.replica());
  }

  private boolean isDamage(Finding finding) {
    return FindingActions.needsRebuild(finding, partition.isCompared())
        && FindingActions.areSalvageable(List.of(finding))
        && !finding.mayBeOfIncompleteCopy();
  }

  private static boolean isTail(Finding finding) {
    return FindingActions.isTruncatedByStart(finding) && finding.kind() != FindingKind.ONLY_COPY;
  }

  static boolean isOfEpochFile(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    return finding.kind() == FindingKind.DAMAGED_LEADER_EPOCH_CHECKPOINT
        || (hazard != null && hazard.path().endsWith(LeaderEpochCheckpoint.FILE_NAME));
  }
}
