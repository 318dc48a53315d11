package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.layout.LogFileName;

/** What retention deletes of a log that was just loaded, once all of it is committed. */
final class Retention implements RetentionRule.Segments {
  private final LogLoading log;
  private final List<BrokerSegment> segments;
  private final RetentionRule rule;
  private final long atMs;
  private final ReplicaConfig config;

  Retention(LogLoading log, ReplicaConfig config, long atMs) {
    this.log = log;
    this.config = config;
    this.atMs = atMs;
    segments = log.kept();
    rule = RetentionRule.of(config);
  }

  /** The settings that retention goes by here and that are not known, in words. */
  Optional<String> assumed() {
    Map<String, List<String>> byOrigin = new LinkedHashMap<>();
    if (rule.retentionMs() >= 0 || rule.retentionBytes() >= 0) {
      for (ConfigKey key :
          List.of(
              ConfigKey.CLEANUP_POLICY,
              rule.retentionMs() >= 0 ? ConfigKey.RETENTION_MS : ConfigKey.RETENTION_BYTES)) {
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
    return rule.expired(this, log.logStartOffset(), log.logEndOffset(), atMs);
  }

  /**
   * The segments whose time index makes them much older than their records, and the first that will
   * not get old.
   */
  List<Hazard> hazards() throws IOException {
    List<Hazard> hazards = new ArrayList<>();
    for (int i = 0; rule.retentionMs() >= 0 && i < segments.size(); i++) {
      BrokerSegment segment = segments.get(i);
      long indexedMs = segment.lastOfTimeIndex();
      if (rule.isFarAhead(indexedMs, Math.max(atMs, segment.log.lastModifiedMs()))) {
        hazards.add(
            new Hazard(
                Hazard.Cause.FUTURE_TIMESTAMP,
                segment.path(LogFileName.Kind.TIME_INDEX),
                "its largest timestamp is " + Instant.ofEpochMilli(indexedMs)));
        break;
      }
      long recordMs =
          indexedMs >= 0 && rule.isOld(indexedMs, atMs) ? segment.timestampOfLastBatch() : -1;
      // Judged at the time of the records too, so that old evidence gives the same answer.
      if (recordMs > indexedMs
          && (rule.isOld(indexedMs, recordMs) || !rule.isOld(recordMs, atMs))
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
                    + rule.retentionMs()
                    + assumed().map(words -> ", assuming " + words).orElse("")));
      }
    }
    return hazards;
  }

  @Override
  public int count() {
    return segments.size();
  }

  @Override
  public long sizeBytes(int i) {
    return segments.get(i).sizeBytes();
  }

  @Override
  public long largestTimestampMs(int i) throws IOException {
    return segments.get(i).largestTimestamp();
  }

  @Override
  public long endOffset(int i) {
    return i + 1 < segments.size() ? segments.get(i + 1).baseOffset : log.logEndOffset();
  }
}
