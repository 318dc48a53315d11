package org.logdiff.analysis.diagnosis.compare.scan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.DeletedBatches;
import org.logdiff.analysis.diagnosis.transaction.EventTable;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.privacy.Shown;

/**
 * Segments that cleaners have replaced and brokers not yet deleted. They may still hold a tombstone
 * or an end marker that no log holds any more.
 */
public final class DeletedSegments implements AutoCloseable {
  private final List<Replica> replicas;
  private final EventTable events;
  private final List<NotExamined> notes;
  private final Map<Long, Found> markers = new TreeMap<>();

  /**
   * By suspicious key: a tombstone's offset plus one, its file in {@link #files}, and its batch.
   */
  private final LongTable tombstones;

  private final List<Map.Entry<Replica, Path>> files = new ArrayList<>();

  /**
   * @param events batches of transactions in the logs
   * @param notes takes what cannot be read
   */
  public DeletedSegments(
      List<Replica> replicas, EventTable events, List<NotExamined> notes, PagePool memory) {
    tombstones = new LongTable(memory, 4);
    this.replicas = replicas;
    this.events = events;
    this.notes = notes;
  }

  /** A tombstone or a marker that was found. */
  public record Found(String replica, Path file, long offset, Exhibit exhibit) {

    /** The replica and its file. */
    public String where() {
      return replica + " (" + Shown.fileName(file) + ")";
    }
  }

  /** Takes the intact batches of a deleted segment, one by one. */
  private interface BatchListener {
    void batch(Replica replica, Path file, SegmentCursor batch);
  }

  /**
   * Finds the last tombstone of each suspicious key, but for those of transactions that were not
   * committed, as far as deleted segments and logs have their ends.
   */
  public void findTombstones(Suspects suspects) {
    if (suspects.isEmpty()
        || replicas.stream().allMatch(replica -> replica.deletedLogs().isEmpty())) {
      return;
    }
    tombstones.add(suspects.size());
    Map<Long, NavigableMap<Long, ProducerEvent>> ends = new HashMap<>();
    forEachBatch((replica, file, batch) -> {
      if (batch.isControl() && ProducerEvents.eventOf(batch, 0).kind().isEnd()) {
        ends.computeIfAbsent(batch.producerId(), id -> new TreeMap<>())
            .putIfAbsent(batch.baseOffset(), ProducerEvents.eventOf(batch, 0));
      }
    });
    RecordCursor records = new RecordCursor();
    forEachBatch((replica, file, batch) -> {
      if (files.isEmpty() || !files.get(files.size() - 1).getValue().equals(file)) {
        files.add(Map.entry(replica, file));
      }
      if (!batch.isControl() && records.open(batch.array(), batch.at())) {
        noteTombstones(
            suspects,
            batch,
            records,
            ends.getOrDefault(batch.producerId(), Collections.emptyNavigableMap()));
      }
    });
  }

  private void noteTombstones(
      Suspects suspects,
      SegmentCursor batch,
      RecordCursor records,
      NavigableMap<Long, ProducerEvent> ends) {
    boolean counts = !batch.isTransactional();
    while (records.next()) {
      int key =
          records.hasValue() || !records.hasKey()
              ? -1
              : suspects.numberOf(
                  KeyHash.of(records.array(), records.keyAt(), records.keyLength()));
      if (key >= 0 && records.offset() > tombstoneOffset(key)) {
        counts = counts || isCommitted(ProducerEvents.eventOf(batch, 0), ends);
        if (!counts) {
          return;
        }
        tombstones.set(key, 0, records.offset() + 1);
        tombstones.set(key, 1, files.size() - 1L);
        tombstones.set(key, 2, batch.position());
        tombstones.set(key, 3, batch.length());
      }
    }
  }

  /** The offset that {@link #findTombstones} has found for a suspicious key; -1 for none. */
  public long tombstoneOffset(int key) {
    return tombstones.size() == 0 ? -1 : tombstones.get(key, 0) - 1;
  }

  /** That tombstone, if it lies above an offset. */
  public Optional<Found> tombstone(int key, long above) {
    if (tombstoneOffset(key) <= above) {
      return Optional.empty();
    }
    Map.Entry<Replica, Path> file = files.get(tombstones.getInt(key, 1));
    return Optional.of(
        found(
            file.getKey(),
            file.getValue(),
            tombstones.get(key, 2),
            tombstones.get(key, 3),
            tombstoneOffset(key),
            "the tombstone"));
  }

  /** Whether the producer's next full end marker is a COMMIT, and of an epoch that fits. */
  private boolean isCommitted(ProducerEvent data, NavigableMap<Long, ProducerEvent> deletedEnds) {
    return Stream.concat(
            Stream.ofNullable(deletedEnds.higherEntry(data.lastOffset())).map(Map.Entry::getValue),
            nextEnd(data).stream())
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
    forEachBatch((replica, file, batch) -> {
      offsets.add(new OffsetRange(batch.baseOffset(), batch.lastOffset()));
      if (batch.isControl() && !markers.containsKey(batch.baseOffset())) {
        ProducerEvent event = ProducerEvents.eventOf(batch, 0);
        if (event.kind().isEnd()) {
          ends.add(event);
          markers.put(
              event.firstOffset(),
              found(
                  replica,
                  file,
                  batch.position(),
                  batch.length(),
                  event.firstOffset(),
                  "the marker"));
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
          notes.add(new NotExamined(replica.name(), Shown.fileName(file), Shown.message(e), false));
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
      Replica replica, Path file, long position, long length, long offset, String what) {
    return new Found(
        replica.name(),
        file,
        offset,
        new Exhibit(
            replica.name(),
            file,
            position,
            length,
            offset,
            what + ", in a segment that awaits deletion"));
  }

  @Override
  public void close() {
    tombstones.close();
  }
}
