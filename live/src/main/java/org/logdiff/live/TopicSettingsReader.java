package org.logdiff.live;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.logdiff.analysis.assess.CompactionPause;
import org.logdiff.analysis.config.ConfigKey;
import org.logdiff.analysis.config.ConfigOrigin;
import org.logdiff.analysis.config.ConfigValue;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.config.ReplicaConfig;
import org.logdiff.analysis.config.TopicConfiguration;
import org.logdiff.analysis.fetched.FetchManifest;
import org.logdiff.analysis.fetched.ObservedPeriod;
import org.logdiff.analysis.report.KafkaCommands;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.live.Observation.TopicSettings;

/** Reads the settings that decide when a topic's tombstones and markers are removed. */
final class TopicSettingsReader {
  private static final String POLICY = "cleanup.policy";
  private static final String RETENTION = "delete.retention.ms";
  private static final List<String> LAGS =
      List.of(CompactionPause.MIN_LAG, CompactionPause.MAX_LAG);
  private static final List<String> NAMES =
      List.of(POLICY, RETENTION, CompactionPause.MIN_LAG, CompactionPause.MAX_LAG);

  private final BulkQuestions brokers;
  private final Collection<Integer> nodes;
  private final GivenConfig given;
  private final ClusterMetadataLog noMetadata = ClusterMetadataLog.read(List.of(), Set.of());

  /**
   * @param nodes the running brokers
   * @param given counts for the topics whose settings may not be read
   */
  TopicSettingsReader(BulkQuestions brokers, Collection<Integer> nodes, GivenConfig given) {
    this.brokers = brokers;
    this.nodes = nodes;
    this.given = given;
  }

  /**
   * @throws IOException if no broker answers
   */
  Map<String, TopicSettings> read(Set<String> topics) throws IOException {
    Map<String, FetchManifest.Settings> reported = topics.isEmpty() ? Map.of() : onAny(topics);
    long lowestDefaultMs = lowestDefault(reported);
    Map<String, TopicSettings> settings = new HashMap<>();
    for (String topic : topics) {
      settings.put(
          topic,
          reported.containsKey(topic) ? of(reported.get(topic), lowestDefaultMs) : unread(topic));
    }
    return settings;
  }

  private Map<String, FetchManifest.Settings> onAny(Set<String> topics) throws IOException {
    List<String> reasons = new ArrayList<>();
    for (int node : nodes) {
      try {
        return brokers.settings(node, topics, NAMES);
      } catch (Refusal e) {
        reasons.add("broker " + node + " " + e.getMessage());
      }
    }
    throw new IOException(
        "no broker has reported the topics' settings: " + String.join("; ", reasons));
  }

  /**
   * Each broker's cleaner goes by its own log.cleaner.delete.retention.ms. One topic that does not
   * override the setting shows it.
   */
  private long lowestDefault(Map<String, FetchManifest.Settings> reported) throws IOException {
    Optional<String> topic =
        reported.keySet().stream()
            .filter(each -> reported.get(each).inherited().containsKey(RETENTION))
            .findFirst();
    if (topic.isEmpty()) {
      return ObservedPeriod.UNKNOWN;
    }
    Collection<FetchManifest.Settings> all = new ConcurrentLinkedQueue<>();
    all.add(reported.get(topic.get()));
    Parallel.forEach(
        nodes,
        ClusterObserver.BROKERS_AT_ONCE,
        node -> {
          try {
            all.addAll(brokers.settings(node, List.of(topic.get()), NAMES).values());
          } catch (Refusal e) {
            return; // it is named when it is asked for its transactions
          }
        });
    return all.stream()
        .filter(each -> each.inherited().containsKey(RETENTION))
        .mapToLong(each -> number(each.inherited().get(RETENTION)))
        .min()
        .orElseThrow();
  }

  private static TopicSettings of(FetchManifest.Settings topic, long lowestDefaultMs) {
    Map<String, String> own = topic.own();
    Map<String, String> lags = new TreeMap<>();
    for (String name : LAGS) {
      Optional.ofNullable(own.get(name))
          .flatMap(
              value ->
                  KafkaCommands.isPause(name, value)
                      ? CompactionPause.earlier(name, value)
                      : Optional.of(value))
          .ifPresent(value -> lags.put(name, value));
    }
    return new TopicSettings(
        true,
        own.getOrDefault(POLICY, topic.inherited().getOrDefault(POLICY, "compact"))
            .contains("compact"),
        own.containsKey(RETENTION) ? number(own.get(RETENTION)) : lowestDefaultMs,
        KafkaCommands.isPause(
            CompactionPause.MIN_LAG, own.getOrDefault(CompactionPause.MIN_LAG, "")),
        lags);
  }

  private TopicSettings unread(String topic) {
    ReplicaConfig config =
        TopicConfiguration.of(topic, given, noMetadata, Optional.empty(), false)
            .last(Optional.empty());
    ConfigValue retention = config.value(ConfigKey.DELETE_RETENTION_MS);
    return new TopicSettings(
        false,
        config.mayBeCompacted(),
        retention.origin() == ConfigOrigin.GIVEN ? retention.asLong() : ObservedPeriod.UNKNOWN,
        false,
        Map.of());
  }

  private static long number(String value) {
    try {
      return Math.max(ObservedPeriod.UNKNOWN, Long.parseLong(value.strip()));
    } catch (NumberFormatException e) {
      return ObservedPeriod.UNKNOWN;
    }
  }
}
