package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;

/**
 * What will become of a replica's open transactions, and why its aborted ones were aborted.
 *
 * @param open the oldest first
 * @param aborts by their markers; all that timed out, and the others that are listed
 * @param lostMarkers those that all replicas lack
 */
public record Fates(List<Outlook> open, List<Abort> aborts, List<LostMarker> lostMarkers) {
  public static final Fates NONE = new Fates(List.of(), List.of(), List.of());
}
