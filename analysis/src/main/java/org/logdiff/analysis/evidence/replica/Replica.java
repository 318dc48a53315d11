package org.logdiff.analysis.evidence.replica;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.snapshot.ProducerEntry;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * One replica of a partition, opened: what one broker holds. All files of its segments are open, so
 * that a broker which deletes one takes nothing away.
 *
 * @param view in which its other files are read
 * @param name the shortest distinct tail of the directory given
 * @param directory the partition's directory
 * @param nodeId empty without meta.properties
 * @param segments by base offset, at least one
 * @param logStartOffset the higher of checkpoint and first base offset; with tiered storage the
 *     local one
 * @param logEndOffset the offset after the last batch
 * @param highWatermark as stored; empty without an entry
 * @param cleanedTo first dirty offset as stored; empty without an entry
 * @param inventory whether what is empty here is empty on the broker too, or unknown
 * @param snapshots producer states by their offset, ascending; only the intact ones
 * @param openBelowLogStart the transactions that are open at the log start, if no snapshot above it
 *     shows them; none if a clean stop has left the log without records, because the broker will
 *     forget them
 * @param abortedTransactions entries of the {@code .txnindex} files, in order
 * @param deletedLogs {@code .log.deleted} files that are still there, and logs that make way for a
 *     {@code .log.swap} at the next start
 * @param lastStop how its broker stopped
 * @param fetched present if this was fetched from a running broker; its files are then not the
 *     broker's
 * @param slim present if this is part of a slim copy; its positions and sizes are then not the
 *     broker's
 */
