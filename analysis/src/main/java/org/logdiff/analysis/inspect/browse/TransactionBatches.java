package org.logdiff.analysis.inspect.browse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * The batches of one transaction on all replicas of a partition. A replica that has missed a marker
 * joins two transactions, and one that has compacted the data has none. So a marker on any replica
 * ends the transaction, and so do a new producer epoch and a marker that the comparison found lost.
 *
 * @param data from the first to the last offset that any replica has; empty for a lone marker
 * @param markerOffset of the marker, or of its empty control batch; empty if no replica has either
 * @param parts in the order of the replicas
 */
public record TransactionBatches(
    long producerId, Optional<OffsetRange> data, OptionalLong markerOffset, List<Part> parts) {
  /** So many of a transaction's first batches are kept, and its last one. */
  private static final int FIRST_BATCHES = 5;

  public TransactionBatches {
    parts = List.copyOf(parts);
  }

  /**
   * What one replica has of the transaction.
   *
   * @param batches the first data batches and the last one, empty ones included
   * @param records in all data batches
   * @param marker the batch at {@code markerOffset}
   * @param endedBy the first whole marker of the producer after this replica's data, which is a
   *     later transaction's if the replica lacks the right one
   * @param hasDamage whether bytes that could not be read may hide some of this
   */
  public record Part(
      String replica,
      List<RecordBatchHeader> batches,
      long records,
      Optional<LogEntry> marker,
      Optional<LogEntry> endedBy,
      boolean hasDamage) {
    public Part {
      batches = List.copyOf(batches);
    }
  }

  /**
   * Follows a transaction from one of its batches.
   *
   * @param logs by the replicas' names
   * @param batch a data batch or a marker of the transaction, from any replica
   * @param lostMarkers offsets at which a transaction of this producer ended, although no replica
   *     has a marker there
   */
  public static TransactionBatches of(
      Map<String, LogSteps> logs, RecordBatchHeader batch, NavigableSet<Long> lostMarkers) {
    long producerId = batch.producerId();
    if (batch.isControl()) {
      long marker = batch.baseOffset();
      long lost = Objects.requireNonNullElse(lostMarkers.lower(marker), -1L);
      Optional<RecordBatchHeader> before =
          nearest(logs.values(), producerId, lost + 1, marker - 1, true, any -> true);
      return before.filter(TransactionBatches::isData).isPresent()
          ? of(logs, before.get(), lostMarkers)
          : gather(logs, producerId, marker, marker - 1, OptionalLong.of(marker));
    }
    Predicate<RecordBatchHeader> isOther =
        other -> !isData(other) || other.producerEpoch() != batch.producerEpoch();
    long lowest = Objects.requireNonNullElse(lostMarkers.lower(batch.baseOffset()), -1L) + 1;
    long highest =
        Objects.requireNonNullElse(lostMarkers.ceiling(batch.lastOffset()), Long.MAX_VALUE);
    long first =
        nearest(logs.values(), producerId, lowest, batch.baseOffset() - 1, true, isOther)
            .map(before -> before.lastOffset() + 1)
            .orElse(lowest);
    Optional<RecordBatchHeader> after =
        nearest(logs.values(), producerId, batch.lastOffset() + 1, highest, false, isOther);
    return gather(
        logs,
        producerId,
        first,
        after.map(next -> next.baseOffset() - 1).orElse(highest),
        after.filter(RecordBatchHeader::isControl).isPresent()
            ? OptionalLong.of(after.get().baseOffset())
            : OptionalLong.empty());
  }

  /** A transaction that only a producer snapshot still shows. */
  public static TransactionBatches withoutBatches(Map<String, LogSteps> logs, long producerId) {
    return gather(logs, producerId, 0, -1, OptionalLong.empty());
  }

  /** The producer's last batch below an offset on any replica, if that batch is data. */
  public static Optional<RecordBatchHeader> dataBefore(
      Collection<LogSteps> logs, long producerId, long offset) {
    return nearest(logs, producerId, 0, offset - 1, true, any -> true)
        .filter(TransactionBatches::isData);
  }

  private static boolean isData(RecordBatchHeader batch) {
    return batch.isTransactional() && !batch.isControl();
  }

  /** Each further log is read only as far as the nearest batch that was found so far. */
  private static Optional<RecordBatchHeader> nearest(
      Collection<LogSteps> logs,
      long producerId,
      long first,
      long last,
      boolean isBackward,
      Predicate<RecordBatchHeader> isMeant) {
    Optional<RecordBatchHeader> nearest = Optional.empty();
    for (LogSteps log : logs) {
      long from = isBackward && nearest.isPresent() ? nearest.get().lastOffset() + 1 : first;
      long to = !isBackward && nearest.isPresent() ? nearest.get().baseOffset() - 1 : last;
      List<RecordBatchHeader> found = new ArrayList<>();
      if (from <= to) {
        log.batchesOf(
            producerId,
            from,
            to,
            isBackward,
            batch -> !(isMeant.test(batch.header()) && found.add(batch.header())));
      }
      nearest = found.isEmpty() ? nearest : Optional.of(found.get(0));
    }
    return nearest;
  }

  private static TransactionBatches gather(
      Map<String, LogSteps> logs, long producerId, long first, long last, OptionalLong marker) {
    List<Part> parts = new ArrayList<>();
    logs.forEach((name, log) -> parts.add(part(name, log, producerId, first, last, marker)));
    LongSummaryStatistics offsets =
        parts.stream()
            .flatMap(part -> part.batches().stream())
            .flatMapToLong(batch -> LongStream.of(batch.baseOffset(), batch.lastOffset()))
            .summaryStatistics();
    return new TransactionBatches(
        producerId,
        offsets.getCount() == 0
            ? Optional.empty()
            : Optional.of(new OffsetRange(offsets.getMin(), offsets.getMax())),
        marker,
        parts);
  }

  private static Part part(
      String name, LogSteps log, long producerId, long first, long last, OptionalLong marker) {
    List<RecordBatchHeader> batches = new ArrayList<>();
    long[] records = {0};
    if (first <= last) {
      log.batchesOf(
          producerId,
          first,
          last,
          false,
          batch -> {
            if (batches.size() > FIRST_BATCHES) {
              batches.remove(FIRST_BATCHES);
            }
            records[0] += batch.header().recordsCount();
            return batches.add(batch.header());
          });
    }
    Optional<LogEntry> endedBy =
        batches.isEmpty()
            ? Optional.empty()
            : nearest(
                    List.of(log),
                    producerId,
                    batches.get(batches.size() - 1).lastOffset() + 1,
                    Long.MAX_VALUE,
                    false,
                    batch -> batch.isControl() && !batch.isEmpty())
                .flatMap(batch -> log.at(batch.baseOffset()));
    return new Part(
        name,
        batches,
        records[0],
        marker.isEmpty()
            ? Optional.empty()
            : log.at(marker.getAsLong()).filter(entry -> entry.header().isControl()),
        endedBy,
        !log.damageMet().isEmpty() || !log.failures().isEmpty());
  }

  /** The data batches that were kept of all replicas, in the order of their offsets. */
  public List<RecordBatchHeader> batches() {
    return parts.stream()
        .flatMap(part -> part.batches().stream())
        .sorted(Comparator.comparingLong(RecordBatchHeader::baseOffset))
        .toList();
  }
}
