package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Election;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.check.account.PartitionAccount;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Whether a log that ends below what was committed can make the cluster lose those records. A
 * leader uses their offsets again, and its followers truncate.
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>below anybody's high watermark, and elected if it starts first</td><td>error</td></tr>
 * <tr><td>below another replica's high watermark, and in the controller's ISR, as after a power failure of all nodes</td><td>error</td></tr>
 * <tr><td>not below its own high watermark or recovery point</td><td>nothing</td></tr>
 * <tr><td>nothing shows that another replica has the records</td><td>error</td></tr>
 * <tr><td>in the ISR, or an unclean election is allowed</td><td>error</td></tr>
 * <tr><td>else; without metadata it stays open whether it can lead</td><td>warning</td></tr>
 * </table>
 */
final class ShortLogs {
  private final EvidenceView view;
  private final BrokerLogDirs own;
  private final List<BrokerLogDirs> others;
  private final ClusterMetadataLog metadata;
  private final GivenConfig given;
  private final BrokerStart.Cluster cluster;
  private final int node;
  private final boolean isDeciding;

  ShortLogs(EvidenceView view, BrokerLogDirs own, BrokerStart.Cluster cluster, GivenConfig given) {
    this.view = view;
    this.given = given;
    this.own = own;
    others = cluster.beside(own);
    metadata = cluster.metadata();
    this.cluster = cluster;
    isDeciding =
        cluster.isDeciding()
            && others.stream().noneMatch(other -> FetchManifest.isIn(view, other.first()));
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

  Optional<Election> roles(TopicPartition partition) {
    return cluster.rolesOf(partition, own, given).atStartOf(node);
  }

  /**
   * @param log empty if the broker has no directory in use for it
   */
  Optional<Hazard> of(TopicPartition partition, Optional<LoadedLog> log) throws IOException {
    Optional<Election> state = roles(partition);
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
    if (end < committed
        && state.filter(last -> last.electsFirst(node, own.wasClean())).isPresent()) {
      return Optional.of(
          new Hazard(
              Hazard.Cause.LEADS_WITH_SHORT_LOG,
              path,
              new OffsetRange(end, committed - 1),
              ends
                  + ", the checkpointed high watermark is "
                  + committed
                  + ", and the metadata shows the broker as an eligible leader replica, the last known leader or alone in the ISR"));
    }
    if (highWatermark <= end
        && end < committed
        && isDeciding
        && state
            .filter(last -> last.isr().contains(node))
            .isPresent()) { // as after a power failure of all nodes
      return Optional.of(
          new Hazard(
              Hazard.Cause.MAY_LEAD_WITH_SHORT_LOG,
              path,
              new OffsetRange(end, committed - 1),
              ends
                  + ", another replica's checkpointed high watermark is "
                  + committed
                  + ", and the controller still has this broker in the ISR"));
    }
    boolean isOfHighWatermark = end < highWatermark;
    long stored = isOfHighWatermark ? highWatermark : own.recoveryPoint(partition);
    if (end >= stored || (log.isEmpty() && !isExpectedHere(partition, state))) {
      return Optional.empty();
    }
    Optional<String> witness = witness(partition, stored, state);
    Optional<String> leads = state.flatMap(this::whyItCanLead);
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
        cluster
            .accounts()
            .get(broker)
            .of(
                partition,
                Stream.concat(Stream.of(own), others.stream())
                    .filter(each -> each != broker)
                    .map(cluster.accounts()::get)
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
  private boolean isExpectedHere(TopicPartition partition, Optional<Election> state) {
    return state
        .map(last -> last.replicas().contains(node))
        .orElseGet(() ->
            !metadata.isReadToTheEnd()
                && own.hasRecoveryPoint(partition)
                && own.directories(partition).isEmpty());
  }

  Optional<String> whyItCanLead(Election last) {
    if (last.canElect(node, cluster::wasShutdownClean)) {
      return Optional.of("the metadata shows that this broker can be elected");
    }
    return last.rules().allowsUnclean()
        ? Optional.of("unclean.leader.election.enable lets this broker be elected")
        : Optional.empty();
  }

  List<Integer> eligible(Election last) {
    return Stream.concat(last.isr().stream(), last.elr().stream())
        .sorted()
        .filter(other -> other != node)
        .toList();
  }

  private Optional<String> witness(
      TopicPartition partition, long offset, Optional<Election> state) {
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
        .filter(id ->
            others.stream()
                .noneMatch(other ->
                    other.nodeId().equals(Optional.of(id)) && showsLogOf(other, partition)))
        .findFirst()
        .map(id -> "the metadata shows that broker " + id + " is in the ISR or the ELR");
  }

  /** A fetch leaves out the topics that were not selected. */
  private boolean showsLogOf(BrokerLogDirs broker, TopicPartition partition) {
    return broker.inUse(partition).isPresent() || !FetchManifest.isIn(view, broker.first());
  }
}
