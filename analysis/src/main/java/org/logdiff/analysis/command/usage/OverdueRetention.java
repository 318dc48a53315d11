package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.witness.ConfigSetting;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;

/**
 * Segments that a running broker should have deleted long ago. A broker checks retention 30 seconds
 * after its start, and then every five minutes by default ({@code LogManager.startup}, Kafka
 * 3.9.1).
 *
 * <table>
 * <caption>Causes; the first that applies</caption>
 * <tr><td>the high watermark has not passed the oldest segment</td></tr>
 * <tr><td>a move between log dirs has paused retention</td></tr>
 * <tr><td>the settings are assumed, and may be wrong</td></tr>
 * <tr><td>else retention is stuck until the broker restarts</td></tr>
 * </table>
 */
final class OverdueRetention {
  /** Far more than {@code log.retention.check.interval.ms}. */
  static final long LONG_MS = Duration.ofHours(1).toMillis();

  /** Twice its default. */
  private static final long TWO_CHECKS_MS = Duration.ofMinutes(10).toMillis();

  private final Usage.Survey survey;
  private final Account account;
  private final StoredLog log;
  private final TopicRetention limits;
  private final OptionalLong highWatermark;
  private final boolean isBeingMoved;

  OverdueRetention(
      Usage.Survey survey,
      Account account,
      StoredLog log,
      TopicRetention limits,
      OptionalLong highWatermark,
      boolean isBeingMoved) {
    this.survey = survey;
    this.account = account;
    this.log = log;
    this.limits = limits;
    this.highWatermark = highWatermark;
    this.isBeingMoved = isBeingMoved;
  }

  /**
   * Enters the obstacle and its remedy if the broker has missed retention checks.
   *
   * @param due how many segments the next check would delete
   * @return whether it has
   */
  boolean enter(int due) throws IOException {
    OptionalLong dueMs = dueSinceMs();
    OptionalLong ranMs = dueMs.isEmpty() ? dueMs : ranUntilMs(dueMs.getAsLong());
    if (ranMs.isEmpty()) {
      return false;
    }
    String why =
        "%s beyond %s, the oldest since %s, although the broker was running %s later."
            .formatted(
                Figures.count(due, "segment is", "segments are"),
                Words.or(limits.limits().stream().map(ConfigValue::readable).toList()),
                Times.readable(dueMs.getAsLong()),
                Figures.duration((ranMs.getAsLong() - dueMs.getAsLong()) / LONG_MS * LONG_MS));
    account.add(
        new Obstacle(
                Kind.RETENTION_OVERDUE,
                log.bytes(0, due),
                why,
                causeAndRemedy(due),
                limits.limits().toArray(ConfigValue[]::new))
            .at(log.baseOffset(0)));
    return true;
  }

  private String causeAndRemedy(int due) throws IOException {
    Relief relief = log.expiredBelow(due);
    if (highWatermark.orElse(Long.MAX_VALUE) < log.endOffset(0)) {
      account.need(SpaceAction.ADVANCE_HIGH_WATERMARK, relief);
      return "Retention deletes nothing above the high watermark, which is at offset "
          + highWatermark.getAsLong()
          + ".";
    }
    if (isBeingMoved) {
      account.need(SpaceAction.FINISH_LOG_DIR_MOVE, relief);
      return "Retention is paused while the replica is being moved to another log dir.";
    }
    if (limits.certainRule().expired(log, log.baseOffset(0), log.logEndOffset(), survey.atMs())
        < due) {
      account.need(SpaceAction.GIVE_SETTINGS, Relief.of(relief.bytes()));
      return "Either the settings are not the assumed ones, or retention is not acting on this partition.";
    }
    account.need(SpaceAction.RESTART_FOR_RETENTION, relief);
    return (hasSettingOfUnknownAge() ? "Unless that limit was lowered just now, r" : "R")
        + "etention is not acting on this partition, and stays stuck until the broker restarts.";
  }

  /** Only the metadata log shows when a topic's setting was made. */
  private boolean hasSettingOfUnknownAge() {
    return limits.limits().stream()
        .anyMatch(limit ->
            limit.origin() == ConfigOrigin.GIVEN
                && (limit.setAs().equals(limit.key().kafkaName()) || survey.metadata().isSilent()));
  }

  /**
   * Since when the oldest segment has been deletable under today's settings. Records with old
   * timestamps may have arrived lately, so the time of the segment's file counts too.
   */
  private OptionalLong dueSinceMs() throws IOException {
    RetentionRule rule = limits.rule();
    long sinceMs = rule.oldFromMs(log.largestTimestampMs(0)).orElse(Long.MAX_VALUE);
    long laterBytes = 0;
    for (int s = 1; rule.retentionBytes() >= 0 && s < log.count(); s++) {
      laterBytes += log.sizeBytes(s);
      if (laterBytes >= rule.retentionBytes()) {
        sinceMs = Math.min(sinceMs, log.lastModifiedMs(s));
        break;
      }
    }
    sinceMs = Math.max(sinceMs, Math.max(log.lastModifiedMs(0), lastChangeMs()));
    return sinceMs < survey.atMs() ? OptionalLong.of(sinceMs) : OptionalLong.empty();
  }

  /** Settings that the topic has had since its creation are no change. */
  private long lastChangeMs() {
    Optional<TopicHistory> topic = survey.metadata().topic(account.partition.orElseThrow().topic());
    long createdMs =
        topic
            .map(TopicHistory::created)
            .filter(at -> !at.isSnapshot())
            .map(at -> at.timestampMs())
            .orElse(Long.MIN_VALUE);
    return Stream.concat(
            topic.stream().flatMap(known -> known.configChanges().stream()),
            survey.metadata().brokerConfigChanges().stream())
        .filter(change -> change.name().matches(".*(retention|cleanup|remote).*"))
        .map(ConfigSetting::at)
        .mapToLong(at -> at.timestampMs())
        .filter(changeMs -> changeMs > createdMs)
        .max()
        .orElse(Long.MIN_VALUE);
  }

  /** The last time at which the broker ran, if it ran for long after a moment; else empty. */
  private OptionalLong ranUntilMs(long dueMs) {
    long firstWriteMs = Long.MAX_VALUE;
    long lastWriteMs = Long.MIN_VALUE;
    for (int s = 0; s < log.count(); s++) {
      long writeMs = log.lastModifiedMs(s);
      if (writeMs > dueMs + LONG_MS && writeMs <= survey.atMs()) {
        firstWriteMs = Math.min(firstWriteMs, writeMs);
        lastWriteMs = Math.max(lastWriteMs, writeMs);
      }
    }
    OptionalLong byMetadata = survey.unfencedUntilMs(dueMs, LONG_MS);
    return byMetadata.isPresent()
            || lastWriteMs < firstWriteMs
            || lastWriteMs - firstWriteMs < TWO_CHECKS_MS
        ? byMetadata
        : OptionalLong.of(lastWriteMs);
  }
}
