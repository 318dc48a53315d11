package org.logdiff.analysis.diagnosis.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.format.index.AbortedTxn;

/** Applies the rows of {@link MarkerCase} to transactions of the ledger. */
public final class MarkerJudge {
  private static final int LISTED = 1000;

  private static final Comparator<MarkerLoss> BY_TRANSACTION =
      Comparator.<MarkerLoss>comparingLong(loss -> loss.transaction().firstOffset())
          .thenComparingLong(loss -> loss.transaction().producerId());

  private final TransactionLedger ledger;
  private final List<ReplicaRange> ranges;
  private final List<AbortIndex> indexes;
  private final List<LeaderEpochs> leaderEpochs;
  private final MarkerCatchUp catchUp;

  /**
   * @param indexes per replica: the entries of its transaction indexes
   * @param leaderEpochs per replica: its leader-epoch-checkpoint
   */
  public MarkerJudge(
      TransactionLedger ledger,
      List<ReplicaRange> ranges,
      List<List<AbortedTxn>> indexes,
      List<LeaderEpochs> leaderEpochs) {
    this.ledger = ledger;
    this.ranges = List.copyOf(ranges);
    this.indexes = indexes.stream().map(AbortIndex::new).toList();
    this.leaderEpochs = List.copyOf(leaderEpochs);
    this.catchUp = new MarkerCatchUp(ledger, ranges);
  }

  /** The order of losses: by transaction; those of one stay as they are. */
  public static List<MarkerLoss> sorted(Collection<MarkerLoss> losses) {
    return losses.stream().sorted(BY_TRANSACTION).toList();
  }

  /** The ends that replicas lack of a transaction, by replica. By any thread. */
  public List<MarkerLoss> losses(ProducerTransaction transaction) {
    List<MarkerLoss> losses = new ArrayList<>();
    for (int q = 0; q < ranges.size(); q++) {
      if ((transaction.holders() & 1 << q) == 0) {
        continue;
      }
      if (transaction.end().isPresent()) {
        MarkerLoss ofEnd = judgeKnownEnd(q, transaction, transaction.end().get());
        add(losses, ofEnd);
        for (TransactionPart part : transaction.parts()) {
          if ((part.holders() & 1 << q) != 0 && ofEnd == null) {
            add(losses, judgeByIndex(q, transaction, part));
          }
        }
      } else {
        int before = losses.size();
        for (TransactionPart part : transaction.parts()) {
          if ((part.holders() & 1 << q) != 0) {
            add(losses, judgeUnknownEnd(q, transaction, part));
          }
        }
        if (losses.size() == before) {
          add(losses, judgeLaterEnd(q, transaction));
        }
      }
    }
    return losses;
  }

  private static void add(List<MarkerLoss> losses, MarkerLoss loss) {
    if (loss != null) {
      losses.add(loss);
    }
  }

  /** The rows in which somebody has a marker or a gravestone. */
  private MarkerLoss judgeKnownEnd(int q, ProducerTransaction transaction, TransactionEnd end) {
    if ((end.fullMask() & 1 << q) != 0) {
      return null;
    }
    TransactionPart part = lastPartOn(q, transaction);
    int witnesses = end.fullMask() != 0 ? end.fullMask() : end.gravestoneMask();
    int witness = witnesses == 0 ? -1 : Integer.numberOfTrailingZeros(witnesses);
    // The coordinator's log proves the outcome, but not that an empty batch was this marker.
    boolean isOwnEnd =
        end.kind().isPresent()
            ? part.outcome() == Outcomes.Outcome.COMMITTED
                || part.outcome() == Outcomes.Outcome.ABORTED
            : end.producerEpoch() == transaction.producerEpoch() + 1
                && ledger.speaksProtocol2(transaction.producerId(), transaction.producerEpoch());
    CandidateOffsets gaps =
        isOwnEnd
            ? CandidateOffsets.NONE
            : ledger.gapsBetween(part.lastOffset(), end.offset(), LISTED);
    boolean isExact = gaps.isEmpty();
    CandidateOffsets candidates = gaps.and(end.offset());
    ReplicaRange range = ranges.get(q);
    if (!range.covers(end.offset())) {
      return range.partsAtEnd() || end.offset() < range.start()
          ? null
          : judgeBeyondEnd(q, transaction, part, end, witness, candidates, isExact);
    }
    MarkerCase row =
        range.mayHide(candidates.ranges().get(0).first(), end.offset())
            ? MarkerCase.HIDDEN_BY_DAMAGE
            : end.kind().isPresent() ? MarkerCase.MARKER_ELSEWHERE : MarkerCase.ONLY_EMPTY_BATCH;
    return new MarkerLoss(row, q, witness, transaction, part, candidates, isExact);
  }

