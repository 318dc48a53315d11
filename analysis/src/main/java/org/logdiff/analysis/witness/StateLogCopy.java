package org.logdiff.analysis.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.logdiff.analysis.fetched.FetchedReplica;
import org.logdiff.analysis.replica.LeaderEpochs;
import org.logdiff.analysis.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.witness.coverage.StateCoverage;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * One broker's copy of a partition of {@code __transaction_state}: its entries about the producer
 * ids that are asked for, and which offsets it has a readable record at.
 */
final class StateLogCopy implements RecordVisitor {
  /** Ranges of offsets kept: 16 MiB. A log cleaned to more pieces counts as unknown above them. */
  private static final int RANGE_LIMIT = 1 << 20;

  /** Notes about one copy; more say nothing new. */
  private static final int NOTE_LIMIT = 10;

  private final TopicPartition partition;
  private final LogDirectory logDir;
  private final LongPredicate isAskedFor;
  private final Consumer<TransactionLogRecord.State> observer;
  private final int entryLimit;
  private final List<NotExamined> notes;
  private final OffsetRanges readable = OffsetRanges.firstOf(RANGE_LIMIT);
  private PackedEntries.Builder entries = new PackedEntries.Builder();
  private OptionalLong highWatermark = OptionalLong.empty();
  private LogLineage lineage = new LogLineage(LeaderEpochs.NONE, 0);
  private long logEndOffset;
  private long currentAsOfMs = -1;
  private long fetchedFromMs = -1;
  private Optional<StateCoverage.Checkpoint> checkpoint = Optional.empty();
  private int noted;

  /** Up to this offset, only the last entry of each transactional id is kept. */
  private long thinnedUpToOffset = -1;

  /** By each transactional id that has an entry here, the offset of its last record of any kind. */
  private final Map<String, Long> lastOffsets = new HashMap<>();

  /**
   * @param entryLimit how many entries are kept; the older ones make room, as if they were
   *     compacted away
   */
  StateLogCopy(
      TopicPartition partition,
      LogDirectory logDir,
      LongPredicate isAskedFor,
      Consumer<TransactionLogRecord.State> observer,
      int entryLimit,
      List<NotExamined> notes) {
    this.partition = partition;
    this.logDir = logDir;
    this.isAskedFor = isAskedFor;
    this.observer = observer;
    this.entryLimit = entryLimit;
    this.notes = notes;
  }

  /** Reads the copy. What cannot be read is noted and is not among the readable offsets. */
  void read(PartitionDirectory directory, HighWatermarks highWatermarks) {
    try {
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
      note(Shown.path(directory.path()), "cannot be read: " + Shown.message(e));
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
    TransactionLogRecord decoded =
        TransactionLogRecord.decode(
                record.array(),
                record.keyAt(),
                record.keyLength(),
                record.array(),
                record.valueAt(),
                record.valueLength())
            .value()
            .orElse(null);
    if (decoded instanceof TransactionLogRecord.State state) {
      observer.accept(state);
    }
    if (decoded instanceof TransactionLogRecord.State state && concerns(state)) {
      if (entries.size() == entryLimit && !dropOlderEntries()) {
        note(at(batch), "more than " + entryLimit + " entries; this one was skipped");
        return;
      }
      entries.add(entry(batch, record, state));
      lastOffsets.put(state.transactionalId(), record.offset());
    } else if (decoded instanceof TransactionLogRecord.State state) {
      lastOffsets.replace(state.transactionalId(), record.offset());
    } else if (decoded instanceof TransactionLogRecord.Tombstone tombstone) {
      lastOffsets.replace(tombstone.transactionalId(), record.offset());
    } else {
      note(
          at(batch),
          "record at offset "
              + record.offset()
              + (decoded == null
                  ? " is damaged"
                  : " was written by a newer Kafka: " + Shown.foreign(decoded.toString())));
      return;
    }
    readable.add(record.offset(), record.offset());
  }

  /** False if there are too many transactional ids for that to make room. */
  private boolean dropOlderEntries() {
    if (lastOffsets.size() > entryLimit / 4) {
      return false;
    }
    if (thinnedUpToOffset < 0) {
      notes.add(
          new NotExamined(
              null,
              "the older entries of " + Shown.partition(partition),
              "a replica has more than "
                  + entryLimit
                  + ", so the outcomes of older transactions may be unknown",
              false));
    }
    PackedEntries all = entries.build();
    Map<String, Long> lastEntries = new HashMap<>();
    all.forEach(entry -> lastEntries.put(entry.transactionalId(), entry.offset()));
    Set<Long> kept = Set.copyOf(lastEntries.values());
    thinnedUpToOffset = all.offset(all.size() / 2);
    entries = new PackedEntries.Builder();
    IntStream.range(0, all.size())
        .filter(i -> all.offset(i) > thinnedUpToOffset || kept.contains(all.offset(i)))
        .mapToObj(all::get)
        .forEach(entries::add);
    return true;
  }

  private boolean concerns(TransactionLogRecord.State state) {
    return isAskedFor.test(state.producerId()) || isAskedFor.test(state.previousProducerId());
  }

  private CoordinatorEntry entry(
      SegmentCursor batch, RecordCursor record, TransactionLogRecord.State state) {
    return new CoordinatorEntry(
        partition,
        record.offset(),
        batch.partitionLeaderEpoch(),
        record.timestamp(),
        state,
        false,
        List.of(
            new Sighting(logDir.path(), batch.file().path(), batch.position(), batch.length())));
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

  PackedEntries entries() {
    return entries.build();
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
    return thinnedUpToOffset < 0
        ? readable
        : readable.without(OffsetRanges.of(List.of(new OffsetRange(0, thinnedUpToOffset))));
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
