package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.KeysOfParts;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.evidence.Presence;
import org.logdiff.analysis.diagnosis.compare.evidence.UncontestedCommits;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;

/** What each outcome of a transaction would mean, given the outcomes assumed for the others. */
public final class OutcomeEvidence {
  private final PartitionEvidence partition;
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final Outages outages;
  private final KeysOfParts keysOfParts;
  private final UncontestedCommits uncontested;
  private final AssumedOutcomes assumed;
  private final KeyFaults keyFaults;

  /**
   * @param assumed changes as outcomes are decided
   */
  OutcomeEvidence(PartitionEvidence partition, AssumedOutcomes assumed, KeyFaults keyFaults) {
    PartitionEvidence.Details details = partition.details().orElseThrow();
    this.partition = partition;
    this.assumed = assumed;
    this.keyFaults = keyFaults;
    context = partition.context();
    transactions = partition.transactions();
    outages = details.outages();
    keysOfParts = details.keysOfParts();
    uncontested = details.uncontested();
  }

  public PartitionEvidence partition() {
    return partition;
  }

  public PartitionEvidence.Details details() {
    return partition.details().orElseThrow();
  }

  public PartitionTransactions transactions() {
    return transactions;
  }

  public AssumedOutcomes assumed() {
    return assumed;
  }

  public boolean isCertainlyLost(TransactionPart part) {
    return transactions.lossesOf(part).stream().anyMatch(PartitionTransactions::isCertain);
  }

  /**
   * Where every replica still has the data and ends it alike, there is no difference to explain.
   */
  public boolean isDisputable(TransactionPart part) {
    return transactions.isGoneSomewhere(part) || isCertainlyLost(part);
  }

  List<KeyEvaluation> keysToAsk(List<TransactionPart> parts) {
    return parts.stream().flatMap(part -> keysToAsk(part).stream()).distinct().toList();
  }

  List<KeyEvaluation> keysToAsk(TransactionPart part) {
    return isDisputable(part) ? keysOfParts.touchedBy(part) : keysOfParts.writtenIn(part);
  }

  /** Faults among the keys of some parts, and the markers that these would have lost. */
  public Faults faults(AssumedOutcomes tried, List<TransactionPart> parts) {
    return parts.stream()
        .map(part -> lostMarkers(part, tried.isCommitted(part)))
        .reduce(keyFaults.of(keysToAsk(parts), tried), Faults::plus);
  }

  /**
   * A fault for each replica whose own marker contradicts an outcome. One of them needs none if it
   * may be a copy of another, or if it stopped inside the transaction, and so is known to have been
   * away for the marker.
   */
  Faults lostMarkers(TransactionPart part, boolean isCommit) {
    int contradicting = transactions.contradicting(part, isCommit);
    if (contradicting == 0 || isCertainlyLost(part)) {
      return Faults.MISSED_MARKER.times(contradicting);
    }
    if (isAgainstIsr(part, isCommit)) {
      return Faults.RULED_OUT;
    }
    long withRecords =
        IntStream.range(0, context.replicas().size())
            .filter(
                r -> (part.holders() & 1 << r) != 0 && transactions.ledger().hasRecords(r, part))
            .count();
    return Faults.MISSED_MARKER.times(
        withRecords > 1 || wasOpenAtAStop(part) ? contradicting - 1 : contradicting);
  }

  /**
   * Whether an outcome takes a lost marker that the outages rule out. A replica has not missed a
   * marker for which it was in sync, unless it was copied later from one that had; and the source
   * must still lack the marker then, or have been copied again itself. The outages say nothing
   * against a marker that the files show to be missing, for example after a lost .txnindex.
   */
  public boolean isAgainstIsr(TransactionPart part, boolean isCommit) {
    for (int r = 0; r < context.replicas().size(); r++) {
      if (transactions.endsOtherwise(r, part, isCommit) && !transactions.lacksLaterEnd(r, part)) {
        Outages.Miss marker = markerMiss(r, part);
        if (marker.presence(r) == Presence.IN_SYNC
            || (!isCommit
                && !isCertainlyLost(part)
                && !marker.mayBeLackedBy(List.of(r), withoutValuesOf(part)))) {
          return true;
        }
      }
    }
    return false;
  }

  /** About the marker of a part that a later marker ends on a replica. */
  private Outages.Miss markerMiss(int replica, TransactionPart part) {
    return outages.above(
        part.firstOffset(),
        part.lastOffset(),
        transactions
            .ledger()
            .decidingOn(replica, part)
            .map(ProducerEvent::lastTimestamp)
            .orElse(-1L));
  }

  /**
   * Whether the evidence shows an outage of a replica in which it can have missed a part's ABORT.
   */
  public boolean wasAwayForMarker(int replica, TransactionPart part) {
    return transactions.endsOtherwise(replica, part, false)
        && markerMiss(replica, part).wasAwayInTransaction(replica);
  }

