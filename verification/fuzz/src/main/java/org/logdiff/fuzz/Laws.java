package org.logdiff.fuzz;

/** Assertions that need no {@code -ea}. */
final class Laws {
  private Laws() {}

  static void require(boolean holds, String law) {
    if (!holds) {
      throw new AssertionError(law);
    }
  }
}
