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
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.Observation.TopicSettings;

/** Reads the settings that decide when a topic's tombstones and markers are removed. */
final class TopicSettingsReader {
  private static final String POLICY = "cleanup.policy";
  private static final String RETENTION = "delete.retention.ms";
  private static final List<String> LAGS =
      List.of(CompactionPause.MIN_LAG, CompactionPause.MAX_LAG);
  private static final String TIMESTAMP_TYPE = "message.timestamp.type";

  /** How old a producer's timestamp may be. Kafka 3.6 has replaced the second by the first. */
  private static final List<String> TIMESTAMP_LIMITS =
      List.of("message.timestamp.before.max.ms", "message.timestamp.difference.max.ms");

  private static final List<String> NAMES =
      Stream.of(List.of(POLICY, RETENTION, TIMESTAMP_TYPE), LAGS, TIMESTAMP_LIMITS)
          .flatMap(List::stream)
          .toList();

  /**
   * A follower can lack a record of this age and still be in the ISR: one and a half times the
   * default of {@code replica.lag.time.max.ms} ({@code ReplicaManager.startup}, Kafka 4.4.0).
   */
  private static final long ISR_LAG_MS = 45_000;

  private final BulkQuestions brokers;
  private final Collection<Integer> nodes;
  private final GivenConfig given;
  private final ClusterMetadataLog noMetadata =
      ClusterMetadataLog.read(new EvidenceView(), List.of(), Set.of());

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
    Collection<Map<String, String>> defaults = defaults(reported);
    Map<String, TopicSettings> settings = new HashMap<>();
    for (String topic : topics) {
      settings.put(
          topic, reported.containsKey(topic) ? of(reported.get(topic), defaults) : unread(topic));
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
   * The defaults of each broker, since each cleaner goes by its own. For each setting, one topic
   * that does not override it shows the default.
   */
  private Collection<Map<String, String>> defaults(Map<String, FetchManifest.Settings> reported)
      throws IOException {
    Set<String> topics = new TreeSet<>();
    for (String name : NAMES) {
      reported.keySet().stream()
          .filter(each -> reported.get(each).inherited().containsKey(name))
          .findFirst()
          .ifPresent(topics::add);
    }
    Collection<Map<String, String>> all = new ConcurrentLinkedQueue<>();
    all.add(inherited(topics.stream().map(reported::get).toList()));
    Parallel.forEach(
        topics.isEmpty() ? List.<Integer>of() : nodes,
        ClusterObserver.BROKERS_AT_ONCE,
        node -> {
          try {
            all.add(inherited(brokers.settings(node, topics, NAMES).values()));
          } catch (Refusal e) {
            return; // it is named when it is asked for its transactions
          }
        });
    return Set.copyOf(all);
  }

  private static Map<String, String> inherited(Collection<FetchManifest.Settings> topics) {
    Map<String, String> all = new HashMap<>();
    topics.forEach(each -> all.putAll(each.inherited()));
    return all;
  }

  /**
   * A cleaner leaves a segment alone while its newest timestamp is younger than {@code
   * min.compaction.lag.ms} ({@code LogCleanerManager.cleanableOffsets}, Kafka 4.4.0). Producers
   * choose the timestamps, so the lag counts only as far as the broker sets them or limits their
   * age.
   */
  private static long compactionDelayMs(Map<String, String> settings) {
    long lagMs = number(settings.getOrDefault(CompactionPause.MIN_LAG, "0"));
    long ageMs =
        "LogAppendTime".equals(settings.get(TIMESTAMP_TYPE))
            ? 0
            : TIMESTAMP_LIMITS.stream()
                .filter(settings::containsKey)
                .map(name -> number(settings.get(name)))
                .findFirst()
                .orElse(ObservedPeriod.UNKNOWN);
    return ageMs < 0 || ageMs >= lagMs ? 0 : Math.max(0, lagMs - ageMs - ISR_LAG_MS);
  }

  private static TopicSettings of(
      FetchManifest.Settings topic, Collection<Map<String, String>> defaults) {
    Map<String, String> own = topic.own();
    Map<String, String> lags = new TreeMap<>();
    for (String name : LAGS) {
      Optional.ofNullable(own.get(name))
          .flatMap(value ->
              CompactionPause.isPause(name, value)
                  ? CompactionPause.earlier(name, value)
                  : Optional.of(value))
          .ifPresent(value -> lags.put(name, value));
    }
    List<Map<String, String>> onBrokers = new ArrayList<>();
    for (Map<String, String> broker : defaults) {
      Map<String, String> all = new HashMap<>(broker);
      all.putAll(own);
      LAGS.stream().filter(own::containsKey).forEach(all::remove);
      all.putAll(lags);
      onBrokers.add(all);
    }
    return new TopicSettings(
        true,
        own.getOrDefault(POLICY, topic.inherited().getOrDefault(POLICY, "compact"))
            .contains("compact"),
        onBrokers.stream()
            .filter(each -> each.containsKey(RETENTION))
            .mapToLong(each -> number(each.get(RETENTION)))
            .min()
            .orElse(ObservedPeriod.UNKNOWN),
        onBrokers.stream().mapToLong(TopicSettingsReader::compactionDelayMs).min().orElse(0),
        CompactionPause.isPause(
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
        0,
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
