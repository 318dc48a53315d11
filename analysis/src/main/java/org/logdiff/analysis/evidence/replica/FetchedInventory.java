package org.logdiff.analysis.evidence.replica;

import org.logdiff.analysis.evidence.fetched.FetchedReplica;

/** What Kafka's protocol tells of a replica. All else is unknown, whatever its files look like. */
final class FetchedInventory {
  private FetchedInventory() {}

  static Inventory of(FetchedReplica replica, boolean hasAborted) {
    return Inventory.NOTHING_KNOWN
        // An entry without its marker is left out. That casts no doubt on the other entries.
        .with(EvidenceKind.TRANSACTION_INDEXES, hasAborted, replica.hasAllAborted())
        .with(
            EvidenceKind.LEADER_EPOCHS, !replica.leaderEpochs().isEmpty(), replica.logBytes() == 0)
        .with(EvidenceKind.HIGH_WATERMARK, Availability.PRESENT)
        .with(EvidenceKind.LOG_START_CHECKPOINT, Availability.PRESENT)
        // A running broker has none.
        .with(EvidenceKind.CLEAN_SHUTDOWN_MARKER, Availability.ABSENT)
        .with(
            EvidenceKind.REMOTE_SEGMENTS,
            replica.logStartOffset() < replica.localStartOffset(),
            true);
  }
}
