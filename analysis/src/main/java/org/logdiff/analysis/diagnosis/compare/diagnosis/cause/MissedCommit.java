package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.TRACED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.TakenForAborted;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.TombstoneSearch;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.EndMissedByIndex;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.VanishedTransaction;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;

/**
 * The holder received the key's tombstone in a transaction, and missed the COMMIT marker. The
 * producer's next ABORT marker ended the transaction there, so the holder's cleaner removed the
 * tombstone as aborted, and kept the value.
 *
 * <p><b>In the files:</b> the records are as after {@link MissedTombstone}. In addition, the
 * holder's {@code .txnindex} or a producer snapshot may show the transaction. Each of the records
 * at the end of this class is one such trace.
 *
 * <p><b>Ruled out</b> if the holder has stayed in the ISR, if the gaps have no room for both the
 * tombstone and the marker, or if the producer's next marker on the holder is not an ABORT.
 *
 * <pre>
 * history: k=1 | p1: begin k=- | kill 2 | p1: commit | clean 1 3 | back 2
 * history: p1: begin a=1 abort | roll 2 | pass 2
 * given: metadata log
 *
 * offset   0      1      2      3      4
 * kafka1   .      .      .      a=1    ABORT
 * kafka2   k=1    .      .      .      ABORT
 * kafka3   .      .      .      a=1    ABORT
 *
 * finding: lost-tombstone on kafka2
 *   cause: lost-tombstone (away)
 *   cause: lost-commit-marker (misled-cleaner)
 * verdict: kafka1 correct, kafka2 wrong, kafka3 correct
 * </pre>
 */
public final class MissedCommit implements Cause {
  private final CauseEvidence evidence;
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final Map<Integer, List<BetweenIndexes>> longerAborts = new HashMap<>();

  MissedCommit(CauseEvidence evidence) {
    this.evidence = evidence;
    context = evidence.context();
    transactions = evidence.transactions();
  }

  @Override
  public void ifOnlyLostTransactionFits(Inquiry inquiry) {
    addProvenCommit(inquiry);
  }

