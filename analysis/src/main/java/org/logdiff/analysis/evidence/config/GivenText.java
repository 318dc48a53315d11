package org.logdiff.analysis.evidence.config;

import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.evidence.config.ConfigScope.Level;

/**
 * What one text of {@code --config} says, and by what its cluster can be recognised.
 *
 * @param settings by name. A scope without settings is known to set nothing
 * @param partitions by topic and number
 * @param topicIds by topic, as far as the text has them
 * @param partitionCounts likewise
 * @param clusterId null if the text has none
 * @param isOfKafkaTopics whether the text consists of Strimzi's resources
 */
record GivenText(
    Map<ConfigScope, Map<String, String>> settings,
    Map<String, Map<Integer, DescribedPartition>> partitions,
    Map<String, String> topicIds,
    Map<String, Integer> partitionCounts,
    String clusterId,
    boolean isOfKafkaTopics)
    implements Serializable {
  static final GivenText EMPTY = new GivenText(Map.of(), Map.of(), Map.of(), Map.of(), null, false);

  /** The topics whose descriptions can be compared with replicas. */
  Set<String> checkableTopics() {
    Set<String> topics = new TreeSet<>(partitions.keySet());
    topics.addAll(topicIds.keySet());
    topics.addAll(partitionCounts.keySet());
    return topics;
  }

  GivenText without(Set<String> topics) {
    Map<ConfigScope, Map<String, String>> others = new LinkedHashMap<>(settings);
    others
        .keySet()
        .removeIf(scope ->
            (scope.level() == Level.TOPIC || scope.level() == Level.INHERITED)
                && topics.contains(scope.resource()));
    return new GivenText(
        others,
        without(partitions, topics),
        without(topicIds, topics),
        without(partitionCounts, topics),
        clusterId,
        isOfKafkaTopics);
  }

  private static <T> Map<String, T> without(Map<String, T> byTopic, Set<String> topics) {
    Map<String, T> others = new LinkedHashMap<>(byTopic);
    others.keySet().removeAll(topics);
    return others;
  }
}
