package org.logdiff.analysis.readiness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Hazard;
import org.logdiff.analysis.assess.Invariant;
import org.logdiff.analysis.check.account.BrokerAccount;
import org.logdiff.analysis.check.account.PartitionAccount;
import org.logdiff.analysis.check.start.LoadedLog;
import org.logdiff.analysis.config.ConfigKey;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.config.TopicConfiguration;
import org.logdiff.analysis.fetched.FetchManifest;
import org.logdiff.analysis.replica.PartitionCopy;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.PartitionHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Whether a log that ends below what was committed can make the cluster lose those records. A
 * leader uses their offsets again, and its followers truncate.
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>a</td><td>below anybody's high watermark, and in the ELR or alone in the ISR</td><td>error</td></tr>
 * <tr><td>b</td><td>not below its own high watermark or recovery point</td><td>nothing</td></tr>
 * <tr><td>c</td><td>nothing shows that another replica has the records</td><td>error</td></tr>
 * <tr><td>d</td><td>in the ISR, or an unclean election is allowed</td><td>error</td></tr>
 * <tr><td>e</td><td>else; without metadata it stays open whether it can lead</td><td>warning</td></tr>
 * </table>
 */
final class ShortLogs {
  private final EvidenceView view;
  private final BrokerLogDirs own;
  private final List<BrokerLogDirs> others;
  private final ClusterMetadataLog metadata;
  private final GivenConfig given;
  private final Map<BrokerLogDirs, BrokerAccount> accounts;
  private final int node;

  /** Who holds a partition and who can be elected. */
  record Roles(List<Integer> replicas, List<Integer> isr, List<Integer> eligibleLeaderReplicas) {}

  ShortLogs(EvidenceView view, BrokerLogDirs own, BrokerStart.Cluster cluster, GivenConfig given) {
    this.view = view;
    this.given = given;
    this.own = own;
    others = cluster.beside(own);
    metadata = cluster.metadata();
    accounts = cluster.accounts();
    node = own.nodeId().orElse(-1);
  }

  /** The partition's leader and replicas at the end; empty if unknown, or if it was deleted. */
  static Optional<PartitionEvent> state(ClusterMetadataLog metadata, TopicPartition partition) {
    return metadata
        .topic(partition.topic())
        .filter(topic -> topic.removed().isEmpty())
        .flatMap(topic -> metadata.partition(partition))
        .map(PartitionHistory::last);
  }

  /** A description counts only on ZooKeeper, which has no eligible leader replicas. */
  Optional<Roles> roles(TopicPartition partition) {
    return state(metadata, partition)
        .map(last -> new Roles(last.replicas(), last.isr(), last.eligibleLeaderReplicas()))
        .or(
            () ->
                given
                    .described(partition)
                    .filter(described -> metadata.isOnZooKeeper(own.meta(own.first())))
                    .map(described -> new Roles(described.replicas(), described.isr(), List.of())));
  }

  /**
   * @param log empty if the broker has no directory in use for it
   */
  Optional<Hazard> of(TopicPartition partition, Optional<LoadedLog> log) throws IOException {
    Optional<Roles> state = roles(partition);
    long end = log.map(LoadedLog::logEndOffset).orElse(0L);
    Path path =
        log.map(LoadedLog::directory).orElseGet(() -> own.first().resolve(partition.toString()));
    String ends =
        log.isPresent()
            ? "its log ends at " + end
            : own.inUse(partition).isPresent()
                ? "the directory is empty or belongs to another topic"
                : "the directory is not there";
    long highWatermark = committedOn(own, partition, end);
    long committed = highWatermark;
    for (BrokerLogDirs other : others) {
      committed = Math.max(committed, committedOn(other, partition, end));
    }
    if (end < committed && state.filter(this::isElectedFirst).isPresent()) {
      return Optional.of(
          new Hazard(
              Hazard.Cause.LEADS_WITH_SHORT_LOG,
              path,
              new OffsetRange(end, committed - 1),
              ends
                  + ", the checkpointed high watermark is "
                  + committed
                  + ", and the metadata shows the broker as an eligible leader replica or alone in the ISR"));
    }
    boolean isOfHighWatermark = end < highWatermark;
    long stored = isOfHighWatermark ? highWatermark : own.recoveryPoint(partition);
    if (end >= stored || (log.isEmpty() && !isExpectedHere(partition, state))) {
      return Optional.empty();
    }
    Optional<String> witness = witness(partition, stored, state);
    Optional<String> leads = state.flatMap(last -> whyItCanLead(partition, last));
    Hazard.Cause cause =
        witness.isEmpty() || leads.isPresent()
            ? Hazard.Cause.MAY_LEAD_WITH_SHORT_LOG
            : isOfHighWatermark
                ? Hazard.Cause.FETCHES_UP_TO_HIGH_WATERMARK
                : Hazard.Cause.FETCHES_UP_TO_RECOVERY_POINT;
    return Optional.of(
        new Hazard(
            cause,
            path,
            new OffsetRange(end, stored - 1),
            "%s, and its checkpointed %s is %d; %s%s"
                .formatted(
                    ends,
                    isOfHighWatermark ? "high watermark" : "recovery point",
                    stored,
                    witness.orElse(
                        "nothing in the input shows that another replica has these records"),
                    leads.map(why -> "; " + why).orElse(""))));
  }

