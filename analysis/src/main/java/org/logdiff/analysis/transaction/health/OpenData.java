package org.logdiff.analysis.transaction.health;

import java.util.Set;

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
    Set<Sign> signs) {

  /** A COMMIT or an ABORT. */
  public record Marker(long offset, short epoch, long timestampMs) {}

  /** Something in the replica's files that bears on the transaction's end. */
  public enum Sign {
    /** An empty control batch of the producer follows the data, or the data's epoch rises. */
    MARKER_MISSED,
    /** The replica's cleaner has gone beyond it. */
    CLEANER_PASSED,
    /** The cleaner has also kept records of it, as it does only if they are not aborted. */
    CLEANER_KEPT_RECORDS,
    /** Bytes after its beginning are unreadable. */
    DAMAGE,
    /** Only a producer snapshot shows it, and the broker has a newer one. */
    OUTDATED_SNAPSHOT
  }

  public boolean has(Sign sign) {
    return signs.contains(sign);
  }
}
