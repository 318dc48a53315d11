package org.logdiff.samples;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The tiers of the tests, which CONTRIBUTING.md describes. A JUnit tag puts a test into a later
 * tier. A costly test also names its usual number of cases. The ordinary build tries the first 32nd
 * of them, {@code -Dlogdiff.remaining} the first eighth, and {@code -Dlogdiff.long} all.
 */
public final class Effort {
  /** Takes a second or more. It runs from {@code .ci/run} on. */
  public static final String SLOW = "slow";

  /** Needs a real broker, a browser or a terminal. It runs from {@code .ci/run} on. */
  public static final String EXTERNAL = "external";

  /** Takes so long that it runs only at night and before a release, whatever other tag it has. */
  public static final String LONG = "long";

  private static final boolean IS_THOROUGH = Boolean.getBoolean("logdiff.thorough");
  private static final int DIVISOR =
      Boolean.getBoolean("logdiff.long") ? 1 : Boolean.getBoolean("logdiff.remaining") ? 8 : 32;

  /** Beyond the ordinary build, a law with few seeds still tries this many. */
  private static final int FEWEST = isQuick() ? 1 : 4;

  private Effort() {}

  /** Whether this is the ordinary build. */
  public static boolean isQuick() {
    return !IS_THOROUGH && DIVISOR == 32;
  }

  /** Whether this is the tier before a release, {@code -Dlogdiff.thorough}. */
  public static boolean isThorough() {
    return IS_THOROUGH;
  }

  /** A number of seeds of a law whose further seeds are those of a campaign. */
  public static int of(int usual) {
    return of(usual, usual);
  }

  /** A number of cases, such as seeds. */
  public static int of(int usual, int thorough) {
    return IS_THOROUGH ? thorough : Math.max(Math.min(usual, FEWEST), usual / DIVISOR);
  }

  /** For a test that asserts how many of its cases are of some kind, and so needs them all. */
  public static int whole(int usual, int thorough) {
    return IS_THOROUGH ? thorough : usual;
  }

  /** The distance between the cases that are tried, such as the bits that are flipped. */
  public static int step(int usual, int thorough) {
    return IS_THOROUGH ? thorough : usual * DIVISOR;
  }

  /**
   * One of each {@code n} cases, or all.
   *
   * @param turn which one, so that tests of the same cases take different ones
   */
  public static <T> List<T> oneIn(int n, int turn, List<T> cases) {
    return every(step(n, 1), turn, cases);
  }

  /** As {@link #oneIn}, for a test that needs as many cases in each tier. */
  public static <T> List<T> wholeOneIn(int n, int turn, List<T> cases) {
    return every(whole(n, 1), turn, cases);
  }

  private static <T> List<T> every(int distance, int turn, List<T> cases) {
    int step = Math.min(distance, cases.size());
    return IntStream.range(0, cases.size())
        .filter(i -> i % step == turn % step)
        .mapToObj(cases::get)
        .toList();
  }
}
