package org.logdiff.analysis.check.start;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.logdiff.analysis.assess.Hazard;
import org.logdiff.analysis.cleaner.obstacle.Figures;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.PartitionCopy;
import org.logdiff.analysis.witness.BrokerEvent;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;

/**
 * Holds a broker's logs against the partitions that the cluster has assigned to it. A disk that was
 * dropped, replaced or restored from a snapshot takes its checkpoints with it, so only the metadata
 * shows the loss. The broker creates an empty log for an assigned partition that has no directory
 * ({@code LogManager.getOrCreateLog}, Kafka 4.4.0).
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>a</td><td>no directory, and it was empty at a clean shutdown, or another replica in the ISR is empty</td><td>nothing</td></tr>
 * <tr><td>b</td><td>no directory, and the only replica, or the first to be elected</td><td>error</td></tr>
 * <tr><td>c</td><td>no directory, and it can be elected</td><td>undetermined</td></tr>
 * <tr><td>d</td><td>the first to be elected, and it has led in a later epoch than its log knows</td><td>undetermined</td></tr>
 * </table>
 */
final class AssignedLogs {
  /** A broker may skip a leadership that ends this soon, as when a whole cluster shuts down. */
  private static final long SKIPPED_MS = 500;

  private final BrokerLogDirs own;
  private final List<BrokerLogDirs> others;
  private final ClusterMetadataLog metadata;
  private final GivenConfig given;
  private final ShortLogs elections;
  private final int node;
  private final long registeredAtOffset;
  private final long aliveUntilMs;

  AssignedLogs(
      BrokerLogDirs own,
      List<BrokerLogDirs> others,
      ClusterMetadataLog metadata,
      GivenConfig given) {
    this.own = own;
    this.others = others;
    this.metadata = metadata;
    this.given = given;
    elections = new ShortLogs(own, others, metadata, given);
    node = own.nodeId().orElse(-1);
    registeredAtOffset =
        metadata.brokerEvents(node).stream()
            .filter(event -> event.kind() == BrokerEvent.Kind.REGISTERED)
            .mapToLong(event -> event.at().offset())
            .max()
            .orElse(Long.MAX_VALUE);
    aliveUntilMs =
        metadata.brokerEvents(node).stream()
            .mapToLong(
                event ->
                    switch (event.kind()) {
                      case UNFENCED -> event.timestampMs();
                      case CONTROLLED_SHUTDOWN -> event.timestampMs() - SKIPPED_MS;
                      default -> -1;
                    })
            .max()
            .orElse(-1);
  }

  /** Those that the metadata, or on ZooKeeper a description, assigns to the broker. */
  SortedSet<TopicPartition> partitions() {
    SortedSet<TopicPartition> all = new TreeSet<>(given.describedPartitions());
    all.addAll(metadata.assignedTo(node));
    all.removeIf(
        partition ->
            elections.roles(partition).filter(roles -> roles.replicas().contains(node)).isEmpty());
    return all;
  }

  /** Rows a to c, for an assigned partition of which the broker has no directory in use. */
  Optional<Hazard> ofAbsent(TopicPartition partition) {
    ShortLogs.Roles roles = elections.roles(partition).orElseThrow();
    boolean isOnly = roles.replicas().size() == 1;
    Optional<String> leads = elections.whyItCanLead(partition, roles);
    boolean wasEmpty =
        own.wasClean() && own.hasRecoveryPoint(partition) && own.recoveryPoint(partition) == 0;
    if (leads.isEmpty() || wasEmpty || isEmptyInIsr(partition, roles)) {
      return Optional.empty();
    }
    boolean isFirst = isOnly || elections.isElectedFirst(roles);
    return Optional.of(
        new Hazard(
            isFirst ? Hazard.Cause.ABSENT_REPLICA : Hazard.Cause.MAY_LEAD_WITHOUT_LOG,
            own.first().resolve(partition.toString()),
            (isOnly
                    ? "the only replica is assigned to this broker"
                    : isFirst ? "this broker is the first to be elected leader" : leads.get())
                + (own.inUse(partition).isPresent()
                    ? ", but the partition's directory is empty"
                    : ", but none of the log dirs has the partition's directory")
                + absentLogDir(partition)
                    .map(id -> " (it was in the log dir with directory.id " + id + ")")
                    .orElse("")));
  }

  private boolean isEmptyInIsr(TopicPartition partition, ShortLogs.Roles roles) {
    return others.stream()
        .filter(other -> other.nodeId().filter(roles.isr()::contains).isPresent())
        .flatMap(other -> other.inUse(partition).stream())
        .anyMatch(directory -> PartitionCopy.of(directory, partition).logEndOffset() == 0);
  }

  private Optional<KafkaUuid> absentLogDir(TopicPartition partition) {
    return ShortLogs.state(metadata, partition)
        .flatMap(last -> last.directoryOf(node))
        .filter(
            id ->
                own.paths().stream()
                    .flatMap(path -> own.meta(path).flatMap(MetaProperties::directoryId).stream())
                    .noneMatch(id::equals));
  }

  /**
   * Row d. A leader notes its epoch at once. A start drops the epochs that have no records ({@code
   * LogLoader.load}, Kafka 4.4.0), so only an election since the last registration counts. The
   * controller also elects a crashed broker until it fences it, so the broker must have shown later
   * that it was alive.
   */
  Optional<Hazard> ofLoaded(LoadedLog log) throws IOException {
    TopicPartition partition = log.partition();
    Optional<PartitionEvent> led =
        metadata.partition(partition).stream()
            .filter(any -> elections.roles(partition).filter(elections::isElectedFirst).isPresent())
            .flatMap(history -> history.events().stream())
            .filter(event -> event.leader() == node && event.at().offset() > registeredAtOffset)
            .filter(event -> event.timestampMs() <= aliveUntilMs)
            .reduce((earlier, later) -> later);
    int known = led.isEmpty() ? -1 : BrokerTexts.latestLeaderEpoch(log.directory());
    return led.filter(event -> known >= 0 && event.leaderEpoch() > known)
        .map(
            event ->
                new Hazard(
                    Hazard.Cause.OLDER_THAN_METADATA,
                    log.directory(),
                    "the broker was its leader in epoch %d from %s on, but this directory knows only epoch %d and ends at offset %d"
                        .formatted(
                            event.leaderEpoch(),
                            Figures.time(event.timestampMs()),
                            known,
                            log.logEndOffset())));
  }
}
