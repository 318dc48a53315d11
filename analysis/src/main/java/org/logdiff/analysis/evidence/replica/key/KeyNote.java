package org.logdiff.analysis.evidence.replica.key;

/**
 * What {@link KeyNotes} keep of a record beside its key's hash, in one word. From the lowest bit:
 * whether a replica lacks the record, whether it is a tombstone, whether it is transactional, the
 * replicas that have it, and its place. The place of a transactional record is its batch's number
 * in {@link NotedBatches} and its offset delta. The place of any other record is its offset.
 */
final class KeyNote {
  /** With the two words of the hash, which come first. */
  static final int WORDS = 3;

  static final int AFTER_HASH = 2;

  /** The place of a record whose numbers are too large for a note. */
  static final long NO_PLACE = -1;

  private static final int LACKED = 1;
  private static final int TOMBSTONE = 2;
  private static final int TRANSACTIONAL = 4;
  private static final int HOLDERS_SHIFT = 3;
  private static final int PLACE_SHIFT = 18;
  private static final int PLACE_BITS = Long.SIZE - PLACE_SHIFT;
  private static final int DELTA_BITS = 19;

  private KeyNote() {}

  static long place(long offset) {
    return offset >>> PLACE_BITS == 0 ? offset : NO_PLACE;
  }

  static long place(int batch, long offsetDelta) {
    return offsetDelta >>> DELTA_BITS == 0
        ? place((long) batch << DELTA_BITS | offsetDelta)
        : NO_PLACE;
  }

  /**
   * @param holders a mask of at most 15 replicas
   */
  static long of(
      long place, int holders, boolean isTransactional, boolean isTombstone, boolean isLacked) {
    return place << PLACE_SHIFT
        | holders << HOLDERS_SHIFT
        | (isTransactional ? TRANSACTIONAL : 0)
        | (isTombstone ? TOMBSTONE : 0)
        | (isLacked ? LACKED : 0);
  }

  static boolean isLacked(long note) {
    return (note & LACKED) != 0;
  }

  static boolean isTombstone(long note) {
    return (note & TOMBSTONE) != 0;
  }

  static boolean isTransactional(long note) {
    return (note & TRANSACTIONAL) != 0;
  }

  static int holders(long note) {
    return ((int) note & (1 << PLACE_SHIFT) - 1) >>> HOLDERS_SHIFT;
  }

  /** Of a record that is not transactional. */
  static long offset(long note) {
    return note >>> PLACE_SHIFT;
  }

  /** Of a transactional record. */
  static int batch(long note) {
    return (int) (note >>> PLACE_SHIFT + DELTA_BITS);
  }

  /** Of a transactional record. */
  static long offsetDelta(long note) {
    return note >>> PLACE_SHIFT & (1 << DELTA_BITS) - 1;
  }
}
