package org.logdiff.repair.cluster;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.analysis.evidence.config.CompactionPause;

/**
 * A topic as a broker has described it.
 *
 * @param settings with the brokers' defaults; empty if this client may not read them
 * @param ownSettings those that are set for the topic itself
 * @param allowed what this client may do with it
 */
public record TopicState(
    String id,
    Map<TopicPartition, PartitionState> partitions,
    Map<String, String> settings,
    Map<String, String> ownSettings,
    Set<AclOperation> allowed) {

  public static final String UNCLEAN_ELECTIONS = "unclean.leader.election.enable";

  public boolean allowsUncleanElections() {
    return Boolean.parseBoolean(settings.getOrDefault(UNCLEAN_ELECTIONS, "").strip());
  }

  public int minInSyncReplicas() {
    return Integer.parseInt(settings.getOrDefault("min.insync.replicas", "1"));
  }

  public boolean isCompacted() {
    return settings.getOrDefault("cleanup.policy", "").contains("compact");
  }

  /** Whether retention and DeleteRecords can move its log start offsets. */
  public boolean mayExpire() {
    return settings.getOrDefault("cleanup.policy", "delete").contains("delete");
  }

  public boolean hasRetentionOff() {
    return Stream.of("retention.ms", "retention.bytes")
        .allMatch(name -> ownSettings.getOrDefault(name, "").strip().equals("-1"));
  }

  public boolean isPaused() {
    return CompactionPause.isPause(
        CompactionPause.MIN_LAG, settings.getOrDefault(CompactionPause.MIN_LAG, "0"));
  }
}
