package org.logdiff.analysis.diagnosis.cleaner.table;

import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Which rows a table has, and for which time.
 *
 * @param offsets shows only these offsets, with the losses that they belong to; empty for all
 *     losses
 * @param listedRecords about how many records of all losses are listed; 0 for a few examples
 */
public record TableRequest(
    long atMs, boolean supposesPass, Optional<SortedSet<Long>> offsets, int listedRecords) {
  /** A few examples, on the logs as they are. */
  public static TableRequest examples(long atMs) {
    return new TableRequest(atMs, false, Optional.empty(), 0);
  }

  /** The same with only some offsets. */
  public TableRequest only(Collection<Long> asked) {
    return new TableRequest(atMs, supposesPass, Optional.of(new TreeSet<>(asked)), listedRecords);
  }
}
