package org.logdiff.analysis.compare.diagnosis;

import static org.logdiff.analysis.compare.diagnosis.Story.Support.POSSIBLE;
import static org.logdiff.analysis.compare.diagnosis.Story.Support.TRACED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.key.KeyCase;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.transaction.EndMissedByIndex;
import org.logdiff.analysis.transaction.MissedEnd;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.VanishedTransaction;

/**
 * The event "misled cleaner", by a missed COMMIT: the replica with the value had received the
 * tombstone, and removed it as aborted.
 */
public final class MissedCommits {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final List<VanishedTransaction> vanished;
  private final Map<Integer, List<Story.CommitBetweenIndexes>> longerAborts = new HashMap<>();

  MissedCommits(
      PartitionContext context,
      PartitionTransactions transactions,
      List<VanishedTransaction> vanished) {
    this.context = context;
    this.transactions = transactions;
    this.vanished = vanished;
  }

  /** A COMMIT above the value that is known to be lost, with nothing left of its data. */
  List<Story> traced(Difference difference) {
    return difference.judgement().row() != KeyCase.D
        ? List.of()
        : Stream.<Story.Cause>concat(
                transactions.commitMissedByIndex(difference.holder(), difference.offset()).stream()
                    .map(Story.CommitInIndex::new),
                above(difference)
                    .filter(VanishedTransaction::isCommitLost)
                    .map(Story.CommitInSnapshot::new))
            .limit(1)
            .map(cause -> new Story(difference.holder(), TRACED, cause))
            .toList();
  }

  /**
   * The COMMITs above a value that its holder has lost, by its own transaction index and by a
   * marker or the coordinator's log. Nothing is left of their data, so any of these transactions
   * can have had the tombstone.
   *
   * @return by {@link #abortOffset}
   */
  public SortedMap<Long, Story.Cause> allProven(Difference difference) {
    SortedMap<Long, Story.Cause> all = new TreeMap<>();
    Stream.<Story.Cause>concat(
            inIndex(difference).filter(EndMissedByIndex::isCommit).map(Story.CommitInIndex::new),
            above(difference)
                .filter(each -> each.isCommitLost() && isAbortedInIndex(each))
                .map(Story.CommitInSnapshot::new))
        .forEach(cause -> all.putIfAbsent(abortOffset(cause), cause));
    return all;
  }

  /**
   * Whether the files show a further transaction without data and without its marker, which can
   * have had the tombstone.
   */
  public boolean hasRival(Difference difference, Story.Cause told) {
    return Stream.<Stream<Story.Cause>>of(
            inIndex(difference)
                .filter(each -> each.isCommit() || each.kind().isEmpty())
                .map(Story.CommitInIndex::new),
            above(difference)
                .filter(VanishedTransaction::isCommitLost)
                .map(Story.CommitInSnapshot::new),
            longerAborts.computeIfAbsent(difference.holder(), this::longerAborts).stream()
                .filter(each -> difference.offset() < each.others().entry().firstOffset())
                .map(Story.Cause.class::cast))
        .flatMap(causes -> causes)
        .anyMatch(cause -> abortOffset(cause) != abortOffset(told));
  }

  /**
   * Of the ABORT that has taken the place of a lost COMMIT whose data is gone; -1 for any other
   * cause.
   */
  public static long abortOffset(Story.Cause cause) {
    if (cause instanceof Story.CommitInIndex index) {
      return index.missed().abortOffset();
    }
    if (cause instanceof Story.CommitInSnapshot open && open.transaction().nextEnd() != null) {
      return open.transaction().nextEnd().firstOffset();
    }
    return cause instanceof Story.CommitBetweenIndexes indexes
        ? indexes.own().entry().lastOffset()
        : -1;
  }

  private boolean isAbortedInIndex(VanishedTransaction open) {
    return transactions.abortedOn(open.replica(), open.producerId()).stream()
        .anyMatch(
            entry ->
                entry.firstOffset() <= open.lastOffset()
                    && entry.lastOffset() == open.nextEnd().firstOffset());
  }

  private Stream<EndMissedByIndex> inIndex(Difference difference) {
    return transactions.missedByIndex().stream()
        .filter(
            missed ->
                missed.replica() == difference.holder()
                    && difference.offset() < missed.endOffset());
  }

