package org.logdiff.analysis.diagnosis.check.core;

import org.logdiff.format.batch.RecordCursor;

/** A check that wants each record too. Few do, and a log has many records. */
public interface RecordCheck extends ReplicaCheck {
  /** A record of the batch told last; the cursor stands on it during the call only. */
  void record(WalkedBatch batch, RecordCursor record);

  /** Whether batches need not be told in which all records have a key. */
  default boolean wantsOnlyKeyless() {
    return false;
  }
}
