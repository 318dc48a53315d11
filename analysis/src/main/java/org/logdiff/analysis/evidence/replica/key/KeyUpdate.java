package org.logdiff.analysis.evidence.replica.key;

/**
 * What is said of a key, in four words: both of its hash; what is to be done; a {@link KeyState}.
 *
 * <p>What is to be done is a mask of the states to raise, or {@link #ADDED}.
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
