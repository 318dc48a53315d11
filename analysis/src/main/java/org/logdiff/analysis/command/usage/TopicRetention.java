package org.logdiff.analysis.command.usage;

import static org.logdiff.analysis.advice.plan.NeededFact.RECORDS_HAVE_EXPIRED;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.format.message.InternalTopic;

/**
 * The limits by which a broker deletes a topic's local segments. Source: {@code
 * UnifiedLog.localRetentionMs}, {@code isRemoteLogEnabled}, Kafka 4.4.0.
 *
 * @param isUploaded whether a segment goes only once tiered storage has it
 * @param applies whether the topic's policy lets these limits delete anything
 * @param isTiered whether some of the topic's records may be in a remote storage only
 * @param isUpToDate whether the metadata shows these settings to be the latest ones
 */
record TopicRetention(
    ConfigValue policy,
    ConfigValue time,
    ConfigValue size,
    boolean isUploaded,
    boolean applies,
    boolean isTiered,
    boolean isUpToDate) {
  private static final long AS_THE_TOTAL = -2;

  static TopicRetention of(String topic, ReplicaConfig config, boolean isUpToDate) {
    boolean isUploaded =
        config.value(ConfigKey.REMOTE_STORAGE_ENABLE).asBoolean()
            && !config.value(ConfigKey.REMOTE_LOG_COPY_DISABLE).asBoolean()
            && !config.isCompacted()
            && InternalTopic.of(topic).isEmpty();
    return new TopicRetention(
        config.value(ConfigKey.CLEANUP_POLICY),
        limit(config, isUploaded, ConfigKey.LOCAL_RETENTION_MS, ConfigKey.RETENTION_MS),
        limit(config, isUploaded, ConfigKey.LOCAL_RETENTION_BYTES, ConfigKey.RETENTION_BYTES),
        isUploaded,
        config.isDeleted() || isUploaded,
        config.tiering().isPresent(),
        isUpToDate);
  }

  private static ConfigValue limit(
      ReplicaConfig config, boolean isUploaded, ConfigKey local, ConfigKey total) {
    return config.value(isUploaded && config.longValue(local) != AS_THE_TOTAL ? local : total);
  }

  RetentionRule rule() {
    return applies ? new RetentionRule(time.asLong(), size.asLong()) : new RetentionRule(-1, -1);
  }

  /** The same rule without the limits that are only assumed. */
  RetentionRule certainRule() {
    boolean isCertain = applies && RECORDS_HAVE_EXPIRED.accepts(policy) && isUpToDate;
    return new RetentionRule(
        isCertain && RECORDS_HAVE_EXPIRED.accepts(time) ? time.asLong() : -1,
        isCertain && RECORDS_HAVE_EXPIRED.accepts(size) ? size.asLong() : -1);
  }

  /** Those that are in force. */
  List<ConfigValue> limits() {
    return applies
        ? Stream.of(time, size).filter(limit -> limit.asLong() >= 0).toList()
        : List.of();
  }
}
