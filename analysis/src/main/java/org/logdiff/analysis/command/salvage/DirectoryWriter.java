package org.logdiff.analysis.command.salvage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.logdiff.analysis.command.export.Hole;
import org.logdiff.analysis.command.export.IntactBatch;
import org.logdiff.analysis.command.export.Piece;
import org.logdiff.analysis.command.export.RestoredMarker;
import org.logdiff.analysis.diagnosis.cleaner.CleanedOutput;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.write.SegmentWriter;
import org.logdiff.analysis.evidence.replica.write.StateFiles;
import org.logdiff.analysis.evidence.replica.write.WrittenBatches;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.snapshot.ProducerEntry;
import org.logdiff.format.snapshot.ProducerSnapshot;

/** Writes a draft as a partition directory, with segments that begin where the old ones did. */
final class DirectoryWriter {

  /** So many producers are kept before those go that a broker would have let expire. */
  private static final int KEPT_PRODUCERS = 100_000;

  private final Draft draft;
  private final Replica replica;
  private final boolean resetsEpochs;
  private final SalvageOutput output;
  private final CleanedOutput files;
  private final long nowMs;
  private final int indexIntervalBytes;
  private final long producerExpirationMs;
  private final RecordCursor records = new RecordCursor();
  private final Map<Long, ProducerEntry> producers = new LinkedHashMap<>(16, 0.75f, true);
  private final NavigableSet<Long> openFirstOffsets = new TreeSet<>();
  private final List<LeaderEpochs.Entry> epochs = new ArrayList<>();

  /** Aborted transactions that began in tiered storage, until their ABORT is reached. */
  private final Deque<AbortedTxn> tieredAborts = new ArrayDeque<>();

  private final boolean isTiered;
  private long startOffset;
  private long snapshotOffset;
  private SegmentWriter segment;
  private long segmentBaseOffset;
  private boolean fitsCheckpoint = true;

  /** Whether the last piece was a batch of the replica's own, so that its range goes on. */
  private boolean isKeeping;

  final OffsetRanges kept = OffsetRanges.firstOf(Integer.MAX_VALUE);
  final Map<String, OffsetRanges> filled = new LinkedHashMap<>();
  final List<Long> repairedMarkers = new ArrayList<>();
  long keptRecords;
  long filledRecords;
  long resetEpochs;
  long endOffset;
  long logBytes;

  /**
   * @param resetsEpochs whether it is for a topic that was created again, whose epochs begin at 0
   * @param nowMs the files' time, by which retention goes where records have no timestamps
   */
  DirectoryWriter(Draft draft, boolean resetsEpochs, SalvageOutput output, long nowMs)
      throws IOException {
    this.draft = draft;
    this.resetsEpochs = resetsEpochs;
    this.output = output;
    files = output.segments();
    this.nowMs = nowMs;
    replica = draft.given.replica();
    isTiered = !resetsEpochs && draft.given.segments().mayContinueInTieredStorage();
    indexIntervalBytes = (int) draft.given.config().longValue(ConfigKey.INDEX_INTERVAL_BYTES);
    producerExpirationMs = draft.given.config().longValue(ConfigKey.PRODUCER_ID_EXPIRATION_MS);
  }

