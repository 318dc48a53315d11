package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.scan.ProducerSequences;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Transactions that a replica takes for committed, and that may have been aborted: their records
 * can have superseded true ones there (row "superseded by aborted data").
 */
final class TakenForCommitted {
  private static final int CANDIDATES = 1000;

  private final PartitionTransactions transactions;

  private final List<ReplicaRange> ranges;
  private final RecordGaps gaps;
  private final ProducerSequences sequences;
  private final Map<Integer, List<TransactionPart>> provenAborted = new HashMap<>();

  /**
   * By part and replica: the highest offset at which the part can have had a record that is gone.
   */
  private final Map<Map.Entry<TransactionPart, Integer>, Long> lastHidden = new HashMap<>();

  /** By replica: no part hides a record above this offset. */
  private final long[] highestHidden;

  /**
   * @param weighed the parts whose outcome the keys are asked about
   */
  TakenForCommitted(
      PartitionTransactions transactions,
      List<TransactionPart> weighed,
      List<ReplicaRange> ranges,
      RecordGaps gaps,
      PartitionEvidence.Sequences pass)
      throws IOException {
    this.transactions = transactions;
    this.ranges = ranges;
    this.gaps = gaps;
    highestHidden = new long[ranges.size()];
    Arrays.fill(highestHidden, -1);

    Map<Long, List<OffsetRange>> asked = new HashMap<>();
    Set<TransactionPart> parts = new HashSet<>(weighed);
    parts.addAll(transactions.disputed());
    transactions.losses().forEach(loss -> parts.add(loss.part()));
    for (TransactionPart part : parts) {
      IntStream.range(0, ranges.size())
          .filter(r -> isOpenQuestion(r, part))
          .forEach(r -> note(r, part, asked));
    }
    Map<Long, OffsetRanges> gapsOf = new HashMap<>();
    asked.forEach((producerId, list) -> gapsOf.put(producerId, OffsetRanges.of(list)));
    sequences = pass.of(gapsOf);
    lastHidden.replaceAll((pair, unknown) -> lastHidden(pair.getKey(), pair.getValue()));
    lastHidden.forEach((pair, last) ->
        highestHidden[pair.getValue()] = Math.max(highestHidden[pair.getValue()], last));
  }

  /** Whether one of some parts {@link #isOn} a replica and {@link #hidesRecord} above an offset. */
  boolean isAnyHiding(
      int replica, long offset, AssumedOutcomes reading, Predicate<TransactionPart> among) {
    if (offset >= highestHidden[replica]) {
      return false;
    }
    Predicate<TransactionPart> isHiding =
        part -> among.test(part) && hidesRecord(part, replica, offset);
    return provenAborted.getOrDefault(replica, List.of()).stream().anyMatch(isHiding)
        || reading.isAnyAbortedOn(replica, isHiding);
  }

  /** Whether a replica has data of a part and takes it for committed, which is not proven. */
  boolean isOpenQuestion(int replica, TransactionPart part) {
    return (part.outcome() == Outcomes.Outcome.ABORTED
            || part.outcome() == Outcomes.Outcome.UNPROVEN)
        && (part.holders() & 1 << replica) != 0
        && (lastHidden.containsKey(Map.entry(part, replica)) // saves a search of the ledger
            || transactions
                .ownOutcome(replica, part)
                .filter(k -> k == ProducerEvent.Kind.COMMIT)
                .isPresent());
  }

  /**
   * Whether a record of a part for some key can have been, above an offset, where now no replica
   * has one: between the higher of the offset and the part's first offset, and its end, unless the
   * producer's sequences run on across all that is missing there.
   */
  boolean hidesRecord(TransactionPart part, int replica, long offset) {

    return offset < lastHidden.getOrDefault(Map.entry(part, replica), -1L);
  }

  private long lastHidden(TransactionPart part, int replica) {
    CandidateOffsets missing = missingWithin(part, replica);
    List<OffsetRange> possible =
        missing.isCut()
            ? missing.ranges()
            : sequences.thatMayHold(part.producerId(), missing.ranges());
    return possible.isEmpty() ? -1 : possible.get(possible.size() - 1).last();
  }

  /** For how many pairs of a replica and a part {@link #isOpenQuestion} holds. */
  int openQuestions() {
    return lastHidden.size();
  }

  /**
   * Whether a part is aborted, under a reading, and a replica takes it for committed, or took,
   * since a marker that it lacks is not there to say otherwise.
   */
  boolean isOn(int replica, TransactionPart part, AssumedOutcomes reading) {
    return (part.outcome() == Outcomes.Outcome.ABORTED || reading.isAborted(part))
        && isOpenQuestion(replica, part);
  }

  private CandidateOffsets missingWithin(TransactionPart part, int replica) {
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
    return gaps.within(part.firstOffset(), to - 1, CANDIDATES);
  }

  /**
   * @param asked takes, by producer, the span of the gaps in which the part can have had further
   *     records
   */
  private void note(int replica, TransactionPart part, Map<Long, List<OffsetRange>> asked) {
    if (part.outcome() == Outcomes.Outcome.ABORTED) {
      provenAborted.computeIfAbsent(replica, r -> new ArrayList<>()).add(part);
    }
    lastHidden.put(Map.entry(part, replica), -1L);
    CandidateOffsets missing = missingWithin(part, replica);

    if (!missing.isEmpty() && !missing.isCut()) {
      List<OffsetRange> all = missing.ranges();
      asked
          .computeIfAbsent(part.producerId(), id -> new ArrayList<>())
          .add(new OffsetRange(all.get(0).first(), all.get(all.size() - 1).last()));
    }
  }

  private Optional<Long> lastEndCandidate(TransactionPart part) {
    List<OffsetRange> candidates = transactions.endCandidates(part, CANDIDATES).ranges();
    return candidates.isEmpty()
        ? Optional.empty()
        : Optional.of(candidates.get(candidates.size() - 1).last());
  }
}
