package org.logdiff.analysis.command.start;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.assess.Election;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Holds a broker's logs against the partitions that the cluster has assigned to it. A disk that was
 * dropped, replaced or restored from a snapshot takes its checkpoints with it, so only the metadata
 * shows the loss. The broker creates an empty log for an assigned partition that has no directory
 * ({@code LogManager.getOrCreateLog}, Kafka 4.4.0).
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>no directory, and it was empty at a clean shutdown, or another replica in the ISR is empty</td><td>nothing</td></tr>
 * <tr><td>no directory, and the only replica, or the first to be elected</td><td>error</td></tr>
 * <tr><td>no directory, and it can be elected</td><td>undetermined</td></tr>
 * <tr><td>only the unfinished copy of a move between log dirs, and it can be elected</td><td>error</td></tr>
 * <tr><td>a directory that was copied onto a new disk, and no other replica can be elected</td><td>undetermined</td></tr>
 * </table>
 */
final class AssignedLogs {
  private final EvidenceView view;
  private final BrokerLogDirs own;
  private final List<BrokerLogDirs> others;
  private final ClusterMetadataLog metadata;
  private final GivenConfig given;
  private final ShortLogs elections;
  private final int node;

  AssignedLogs(
      EvidenceView view, BrokerLogDirs own, BrokerStart.Cluster cluster, GivenConfig given) {
    this.view = view;
    this.own = own;
    others = cluster.beside(own);
    metadata = cluster.metadata();
    this.given = given;
    elections = new ShortLogs(view, own, cluster, given);
    node = own.nodeId().orElse(-1);
  }

  /** Those that the metadata, or on ZooKeeper a description, assigns to the broker. */
  SortedSet<TopicPartition> partitions() {
    SortedSet<TopicPartition> all = new TreeSet<>(given.describedPartitions());
    all.addAll(metadata.assignedTo(node));
    all.removeIf(partition ->
        elections.roles(partition).filter(roles -> roles.replicas().contains(node)).isEmpty());
    return all;
  }

  /** Judges an assigned partition of which the broker has no directory in use. */
  Optional<Hazard> ofAbsent(TopicPartition partition) {
    Election roles = elections.roles(partition).orElseThrow();
    boolean isOnly = roles.replicas().size() == 1;
    Optional<String> leads = elections.whyItCanLead(roles);
    boolean wasEmpty =
        own.wasClean() && own.hasRecoveryPoint(partition) && own.recoveryPoint(partition) == 0;
    if (leads.isEmpty() || wasEmpty || isEmptyInIsr(partition, roles)) {
      return Optional.empty();
    }
    boolean isFirst = isOnly || roles.electsFirst(node, own.wasClean());
    return Optional.of(
        new Hazard(
            isFirst ? Hazard.Cause.ABSENT_REPLICA : Hazard.Cause.MAY_LEAD_WITHOUT_LOG,
            own.first().resolve(partition.toString()),
            (isOnly
                    ? "the only replica is assigned to this broker"
                    : isFirst ? "this broker is the first to be elected leader" : leads.get())
                + (own.inUse(partition).isPresent()
                    ? ", but the partition's directory is empty or belongs to another topic"
                    : ", but none of the log dirs has the partition's directory")
                + absentLogDir(partition)
                    .map(id -> " (it was in the log dir with directory.id " + id + ")")
                    .orElse("")));
  }

  /**
   * Judges a directory that the broker has never had on this disk. A controller elects the last
   * known leader whatever that broker has in its log ({@code PartitionChangeBuilder}, Kafka 4.4.0).
   */
  Optional<Hazard> ofCopy(TopicPartition partition, LoadedLog log) {
    Election roles = elections.roles(partition).orElseThrow();
    if (own.hasRecoveryPoint(partition)
        || absentLogDir(partition).isEmpty()
        || elections.whyItCanLead(roles).isEmpty()
        || !elections.eligible(roles).isEmpty()) {
      return Optional.empty();
    }
    String source =
        others.stream()
            .filter(other ->
                other
                    .inUse(partition)
                    .filter(directory ->
                        PartitionCopy.of(view, directory, partition).logEndOffset()
                            == log.logEndOffset())
                    .isPresent())
            .findFirst()
            .map(other -> ", like that of " + other.name() + ", which had left the ISR")
            .orElse("");
    return Optional.of(
        new Hazard(
            Hazard.Cause.OLDER_THAN_METADATA,
            log.directory(),
            "this start makes a copy the leader: the replica was in the log dir with directory.id %s, and the log on this disk ends at offset %d%s"
                .formatted(absentLogDir(partition).orElseThrow(), log.logEndOffset(), source)));
  }

  private boolean isEmptyInIsr(TopicPartition partition, Election roles) {
    return others.stream()
        .filter(other -> other.nodeId().filter(roles.isr()::contains).isPresent())
        .flatMap(other -> other.inUse(partition).stream())
        .anyMatch(directory -> PartitionCopy.of(view, directory, partition).logEndOffset() == 0);
  }

  private Optional<KafkaUuid> absentLogDir(TopicPartition partition) {
    return ShortLogs.state(metadata, partition)
        .flatMap(last -> last.directoryOf(node))
        .filter(id ->
            own.paths().stream()
                .flatMap(path -> own.meta(path).flatMap(MetaProperties::directoryId).stream())
                .noneMatch(id::equals));
  }

  /**
   * Judges the unfinished copy of a move. The checkpoints of the copy's log dir describe the copy,
   * so nothing shows how far the replica went. The broker creates an empty log beside the copy.
   */
  Optional<Hazard> ofUnfinishedMove(LoadedLog future) {
    TopicPartition partition = future.partition();
    boolean canLead =
        elections
            .roles(partition)
            .filter(roles -> roles.replicas().contains(node))
            .flatMap(elections::whyItCanLead)
            .isPresent();
    if (!canLead || future.logEndOffset() <= future.logStartOffset()) {
      return Optional.empty();
    }
    String copy = Shown.fileName(future.directory());
    return Optional.of(
        new Hazard(
            Hazard.Cause.SOURCE_OF_MOVE_IS_GONE,
            own.first().resolve(partition.toString()),
            new OffsetRange(future.logStartOffset(), future.logEndOffset() - 1),
            "none of the log dirs has the partition's directory"
                + absentLogDir(partition)
                    .map(id -> " (it was in the log dir with directory.id " + id + ")")
                    .orElse("")
                + ". Its log end offset is unknown, and at least "
                + future.logEndOffset(),
            List.of(copy),
            null));
  }
}
