package org.logdiff.cli.output.text;

/**
 * How much a comparison's first screen says. The first of these that fits a terminal is printed.
 * Each has the verdict, every kind of error, the whole plan, and whether a fault may hide
 * elsewhere.
 */
public enum Room {
  AMPLE,
  /** Without the story of the cause, and with fewer examples. */
  SHORT,
  /** Without the past, and with one example of each fault. Warnings beside errors are counted. */
  TIGHT
}
