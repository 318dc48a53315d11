package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.BrokerBatches.Batch;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.LogFileName;

/** A segment while a broker loads it. Source: {@code LogSegment}, Kafka 4.4.0. */
final class BrokerSegment {
  private static final int TIME_ENTRY_BYTES = 12;

  private final EvidenceView view;
  final long baseOffset;
  final DirectoryEntry log;
  private final DirectoryEntry timeIndex;
  private final DirectoryEntry storedIndex;
  private final CleanerProfile version;
  private BrokerIndex index;
  private long sizeBytes;
  private long recoveredBatches;
  private boolean isRecovered;
  private boolean isTakenForIntact;
  private long maxTimestamp = -1;
  private long highestOffset = -1;
  private long refusedOffset = -1;

  /** Null until it is found, and again whenever the index or the size changes. */
  private Batch lastBatch;

  /**
   * @param index null if there is none, as the time index
   */
  BrokerSegment(
      EvidenceView view,
      CleanerProfile version,
      long baseOffset,
      DirectoryEntry log,
      DirectoryEntry index,
      DirectoryEntry timeIndex) {
    this.view = view;
    this.baseOffset = baseOffset;
    this.log = log;
    this.version = version;
    this.timeIndex = timeIndex;
    this.storedIndex = index;
    this.index = new BrokerIndex(view, index);
    sizeBytes = log.sizeBytes();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  boolean isRecovered() {
    return isRecovered;
  }

  /** 0 if it is only taken for intact. */
  long recoveredBatches() {
    return recoveredBatches;
  }

  Path path(LogFileName.Kind kind) {
    return log.path().resolveSibling(LogFileName.of(kind, baseOffset).name());
  }

  /** As {@link #recover} without reading, where the caller has read the log already. */
  void recoverIntact() {
    isRecovered = true;
    isTakenForIntact = true;
  }

  /**
   * Builds the indexes anew, and truncates at the first batch whose checksum fails. The order of
   * offsets shows only where an index gets an entry.
   *
   * @return false for Kafka's InvalidOffsetException
   */
  boolean recover(long indexIntervalBytes, BrokerProducers producers)
      throws IOException, LoadFailure {
    isRecovered = true;
    index = new BrokerIndex(view, null);
    lastBatch = null;
    maxTimestamp = -1;
    refusedOffset = -1;
    recoveredBatches = 0;
    highestOffset = -1; // one without an index is recovered twice after a crash
    long offsetOfMax = baseOffset;
    long lastTimed = baseOffset;
    long lastIndexed = 0;
    long valid = 0;
    try (BrokerBatches batches = batches()) {
      for (Batch batch = batches.validAt(0); batch != null; batch = batches.validAt(valid)) {
        requireInRange(batch);
        requireNewTransaction(batch, highestOffset);
        highestOffset = Math.max(highestOffset, batch.lastOffset());
        offsetOfMax = batch.maxTimestamp() > maxTimestamp ? batch.lastOffset() : offsetOfMax;
        maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
        if (valid - lastIndexed > indexIntervalBytes) {
          if (!index.append((int) (batch.lastOffset() - baseOffset), valid)
              || offsetOfMax < lastTimed) {
            return false;
          }
          lastTimed = offsetOfMax;
          lastIndexed = valid;
        }
        valid = batch.end();
        recoveredBatches++;
        if (!producers.append(batch, batches)) {
          refusedOffset = batch.header().baseOffset();
          break;
        }
      }
    }
    sizeBytes = valid;
    lastBatch = null;
    return offsetOfMax >= lastTimed;
  }

  /**
   * Where the producers' state stands after recovery. An end marker that cannot be read stays in
   * the log, and is met again when the state is rebuilt from there.
   */
  long producersEndOffset() throws IOException, LoadFailure {
    return refusedOffset < 0 ? readNextOffset() : refusedOffset;
  }

  /** {@code LocalLog.splitOverflowedSegment} takes only a segment whose end overflows. */
  private void requireInRange(Batch batch) throws IOException, LoadFailure {
    if (batch.lastOffset() < baseOffset || batch.lastOffset() - baseOffset > Integer.MAX_VALUE) {
      long next = readNextOffset();
      throw new LoadFailure(
          next > baseOffset && next - 1 - baseOffset > Integer.MAX_VALUE
              ? Hazard.Cause.SEGMENT_IS_SPLIT
              : Hazard.Cause.UNREADABLE_BATCH,
          log.path(),
          "the batch at position "
              + batch.position()
              + " has offset "
              + batch.lastOffset()
              + ", which this segment cannot hold");
    }
  }

  private void requireNewTransaction(Batch batch, long highestBefore) throws LoadFailure {
    if (!batch.isLegacy()
        && batch.header().isControl()
        && batch.header().hasProducerId()
        && batch.lastOffset() <= highestBefore) {
      throw new LoadFailure(
          Hazard.Cause.REPEATED_TRANSACTIONS,
          log.path(),
          "offsets go backwards at the transaction marker at offset " + batch.lastOffset());
    }
  }

  void empty() {
    lastBatch = null;
    sizeBytes = 0;
    highestOffset = -1;
    maxTimestamp = -1;
    index = new BrokerIndex(view, null);
  }

  /**
   * The log end offset by this segment: its base offset if the last index entry leads to no batch.
   */
  long readNextOffset() throws IOException, LoadFailure {
    if (isTakenForIntact) {
      return intactEndOffset();
    }
    Batch last = lastBatch();
    return last == null ? baseOffset : last.lastOffset() + 1;
  }

  /** Whether bytes follow the last batch that the broker finds. */
  boolean endsInDamage() throws IOException, LoadFailure {
    Batch last = isRecovered ? null : lastBatch();
    return !isRecovered && (last == null ? 0 : last.end()) < sizeBytes;
  }

  /** Whether the broker would find another end without the stored index. */
  boolean isMisledByIndex() throws IOException {
    try {
      return !isRecovered
          && new BrokerSegment(view, version, baseOffset, log, null, null).readNextOffset()
              == intactEndOffset();
    } catch (LoadFailure e) {
      return false;
    }
  }

  private Batch lastBatch() throws IOException, LoadFailure {
    if (lastBatch == null) {
      try (BrokerBatches batches = batches()) {
        return lastBatch(batches);
      }
    }
    return lastBatch;
  }

  private Batch lastBatch(BrokerBatches batches) throws IOException, LoadFailure {
    if (lastBatch == null) {
      lastBatch = read(batches, find(batches, baseOffset + index.lastRelativeOffset()), null);
    }
    return lastBatch;
  }

  /** Gives the producers the batches from an offset up to a position. */
  void read(long fromOffset, long endPosition, BrokerProducers producers)
      throws IOException, LoadFailure {
    Batch first = find(fromOffset);
    if (first != null && first.position() > endPosition) {
      throw new LoadFailure(
          Hazard.Cause.UNREADABLE_BATCH,
          log.path(),
          "offset " + fromOffset + " comes after a higher one");
    }
    try (BrokerBatches batches = new BrokerBatches(view, log.path(), endPosition)) {
      read(batches, first, producers);
    }
  }

  /**
   * Goes over the batches from one on, and returns the last; null for none.
   *
   * @param producers takes the batches; null if their state is not rebuilt
   */
  private Batch read(BrokerBatches batches, Batch first, BrokerProducers producers)
      throws IOException, LoadFailure {
    Batch last = first;
    long highest = -1;
    for (Batch next = first; next != null; next = batches.at(last.end())) {
      if (producers != null) {
        requireNewTransaction(next, highest);
        if (!producers.append(next, batches)) {
          throw batches.unreadable(next, "a transaction marker");
        }
      }
      highest = Math.max(highest, next.lastOffset());
      last = next;
    }
    return last;
  }

  /** The first batch that reaches an offset, from where the index leads; null for none. */
  Batch find(long offset) throws IOException, LoadFailure {
    try (BrokerBatches batches = batches()) {
      return find(batches, offset);
    }
  }

  private Batch find(BrokerBatches batches, long offset) throws IOException, LoadFailure {
    Batch before = null;
    Batch batch = batches.at(index.positionOf(offset - baseOffset));
    while (batch != null) {
      if (version != CleanerProfile.V3_9) {
        batches.requireBaseOffset(batch);
      }
      if (batch.header().baseOffset() >= offset) {
        break;
      }
      before = batch;
      batch = batches.at(batch.end());
    }
    boolean isExact = batch != null && batch.header().baseOffset() == offset;
    return !isExact && before != null && before.lastOffset() >= offset ? before : batch;
  }

  /**
   * The offset after the highest that it holds as the broker leaves it, whatever the broker takes
   * for its end.
   */
  long heldEndOffset() throws IOException {
    return isRecovered && !isTakenForIntact
        ? Math.max(baseOffset, highestOffset + 1)
        : intactEndOffset();
  }

  /** The offset after the last intact batch of the file as it is now, behind damage too. */
  long intactEndOffset() throws IOException {
    try (ReadOnlyFile file = view.open(log.path());
        OffsetIndexLookup hint =
            storedIndex == null || storedIndex.sizeBytes() == 0
                ? null
                : OffsetIndexLookup.open(view, storedIndex.path())) {
      return LogEnd.of(file, baseOffset, Optional.ofNullable(hint));
    }
  }

  /** What retention goes by: the last slot of the time index, else the time of the file. */
  long largestTimestamp() throws IOException {
    long largest = isRecovered ? maxTimestamp : lastOfTimeIndex();
    return largest >= 0 ? largest : log.lastModifiedMs();
  }

  /** -1 if the time index is not what retention goes by. */
  long lastOfTimeIndex() throws IOException {
    long slots = isRecovered || timeIndex == null ? 0 : timeIndex.sizeBytes() / TIME_ENTRY_BYTES;
    return slots == 0
        ? -1
        : BrokerIndex.slot(view, timeIndex.path(), slots - 1, TIME_ENTRY_BYTES).getLong();
  }

  /** -1 if it cannot be read. */
  long timestampOfLastBatch() throws IOException {
    try (BrokerBatches batches = batches()) {
      Batch last = lastBatch(batches);
      return last == null || batches.validAt(last.position()) == null ? -1 : last.maxTimestamp();
    } catch (LoadFailure e) {
      return -1;
    }
  }

  BrokerBatches batches() throws IOException {
    return new BrokerBatches(view, log.path(), sizeBytes);
  }
}
