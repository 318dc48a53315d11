package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Says what the coming passes do to a few records, by the tables that a whole pass uses ({@link
 * BatchCase}, {@link RecordCase}). It builds no offset map, so its memory does not grow with the
 * log.
 */
final class RecordForecasts implements Forecasts {
  private final LogState log;
  private final LogState rolled;
  private final CleanerConfig config;
  private final long nowMs;

  /** The range of a pass after the active segment has rolled and every lag has passed. */
  private final CleaningRange reach;

  /**
   * @throws IOException if the medium fails
   */
  RecordForecasts(LogState log, CleanerConfig config, long nowMs) throws IOException {
    this.log = log;
    this.config = config;
    this.nowMs = nowMs;
    rolled = log.isPassSupposed() ? log : LogStateReader.supposingPass(log);
    reach = CleaningRange.of(rolled, CleanerConfig.DEFAULTS, nowMs);
  }

  @Override
  public Map<Long, Forecast> of(SortedSet<Long> offsets, LongConsumer bytesRead)
      throws IOException {
    Map<Long, Forecast> forecasts = new HashMap<>();
    List<FollowedRecord> records = new ArrayList<>();
    SegmentCursor batches = new SegmentCursor();
    for (long offset : offsets) {
      if (offset < log.logStartOffset() || offset >= log.logEndOffset()) {
        Fate outside = offset < log.logStartOffset() ? Fate.BELOW_LOG_START : Fate.BEYOND_LOG_END;
        forecasts.put(offset, new Forecast(RecordType.UNKNOWN, null, OffsetRuling.of(outside)));
        continue;
      }
      Optional<FollowedRecord> record = FollowedRecord.at(log, offset, batches);
      if (record.isPresent()) {
        records.add(record.get());
      } else {
        forecasts.put(offset, absent(OffsetPlace.of(log, offset)));
      }
    }
    if (config.compacted()) {
      FollowedTransactions.read(log, records, bytesRead);
      findSuccessors(records, bytesRead);
    }
    for (FollowedRecord record : records) {
      forecasts.put(
          record.offset, new Forecast(record.type, producerOf(record.batch), ruling(record)));
    }
    return forecasts;
  }

  @Override
  public boolean isBlocked() {
    return reach.stop() == CleaningRange.Stop.LAST_STABLE_OFFSET && !reach.choice().isPass();
  }

  private static Forecast absent(OffsetPlace place) {
    Fate fate =
        place.content() != OffsetPlace.Content.NOTHING
            ? Fate.UNKNOWN
            : place.batch().filter(RecordBatchHeader::isControl).isPresent()
                ? Fate.MARKER_EMPTIED
                : Fate.ABSENT;
    return new Forecast(
        RecordType.UNKNOWN,
        place.batch().map(RecordForecasts::producerOf).orElse(null),
        OffsetRuling.of(fate));
  }

  private static Long producerOf(RecordBatchHeader batch) {
    return batch.isTransactional() ? batch.producerId() : null;
  }

  private void findSuccessors(List<FollowedRecord> records, LongConsumer bytesRead)
      throws IOException {
    Map<Bytes, List<FollowedRecord>> byKey =
        records.stream()
            .filter(record -> record.key.isPresent() && !record.isAborted)
            .collect(Collectors.groupingBy(record -> record.key.orElseThrow()));
    if (byKey.isEmpty()) {
      return;
    }
    Consumer<RecordCursor> visitor =
        later -> {
          for (FollowedRecord record : byKey.getOrDefault(later.key().orElseThrow(), List.of())) {
            if (record.successorOffset == null && later.offset() > record.offset) {
              record.successorOffset = later.offset();
            }
          }
        };
    try {
      KeyMap.visit(
          log,
          reach.firstDirtyOffset(),
          log.logEndOffset(),
          new RecordLimit(config.maxDecompressedMessageBytes()),
          visitor,
          bytesRead);
    } catch (UncleanableLog e) {
      records.forEach(record -> record.isUncertain = true); // a broker's pass fails there too
    }
  }

  private OffsetRuling ruling(FollowedRecord record) {
    if (!config.compacted() || record.isUncertain) {
      return OffsetRuling.of(record.isUncertain ? Fate.UNKNOWN : Fate.KEPT_WITHOUT_COMPACTION);
    }
    OffsetRuling byAnyRule = ruling(record, fate(record, record.successorOffset != null));
    boolean isImminent =
        byAnyRule.fate() == Fate.WILL_BE_REPLACED
            && !byAnyRule.waitsForRoll()
            && byAnyRule.notBeforeMs() == null;
    if (record.type != RecordType.TOMBSTONE || record.successorOffset == null || isImminent) {
      return byAnyRule;
    }
    // A tombstone can expire while the cleaner cannot reach the later record of its key.
    OffsetRuling byExpiry = ruling(record, fate(record, false));
    return byAnyRule.fate() == Fate.KEPT_BY_OPEN_TRANSACTION
        ? byExpiry
        : new OffsetRuling(
            Fate.WILL_EXPIRE_OR_BE_REPLACED,
            record.successorOffset,
            record.markerOffset,
            null,
            byExpiry.waitsForRoll());
  }

