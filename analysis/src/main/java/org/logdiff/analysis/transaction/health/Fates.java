package org.logdiff.analysis.transaction.health;

import java.util.List;

/**
 * What will become of a replica's open transactions, and why its aborted ones were aborted.
 *
 * @param open the oldest first
 * @param aborts by their markers; all that timed out, and the others that are listed
 */
public record Fates(List<Outlook> open, List<Abort> aborts) {
  public static final Fates NONE = new Fates(List.of(), List.of());
}
