package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.cleaner.LogSegment;
import org.logdiff.analysis.diagnosis.cleaner.LogState;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * What retention deletes of a log with {@code cleanup.policy=compact,delete}, as the log is now.
 */
final class CompactedRetention implements RetentionRule.Segments {
  private final LogState log;
  private final ReplicaConfig config;
  private final RetentionRule rule;
  private final long atMs;
  private final long activeBytes;

  /** Reads no batch unless retention.bytes needs the size of a preallocated active segment. */
  CompactedRetention(LogState log, ReplicaConfig config, long atMs) throws IOException {
    this.log = log;
    this.config = config;
    this.atMs = atMs;
    rule = config.isCompacted() ? RetentionRule.of(config) : new RetentionRule(-1, -1);
    LogSegment active = log.segments().get(count() - 1);
    activeBytes = rule.retentionBytes() < 0 ? active.sizeBytes() : writtenBytes(active);
  }

  private static long writtenBytes(LogSegment segment) throws IOException {
    SegmentCursor headers = SegmentCursor.ofHeaders();
    headers.open(segment.log(), segment.baseOffset());
    for (SpanKind kind = headers.next(); kind != null; kind = headers.next()) {
      if (kind == SpanKind.PREALLOCATED) {
        return headers.position();
      }
    }
    return segment.sizeBytes();
  }

  /** The log start offset after a retention check, if the check raises it. */
  OptionalLong expiredBelow() throws IOException {
    int due = goneAt(atMs);
    return due > 0 && endOffset(due - 1) > log.logStartOffset()
        ? OptionalLong.of(endOffset(due - 1))
        : OptionalLong.empty();
  }

  /**
   * The next deletion, now or later.
   *
   * @param isCleanerWorking whether the cleaner, whose thread deletes the segments, takes this log
   * @param isPassDue whether compaction may come first
   */
  Optional<Obstacle> next(boolean isCleanerWorking, boolean isPassDue) throws IOException {
    int due = goneAt(atMs);
    if (expiredBelow().isPresent()) {
      List<String> limits =
          Stream.of(ConfigKey.RETENTION_MS, ConfigKey.RETENTION_BYTES)
              .map(config::value)
              .filter(limit -> limit.asLong() >= 0)
              .map(ConfigValue::readable)
              .toList();
      return Optional.of(
          new Obstacle(
              Obstacle.Kind.RETENTION_CHECK,
              bytes(due),
              "Retention deletes %s by %s, including the latest values of keys."
                  .formatted(records(due), Words.or(limits)),
              !isCleanerWorking
                  ? "That happens once the cleaner works on this partition again."
                  : isPassDue && endOffset(due - 1) < log.logEndOffset()
                      ? "That is due now. A pass that comes first can move that offset, because it shrinks and merges segments."
                      : "That is due now."));
    }
    OptionalLong laterMs =
        due < count() ? rule.oldFromMs(largestTimestampMs(due)) : OptionalLong.empty();
    int later = laterMs.isPresent() ? goneAt(laterMs.getAsLong()) : due;
    return later == due
        ? Optional.empty()
        : Optional.of(
            new Obstacle(
                Obstacle.Kind.SEGMENT_NOT_EXPIRED,
                bytes(later),
                "Retention also deletes the records that compaction keeps, by %s."
                    .formatted(config.value(ConfigKey.RETENTION_MS).readable()),
                isCleanerWorking
                    ? "If the segments stay as they are, it deletes %s at %s."
                        .formatted(records(later), Times.readable(laterMs.getAsLong()))
                    : "It deletes nothing until the cleaner works on this partition again."));
  }

  private String records(int segments) {
    long end = endOffset(segments - 1);
    return end == log.logEndOffset() ? "all records" : "the records below offset " + end;
  }

  private long bytes(int segments) {
    return IntStream.range(0, segments).mapToLong(this::sizeBytes).sum();
  }

  private int goneAt(long timeMs) throws IOException {
    return rule.expired(this, log.logStartOffset(), log.highWatermark(), timeMs);
  }

  @Override
  public int count() {
    return log.segments().size();
  }

  @Override
  public long sizeBytes(int segment) {
    return segment + 1 == count() ? activeBytes : log.segments().get(segment).sizeBytes();
  }

  @Override
  public long endOffset(int segment) {
    return segment + 1 < count()
        ? log.segments().get(segment + 1).baseOffset()
        : log.logEndOffset();
  }

  @Override
  public long largestTimestampMs(int segment) {
    return CleanerObstacles.ageMs(log.segments().get(segment));
  }
}
