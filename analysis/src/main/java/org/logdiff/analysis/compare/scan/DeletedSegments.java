package org.logdiff.analysis.compare.scan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.replica.LeaderEpochs;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.DeletedBatches;
import org.logdiff.analysis.transaction.EventTable;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.ProducerEvents;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;

/**
 * Segments that cleaners have replaced and brokers not yet deleted. They may still hold a tombstone
 * or an end marker that no log holds any more.
 */
public final class DeletedSegments {
  private final List<Replica> replicas;
  private final EventTable events;
  private final List<NotExamined> notes;
  private final Map<Long, Found> markers = new TreeMap<>();

  /**
   * @param events batches of transactions in the logs
   * @param notes takes what cannot be read
   */
  public DeletedSegments(List<Replica> replicas, EventTable events, List<NotExamined> notes) {
    this.replicas = replicas;
    this.events = events;
    this.notes = notes;
  }

  /** A tombstone or a marker that was found. */
  public record Found(String replica, Path file, long offset, Exhibit exhibit) {

    /** The replica and its file. */
    public String where() {
      return replica + " (" + file.getFileName() + ")";
    }
  }

  /** Takes the intact batches of a deleted segment, one by one. */
  private interface BatchListener {
    void batch(Replica replica, Path file, SegmentCursor batch);
  }

  /**
   * The last tombstone of a key above an offset in any deleted segment, but for those of
   * transactions that were not committed, as far as deleted segments and logs have their ends.
   */
  public Optional<Found> tombstone(Bytes key, long above) {
    byte[] wanted = key.toArray();
    RecordCursor records = new RecordCursor();
    Map<Found, ProducerEvent> found = new LinkedHashMap<>();
    List<ProducerEvent> ends = new ArrayList<>();
    forEachBatch(
        (replica, file, batch) -> {
          if (batch.isControl()) {
            ends.add(ProducerEvents.eventOf(batch, 0));
          }
          if (batch.isControl()
              || batch.lastOffset() <= above
              || !records.open(batch.array(), batch.at())) {
            return;
          }
          while (records.next()) {
            if (records.offset() > above && !records.hasValue() && isKey(records, wanted)) {
              found.put(
                  found(replica, file, batch, records.offset(), "the tombstone"),
                  batch.isTransactional() ? ProducerEvents.eventOf(batch, 0) : null);
            }
          }
        });
    return found.entrySet().stream()
        .filter(entry -> entry.getValue() == null || isCommitted(entry.getValue(), ends))
        .map(Map.Entry::getKey)
        .max(Comparator.comparingLong(Found::offset));
  }

  /** Whether the producer's next full end marker is a COMMIT, and of an epoch that fits. */
  private boolean isCommitted(ProducerEvent data, List<ProducerEvent> deletedEnds) {
    return Stream.concat(
            deletedEnds.stream().filter(end -> endsLater(end, data)), nextEnd(data).stream())
        .min(Comparator.comparingLong(ProducerEvent::firstOffset))
        .filter(end -> end.kind() == ProducerEvent.Kind.COMMIT)
        .filter(end -> end.producerEpoch() - data.producerEpoch() <= 1)
        .isPresent();
  }

  /** In the logs. */
  private Optional<ProducerEvent> nextEnd(ProducerEvent data) {
    int first = ProducerEvents.firstAbove(events, data.lastOffset());
    return events.subList(first, events.size()).stream()
        .filter(event -> endsLater(event, data))
        .findFirst();
  }

  private static boolean endsLater(ProducerEvent event, ProducerEvent data) {
    return event.kind().isEnd()
        && event.producerId() == data.producerId()
        && event.firstOffset() > data.lastOffset();
  }

  /** All that deleted segments tell of transactions' ends and of what was where. */
  public DeletedBatches batches() {
    List<ProducerEvent> ends = new ArrayList<>();
    List<OffsetRange> offsets = new ArrayList<>();
    forEachBatch(
        (replica, file, batch) -> {
          offsets.add(new OffsetRange(batch.baseOffset(), batch.lastOffset()));
          if (batch.isControl() && !markers.containsKey(batch.baseOffset())) {
            ProducerEvent event = ProducerEvents.eventOf(batch, 0);
            if (event.kind().isEnd()) {
              ends.add(event);
              markers.put(
                  event.firstOffset(),
                  found(replica, file, batch, event.firstOffset(), "the marker"));
            }
          }
        });
    return new DeletedBatches(ends, OffsetRanges.of(offsets));
  }

  /** The end marker at an offset, if {@link #batches} has met one there. */
  public Optional<Found> marker(long offset) {
    return Optional.ofNullable(markers.get(offset));
  }

  private void forEachBatch(BatchListener listener) {
    for (Replica replica : replicas) {
      for (Path file : replica.deletedLogs()) {
        try (ReadOnlyFile log = replica.view().open(file)) {
          SegmentCursor spans = new SegmentCursor();
          spans.openUnnamed(log);
          while (spans.next() != null) {
            if (spans.kind() == SpanKind.BATCH && isOfLineage(replica, spans)) {
              listener.batch(replica, file, spans);
            }
          }
        } catch (IOException e) {
          notes.add(
              new NotExamined(
                  replica.name(), file.getFileName().toString(), e.getMessage(), false));
        }
      }
    }
  }

  /** Not so of a tail that was cut off: its segments await deletion too. */
  private static boolean isOfLineage(Replica replica, SegmentCursor batch) {
    LeaderEpochs epochs = replica.leaderEpochs();
    return epochs.entries().isEmpty()
        || batch.partitionLeaderEpoch() < 0
        || (batch.baseOffset() < replica.logEndOffset()
            && epochs.allows(batch.partitionLeaderEpoch(), batch.baseOffset()));
  }

  private static Found found(
      Replica replica, Path file, SegmentCursor batch, long offset, String what) {
    return new Found(
        replica.name(),
        file,
        offset,
        new Exhibit(
            replica.name(),
            file,
            batch.position(),
            batch.length(),
            offset,
            what + ", in a segment that awaits deletion"));
  }

  private static boolean isKey(RecordCursor record, byte[] key) {
    return record.hasKey()
        && Arrays.equals(
            record.array(),
            record.keyAt(),
            record.keyAt() + record.keyLength(),
            key,
            0,
            key.length);
  }
}
