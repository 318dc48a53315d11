package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;

/**
 * A check that also gets batches: all that are not {@link OrdinaryBatches ordinary}, and the
 * ordinary ones that it asks for.
 */
public interface BatchCheck extends ReplicaCheck {
  /**
   * A batch.
   *
   * @param before the producers' state as it is before this batch
   */
  void batch(WalkedBatch batch, WalkedLog before) throws IOException;

  /** Ordinary batches between the batch told last and what comes next. */
  default void passed(OrdinaryBatches batches) throws IOException {}

  /** After a batch: the lowest position in the segment from which on it wants ordinary ones too. */
  default long wantedPosition() {
    return Long.MAX_VALUE;
  }

  /** After a batch: the lowest offset that it wants the batch of, and all after it. */
  default long wantedOffset() {
    return Long.MAX_VALUE;
  }
}
