package org.logdiff.analysis.diagnosis.cleaner;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.transaction.StableOffset;
import org.logdiff.analysis.evidence.replica.ActiveSegmentTime;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.SegmentsAtStart;
import org.logdiff.format.Decoded;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SegmentExtent;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * Reads what a pass asks of a replica. The high watermark is taken to be the log end, as if the
 * broker led alone or had caught up: the one that is stored lags by seconds.
 */
public final class LogStateReader {
  private LogStateReader() {}

  /**
   * Reads the state at a time.
   *
   * @throws IOException if the medium fails
   * @hidden takes a type that is not exported
   */
  public static LogState read(Replica replica, CleanerConfig config, long nowMs)
      throws IOException {
    Map<Long, SegmentFiles> files = new HashMap<>();
    Optional<PartitionDirectory> listing =
        PartitionDirectory.list(replica.view(), replica.directory());
    if (listing.isPresent()) {
      SegmentsAtStart.of(listing.get()).segments().forEach(s -> files.put(s.baseOffset(), s));
    }
    List<LogSegment> segments = new ArrayList<>();
    for (Segment segment : replica.segments()) {
      SegmentFiles of = files.get(segment.baseOffset());
      if (of == null) {
        throw new IOException(
            Shown.path(segment.log().path())
                + ": disappeared while it was being read; the broker is running");
      }
      segments.add(
          segment(replica.view(), segment, of, segments.size() + 1 == replica.segments().size()));
    }
    ProducerStates producers = ProducerStates.of(replica, config.producerIdExpirationMs(), nowMs);
    return new LogState(
        segments,
        replica.logStartOffset(),
        replica.logEndOffset(),
        lastStableOffset(replica, producers.firstOpen().map(ProducerStates.Open::firstOffset)),
        replica.logEndOffset(),
        replica.cleanedTo(),
        producers,
        false);
  }

  /**
   * The log as if its active segment had rolled and a pass were due. A roll writes the largest
   * timestamp to the time index, and trims the indexes. Source: {@code
   * LogSegment.onBecomeInactiveSegment}, Kafka 4.4.0.
   *
   * @throws IOException if the medium fails
   */
  public static LogState supposingPass(LogState log) throws IOException {
    LogSegment active = log.activeSegment();
    long largestTimestampMs = -1;
    SegmentCursor batches = SegmentCursor.ofHeaders();
    active.openAt(batches, -1);
    for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
      if (kind == SpanKind.BATCH) {
        largestTimestampMs = Math.max(largestTimestampMs, batches.maxTimestamp());
      }
    }
    long mostTimeEntries = active.offsetIndexBytes() / OffsetIndex.ENTRY_SIZE_BYTES + 1;
    List<LogSegment> segments = new ArrayList<>(log.segments());
    segments.set(
        segments.size() - 1,
        new LogSegment(
            active.baseOffset(),
            active.log(),
            active.extent(),
            active.index(),
            active.offsetIndexBytes(),
            Math.min(active.timeIndexBytes(), mostTimeEntries * TimeIndex.ENTRY_SIZE_BYTES),
            largestTimestampMs,
            active.lastModifiedMs(),
            active.abortedTransactions()));
    return new LogState(
        segments,
        log.logStartOffset(),
        log.logEndOffset(),
        log.lastStableOffset(),
        log.highWatermark(),
        log.cleanerCheckpoint(),
        log.producers(),
        true);
  }

  private static LogSegment segment(
      EvidenceView view, Segment segment, SegmentFiles files, boolean isActive) throws IOException {
    Optional<LogFile> timeIndex = files.timeIndex();
    Optional<TimeIndexEntry> lastTime =
        timeIndex.isEmpty() ? Optional.empty() : TimeIndex.lastEntry(view, timeIndex.get().path());
    List<AbortedTxn> aborted = List.of();
    if (files.transactionIndex().isPresent()) {
      Decoded<TransactionIndex> decoded =
          TransactionIndex.read(view, files.transactionIndex().get().path());
      aborted = decoded.value().map(TransactionIndex::entries).orElse(List.of());
    }
    return new LogSegment(
        segment.baseOffset(),
        segment.log(),
        segment.extent(),
        segment.index(),
        segment.index().map(OffsetIndexLookup::entryCount).orElse(0)
            * (long) OffsetIndex.ENTRY_SIZE_BYTES,
        timeIndex.map(LogFile::sizeBytes).orElse(0L)
            / TimeIndex.ENTRY_SIZE_BYTES
            * TimeIndex.ENTRY_SIZE_BYTES,
        isActive
            ? ActiveSegmentTime.largestMs(view, segment, timeIndex.map(LogFile::path))
            : lastTime.map(TimeIndexEntry::timestamp).orElse(-1L),
        files.log().entry().lastModifiedMs(),
        aborted);
  }

  /**
   * The state after a pass.
   *
   * @param directory holds the segments that the pass has written, and nothing else
   * @param reopened takes what was opened, to be closed when the state is of no more use
   * @throws IOException if the medium fails
   */
  public static LogState after(
      EvidenceView view, LogState before, PassResult pass, Path directory, List<Closeable> reopened)
      throws IOException {
    Map<Long, SegmentFiles> files = new HashMap<>();
    PartitionDirectory.list(view, directory)
        .ifPresent(d -> d.segments().forEach(s -> files.put(s.baseOffset(), s)));
    List<LogSegment> segments = new ArrayList<>();
    for (PassResult.Group group : pass.groups()) {
      SegmentFiles of = files.get(group.baseOffset());
      ReadOnlyFile log = view.open(of.log().path());
      reopened.add(log);
      OffsetIndexLookup index = OffsetIndexLookup.open(view, of.offsetIndex().orElseThrow().path());
      reopened.add(index);
      segments.add(
          segment(
              view,
              new Segment(view, group.baseOffset(), log, Optional.of(index), SegmentExtent.UNKNOWN),
              of,
              false));
    }
    Set<Long> replaced = new HashSet<>();
    pass.groups().forEach(g -> g.segments().forEach(s -> replaced.add(s.baseOffset())));
    before.segments().stream()
        .filter(segment -> !replaced.contains(segment.baseOffset()))
        .forEach(segments::add);
    return before.with(segments, pass.cleanedTo());
  }

  /** Where a transaction that begins below the log start makes the log unstable: at its start. */
  private static long lastStableOffset(Replica replica, Optional<Long> firstOpen)
      throws IOException {
    if (firstOpen.isEmpty()) {
      return replica.logEndOffset();
    }
    return firstOpen.get() >= replica.logStartOffset()
        ? firstOpen.get()
        : StableOffset.heldFrom(replica, firstOpen.get());
  }
}
