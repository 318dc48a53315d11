package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.layout.PartitionDirectory;

/** What the topic's present retention says about the records below a replica's log start. */
final class RetentionOfStart {
  static final List<ConfigKey> KEYS =
      List.of(ConfigKey.CLEANUP_POLICY, ConfigKey.RETENTION_MS, ConfigKey.RETENTION_BYTES);

  /** The broker's clock may be ahead of the one that dates the evidence. */
  static final long CLOCKS_APART_MS = Duration.ofMinutes(5).toMillis();

  private final Replica replica;

  private final ReplicaConfig now;
  private final RetentionRule rule;

  /** The line in which the broker has deleted a segment before its records were that old. */
  private final Optional<LogLine> earlyDeletion;

  /**
   * @param now the replica's settings, or those of a broker that keeps more
   */
  RetentionOfStart(Replica replica, ReplicaConfig now, Optional<LogLine> earlyDeletion) {
    this.replica = replica;
    this.earlyDeletion = earlyDeletion;
    this.now = now;
    RetentionRule set = RetentionRule.of(now);
    rule =
        goesByLine()
            ? new RetentionRule(retentionMsIn(earlyDeletion.orElseThrow()), set.retentionBytes())
            : set;
  }

  static long retentionMsIn(LogLine deletion) {
    return deletion.message().offset("retentionMs").orElseThrow();
  }

  private boolean goesByLine() {
    return earlyDeletion.isPresent() && !now.value(ConfigKey.RETENTION_MS).isKnown();
  }

  Optional<LogLine> earlyDeletion() {
    return earlyDeletion;
  }

  boolean isCompacted() {
    return now.isCompacted();
  }

  /** See {@code Partition.deleteRecordsOnLeader}, Kafka 4.2.1. */
  boolean refusesDeleteRecords() {
    return now.isCompacted() && !now.isDeleted();
  }

  /**
   * The settings that only a default stands for. A broker's file rarely limits the size, so {@link
   * #isSizeLimitUnknown} is a separate question.
   */
  Optional<String> assumedSettings() {
    List<ConfigKey> unknown =
        (now.isDeleted() ? Stream.of(ConfigKey.RETENTION_MS) : Stream.of(ConfigKey.CLEANUP_POLICY))
            .filter(key -> !now.value(key).isKnown() && !goesByLine())
            .toList();
    return unknown.isEmpty() ? Optional.empty() : Optional.of(text(now, unknown.stream()));
  }

  boolean isSizeLimitUnknown() {
    return now.isDeleted()
        && !now.value(ConfigKey.RETENTION_BYTES).isKnown()
        && earlyDeletion.isEmpty();
  }

  /** Negative for no limit. */
  long limitBytes() {
    return rule.retentionBytes();
  }

  /** Retention by size never leaves fewer bytes than its limit. */
  boolean isExplainedBySize() {
    return limitBytes() >= 0 && replica.originalBytes() >= limitBytes();
  }

  /** Without a timestamp, a broker goes by the time of a file that is gone. */
  boolean hasExpired(long timestampMs, long atMs) {
    return rule.isOld(timestampMs, atMs + CLOCKS_APART_MS);
  }

  /**
   * A time by which the replica's first segments were gone. A broker rewrites its leader epoch
   * checkpoint when it moves the log start, and a partition can be copied hours after the metadata
   * log.
   */
  long seenAtMs() throws IOException {
    if (replica.fetched().isPresent()) {
      return replica.fetched().get().readUntilMs();
    }
    return PartitionDirectory.list(replica.view(), replica.directory()).stream()
        .flatMap(directory -> directory.entries().stream())
        .mapToLong(entry -> entry.lastModifiedMs())
        .max()
        .orElse(0);
  }

  String presentSettings() {
    if (goesByLine()) {
      return "retention.ms=" + rule.retentionMs();
    }
    return text(now, now.isDeleted() ? KEYS.stream().skip(1) : KEYS.stream().limit(1));
  }

  static String text(ReplicaConfig config, Stream<ConfigKey> keys) {
    return keys.map(key -> key.kafkaName() + "=" + config.value(key).text())
        .collect(Collectors.joining(" and "));
  }
}
