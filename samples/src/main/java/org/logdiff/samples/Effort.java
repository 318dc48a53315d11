package org.logdiff.samples;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How much a costly test tries: a fixed part in the ordinary build, and all with {@code
 * -Dlogdiff.thorough}.
 */
public final class Effort {
  private static final boolean IS_THOROUGH = Boolean.getBoolean("logdiff.thorough");

  private Effort() {}

  /** One of two numbers, as of seeds. */
  public static int of(int ordinary, int thorough) {
    return IS_THOROUGH ? thorough : ordinary;
  }

  /**
   * One of each {@code n} cases, or all.
   *
   * @param turn which one, so that tests of the same cases take different ones
   */
  public static <T> List<T> oneIn(int n, int turn, List<T> cases) {
    return IntStream.range(0, cases.size())
        .filter(i -> IS_THOROUGH || i % n == turn % n)
        .mapToObj(cases::get)
        .toList();
  }
}
