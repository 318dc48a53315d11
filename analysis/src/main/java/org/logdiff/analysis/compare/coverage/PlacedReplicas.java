package org.logdiff.analysis.compare.coverage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.Placement;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.witness.TopicHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * Leaves aside what a broker that is away still holds though the cluster has it there no longer. It
 * never leads or catches up: when that broker is back, it renames the directory and deletes it. So
 * it is no replica, and nothing is wrong with it.
 *
 * <table>
 *   <caption>What is left aside, if the cluster's metadata or a description knows</caption>
 *   <tr><td>the topic of that name has another topic id, and some other directory has that one</td>
 *   <td>a replica of a topic that was deleted</td></tr>
 *   <tr><td>the partition is assigned to other nodes</td><td>a replica that was moved away</td></tr>
 * </table>
 */
public final class PlacedReplicas {
  private final TopicPartition partition;
  private final Optional<TopicHistory> topic;
  private final List<Integer> assigned;
  private final List<NotExamined> notes;

  /**
   * @param topic the latest of that name, by the cluster's metadata
   * @param notes takes what is left aside
   */
  public PlacedReplicas(
      TopicPartition partition,
      Optional<TopicHistory> topic,
      GivenConfig given,
      List<NotExamined> notes) {
    this.assigned = Placement.of(partition, topic, given).replicas();
    this.partition = partition;
    this.topic = topic.filter(t -> t.removed().isEmpty());
    this.notes = notes;
  }

  /**
   * Those that the cluster has.
   *
   * @param topicIds by source; one that has none in its files is missing
   */
  public List<ReplicaSource> of(List<ReplicaSource> sources, Map<ReplicaSource, String> topicIds) {
    String current = topic.map(latest -> latest.topicId().toString()).orElse("");
    if (topic.isPresent() && !topicIds.containsValue(current)) {
      return sources;
    }
    List<ReplicaSource> placed = new ArrayList<>();
    for (ReplicaSource source : sources) {
      String topicId = topicIds.getOrDefault(source, current);
      if (topic.isPresent() && !topicId.equals(current)) {
        leaveAside(
            source,
            "belongs to a deleted topic: its topic id is "
                + topicId
                + ", the current one is "
                + current);
      } else if (isElsewhere(source)) {
        leaveAside(
            source,
            "the partition is now assigned to "
                + nodes()
                + "; to compare this replica anyway, pass a copy of its directory as an argument");
      } else {
        placed.add(source);
      }
    }
    return placed;
  }

  private boolean isElsewhere(ReplicaSource source) {
    return !assigned.isEmpty()
        && source.logDir().nodeId().filter(id -> !assigned.contains(id)).isPresent();
  }

  private String nodes() {
    return (assigned.size() == 1 ? "broker " : "brokers ")
        + assigned.stream().sorted().map(Object::toString).collect(Collectors.joining(", "));
  }

  private void leaveAside(ReplicaSource source, String why) {
    notes.add(new NotExamined(source.name(), Shown.partition(partition), why, false));
  }
}
