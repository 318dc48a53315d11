package org.logdiff.analysis.diagnosis.check;

import java.util.Comparator;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * A broker that finds no producer snapshot after a clean shutdown does not read the log, and so
 * forgets its open transactions. Source: {@code UnifiedLog.rebuildProducerState}, Kafka 4.4.0.
 */
record MissingSnapshotCheck(ReplicaFindings findings, PartitionDirectory directory)
    implements ReplicaCheck {

  @Override
  public void end(WalkedLog log) {
    Replica replica = findings.context().replica();
    if (replica.copy().wasStoppedCleanly() && !findsSnapshot(replica)) {
      log.open()
          .filter(open -> open.openLastOffset() >= replica.logStartOffset())
          .filter(open -> !log.hides(open.openFirstOffset(), replica.logEndOffset()))
          .min(Comparator.comparingLong(ProducerState::openFirstOffset))
          .ifPresent(open -> tell(replica, open));
    }
  }

  /**
   * {@code ProducerStateManager.removeStraySnapshots} deletes those within the log that are at no
   * segment's base. The recovery of a segment without its index takes a new one.
   */
  private boolean findsSnapshot(Replica replica) {
    return directory.segments().stream().anyMatch(files -> files.offsetIndex().isEmpty())
        || directory.producerSnapshots().stream()
            .mapToLong(file -> file.name().offset().orElseThrow())
            .anyMatch(at -> at >= active(replica).baseOffset() || replica.isSegmentBase(at));
  }

  private static Segment active(Replica replica) {
    return replica.segments().get(replica.segments().size() - 1);
  }

  private void tell(Replica replica, ProducerState open) {
    Segment active = active(replica);
    findings.add(
        findings
            .draft(
                FindingKind.SNAPSHOT_MISMATCH,
                "the producer snapshots are missing, so "
                    + AtStart.FORGETS_OPEN_TRANSACTION.words()
                    + " that is open since offset "
                    + open.openFirstOffset())
            .at(open.openFirstOffset())
            .of(open.producerId())
            .sure(Confidence.INFERRED)
            .assuming("the .snapshot files are missing on the broker, and not only in this copy")
            .observed("no marker ends the data of producer " + open.producerId())
            .derived(
                "after a clean shutdown, a broker without a snapshot reads the log only if it has to recover a segment",
                "4, snapshot B")
            .effectOnCommitted(
                "the broker serves the records of that transaction at once, and even after an ABORT")
            .detail(FindingDetail.of(it -> it.files.hasNoSnapshot = true))
            .exhibit(
                active.log().path(),
                0,
                active.sizeBytes(),
                active.baseOffset(),
                "the active segment, whose recovery would restore the producer state"));
  }
}
