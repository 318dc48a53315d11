package org.logdiff.analysis.diagnosis.check;

import java.util.OptionalInt;
import org.logdiff.analysis.diagnosis.check.core.BatchCheck;
import org.logdiff.analysis.diagnosis.check.core.OrdinaryBatches;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;

/**
 * The leader epochs of batches do not go down, and are those that leader-epoch-checkpoint gives
 * their offsets. Batches that contradict the checkpoint are out of order if the batch before has a
 * higher epoch or the one after a lower one; else it is the checkpoint that lacks something.
 *
 * <p>A checkpoint that is not there knows no epoch; one that is damaged is not asked. The
 * checkpoint may have more: a leader notes its epoch before it writes, and records are cleaned
 * away. Nothing is said of batches below the log start, whose epochs are dropped from it; and
 * little of those below its first entry, for it is written as soon as the log start rises, and the
 * log start's own checkpoint up to a minute later ({@link LeaderEpochs#allows}).
 *
 * <p>Source: {@code LeaderEpochFileCache}, Kafka 4.4.0.
 */
final class LeaderEpochCheck implements BatchCheck {
  private static final int NO_EPOCH = -1;

  private final ReplicaFindings findings;
  private final LeaderEpochs checkpoint;
  private final boolean knowsCheckpoint;
  private final long logStartOffset;

  private WalkedBatch told;
  private WalkedBatch before;
  private WalkedBatch first;
  private WalkedBatch latest;
  private int batches;

  LeaderEpochCheck(ReplicaFindings findings) {
    Replica replica = findings.context().replica();
    this.findings = findings;
    checkpoint = replica.leaderEpochs();
    knowsCheckpoint =
        isChecked(replica)
            && !findings
                .context()
                .isDamaged(replica.directory().resolve(LeaderEpochCheckpoint.FILE_NAME));
    logStartOffset = replica.logStartOffset();
  }

  /** Where the indexes are there and this file is not, the broker most likely lacks it too. */
  static boolean isChecked(Replica replica) {
    return replica.inventory().knows(EvidenceKind.LEADER_EPOCHS)
        || replica.inventory().has(EvidenceKind.OFFSET_INDEXES);
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog state) {
    told = batch;
    if (epoch(batch) == NO_EPOCH || batch.baseOffset() < logStartOffset) {
      return;
    }
    boolean isContradicted = isContradicted(batch);
    if (!isContradicted || first != null && epoch(batch) != epoch(latest)) {
      close(batch);
    }
    if (isContradicted) {
      first = first == null ? batch : first;
      latest = batch;
      batches++;
    } else {
      if (before != null && first == null && epoch(batch) < epoch(before) && !knowsCheckpoint) {
        outOfOrder(batch, before, batch, 1);
      }
      before = batch;
    }
  }

  /**
   * A batch that is contradicted, has no epoch or lies below the log start tells nothing of others.
   */
  @Override
  public long wantedOffset() {
    if (told != before) {
      return Long.MIN_VALUE;
    }
    return knowsCheckpoint ? checkpoint.nextStartAbove(told.baseOffset()) : Long.MAX_VALUE;
  }

  @Override
  public void passed(OrdinaryBatches batches) {
    before = batches.latest();
  }

  @Override
  public void end(WalkedLog state) {
    close(null);
  }

  private boolean isContradicted(WalkedBatch batch) {
    return knowsCheckpoint && !checkpoint.allows(epoch(batch), batch.baseOffset());
  }

  private static int epoch(WalkedBatch batch) {
    return batch.header().partitionLeaderEpoch();
  }

  /** The stretch of batches that the checkpoint contradicts has ended. */
  private void close(WalkedBatch after) {
    if (first == null) {
      return;
    }
    if (before != null && epoch(before) > epoch(first)) {
      outOfOrder(first, before, first, batches);
    } else if (after != null && epoch(after) < epoch(first)) {
      outOfOrder(first, first, after, batches);
    } else if (epoch(first) <= checkpoint.latest().orElse(Integer.MAX_VALUE)
        || !Copying.mayExplainMissingEntry(
            findings.context().replica(), first.baseOffset(), Long.MAX_VALUE)) {
      mismatch();
    }
    before = latest;
    first = null;
    batches = 0;
  }

  private void outOfOrder(WalkedBatch subject, WalkedBatch higher, WalkedBatch lower, int count) {
    findings.add(
        findings
            .draft(
                FindingKind.LEADER_EPOCH_OUT_OF_ORDER,
                "the leader epoch goes down from "
                    + epoch(higher)
                    + " at "
                    + higher.baseOffset()
                    + " to "
                    + epoch(lower)
                    + " at "
                    + lower.baseOffset())
            .at(subject.baseOffset())
            .observed(
                "the batch at "
                    + subject.baseOffset()
                    + " has leader epoch "
                    + epoch(subject)
                    + (count > 1 ? ", like " + (count - 1) + " more after it" : "")
                    + text(checkpoint.epochAt(subject.baseOffset())))
            .derived(
                "leader epochs only increase; the checksum does not cover this field, so either it"
                    + " is damaged, or a log with another leader epoch history was continued",
                "5.3 n")
            .effect("followers may truncate or keep the wrong records when leaders change")
            .exhibit(higher, "the higher epoch")
            .exhibit(lower, "the lower epoch after it"));
  }

  private String text(OptionalInt expected) {
    return !knowsCheckpoint
        ? ""
        : expected.isEmpty()
            ? "; leader-epoch-checkpoint has none for that offset"
            : "; leader-epoch-checkpoint says " + expected.getAsInt();
  }

  private void mismatch() {
    findings.add(
        findings
            .draft(
                FindingKind.LEADER_EPOCH_CHECKPOINT_MISMATCH,
                "leader-epoch-checkpoint lacks leader epoch "
                    + epoch(first)
                    + ", which the batches from offset "
                    + first.baseOffset()
                    + " on have")
            .at(first.baseOffset())
            .observed(
                "the batch at "
                    + first.baseOffset()
                    + " has leader epoch "
                    + epoch(first)
                    + (batches > 1 ? ", like " + (batches - 1) + " more after it" : "")
                    + text(checkpoint.epochAt(first.baseOffset())))
            .derived(
                "a replica records each epoch at its first batch, and keeps the entry while the log has batches of that epoch",
                "1")
            .effect(
                "none yet; after a leader change, followers of this replica may truncate too much or too little")
            .exhibit(first, "the epoch in the log"));
  }
}
