package org.logdiff.analysis.diagnosis.transaction.health;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.copy.CopyLimits;
import org.logdiff.analysis.report.OffsetRange;

/**
 * What one replica's log shows of a transaction that is open at its end.
 *
 * @param firstEpoch the producer epoch of its first batch
 * @param epoch of its last batch
 * @param firstOffset where it began, even if that is below the log start
 * @param records of it that are left
 * @param stableOffset the last stable offset if this is the oldest open transaction
 * @param waitingRecords of all producers, from the stable offset on
 * @param deliveredUpTo the offset after the last record that read_committed consumers had got when
 *     it began
 * @param markerBefore its producer's last marker; null if the log has none
 * @param pendingOffsets empty except in {@code __consumer_offsets}
 * @param batches the producer's last batches in the log
 */
public record OpenData(
    long producerId,
    short firstEpoch,
    short epoch,
    long firstOffset,
    long lastOffset,
    long records,
    long stableOffset,
    long waitingRecords,
    long deliveredUpTo,
    WriteTime first,
    WriteTime last,
    Marker markerBefore,
    Set<Sign> signs,
    List<PendingOffsets> pendingOffsets,
    List<ProducerBatch> batches) {

  /**
   * A COMMIT or an ABORT.
   *
   * @param isCommit null if compaction has left only an empty control batch of it
   */
  public record Marker(long offset, short epoch, long timestampMs, Boolean isCommit) {}

  /**
   * For a caller that only wants the {@link Outlook}, and has not counted the waiting records.
   *
   * @param records those of it that consumers can still get
   */
  public static OpenData uncounted(
      long producerId,
      short firstEpoch,
      short epoch,
      OffsetRange offsets,
      long records,
      WriteTime first,
      WriteTime last,
      Marker markerBefore,
      Set<Sign> signs,
      List<ProducerBatch> batches) {
    return new OpenData(
        producerId,
        firstEpoch,
        epoch,
        offsets.first(),
        offsets.last(),
        records,
        offsets.first(),
        0,
        0,
        first,
        last,
        markerBefore,
        Set.copyOf(signs),
        List.of(),
        batches);
  }

  /**
   * What the shape of a replica's log says of the markers around some data.
   *
   * @param firstOffset of the first batch in the files, even below the log start
   * @param gapEnd the offset after the last one that compaction has removed; -1 if there is none
   */
  public static Set<Sign> signsOfLog(
      Replica replica,
      long firstOffset,
      long gapEnd,
      long firstDataOffset,
      long lastDataOffset,
      Marker markerBefore) {
    Set<Sign> signs = EnumSet.noneOf(Sign.class);
    if (firstDataOffset < replica.logStartOffset()) {
      signs.add(Sign.BEGINS_BELOW_LOG_START);
    }
    if (gapEnd > Math.max(lastDataOffset + 1, replica.logStartOffset())) {
      signs.add(Sign.COMPACTED_AFTER);
    }
    if (firstOffset > lastDataOffset + 1
        || replica.leaderEpochs().nextStartAbove(lastDataOffset) != Long.MAX_VALUE) {
      signs.add(Sign.MARKER_MAY_BE_LOST);
    }
    if (Math.max(firstOffset, gapEnd) > (markerBefore == null ? 0 : markerBefore.offset())) {
      signs.add(Sign.EARLIER_MARKER_MAY_BE_GONE);
    }
    replica.fetched().ifPresent(any -> signs.add(Sign.FETCHED));
    if (replica.leaderEpochs().latest().orElse(0) > 0) {
      signs.add(Sign.LEADER_HAS_CHANGED);
    }
    return signs;
  }

  /**
   * Whether the copy of a running broker can lack the segment with the marker of some open data. A
   * later producer snapshot rules that out if it has the transaction open too.
   */
  public static boolean mayLackSegmentWithMarker(Replica replica, long producerId, long lastOffset)
      throws IOException {
    long openUntil =
        replica.snapshots().stream()
            .filter(snapshot ->
                snapshot.entries().of(producerId).stream()
                    .anyMatch(each ->
                        each.hasOpenTransaction() && each.currentTxnFirstOffset() <= lastOffset))
            .mapToLong(Replica.SnapshotAt::offset)
            .reduce(lastOffset + 1, Math::max);
    return replica.gapsBetweenSegments().stream().anyMatch(gap -> gap.last() >= openUntil)
        && CopyLimits.of(replica, true, List.of())
            .maySkip(new OffsetRange(openUntil, Long.MAX_VALUE - 1));
  }

  /** Something in the replica's files that bears on the transaction's end. */
  public enum Sign {
    /**
     * An empty control batch of the producer follows the data, or the data's epoch rises after a
     * gap.
     */
    MARKER_MISSED,
    /** Compaction has removed offsets after the data, which no cleaner does while it is open. */
    COMPACTED_AFTER,
    /** The leader has changed since the data, or the offsets after the data are deleted. */
    MARKER_MAY_BE_LOST,
    /** The producer may have had a later marker before the data than the one that is left. */
    EARLIER_MARKER_MAY_BE_GONE,
    /** The replica's cleaner has gone beyond it. */
    CLEANER_PASSED,
    /** The cleaner has also kept records of it, as it does only if they are not aborted. */
    CLEANER_KEPT_RECORDS,
    /** The log has its batches, and may have lost its unflushed end in a power failure. */
    END_MAY_BE_LOST,
    /** Retention or DeleteRecords has passed its first record. */
    BEGINS_BELOW_LOG_START,
    /** The replica was fetched from a running broker. */
    FETCHED,
    /** The partition has had several leader epochs, perhaps only before the data. */
    LEADER_HAS_CHANGED,
    /** Another producer's transaction is open too. Only the passes of {@code txns} note that. */
    OTHERS_OPEN,
    /**
     * The copy of a running broker can lack the segment with the marker. For a gap between
     * segments, the comparison asks {@code CopyDoubts} instead.
     */
    SEGMENT_MAY_BE_SKIPPED,
    /** Bytes after its beginning are unreadable. */
    DAMAGE,
    /** Only a producer snapshot shows it, and the broker has a newer one. */
    OUTDATED_SNAPSHOT
  }

  /** The producer's batches before it, with the same indexes as in {@link #batches}. */
  List<ProducerBatch> earlierBatches() {
    return batches.stream().takeWhile(each -> each.lastOffset() < firstOffset).toList();
  }

  /** Empty if retention or compaction has removed its first batch. */
  Optional<ProducerBatch> firstBatch() {
    return batches.stream()
        .filter(each -> each.isDataIn(new OffsetRange(firstOffset, firstOffset)))
        .findFirst();
  }

  /** Then a marker may be lost between two of its batches. */
  boolean hasSeveralLeaders() {
    return batches.stream()
            .filter(each -> each.lastOffset() >= firstOffset)
            .map(ProducerBatch::leaderEpoch)
            .distinct()
            .count()
        > 1;
  }

  /**
   * Whether offsets are missing between two of its batches. A batch without a leader epoch is only
   * assumed to follow a gap.
   */
  boolean hasGapWithin() {
    return batches.stream()
        .filter(each -> each.lastOffset() >= firstOffset)
        .skip(1)
        .anyMatch(each -> each.followsGap() && each.leaderEpoch() >= 0);
  }

  /** Whether one leader is not known to have written all of it, without a gap. */
  boolean mayLackMarkerWithin() {
    return hasSeveralLeaders() || hasGapWithin() || firstBatch().isEmpty();
  }

  /** All records of a transaction have one producer epoch. */
  boolean hasSeveralEpochs() {
    return firstBatch().map(ProducerBatch::epoch).orElse(firstEpoch) < epoch;
  }

  boolean hasSeveralBatches() {
    return firstBatch()
        .filter(first -> first.isOneBatch() && first.lastOffset() >= lastOffset)
        .isEmpty();
  }

  /** How much older its last batch is than a marker within it; 0 without such a marker. */
  long lastBatchLagMs() {
    return last.brokerBeforeMs() > first.brokerBeforeMs()
        ? Math.max(0, last.brokerBeforeMs() - last.timestampMs())
        : 0;
  }

  /** Whether its deleted first batches may have been open at a change of leader. */
  boolean mayLackDeletedMarker() {
    // If all records are deleted, no marker changes what consumers read.
    return firstBatch().isEmpty() && records > 0 && has(Sign.LEADER_HAS_CHANGED);
  }

  /**
   * A producer commits only when all batches are written, but can abort while one is on its way.
   */
  boolean followsAbortOfSameEpoch() {
    return markerBefore != null
        && markerBefore.epoch() == firstEpoch
        && !Boolean.TRUE.equals(markerBefore.isCommit());
  }

  /** Below any producer epoch if the log has no such marker. */
  int epochOfMarkerBefore() {
    return markerBefore == null ? Integer.MIN_VALUE : markerBefore.epoch();
  }

  boolean hasSeenLeaderChange() {
    return has(Sign.MARKER_MAY_BE_LOST) || hasSeveralLeaders();
  }

  /** Without a gap or a new leader after the data, the marker was beyond the present log end. */
  boolean mayFetchMarkerAgain() {
    return has(Sign.END_MAY_BE_LOST) && !has(Sign.COMPACTED_AFTER) && !has(Sign.MARKER_MAY_BE_LOST);
  }

  public boolean has(Sign sign) {
    return signs.contains(sign);
  }
}