  /**
   * Rows "marker elsewhere" and "only an empty batch", for data that has no marker of its own,
   * because the marker was skipped or the data came late. The producer's next marker ends such
   * data, and a replica can miss that marker too.
   */
  private MarkerLoss judgeLaterEnd(int q, ProducerTransaction transaction) {
    return ledger
        .nextEnd(transaction.producerId(), transaction.lastOffset())
        .filter(end -> ranges.get(q).covers(end.offset()))
        .map(end -> judgeKnownEnd(q, transaction.withEnd(end), end))
        .orElse(null);
  }

  /**
   * Row "indexes differ": two replicas let the same ABORT end data of different length, or will
   * once the one that is behind has fetched it.
   */
  private MarkerLoss judgeByIndex(int q, ProducerTransaction transaction, TransactionPart part) {
    TransactionEnd end = transaction.end().orElseThrow();
    if (end.kind().orElse(null) != ProducerEvent.Kind.ABORT
        || part.outcome() != Outcomes.Outcome.UNPROVEN) {
      return null;
    }
    ReplicaRange range = ranges.get(q);
    boolean isStillToCome =
        end.offset() >= range.end()
            && !range.partsAtEnd()
            && part.equals(lastPartOn(q, transaction))
            && catchUp.hasSource(q, part, end.offset())
            && !catchUp.mayBeHealed(q, part, end.offset());
    long own =
        isStillToCome
            ? part.firstOffset()
            : (end.fullMask() & 1 << q) != 0
                ? firstOffsetInIndex(q, part.producerId(), end.offset())
                : -1;
    if (own < 0 || own > part.firstOffset()) {
      return null;
    }
    int witness = -1;
    for (int r = 0; r < ranges.size(); r++) {
      boolean hasData = (part.holders() & 1 << r) != 0;
      long other = firstOffsetInIndex(r, part.producerId(), end.offset());
      if (hasData || other < 0) {
        continue;
      }
      if (other <= part.lastOffset()) {
        return null;
      }
      if (ranges.get(r).covers(part.firstOffset())
          && !isLateCopy(r, q, part.firstOffset())
          && ledger.hasGapBetween(part.lastOffset(), other)) {
        witness = r;
      }
    }
    if (witness < 0) {
      return null;
    }
    long before = firstOffsetInIndex(witness, part.producerId(), end.offset());
    CandidateOffsets candidates = ledger.gapsBetween(part.lastOffset(), before, LISTED);
    return new MarkerLoss(
        MarkerCase.INDEXES_DIFFER, q, witness, transaction, part, candidates, false);
  }

  /**
   * Whether a replica has copied a log from which the data at an offset was gone already: what it
   * copied first of that leader epoch lies above, where another replica has the epoch from below.
   */
  private boolean isLateCopy(int replica, int other, long offset) {
    OptionalInt epoch = leaderEpochs.get(other).epochAt(offset);
    return epoch.isPresent()
        && leaderEpochs.get(replica).entries().stream()
            .filter(entry -> entry.epoch() >= epoch.getAsInt())
            .findFirst()
            .filter(entry -> entry.startOffset() > offset)
            .isPresent();
  }

  /** First offset that a replica's index gives the transaction that an ABORT ended; -1 for none. */
  private long firstOffsetInIndex(int replica, long producerId, long abortOffset) {
    return indexes
        .get(replica)
        .entryOf(producerId, abortOffset)
        .map(AbortedTxn::firstOffset)
        .orElse(-1L);
  }

  /**
   * The marker is beyond the log end: it will come with the catching up, unless it can be gone, or
   * is gone, by then.
   */
  private MarkerLoss judgeBeyondEnd(
      int q,
      ProducerTransaction transaction,
      TransactionPart part,
      TransactionEnd end,
      int witness,
      CandidateOffsets candidates,
      boolean isExact) {
    if (!catchUp.hasSource(q, part, end.offset())) {
      return null;
    }
    if (end.fullMask() == 0 && !catchUp.mayBeHealed(q, part, end.offset())) {
      // It may be there still, in what is damaged or was not copied.
      if (ranges.stream().anyMatch(range -> range.mayHide(end.offset(), end.offset()))) {
        return new MarkerLoss(
            MarkerCase.AT_RISK, q, witness, transaction, part, candidates, isExact);
      }
      return new MarkerLoss(
          MarkerCase.GONE_BEFORE_CATCH_UP, q, witness, transaction, part, candidates, isExact);
    }
    for (int y = 0; y < ranges.size(); y++) {
      if (y != q
          && ranges.get(y).covers(end.offset())
          && catchUp.isSource(y, q, part, end.offset())
          && (end.fullMask() & 1 << y) == 0
          && !ranges.get(y).mayHide(end.offset(), end.offset())) {
        return new MarkerLoss(
            MarkerCase.AT_RISK, q, witness, transaction, part, candidates, isExact);
      }
    }
    return null;
  }

