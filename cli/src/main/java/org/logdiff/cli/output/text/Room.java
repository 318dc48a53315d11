package org.logdiff.cli.output.text;

/**
 * How much a comparison's first screen says. Each has the verdict, every kind of error, and whether
 * a fault may hide elsewhere. The first that fits a terminal is printed, or else {@link #TIGHT}.
 */
public enum Room {
  AMPLE,
  /** Without the story of the cause, and with fewer examples. */
  SHORT,
  /** Without the past, and with one example of each fault. Warnings beside errors are counted. */
  TIGHT,
  /**
   * For an answer that overflows even a tall terminal. Only the gravest errors have examples, and
   * the later steps share a line.
   */
  LEAST;

  public boolean isTight() {
    return compareTo(TIGHT) >= 0;
  }
}