  /**
   * The replicas that have nothing of a part, and lack a value of it that nothing supersedes. An
   * ABORT explains that only if they have received it.
   */
  private List<Integer> withoutValuesOf(TransactionPart part) {
    if (uncontested.contains(part)) {
      return IntStream.range(0, context.replicas().size())
          .filter(r ->
              (part.holders() & 1 << r) == 0 && context.ranges().get(r).covers(part.lastOffset()))
          .boxed()
          .toList();
    }
    AssumedOutcomes committed = assumed.with(part, true);
    return keysOfParts.writtenIn(part).stream()
        .flatMap(key ->
            key.judge(committed).stream()
                .filter(each -> each.row() == KeyCase.KEY_GONE_ELSEWHERE)
                .filter(each -> part.equals(key.partOf(key.history.at(each.offset()))))
                .flatMap(each -> key.witnesses(each.offset(), committed).stream()))
        .filter(r -> (part.holders() & 1 << r) == 0)
        .distinct()
        .toList();
  }

  /** Whether nothing but the number of faults speaks against the outcome that was not taken. */
  public boolean mayHaveEndedOtherwise(OutcomeDecisions.Decision decision) {
    TransactionPart part = decision.part();
    boolean other = !assumed.isCommitted(part);
    return decision.isInDoubt()
        && isDisputable(part)
        && part.decision().map(hint -> hint.isCommit() == other).orElse(true)
        && !isAgainstIsr(part, other)
        && !leavesLossUnexplained(part, other);
  }

  /** Whether nothing but the number of faults has overruled a replica's own COMMIT. */
  public boolean isAbortedByCountAlone(OutcomeDecisions.Decision decision) {
    return !decision.isCommit()
        && ownIsCommit(decision.part())
        && transactions.contradicting(decision.part(), false) > 0
        && mayHaveEndedOtherwise(decision);
  }

  private boolean leavesLossUnexplained(TransactionPart part, boolean isCommit) {
    AssumedOutcomes tried = assumed.with(part, isCommit);
    return keysOfParts.writtenIn(part).stream()
        .flatMap(key -> key.judge(tried).stream())
        .anyMatch(keyFaults::isUnexplained);
  }

  /** The marker by which a holder ends a part, or will, when it comes with the catching up. */
  public Optional<ProducerEvent.Kind> markerOf(TransactionPart part) {
    for (int r = 0; r < Integer.SIZE; r++) {
      if ((part.holders() & 1 << r) != 0) {
        Optional<ProducerEvent.Kind> own = transactions.ownOutcome(r, part);
        if (own.isPresent()) {
          return own;
        }
      }
    }
    return transactions.endOf(part).flatMap(TransactionEnd::kind);
  }

  public boolean ownIsCommit(TransactionPart part) {
    return markerOf(part).filter(kind -> kind == ProducerEvent.Kind.COMMIT).isPresent();
  }

  /** Those of the samples of all keys, under the outcomes that are assumed. */
  public List<Difference> differences() {
    return details().keys().stream()
        .flatMap(key ->
            key.judge(assumed).stream().map(judgement -> Difference.of(key, judgement, assumed)))
        .toList();
  }

  /** The values of a part on which the replicas differ if it was committed. */
  public Stream<Difference> differencesIfCommitted(TransactionPart part) {
    AssumedOutcomes committed = assumed.with(part, true);
    return keysOfParts.writtenIn(part).stream()
        .flatMap(key ->
            key.judge(committed).stream()
                .map(judgement -> Difference.of(key, judgement, committed)));
  }

  /**
   * The later values on which the replicas differ if a part was committed. Only records of the part
   * that no replica has any more can have superseded them.
   */
  public List<Difference> laterDifferencesIfCommitted(TransactionPart part) {
    AssumedOutcomes committed = assumed.with(part, true);
    return keysOfParts.touchedBy(part).stream()
        .flatMap(key ->
            key.judge(committed).stream()
                .map(judgement -> Difference.of(key, judgement, committed)))
        .filter(each -> each.offset() > part.lastOffset() && each.judgement().tombstoneOffset() < 0)
        .toList();
  }

  /**
   * Whether a replica with a part's data wrote a producer snapshot at a stop that shows it open.
   */
  public boolean wasOpenAtAStop(TransactionPart part) {
    return IntStream.range(0, context.replicas().size())
        .filter(r -> (part.holders() & 1 << r) != 0)
        .mapToObj(context.replicas()::get)
        .anyMatch(replica ->
            Optional.ofNullable(TakenForAborted.showingOpen(replica, part))
                .filter(snapshot -> !replica.isSegmentBase(snapshot.offset()))
                .isPresent());
  }
}
