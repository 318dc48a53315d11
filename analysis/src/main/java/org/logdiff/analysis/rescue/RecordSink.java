package org.logdiff.analysis.rescue;

import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/** Takes the exported records. */
public interface RecordSink {

  /**
   * Takes the record that a cursor stands on.
   *
   * @return why it cannot be written unchanged; null if it was written
   */
  String take(RecordBatchHeader batch, RecordCursor record);

  /** False once nobody reads on. */
  default boolean wantsMore() {
    return true;
  }
}