  /** That of a tombstone which others still have. */
  Optional<Story> ofTombstone(Difference difference, long tombstone) {
    return Optional.ofNullable(difference.key().partOf(difference.key().history.at(tombstone)))
        .flatMap(part -> TakenForAborted.of(context, transactions, difference.holder(), part))
        .map(
            taken ->
                new Story(
                    difference.holder(),
                    taken.part().outcome() == Outcomes.Outcome.COMMITTED
                            && (taken.isInIndex() || taken.showsOpen() != null)
                        ? TRACED
                        : POSSIBLE,
                    new Story.CommitOfData(taken)));
  }

  /**
   * Those that a tombstone which is gone may have had; of the ones without data, the best for each
   * producer.
   */
  List<Story> beside(Difference difference, Story.TombstoneGone gone) {
    int holder = difference.holder();
    long offset = difference.offset();
    List<Story> ofData =
        MissedTombstones.unprovenTombstones(difference.key(), difference.judgement()).stream()
            .flatMap(tombstone -> ofTombstone(difference, tombstone).stream())
            .toList();
    if (!ofData.isEmpty()) {
      return ofData;
    }
    for (Story.CommitBetweenIndexes longer :
        longerAborts.computeIfAbsent(holder, this::longerAborts)) {
      long after = Math.max(offset, longer.own().entry().firstOffset() - 1);
      if (gone.kind() == FindingKind.LOST_TOMBSTONE
          && difference.losers().contains(longer.witness())
          && transactions
              .ledger()
              .gapsBetween(after, longer.others().entry().firstOffset(), 2)
              .haveRoomFor(2)) {
        return List.of(new Story(holder, TRACED, longer));
      }
    }
    return withoutData(difference).map(cause -> new Story(holder, POSSIBLE, cause)).toList();
  }

  /** An entry of the transaction index says more than a snapshot, and that more than mere room. */
  private Stream<Story.Cause> withoutData(Difference difference) {
    int holder = difference.holder();
    Map<Long, Story.Cause> byProducer = new LinkedHashMap<>();
    inIndex(difference)
        .filter(missed -> missed.kind().isEmpty())
        .forEach(
            missed -> byProducer.putIfAbsent(missed.producerId(), new Story.CommitInIndex(missed)));
    above(difference)
        .filter(transaction -> transaction.decision().isEmpty())
        .forEach(
            open -> byProducer.putIfAbsent(open.producerId(), new Story.CommitInSnapshot(open)));
    List<MissedEnd> unseen = difference.key().missedCommits(holder, difference.offset());
    return Stream.concat(
        byProducer.values().stream().limit(KeyEvaluation.MISSED_ENDS),
        unseen.stream().allMatch(commit -> byProducer.containsKey(commit.producerId()))
            ? Stream.empty()
            : Stream.of(new Story.CommitUnseen(unseen)));
  }

  private Stream<VanishedTransaction> above(Difference difference) {
    return vanished.stream()
        .filter(
            transaction ->
                transaction.replica() == difference.holder()
                    && difference.offset() < transaction.lastOffset());
  }

  /** To the other replica, the producer's earlier data had ended before the aborted data began. */
  private List<Story.CommitBetweenIndexes> longerAborts(int replica) {
    Map<Long, Replica.AbortedIn> own = new HashMap<>();
    context
        .replicas()
        .get(replica)
        .abortedTransactions()
        .forEach(aborted -> own.put(aborted.entry().lastOffset(), aborted));
    transactions.missedByIndex().stream()
        .filter(missed -> missed.replica() == replica)
        .forEach(missed -> own.remove(missed.abortOffset()));
    List<Story.CommitBetweenIndexes> found = new ArrayList<>();
    for (int r = 0; r < context.replicas().size(); r++) {
      for (Replica.AbortedIn others : context.replicas().get(r).abortedTransactions()) {
        Replica.AbortedIn same = own.get(others.entry().lastOffset());
        if (same != null
            && same.entry().producerId() == others.entry().producerId()
            && same.entry().firstOffset() < others.entry().firstOffset()
            && context.ranges().get(r).covers(same.entry().firstOffset())
            && transactions
                .ledger()
                .partOf(same.entry().producerId(), same.entry().firstOffset())
                .isEmpty()) {
          found.add(new Story.CommitBetweenIndexes(same, r, others));
        }
      }
    }
    return found;
  }
}
