package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import org.logdiff.analysis.evidence.replica.Replica;

/** Where the cleaner's next pass begins to map keys. */
public final class FirstDirty {
  private FirstDirty() {}

  /** The number of the first segment that a pass would find dirty. */
  public static int segment(Replica replica) {
    return replica.segmentOf(offset(replica));
  }

  /** The checkpoint, or the log start if there is none or if it lies outside the log. */
  public static long offset(Replica replica) {
    long cleanedTo = replica.cleanedTo().orElse(replica.logStartOffset());
    boolean isWithin = replica.logStartOffset() <= cleanedTo && cleanedTo <= replica.logEndOffset();
    return isWithin ? cleanedTo : replica.logStartOffset();
  }
}
