package org.logdiff.repair.writer;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.logdiff.cli.row.Message;

/** What a topic allows this client to write. */
public record TopicRules(String id, boolean mayWrite, Map<String, String> settings) {
  /** For a broker's clock that is off, and for the time until a record arrives. */
  private static final long MARGIN_MS = Duration.ofMinutes(10).toMillis();

  /** Topic.INTERNAL_TOPICS of Kafka 4.4.0, the metadata log, and the topic of tiered storage. */
  private static final Set<String> INTERNAL =
      Set.of(
          "__consumer_offsets",
          "__transaction_state",
          "__share_group_state",
          "__cluster_metadata",
          "__remote_log_metadata");

  public static boolean isInternal(String topic) {
    return INTERNAL.contains(topic);
  }

  boolean hasRetention() {
    return settings.getOrDefault("cleanup.policy", "").contains("delete");
  }

  boolean hasLogAppendTime() {
    return "LogAppendTime".equals(settings.get("message.timestamp.type"));
  }

  /**
   * A record keeps its timestamp where that is safe. Retention deletes a segment by its largest
   * timestamp (UnifiedLog.deleteRetentionMsBreachedSegments), and a leader rejects timestamps far
   * from its clock (LogValidator.validateTimestamp, both Kafka 4.4.0).
   */
  Message stamped(Message message, long nowMs) {
    long ageMs = nowMs - message.timestampMs();
    long limitMs =
        Math.min(
            number("message.timestamp.difference.max.ms"),
            number(
                ageMs < 0 ? "message.timestamp.after.max.ms" : "message.timestamp.before.max.ms"));
    boolean mayExpire = hasRetention() && number("retention.ms") >= 0;
    return message.timestampMs() < 0
            || hasLogAppendTime()
            || mayExpire
            || Math.abs(ageMs) > limitMs - MARGIN_MS
        ? message.at(nowMs)
        : message;
  }

  private long number(String setting) {
    String value = settings.get(setting);
    return value == null ? Long.MAX_VALUE : Long.parseLong(value);
  }
}