  void write(Optional<KafkaUuid> topicId) throws IOException {
    if (isTiered) {
      draft.given.aborts().begunEarlier().forEach(this::beginTiered);
    }
    startOffset = startOffset();
    roll(startOffset);
    endOffset = segmentBaseOffset;
    Deque<RestoredMarker> markers = new ArrayDeque<>(draft.markers.restored().values());
    Piece.Source log = draft.walk();
    long damagedUpTo = -1;
    for (Piece piece = log.next(); piece != null; piece = log.next()) {
      if (piece instanceof IntactBatch batch) {
        while (!markers.isEmpty() && markers.peek().offset() < batch.firstOffset()) {
          append(markers.poll());
        }
        endDamagedSegment(damagedUpTo, batch);
        count(batch);
        append(batch, draft.epochs.repaired().get(batch.firstOffset()));
      } else {
        isKeeping &= piece.lastOffset() < piece.firstOffset();
        if (((Hole) piece).kind() == Hole.Kind.DAMAGED) {
          damagedUpTo = piece.lastOffset();
        }
      }
    }
    for (RestoredMarker marker : markers) {
      append(marker);
    }
    endLog();
    output.write(LeaderEpochCheckpoint.FILE_NAME, StateFiles.leaderEpochs(leaderEpochs()));
    writeSnapshot(endOffset);
    if (topicId.isPresent()) {
      output.write(PartitionMetadata.FILE_NAME, StateFiles.partitionMetadata(topicId.get()));
    }
  }

  /** Below the first segment if a donor has filled the missing segments before it. */
  private long startOffset() {
    long firstBase = replica.segments().get(0).baseOffset();
    long start = replica.logStartOffset();
    return Math.min(
        firstBase, draft.lost.intersects(start, start) ? draft.lost.last(0) + 1 : start);
  }

  /**
   * A broker writes one for each segment that it rolls, and one at the log end. It cannot upload a
   * segment to tiered storage without the snapshot at that segment's end ({@code
   * RemoteLogManager.RLMCopyTask.copyLogSegment}), and without the last one it takes no transaction
   * for open after a clean shutdown ({@code UnifiedLog.rebuildProducerState}); Kafka 4.4.0.
   */
  private void writeSnapshot(long offset) throws IOException {
    if (offset > snapshotOffset) {
      output.write(
          LogFileName.of(LogFileName.Kind.PRODUCER_SNAPSHOT, offset).toString(),
          ProducerSnapshot.encode(producers.values()));
      snapshotOffset = offset;
    }
  }

  /** Without the entry of its ABORT, consumers would get its records from tiered storage. */
  private void beginTiered(AbortedTxn aborted) {
    long id = aborted.producerId();
    tieredAborts.add(aborted);
    openFirstOffsets.add(aborted.firstOffset());
    producers.put(
        id, new ProducerEntry(id, (short) 0, -1, -1, 0, nowMs, -1, aborted.firstOffset()));
  }

  /** Keeps the entries of those whose ABORT was lost below an offset. */
  private void endTiered(long offset) throws IOException {
    while (!tieredAborts.isEmpty() && tieredAborts.peek().lastOffset() < offset) {
      AbortedTxn aborted = tieredAborts.poll();
      if (openFirstOffsets.remove(aborted.firstOffset())) {
        producers.remove(aborted.producerId());
        segment.append(aborted);
      }
    }
  }

  /**
   * Lost offsets at the end must not be given out again. An empty batch takes up the last of them,
   * since consumers and followers get to the log end only by a batch.
   */
  private void endLog() throws IOException {
    if (endOffset < draft.endOffset) {
      appendMade(WrittenBatches.empty(draft.endOffset - 1));
    }
    long activeBase = replica.segments().get(replica.segments().size() - 1).baseOffset();
    if (activeBase >= endOffset && activeBase > segmentBaseOffset) {
      roll(activeBase);
      endOffset = activeBase;
    }
    endSegment();
  }

  /**
   * A gap between two segments looks like a missing segment, and {@code start} would ask for its
   * files. So an empty batch takes the place of damage at the end of a segment too.
   */
  private void endDamagedSegment(long lastDamagedOffset, IntactBatch next) throws IOException {
    long nextBase = replica.segments().get(replica.segmentOf(next.firstOffset())).baseOffset();
    if (lastDamagedOffset >= endOffset && lastDamagedOffset == nextBase - 1) {
      appendMade(WrittenBatches.empty(lastDamagedOffset));
    }
  }

  boolean isOpen(long producerId) {
    ProducerEntry entry = producers.get(producerId);
    return entry != null && entry.hasOpenTransaction();
  }

