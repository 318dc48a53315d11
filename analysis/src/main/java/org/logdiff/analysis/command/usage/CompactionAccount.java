package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.command.usage.DirectoryUsage.Compaction;
import org.logdiff.analysis.command.usage.DirectoryUsage.Records;
import org.logdiff.analysis.diagnosis.assess.ReportedSettings;
import org.logdiff.analysis.diagnosis.cleaner.CleanedOutput;
import org.logdiff.analysis.diagnosis.cleaner.CleanerConfig;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.diagnosis.cleaner.CleanerReplay;
import org.logdiff.analysis.diagnosis.cleaner.CleaningRange;
import org.logdiff.analysis.diagnosis.cleaner.LogState;
import org.logdiff.analysis.diagnosis.cleaner.LogStateReader;
import org.logdiff.analysis.diagnosis.cleaner.PassListener;
import org.logdiff.analysis.diagnosis.cleaner.PassResult;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.CleanerObstacles;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.CleanerSettings;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.OtherCleaner;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.SegmentRoll;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.format.message.InternalTopic;

/** What of a compacted replica is not compacted yet, and why. */
final class CompactionAccount {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();
  private static final double LOWER_DIRTY_RATIO = 0.1;

  /** The oldest records had the most time to be superseded, so a few of them tell. */
  private static final int SAMPLED_BATCHES = 256;

  private static final int TELLING_RECORDS = 100;

  private static final Set<Kind> NO_PASS_IN_SIGHT =
      EnumSet.of(
          Kind.CLEANER_DISABLED,
          Kind.SLOW_CLEANER,
          Kind.CLEANER_BEHIND,
          Kind.STALLED_CLEANER,
          Kind.DAMAGED_BATCH,
          Kind.OVERSIZED_BATCH,
          Kind.OVERSIZED_RECORD);

  private final Account account;
  private final StoredLog log;
  private final ReplicaConfig config;
  private final long atMs;
  private double dirtyRatio;

  CompactionAccount(Account account, StoredLog log, ReplicaConfig config, long atMs) {
    this.account = account;
    this.log = log;
    this.config = config;
    this.atMs = atMs;
    account.lags =
        Stream.of(ConfigKey.MIN_COMPACTION_LAG_MS, ConfigKey.MAX_COMPACTION_LAG_MS)
            .map(config::value)
            .map(lag ->
                ReportedSettings.withoutHistory(
                    lag.key().kafkaName(),
                    lag.text(),
                    lag.from(),
                    lag.origin() == ConfigOrigin.TOPIC))
            .toList();
  }

  /** Whether the cleaner has been through all closed segments, so that no replay is needed. */
  boolean isCleanUpToActive(OptionalLong checkpoint) {
    return log.count() == 1 || checkpoint.orElse(-1) == log.baseOffset(log.active());
  }

  void enterClean() throws IOException {
    long bytes = log.sizeBytes(log.active());
    account.compaction = Optional.of(new Compaction(bytes, OptionalLong.empty(), Optional.empty()));
    if (bytes > 0) {
      Obstacle active =
          CleanerObstacles.activeSegment(
              log.baseOffset(log.active()), bytes, log.firstTimestampMs(log.active()), config);
      add(CleanerSettings.disabled(config, bytes).orElse(active), Optional.empty());
    }
    sampleKeys(log.baseOffset(log.active()));
  }

  /**
   * @param census null unless records are to be read
   */
  void enter(
      Replica replica,
      List<OtherCleaner> others,
      CleanerProfile profile,
      KeyCensus census,
      LongConsumer bytesRead)
      throws IOException {
    CleanerConfig cleaner = CleanerConfig.of(config);
    LogState state = LogStateReader.read(replica, cleaner, atMs);
    CleanerObstacles obstacles = new CleanerObstacles(replica, state, config, atMs);
    CleaningRange range = obstacles.range();
    dirtyRatio = range.dirtyRatio();
    Optional<PassResult> next = Optional.empty();
    Optional<Records> records = Optional.empty();
    if (census != null) {
      next =
          Optional.of(
              new CleanerReplay(cleaner, profile, bytesRead)
                  .pass(state, atMs, PassListener.NOBODY, CleanedOutput.NOWHERE));
      records = census.take(state, cleaner, profile, atMs, next.get(), bytesRead);
      if (records.map(Records::isLowerBound).orElse(true)) {
        obstacles.locateDamage();
      }
    }
    boolean isStopped = false;
    for (Obstacle obstacle : obstacles.all(next, others)) {
      add(obstacle, records);
      isStopped |= NO_PASS_IN_SIGHT.contains(obstacle.kind());
    }
    if (range.choice().isPass() && !isStopped) {
      account.add(
          new Obstacle(
                  Kind.NEXT_PASS,
                  range.dirtyBytes(),
                  "A pass of the cleaner is due up to offset "
                      + range.firstUncleanableOffset()
                      + ".",
                  records
                      .map(read -> "It frees " + Figures.bytes(read.nextPassFreesBytes()) + ".")
                      .orElse("The cleaner takes the dirtiest partition first."))
              .at(range.firstDirtyOffset())
              .until(OptionalLong.of(atMs)));
    }
    account.compaction =
        Optional.of(
            new Compaction(
                log.bytes(log.segmentOf(range.firstDirtyOffset()), log.count()),
                isStopped ? OptionalLong.empty() : obstacles.nextPassMs(),
                records));
    if (records.isEmpty()) {
      sampleKeys(range.firstDirtyOffset());
    } else if (records.get().count() >= TELLING_RECORDS && !records.get().isLowerBound()) {
      // A log that was just compacted has no repeated key either.
      long written = log.logEndOffset() - log.logStartOffset();
      if (records.get().count() - records.get().superseded() >= written * 0.99) {
        uniqueKeys(
            "Only %s of %s are superseded"
                .formatted(
                    Figures.number(records.get().superseded()),
                    Figures.count(records.get().count(), "record")));
      }
    }
  }

