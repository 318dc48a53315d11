package org.logdiff.analysis.diagnosis.compare.job;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.format.message.InternalTopic;

/**
 * The order in which partitions are read. Most bytes of a cluster are in topics that are not
 * compacted, and only compaction removes the tombstones and markers that a replica can miss.
 */
public final class ReadingOrder {
  private enum Rank {
    COMPACTED_OR_INTERNAL,
    UNKNOWN_POLICY,
    NOT_COMPACTED
  }

  private ReadingOrder() {}

  /** Jobs of the same rank keep their order, so the partitions of a topic stay together. */
  public static List<PartitionJob> of(
      List<PartitionJob> jobs, Witnesses witnesses, GivenConfig given) {
    Map<String, Rank> ranks = new HashMap<>();
    for (PartitionJob job : jobs) {
      ranks.computeIfAbsent(
          job.partition().topic(),
          topic -> rankOf(topic, witnesses.configurationOf(job.partition(), null, given)));
    }
    return jobs.stream()
        .sorted(Comparator.comparing(job -> ranks.get(job.partition().topic())))
        .toList();
  }

  private static Rank rankOf(String topic, TopicConfiguration configuration) {
    ReplicaConfig now = configuration.last(Optional.empty());
    if (InternalTopic.of(topic).isPresent()
        || now.isCompacted()
        || configuration.wasSetToCompact(Optional.empty())) {
      return Rank.COMPACTED_OR_INTERNAL;
    }
    return configuration.isShownUncompacted(Optional.empty())
        ? Rank.NOT_COMPACTED
        : Rank.UNKNOWN_POLICY;
  }
}
