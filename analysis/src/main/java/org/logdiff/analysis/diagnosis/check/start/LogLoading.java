package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.index.UnrecognisedTxnIndexEntry;
import org.logdiff.format.layout.LogFileName;

/**
 * Replays how a broker loads the segments of one partition directory. Source: {@code LogLoader},
 * Kafka 4.4.0.
 */
final class LogLoading {
  /**
   * What the log dir and the configuration say.
   *
   * @param isKnownIntact whether the caller has read all batches and found no damage, so that
   *     recovery need not read them again
   */
  record Given(
      boolean wasClean,
      long recoveryPoint,
      long logStartOffset,
      long indexIntervalBytes,
      boolean isKnownIntact,
      CleanerProfile version) {}

  private final EvidenceView view;
  private final Given given;
  private final BrokerFiles files;
  private final BrokerSnapshots snapshots;
  private final NavigableMap<Long, BrokerSegment> segments = new TreeMap<>();
  private final List<BrokerSegment> found = new ArrayList<>();
  private final List<Hazard> hazards;
  private long logEndOffset;

  /**
   * @param hazards takes what is lost, also before a failure
   */
  LogLoading(
      EvidenceView view,
      Path directory,
      List<DirectoryEntry> entries,
      Given given,
      List<Hazard> hazards)
      throws IOException, LoadFailure {
    this.view = view;
    this.given = given;
    this.hazards = hazards;
    BrokerTexts.readLeaderEpochs(view, directory.resolve(LeaderEpochCheckpoint.FILE_NAME));
    files = new BrokerFiles(view, entries, given.version());
    snapshots = new BrokerSnapshots(view, files, segments);
    loadSegments();
    if (!given.wasClean()) {
      recoverUnflushed();
    }
    tellTruncations();
    findLogEnd();
    if (!given.isKnownIntact()) {
      snapshots.rebuildAtEnd(logStartOffset(), logEndOffset, given.wasClean());
    }
  }

  long logStartOffset() {
    return Math.max(given.logStartOffset(), segments.isEmpty() ? 0 : segments.firstKey());
  }

  long logEndOffset() {
    return logEndOffset;
  }

  /** The offset of the latest that was on the disk; 0 for none. */
  long latestProducerSnapshot() throws LoadFailure {
    SortedSet<Long> offsets = files.offsets(".snapshot");
    return offsets.isEmpty() ? 0 : offsets.last();
  }

  List<BrokerSegment> kept() {
    return List.copyOf(segments.values());
  }

  /**
   * @param expired how many of those kept retention deletes
   */
  List<LoadedLog.LoadedSegment> segments(int expired) {
    Set<BrokerSegment> old = Set.copyOf(kept().subList(0, expired));
    return found.stream()
        .map(segment ->
            new LoadedLog.LoadedSegment(
                segment.baseOffset,
                fate(segment),
                fate(segment) == LoadedLog.Fate.DELETED ? 0 : segment.sizeBytes(),
                segment.isRecovered(),
                segment.recoveredBatches(),
                old.contains(segment)))
        .toList();
  }

  private LoadedLog.Fate fate(BrokerSegment segment) {
    if (!segments.containsKey(segment.baseOffset)) {
      return LoadedLog.Fate.DELETED;
    }
    return segment.sizeBytes() < segment.log.sizeBytes()
        ? LoadedLog.Fate.TRUNCATED
        : LoadedLog.Fate.KEPT;
  }

  private void loadSegments() throws IOException, LoadFailure {
    for (long base : files.offsets(".log")) {
      BrokerSegment segment = files.segment(base, "");
      boolean isSane =
          files.of(LogFileName.Kind.OFFSET_INDEX, base) != null
              && isSane(files.of(LogFileName.Kind.TRANSACTION_INDEX, base), base);
      if (!isSane && !recover(segment)) {
        throw new LoadFailure(
            Hazard.Cause.UNREADABLE_BATCH,
            segment.log.path(),
            "its offsets go backwards, so its index cannot be built");
      }
      found.add(segment);
      segments.put(base, segment);
    }
  }

