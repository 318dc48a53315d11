package org.logdiff.analysis.evidence.witness;

import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.privacy.Shown;

/**
 * A record of {@code __cluster_metadata}: when it was written and where it is.
 *
 * @param offset log offset; of a record in a snapshot, the snapshot's end offset
 * @param timestampMs by the controller's clock; of a snapshot, that of the last record it contains
 * @param isSnapshot whether the record is part of a snapshot: what it says came about before
 */
public record RecordPoint(long offset, long timestampMs, boolean isSnapshot, Sighting sighting) {
  /** The record as an exhibit of a finding. */
  public Exhibit exhibit(String shows) {
    return new Exhibit(
        Shown.fileName(sighting.logDir()),
        sighting.file(),
        sighting.position(),
        sighting.length(),
        offset,
        shows);
  }
}
