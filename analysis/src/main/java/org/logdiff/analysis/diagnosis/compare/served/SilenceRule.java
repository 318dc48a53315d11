package org.logdiff.analysis.diagnosis.compare.served;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Disputes.Last;
import org.logdiff.analysis.diagnosis.assess.Silence;
import org.logdiff.analysis.diagnosis.compare.evidence.CopiedRanges;
import org.logdiff.analysis.diagnosis.compare.evidence.LackedRuns;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.EventTable;
import org.logdiff.analysis.diagnosis.transaction.Outcomes.Outcome;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;

/**
 * Decides which changes of a key need a question (docs/internals/semantics.md, 5.10). A replica may
 * be given what a source has without a question only in two cases:
 *
 * <ol>
 *   <li>A given file shows the reason: a tombstone, a newer value, a marker, the coordinator's
 *       decision, or damage.
 *   <li>The change removes a value that two replicas lack. A copy does not count, and those that
 *       lack the value in a long run count as one.
 * </ol>
 *
 * <p>No list of causes is complete, so this class reads only the records, and no finding.
 */
final class SilenceRule {
  private final List<ReplicaRange> ranges;
  private final EventTable batches;
  private final PartitionTransactions transactions;
  private final CopiedRanges copied;

  private final Optional<LackedRuns> runs;

  /** By replica: its log start, or a lower offset if nothing explains that start. */
  private final long[] dueFromOffsets;

  SilenceRule(PartitionEvidence evidence, long[] dueFromOffsets) {
    this.dueFromOffsets = dueFromOffsets;
    runs = evidence.details().map(PartitionEvidence.Details::runs);
    ranges = evidence.context().ranges();
    batches = evidence.survey().events;
    transactions = evidence.transactions();
    copied = new CopiedRanges(evidence.context(), evidence.outages());
  }

  /** The parameters are those of {@code Disputes.Key}. */
  Silence of(List<Last> committed, List<Last> open) {
    return new OfKey(committed, open).silence();
  }

  /** A record outside a transaction counts as committed. */
  private boolean isCommitted(int holder, Last record) {
    return batches
        .dataAt(record.offset(), holder)
        .map(batch -> hasOutcome(batch, true))
        .orElse(true);
  }

  private boolean isAborted(int holder, Last record) {
    return batches
        .dataAt(record.offset(), holder)
        .filter(batch -> hasOutcome(batch, false))
        .isPresent();
  }

  /** Whether the files prove that the holder lacks the marker of a record's transaction. */
  private boolean lacksMarker(int holder, Last record) {
    return batches
        .dataAt(record.offset(), holder)
        .flatMap(this::partOf)
        .flatMap(part -> transactions.loss(part, holder))
        .filter(PartitionTransactions::isProven)
        .isPresent();
  }

  private Optional<TransactionPart> partOf(ProducerEvent batch) {
    return transactions.ledger().partOf(batch.producerId(), batch.firstOffset());
  }

  /** By the transaction's own marker, or else by the coordinator's log. */
  private boolean hasOutcome(ProducerEvent batch, boolean isCommit) {
    Optional<TransactionPart> part = partOf(batch);
    return switch (part.map(TransactionPart::outcome).orElse(Outcome.UNPROVEN)) {
      case COMMITTED -> isCommit;
      case ABORTED -> !isCommit;
      case UNPROVEN, OPEN ->
          part.flatMap(TransactionPart::decision)
              .filter(decision -> decision.isCommit() == isCommit)
              .isPresent();
    };
  }

  /** Whether a replica's log covers an offset, and no damage hides that offset. */
  private boolean isReadable(int replica, long offset) {
    return ranges.get(replica).covers(offset) && !ranges.get(replica).mayHide(offset, offset);
  }

  private final class OfKey {
    private final List<Last> committed;
    private final List<Last> open;
    private boolean isDueToCopy;

    /** By source, because each target asks again; null until one has. */
    private final Boolean[] isKeptCommitted;

    OfKey(List<Last> committed, List<Last> open) {
      this.committed = committed;
      this.open = open;
      isKeptCommitted = new Boolean[committed.size()];
    }

    /** This runs for each of a million keys, so it uses no streams. */
    Silence silence() {
      List<Integer> targets = new ArrayList<>(committed.size());
      int all = 0;
      for (int source = 0; source < committed.size(); source++) {
        int silent = 0;
        for (int target = 0; target < committed.size(); target++) {
          silent |= source == target || mayCopy(source, target) ? 0 : 1 << target;
        }
        targets.add(silent);
        all |= silent;
      }
      return all == 0 ? Silence.NONE : new Silence(targets, isDueToCopy);
    }

