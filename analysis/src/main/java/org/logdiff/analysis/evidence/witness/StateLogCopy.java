package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * One broker's copy of a partition of {@code __transaction_state}: its entries about the producer
 * ids that a pass wants, and which offsets it has a readable record at.
 */
final class StateLogCopy {

  /** Notes about one copy; more say nothing new. */
  private static final int NOTE_LIMIT = 10;

  private final TopicPartition partition;
  private final LogDirectory logDir;
  private final List<TransactionLogRecord.State> patterns;
  private final List<NotExamined> notes;
  private final List<StateStretch> stretches = new ArrayList<>();
  private final Map<Long, List<PackedEntries>> entries = new HashMap<>();
  private OptionalLong highWatermark = OptionalLong.empty();
  private LogLineage lineage = new LogLineage(LeaderEpochs.NONE, 0);
  private long logEndOffset;
  private long currentAsOfMs = -1;
  private long fetchedFromMs = -1;
  private Optional<StateCoverage.Checkpoint> checkpoint = Optional.empty();
  private boolean lacksTail;
  private int noted;

  private Optional<OffsetCheckpoint> stored = Optional.empty();

  /** Null once the copy has failed, and then none of its entries counts. */
  private PartitionDirectory directory;

  StateLogCopy(
      TopicPartition partition,
      LogDirectory logDir,
      List<TransactionLogRecord.State> patterns,
      List<NotExamined> notes) {
    this.partition = partition;
    this.logDir = logDir;
    this.patterns = patterns;
    this.notes = notes;
  }

  /** Reads what must be known before the segments are read. */
  void open(HighWatermarks highWatermarks) {
    try {
      directory = PartitionDirectory.list(logDir.view(), path()).orElse(null);
      if (directory == null) {
        note(Shown.path(path()), RecordWalk.DISAPPEARED);
        return;
      }
      stored = highWatermarks.of(logDir);
      highWatermark = stored.map(all -> all.offset(partition)).orElse(OptionalLong.empty());
      FetchedReplica.in(directory).ifPresent(this::fetched);
    } catch (IOException e) {
      fail(e);
    }
  }

  List<SegmentFiles> segments() {
    return directory == null ? List.of() : directory.segments();
  }

  /** Takes the next stretch, which lies in one of its files. */
  void add(StateStretch stretch, Path file) {
    stretches.add(stretch);
    logEndOffset = Math.max(logEndOffset, stretch.endOffset());
    currentAsOfMs = Math.max(currentAsOfMs, stretch.lastMs());
    stretch
        .rowsByProducer()
        .forEach((id, rows) ->
            entries
                .computeIfAbsent(id, any -> new ArrayList<>(1))
                .add(new PackedEntries(partition, logDir.path(), file, patterns, rows)));
  }

  /** Reads the leader epochs last, so that they cover all batches of a running broker. */
  void finish() {
    if (directory == null) {
      return;
    }
    try {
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
      fail(e);
    }
  }

  private void fetched(FetchedReplica fetched) {
    highWatermark = OptionalLong.of(fetched.highWatermark());
    lacksTail = fetched.lacksTail();
    // Without the tail, neither the time of the fetch nor its high watermarks date the entries.
    stored = stored.filter(any -> !lacksTail);
    fetchedFromMs = fetched.wasInIsr() && !lacksTail ? fetched.readFromMs() : -1;
    currentAsOfMs = fetchedFromMs;
  }

  static LeaderEpochs epochs(PartitionDirectory directory) throws IOException {
    Optional<FetchedReplica> fetched = FetchedReplica.in(directory);
    if (fetched.isPresent()) {
      return LeaderEpochs.of(fetched.get());
    }
    return directory.leaderEpochs().value().map(LeaderEpochs::of).orElse(LeaderEpochs.NONE);
  }

  private Path path() {
    return logDir.path().resolve(partition.toString());
  }

  void fail(IOException why) {
    directory = null;
    note(Shown.path(path()), "cannot be read: " + Shown.message(why));
  }

  void note(String what, String why) {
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

  boolean lacksTail() {
    return lacksTail;
  }

  /** Empty unless its log dir's checkpoint lists the partition. */
  Optional<StateCoverage.Checkpoint> checkpoint() {
    return checkpoint;
  }

  /** For some transactional ids, the offset of the last record of any kind. */
  Map<String, Long> lastOffsetsOf(Set<String> transactionalIds) {
    Map<String, Long> lastOffsets = new HashMap<>();
    stretches.forEach(each -> lastOffsets.putAll(each.lastOffsets()));
    lastOffsets.keySet().retainAll(transactionalIds);
    return lastOffsets;
  }

  /** The offsets at which a record was read, or that belong to a control batch. */
  Stream<OffsetRanges> readable() {
    return stretches.stream().map(StateStretch::readable);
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
