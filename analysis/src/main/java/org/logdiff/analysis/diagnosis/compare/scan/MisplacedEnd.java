package org.logdiff.analysis.diagnosis.compare.scan;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;

/**
 * A log's last batch whose base offset has a flipped bit. No batch follows that it would overlap,
 * and the others may have cleaned it away. But the broker's own checkpoint says where the log
 * ended.
 */
final class MisplacedEnd {
  private MisplacedEnd() {}

  /** Empty unless one bit would move the batch into a gap that ends at the checkpoint. */
  static Optional<LonelyBatches.Misplaced> of(int number, Replica replica) throws IOException {
    boolean wasClean = replica.copy().wasStoppedCleanly();
    long end = replica.logEndOffset();
    long storedEnd =
        (wasClean ? replica.lastStop().recoveryPoint() : replica.highWatermark()).orElse(end);
    long bit = end - storedEnd;
    if (bit <= 0 || Long.bitCount(bit) != 1) {
      return Optional.empty();
    }
    BatchLocator locator = new BatchLocator();
    long base =
        locator.holding(replica, end - 1).map(last -> last.header().baseOffset()).orElse(0L);
    // A log that was truncated into a gap goes on just at its high watermark.
    boolean fits =
        (base & bit) != 0
            && (wasClean || base != storedEnd)
            && replica.covers(base - bit)
            && replica.segmentOf(base - bit) == replica.segmentOf(base)
            && locator
                .firstEndingAtOrAbove(replica, base - bit)
                .filter(next -> next.header().baseOffset() == base)
                .isPresent();
    return fits
        ? Optional.of(new LonelyBatches.Misplaced(number, base - bit, number, base, end - 1))
        : Optional.empty();
  }
}
