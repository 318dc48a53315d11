package org.logdiff.analysis.compare.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.replica.walk.Candidates;
import org.logdiff.analysis.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.MarkerCase;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * The end markers that replicas lack, and where they were (docs/semantics.md, 5.2 and section 6).
 */
public final class LostEnds {
  private static final int CANDIDATES = 1000;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final List<KeyEvaluation> keys;

  /**
   * @param loss by the table of markers; null if only the outcome shows it, which the replica's own
   *     log contradicts
   */
  public record LostEnd(int replica, TransactionPart part, MarkerLoss loss, MarkerPlace place) {}

  LostEnds(
      PartitionContext context,
      PartitionTransactions transactions,
      OutcomeDecisions decisions,
      List<KeyEvaluation> keys) {
    this.context = context;
    this.transactions = transactions;
    this.decisions = decisions;
    this.keys = keys;
  }

  /**
   * Whether a row of the table makes a loss. What only indexes say counts only for a COMMIT: a
   * half-cleaned ABORT leaves the same.
   */
  public static boolean counts(MarkerLoss loss, OutcomeDecisions decisions) {
    return loss.row() != MarkerCase.Q
        && (loss.row() != MarkerCase.K_INDEX
            || (decisions.settled(loss.part()).orElse(false)
                && decisions
                    .of(loss.part())
                    .map(
                        decision ->
                            decision.isByCoordinator()
                                || !decisions.hasLostTombstone(loss.replica()))
                    .orElse(true)));
  }

  /** The replicas with a loss that {@link #counts}. */
  static Set<Integer> lackingAny(PartitionTransactions transactions, OutcomeDecisions decisions) {
    return transactions.losses().stream()
        .filter(loss -> counts(loss, decisions))
        .map(MarkerLoss::replica)
        .collect(Collectors.toSet());
  }

  /**
   * @param tombstones offsets at which no marker was
   */
  List<LostEnd> beside(OffsetRanges tombstones) {
    List<LostEnd> ends = new ArrayList<>();
    for (MarkerLoss loss : transactions.losses()) {
      if (counts(loss, decisions)) {
        MarkerPlace place =
            loss.isExact() && loss.row() != MarkerCase.K_REMOVED
                ? new MarkerPlace(
                    loss.candidates(),
                    loss.candidates().ranges().get(0).first(),
                    List.of(),
                    List.of(),
                    null)
                : place(
                    loss.replica(), loss.part(), withoutTombstones(loss.candidates(), tombstones));
        ends.add(new LostEnd(loss.replica(), loss.part(), loss, place));
      }
    }
    Contradictions contradictions = new Contradictions(context, transactions, decisions);
    for (TransactionPart part : contradictions.contradicted()) {
      for (int r = 0; r < context.replicas().size(); r++) {
        if (contradictions.isContradicted(part, r)) {
          ends.add(
              new LostEnd(
                  r,
                  part,
                  null,
                  place(
                      r,
                      part,
                      withoutTombstones(
                          transactions.endCandidatesOfWhole(part, CANDIDATES), tombstones))));
        }
      }
    }
    return ends;
  }

  private MarkerPlace place(int r, TransactionPart part, Candidates candidates) {
    return MarkerPlace.find(
        context.replicas().get(r),
        part,
        candidates,
        context.wasCutOffMoreThanOnce(r),
        isPlaceContested(r, part));
  }

  private static Candidates withoutTombstones(Candidates candidates, OffsetRanges tombstones) {
    boolean isShared =
        !candidates.isCut()
            && candidates.ranges().stream()
                .anyMatch(range -> tombstones.intersects(range.first(), range.last()));
    List<OffsetRange> left = OffsetRanges.of(candidates.ranges()).without(tombstones).toList();
    return !isShared || left.isEmpty() ? candidates : new Candidates(left, false);
  }

  /**
   * Whether a gap may as well be that of a tombstone lost on the same replica, whatever the outcome
   * of open transactions. Values of the transaction itself are hardly deleted before it ends.
   */
  private boolean isPlaceContested(int replica, TransactionPart part) {
    for (KeyEvaluation key : keys) {
      if (!key.unprovenParts().isEmpty()) {
        continue;
      }
      for (KeyJudgement judgement : key.judge(decisions.reading())) {
        if (judgement.replica() == replica
            && judgement.row() == KeyCase.D
            && !part.equals(key.partOf(key.history.at(judgement.offset())))) {
          return true;
        }
      }
    }
    return false;
  }
}
