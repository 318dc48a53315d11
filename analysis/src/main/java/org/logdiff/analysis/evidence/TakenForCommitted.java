package org.logdiff.analysis.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.align.Candidates;
import org.logdiff.analysis.align.OffsetRanges;
import org.logdiff.analysis.key.ReplicaRange;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.scan.ProducerSequences;
import org.logdiff.analysis.scan.RecordGaps;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.TransactionLedger;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * Transactions that a replica takes for committed, and that may have been aborted: their records
 * can have superseded true ones there (row c').
 */
final class TakenForCommitted {
  private static final int CANDIDATES = 1000;

  private final PartitionTransactions transactions;
  private final TransactionLedger ledger;
  private final List<ReplicaRange> ranges;
  private final RecordGaps gaps;
  private final ProducerSequences sequences;
  private final Map<Integer, int[]> openQuestions = new HashMap<>();

  TakenForCommitted(
      PartitionTransactions transactions,
      List<ReplicaRange> ranges,
      RecordGaps gaps,
      PartitionEvidence.Sequences pass)
      throws IOException {
    this.transactions = transactions;
    this.ranges = ranges;
    this.gaps = gaps;
    ledger = transactions.ledger();
    sequences = pass.of(gapsWithin());
  }

  /**
   * Parts that are aborted, under a reading, and that a replica takes for committed, or took, since
   * a marker that it lacks is not there to say otherwise.
   */
  List<TransactionPart> on(int replica, OutcomeReading reading) {
    List<TransactionPart> taken = new ArrayList<>();
    Set<TransactionPart> seen = new HashSet<>();
    for (int transaction : openQuestionsOn(replica)) {
      for (TransactionPart part : ledger.transactions().get(transaction).parts()) {
        boolean isAborted =
            part.outcome() == Outcomes.Outcome.ABORTED
                || (part.outcome() == Outcomes.Outcome.UNPROVEN && reading.isAborted(part));
        if (isAborted && isOpenQuestion(replica, part) && seen.add(part)) {
          taken.add(part);
        }
      }
    }
    return taken;
  }

  /** Numbers of the transactions with a part that is an open question on a replica. */
  private int[] openQuestionsOn(int replica) {
    return openQuestions.computeIfAbsent(
        replica,
        r ->
            IntStream.range(0, ledger.transactions().size())
                .filter(
                    t ->
                        ledger.transactions().get(t).parts().stream()
                            .anyMatch(part -> isOpenQuestion(r, part)))
                .toArray());
  }

  /** Whether a replica has data of a part and takes it for committed, which is not proven. */
  private boolean isOpenQuestion(int replica, TransactionPart part) {
    return (part.outcome() == Outcomes.Outcome.ABORTED
            || part.outcome() == Outcomes.Outcome.UNPROVEN)
        && (part.holders() & 1 << replica) != 0
        && transactions
            .ownOutcome(replica, part)
            .filter(k -> k == ProducerEvent.Kind.COMMIT)
            .isPresent();
  }

  /**
   * Whether a record of a part for some key can have been, above an offset, where now no replica
   * has one: between the higher of the offset and the part's first offset, and its end, unless the
   * producer's sequences run on across all that is missing there.
   */
  boolean hidesRecord(TransactionPart part, int replica, long offset) {

    Candidates missing = missingWithin(part, replica, offset);
    return missing.isCut() || !sequences.thatMayHold(part.producerId(), missing.ranges()).isEmpty();
  }

  private Candidates missingWithin(TransactionPart part, int replica, long offset) {
    long from = Math.max(offset + 1, part.firstOffset());
    long to =
        transactions
            .loss(part, replica)
            .map(MarkerLoss::lastCandidate)
            .filter(last -> last >= 0)
            .or(() -> lastEndCandidate(part))
            .orElse(
                part.nextOffset() == Long.MAX_VALUE
                    ? ranges.get(replica).end()
                    : part.nextOffset());
    return gaps.within(from, to - 1, CANDIDATES);
  }

  /**
   * By producer, the gaps in which a part that some replica takes for committed, and that may have
   * been aborted, can have had further records: of these its sequences are to be asked.
   */
  private Map<Long, OffsetRanges> gapsWithin() {
    Map<Long, List<OffsetRange>> asked = new HashMap<>();
    for (int r = 0; r < ranges.size(); r++) {
      for (int transaction : openQuestionsOn(r)) {
        for (TransactionPart part : ledger.transactions().get(transaction).parts()) {
          Candidates missing =
              isOpenQuestion(r, part) ? missingWithin(part, r, -1) : Candidates.NONE;
          if (!missing.isEmpty() && !missing.isCut()) {
            asked
                .computeIfAbsent(part.producerId(), id -> new ArrayList<>())
                .addAll(missing.ranges());
          }
        }
      }
    }
    Map<Long, OffsetRanges> gapsOf = new HashMap<>();
    asked.forEach((producerId, list) -> gapsOf.put(producerId, OffsetRanges.of(list)));
    return gapsOf;
  }

  private Optional<Long> lastEndCandidate(TransactionPart part) {
    List<OffsetRange> candidates = transactions.endCandidates(part, CANDIDATES).ranges();
    return candidates.isEmpty()
        ? Optional.empty()
        : Optional.of(candidates.get(candidates.size() - 1).last());
  }
}
