package org.logdiff.analysis.diagnosis.check;

import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.privacy.Shown;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * No producer snapshot lies beyond the log's end. A broker drops such a one when it starts. Source:
 * {@code ProducerStateManager.truncateAndReload}, Kafka 4.4.0.
 */
final class SnapshotOffsetCheck implements ReplicaCheck {
  private final ReplicaFindings findings;

  SnapshotOffsetCheck(ReplicaFindings findings) {
    this.findings = findings;
  }

  @Override
  public void end(WalkedLog state) {
    Replica replica = findings.context().replica();
    for (Replica.SnapshotAt snapshot : replica.snapshots()) {
      if (snapshot.offset() > replica.logEndOffset()
          && Copying.ofFileAhead(replica, snapshot.file()) != Copying.EXPLAINS) {
        findings.add(
            findings
                .draft(
                    FindingKind.SNAPSHOT_BEYOND_LOG_END,
                    "a producer snapshot is beyond the log end offset")
                .at(snapshot.offset())
                .observed(
                    Shown.fileName(snapshot.file())
                        + ", and the log ends at "
                        + replica.logEndOffset())
                .derived(
                    "the log was once longer: it has lost its end, or was copied earlier than the snapshot",
                    "1")
                .effect(
                    "none from the snapshot itself: " + AtStart.DROPS_SNAPSHOT_BEYOND_END.words())
                .exhibit(
                    snapshot.file(),
                    0,
                    ProducerSnapshot.sizeBytes(snapshot.state().producerEntries().size()),
                    snapshot.offset(),
                    "the snapshot"));
      }
    }
  }
}
