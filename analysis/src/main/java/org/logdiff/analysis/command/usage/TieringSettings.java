package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.config.TopicConfiguration.InForce;
import org.logdiff.analysis.evidence.words.Times;

/** Settings under which a tiered topic keeps its segments on the broker's disk. */
final class TieringSettings {
  private final TopicConfiguration topic;
  private final Optional<Integer> nodeId;
  private final ReplicaConfig config;

  TieringSettings(TopicConfiguration topic, Optional<Integer> nodeId) {
    this.topic = topic;
    this.nodeId = nodeId;
    config = topic.last(nodeId);
  }

  void enter(Account account, StoredLog log, long atMs) throws IOException {
    ConfigValue tiering = config.tiering().orElse(null);
    long bytes = log.bytes(0, log.active());
    if (tiering == null || bytes == 0) {
      return;
    }
    ConfigValue copyDisable = config.value(ConfigKey.REMOTE_LOG_COPY_DISABLE);
    ConfigValue time = config.value(ConfigKey.LOCAL_RETENTION_MS);
    ConfigValue size = config.value(ConfigKey.LOCAL_RETENTION_BYTES);
    if (tiering.key() == ConfigKey.CONFLUENT_TIER_ENABLE) {
      account.add(
          new Obstacle(
              Kind.CONFLUENT_TIERED_STORAGE,
              bytes,
              "The topic uses Confluent Server's tiered storage (confluent.tier.enable=true), whose uploads logdiff cannot read.",
              "Uploaded segments leave the disk by confluent.tier.local.hotset.ms and confluent.tier.local.hotset.bytes.",
              tiering));
    } else if (copyDisable.asBoolean()) {
      uploadsAreOff(account, log, copyDisable, atMs);
    } else if (time.asLong() < 0 && size.asLong() < 0 && !config.isCompacted()) {
      account.add(
          new Obstacle(
              Kind.NO_LOCAL_RETENTION,
              bytes,
              "The topic uses tiered storage, but neither %s nor %s sets a local limit."
                  .formatted(time.readable(), size.readable()),
              "Uploaded segments stay on the disk too, until retention.ms or retention.bytes deletes them. Set a local limit to free them.",
              time,
              size));
    }
  }

  /** Kafka accepts that setting only without a local limit ({@code LogConfig}, Kafka 3.9.1). */
  private void uploadsAreOff(Account account, StoredLog log, ConfigValue copyDisable, long atMs)
      throws IOException {
    List<InForce> history = topic.history(ConfigKey.REMOTE_LOG_COPY_DISABLE, nodeId);
    String since =
        history.size() < 2
            ? ""
            : " since " + Times.readable(history.get(history.size() - 1).fromMs());
    account.add(
        new Obstacle(
            Kind.UPLOADS_DISABLED,
            log.bytes(0, log.active()),
            "Uploads to tiered storage have been switched off"
                + since
                + " by remote.log.copy.disable=true.",
            "New segments stay on the disk until retention.ms or retention.bytes deletes them.",
            copyDisable));
    long time = earlierLimit(ConfigKey.LOCAL_RETENTION_MS, ConfigKey.RETENTION_MS);
    long size = earlierLimit(ConfigKey.LOCAL_RETENTION_BYTES, ConfigKey.RETENTION_BYTES);
    int going =
        new RetentionRule(time, size)
            .expired(log, log.baseOffset(0), log.baseOffset(log.active()), atMs);
    Relief relief =
        Relief.of(log.bytes(0, going)).setting(ConfigKey.REMOTE_LOG_COPY_DISABLE, false);
    relief = time < 0 ? relief : relief.setting(ConfigKey.LOCAL_RETENTION_MS, time);
    relief = size < 0 ? relief : relief.setting(ConfigKey.LOCAL_RETENTION_BYTES, size);
    account.need(SpaceAction.ENABLE_UPLOADS, relief);
  }

  /** The last local limit that was below today's total one; -1 if there was none. */
  private long earlierLimit(ConfigKey local, ConfigKey total) {
    long most = config.longValue(total) < 0 ? Long.MAX_VALUE : config.longValue(total);
    return topic.history(local, nodeId).stream()
        .mapToLong(each -> each.value().asLong())
        .filter(limit -> limit >= 0 && limit < most)
        .reduce(-1, (earlier, later) -> later);
  }
}
