package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * The batches of one partition that the start of some brokers could truncate. This reads only the
 * ends of the logs and the offsets at which they differ, and takes any batch for committed.
 *
 * @param started empty if any broker may be started
 */
public record LogTails(Assessment partition, List<Broker> started) {
  /** Whether a started broker may have a replica of the partition. */
  boolean areConcerned() {
    return partition.topicPartition().isPresent()
        && !partition.isMetadataLog()
        && (replicas().anyMatch(this::isStarted) || isUnseenReplicaStarted());
  }

  /** Whether a start can elect a leader, after which the replicas of other brokers truncate too. */
  boolean awaitElection() {
    Placement placement = partition.placement();
    return placement.isOffline()
        || placement.areAllStopped()
        || (started.isEmpty()
            ? partition.mayClusterBeDown()
            : started.stream().anyMatch(placement::isLeader));
  }

  boolean areOnEveryLeader() {
    return partition.isCompared()
        && !isUnseenReplicaStarted()
        && replicas().allMatch(each -> each.logEndOffset() != null)
        && electable().stream().allMatch(this::isSeen)
        && divergences().findAny().isEmpty()
        && leaderEnds().allMatch(end -> followers().allMatch(each -> each.logEndOffset() <= end));
  }

  /**
   * Present if a truncation can go below a stored high watermark, at which a saved tail otherwise
   * begins.
   */
  public Optional<Long> lowestOffset() {
    return Stream.concat(leaderEnds(), divergences().map(Finding::offset).filter(Objects::nonNull))
        .min(Long::compare)
        .filter(offset ->
            followers()
                .anyMatch(each -> each.highWatermark() == null || offset < each.highWatermark()));
  }

  Stream<Finding> divergences() {
    return partition.allFindings().stream()
        .filter(each ->
            KindMeaning.of(each) == KindMeaning.DIVERGED_TAIL
                || FindingActions.isTruncatedByStart(each));
  }

  /** Node ids; empty if they are unknown. */
  private List<Integer> electable() {
    Placement placement = partition.placement();
    if (placement.isKnown() && !awaitElection()) {
      return List.of(placement.leader());
    }
    List<Integer> clean =
        Stream.of(placement.isr(), placement.elr(), placement.possibleLeaders())
            .flatMap(List::stream)
            .toList();
    return clean.isEmpty() || partition.allowsUncleanElection() ? placement.replicas() : clean;
  }

  private Stream<Long> leaderEnds() {
    List<Integer> electable = electable();
    return replicas()
        .filter(each ->
            electable.isEmpty() || each.nodeId() == null || electable.contains(each.nodeId()))
        .map(ReplicaSummary::logEndOffset)
        .filter(Objects::nonNull);
  }

  private Stream<ReplicaSummary> followers() {
    return replicas().filter(each -> awaitElection() || isStarted(each));
  }

  private boolean isStarted(ReplicaSummary replica) {
    return started.isEmpty()
        || started.stream().anyMatch(new Broker(replica.name(), replica.nodeId())::isSame);
  }

  private boolean isUnseenReplicaStarted() {
    return partition.placement().replicas().stream()
        .filter(node -> !isSeen(node))
        .anyMatch(node ->
            started.isEmpty() || started.stream().map(Broker::nodeId).anyMatch(node::equals));
  }

  private boolean isSeen(Integer nodeId) {
    return replicas().map(ReplicaSummary::nodeId).anyMatch(nodeId::equals);
  }

  private Stream<ReplicaSummary> replicas() {
    return partition.facts().replicas().stream();
  }
}
