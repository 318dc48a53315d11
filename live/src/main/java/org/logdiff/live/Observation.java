package org.logdiff.live;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;

/**
 * What a running cluster's metadata showed at one time.
 *
 * @param clusterId null if the brokers report none
 * @param addresses by node id, of the brokers that are running
 * @param selection of the run
 * @param partitions the selected ones, in order; without a selection, those that may be compacted
 * @param others all further partitions that the brokers show to this client
 * @param settings by topic, for the selected partitions and for those of the others that were
 *     observed too
 * @param unmatched the selected names and globs that match no partition
 */
public record Observation(
    String clusterId,
    long atMs,
    Map<Integer, String> addresses,
    PartitionSelection selection,
    List<Partition> partitions,
    List<Partition> others,
    Map<String, TopicSettings> settings,
    List<String> unmatched) {

  /**
   * @param topicId null before Kafka 2.8
   * @param leader -1 if there is none
   * @param highWatermark {@link ObservedPeriod#UNKNOWN} if the leader did not answer
   */
  public record Partition(
      TopicPartition name,
      String topicId,
      int leader,
      int leaderEpoch,
      List<Integer> replicas,
      List<Integer> isr,
      long highWatermark) {
    static Partition of(Brokers.Partition described, long highWatermark) {
      return new Partition(
          described.name(),
          described.topicId(),
          described.leader(),
          described.leaderEpoch(),
          List.copyOf(described.replicas()),
          List.copyOf(described.isr()),
          highWatermark);
    }
  }

  /**
   * @param wereRead whether a broker reported the settings; if not, the topic may be compacted
   * @param deleteRetentionMs the lowest on any broker, or {@link ObservedPeriod#UNKNOWN}
   * @param compactionDelayMs for so long after its arrival no cleaner touches a record, whatever
   *     timestamp its producer has given it
   * @param isPaused whether the compaction lag of logdiff's plans keeps the cleaners off the topic
   * @param lagsBeforePause by name, the compaction lags that the topic has when it is not paused
   */
  public record TopicSettings(
      boolean wereRead,
      boolean mayBeCompacted,
      long deleteRetentionMs,
      long compactionDelayMs,
      boolean isPaused,
      Map<String, String> lagsBeforePause) {
    /** Whether neither a broker nor {@code --config} has given {@code delete.retention.ms}. */
    public boolean areUnknown() {
      return !wereRead && deleteRetentionMs == ObservedPeriod.UNKNOWN;
    }
  }

  public TopicSettings settingsOf(TopicPartition partition) {
    return settings.get(partition.topic());
  }

  public Set<Integer> runningBrokers() {
    return addresses.keySet();
  }

  /** The brokers' namespace, if their addresses show Strimzi. */
  public Optional<String> strimziNamespace() {
    return addresses.values().stream()
        .flatMap(each -> FetchManifest.strimziNamespaceOf(each).stream())
        .findFirst();
  }
}
