package org.logdiff.analysis.evidence.replica.key;

/**
 * A question to {@link KeyNotes}: which keys are wanted, and in which views each record counts. The
 * answer is the latest record of each wanted key in each view. Sets of views and of replicas are
 * bit masks. Several threads call the methods.
 */
public interface RecordViews {
  /** The number of views. */
  int count();

  /** The views in which a transactional batch counts, if all replicas have it. */
  long ofTransactional(long producerId, long baseOffset, long lastOffset);

  /** The views in which a record outside transactions counts, if all replicas have it. */
  long ofNonTransactional(long offset);

  /** The views of those holders of a record whose range covers its offset. */
  long ofHolders(int holders, long offset);

  /** Whether the wanted keys are those of the records that a replica lacks. */
  boolean wantsOnlyLacked();

  /** Otherwise: whether a record that counts in these views makes its key a wanted one. */
  default boolean wantsKey(long views, long offset) {
    return false;
  }

  /** What a view keeps of its latest record. A later record has a larger state, and 0 is none. */
  long state(long offset, boolean isTombstone, int holders);
}