    /** An open value is not served yet, but the target may have the last copy of it. */
    private boolean mayCopy(int source, int target) {
      Last kept = committed.get(source);
      Last own = committed.get(target);
      Last pending = open.get(target);
      if (pending.valueOffset() > Math.max(kept.offset(), open.get(source).offset())
          && !mayRemove(pending, source, target)) {
        return false;
      }
      if (own.valueOffset() == kept.valueOffset()) {
        return true;
      }
      return own.offset() < kept.offset() ? mayAdd(source, target) : mayRemove(own, source, target);
    }

    /**
     * The source has a later record than the target. If the target has no record of the key at all,
     * its cleaner may rightly have removed a deleted value that the others have kept (KAFKA-21410).
     */
    private boolean mayAdd(int source, int target) {
      Last kept = committed.get(source);
      Last own = committed.get(target);
      ReplicaRange range = ranges.get(target);
      // A later log start shows why the target lacks a value, but not that the key still exists.
      if (kept.isValue()
          && dueFromOffsets[target] <= kept.offset()
          && kept.offset() < range.start()) {
        return isHeldByTwo(kept);
      }
      // The damage can have cost the target the ABORT of a record that then superseded the value.
      if (kept.isValue() && range.mayHideAtOrAbove(kept.offset()) && isHeldByTwo(kept)) {
        return true;
      }
      if (!isReadable(target, kept.offset()) || (!kept.isValue() && isLackedByTwo(own, target))) {
        return true;
      }
      boolean isTargetSilent =
          own.offset() < 0
              && batches.dataAt(kept.offset(), target).filter(SilenceRule::isWhole).isEmpty();
      return !isTargetSilent && isKeptCommitted(source);
    }

    private boolean isHeldByTwo(Last value) {
      int holders = 0;
      for (Last each : committed) {
        holders += each.valueOffset() == value.valueOffset() ? 1 : 0;
      }
      return holders >= 2;
    }

    private boolean isKeptCommitted(int source) {
      if (isKeptCommitted[source] == null) {
        isKeptCommitted[source] = isCommitted(source, committed.get(source));
      }
      return isKeptCommitted[source];
    }

    /**
     * The target has a record, and the source has none of the key or only an older one. Tombstones
     * expire, so their absence on two replicas counts only where a lost marker shows that they can
     * be aborted.
     */
    private boolean mayRemove(Last record, int source, int target) {
      return !ranges.get(target).covers(record.offset())
          || record.offset() < dueFromOffsets[source]
          || ((record.isValue() || (lacksMarker(target, record) && !isCommitted(target, record)))
              && isLackedByTwo(record, target))
          || isAborted(target, record)
          || (!committed.get(source).isValue() && hasTombstoneAbove(record, target));
    }

    private boolean hasTombstoneAbove(Last value, int holder) {
      for (int r = 0; r < committed.size(); r++) {
        Last last = r == holder ? open.get(r) : committed.get(r);
        if (!last.isValue() && last.offset() > value.offset() && isCommitted(r, last)) {
          return true;
        }
      }
      return false;
    }

    private boolean isLackedByTwo(Last record, int holder) {
      int lacking = 0;
      int independent = 0;
      int inLongRun = 0;
      for (int r = 0; r < committed.size(); r++) {
        if (r != holder
            && isReadable(r, record.offset())
            && lacks(committed.get(r), record)
            && lacks(open.get(r), record)) {
          lacking++;
          if (copied.contains(r, record.offset(), holder)) {
            continue;
          }
          if (runs.isPresent() && runs.get().isInLongRun(r, record.offset())) {
            inLongRun = 1;
          } else {
            independent++;
          }
        }
      }
      isDueToCopy |= lacking >= 2 && independent + inLongRun < 2;
      return independent + inLongRun >= 2;
    }
  }

  /** A later value says nothing about the record, but a later tombstone agrees with its removal. */
  private static boolean lacks(Last last, Last record) {
    return last.offset() != record.offset() && last.valueOffset() < record.offset();
  }

  /** Whether no cleaner has removed a record of the batch. */
  private static boolean isWhole(ProducerEvent batch) {
    return batch.recordsCount() > batch.lastOffset() - batch.firstOffset();
  }
}
