package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.config.DescribedPartition;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.format.TopicPartition;

/**
 * A partition's leader, ISR and ELR. A running cluster overrules the metadata log, which may be
 * that of a stopped broker. A saved description counts only on ZooKeeper, which has no eligible
 * leader replicas.
 *
 * @param stored by the metadata log, or on ZooKeeper by a description
 * @param reported by a running cluster
 */
public record PartitionRoles(Optional<Election> stored, Optional<DescribedPartition> reported) {
  public static PartitionRoles of(
      TopicPartition partition,
      ClusterMetadataLog metadata,
      GivenConfig given,
      boolean isOnZooKeeper) {
    return new PartitionRoles(
        Election.of(partition, metadata, given)
            .or(() ->
                Election.onZooKeeper(partition, metadata, given).filter(any -> isOnZooKeeper)),
        reportedIn(given, partition));
  }

  /**
   * The node id of the leader, or of the last one if the history ends without one; -1 if unknown.
   */
  public static int lastLeader(
      TopicPartition partition, List<PartitionEvent> history, GivenConfig given) {
    return (history.isEmpty() ? given.described(partition) : reportedIn(given, partition))
        .map(DescribedPartition::leader)
        .orElseGet(() -> lastLeader(history));
  }

  public static int lastLeader(List<PartitionEvent> history) {
    return history.stream()
        .mapToInt(PartitionEvent::leader)
        .filter(node -> node >= 0)
        .reduce(-1, (earlier, later) -> later);
  }

  /** A saved description has no time. */
  static Optional<DescribedPartition> reportedIn(GivenConfig given, TopicPartition partition) {
    return given.described(partition).filter(now -> now.atMs() != null);
  }

  /** Whether the running cluster has another leader than the files. */
  public boolean areFilesOutdated() {
    return stored.isPresent()
        && reported.filter(now -> now.leader() != stored.get().leader()).isPresent();
  }

  /** The controller's whole state; empty if that is unknown or outdated. */
  public Optional<Election> exact() {
    return stored.filter(any -> !areFilesOutdated());
  }

  /** The state that a broker has to expect at its start. */
  public Optional<Election> atStartOf(int node) {
    return exact().or(() -> asReported(node));
  }

  /**
   * The state of the running cluster, which does not name the last known leader.
   *
   * @param node is taken for the last known leader if it can be that; or {@link Election#NOBODY}
   */
  public Optional<Election> asReported(int node) {
    return reported.map(now ->
        new Election(
            rulesOf(now),
            now.leader(),
            Set.copyOf(now.isr()),
            Set.copyOf(now.elr()),
            now.isr().isEmpty() && (now.elr().isEmpty() || now.elr().contains(node))
                ? node
                : Election.NOBODY,
            now.leader() < 0 ? Set.of() : Set.copyOf(now.isr()),
            Election.Way.FROM_ISR_OR_ELR));
  }

  /** An ELR, and with it an empty ISR, exists only below the minimum. */
  private Election.Rules rulesOf(DescribedPartition now) {
    boolean hasElr = now.isr().isEmpty() || !now.elr().isEmpty();
    int atLeast = hasElr ? now.isr().size() + 1 : 1;
    Election.Rules known =
        stored.map(Election::rules).orElse(new Election.Rules(now.replicas(), false, 1, 1, false));
    return new Election.Rules(
        now.replicas(),
        hasElr || known.hasElr(),
        Math.max(atLeast, known.minIsr()),
        Math.max(atLeast, known.minIsrForWrites()),
        known.allowsUnclean());
  }
}
