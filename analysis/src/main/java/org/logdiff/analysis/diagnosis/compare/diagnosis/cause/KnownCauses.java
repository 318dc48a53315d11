package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;

/**
 * The ways in which some replicas (the holders) can come to have a value that others (the losers)
 * lack.
 *
 * <p>Each class says what happened in Kafka, what that leaves in the files, and what rules it out.
 * Its example is a test ({@code CauseExamplesTest}). In an example, {@code k=-} is a tombstone,
 * {@code kill}, {@code cut} and {@code away} take a replica out of the ISR until it is {@code
 * back}, {@code p1} is a transactional producer, {@code clean} compacts until {@code
 * delete.retention.ms} has passed, and a dot is an offset without a record.
 */
public final class KnownCauses {
  private KnownCauses() {}

  /**
   * The order breaks ties between equally supported causes, and each cause sees what the earlier
   * ones have found.
   */
  public static List<Cause> all(CauseEvidence evidence) {
    MissingMarkers markers = new MissingMarkers(evidence);
    return List.of(
        new MissedTombstone(evidence),
        new OtherOutcome(evidence),
        // A cleaner went by the wrong outcome of a transaction, or a replica missed the value.
        new UncommittedRecordKept(evidence),
        new SharedMissedAbort(markers),
        new ValueRemovedAsAborted(evidence, markers),
        new MissedCommit(evidence),
        new TombstoneWithoutMarker(evidence),
        new MissedValue(),
        new MissedAbort(evidence),
        // A cleaner went by a record that was later truncated.
        new UncleanElection(evidence),
        new TruncatedTombstone(evidence),
        new TruncatedAbort(evidence),
        new DivergedTombstone(evidence),
        // No replica had the marker, and their cleaners went by different later ones.
        new SkippedMarker(evidence),
        // These are the last resorts.
        new TombstoneMissedByAll(evidence),
        new RestoredReplica(evidence),
        new CleanedPastHighWatermark(evidence),
        new SkippedTombstone(evidence),
        new LostRange(evidence),
        // Only several keys together show this.

        new TombstoneCount(evidence.partition()));
  }
}
