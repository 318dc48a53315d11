package org.logdiff.analysis.cleaner.table;

import java.util.OptionalLong;

/**
 * Which rows a table has, and for which time.
 *
 * @param offset shows only this offset, with the loss that it belongs to
 * @param listedRecords about how many records of all losses are listed; 0 for a few examples
 */
public record TableRequest(
    long atMs, boolean supposesPass, OptionalLong offset, int listedRecords) {
  /** A few examples, on the logs as they are. */
  public static TableRequest examples(long atMs) {
    return new TableRequest(atMs, false, OptionalLong.empty(), 0);
  }
}
