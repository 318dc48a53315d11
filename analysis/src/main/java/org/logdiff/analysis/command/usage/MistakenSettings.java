package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;

/** Settings of retention that do not do what people expect of them. */
final class MistakenSettings {
  /**
   * Topics that hold the state of Kafka, Streams, Connect, MirrorMaker or a schema registry, by
   * their usual names. Their keys must never expire.
   */
  private static final Pattern STATE =
      Pattern.compile(
          "(?i)_.*|.*(changelog|connect|mm2|schema|history).*|.*[-._](offsets?|configs?|status(es)?)([-._].*)?");

  private MistakenSettings() {}

  /** A limit that was set for a compacted topic itself. */
  static void onCompacted(Account account, StoredLog log, TopicRetention limits, long atMs)
      throws IOException {
    List<ConfigValue> set =
        Stream.of(limits.time(), limits.size())
            .filter(limit -> limit.asLong() >= 0 && limit.setAs().equals(limit.key().kafkaName()))
            .filter(limit ->
                limit.origin() == ConfigOrigin.TOPIC || limit.origin() == ConfigOrigin.GIVEN)
            .toList();
    if (limits.applies() || set.isEmpty()) {
      return;
    }
    RetentionRule rule = new RetentionRule(limits.time().asLong(), limits.size().asLong());
    int expired = rule.expired(log, log.logStartOffset(), log.logEndOffset(), atMs);
    long bytes = log.bytes(0, expired);
    if (bytes == 0) {
      return;
    }
    account.add(
        new Obstacle(
            Kind.RETENTION_IGNORED,
            bytes,
            Words.and(set.stream().map(ConfigValue::readable).toList())
                + (set.size() == 1 ? " has" : " have")
                + " no effect with "
                + limits.policy().readable()
                + ".",
            "The last value of each key stays until a tombstone deletes it.",
            Stream.concat(set.stream(), Stream.of(limits.policy())).toArray(ConfigValue[]::new)));
    if (STATE.matcher(account.partition.orElseThrow().topic()).matches()
        || !limits.policy().asPolicies().contains("compact")
        || limits.isTiered()
        || !limits.isUpToDate()) {
      return;
    }
    // A limit that is not known would come into force too; -1 keeps it out.
    RetentionRule meant =
        new RetentionRule(
            set.contains(limits.time()) ? rule.retentionMs() : -1,
            set.contains(limits.size()) ? rule.retentionBytes() : -1);
    int going = meant.expired(log, log.logStartOffset(), log.logEndOffset(), atMs);
    if (going > 0) {
      account.need(
          SpaceAction.ENABLE_DELETION,
          deletion(log, 0, going)
              .setting(ConfigKey.CLEANUP_POLICY, "[compact,delete]")
              .setting(ConfigKey.RETENTION_MS, meant.retentionMs())
              .setting(ConfigKey.RETENTION_BYTES, meant.retentionBytes()));
    }
  }

  /**
   * A limit by size that the topic's replicas on this broker exceed together.
   *
   * @param partitions how many the topic has, as far as that is known
   * @param topicBytes of the logs of its replicas here
   */
  static void perPartition(
      Account account,
      StoredLog log,
      TopicRetention limits,
      int partitions,
      long topicBytes,
      long atMs)
      throws IOException {
    long limit = limits.rule().retentionBytes();
    if (limit < 0 || partitions < 2 || topicBytes <= limit || limits.isTiered()) {
      return;
    }
    long share = limit / partitions;
    int due = limits.rule().expired(log, log.logStartOffset(), log.logEndOffset(), atMs);
    int going =
        Math.max(
            due,
            new RetentionRule(-1, share)
                .expired(log, log.logStartOffset(), log.logEndOffset(), atMs));
    if (log.bytes(due, log.count()) <= share) {
      return;
    }
    account.add(
        new Obstacle(
            Kind.RETENTION_BYTES_PER_PARTITION,
            log.bytes(due, log.count()) - share,
            "%s is a limit for each of the %d partitions, not for the topic, which has %s on this broker."
                .formatted(limits.size().readable(), partitions, Figures.bytes(topicBytes)),
            "A partition loses its oldest segment only when the rest still reaches the limit.",
            limits.size()));
    if (going > due && limits.size().isKnown() && limits.isUpToDate() && share > 0) {
      account.need(
          SpaceAction.DIVIDE_RETENTION_BYTES,
          deletion(log, due, going).setting(ConfigKey.RETENTION_BYTES, share));
    }
  }

  private static Relief deletion(StoredLog log, int from, int to) {
    long records =
        Math.max(0, log.baseOffset(to) - Math.max(log.baseOffset(from), log.logStartOffset()));
    return Relief.of(log.bytes(from, to)).deleting(log.baseOffset(to), records, records);
  }
}
