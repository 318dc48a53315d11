package org.logdiff.analysis.replica.key;

/**
 * What is said of a key, in four words: both of its hash; what is to be done; a {@link KeyState}.
 *
 * <p>What is to be done is a mask of the states to raise, if it is above zero. Below zero it tells
 * of a record that was met: the complement of twice the mask of replicas that have it, plus one if
 * the key is to be added.
 */
final class KeyChange {
  static final int WORDS = 4;

  /** Places within the words. */
  static final int WHAT = 2;

  static final int STATE = 3;

  /** To be added, and nothing else. */
  static final long ADDED = met(0, true);

  private KeyChange() {}

  static long met(int replicas, boolean isTouched) {
    return ~((long) replicas << 1 | (isTouched ? 1 : 0));
  }

  static boolean isAdded(long what) {
    return what < 0 && (what & 1) == 0;
  }

  static boolean isMet(long what) {
    return what < 0;
  }

  /** The replicas that have a record that was met. */
  static int replicas(long what) {
    return (int) (~what >>> 1);
  }
}
