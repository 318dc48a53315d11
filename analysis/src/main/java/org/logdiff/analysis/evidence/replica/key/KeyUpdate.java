package org.logdiff.analysis.evidence.replica.key;

/**
 * The layout of one update of a key, in four longs: two for the key's hash, one for the operation,
 * and one for a {@link KeyState}.
 *
 * <p>The operation is a mask of the states to raise, or {@link #ADDED}.
 */
final class KeyUpdate {
  static final int WORDS = 4;

  /** Places within the words. */
  static final int WHAT = 2;

  static final int STATE = 3;

  /** To be added, and nothing else. */
  static final long ADDED = -1;

  private KeyUpdate() {}

  static boolean isAdded(long what) {
    return what == ADDED;
  }
}
