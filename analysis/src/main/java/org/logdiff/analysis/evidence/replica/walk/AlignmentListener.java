package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;

/**
 * Told what the replicas hold, by ascending offset within one chunk. Masks have bit r set for
 * replica number r. Cursors are valid during the call only.
 */
public interface AlignmentListener {
  /**
   * A batch. The replicas of the mask hold the very same bytes there.
   *
   * @param first the lowest replica of the mask, standing on the batch
   */
  void batch(int mask, ReplicaCursor first, Alignment alignment) throws IOException;

  /**
   * Whether batches that say the same in other bytes may be told as equal ones are: each batch, and
   * their records once, if they are wanted.
   */
  default boolean takesSameContentAsEqual() {
    return false;
  }

  /**
   * Whether of batches that all replicas have, and that only go on with the one before ({@link
   * org.logdiff.format.batch.SegmentCursor#passAlike}), the first and the last are enough.
   *
   * @param first standing on the one that was told
   */
  default boolean isContentWithLastAlike(ReplicaCursor first) {
    return false;
  }

  /**
   * Such batches go on to one that is not told otherwise.
   *
   * @param last standing on it
   */
  default void alikeTo(ReplicaCursor last) {}

  /**
   * Whether the records of a batch are wanted that is equal on all replicas of the mask. Where
   * batches differ, records are always told.
   */
  boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment);

  /** Whether it is to be told if the records that were just wanted cannot be read. */
  default boolean wantsTrouble() {
    return true;
  }

  /**
   * An offset at which the replicas of the mask have a record.
   *
   * @param areEqualBytes whether all of them come from batches told as equal; then only the lowest
   *     replica's cursor stands on the record
   */
  void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) throws IOException;

  /** A span that is no intact batch. */
  void span(ReplicaCursor cursor) throws IOException;

  /** Offsets, both inclusive, of which a replica cannot say what it holds. */
  void unknown(int replica, long first, long last);

  /** A batch whose checksum holds and whose records cannot be read. */
  void undecodable(ReplicaCursor cursor, String trouble);

  /** Whether the rest of the chunk, from the batches at this offset on, need not be read. */
  default boolean isDoneAt(long baseOffset) {
    return false;
  }

  /** The end of the chunk. */
  default void end() {}
}
