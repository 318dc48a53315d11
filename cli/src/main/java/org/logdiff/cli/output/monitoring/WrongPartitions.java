package org.logdiff.cli.output.monitoring;

import static org.logdiff.cli.output.monitoring.Metrics.label;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.StateSummary.Remembered;

/**
 * The gauges with which an alert names a broker and a topic. A broker that was down can be wrong in
 * thousands of topics, so each broker has series only for the topics whose errors were found first.
 * A later error then changes no label of an alert that fires.
 */
final class WrongPartitions {
  private static final int MOST_TOPICS = 10;

  /** No topic can have this name. */
  private static final String OTHER_TOPICS = "(other)";

  private WrongPartitions() {}

  static void write(List<Remembered> errors, boolean showsNames, Metrics metrics)
      throws IOException {
    Map<String, Set<String>> namedTopics = new HashMap<>();
    Map<String, Set<TopicPartition>> partitions = new HashMap<>();
    Map<String, Long> sinceSeconds = new TreeMap<>();
    Comparator<Remembered> byAge = Comparator.comparingLong(each -> each.stored().firstFoundAtMs());
    for (Remembered each :
        errors.stream().sorted(byAge.thenComparing(Remembered::partition)).toList()) {
      OptionalInt node = each.stored().node();
      String broker = showsNames && node.isPresent() ? Integer.toString(node.getAsInt()) : "";
      String topic = showsNames ? each.partition().topic() : "";
      Set<String> named = namedTopics.computeIfAbsent(broker, any -> new HashSet<>());
      if (named.size() < MOST_TOPICS) {
        named.add(topic);
      }
      String labels =
          label("broker", broker)
              + ","
              + label("topic", named.contains(topic) ? topic : OTHER_TOPICS);
      partitions.computeIfAbsent(labels, any -> new HashSet<>()).add(each.partition());
      sinceSeconds.putIfAbsent(labels, each.stored().firstFoundAtMs() / 1000);
    }
    Map<String, Integer> counts = new TreeMap<>();
    partitions.forEach((labels, all) -> counts.put(labels, all.size()));
    metrics.gauge(
        "wrong_partitions", "Partitions with an unrepaired error on this broker.", counts);
    metrics.gauge(
        "wrong_since_timestamp_seconds", "When the first of those errors was found.", sinceSeconds);
  }
}