  private void count(IntactBatch batch) {
    boolean wasKeeping = isKeeping;
    isKeeping = batch.filledFrom == null && !batch.isRepaired;
    long data = batch.header.isControl() ? 0 : batch.header.recordsCount();
    if (batch.filledFrom != null) {
      filled
          .computeIfAbsent(batch.filledFrom, name -> OffsetRanges.firstOf(Integer.MAX_VALUE))
          .add(batch.firstOffset(), batch.lastOffset());
      filledRecords += data;
    } else if (batch.isRepaired) {
      repairedMarkers.add(batch.firstOffset());
    } else {
      kept.add(wasKeeping ? kept.last(kept.count() - 1) : batch.firstOffset(), batch.lastOffset());
      keptRecords += data;
    }
  }

  private void append(RestoredMarker marker) throws IOException {
    appendMade(
        WrittenBatches.marker(
            marker.offset(),
            marker.producerId(),
            marker.producerEpoch(),
            marker.coordinatorEpoch(),
            marker.timestampMs(),
            marker.isCommit() ? ControlRecord.Type.COMMIT : ControlRecord.Type.ABORT));
  }

  private void appendMade(byte[] bytes) throws IOException {
    IntactBatch batch = IntactBatch.of(bytes, false);
    int before = epochs.isEmpty() ? 0 : epochs.get(epochs.size() - 1).epoch();
    OptionalInt stored = replica.leaderEpochs().epochAt(batch.firstOffset());
    append(batch, fitsCheckpoint ? stored.orElse(before) : before);
  }

  /**
   * @param rightEpoch null if the batch has it
   */
  private void append(IntactBatch batch, Integer rightEpoch) throws IOException {
    RecordBatchHeader header = batch.header;
    endTiered(header.baseOffset());
    long oldBase = replica.segments().get(replica.segmentOf(header.baseOffset())).baseOffset();
    if (oldBase > segmentBaseOffset && oldBase >= endOffset && oldBase <= header.baseOffset()) {
      roll(oldBase);
    }
    if (!segment.fits(header.sizeBytes(), header.lastOffset())) {
      roll(header.baseOffset());
    }
    byte[] array = batch.array;
    int at = batch.at;
    if (!header.isLegacy()) {
      int epoch = rightEpoch == null ? header.partitionLeaderEpoch() : rightEpoch;
      if (resetsEpochs && epoch > 0) {
        epoch = 0;
        resetEpochs++;
      }
      if (epoch != header.partitionLeaderEpoch()) {
        array = Arrays.copyOfRange(array, at, at + header.sizeBytes());
        at = 0;
        ByteBuffer.wrap(array).putInt(RecordBatchHeader.PARTITION_LEADER_EPOCH_POSITION, epoch);
      }
      noteEpoch(epoch, header.baseOffset());
    }
    segment.append(array, at, header.sizeBytes(), header.lastOffset(), header.maxTimestamp());
    endOffset = header.nextOffset();
    logBytes += header.sizeBytes();
    if (header.hasProducerId()) {
      noteProducer(batch);
    }
  }

  private void roll(long baseOffset) throws IOException {
    if (segment != null) {
      endSegment();
    }
    if (segment != null || isTiered) {
      writeSnapshot(baseOffset);
    }
    files.begin(baseOffset);
    segment = new SegmentWriter(files::write, baseOffset, indexIntervalBytes);
    segmentBaseOffset = baseOffset;
  }

  private void endSegment() throws IOException {
    segment.end();
    files.end(nowMs);
  }

  /** As {@code LeaderEpochFileCache.assign}: an epoch drops those that are not below it. */
  private void noteEpoch(int epoch, long offset) {
    if (epoch < 0) {
      return;
    }
    fitsCheckpoint &= replica.leaderEpochs().allows(epoch, offset);
    if (epochs.isEmpty() || epochs.get(epochs.size() - 1).epoch() != epoch) {
      epochs.removeIf(entry -> entry.epoch() >= epoch);
      epochs.add(new LeaderEpochs.Entry(epoch, offset));
    }
  }