  /**
   * Rows "data removed" and "epoch raised", or "gone before catch-up" where all candidates lie past
   * Q's end. A marker that is gone leaves a gap; so where the epoch rises without one, there was no
   * marker: data that a broker without KAFKA-14402 took after the ABORT of its own epoch, and that
   * the next transaction's end closes everywhere.
   */
  private MarkerLoss judgeUnknownEnd(int q, ProducerTransaction transaction, TransactionPart part) {
    int removers = ledger.removers(part.data());
    int others = removers & ~(1 << q);
    boolean isBumped =
        transaction.isEpochBumpedAfter() && part.lastOffset() == transaction.lastOffset();
    if ((removers == 0 && !isBumped) || ledger.isWithoutMarker(part)) {
      return null;
    }
    int witness = others != 0 ? Integer.numberOfTrailingZeros(others) : isBumped ? -1 : q;
    long after =
        isBumped && !ledger.speaksProtocol2(part.producerId(), part.producerEpoch())
            ? lastOffsetOn(q, part)
            : part.lastOffset();
    long before = part.nextOffset();
    if (before == Long.MAX_VALUE) {
      before = witness >= 0 && witness != q ? ranges.get(witness).end() : highestEnd();
    }
    MarkerCase row = isBumped ? MarkerCase.EPOCH_RAISED : MarkerCase.DATA_REMOVED;
    // The part may belong to the same transaction as the later ones, and have ended with them.
    long latest = Math.max(before, Math.min(transaction.nextOffset(), highestEnd()));
    if (mayHideEnd(q, after, part.lastOffset() < transaction.lastOffset() ? latest : before)) {
      return new MarkerLoss(
          MarkerCase.HIDDEN_BY_DAMAGE, q, witness, transaction, part, CandidateOffsets.NONE, false);
    }
    CandidateOffsets candidates = ledger.gapsBetween(after, before, LISTED);
    if (candidates.isEmpty()) {
      return null;
    }
    if (removers == 0 && !ledger.hasGapBetween(after, before)) {
      return new MarkerLoss(
          MarkerCase.HIDDEN_BY_DAMAGE, q, witness, transaction, part, candidates, false);
    }
    if (ranges.get(q).wasReadEarlier() && !candidates.from(ranges.get(q).end()).isEmpty()) {
      return candidates.ranges().get(0).first() >= ranges.get(q).end()
          ? null
          : new MarkerLoss(
              MarkerCase.HIDDEN_BY_DAMAGE,
              q,
              witness,
              transaction,
              part,
              CandidateOffsets.NONE,
              false);
    }
    long firstCandidate = candidates.ranges().get(0).first();
    if (firstCandidate >= ranges.get(q).end()) {
      if (ranges.get(q).partsAtEnd() || !catchUp.hasSource(q, part, firstCandidate)) {
        return null;
      }
      if (ranges.stream()
          .anyMatch(range ->
              candidates.ranges().stream()
                  .anyMatch(gap -> range.mayHide(gap.first(), gap.last())))) {
        // It may be there still, in what is damaged or was not copied.
        return new MarkerLoss(
            MarkerCase.HIDDEN_BY_DAMAGE, q, witness, transaction, part, candidates, false);
      }
      row =
          catchUp.mayBeHealed(q, part, firstCandidate)
              ? MarkerCase.AT_RISK
              : MarkerCase.GONE_BEFORE_CATCH_UP;
    }
    boolean isExact = candidates.only().isPresent();
    return new MarkerLoss(row, q, witness, transaction, part, candidates, isExact);
  }

  /**
   * Where a replica's own data of a part ends. Under the older protocol fencing a producer bumps
   * its epoch too, so an end may have been between this and what others have of the same epoch.
   */
  private static long lastOffsetOn(int q, TransactionPart part) {
    return part.data().stream()
        .filter(data -> (data.mask() & 1 << q) != 0)
        .mapToLong(DataRange::lastOffset)
        .max()
        .orElse(part.lastOffset());
  }

  /** Where another replica has another batch, damage hides no end. */
  private boolean mayHideEnd(int q, long after, long before) {
    return ranges.get(q).unknown().stream()
        .anyMatch(hidden ->
            !ledger
                .gapsBetween(
                    Math.max(after, hidden.first() - 1), Math.min(before - 1, hidden.last()) + 1, 1)
                .isEmpty());
  }

  private long highestEnd() {
    return ranges.stream().mapToLong(ReplicaRange::end).max().orElse(0);
  }

  /** The last part of which a replica has data. */
  private static TransactionPart lastPartOn(int q, ProducerTransaction transaction) {
    TransactionPart last = null;
    for (TransactionPart part : transaction.parts()) {
      if ((part.holders() & 1 << q) != 0) {
        last = part;
      }
    }
    return Optional.ofNullable(last).orElseThrow();
  }
}
