package org.logdiff.analysis.diagnosis.compare.risk;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.BrokerId;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.PartitionRisk.AbsentReplica;

/**
 * From when on a replica that is away will lose the tombstones and markers that are written
 * meanwhile.
 */
final class AbsentReplicas {
  private final List<Replica> replicas;
  private final List<ReplicaConfig> configs;
  private final long atMs;

  /**
   * @param configs per replica
   */
  AbsentReplicas(List<Replica> replicas, List<ReplicaConfig> configs, long atMs) {
    this.replicas = replicas;
    this.configs = configs;
    this.atMs = atMs;
  }

  /**
   * @param outOfIsr by node id, when it left if that is known; empty if the ISR is not known
   */
  List<AbsentReplica> of(Optional<Map<Integer, OptionalLong>> outOfIsr) {
    // The brokers of a cluster that is shut down leave the ISR one by one, and miss nothing by
    // that.
    boolean isShutDown =
        replicas.stream().anyMatch(AbsentReplicas::isShutDown)
            && replicas.stream()
                .allMatch(replica ->
                    isShutDown(replica) || (isBehind(replica) && !replica.copy().stillRuns()));
    if (outOfIsr.isEmpty() || isShutDown) {
      return replicas.stream()
          .filter(replica -> isBehind(replica) || (isShutDown(replica) && isAnyRunning()))
          .map(replica -> given(replica, false))
          .toList();
    }
    List<AbsentReplica> absent = new ArrayList<>();
    outOfIsr
        .get()
        .forEach((node, leftMs) ->
            absent.add(
                replicas.stream()
                    .filter(replica -> replica.nodeId().equals(Optional.of(node)))
                    .findFirst()
                    .map(replica -> given(replica, true))
                    .orElseGet(
                        () -> absent(new BrokerId.Node(node, false).text(), true, leftMs, false))));
    return absent;
  }

  /** The others have committed what it lacks. */
  private boolean isBehind(Replica replica) {
    return replicas.stream()
        .anyMatch(other -> other.highWatermark().orElse(0) > replica.logEndOffset());
  }

  private static boolean isShutDown(Replica replica) {
    return replica.copy().wasStoppedCleanly();
  }

  private boolean isAnyRunning() {
    return replicas.stream().anyMatch(replica -> !isBehind(replica) && replica.copy().mayHaveRun());
  }

  private AbsentReplica given(Replica replica, boolean isOutOfIsr) {
    return absent(replica.name(), isOutOfIsr, OptionalLong.empty(), true);
  }

  private AbsentReplica absent(
      String name, boolean isOutOfIsr, OptionalLong leftMs, boolean isGiven) {
    ReplicaConfig quickest =
        configs.stream()
            .min(Comparator.comparingLong(config -> RemovalTimes.earliestOfWrittenAt(atMs, config)))
            .orElseThrow();
    ConfigValue retention = quickest.value(ConfigKey.DELETE_RETENTION_MS);
    return new AbsentReplica(
        name,
        isOutOfIsr,
        RemovalTimes.earliestOfWrittenAt(atMs, quickest),
        leftMs.isPresent() ? RemovalTimes.earliestOfWrittenAt(leftMs.getAsLong(), quickest) : null,
        retention.isKnown() ? null : retention.inWords(),
        isGiven);
  }
}
