package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.TopicPartition;

/**
 * Whether a replica that was not given can have missed a tombstone or a marker. The comparison,
 * {@code risk} and {@code key} then cannot take the given replicas for all.
 */
public final class LongOutages {
  private LongOutages() {}

  /** The assigned brokers that were not given, and were out of the ISR for long enough. */
  public static List<Integer> ofOthers(
      TopicPartition partition, ClusterWord cluster, List<Replica> given) {
    if (isOutOfQuestion(cluster, given)) {
      return List.of();
    }
    Placement placement = cluster.placement(partition);
    return placement.replicas().stream()
        .filter(placement.everInIsr()::contains)
        .filter(node -> given.stream().noneMatch(each -> each.nodeId().orElseThrow().equals(node)))
        .filter(node -> hasLongOne(cluster.absences(node), cluster, placement, given))
        .sorted()
        .toList();
  }

  /**
   * Whether a given replica has itself come back from such an outage. One that is still away is
   * only old.
   */
  public static boolean hadOne(TopicPartition partition, ClusterWord cluster, Replica replica) {
    Placement placement = cluster.placement(partition);
    return cluster.policy() != ClusterWord.Policy.NEVER_COMPACTED
        && !wasNeverCleaned(replica, cluster)
        && placement.replicas().size() > 1
        && replica
            .nodeId()
            .filter(node ->
                hasLongOne(
                    cluster.absences(node).stream().filter(ClusterWord.Absence::isOver).toList(),
                    cluster,
                    placement,
                    List.of(replica)))
            .isPresent();
  }

  /**
   * Whether some replicas have come back from a long time in which none of them was in the ISR,
   * while another broker led. A replica that was copied anew since has only what its leader had.
   */
  public static boolean wereAllAway(
      TopicPartition partition, ClusterWord cluster, List<Replica> replicas) {
    if (isOutOfQuestion(cluster, replicas)) {
      return false;
    }
    List<Integer> nodes = replicas.stream().map(each -> each.nodeId().orElseThrow()).toList();
    List<ClusterWord.Absence> shared = new ArrayList<>();
    PartitionEvent first = null;
    for (PartitionEvent event : cluster.leadership().past()) {
      if (!event.replicas().containsAll(nodes)) {
        shared.clear();
        first = null;
      } else if (event.leader() >= 0 && nodes.stream().allMatch(event::isOutOfSync)) {
        first = first == null ? event : first;
      } else if (first != null) {
        shared.add(
            new ClusterWord.Absence(
                "", first.timestampMs(), false, event.timestampMs(), List.of(), false));
        first = null;
      }
    }
    return hasLongOne(shared, cluster, cluster.placement(partition), replicas);
  }

  private static boolean isOutOfQuestion(ClusterWord cluster, List<Replica> given) {
    return cluster.policy() == ClusterWord.Policy.NEVER_COMPACTED
        || given.stream().anyMatch(replica -> replica.nodeId().isEmpty())
        || given.stream().allMatch(replica -> wasNeverCleaned(replica, cluster));
  }

  /** A clause about some of those brokers. */
  public static String inWords(List<Integer> nodes) {
    return (nodes.size() == 1 ? "broker " : "brokers ")
        + Words.and(nodes.stream().map(Object::toString).toList())
        + (nodes.size() == 1 ? " has" : " have")
        + " been out of the ISR for long enough to miss a tombstone or a transaction marker";
  }

  private static boolean wasNeverCleaned(Replica replica, ClusterWord cluster) {
    return replica.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT)
        ? replica.cleanedTo().isEmpty()
        : cluster.policy() != ClusterWord.Policy.COMPACTED;
  }

  private static boolean hasLongOne(
      List<ClusterWord.Absence> absences,
      ClusterWord cluster,
      Placement placement,
      List<Replica> given) {
    boolean isLong = false;
    for (ClusterWord.Absence absence : absences) {
      // A replica that was copied anew has only what its leader had.
      isLong =
          !(absence.isMadeAnew() && absence.isOver())
              && (isLong
                  || ((absence.isLeftBefore()
                          || given.stream()
                              .anyMatch(each -> wasWrittenSince(absence.fromMs(), cluster, each)))
                      && cluster.deleteRetention().isProbablyLong(soFar(absence, placement))));
    }
    return isLong;
  }

  /**
   * The pass that removes a tombstone needs records that came after the pass that has marked it. So
   * the brokers of a cluster that is shut down one by one miss nothing.
   */
  private static boolean wasWrittenSince(long leftMs, ClusterWord cluster, Replica replica) {
    if (Copying.lastAppendMs(replica) >= 0) {
      return Copying.lastAppendMs(replica) >= leftMs;
    }
    try {
      // A producer can set an old timestamp, but not the leader epoch.
      return new BatchLocator()
          .holding(replica, replica.logEndOffset() - 1)
          .map(BatchLocator.Located::header)
          .filter(last -> last.maxTimestamp() >= 0 && last.maxTimestamp() < leftMs)
          .filter(last ->
              cluster.leadership().events().stream()
                  .anyMatch(event ->
                      event.timestampMs() < leftMs
                          && event.leaderEpoch() >= last.partitionLeaderEpoch()))
          .isEmpty();
    } catch (IOException e) {
      return true;
    }
  }

  /** An absence that is not over counts up to the end of the evidence. */
  private static ClusterWord.Absence soFar(ClusterWord.Absence absence, Placement placement) {
    return absence.isOver() || placement.asOfMs() == null
        ? absence
        : new ClusterWord.Absence(
            absence.text(),
            absence.fromMs(),
            absence.isLeftBefore(),
            Math.max(absence.fromMs(), placement.asOfMs()),
            absence.exhibits(),
            absence.isMadeAnew());
  }
}
