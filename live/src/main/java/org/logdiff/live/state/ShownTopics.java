package org.logdiff.live.state;

import java.util.Arrays;
import java.util.stream.Stream;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;

/**
 * The topics that the brokers showed at the last observation, whether or not it selected them. A
 * topic that is not among them was created later, or was hidden from that client.
 */
final class ShownTopics {
  static final ShownTopics UNKNOWN = new ShownTopics(StoredVerdict.NEVER, new int[0]);

  final long atMs;

  /** Of the names, in order. Two names with one hash only make a new topic pass for an old one. */
  final int[] hashes;

  ShownTopics(long atMs, int[] hashes) {
    this.atMs = atMs;
    this.hashes = hashes;
  }

  static ShownTopics of(Observation observation) {
    return new ShownTopics(
        observation.atMs(),
        Stream.concat(observation.partitions().stream(), observation.others().stream())
            .mapToInt(each -> each.name().topic().hashCode())
            .distinct()
            .sorted()
            .toArray());
  }

  boolean lack(TopicPartition partition) {
    return atMs != StoredVerdict.NEVER
        && Arrays.binarySearch(hashes, partition.topic().hashCode()) < 0;
  }
}
