package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.compare.scan.KeyHistories;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.RecentAnswers;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Under the older protocol, compaction leaves a gap in almost every transaction, and each gap can
 * hide an ABORT. An outage then touches as many transactions of unproven outcome as keys. One
 * outage costs only the markers of the transactions that were open when it began, so the COMMIT of
 * all the others stands ({@code TombstonesInstead}). This class finds those transactions, so that
 * their outcomes need not be weighed one by one.
 */
public final class UncontestedCommits {
  private final PartitionTransactions transactions;
  private final LeaderlessTimes leaderless;
  private final long[] abortedFirstOffsets;
  private final Map<Long, List<ProducerEntry>> openInSnapshots;
  private final RecentAnswers<TransactionPart, Boolean> candidates =
      new RecentAnswers<>(this::isCandidate);

  /** The first offsets of the candidates that are weighed nevertheless. */
  private final Set<Long> weighed = new HashSet<>();

  /** By the holders of candidates that other replicas lack: where the first of them had ended. */
  private final Map<Integer, Long> firstEnds = new HashMap<>();

  private int furtherWeighed;
  private boolean hasAny;

  UncontestedCommits(
      List<Replica> replicas, PartitionTransactions transactions, LeaderlessTimes leaderless) {
    this.transactions = transactions;
    this.leaderless = leaderless;
    abortedFirstOffsets =
        replicas.stream()
            .flatMap(replica -> replica.abortedEntries().stream())
            .mapToLong(AbortedTxn::firstOffset)
            .sorted()
            .toArray();
    openInSnapshots =
        replicas.stream()
            .flatMap(replica -> replica.snapshots().stream())
            .flatMap(snapshot -> snapshot.state().producerEntries().stream())
            .filter(ProducerEntry::hasOpenTransaction)
            .collect(Collectors.groupingBy(ProducerEntry::producerId));
  }

  /**
   * @param fewestWeighed so many of the later transactions are weighed too. They show that the
   *     ABORTs of the first ones, however many, do not explain all keys
   */
  void findAmong(KeyHistories histories, long fewestWeighed, KeyProgress progress) {
    int keys = histories.suspects().size();
    AnswersByBatch<TransactionPart> parts = new AnswersByBatch<>(keys, this::candidateOf);
    for (int key = 0; key < keys; key++) {
      List<KeyRecord> history = histories.recordsOf(key);
      for (KeyRecord record : history) {
        TransactionPart part = record.isTransactional() ? parts.of(record) : null;
        if (part == null) {
          continue;
        }
        if (mayBeAbortedByKeys(part, record, history)) {
          weighed.add(part.firstOffset());
        } else if (furtherWeighed < fewestWeighed) {
          furtherWeighed += weighed.add(part.firstOffset()) ? 1 : 0;
        } else {
          hasAny = true;
        }
      }
      progress.advance(1);
    }
  }

  /** Null if the record's transaction is no candidate. */
  private TransactionPart candidateOf(KeyRecord record) {
    return transactions.of(record.producerId(), record.batchBaseOffset())
            == Outcomes.Outcome.UNPROVEN
        ? transactions
            .ledger()
            .partOf(record.producerId(), record.batchBaseOffset())
            .filter(candidates::to)
            .orElse(null)
        : null;
  }

  /** Whether a part that a suspicious key meets is taken for committed without asking the keys. */
  public boolean contains(TransactionPart part) {
    return hasAny && !weighed.contains(part.firstOffset()) && candidates.to(part);
  }

  /**
   * Whether a cleaner, a time without a leader, a transaction index or a producer snapshot casts
   * doubt on a COMMIT.
   */
  boolean hasTraceAgainst(TransactionPart part) {
    return transactions.isKept(part)
        || leaderless.mayHaveLost(part)
        || part.data().stream()
            .anyMatch(data -> hasAbortedEntry(data.firstOffset(), data.lastOffset()))
        || openInSnapshots.getOrDefault(part.producerId(), List.of()).stream()
            .anyMatch(open ->
                open.currentTxnFirstOffset() <= part.lastOffset()
                    && open.lastOffset() >= part.lastOffset());
  }

  private boolean hasAbortedEntry(long first, long last) {
    int found = Arrays.binarySearch(abortedFirstOffsets, first);
    return found >= 0
        || (~found < abortedFirstOffsets.length && abortedFirstOffsets[~found] <= last);
  }

  /** Whether every holder ends a part with a COMMIT, against which only keys can speak. */
  private boolean isCandidate(TransactionPart part) {
    return part.outcome() == Outcomes.Outcome.UNPROVEN
        && transactions.contradicting(part, false) == Integer.bitCount(part.holders())
        && part.decision().map(CoordinatorWord.Decision::isCommit).orElse(true)
        && !hasTraceAgainst(part);
  }

  /**
   * Keys do not decide a part that all replicas have. Nor do they decide one that began after the
   * end of another such part, unless an ABORT explains more than a lost tombstone does.
   */
  private boolean mayBeAbortedByKeys(
      TransactionPart part, KeyRecord record, List<KeyRecord> history) {
    if (!transactions.isGoneSomewhere(
        part)) { // A record in the part's gaps may have superseded a value that one of its holders
      // lacks.
      return history.stream()
          .anyMatch(other ->
              other.offset() > record.offset()
                  && other.offset() < part.nextOffset()
                  && (part.holders() & ~other.mask()) != 0);
    }
    if (record.isTombstone()
        || !history.stream().allMatch(other -> fitsLostTombstone(record, other))) {
      return true;
    }
    long endOffset = transactions.endOf(part).map(TransactionEnd::offset).orElse(part.nextOffset());
    return part.firstOffset() <= firstEnds.merge(part.holders(), endOffset, Math::min);
  }

  private static boolean fitsLostTombstone(KeyRecord value, KeyRecord other) {
    return (other.mask() & ~value.mask()) == 0
        || (other.offset() > value.offset()
            && (other.isTombstone() || (value.mask() & ~other.mask()) == 0));
  }
}
