package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.AbortTraces;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Support;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.RollingRestart;
import org.logdiff.analysis.diagnosis.compare.evidence.TransactionUse;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * A loser received a later record of the key in a transaction, and missed the ABORT marker. The
 * producer's next COMMIT marker ended the transaction there, so the loser's cleaner let the aborted
 * record supersede the value. If that record was a tombstone, the key is then gone.
 *
 * <p><b>In the files:</b> other replicas may have the marker, its empty control batch or the
 * aborted record. But compaction can remove every trace, and then the files look like those of
 * {@link MissedTombstone} with the sides swapped. The cause that requires fewer unrecorded outages
 * is then more likely.
 *
 * <p><b>Ruled out</b> if the losers' outages do not allow it, if the gaps have no room for the
 * record and the markers, if a committed tombstone exists, or if the topic is internal, where no
 * tombstone is transactional. {@link AbortTraces} checks the outages and the gaps.
 *
 * <pre>
 * history: k=1 | p1: begin k=- | kill 2 | p1: abort begin a=1 commit
 * history: clean 1 3 | back 2 | clean 2
 * given: metadata log
 *
 * offset   0      1      2      3      4
 * kafka1   k=1    .      .      a=1    COMMIT
 * kafka2   .      .      .      a=1    COMMIT
 * kafka3   k=1    .      .      a=1    COMMIT
 *
 * finding: lost-abort-marker on kafka2
 *   cause: lost-abort-marker (misled-cleaner)
 *   cause: unexplained-loss (lost-segment)
 * verdict: kafka1 correct, kafka2 wrong, kafka3 correct
 * </pre>
 */
public final class MissedAbort implements Cause {
  static final Event WITHOUT_TRACE = new Event(List.of());

  private final CauseEvidence evidence;
  private final AbortTraces traces;
  private final RollingRestart restart;

  MissedAbort(CauseEvidence evidence) {
    this.evidence = evidence;
    traces = evidence.aborts();
    restart = new RollingRestart(evidence.context());
  }

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) {
    boolean wasNeverDeleted = none.isDeletionRuledOut() && inquiry.difference().isKeyGone();
    for (int loser : none.losers()) {
      traces
          .on(inquiry.difference(), loser)
          .ifPresent(aborts ->
              inquiry.add(
                  loser,
                  wasNeverDeleted && !aborts.isEmpty() ? ORDINARY : POSSIBLE,
                  new Event(aborts)));
    }
  }

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    weighAgainstDeletion(inquiry);
  }

  @Override
  public void ifOnlyLostTransactionFits(Inquiry inquiry) {
    weighAgainstDeletion(inquiry);
  }

  private void weighAgainstDeletion(Inquiry inquiry) {
    Difference difference = inquiry.difference();
    // Beside a cause that the files show, no transaction is supposed of which they show nothing.
    Optional<Outages.Miss> withoutTrace =
        inquiry.hasTracedCause() ? Optional.empty() : traces.unseenAbort(difference);
    if (traces.isAsLikely(difference)
        || withoutTrace.filter(abort -> needsFewOutages(difference, abort)).isPresent()) {
      Support support = wereLosersOnlyRestarted(difference) ? POSSIBLE : ORDINARY;
      for (int loser : difference.losers()) {
        inquiry.add(
            loser, support, traces.on(difference, loser).map(Event::new).orElse(WITHOUT_TRACE));
      }
      return;
    }
    Set<List<MissedEnd>> clearing = abortsThatClearHolder(difference);
    if (!clearing.isEmpty()) {
      clearing.forEach(aborts -> inquiry.add(aborts.get(0).replica(), POSSIBLE, new Event(aborts)));
    } else if (withoutTrace.isPresent() && hasPartitionTransactions()) {
      inquiry.addForLosers(POSSIBLE, WITHOUT_TRACE);
    }
  }

  /** A transaction is no likely cause in a partition that is not known to have any. */
  private boolean needsFewOutages(Difference difference, Outages.Miss abort) {
    long further = traces.furtherOutages(difference, abort);
    return hasPartitionTransactions() && further <= 0;
  }

  private boolean hasPartitionTransactions() {
    return evidence.details().transactionUse() == TransactionUse.IN_PARTITION;
  }

  private boolean wereLosersOnlyRestarted(Difference difference) {
    Outages.Miss miss = evidence.outages().above(difference.offset());
    return (miss.needsRaisedRetention(difference.losers(), difference.holders().boxed().toList())
            && difference.holders().allMatch(miss::isShownAway))
        || restart.explainsMajority(difference.losers(), difference.offset());
  }

  /** Tries the assumed outcomes, and then the other outcome of each unproven transaction. */
  private Set<List<MissedEnd>> abortsThatClearHolder(Difference difference) {
    KeyEvaluation key = difference.key();
    AssumedOutcomes assumed = evidence.decisions().assumed();
    Set<List<MissedEnd>> missed = new LinkedHashSet<>(abortsThatClearHolder(difference, assumed));
    Stream.concat(evidence.decisions().undecidedFor(key).stream(), key.unprovenParts().stream())
        .distinct()
        .map(part -> assumed.with(part, !assumed.isCommitted(part)))
        .forEach(outcomes -> missed.addAll(abortsThatClearHolder(difference, outcomes)));
    return missed;
  }

  /**
   * Empty if the holder stays wrong, or if the missed markers outnumber the faults that they
   * explain.
   */
  private static Set<List<MissedEnd>> abortsThatClearHolder(
      Difference difference, AssumedOutcomes outcomes) {
    Set<List<MissedEnd>> missed = new LinkedHashSet<>();
    List<KeyJudgement> left =
        difference.key().judgeIfMisled(outcomes, KeyEvaluation.MISSED_ENDS, missed);
    if (left.stream().anyMatch(fault -> fault.replica() == difference.holder())) {
      return Set.of();
    }
    // Replicas that missed the same marker may be copies of each other.
    long markers = missed.stream().map(each -> each.get(0).before()).distinct().count();
    return markers <= difference.key().judge(outcomes).size() - left.size() ? missed : Set.of();
  }

  /**
   * @param aborts the markers of which the replica missed one; empty if no trace of the marker is
   *     left
   */
  public record Event(List<MissedEnd> aborts) implements ReplicaEvent.Loss {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      if (!aborts.isEmpty()) {
        return new CauseWords(
            MissedMarkerWords.misled(context, aborts), List.of(CauseWords.NOT_MISLED));
      }
      return new CauseWords(
          FindingKind.LOST_ABORT_MARKER,
          LifeEvent.MISLED_CLEANER,
          replica,
          replica
              + " received an aborted record of the key and not its ABORT; a later COMMIT ended it there instead, and the cleaner let it supersede the value",
          CauseWords.NOT_MISLED);
    }

    @Override
    public Optional<Object> sharedFinding(int replica) {
      return aborts.stream().findFirst().map(abort -> List.of(replica, abort.producerId()));
    }

    /** The aborted record had an offset, as a tombstone would have had. */
    @Override
    public boolean explainsLossWithoutGap() {
      return false;
    }
  }
}
