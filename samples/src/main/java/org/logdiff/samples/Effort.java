package org.logdiff.samples;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The tiers of the tests. A costly test tries a fixed part of its cases in the ordinary build, an
 * eighth of that part with {@code -Dlogdiff.quick}, and all cases with {@code -Dlogdiff.thorough}.
 * A test that cannot be divided gets one of the JUnit tags, which {@code pom.xml} selects.
 */
public final class Effort {
  /** Takes several seconds: left out of the quick tier. */
  public static final String SLOW = "slow";

  /** Takes a quarter of a minute or more: run only by {@code .ci/run} and {@code tools/nightly}. */
  public static final String LONG = "long";

  /** Needs a real broker, a browser or a terminal: run as a {@link #LONG} test is. */
  public static final String EXTERNAL = "external";

  private static final boolean IS_THOROUGH = Boolean.getBoolean("logdiff.thorough");
  private static final int DIVISOR = Boolean.getBoolean("logdiff.quick") ? 8 : 1;

  private Effort() {}

  /** A number of cases, such as seeds. */
  public static int of(int ordinary, int thorough) {
    return IS_THOROUGH ? thorough : Math.max(Math.min(ordinary, 1), ordinary / DIVISOR);
  }

  /** The distance between the cases that are tried, such as the bits that are flipped. */
  public static int step(int ordinary, int thorough) {
    return IS_THOROUGH ? thorough : ordinary * DIVISOR;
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