  /**
   * The old checkpoint knows epochs whose first batches are compacted away, or in tiered storage.
   * The batches know those of deleted segments, which the broker has trimmed from the checkpoint.
   */
  private List<LeaderEpochs.Entry> leaderEpochs() {
    if (resetsEpochs) {
      return epochs;
    }
    long storedFrom =
        draft.given.segments().readsDeletedRecords()
            ? replica.leaderEpochs().firstStartOffset().orElse(0)
            : 0;
    long storedTo = fitsCheckpoint ? endOffset + 1 : isTiered ? startOffset : 0;
    List<LeaderEpochs.Entry> all = new ArrayList<>();
    epochs.stream().filter(entry -> entry.startOffset() < storedFrom).forEach(all::add);
    replica.leaderEpochs().entries().stream()
        .filter(entry -> entry.startOffset() < storedTo)
        .forEach(all::add);
    if (!fitsCheckpoint) {
      all.addAll(epochs);
    }
    List<LeaderEpochs.Entry> merged = new ArrayList<>();
    for (LeaderEpochs.Entry entry : all) {
      long from = isTiered ? entry.startOffset() : Math.max(startOffset, entry.startOffset());
      if (merged.isEmpty() || merged.get(merged.size() - 1).epoch() < entry.epoch()) {
        merged.removeIf(earlier -> earlier.startOffset() >= from);
        merged.add(new LeaderEpochs.Entry(entry.epoch(), from));
      }
    }
    return merged;
  }

  /** Source: {@code ProducerAppendInfo}, {@code ProducerStateManager.lastStableOffset}, 4.4.0. */
  private void noteProducer(IntactBatch batch) throws IOException {
    RecordBatchHeader header = batch.header;
    long id = header.producerId();
    ProducerEntry old =
        producers.getOrDefault(id, new ProducerEntry(id, (short) -1, -1, -1, 0, -1, -1, -1));
    if (!header.isControl()) {
      long first = old.currentTxnFirstOffset();
      if (first < 0 && header.isTransactional()) {
        first = header.baseOffset();
        openFirstOffsets.add(first);
      }
      producers.put(
          id,
          new ProducerEntry(
              id,
              header.producerEpoch(),
              header.lastSequence(),
              header.lastOffset(),
              header.lastOffsetDelta(),
              header.maxTimestamp(),
              old.coordinatorEpoch(),
              first));
      expireProducers(header.maxTimestamp());
      return;
    }
    Optional<ControlRecord> marker = batch.marker(records);
    if (marker.isEmpty()) {
      return;
    }
    if (openFirstOffsets.remove(old.currentTxnFirstOffset())
        && marker.get().type().abortsTransaction()) {
      segment.append(
          new AbortedTxn(
              TransactionIndex.VERSION,
              id,
              old.currentTxnFirstOffset(),
              header.baseOffset(),
              openFirstOffsets.isEmpty() ? header.nextOffset() : openFirstOffsets.first()));
    }
    boolean isSameEpoch = header.producerEpoch() == old.epoch();
    producers.put(
        id,
        new ProducerEntry(
            id,
            header.producerEpoch(),
            isSameEpoch ? old.lastSequence() : -1,
            isSameEpoch ? old.lastOffset() : -1,
            isSameEpoch ? old.offsetDelta() : 0,
            header.maxTimestamp(),
            marker.get().coordinatorEpoch().orElse(-1),
            -1));
  }

  private void expireProducers(long atMs) {
    Iterator<ProducerEntry> oldestFirst = producers.values().iterator();
    while (producers.size() > KEPT_PRODUCERS && oldestFirst.hasNext()) {
      ProducerEntry entry = oldestFirst.next();
      if (atMs - entry.timestamp() < producerExpirationMs) {
        return;
      }
      if (!entry.hasOpenTransaction()) {
        oldestFirst.remove();
      }
    }
  }
}
