package org.logdiff.samples;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The tiers of the tests. A costly test tries a fixed part of its cases with {@code
 * -Dlogdiff.remaining}, as {@code .ci/run} does, an eighth of that part in the ordinary build, and
 * all cases with {@code -Dlogdiff.thorough}. A test that cannot be divided gets one of the JUnit
 * tags, which {@code pom.xml} leaves out of the ordinary build.
 */
public final class Effort {
  /** Takes several seconds. */
  public static final String SLOW = "slow";

  /** Takes a quarter of a minute or more. */
  public static final String LONG = "long";

  /** Needs a real broker, a browser or a terminal. */
  public static final String EXTERNAL = "external";

  private static final boolean IS_THOROUGH = Boolean.getBoolean("logdiff.thorough");
  private static final int DIVISOR = Boolean.getBoolean("logdiff.remaining") ? 1 : 8;

  private Effort() {}

  /** A number of cases, such as seeds. */
  public static int of(int inCi, int thorough) {
    return IS_THOROUGH ? thorough : Math.max(Math.min(inCi, 1), inCi / DIVISOR);
  }

  /** The distance between the cases that are tried, such as the bits that are flipped. */
  public static int step(int inCi, int thorough) {
    return IS_THOROUGH ? thorough : inCi * DIVISOR;
  }

  /**
   * One of each {@code n} cases, or all.
   *
   * @param turn which one, so that tests of the same cases take different ones
   */
  public static <T> List<T> oneIn(int n, int turn, List<T> cases) {
    int step = Math.min(step(n, 1), cases.size());
    return IntStream.range(0, cases.size())
        .filter(i -> i % step == turn % step)
        .mapToObj(cases::get)
        .toList();
  }
}
