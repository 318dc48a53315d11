package org.logdiff.analysis.evidence.witness;

import java.util.OptionalLong;

/**
 * When a transaction's markers were written, by its coordinator's clock: not before {@code
 * decidedMs} and not after {@code completedMs}.
 *
 * @param decidedMs when the end was decided, milliseconds
 * @param completedMs when the coordinator noted that all markers are written; empty if that record
 *     is not there
 */
public record MarkerTime(long decidedMs, OptionalLong completedMs) {
  /** Whether a marker with this timestamp is one of them. */
  public boolean includes(long timestampMs) {
    return timestampMs >= decidedMs && timestampMs <= completedMs.orElse(Long.MAX_VALUE);
  }
}
