package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Estimates how large a log was on its broker. Retention by size never leaves less than its limit,
 * so a limit explains the log start only of a log that has reached it.
 *
 * <p>The estimate adds twice the bytes of the offsets that were not read or are compacted away, and
 * one segment for the copy of a running broker.
 *
 * @param holder a replica with a lower log start
 */
record PastLogSize(Replica replica, Replica holder) {
  /** Records that were not read may be this many times as large as the others. */
  private static final int MARGIN = 2;

  /** Counts the records that were not fetched or copied, and those that a cleaner has removed. */
  boolean mayHaveReached(long limitBytes, boolean isCompacted) throws IOException {
    if (limitBytes < 0) {
      return false;
    }
    double unseenBytes =
        isCompacted
            ? (endOnBroker() - replica.logStartOffset())
                * Math.max(largestRecordBytes(replica), bytesPerOffset(holder))
            : (endOnBroker() - replica.logEndOffset())
                * Math.max(bytesPerOffset(replica), bytesPerOffset(holder));
    return replica.originalBytes() + uncopiedSegmentBytes() + MARGIN * unseenBytes >= limitBytes;
  }

  /**
   * Whether the records up to a time fill the limit, since a log grows once its limit is raised.
   */
  boolean hadReached(long limitBytes, long atMs) throws IOException {
    long bytes = 0;
    long laterBytes = 0;
    Batches batches = new Batches(replica, replica.logStartOffset());
    for (SegmentCursor batch = batches.next(); batch != null; batch = batches.next()) {
      bytes += batch.length();
      laterBytes = batch.maxTimestamp() > atMs ? laterBytes + batch.length() : 0;
    }
    // The batches of a slim copy are smaller than the broker's.
    return replica.originalBytes() * (1 - (double) laterBytes / Math.max(1, bytes)) >= limitBytes;
  }

  private long endOnBroker() {
    return Math.max(
        Math.max(replica.logEndOffset(), holder.logEndOffset()),
        replica.fetched().map(own -> own.logEndOffset()).orElse(replica.highWatermark().orElse(0)));
  }

  /** A running broker can roll a segment after its directory was listed. */
  private long uncopiedSegmentBytes() {
    return LogStarts.isExact(replica)
        ? 0
        : replica.segments().stream().mapToLong(each -> each.sizeBytes()).max().orElse(0);
  }

  private static double bytesPerOffset(Replica log) {
    return (double) log.originalBytes() / Math.max(1, log.logEndOffset() - log.logStartOffset());
  }

  private static double largestRecordBytes(Replica log) throws IOException {
    double largest = 0;
    long bytes = 0;
    Batches batches = new Batches(log, log.logStartOffset());
    for (SegmentCursor batch = batches.next(); batch != null; batch = batches.next()) {
      bytes += batch.length();
      largest = Math.max(largest, (double) batch.length() / Math.max(1, batch.recordsCount()));
    }
    return largest * log.originalBytes() / Math.max(1, bytes);
  }
}