  private OffsetRuling ruling(FollowedRecord record, Fate fate) {

    boolean isInOpenTransaction =
        record.batch.isTransactional()
            && !record.batch.isControl()
            && record.markerOffset == null
            && record.offset >= log.lastStableOffset();
    if (!isInOpenTransaction
        && (fate == Fate.KEPT_AS_LATEST
            || fate == Fate.KEPT_AS_CONTROL
            || fate == Fate.KEPT_WITH_DATA)) {
      return new OffsetRuling(fate, null, record.markerOffset, null, false);
    }
    Long successor = fate == Fate.WILL_BE_REPLACED ? record.successorOffset : null;
    long mustReach = successor == null ? record.offset : successor;
    if (isInOpenTransaction
        || mustReach >= reach.firstUncleanableOffset()
        || !reach.choice().isPass()) {
      return new OffsetRuling(
          Fate.KEPT_BY_OPEN_TRANSACTION, log.lastStableOffset(), null, null, false);
    }
    return new OffsetRuling(
        fate,
        successor,
        record.markerOffset,
        notBeforeMs(record, fate, mustReach),
        mustReach >= log.activeBaseOffset());
  }

  private Fate fate(FollowedRecord record, boolean isReplaced) {
    Horizon horizon = Horizon.of(record.batch.deleteHorizonMs(), nowMs);
    BatchCase row =
        record.batch.isControl()
            ? BatchCase.ofControl(
                record.type.isMarker() ? BatchCase.ControlKind.END : BatchCase.ControlKind.OTHER,
                record.isTransactionMet,
                horizon)
            : BatchCase.ofData(record.isAborted);
    return switch (row) {
      case A -> Fate.WILL_GO_AS_ABORTED;
      case B -> fateOfData(record, isReplaced, horizon);
      case C, D -> Fate.KEPT_AS_CONTROL;
      case E -> Fate.KEPT_WITH_DATA;
      case F -> Fate.WILL_GET_HORIZON;
      case G, H -> Fate.WILL_EXPIRE;
    };
  }

  private static Fate fateOfData(FollowedRecord record, boolean isReplaced, Horizon horizon) {
    RecordCase row =
        RecordCase.of(
            false,
            record.key.isPresent(),
            isReplaced,
            record.type == RecordType.VALUE,
            RecordCase.TombstoneRule.of(record.batch.isLegacy(), true, horizon));
    return switch (row) {
      case NO_KEY -> Fate.WILL_GO_WITHOUT_KEY;
      case SUPERSEDED -> Fate.WILL_BE_REPLACED;
      case LATEST_VALUE -> Fate.KEPT_AS_LATEST;
      case NEW_TOMBSTONE -> Fate.WILL_GET_HORIZON;
      case WAITING_TOMBSTONE, EXPIRED_TOMBSTONE -> Fate.WILL_EXPIRE;
      case YOUNG_LEGACY_TOMBSTONE, OLD_LEGACY_TOMBSTONE -> Fate.WILL_EXPIRE_WITH_SEGMENT;
      case DISCARDED, CONTROL, BEYOND_MAP -> throw new IllegalStateException(row.toString());
    };
  }

  private Long notBeforeMs(FollowedRecord record, Fate fate, long mustReach) {
    long lagEndMs =
        config.minCompactionLagMs() <= 0
            ? Long.MIN_VALUE
            : rolled.segments(reach.firstDirtyOffset(), mustReach + 1).stream()
                .mapToLong(segment -> after(segment.ageTimestampMs(), config.minCompactionLagMs()))
                .max()
                .orElse(Long.MIN_VALUE);
    if (fate == Fate.WILL_EXPIRE) {
      return Math.max(lagEndMs, record.batch.deleteHorizonMs().orElseThrow());
    }
    if (fate == Fate.WILL_GET_HORIZON && (log.isPassSupposed() || lagEndMs > nowMs)) {
      return after(Math.max(lagEndMs, nowMs), config.deleteRetentionMs());
    }
    return lagEndMs > nowMs ? lagEndMs : null;
  }

  private static long after(long timeMs, long durationMs) {
    return timeMs > Long.MAX_VALUE - durationMs ? Long.MAX_VALUE : timeMs + durationMs;
  }
}
