package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.TopicPartition;

/**
 * A partition that a transaction needs for its end, and that refuses writes with acks=all, or may
 * refuse them. Markers and the coordinator's entries are such writes. The coordinator repeats a
 * refused marker until it is accepted ({@code TransactionMarkerRequestCompletionHandler}; seen on
 * Kafka 4.4.0).
 *
 * @param statePartition the number of the coordinator's partition of {@code __transaction_state};
 *     null for the partition of the open transaction itself
 * @param isr node ids; empty if the partition has no leader
 * @param awaited the node ids of the other replicas; for {@code start}, those to start first, in
 *     order
 * @param minIsr the effective min.insync.replicas; null if the evidence does not show it
 * @param asOfMs when the ISR was last known to be so; null if that is unknown
 */
public record ShortIsr(
    Integer statePartition, List<Integer> isr, List<Integer> awaited, Integer minIsr, Long asOfMs) {

  /** Of the partition of an open transaction. Empty if its ISR is large enough, or unknown. */
  public static Optional<ShortIsr> of(
      TopicPartition partition, ClusterMetadataLog metadata, GivenConfig given) {
    Placement placement = Placement.of(partition, metadata, given);
    List<Integer> isr = placement.isOffline() ? List.of() : placement.isr();
    return isr.containsAll(placement.replicas())
        ? Optional.empty()
        : of(
            placement.replicas(),
            isr,
            minIsrOf(partition, placement, metadata, given),
            placement.asOfMs());
  }

  /** The same by the description of a running cluster. */
  public static Optional<ShortIsr> of(FetchManifest.StateIsr described) {
    Integer minIsr =
        described.minIsr() == null
            ? null
            : Integer.valueOf(Math.min(described.minIsr(), described.replicas().size()));
    return of(described.replicas(), described.isr(), minIsr, described.describedAtMs());
  }

  private static Optional<ShortIsr> of(
      List<Integer> replicas, List<Integer> isr, Integer minIsr, Long asOfMs) {
    List<Integer> awaited = replicas.stream().filter(node -> !isr.contains(node)).sorted().toList();
    return isTooSmall(isr.size(), minIsr)
        ? Optional.of(new ShortIsr(null, isr.stream().sorted().toList(), awaited, minIsr, asOfMs))
        : Optional.empty();
  }

  /**
   * Null if the evidence does not show it. Source: {@code Partition.effectiveMinIsr}, Kafka 4.4.0.
   */
  static Integer minIsrOf(
      TopicPartition partition,
      Placement placement,
      ClusterMetadataLog metadata,
      GivenConfig given) {
    ConfigValue setting =
        TopicConfiguration.of(
                partition.topic(), given, metadata, metadata.topic(partition.topic()), false)
            .last(Optional.of(placement.leader()).filter(node -> node >= 0))
            .value(ConfigKey.MIN_INSYNC_REPLICAS);
    return setting.isKnown()
        ? Integer.valueOf((int) Math.min(setting.asLong(), placement.replicas().size()))
        : null;
  }

  /**
   * A value that only the brokers' properties files have is a reason for doubt if the usual 2 would
   * block.
   */
  static boolean isTooSmall(long isrSize, Integer minIsr) {
    return isrSize < (minIsr == null ? 2 : minIsr);
  }

  /** The same of a partition of {@code __transaction_state}. */
  public ShortIsr ofCoordinator(int number) {
    return new ShortIsr(number, isr, awaited, minIsr, asOfMs);
  }

  /** Whether the partition is known to refuse the writes. */
  public boolean refusesWrites() {
    return isr.isEmpty() || minIsr != null;
  }

  /**
   * @param own the name of the open transaction's partition
   */
  public String partition(String own) {
    return statePartition == null ? own : TransactionCoordinatorLog.TOPIC + "-" + statePartition;
  }

  /** A clause, as in "foo-0 has only broker 1 in its ISR, and min.insync.replicas is 2". */
  public String inWords(String own) {
    return partition(own)
        + (isr.isEmpty()
            ? " has no leader"
            : " has only "
                + brokers(isr)
                + " in its ISR, and "
                + (minIsr == null
                    ? "the files do not show its min.insync.replicas"
                    : "min.insync.replicas is " + minIsr));
  }

  /** As in {@code brokers 1 and 2}. */
  public static String brokers(List<Integer> nodeIds) {
    return (nodeIds.size() == 1 ? "broker " : "brokers ")
        + Words.and(nodeIds.stream().map(String::valueOf).toList());
  }
}
