package org.logdiff.live;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.logdiff.format.TopicPartition;

/**
 * Describes single partitions. A Metadata request always describes a whole topic, so asking for
 * each partition would make the traffic grow with the square of the topic's partitions. Instead, an
 * answer is reused for one millisecond per partition that it describes, which limits the traffic to
 * some 40 KiB per second. Such an answer is no worse than that of a broker whose metadata lags the
 * controller's by this time.
 */
final class TopicDescriptions {
  /** Up to this many partitions, an answer is no larger than the other requests for a replica. */
  private static final int ALWAYS_ASKED_PARTITIONS = 16;

  /** A third of the default of replica.lag.time.max.ms, by which the ISR itself may be late. */
  private static final long LONGEST_REUSE_MS = 10_000;

  private final Brokers brokers;
  private final LongSupplier nanoClock;
  private final Map<String, Topic> topics = new HashMap<>();

  /**
   * @param partition empty if it no longer exists
   * @param addresses of the running brokers, by node id
   */
  record Description(
      Optional<Brokers.Partition> partition, Map<Integer, String> addresses, long atMs) {}

  private record Topic(
      Map<TopicPartition, Brokers.Partition> partitions,
      Map<Integer, String> addresses,
      long atMs,
      long expiresAtNanos) {
    Description of(TopicPartition name) {
      return new Description(Optional.ofNullable(partitions.get(name)), addresses, atMs);
    }
  }

  TopicDescriptions(Brokers brokers, LongSupplier nanoClock) {
    this.brokers = brokers;
    this.nanoClock = nanoClock;
  }

  /** A description that may be a moment old. */
  Description recent(TopicPartition name) throws Refusal {
    Topic known;
    synchronized (topics) {
      long nowNanos = nanoClock.getAsLong();
      topics.values().removeIf(topic -> topic.expiresAtNanos - nowNanos <= 0);
      known = topics.get(name.topic());
    }
    return known == null ? current(name) : known.of(name);
  }

  /** A description from this moment, for a partition that seems to have changed. */
  Description current(TopicPartition name) throws Refusal {
    Brokers.Cluster cluster = brokers.describe(List.of(name.topic()));
    Map<TopicPartition, Brokers.Partition> partitions = new HashMap<>();
    cluster.partitions().stream()
        .filter(each -> each.name().topic().equals(name.topic()))
        .forEach(each -> partitions.put(each.name(), each));
    long reuseMs =
        partitions.size() <= ALWAYS_ASKED_PARTITIONS
            ? 0
            : Math.min(partitions.size(), LONGEST_REUSE_MS);
    Topic topic =
        new Topic(
            partitions,
            cluster.addresses(),
            System.currentTimeMillis(),
            nanoClock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(reuseMs));
    synchronized (topics) {
      topics.put(name.topic(), topic);
    }
    return topic.of(name);
  }
}
