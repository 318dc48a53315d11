package org.logdiff.analysis.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.logdiff.analysis.fetched.FetchedReplica;
import org.logdiff.analysis.replica.LeaderEpochs;
import org.logdiff.analysis.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.witness.coverage.StateCoverage;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.pattern.StatePatterns;
import org.logdiff.format.privacy.Shown;

/**
 * One broker's copy of a partition of {@code __transaction_state}: its entries about the producer
 * ids that a pass wants, and which offsets it has a readable record at.
 */
final class StateLogCopy implements RecordVisitor {

  /** Notes about one copy; more say nothing new. */
  private static final int NOTE_LIMIT = 10;

  private final TopicPartition partition;
  private final LogDirectory logDir;
  private final StatePass pass;
  private final List<NotExamined> notes;
  private final OffsetRanges readable = OffsetRanges.firstOf(Integer.MAX_VALUE);
  private final Map<Long, List<PackedEntries>> entries = new HashMap<>();
  private OptionalLong highWatermark = OptionalLong.empty();
  private LogLineage lineage = new LogLineage(LeaderEpochs.NONE, 0);
  private long logEndOffset;
  private long currentAsOfMs = -1;
  private long fetchedFromMs = -1;
  private Optional<StateCoverage.Checkpoint> checkpoint = Optional.empty();
  private int noted;

  /** By each transactional id that has an entry here, the offset of its last record of any kind. */
  private final Map<String, Long> lastOffsets = new HashMap<>();

  StateLogCopy(
      TopicPartition partition, LogDirectory logDir, StatePass pass, List<NotExamined> notes) {
    this.partition = partition;
    this.logDir = logDir;
    this.pass = pass;
    this.notes = notes;
  }

  /** Reads the copy. What cannot be read is noted and is not among the readable offsets. */
  void read(HighWatermarks highWatermarks) {
    Path path = logDir.path().resolve(partition.toString());
    try {
      PartitionDirectory directory = PartitionDirectory.list(logDir.view(), path).orElse(null);
      if (directory == null) {
        note(Shown.path(path), "disappeared while the log was being read");
        return;
      }
      Optional<OffsetCheckpoint> stored = highWatermarks.of(logDir);
      highWatermark = stored.map(all -> all.offset(partition)).orElse(OptionalLong.empty());
      FetchedReplica.in(directory).ifPresent(this::fetched);
      new RecordWalk(directory.view(), this).walk(directory.segments());
      LeaderEpochs epochs = epochs(directory);
      lineage = new LogLineage(epochs, logEndOffset);
      if (stored.isPresent() && highWatermark.isPresent()) {
        OptionalInt nodeId = logDir.nodeId();
        checkpoint =
            Optional.of(
                new StateCoverage.Checkpoint(
                    nodeId.orElse(-1), epochs.latest().orElse(-1), stored.get()));
      }
    } catch (IOException e) {
      note(Shown.path(path), "cannot be read: " + Shown.message(e));
    }
  }

  private void fetched(FetchedReplica fetched) {
    highWatermark = OptionalLong.of(fetched.highWatermark());
    fetchedFromMs = fetched.wasInIsr() ? fetched.readFromMs() : -1;
    currentAsOfMs = fetchedFromMs;
  }

  static LeaderEpochs epochs(PartitionDirectory directory) throws IOException {
    Optional<FetchedReplica> fetched = FetchedReplica.in(directory);
    if (fetched.isPresent()) {
      return LeaderEpochs.of(fetched.get());
    }
    return directory.leaderEpochs().value().map(LeaderEpochs::of).orElse(LeaderEpochs.NONE);
  }

  @Override
  public void batch(SegmentCursor batch) {
    logEndOffset = Math.max(logEndOffset, batch.nextOffset());
    currentAsOfMs = Math.max(currentAsOfMs, batch.maxTimestamp());
    if (batch.isControl()) {
      readable.add(batch.baseOffset(), batch.lastOffset());
    }
  }

  @Override
  public void record(SegmentCursor batch, RecordCursor record) {
    if (pass.read(batch, record, this) || readTombstone(batch, record)) {
      readable.add(record.offset(), record.offset());
    }
  }

  /** False, with a note, for any other record. */
  private boolean readTombstone(SegmentCursor batch, RecordCursor record) {
    TransactionLogRecord decoded = StatePatterns.decodeWhole(record).orElse(null);
    if (decoded instanceof TransactionLogRecord.Tombstone tombstone) {
      noteRecordOf(tombstone.transactionalId(), record.offset(), false);
      return true;
    }
    note(
        at(batch),
        "record at offset "
            + record.offset()
            + (decoded == null
                ? " is damaged"
                : " was written by a newer Kafka: " + Shown.foreign(decoded.toString())));
    return false;
  }

  /** A record that is not kept still replaces the kept entries of its transactional id. */
  void noteRecordOf(String transactionalId, long offset, boolean isKept) {
    if (isKept || lastOffsets.containsKey(transactionalId)) {
      lastOffsets.put(transactionalId, offset);
    }
  }

  /** Where a producer id's entries of the current segment are kept. */
  PackedEntries entriesFor(long producerId, Path file) {
    List<PackedEntries> segments = entries.computeIfAbsent(producerId, any -> new ArrayList<>(1));
    if (segments.isEmpty() || !Objects.equals(segments.get(segments.size() - 1).file(), file)) {
      segments.add(new PackedEntries(partition, logDir.path(), file, pass.patterns()));
    }
    return segments.get(segments.size() - 1);
  }

  @Override
  public boolean trouble(Path file, long position, String why) {
    note(Shown.path(file) + " at byte " + position, why);
    return true;
  }

  private static String at(SegmentCursor batch) {
    return Shown.path(batch.file().path()) + " at byte " + batch.position();
  }

  private void note(String what, String why) {
    if (noted++ < NOTE_LIMIT) {
      notes.add(new NotExamined(null, what, why, false));
    }
  }

  /** By producer id. */
  Map<Long, List<PackedEntries>> entries() {
    return entries;
  }

  /** Whether every byte of the copy was understood. */
  boolean isIntact() {
    return noted == 0;
  }

  /** Up to when the copy has all that the coordinator wrote; -1 if that is not known. */
  long currentAsOfMs() {
    return isIntact() ? currentAsOfMs : -1;
  }

  /** When its fetch from an in-sync replica began; -1 if it was not fetched so. */
  long fetchedFromMs() {
    return isIntact() ? fetchedFromMs : -1;
  }

  /** Empty unless its log dir's checkpoint lists the partition. */
  Optional<StateCoverage.Checkpoint> checkpoint() {
    return checkpoint;
  }

  Map<String, Long> lastOffsets() {
    return lastOffsets;
  }

  /** The offsets at which a record was read, or that belong to a control batch. */
  OffsetRanges readable() {
    return readable;
  }

  LogLineage lineage() {
    return lineage;
  }

  OptionalLong highWatermark() {
    return highWatermark;
  }

  Path logDir() {
    return logDir.path();
  }
}
