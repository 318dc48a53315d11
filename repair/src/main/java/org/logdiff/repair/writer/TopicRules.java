package org.logdiff.repair.writer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.logdiff.cli.row.Message;

/** What a topic allows this client to write. */
public record TopicRules(String id, boolean mayWrite, Map<String, String> settings) {
  /** Has Kafka's defaults. */
  static final TopicRules UNKNOWN = new TopicRules("", true, Map.of());

  private static final int DEFAULT_MAX_MESSAGE_BYTES = 1_048_588;
  private static final int MOST_BATCH_BYTES = 256 << 10;

  /** The most that a record takes beside its fields, and a header beside its own. */
  private static final int RECORD_OVERHEAD_BYTES = 36;

  private static final int HEADER_OVERHEAD_BYTES = 10;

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

  public boolean isCompacted() {
    return settings.getOrDefault("cleanup.policy", "").contains("compact");
  }

  int maxMessageBytes() {
    String value = settings.get("max.message.bytes");
    return value == null ? DEFAULT_MAX_MESSAGE_BYTES : Integer.parseInt(value);
  }

  /** Records of this size fit into one batch, even if a codec makes them larger. */
  int batchBytes() {
    return Math.min(maxMessageBytes() / 2, MOST_BATCH_BYTES);
  }

  /** Whether the record is certain to be within the topic's limit. */
  boolean isSmall(Message message) {
    return bytesOf(message) <= batchBytes();
  }

  /** An upper bound, without compression. */
  static long bytesOf(Message message) {
    long bytes = RECORD_OVERHEAD_BYTES + length(message.value());
    for (Header header : message.headers()) {
      bytes +=
          HEADER_OVERHEAD_BYTES + length(header.key().getBytes(UTF_8)) + length(header.value());
    }
    return bytes + (message.key() == null ? 0 : message.key().length());
  }

  private static long length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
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
    return message.timestampMs() < 0
            || hasLogAppendTime()
            || mayExpire()
            || Math.abs(ageMs) > limitMs(ageMs) - MARGIN_MS
        ? message.at(nowMs)
        : message;
  }

  /**
   * An exported record is part of a history, so it keeps its timestamp also under retention, while
   * at least half of each limit on its distance from the present is left.
   */
  public boolean keepsExported(long timestampMs, long nowMs) {
    long ageMs = nowMs - timestampMs;
    return timestampMs >= 0
        && !hasLogAppendTime()
        && Math.abs(ageMs) <= limitMs(ageMs) / 2
        && (!mayExpire() || ageMs <= number("retention.ms") / 2);
  }

  private boolean mayExpire() {
    return hasRetention() && number("retention.ms") >= 0;
  }

  private long limitMs(long ageMs) {
    return Math.min(
        number("message.timestamp.difference.max.ms"),
        number(ageMs < 0 ? "message.timestamp.after.max.ms" : "message.timestamp.before.max.ms"));
  }

  private long number(String setting) {
    String value = settings.get(setting);
    return value == null ? Long.MAX_VALUE : Long.parseLong(value);
  }
}
