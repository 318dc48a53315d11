package org.logdiff.live.state;

import java.util.List;
import java.util.Map;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;

/** Observations of the topic foo, with a delete.retention.ms of a day. */
final class Sightings {
  static final String CLUSTER = "cluster-a";
  static final long MINUTE_MS = 60_000;
  static final long DAY_MS = 86_400_000;
  static final List<Integer> ALL = List.of(1, 2, 3);

  private Sightings() {}

  static TopicPartition foo(int number) {
    return new TopicPartition("foo", number);
  }

  static Observation.Partition healthy(int number) {
    return partition(number, 1, 0, ALL, ALL, 10);
  }

  static Observation.Partition partition(
      int number, int leader, int epoch, List<Integer> replicas, List<Integer> isr, long end) {
    return new Observation.Partition(foo(number), "topic-id", leader, epoch, replicas, isr, end);
  }

  static Observation at(long atMs, Observation.Partition... partitions) {
    return new Observation(
        CLUSTER,
        atMs,
        Map.of(),
        PartitionSelection.ALL,
        List.of(partitions),
        List.of(),
        Map.of("foo", new Observation.TopicSettings(true, true, DAY_MS, 0, false, Map.of())),
        List.of());
  }
}