  private void add(Obstacle obstacle, Optional<Records> records) throws IOException {
    if (!account.add(obstacle)) {
      return;
    }
    Relief relief = relief(records, obstacle.bytes());
    boolean mayHelp = records.map(read -> read.supersededBytes() > 0).orElse(true);
    switch (obstacle.kind()) {
      case OPEN_TRANSACTION -> account.need(Note.LIST_TRANSACTIONS, relief);
      case STALLED_CLEANER -> {
        account.remove(Kind.RETENTION_CHECK); // it waits for the cleaner too
        account.need(Note.CHECK_CLEANER, relief);
      }
      case CLEANER_BEHIND -> account.need(Note.CHECK_CLEANER, relief);
      case CLEANER_DISABLED -> {
        // The cleaner's thread also deletes the expired segments of compacted topics.
        account.remove(Kind.RETENTION_CHECK);
        account.remove(Kind.RETENTION_OVERDUE);
        account.needs.removeIf(need -> need.type() == SpaceAction.RESTART_FOR_RETENTION);
        account.need(SpaceAction.ENABLE_CLEANER, withDefault(relief, obstacle));
      }
      case SLOW_CLEANER ->
          account.need(
              SpaceAction.SPEED_UP_CLEANER,
              withDefault(relief, obstacle)
                  .heldBy(CleanerSettings.lowThrottle(config).orElse(null)));
      case OVERSIZED_BATCH -> {
        account.need(Note.RAISE_MAX_MESSAGE_BYTES, relief);
        account.need(Note.CHECK_CLEANER, relief);
      }
      case OVERSIZED_RECORD ->
          account.need(SpaceAction.RAISE_RECORD_LIMIT, withDefault(relief, obstacle));
      case DAMAGED_BATCH -> account.need(SpaceAction.CHECK_DAMAGE, relief);
      case OFFSET_MAP_FULL ->
          account.need(
              SpaceAction.ENLARGE_OFFSET_MAP,
              relief.setting(
                  ConfigKey.LOG_CLEANER_DEDUPE_BUFFER_SIZE, mapBytes(obstacle, records)));
      case DIRTY_RATIO -> {
        if (mayHelp && dirtyRatio > LOWER_DIRTY_RATIO) {
          account.need(
              SpaceAction.LOWER_DIRTY_RATIO,
              relief.setting(ConfigKey.MIN_CLEANABLE_DIRTY_RATIO, LOWER_DIRTY_RATIO));
        }
      }
      case COMPACTION_LAG -> {
        // Else the lag does what it was set for.
        if (mayHelp
            && obstacle.endsAtMs().isPresent()
            && log.stampedMs(log.segmentOf(obstacle.offset().orElseThrow()))
                > atMs + RetentionRule.TOLERATED_SKEW_MS) {
          account.need(
              SpaceAction.DROP_COMPACTION_LAG, relief.setting(ConfigKey.MIN_COMPACTION_LAG_MS, 0));
        }
      }
      case ACTIVE_SEGMENT -> {
        if (mayHelp && new SegmentRoll(config).age().asLong() > DAY_MS && isOlderThanADay()) {
          account.need(
              SpaceAction.ROLL_FOR_COMPACTION, relief.setting(ConfigKey.SEGMENT_MS, DAY_MS));
        } else if (records
                .filter(read -> read.supersededBytes() > read.nextPassFreesBytes())
                .isPresent()
            && waitsForWrite()) {
          account.need(SpaceAction.WRITE_TO_ROLL, relief);
        }
      }
      default -> throw new IllegalArgumentException(obstacle.kind().id());
    }
  }