  /** {@code TransactionIndex.sanityCheck}, the only index that is checked at all. */
  private boolean isSane(DirectoryEntry file, long baseOffset) throws IOException, LoadFailure {
    TransactionIndex index =
        file == null ? null : TransactionIndex.read(view, file.path()).value().orElse(null);
    if (index == null) {
      return true;
    }
    // Before 4.4 AbortedTxn reads only the first byte of the version, and refuses one above 0.
    List<UnrecognisedTxnIndexEntry> refused =
        index.unrecognised().stream()
            .filter(
                entry -> entry.version() >> Byte.SIZE > 0 || given.version() == CleanerProfile.V4_4)
            .toList();
    long readable =
        refused.isEmpty()
            ? Long.MAX_VALUE
            : refused.get(0).position() / TransactionIndex.ENTRY_SIZE_BYTES;
    boolean isSane =
        index.entries().stream()
            .limit(readable)
            .allMatch(entry -> entry.lastOffset() >= baseOffset);
    if (isSane && !refused.isEmpty()) {
      throw new LoadFailure(
          Hazard.Cause.UNREADABLE_INDEX,
          file.path(),
          "an entry has version " + refused.get(0).version());
    }
    return isSane;
  }

  private boolean recover(BrokerSegment segment) throws IOException, LoadFailure {
    if (given.isKnownIntact()) {
      segment.recoverIntact();
      return true;
    }
    BrokerProducers producers = snapshots.rebuild(given.logStartOffset(), segment.baseOffset);
    boolean isInOrder = segment.recover(given.indexIntervalBytes(), producers);
    if (isInOrder) {
      snapshots.take(segment.producersEndOffset(), producers);
    }
    return isInOrder;
  }

  private void recoverUnflushed() throws IOException, LoadFailure {
    long from =
        Objects.requireNonNullElse(segments.floorKey(given.recoveryPoint()), Long.MIN_VALUE);
    for (BrokerSegment segment : List.copyOf(segments.tailMap(from).values())) {
      long before = segment.sizeBytes();
      if (!recover(segment)) {
        segment.empty();
      }
      if (segment.sizeBytes() < before) {
        segments.tailMap(segment.baseOffset, false).clear();
        return;
      }
    }
  }

  /** A torn batch that was not flushed, with nothing behind it, is what recovery is for. */
  private void tellTruncations() throws IOException {
    for (BrokerSegment segment : segments.values()) {
      if (fate(segment) != LoadedLog.Fate.TRUNCATED) {
        continue;
      }
      Long next = segments.higherKey(segment.baseOffset);
      long end =
          next != null
              ? next
              : Math.max(given.recoveryPoint(), found.get(found.size() - 1).intactEndOffset());
      int deleted = next != null ? 0 : found.size() - segments.size();
      lose(
          Hazard.Cause.RECOVERY_TRUNCATES,
          segment.log.path(),
          segment.heldEndOffset(),
          end,
          "log recovery finds damage or offsets out of order, and keeps "
              + segment.sizeBytes()
              + " of its "
              + segment.log.sizeBytes()
              + " bytes"
              + (deleted == 0 ? "" : "; later segments deleted: " + deleted));
    }
  }

  private void findLogEnd() throws IOException, LoadFailure {
    logEndOffset = given.logStartOffset();
    if (segments.isEmpty()) {
      return;
    }
    BrokerSegment active = segments.lastEntry().getValue();
    long end = readEnd(active);
    long held = active.heldEndOffset();
    if (end < held) {
      boolean isOfIndex = active.isMisledByIndex();
      lose(
          isOfIndex ? Hazard.Cause.INDEX_HIDES_END : Hazard.Cause.OFFSETS_GO_BACK,
          isOfIndex ? active.path(LogFileName.Kind.OFFSET_INDEX) : active.log.path(),
          end,
          held,
          "the broker finds a log end of "
              + end
              + " instead of "
              + held
              + ", and the next record gets offset "
              + end);
    } else if (active.endsInDamage()) {
      hazards.add(
          new Hazard(
              Hazard.Cause.APPENDS_BEHIND_DAMAGE,
              active.log.path(),
              "it ends in bytes that are not a batch, and no log recovery runs after a clean shutdown"));
    }
    if (end < given.logStartOffset()) {
      lose(
          Hazard.Cause.LOG_START_BEYOND_END,
          active.log.path().getParent(),
          segments.firstKey(),
          held,
          "the checkpointed log start offset, "
              + given.logStartOffset()
              + ", lies beyond the log end, "
              + end);
      segments.clear();
    } else {
      logEndOffset = end;
    }
  }

  private static long readEnd(BrokerSegment active) throws IOException, LoadFailure {
    try {
      return active.readNextOffset();
    } catch (LoadFailure e) {
      throw active.isMisledByIndex()
          ? new LoadFailure(
              Hazard.Cause.UNREADABLE_INDEX,
              active.path(LogFileName.Kind.OFFSET_INDEX),
              "its last entry does not point to a batch")
          : e;
    }
  }

  private void lose(Hazard.Cause cause, Path path, long first, long end, String seen) {
    if (first < end) {
      hazards.add(
          new Hazard(cause, path, new OffsetRange(Math.max(0, first), Math.max(0, end - 1)), seen));
    }
  }
}
