package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.cleaner.CleanerConfig;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.diagnosis.cleaner.CleanerReplay;
import org.logdiff.analysis.diagnosis.cleaner.CleaningRange;
import org.logdiff.analysis.diagnosis.cleaner.LogSegment;
import org.logdiff.analysis.diagnosis.cleaner.LogState;
import org.logdiff.analysis.diagnosis.cleaner.PassResult;
import org.logdiff.analysis.diagnosis.cleaner.ProducerStates;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.format.batch.SegmentCursor;

/**
 * What a replica's cleaner does next, and what keeps it from bytes. {@code clean}, {@code usage},
 * {@code key} and {@code risk} all ask this class.
 */
public final class CleanerObstacles {
  /** A cleaner that has nothing else to do begins a pass after one pause at the latest. */
  private static final int PAUSES_UNTIL_BEHIND = 4;

  private static final long LEAST_MS_UNTIL_BEHIND = Duration.ofMinutes(1).toMillis();

  private final Replica replica;
  private final LogState log;
  private final ReplicaConfig config;
  private final CleanerReplay replay;
  private final CleaningRange range;
  private final CompactedRetention retention;
  private final long atMs;
  private Optional<Obstacle> damage = Optional.empty();

  /**
   * Reads no records.
   *
   * @throws IOException if the medium fails
   */
  public CleanerObstacles(Replica replica, LogState log, ReplicaConfig config, long atMs)
      throws IOException {
    this.replica = replica;
    this.log = log;
    this.config = config;
    this.atMs = atMs;
    replay = new CleanerReplay(CleanerConfig.of(config), CleanerProfile.V4_4, bytes -> {});
    range = replay.range(log, atMs);
    retention = new CompactedRetention(log, config, atMs);
  }

  /**
   * Reads the whole log, so that the answers name its damage even if no pass is due. It is for
   * callers that have met an unreadable batch.
   *
   * @throws IOException if the medium fails
   */
  public void locateDamage() throws IOException {
    damage =
        LogDamage.firstIn(replica)
            .map(where ->
                new Obstacle(Kind.DAMAGED_BATCH, range.dirtyBytes(), where, LogDamage.OUTLOOK));
  }

  public CleaningRange range() {
    return range;
  }

  /**
   * All that stand in the way, the one that ends last first.
   *
   * @param next the replay of the next pass, if the caller has read the records
   * @throws IOException if the medium fails
   */
  public List<Obstacle> all(Optional<PassResult> next) throws IOException {
    return all(next, List.of());
  }

  /** The same, with what the partition's other replicas show. */
  public List<Obstacle> all(Optional<PassResult> next, List<OtherCleaner> others)
      throws IOException {
    List<Obstacle> found = new ArrayList<>();
    if (range.choice() == CleaningRange.Choice.NOT_COMPACTED) {
      return found;
    }
    damage.ifPresent(found::add);
    Optional<Obstacle> disabled =
        CleanerSettings.disabled(
            config, closedBytesFrom(range.firstDirtyOffset()) + active().sizeBytes());
    disabled.ifPresent(found::add);
    heldByTransaction().ifPresent(found::add);
    if (disabled.isPresent()) {
      return found;
    }
    if (range.choice().isPass() && damage.isEmpty()) {
      whyNotMade(next, others).ifPresent(found::add);
      next.filter(PassResult::isMapFull).map(this::mapFull).ifPresent(found::add);
    }
    if (range.stop() == CleaningRange.Stop.MIN_COMPACTION_LAG) {
      found.add(lag());
    }
    if (range.choice() == CleaningRange.Choice.NOT_DIRTY_ENOUGH) {
      found.add(dirtyRatio());
    }
    LogSegment active = active();
    boolean isOnlyReason = found.isEmpty() && !range.choice().isPass();
    if (active.sizeBytes() > 0 && (isOnlyReason || active.sizeBytes() > replica.sizeBytes() / 2)) {
      found.add(activeSegment());
    }
    return found;
  }

