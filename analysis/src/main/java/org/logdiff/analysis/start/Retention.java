package org.logdiff.analysis.start;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.config.ConfigKey;
import org.logdiff.analysis.config.ConfigValue;
import org.logdiff.analysis.config.ReplicaConfig;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.layout.LogFileName;

/**
 * What retention deletes of a log that was just loaded, once all of it is committed. Source: {@code
 * UnifiedLog.deleteOldSegments}, Kafka 4.4.0.
 */
final class Retention {
  /** No producer's clock is off by so much. */
  private static final long FAR_AHEAD_MS = Duration.ofDays(365).toMillis();

  private final LogLoading log;
  private final List<BrokerSegment> segments;
  private final long retentionMs;
  private final long retentionBytes;
  private final long atMs;
  private final ReplicaConfig config;

  Retention(LogLoading log, ReplicaConfig config, long atMs) {
    this.log = log;
    this.config = config;
    this.atMs = atMs;
    segments = log.kept();
    retentionMs = config.isDeleted() ? config.longValue(ConfigKey.RETENTION_MS) : -1;
    retentionBytes = config.isDeleted() ? config.longValue(ConfigKey.RETENTION_BYTES) : -1;
  }

  /** The settings that retention goes by here and that are not known, in words. */
  Optional<String> assumed() {
    Map<String, List<String>> byOrigin = new LinkedHashMap<>();
    if (retentionMs >= 0 || retentionBytes >= 0) {
      for (ConfigKey key :
          List.of(
              ConfigKey.CLEANUP_POLICY,
              retentionMs >= 0 ? ConfigKey.RETENTION_MS : ConfigKey.RETENTION_BYTES)) {
        ConfigValue value = config.value(key);
        if (!value.isKnown()) {
          byOrigin
              .computeIfAbsent(value.from(), from -> new ArrayList<>())
              .add(key.kafkaName() + "=" + value.text());
        }
      }
    }
    return byOrigin.entrySet().stream()
        .map(same -> String.join(" and ", same.getValue()) + " (" + same.getKey() + ")")
        .reduce((a, b) -> a + " and " + b);
  }

  /** How many of the first segments go: by the log start, then by size, then by time. */
  int expired() throws IOException {
    int count = 0;
    while (count + 1 < segments.size() && endOffset(count) <= log.logStartOffset()) {
      count++;
    }
    long bytes = segments.stream().skip(count).mapToLong(BrokerSegment::sizeBytes).sum();
    while (retentionBytes >= 0
        && canGo(count)
        && bytes - segments.get(count).sizeBytes() >= retentionBytes) {
      bytes -= segments.get(count++).sizeBytes();
    }
    while (canGo(count) && isOld(segments.get(count).largestTimestamp(), atMs)) {
      count++;
    }
    return count;
  }

  /**
   * The segments whose time index makes them much older than their records, and the first that will
   * not get old.
   */
  List<Hazard> hazards() throws IOException {
    List<Hazard> hazards = new ArrayList<>();
    for (int i = 0; retentionMs >= 0 && i < segments.size(); i++) {
      BrokerSegment segment = segments.get(i);
      long indexedMs = segment.lastOfTimeIndex();
      if (indexedMs > atMs + FAR_AHEAD_MS) {
        hazards.add(
            new Hazard(
                Hazard.Cause.FUTURE_TIMESTAMP,
                segment.path(LogFileName.Kind.TIME_INDEX),
                "its largest timestamp is " + Instant.ofEpochMilli(indexedMs)));
        break;
      }
      long recordMs =
          indexedMs >= 0 && isOld(indexedMs, atMs) ? segment.timestampOfLastBatch() : -1;
      // Judged at the time of the records too, so that old evidence gives the same answer.
      if (recordMs > indexedMs
          && (isOld(indexedMs, recordMs) || !isOld(recordMs, atMs))
          && segment.baseOffset < endOffset(i)) {
        hazards.add(
            new Hazard(
                Hazard.Cause.EARLY_RETENTION,
                segment.path(LogFileName.Kind.TIME_INDEX),
                new OffsetRange(segment.baseOffset, endOffset(i) - 1),
                "its last entry says "
                    + Instant.ofEpochMilli(indexedMs)
                    + ", and the segment has records of "
                    + Instant.ofEpochMilli(recordMs)
                    + "; cleanup.policy has delete, with retention.ms="
                    + retentionMs
                    + assumed().map(words -> ", assuming " + words).orElse("")));
      }
    }
    return hazards;
  }

  private boolean isOld(long timestampMs, long nowMs) {
    return retentionMs >= 0 && nowMs - timestampMs > retentionMs;
  }

  private boolean canGo(int i) {
    return i < segments.size()
        && endOffset(i) <= log.logEndOffset()
        && (i + 1 < segments.size() || segments.get(i).sizeBytes() > 0);
  }

  private long endOffset(int i) {
    return i + 1 < segments.size() ? segments.get(i + 1).baseOffset : log.logEndOffset();
  }
}