  @Override
  public void ifTombstoneExists(Inquiry inquiry, Tombstone.Exists tombstone) {
    addProvenCommit(inquiry);
    if (tombstone.inDeletedSegment() == null) {
      evidence
          .takenForAborted(inquiry.difference(), tombstone.offset())
          .ifPresent(taken -> addWithRecords(inquiry, taken));
    }
  }

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    Difference difference = inquiry.difference();
    addProvenCommit(inquiry);
    List<TakenForAborted> withRecords =
        TombstoneSearch.unprovenTombstones(difference.key(), difference.judgement()).stream()
            .flatMap(offset -> evidence.takenForAborted(difference, offset).stream())
            .toList();
    if (!withRecords.isEmpty()) {
      withRecords.forEach(taken -> addWithRecords(inquiry, taken));
      return;
    }
    Optional<BetweenIndexes> longer =
        tombstone.kind() == FindingKind.LOST_TOMBSTONE
            ? longerAbortWithRoom(difference)
            : Optional.empty();
    if (longer.isPresent()) {
      inquiry.addForHolder(TRACED, longer.get());
    } else {
      withoutData(difference).forEach(event -> inquiry.addForHolder(POSSIBLE, event));
    }
  }

  /** Adds the first COMMIT marker above the value that is known to be lost with all its records. */
  private void addProvenCommit(Inquiry inquiry) {
    Difference difference = inquiry.difference();
    if (evidence.tombstones().hasLostCommittedTransaction(difference)) {
      Stream.<ReplicaEvent>concat(
              transactions.commitMissedByIndex(difference.holder(), difference.offset()).stream()
                  .map(InIndex::new),
              evidence
                  .tombstones()
                  .vanishedAbove(difference)
                  .filter(VanishedTransaction::isCommitLost)
                  .map(InSnapshot::new))
          .findFirst()
          .ifPresent(event -> inquiry.addForHolder(TRACED, event));
    }
  }

  private static void addWithRecords(Inquiry inquiry, TakenForAborted taken) {
    boolean wasReceived = taken.isInIndex() || taken.showsOpen() != null;
    boolean wasCommitted = taken.part().outcome() == Outcomes.Outcome.COMMITTED;
    inquiry.addForHolder(wasReceived && wasCommitted ? TRACED : POSSIBLE, new WithRecords(taken));
  }

  private Optional<BetweenIndexes> longerAbortWithRoom(Difference difference) {
    for (BetweenIndexes longer :
        longerAborts.computeIfAbsent(difference.holder(), this::longerAborts)) {
      long after = Math.max(difference.offset(), longer.own().entry().firstOffset() - 1);
      // The tombstone and the COMMIT marker need an offset each.
      if (difference.losers().contains(longer.other())
          && transactions
              .ledger()
              .gapsBetween(after, longer.others().entry().firstOffset(), 2)
              .haveRoomFor(2)) {
        return Optional.of(longer);
      }
    }
    return Optional.empty();
  }

  /** An entry of the transaction index says more than a snapshot, and that more than mere room. */
  private Stream<ReplicaEvent> withoutData(Difference difference) {
    int holder = difference.holder();
    Map<Long, ReplicaEvent> byProducer = new LinkedHashMap<>();
    inIndex(difference)
        .filter(missed -> missed.kind().isEmpty())
        .forEach(missed -> byProducer.putIfAbsent(missed.producerId(), new InIndex(missed)));
    evidence
        .tombstones()
        .vanishedAbove(difference)
        .filter(transaction -> transaction.decision().isEmpty())
        .forEach(open -> byProducer.putIfAbsent(open.producerId(), new InSnapshot(open)));
    List<MissedEnd> unseen = difference.key().missedCommits(holder, difference.offset());
    return Stream.concat(
        byProducer.values().stream().limit(KeyEvaluation.MISSED_ENDS),
        unseen.stream().allMatch(commit -> byProducer.containsKey(commit.producerId()))
            ? Stream.empty()
            : Stream.of(new WithoutTrace(unseen)));
  }

  /** To the other replica, the producer's earlier data had ended before the aborted data began. */
  private List<BetweenIndexes> longerAborts(int replica) {
    Map<Long, Replica.AbortedIn> own = new HashMap<>();
    context
        .replicas()
        .get(replica)
        .abortedTransactions()
        .forEach(aborted -> own.put(aborted.entry().lastOffset(), aborted));
    transactions.missedByIndex().stream()
        .filter(missed -> missed.replica() == replica)
        .forEach(missed -> own.remove(missed.abortOffset()));
    List<BetweenIndexes> found = new ArrayList<>();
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
          found.add(new BetweenIndexes(same, r, others));
        }
      }
    }
    return found;
  }

  private Stream<EndMissedByIndex> inIndex(Difference difference) {
    return transactions.missedByIndex().stream()
        .filter(missed ->
            missed.replica() == difference.holder() && difference.offset() < missed.endOffset());
  }

  /**
   * The COMMITs above a value that its holder has lost, by its own transaction index and by a
   * marker or the coordinator's log. Nothing is left of their data, so any of these transactions
   * can have had the tombstone.
   *
   * @return by {@link WithoutRecords#abortOffset}
   */
  public SortedMap<Long, WithoutRecords> allProven(Difference difference) {
    SortedMap<Long, WithoutRecords> all = new TreeMap<>();
    Stream.<WithoutRecords>concat(
            inIndex(difference).filter(EndMissedByIndex::isCommit).map(InIndex::new),
            evidence
                .tombstones()
                .vanishedAbove(difference)
                .filter(each -> each.isCommitLost() && isAbortedInIndex(each))
                .map(InSnapshot::new))
        .forEach(event -> all.putIfAbsent(event.abortOffset(), event));
    return all;
  }

  /**
   * Whether the files show a further transaction without data and without its marker, which can
   * have had the tombstone.
   */
  public boolean hasRival(Difference difference, WithoutRecords reported) {
    return Stream.<Stream<WithoutRecords>>of(
            inIndex(difference)
                .filter(each -> each.isCommit() || each.kind().isEmpty())
                .map(InIndex::new),
            evidence
                .tombstones()
                .vanishedAbove(difference)
                .filter(VanishedTransaction::isCommitLost)
                .map(InSnapshot::new),
            longerAborts.computeIfAbsent(difference.holder(), this::longerAborts).stream()
                .filter(each -> difference.offset() < each.others().entry().firstOffset())
                .map(WithoutRecords.class::cast))
        .flatMap(causes -> causes)
        .anyMatch(event -> event.abortOffset() != reported.abortOffset());
  }

  private boolean isAbortedInIndex(VanishedTransaction open) {
    return transactions.abortedOn(open.replica(), open.producerId()).stream()
        .anyMatch(entry ->
            entry.firstOffset() <= open.lastOffset()
                && entry.lastOffset() == open.nextEnd().firstOffset());
  }

  private static CauseWords removedAsAborted(String name, long producerId, long firstOffset) {
    return new CauseWords(
        new Reading(
            FindingKind.LOST_COMMIT_MARKER,
            name,
            List.of(
                name
                    + " received the tombstone in producer "
                    + producerId
                    + "'s transaction at "
                    + firstOffset
                    + ", missed the COMMIT, and cleaned it away as aborted"),
            List.of(new Fault(LifeEvent.MISLED_CLEANER, producerId, List.of(), false, List.of()))),
        List.of(CauseWords.NOT_MISLED));
  }

  /** Other replicas still have the tombstone and its transaction. */
  public record WithRecords(TakenForAborted taken) implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return removedAsAborted(replica, taken.part().producerId(), taken.part().firstOffset());
    }

    @Override
    public Optional<Object> sharedFinding(int replica) {
      return Optional.of(List.of(replica, taken.part()));
    }
  }

  /** The files show the transaction, but no replica has its records any more. */
  public sealed interface WithoutRecords extends ReplicaEvent.Deletion {
    /** Of the ABORT that has taken the place of the lost COMMIT; -1 if none is known. */
    default long abortOffset() {
      return switch (this) {
        case InIndex(EndMissedByIndex missed) -> missed.abortOffset();
        case BetweenIndexes indexes -> indexes.own().entry().lastOffset();
        case InSnapshot(VanishedTransaction open) ->
            open.nextEnd() == null ? -1 : open.nextEnd().firstOffset();
      };
    }
  }

  /** An entry of the holder's {@code .txnindex} spans a marker that other replicas have. */
  public record InIndex(EndMissedByIndex missed) implements WithoutRecords {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return removedAsAborted(replica, missed.producerId(), missed.firstOffset());
    }

    @Override
    public Optional<Object> sharedFinding(int replica) {
      return Optional.of(this);
    }
  }

  /**
   * An entry of the holder's {@code .txnindex} begins earlier than another replica's entry for the
   * same ABORT marker.
   */
  public record BetweenIndexes(Replica.AbortedIn own, int other, Replica.AbortedIn others)
      implements WithoutRecords {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return removedAsAborted(replica, own.entry().producerId(), own.entry().firstOffset());
    }

    @Override
    public Optional<Object> sharedFinding(int replica) {
      return Optional.of(this);
    }
  }

  /** A producer snapshot of the holder shows the transaction as open. */
  public record InSnapshot(VanishedTransaction transaction) implements WithoutRecords {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return removedAsAborted(replica, transaction.producerId(), transaction.firstOffset());
    }

    @Override
    public Optional<Object> sharedFinding(int replica) {
      return Optional.of(List.of(replica, transaction.producerId(), transaction.firstOffset()));
    }
  }

  /** Nothing shows the transaction, but the gaps have room for one of these markers. */
  public record WithoutTrace(List<MissedEnd> commits) implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return new CauseWords(
          MissedMarkerWords.deletedByMissed(commits).on(replica), List.of(CauseWords.NOT_MISLED));
    }
  }
}
