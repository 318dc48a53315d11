package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;

/**
 * A broker that deletes records of a topic which another of its brokers keeps. A setting that the
 * topic lacks comes from each broker's own properties or dynamic settings ({@code
 * LogConfig.fromProps}), and Kafka never compares them.
 */
public record UnequalRetention(
    int nodeId, ReplicaConfig own, int otherNodeId, ReplicaConfig other) {
  /**
   * While a limit is raised broker by broker, the logs differ by what has just expired. That is
   * taken to be less than a tenth of the limit.
   */
  private static final int PARTS_OF_LIMIT = 10;

  /** Empty unless the first broker is shown to delete something that the other one keeps. */
  public static Optional<UnequalRetention> of(
      TopicConfiguration topic, Optional<Integer> nodeId, Optional<Integer> otherNodeId) {
    if (nodeId.isEmpty() || otherNodeId.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
            new UnequalRetention(
                nodeId.get(), topic.last(nodeId), otherNodeId.get(), topic.last(otherNodeId)))
        .filter(each -> !each.keys().isEmpty())
        .filter(each ->
            each.keys().stream()
                .allMatch(key ->
                    !topic.doFilesDifferIn(key)
                        || (!topic.isOfOtherBrokersFile(key, nodeId)
                            && !topic.isOfOtherBrokersFile(key, otherNodeId))));
  }

  /**
   * The settings by which this broker deletes more. A lost {@code compact} counts also while
   * retention is off, as it is during the repair.
   */
  public List<ConfigKey> keys() {
    if (!own.isDeleted()) {
      return List.of();
    }
    Stream<ConfigKey> limits = Stream.of(ConfigKey.RETENTION_MS, ConfigKey.RETENTION_BYTES);
    return other.isDeleted()
        ? limits.filter(this::isLower).toList()
        : limits.anyMatch(key -> own.longValue(key) >= 0)
                || (other.isCompacted() && !own.isCompacted())
            ? List.of(ConfigKey.CLEANUP_POLICY)
            : List.of();
  }

  private boolean isLower(ConfigKey limit) {
    long otherLimit = other.longValue(limit);
    return own.longValue(limit) >= 0 && (otherLimit < 0 || own.longValue(limit) < otherLimit);
  }

  /** What this broker deletes even if its limits are just being raised. */
  public RetentionRule beyondRollingChange() {
    RetentionRule rule = RetentionRule.of(own);
    return other.isDeleted()
        ? new RetentionRule(widened(rule.retentionMs()), widened(rule.retentionBytes()))
        : rule;
  }

  private static long widened(long limit) {
    return limit < 0 ? limit : Math.max(limit, limit + limit / PARTS_OF_LIMIT);
  }

  /** Whether more of these brokers have this broker's retention than the other broker's. */
  public boolean isOfMajority(TopicConfiguration topic, List<Optional<Integer>> nodeIds) {
    List<RetentionRule> rules = nodeIds.stream().map(topic::last).map(RetentionRule::of).toList();
    return Collections.frequency(rules, RetentionRule.of(own))
        > Collections.frequency(rules, RetentionRule.of(other));
  }

  public String inWords() {
    return "broker %d has %s, while broker %d has %s"
        .formatted(nodeId, text(own), otherNodeId, text(other));
  }

  private String text(ReplicaConfig config) {
    return keys().stream()
        .map(config::value)
        .map(value ->
            value.key().kafkaName() + "=" + value.text() + (value.isKnown() ? "" : " (assumed)"))
        .collect(Collectors.joining(" and "));
  }
}
