package org.logdiff.analysis.diagnosis.compare.coverage;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.LongOutages;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.request.GivenBrokers;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.message.InternalTopic;

/** Puts together what there was to go by for one partition. */
public final class PartitionCoverage {
  private static final Set<EvidenceKind> MAY_HIDE_FAULT =
      EnumSet.of(
          EvidenceKind.OFFSET_INDEXES,
          EvidenceKind.TRANSACTION_INDEXES,
          EvidenceKind.PRODUCER_SNAPSHOTS,
          EvidenceKind.LEADER_EPOCHS,
          EvidenceKind.CLEANER_CHECKPOINT,
          EvidenceKind.HIGH_WATERMARK,
          EvidenceKind.METADATA);

  private PartitionCoverage() {}

  /**
   * @param notes takes what is to be said of missing replicas
   */
  public static Coverage of(
      TopicPartition partition,
      ClusterWord cluster,
      List<Replica> replicas,
      GivenBrokers given,
      BrokerCopies copies,
      OperatorStatement statement,
      List<NotExamined> notes) {
    Placement placement = cluster.placement(partition);
    MissingReplicas missing =
        new MissingReplicas(
            partition, placement, replicas.stream().map(Replica::nodeId).toList(), given);
    missing
        .note(
            node -> copies.hasMovedDuringCopy(partition, node),
            LongOutages.ofOthers(partition, cluster, replicas))
        .ifPresent(notes::add);
    List<Coverage.UnknownEvidence> unknown = new ArrayList<>();
    for (EvidenceKind kind : EvidenceKind.values()) {
      List<String> names =
          replicas.stream()
              .filter(replica -> !replica.inventory().knows(kind))
              .map(Replica::name)
              .toList();
      if (!names.isEmpty()) {
        unknown.add(
            new Coverage.UnknownEvidence(
                kind.id(), kind.words(), mayHideFault(kind, partition), names));
      }
    }
    return new Coverage(
        placement.isKnown() ? placement.replicas().size() : null,
        missing.count(),
        missing.listed(),
        cluster.configuration().isTiered().orElse(false)
            || replicas.stream()
                .anyMatch(replica -> replica.inventory().has(EvidenceKind.REMOTE_SEGMENTS)),
        unknown,
        statement.cannotAnswer());
  }

  /**
   * Kafka keeps the metadata log out of a log dir's checkpoint files, and a controller has none.
   */
  private static boolean mayHideFault(EvidenceKind kind, TopicPartition partition) {
    boolean isCheckpoint =
        kind == EvidenceKind.CLEANER_CHECKPOINT || kind == EvidenceKind.HIGH_WATERMARK;
    return MAY_HIDE_FAULT.contains(kind)
        && !(isCheckpoint && partition.topic().equals(InternalTopic.CLUSTER_METADATA.topic()));
  }

  /** A replica with what is known of its broker and its topic, beside its own files. */
  public static Replica withCluster(
      Replica replica,
      LogDir logDir,
      ClusterMetadataLog metadata,
      TopicConfiguration configuration) {
    boolean isOnZooKeeper = metadata.isOnZooKeeper(logDir.meta());
    return replica.with(
        replica
            .inventory()
            .with(EvidenceKind.METADATA, !metadata.isSilent(), isOnZooKeeper)
            .with(
                EvidenceKind.METADATA_HISTORY,
                configuration.isKnownSinceCreation(),
                isOnZooKeeper || !metadata.isSilent())
            .with(EvidenceKind.TOPIC_SETTINGS, configuration.areOwnSettingsKnown(), false)
            .with(EvidenceKind.BROKER_FILE, configuration.hasBrokerFile(), false));
  }
}
