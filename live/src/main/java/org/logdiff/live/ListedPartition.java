package org.logdiff.live;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.logdiff.format.TopicPartition;

/**
 * A partition as the cluster describes it before anything is fetched.
 *
 * @param topicId null before Kafka 2.8
 * @param leader -1 if there is none
 * @param sizeBytes of the local segments, by node id; without the brokers that have not reported it
 * @param fetchBytes of the replicas that would be fetched; empty if the size of one is not known
 */
public record ListedPartition(
    TopicPartition name,
    String topicId,
    int leader,
    int leaderEpoch,
    List<Integer> replicas,
    List<Integer> isr,
    Map<Integer, Long> sizeBytes,
    OptionalLong fetchBytes) {}
