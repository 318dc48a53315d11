package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.diagnosis.transaction.StableOffset;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.privacy.Shown;

/**
 * What the checkpoints of the log dir say of the partition lies within its log.
 *
 * <table>
 * <caption>Rows</caption>
 * <tr><td>high watermark</td><td>not above the log end: what was replicated is there</td></tr>
 * <tr><td>recovery point</td><td>not above the log end: what was flushed is there</td></tr>
 * <tr><td>log start</td><td>not above the log end: a broker drops the whole log then</td></tr>
 * <tr><td>cleaner's first dirty offset</td><td>not above the log end; the broker sets it back</td></tr>
 * <tr><td>cleaner's first dirty offset</td><td>not above the last stable offset: a cleaner does not
 * pass an open transaction (the open-transaction law). One that begins below the log start counts only if the producer snapshot has it open: what
 * ended it may be gone with the rest that was there</td></tr>
 * </table>
 *
 * <p>Between log start, last stable offset and high watermark nothing can be held: the two that are
 * stored are written at different times, and lag.
 *
 * <p>Source: {@code LogManager.loadLog}, {@code UnifiedLog}, {@code
 * LogCleanerManager.cleanableOffsets}, Kafka 4.4.0.
 */
final class StoredOffsetsCheck implements ReplicaCheck {
  private final ReplicaFindings findings;
  private final ReplicaSource source;

  StoredOffsetsCheck(ReplicaFindings findings, ReplicaSource source) {
    this.findings = findings;
    this.source = source;
  }

  @Override
  public void end(WalkedLog state) throws IOException {
    Replica replica = findings.context().replica();
    judge(
        OffsetCheckpoint.Kind.HIGH_WATERMARK,
        replica.highWatermark(),
        FindingKind.HIGH_WATERMARK_BEYOND_LOG_END,
        "the checkpointed high watermark is beyond the log end offset",
        "records that were replicated are missing here: the log has lost its end, or was copied earlier than the checkpoint",
        "if this replica becomes the leader before it has caught up, committed records are lost");
    judge(
        OffsetCheckpoint.Kind.RECOVERY_POINT,
        replica.lastStop().recoveryPoint(),
        FindingKind.RECOVERY_POINT_BEYOND_LOG_END,
        "the recovery point is beyond the log end offset",
        "records that were flushed are missing here: the log has lost its end, or was copied earlier than the checkpoint",
        "if this replica becomes the leader before it has caught up, committed records may"
            + " be lost");
    judge(
        OffsetCheckpoint.Kind.LOG_START,
        LogDir.entry(source.logDir().logStartOffsets(), source.partition()),
        FindingKind.LOG_START_BEYOND_LOG_END,
        "the checkpointed log start offset is beyond the log end offset",
        AtStart.DROPS_LOG.words(),
        "everything in this replica is about to be lost");
    judge(
        OffsetCheckpoint.Kind.CLEANER,
        replica.cleanedTo(),
        FindingKind.CLEANER_CHECKPOINT_OUT_OF_RANGE,
        "the cleaner checkpoint is beyond the log end offset",
        "the cleaner resets it to the log start offset at its next pass",
        null);
    judgeLastStable(state);
  }

  private void judgeLastStable(WalkedLog state) throws IOException {
    Replica replica = findings.context().replica();
    OptionalLong cleanedTo = replica.cleanedTo();
    Optional<Long> open =
        passedBySnapshot(state, replica).or(() -> state.oldestOpenFrom(replica.logStartOffset()));
    if (cleanedTo.isEmpty()
        || open.isEmpty()
        || Copying.mayExplainCleanerOffset(replica)
        || cleanedTo.getAsLong() > replica.logEndOffset()
        || open.get() >= cleanedTo.getAsLong()
        || state.hides(open.get(), replica.logEndOffset())) {
      return;
    }
    findings.add(
        findings
            .draft(
                FindingKind.CLEANED_BEYOND_OPEN_TRANSACTION,
                "the cleaner checkpoint is beyond an open transaction")
            .at(open.get())
            .observed(
                OffsetCheckpoint.Kind.CLEANER.fileName()
                    + " says "
                    + cleanedTo.getAsLong()
                    + "; a transaction that is open at the log's end begins at "
                    + open.get())
            .derived(
                "compaction never goes past an open transaction, so this replica once had its marker",
                "law D")
            .sure(Confidence.INFERRED)
            .assuming(
                "the checkpoint belongs to this log: the replica was not rebuilt or restored since")
            .effectOnCommitted(
                "nothing from "
                    + Math.max(open.get(), replica.logStartOffset())
                    + " on, until the transaction ends")
            .exhibit(
                source.logDir().path().resolve(OffsetCheckpoint.Kind.CLEANER.fileName()),
                0,
                0,
                cleanedTo.getAsLong(),
                "the line of " + Shown.partition(findings.context().partition())));
  }

  /**
   * First offset of a transaction that only the snapshot has open, if the cleaner has passed it.
   */
  private static Optional<Long> passedBySnapshot(WalkedLog state, Replica replica)
      throws IOException {
    for (ProducerState open : state.openBySnapshot(replica)) {
      if (StableOffset.isPassedByCleaner(replica, open.openFirstOffset())) {
        return Optional.of(open.openFirstOffset());
      }
    }
    return Optional.empty();
  }

  private void judge(
      OffsetCheckpoint.Kind checkpoint,
      OptionalLong offset,
      FindingKind kind,
      String summary,
      String meaning,
      String effect) {
    Replica replica = findings.context().replica();
    if (offset.isEmpty() || offset.getAsLong() <= replica.logEndOffset()) {
      return;
    }
    Copying copying = Copying.ofCheckpointAhead(replica, checkpoint);
    // If the log start only follows the high watermark, the question about that checkpoint covers
    // both.
    if (copying == Copying.EXPLAINS
        || (copying == Copying.MAY_EXPLAIN
            && checkpoint == OffsetCheckpoint.Kind.LOG_START
            && offset.getAsLong() <= replica.highWatermark().orElse(0))) {
      return;
    }
    FindingDraft draft =
        findings
            .draft(kind, summary)
            .doubtedIf(
                copying == Copying.MAY_EXPLAIN
                    && checkpoint == OffsetCheckpoint.Kind.HIGH_WATERMARK,
                CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)
            .at(offset.getAsLong())
            .observed(
                checkpoint.fileName()
                    + " says "
                    + offset.getAsLong()
                    + "; the log ends at "
                    + replica.logEndOffset())
            .derived(meaning, "1")
            .exhibit(
                source.logDir().path().resolve(checkpoint.fileName()),
                0,
                0,
                offset.getAsLong(),
                "the line of " + Shown.partition(findings.context().partition()));
    findings.add(effect == null ? draft : draft.effect(effect));
  }
}
