package org.logdiff.samples.generate;

import java.nio.ByteBuffer;

/** The content of each record of a partition, by the record's number. */
interface RecordContents {
  boolean isTombstone(long record);

  long timestampMs(long record);

  /** Valid until the next call. */
  ByteBuffer key(long record);

  /** Null for a tombstone. Valid until the next call. */
  ByteBuffer value(long record);
}