  /**
   * When the cleaner makes its next pass if nothing more is written; empty for never.
   *
   * @throws IOException if the medium fails
   */
  public OptionalLong nextPassMs() throws IOException {
    if (CleanerSettings.switchedOffBy(config).isPresent()) {
      return OptionalLong.empty();
    }
    if (range.choice().isPass()) {
      return OptionalLong.of(atMs);
    }
    // Time changes the answer only where a segment outgrows the least lag, or the most is overdue.
    TreeSet<Long> moments = new TreeSet<>();
    long minLagMs = config.longValue(ConfigKey.MIN_COMPACTION_LAG_MS);
    if (minLagMs > 0) {
      log.segments()
          .forEach(segment -> Ages.reachedAtMs(ageMs(segment), minLagMs).ifPresent(moments::add));
    }
    long farMs = Long.MAX_VALUE / 2;
    long overdueMs = replay.range(log, farMs).overdueMs();
    if (overdueMs > 0) {
      moments.add(farMs - overdueMs + 1);
    }
    List<Long> later = List.copyOf(moments.tailSet(atMs, false));
    int low = 0;
    int high = later.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (replay.range(log, later.get(middle)).choice().isPass()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low < later.size() ? OptionalLong.of(later.get(low)) : OptionalLong.empty();
  }

  /**
   * The pass that is due, if the log shows that the cleaner has failed to make it.
   *
   * @throws IOException if the medium fails
   */
  public Optional<DuePass> missedPass() throws IOException {
    return range.choice().isPass()
        ? DuePass.missed(replica, 0, config, new ReadTimes())
        : Optional.empty();
  }

  /**
   * The offset below which retention deletes a compacted log now; empty if nothing has expired.
   *
   * @throws IOException if the medium fails
   */
  public OptionalLong expiredBelow() throws IOException {
    return retention.expiredBelow();
  }

  /**
   * What retention deletes next of a compacted log. The cleaner's thread does that after each pass
   * or pause, and skips uncleanable partitions. Source: {@code LogCleanerManager.deletableLogs},
   * Kafka 4.4.0.
   *
   * @throws IOException if the medium fails
   */
  public Optional<Obstacle> retention() throws IOException {
    return retention.next(
        CleanerSettings.switchedOffBy(config).isEmpty() && missedPass().isEmpty(),
        range.choice().isPass());
  }

  private Optional<Obstacle> heldByTransaction() {
    long stable = log.lastStableOffset();
    long bytes = closedBytesFrom(Math.max(stable, range.firstDirtyOffset()));
    return stable >= active().baseOffset() || bytes == 0
        ? Optional.empty()
        : log.producers().firstOpen().map(open -> openTransaction(open, bytes, "compaction"));
  }

  /**
   * An open transaction holds the last stable offset.
   *
   * @param blocked what does not go beyond it
   */
  public static Obstacle openTransaction(ProducerStates.Open open, long bytes, String blocked) {
    return new Obstacle(
            Kind.OPEN_TRANSACTION,
            bytes,
            "The open transaction of producer id %d at offset %d blocks %s."
                .formatted(open.producerId(), open.firstOffset(), blocked),
            "Its last record has the timestamp "
                + Times.readable(open.lastTimestampMs())
                + ". Only its marker lifts the block, but abort it only if the plan of logdiff txns --open says so.")
        .at(open.firstOffset());
  }

  /**
   * Why a value is still there, or is about to go. Empty if the topic is not compacted, or if
   * nothing stands in the way of the pass that will remove it.
   *
   * @throws IOException if the medium fails
   */
  public Optional<Obstacle> ofDeletedValue(
      long valueOffset, long tombstoneOffset, List<OtherCleaner> others) throws IOException {
    Optional<Obstacle> first = before(tombstoneOffset, others);
    boolean isCleanerAtFault =
        first
            .map(Obstacle::kind)
            .filter(kind -> !kind.isOrdinary() && kind != Kind.OPEN_TRANSACTION)
            .isPresent();
    return !isCleanerAtFault && valueOffset < expiredBelow().orElse(0) ? retention() : first;
  }

  /** Why the record at an offset has not yet removed the older records of its key. */
  private Optional<Obstacle> before(long offset, List<OtherCleaner> others) throws IOException {
    List<Obstacle> found = all(Optional.empty(), others);
    boolean isBeyondPass = offset >= range.firstUncleanableOffset();
    Optional<Obstacle> first =
        found.stream()
            .filter(each ->
                switch (each.kind()) {
                  case OPEN_TRANSACTION, COMPACTION_LAG -> isBeyondPass;
                  case DIRTY_RATIO -> offset < active().baseOffset();
                  case ACTIVE_SEGMENT -> false;
                  default -> true;
                })
            .findFirst();
    return first.isEmpty() && config.isCompacted() && offset >= active().baseOffset()
        ? Optional.of(activeSegment())
        : first;
  }

  /** Why a pass that is due has not been made. */
  private Optional<Obstacle> whyNotMade(Optional<PassResult> next, List<OtherCleaner> others)
      throws IOException {
    Optional<Obstacle> stopped = stopped(next);
    Optional<Obstacle> slow = CleanerSettings.slow(config, range);
    if (stopped.isPresent()) {
      // A setting that slows the cleaner down explains a missed pass better than a guess.
      return stopped.get().kind() == Kind.STALLED_CLEANER && slow.isPresent() ? slow : stopped;
    }
    return slow.isPresent() ? slow : behind(others);
  }

  /** The sizes show it also without a checkpoint, which a broker without a cleaner never writes. */
  private Optional<Obstacle> behind(List<OtherCleaner> others) throws IOException {
    Optional<OtherCleaner> ahead =
        others.stream()
            .filter(other -> other.offset() > range.firstDirtyOffset())
            .filter(other -> other.bytes() < DuePass.bytesBelow(replica, other.offset()))
            .max(Comparator.comparingLong(OtherCleaner::offset));
    if (ahead.isEmpty()) {
      return Optional.empty();
    }
    long patienceMs =
        Math.max(
            LEAST_MS_UNTIL_BEHIND,
            PAUSES_UNTIL_BEHIND * config.longValue(ConfigKey.LOG_CLEANER_BACKOFF_MS));
    return DuePass.of(replica, 0, config, new ReadTimes())
        .filter(due -> atMs - due.sinceMs() > patienceMs)
        .map(due ->
            new Obstacle(
                    Kind.CLEANER_BEHIND,
                    range.dirtyBytes(),
                    "Compaction has been due since %s, and has not happened: the log takes %s up to offset %d, which %s has compacted to %s."
                        .formatted(
                            Times.readable(due.sinceMs()),
                            Figures.bytes(DuePass.bytesBelow(replica, ahead.get().offset())),
                            ahead.get().offset(),
                            ahead.get().broker(),
                            Figures.bytes(ahead.get().bytes())),
                    "This broker's cleaner is switched off, has died or is busy with other partitions, or the broker was down. With --config server.properties, logdiff checks the cleaner's settings.",
                    due.setting())
                .at(range.firstDirtyOffset()));
  }

  private Obstacle activeSegment() throws IOException {
    return activeSegment(
        active().baseOffset(),
        active().sizeBytes(),
        DuePass.firstTimestampMs(replica.segments().get(log.segments().size() - 1)),
        config);
  }

  private Optional<Obstacle> stopped(Optional<PassResult> next) throws IOException {
    long bytes = range.dirtyBytes();

    Optional<String> refusal = next.flatMap(PassResult::obstacle);
    if (next.filter(PassResult::isRecordTooLarge).isPresent()) {
      return Optional.of(
          new Obstacle(
              Kind.OVERSIZED_RECORD,
              bytes,
              "The cleaner cannot compact this partition: " + refusal.orElseThrow() + ".",
              "The partition stays uncleanable until that setting is raised and the broker is restarted.",
              config.value(ConfigKey.MAX_DECOMPRESSED_MESSAGE_BYTES)));
    }
    if (refusal.isPresent()) {
      return Optional.of(
          new Obstacle(
              Kind.DAMAGED_BATCH,
              bytes,
              "The cleaner marks the partition as uncleanable if it cannot read "
                  + refusal.get()
                  + ".",
              "Nothing is compacted after such a failure."));
    }
    Optional<DuePass> due = missedPass();
    if (due.isEmpty()) {
      return Optional.empty();
    }
    String missed =
        "Compaction has been due since %s by %s, and has not happened"
            .formatted(Times.readable(due.get().sinceMs()), due.get().setting().readable());
    Optional<UncleanableBatch> batch =
        UncleanableBatch.of(replica, config, SegmentCursor.ofHeaders());
    Obstacle found;
    if (batch.isEmpty()) {
      found =
          new Obstacle(
              Kind.STALLED_CLEANER,
              bytes,
              missed
                  + ": the cleaner has died, is disabled, or has marked the partition as uncleanable.",
              "Nothing is compacted until the broker's cleaner runs again.",
              due.get().setting());
    } else {
      boolean isDamaged = batch.get().isDamaged();
      found =
          new Obstacle(
              isDamaged ? Kind.DAMAGED_BATCH : Kind.OVERSIZED_BATCH,
              bytes,
              missed + "; " + batch.get().observation() + ".",
              isDamaged ? LogDamage.OUTLOOK : "From Kafka 2.0 on the cleaner takes such a batch.",
              due.get().setting());
    }
    return Optional.of(found.at(range.firstDirtyOffset()));
  }

  private Obstacle mapFull(PassResult pass) {
    ConfigValue buffer = config.value(ConfigKey.LOG_CLEANER_DEDUPE_BUFFER_SIZE);
    return new Obstacle(
            Kind.OFFSET_MAP_FULL,
            closedBytesFrom(pass.cleanedTo()) - closedBytesFrom(range.firstUncleanableOffset()),
            "The offset map holds %s by %s, so the next pass ends at offset %d instead of %d."
                .formatted(
                    Figures.count(pass.keysPerPass(), "key"),
                    buffer.readable(),
                    pass.cleanedTo(),
                    range.firstUncleanableOffset()),
            "Another pass follows only if the rest is dirty enough. Each pass rewrites the log from its start up to the offset at which that pass ends.",
            buffer)
        .at(pass.cleanedTo());
  }

  private Obstacle lag() {
    ConfigValue lag = config.value(ConfigKey.MIN_COMPACTION_LAG_MS);
    LogSegment young = log.segments().get(replica.segmentOf(range.stopOffset()));
    long youngMs = ageMs(young);
    boolean isPaused = CompactionPause.isPause(lag.key().kafkaName(), lag.text());
    OptionalLong untilMs =
        isPaused ? OptionalLong.empty() : Ages.reachedAtMs(youngMs, lag.asLong());
    return new Obstacle(
            Kind.COMPACTION_LAG,
            closedBytesFrom(range.stopOffset()),
            isPaused
                ? "Compaction is paused by " + lag.inWords() + "."
                : "Compaction stops at offset %d: that segment has %s%s, which is within %s."
                    .formatted(
                        range.firstUncleanableOffset(),
                        Ages.basis(youngMs, young.largestTimestampMs() >= 0),
                        young.largestTimestampMs() > atMs ? ", in the future" : "",
                        lag.readable()),
            untilMs.isPresent()
                ? "The segment can be compacted from "
                    + Times.readable(untilMs.getAsLong())
                    + " on."
                : "Nothing is compacted until that setting is lowered.",
            lag)
        .at(range.firstUncleanableOffset())
        .until(untilMs);
  }

  private Obstacle dirtyRatio() throws IOException {
    ConfigValue least = config.value(ConfigKey.MIN_CLEANABLE_DIRTY_RATIO);
    double ratio = least.asDouble();
    OptionalLong passMs = nextPassMs();
    String outlook = "No dirty ratio is above 1, so nothing is compacted.";
    if (passMs.isPresent()) {
      outlook = "The next pass comes at " + Times.readable(passMs.getAsLong()) + " at the latest.";
    } else if (ratio < 1) {
      long missingBytes =
          (long) (range.cleanBytes() * ratio / (1 - ratio)) + 1 - range.dirtyBytes();
      outlook =
          "The next pass comes when " + Figures.bytes(missingBytes) + " more can be compacted.";
    }
    return new Obstacle(
            Kind.DIRTY_RATIO,
            range.dirtyBytes(),
            String.format(
                Locale.ROOT,
                "The dirty ratio is %.2f, which is not above %s.",
                Math.floor(range.dirtyRatio() * 100) / 100,
                least.readable()),
            outlook,
            least)
        .at(range.firstDirtyOffset())
        .until(passMs);
  }

  /**
   * The active segment is never compacted.
   *
   * @param firstMs the timestamp of its first batch; negative for none
   */
  public static Obstacle activeSegment(
      long baseOffset, long bytes, long firstMs, ReplicaConfig config) {
    SegmentRoll roll = new SegmentRoll(config);
    return new Obstacle(
            Kind.ACTIVE_SEGMENT,
            bytes,
            "The cleaner does not touch the active segment, which begins at offset "
                + baseOffset
                + ".",
            roll.inWords(firstMs),
            roll.age(),
            roll.size())
        .at(baseOffset);
  }

  private LogSegment active() {
    return log.segments().get(log.segments().size() - 1);
  }

  private long closedBytesFrom(long offset) {
    return log.segments().subList(replica.segmentOf(offset), log.segments().size() - 1).stream()
        .mapToLong(LogSegment::sizeBytes)
        .sum();
  }

  static long ageMs(LogSegment segment) {
    return segment.largestTimestampMs() >= 0
        ? segment.largestTimestampMs()
        : segment.lastModifiedMs();
  }

  /** A timestamp from the future does not show that the log went on for so long. */
  private final class ReadTimes implements SegmentTimes {
    private final long latestMs =
        log.segments().stream()
            .mapToLong(LogSegment::largestTimestampMs)
            .filter(ms -> ms <= atMs)
            .max()
            .orElse(NO_TIMESTAMP);

    @Override
    public long latestMs(int any, int segment) {
      return log.segments().get(segment).largestTimestampMs();
    }

    @Override
    public long latestMs(int any) {
      return latestMs;
    }
  }
}
