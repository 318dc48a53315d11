package org.logdiff.live.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;
import org.logdiff.live.Observation.TopicSettings;
import org.logdiff.live.Scope;

/**
 * The topics that were not compacted when their settings were last read. Without this list, a
 * client that loses DescribeConfigs would warn about all topics, and fetch them.
 */
final class UncompactedTopics {
  /** An id is null before Kafka 2.8. */
  final SortedMap<String, String> idsByName = new TreeMap<>();

  void add(Observation observation) {
    if (observation.selection().takesAll() && !observation.settings().isEmpty()) {
      idsByName.keySet().retainAll(observation.settings().keySet());
    }
    Stream.concat(observation.partitions().stream(), observation.others().stream())
        .forEach(each -> {
          TopicSettings settings = observation.settingsOf(each.name());
          if (settings != null && settings.wereRead() && !settings.mayBeCompacted()) {
            idsByName.put(each.name().topic(), each.topicId());
          } else if (settings != null
              && (!settings.areUnknown() || !has(each.name(), each.topicId()))) {
            idsByName.remove(each.name().topic());
          }
        });
  }

  boolean has(TopicPartition partition, String topicId) {
    return idsByName.containsKey(partition.topic())
        && Objects.equals(idsByName.get(partition.topic()), topicId);
  }

  /** Those whose settings an observation lacks. */
  List<TopicPartition> unreadIn(Observation observation) {
    return Stream.concat(observation.partitions().stream(), observation.others().stream())
        .filter(each -> has(each.name(), each.topicId()))
        .map(Observation.Partition::name)
        .filter(name ->
            observation.settingsOf(name) != null && observation.settingsOf(name).areUnknown())
        .toList();
  }

  /** The observation in which these topics are still not compacted. */
  Observation appliedTo(Observation observation, Scope scope) {
    Map<String, TopicSettings> settings = new HashMap<>(observation.settings());
    for (TopicPartition each : unreadIn(observation)) {
      settings.put(
          each.topic(),
          new TopicSettings(false, false, ObservedPeriod.UNKNOWN, 0, false, Map.of()));
    }
    Map<Boolean, List<Observation.Partition>> bySelection =
        observation.partitions().stream()
            .collect(
                Collectors.partitioningBy(each ->
                    scope.names(each.name())
                        || settings.get(each.name().topic()).mayBeCompacted()));
    return new Observation(
        observation.clusterId(),
        observation.atMs(),
        observation.addresses(),
        observation.selection(),
        bySelection.get(true),
        Stream.concat(observation.others().stream(), bySelection.get(false).stream()).toList(),
        settings,
        observation.unmatched());
  }
}