  /**
   * A broker's high watermark, as far as {@code LogBounds} believes it.
   *
   * @param end up to which the answer makes no difference, so that no log has to be read
   */
  private long committedOn(BrokerLogDirs broker, TopicPartition partition, long end)
      throws IOException {
    long stored = broker.highWatermark(partition);
    if (stored <= end || !broker.wasClean() || stored <= broker.recoveryPoint(partition)) {
      return stored;
    }
    PartitionAccount account =
        accounts
            .get(broker)
            .of(
                partition,
                Stream.concat(Stream.of(own), others.stream())
                    .filter(each -> each != broker)
                    .map(accounts::get)
                    .toList());
    boolean isRefuted =
        account.contradictions().stream()
            .anyMatch(each -> each.invariant() == Invariant.LOG_BOUNDS && !each.doubtsRecords());
    return isRefuted ? Math.min(stored, account.storedEndOffset()) : stored;
  }

  /**
   * The checkpoint of high watermarks can name a partition long after it has left; that of recovery
   * points is written anew when it leaves.
   */
  private boolean isExpectedHere(TopicPartition partition, Optional<Roles> state) {
    return state
        .map(last -> last.replicas().contains(node))
        .orElseGet(
            () ->
                !metadata.isReadToTheEnd()
                    && own.hasRecoveryPoint(partition)
                    && own.directories(partition).isEmpty());
  }

  /**
   * Without the clean shutdown file, the controller takes a broker out of the ELR when it
   * registers. If that leaves nobody eligible, it elects the last known leader all the same ({@code
   * PartitionChangeBuilder.canElectLastKnownLeader}, Kafka 4.4.0).
   */
  boolean isElectedFirst(Roles last) {
    return last.isr().equals(List.of(node))
        || (last.eligibleLeaderReplicas().contains(node)
            && (own.wasClean() || eligible(last).isEmpty()));
  }

  /** Whether it is in the ELR, and so are only brokers that leave the ELR when they register. */
  private boolean mayBeLastResort(Roles last) {
    return last.isr().isEmpty()
        && last.eligibleLeaderReplicas().contains(node)
        && eligible(last).stream()
            .allMatch(
                id ->
                    others.stream()
                        .filter(other -> !FetchManifest.isIn(view, other.first()))
                        .anyMatch(
                            other -> other.nodeId().equals(Optional.of(id)) && !other.wasClean()));
  }

  Optional<String> whyItCanLead(TopicPartition partition, Roles last) {
    if (last.isr().contains(node)
        || isElectedFirst(last)
        || eligible(last).isEmpty()
        || mayBeLastResort(last)) {
      return Optional.of("the metadata shows that this broker can be elected");
    }
    String topic = partition.topic();
    return TopicConfiguration.of(topic, given, metadata, metadata.topic(topic), false)
            .last(own.nodeId())
            .value(ConfigKey.UNCLEAN_LEADER_ELECTION_ENABLE)
            .asBoolean()
        ? Optional.of("unclean.leader.election.enable lets this broker be elected")
        : Optional.empty();
  }

  private List<Integer> eligible(Roles last) {
    return Stream.concat(last.isr().stream(), last.eligibleLeaderReplicas().stream())
        .filter(other -> other != node)
        .toList();
  }

  private Optional<String> witness(TopicPartition partition, long offset, Optional<Roles> state) {
    for (BrokerLogDirs other : others) {
      if (other
          .inUse(partition)
          .filter(
              directory -> PartitionCopy.of(view, directory, partition).logEndOffset() >= offset)
          .isPresent()) {
        return Optional.of("the log of " + other.name() + " reaches that offset");
      }
    }
    return state.stream()
        .flatMap(last -> eligible(last).stream())
        .filter(id -> others.stream().noneMatch(other -> other.nodeId().equals(Optional.of(id))))
        .findFirst()
        .map(id -> "the metadata shows that broker " + id + " is in the ISR or the ELR");
  }
}