public record Replica(
    EvidenceView view,
    String name,
    Path directory,
    Optional<Integer> nodeId,
    List<Segment> segments,
    long logStartOffset,
    long logEndOffset,
    OptionalLong highWatermark,
    OptionalLong cleanedTo,
    Inventory inventory,
    LeaderEpochs leaderEpochs,
    List<SnapshotAt> snapshots,
    List<ProducerEntry> openBelowLogStart,
    List<AbortedIn> abortedTransactions,
    List<Path> deletedLogs,
    LastStop lastStop,
    Optional<FetchedReplica> fetched,
    Optional<SlimCopy> slim)
    implements Closeable {
  public Replica {
    segments = List.copyOf(segments);
    snapshots = List.copyOf(snapshots);
    abortedTransactions = List.copyOf(abortedTransactions);
    deletedLogs = List.copyOf(deletedLogs);
  }

  /** A producer state and the log end offset that it belongs to. */
  public record SnapshotAt(
      long offset, Path file, ProducerSnapshot state, ByProducer<ProducerEntry> entries) {
    SnapshotAt(long offset, Path file, ProducerSnapshot state) {
      this(
          offset,
          file,
          state,
          new ByProducer<>(state.producerEntries(), ProducerEntry::producerId));
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof SnapshotAt that && file.equals(that.file);
    }

    @Override
    public int hashCode() {
      return file.hashCode();
    }
  }

  /** An entry of a transaction index, and the file it is in. */
  public record AbortedIn(Path file, int position, AbortedTxn entry) {
    /** The entries of one file, each with its position in bytes. */
    public static List<AbortedIn> allOf(Path file, TransactionIndex index) {
      List<AbortedIn> all = new ArrayList<>();
      int position = 0;
      int skipped = 0;
      for (AbortedTxn entry : index.entries()) {
        while (skipped < index.unrecognised().size()
            && index.unrecognised().get(skipped).position() == position) {
          skipped++;
          position += TransactionIndex.ENTRY_SIZE_BYTES;
        }
        all.add(new AbortedIn(file, position, entry));
        position += TransactionIndex.ENTRY_SIZE_BYTES;
      }
      return all;
    }
  }

  /** The entries of its transaction indexes alone. */
  public List<AbortedTxn> abortedEntries() {
    return abortedTransactions.stream().map(AbortedIn::entry).toList();
  }

  /**
   * As its running broker has it. The transactions that only a snapshot at the log start shows are
   * open until the broker starts again, and deletes that snapshot.
   */
  public Replica untilNextStart() {
    if (snapshotAtStart().isPresent() || lastStop.isKnownClean() || !openBelowLogStart.isEmpty()) {
      return this;
    }
    List<ProducerEntry> open =
        snapshots.stream()
            .filter(snapshot -> snapshot.offset() == logStartOffset)
            .flatMap(snapshot -> snapshot.state().producerEntries().stream())
            .filter(ProducerEntry::hasOpenTransaction)
            .toList();
    return changed(copy -> copy.openBelowLogStart = open);
  }

  public Replica with(Inventory other) {
    return changed(copy -> copy.inventory = other);
  }

  /** The same replica, read from other segments or from another offset. */
  public Replica with(List<Segment> otherSegments, long otherLogStartOffset) {
    return changed(copy -> {
      copy.segments = otherSegments;
      copy.logStartOffset = otherLogStartOffset;
    });
  }

  /** Where the log starts if remote storage has offsets below the local start. */
  public OptionalLong remoteStartOffset() {
    return inventory.has(EvidenceKind.REMOTE_SEGMENTS)
        ? leaderEpochs.firstStartOffset()
        : OptionalLong.empty();
  }

  /** Whether its broker was running when these files were copied. */
  public BrokerCopy copy() {
    return lastStop.copy();
  }

  /** Whether an offset lies within the log. */
  public boolean covers(long offset) {
    return logStartOffset <= offset && offset < logEndOffset;
  }

  /** A lower bound of the high watermark: neither the cleaner nor retention passes that. */
  public long committedBelow() {
    return Math.max(logStartOffset, Math.max(highWatermark.orElse(0), cleanedTo.orElse(0)));
  }

  /**
   * The same for the records in these files. A cleaner's checkpoint that was copied later can be
   * about other records, which the replica has fetched after a truncation.
   */
  public long copiedRecordsCommittedBelow() {
    return Copying.mayExplainCleanerOffset(this)
        ? Math.max(logStartOffset, highWatermark.orElse(0))
        : committedBelow();
  }

  public long sizeBytes() {
    return segments.stream().mapToLong(Segment::sizeBytes).sum();
  }

  /** As on its broker, also if this is a slim copy. */
  public long originalBytes() {
    return segments.stream().mapToLong(Segment::originalBytes).sum();
  }

  /** A position in one of its logs, as on its broker. */
  public long originalPosition(Path log, long position) {
    return slim.flatMap(copy -> copy.originalPosition(log, position)).orElse(position);
  }

  /** The length of a stretch of one of its logs, as on its broker. */
  public long originalLength(Path log, long position, long length) {
    return slim.map(copy -> copy.originalLength(log, position, length)).orElse(length);
  }

  /** The length of the span that a cursor in one of its logs stands on, as on its broker. */
  public long originalLength(SegmentCursor span) {
    return slim.isEmpty()
        ? span.length()
        : originalLength(span.file().path(), span.position(), span.length());
  }

  /** The number of the segment in which an offset belongs: the last whose base is not above it. */
  public int segmentOf(long offset) {
    int low = 0;
    int high = segments.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (segments.get(middle).baseOffset() <= offset) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** The offsets between a closed segment's last batch and the next segment. */
  public Optional<OffsetRange> gapAfter(int segment) throws IOException {
    if (segment + 1 == segments.size()) {
      return Optional.empty();
    }
    long first = Math.max(logStartOffset, LogEnd.of(segments.get(segment)));
    long last = segments.get(segment + 1).baseOffset() - 1;
    return first <= last ? Optional.of(new OffsetRange(first, last)) : Optional.empty();
  }

  public List<OffsetRange> gapsBetweenSegments() throws IOException {
    List<OffsetRange> gaps = new ArrayList<>();
    for (int segment = 0; segment < segments.size(); segment++) {
      gapAfter(segment).ifPresent(gaps::add);
    }
    return gaps;
  }

  /** Whether one of its broker's segments is known to begin at an offset. */
  public boolean isSegmentBase(long offset) {
    return inventory.has(EvidenceKind.SEGMENT_BORDERS)
        && segments.get(segmentOf(offset)).baseOffset() == offset;
  }

  @Override
  public void close() throws IOException {
    for (Segment segment : segments) {
      segment.close();
    }
  }

  /**
   * The one that a broker loads: the newest above the log start and up to the log end. Source:
   * {@code ProducerStateManager.truncateAndReload}, Kafka 4.4.0.
   */
  public Optional<SnapshotAt> snapshotAtStart() {
    return snapshots.stream()
        .filter(
            snapshot -> snapshot.offset() > logStartOffset() && snapshot.offset() <= logEndOffset())
        .reduce((older, newer) -> newer);
  }

  private Replica changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.build();
  }

  /** The components that a copy can replace. It takes the others from this record. */
  private final class Copy {
    List<Segment> segments = Replica.this.segments;
    long logStartOffset = Replica.this.logStartOffset;
    Inventory inventory = Replica.this.inventory;
    List<ProducerEntry> openBelowLogStart = Replica.this.openBelowLogStart;

    Replica build() {
      return new Replica(
          view,
          name,
          directory,
          nodeId,
          segments,
          logStartOffset,
          logEndOffset,
          highWatermark,
          cleanedTo,
          inventory,
          leaderEpochs,
          snapshots,
          openBelowLogStart,
          abortedTransactions,
          deletedLogs,
          lastStop,
          fetched,
          slim);
    }
  }
}
