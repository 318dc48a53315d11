package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.MarkerCase;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The end markers that replicas lack, and where they were (docs/internals/semantics.md, 5.2 and
 * section 6).
 */
public final class LostEnds {
  private static final int CANDIDATES = 1000;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final List<KeyEvaluation> keys;

  /**
   * By replica: up to two transactions, or null for none, that have a value whose tombstone it
   * lost.
   */
  private final Map<Integer, List<TransactionPart>> deletedFrom = new HashMap<>();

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
    return loss.row() != MarkerCase.HIDDEN_BY_DAMAGE
        && (loss.row() != MarkerCase.INDEXES_DIFFER
            || (decisions.settled(loss.part()).orElse(false)
                && decisions
                    .of(loss.part())
                    .map(decision ->
                        decision.isByCoordinator() || !decisions.hasLostTombstone(loss.replica()))
                    .orElse(true)));
  }

  /** The replicas with a loss that {@link #counts}. */
  public static Set<Integer> lackingAny(
      PartitionTransactions transactions, OutcomeDecisions decisions) {
    return transactions.losses().stream()
        .filter(loss -> counts(loss, decisions))
        .map(MarkerLoss::replica)
        .collect(Collectors.toSet());
  }

  /**
   * @param tombstones offsets at which no marker was
   */
  List<LostEnd> beside(OffsetRanges tombstones) throws IOException {
    List<LostEnd> ends = new ArrayList<>();
    for (MarkerLoss loss : transactions.losses()) {
      if (counts(loss, decisions)) {
        ends.add(new LostEnd(loss.replica(), loss.part(), loss, place(loss, tombstones)));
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
    Map<List<Long>, List<LostEnd>> byOffset =
        ends.stream()
            .filter(end -> end.place().offset() != null)
            .collect(Collectors.groupingBy(LostEnds::replicaAndOffset));
    return ends.stream()
        .map(end ->
            end.place().isGuessed() ? settled(end, byOffset.get(replicaAndOffset(end))) : end)
        .toList();
  }

  private static List<Long> replicaAndOffset(LostEnd end) {
    return List.of((long) end.replica(), end.place().offset());
  }

  private static Optional<TransactionEnd> survivingEnd(MarkerLoss loss) {
    return loss == null
        ? Optional.empty()
        : loss.transaction().end().filter(end -> end.offset() == loss.lastCandidate());
  }

  private static Optional<MarkerPlace> byCoordinator(MarkerLoss loss) {
    return survivingEnd(loss)
        .filter(end ->
            loss.part()
                .decision()
                .filter(each -> each.decidedMs().orElse(Long.MAX_VALUE) <= end.timestamp())
                .filter(each -> end.timestamp() <= each.completedMs().orElse(-1))
                .isPresent())
        .map(end ->
            MarkerPlace.at(
                end.offset(),
                "the control batch at offset "
                    + end.offset()
                    + " was written while the coordinator ended this transaction"));
  }

  /** A guess that puts the markers of two producers at one offset is dropped. */
  private static LostEnd settled(LostEnd end, List<LostEnd> sharing) {
    return sharing.stream().allMatch(other -> other.part().producerId() == end.part().producerId())
        ? end
        : new LostEnd(end.replica(), end.part(), end.loss(), end.place().withoutGuess());
  }

  private MarkerPlace place(MarkerLoss loss, OffsetRanges tombstones) throws IOException {
    if (loss.isExact() && loss.row() != MarkerCase.DATA_REMOVED) {
      long offset = loss.candidates().ranges().get(0).first();
      return new MarkerPlace(
          loss.candidates(), loss.candidates(), offset, List.of(), List.of(), null);
    }
    Optional<MarkerPlace> dated = byCoordinator(loss);
    return dated.isPresent()
        ? dated.get()
        : place(loss.replica(), loss.part(), withoutTombstones(loss.candidates(), tombstones));
  }

  private MarkerPlace place(int r, TransactionPart part, CandidateOffsets candidates)
      throws IOException {
    return MarkerPlace.find(
        context.replicas(),
        r,
        part,
        candidates,
        context.wasCutOffMoreThanOnce(r),
        isPlaceContested(r, part));
  }

  private static CandidateOffsets withoutTombstones(
      CandidateOffsets candidates, OffsetRanges tombstones) {
    if (tombstones.isEmpty()
        || candidates.isCut()
        || candidates.ranges().stream()
            .noneMatch(range -> tombstones.intersects(range.first(), range.last()))) {
      return candidates;
    }
    List<OffsetRange> left = OffsetRanges.of(candidates.ranges()).without(tombstones).toList();
    return left.isEmpty() ? candidates : new CandidateOffsets(left, false);
  }

  /**
   * Whether a gap may as well be that of a tombstone lost on the same replica, whatever the outcome
   * of open transactions. Values of the transaction itself are hardly deleted before it ends.
   */
  private boolean isPlaceContested(int replica, TransactionPart part) {
    return deletedFrom.computeIfAbsent(replica, this::deletedFrom).stream()
        .anyMatch(own -> !part.equals(own));
  }

  private List<TransactionPart> deletedFrom(int replica) {
    return keys.stream()
        .filter(key -> key.unprovenParts().isEmpty())
        .flatMap(key ->
            key.judge(decisions.assumed()).stream()
                .filter(
                    each -> each.replica() == replica && each.row() == KeyCase.KEY_GONE_ELSEWHERE)
                .map(each -> key.partOf(key.history.at(each.offset()))))
        .distinct()
        .limit(2)
        .toList();
  }
}
