package org.logdiff.analysis.diagnosis.transaction;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.layout.LogFileName;

/**
 * The ABORT markers whose entries a broker has, or will have after log recovery, although these
 * files lack them. {@code UnifiedLog.append} writes the marker first, and a copy can read the index
 * before the log (Kafka 4.4.0).
 */
public final class PendingEntries {
  /** An archive keeps only whole seconds. */
  private static final long SAME_TIME_MS = 1_000;

  private final Replica replica;
  private final long fromOffset;

  /** A marker below the high watermark must be later than this, or else the index had its entry. */
  private final long afterMs;

  public PendingEntries(Replica replica) {
    this.replica = replica;
    BrokerCopy copy = replica.copy();
    if (replica.fetched().isPresent() || copy.wasStoppedCleanly()) {
      fromOffset = Long.MAX_VALUE;
      afterMs = Long.MAX_VALUE;
    } else if (isRecovered()) {
      long recoveryPoint = replica.lastStop().recoveryPoint().orElse(0);
      fromOffset = replica.segments().get(replica.segmentOf(recoveryPoint)).baseOffset();
      afterMs = Long.MIN_VALUE;
    } else {
      fromOffset = endWhenIndexWasRead();
      afterMs = startOfCopyMs();
    }
  }

  private boolean isRecovered() {
    return replica.copy().state() == BrokerCopy.State.CRASHED;
  }

  /**
   * A lower bound. The index was read after the directory was listed, and so after the broker had
   * written every segment and snapshot that the copy has.
   */
  private long endWhenIndexWasRead() {
    List<Replica.AbortedIn> entries = replica.abortedTransactions();
    long end = entries.isEmpty() ? 0 : entries.get(entries.size() - 1).entry().lastOffset();
    for (Replica.SnapshotAt snapshot : replica.snapshots()) {
      end = Math.max(end, snapshot.offset());
    }
    return Math.max(end, active().baseOffset());
  }

  /** {@code MAX_VALUE} if the index is known to have been read after the log. */
  private long startOfCopyMs() {
    BrokerCopy copy = replica.copy();
    Path log = active().log().path();
    Path index =
        log.resolveSibling(
            LogFileName.of(LogFileName.Kind.TRANSACTION_INDEX, active().baseOffset()).toString());
    boolean hasTimes = copy.hasFileTimes() || replica.inventory().has(EvidenceKind.FILE_TIMES);
    if (copy.reason() == BrokerCopy.Reason.READ_IN_PLACE
        || (hasTimes && modifiedMs(index) > modifiedMs(log) + SAME_TIME_MS)) {
      return Long.MAX_VALUE;
    }
    return (copy.hasFileTimes() ? copy.fromMs() : modifiedMs(log)) - BrokerCopy.ONE_COPYING_MS;
  }

  private Segment active() {
    return replica.segments().get(replica.segments().size() - 1);
  }

  /** -1 if unknown. */
  private long modifiedMs(Path file) {
    try {
      DirectoryEntry entry = replica.view().describe(file);
      return entry == null ? -1 : entry.lastModifiedMs();
    } catch (IOException e) {
      return -1; // the report lists the files that could not be read
    }
  }

  /**
   * @param dataOffset where the data begins that the marker ends
   * @param writtenMs the marker's timestamp
   */
  public boolean include(long producerId, long dataOffset, long offset, long writtenMs) {
    return offset >= fromOffset
        && (writtenMs > afterMs || offset >= replica.highWatermark().orElse(Long.MAX_VALUE))
        && (isRecovered() || !wasForgotten(producerId, dataOffset));
  }

  /** A broker that has lost its snapshots writes no entry for the transactions that were open. */
  private boolean wasForgotten(long producerId, long dataOffset) {
    return replica
        .snapshotAtStart()
        .filter(snapshot -> dataOffset < snapshot.offset())
        .filter(snapshot ->
            snapshot.entries().of(producerId).stream()
                .noneMatch(entry -> entry.hasOpenTransaction()))
        .isPresent();
  }

  /**
   * Consumers can have reached a marker below the high watermark, so a broker that really lacks its
   * entry serves them wrongly. The verdict is open if only the order of the copying speaks against
   * that.
   *
   * @param markers from the first to the last one whose entry is pending
   */
  public NotExamined noteOn(OffsetRange markers) {
    return new NotExamined(
            replica.name(),
            markers.count() == 1
                ? "the .txnindex entry of the ABORT at offset " + markers.first()
                : "the .txnindex entries of the ABORTs at offsets %d-%d"
                    .formatted(markers.first(), markers.last()),
            isRecovered()
                ? "missing after the crash, but log recovery builds the index again"
                : "missing in this copy, which may have read the index before the broker wrote there. A later copy or --bootstrap-server can tell",
            !isRecovered() && markers.first() < replica.highWatermark().orElse(Long.MAX_VALUE))
        .withCause(isRecovered() ? NotExamined.Cause.OTHER : NotExamined.Cause.LEFT_OUT_INPUT);
  }
}