  /**
   * A few deleted values free too little for any other step, and can wait for the dirty ratio for
   * ever. Nearly every compacted log has such values, so the step is only for somebody who asks
   * about this one.
   */
  void offerDeadline(PartitionSelection asked) {
    DirectoryUsage usage = account.usage();
    Compaction state = usage.compaction().orElseThrow();
    long lagMs = Math.max(DAY_MS, config.longValue(ConfigKey.MIN_COMPACTION_LAG_MS));
    boolean waits =
        asked.partitions().isEmpty()
            ? !asked.takesAll() && usage.obstacle(Kind.DIRTY_RATIO).isPresent()
            : state.nextPassMs().isEmpty() || log.sizeBytes(log.active()) > 0;
    if (waits
        && state.uncompactedBytes() > 0
        && usage.obstacles().stream()
            .noneMatch(each ->
                NO_PASS_IN_SIGHT.contains(each.kind()) || each.kind() == Kind.OPEN_TRANSACTION)
        && state
            .records()
            .map(read -> read.supersededBytes() > read.nextPassFreesBytes())
            .orElse(true)
        && lagMs < config.longValue(ConfigKey.MAX_COMPACTION_LAG_MS)
        && !CompactionPause.isPause(CompactionPause.MIN_LAG, Long.toString(lagMs))
        && account.partition.flatMap(each -> InternalTopic.of(each.topic())).isEmpty()) {
      account.need(
          SpaceAction.LIMIT_COMPACTION_LAG,
          relief(state.records(), state.uncompactedBytes())
              .setting(ConfigKey.MAX_COMPACTION_LAG_MS, lagMs));
    }
  }

  private static Relief relief(Optional<Records> records, long unreadBytes) {
    return records
        .map(read -> Relief.of(read.supersededBytes()).deleting(-1, read.superseded(), 0))
        .orElse(Relief.atMost(unreadBytes));
  }

  private static Relief withDefault(Relief relief, Obstacle obstacle) {
    ConfigKey key = obstacle.settings().get(0).key();
    return relief.setting(key, key.defaultText());
  }

  /** Only Kafka writes to its own topics. */
  private boolean waitsForWrite() throws IOException {
    long firstMs = log.firstTimestampMs(log.active());
    return firstMs >= 0
        && atMs - firstMs > new SegmentRoll(config).age().asLong()
        && account.partition.flatMap(each -> InternalTopic.of(each.topic())).isEmpty();
  }

  private boolean isOlderThanADay() throws IOException {
    long firstMs = log.firstTimestampMs(log.active());
    return firstMs >= 0 && log.largestTimestampMs(log.active()) - firstMs > DAY_MS;
  }

  /**
   * Room for every key of the log, and at least twice as much as now; a thread cannot use more than
   * 2 GiB.
   */
  private long mapBytes(Obstacle full, Optional<Records> records) {
    long threads = Math.max(1, config.longValue(ConfigKey.LOG_CLEANER_THREADS));
    long nowBytes = full.settings().get(0).asLong();
    long keys = records.map(read -> read.count() - read.superseded()).orElse(0L);
    long bytes =
        nowBytes * Math.max(2, keys / Math.max(1, CleanerConfig.of(config).keysPerPass()) + 2);
    return Math.max(nowBytes, Math.min(bytes, threads * Integer.MAX_VALUE));
  }

  /** Where the cleaner has been and has left no gap in the offsets, no key has repeated. */
  private void sampleKeys(long cleanedTo) throws IOException {
    long first = log.baseOffset(0);
    long[] next = {first};
    int[] left = {SAMPLED_BATCHES};
    boolean[] isDense = {true};
    for (int s = 0; s < log.active() && isDense[0] && left[0] > 0 && next[0] < cleanedTo; s++) {
      log.walk(
          s,
          0,
          batch -> {
            if (batch.baseOffset() >= cleanedTo) {
              return false;
            }
            isDense[0] =
                batch.baseOffset() == next[0]
                    && batch.recordsCount() == batch.nextOffset() - next[0];
            next[0] = batch.nextOffset();
            return isDense[0] && --left[0] > 0;
          });
    }
    if (isDense[0]
        && (left[0] == 0 || next[0] >= cleanedTo)
        && next[0] - first >= TELLING_RECORDS) {
      uniqueKeys(
          "Compaction has removed none of the first " + Figures.count(next[0] - first, "record"));
    }
  }

  private void uniqueKeys(String seen) {
    account.add(
        new Obstacle(
            Kind.UNIQUE_KEYS,
            log.bytes(),
            seen + ": the keys do not repeat.",
            "The partition grows with each new key, until tombstones delete keys."));
    // Compacting sooner frees nothing then.
    account.needs.removeIf(need ->
        need.type() == SpaceAction.LOWER_DIRTY_RATIO
            || need.type() == SpaceAction.ROLL_FOR_COMPACTION);
  }
}
