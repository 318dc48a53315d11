package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.EndMissedByIndex;
import org.logdiff.analysis.diagnosis.transaction.MarkerCase;
import org.logdiff.analysis.diagnosis.transaction.MarkerCatchUp;
import org.logdiff.analysis.diagnosis.transaction.MarkerJudge;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerTransaction;
import org.logdiff.analysis.diagnosis.transaction.RecentAnswers;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.ByProducer;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.format.index.AbortedTxn;

/** The transactions of a partition, the ends that replicas lack, and what follows for keys. */
public final class PartitionTransactions implements Outcomes {

  private static final int UNPROVEN_KEPT = 4096;

  private final TransactionLedger ledger;
  private final List<ReplicaRange> ranges;
  private final List<MarkerLoss> losses;
  private final Map<TransactionPart, List<MarkerLoss>> lossOf = new HashMap<>();
  private final RecentAnswers<TransactionPart, List<Integer>> disputantsOf =
      new RecentAnswers<>(this::findDisputants);
  private final List<EndMissedByIndex> missedByIndex;
  private final List<LostOnAll> lostOnAll;
  private final MarkerCatchUp catchUp;
  private final List<ByProducer<AbortedTxn>> aborted;
  private final List<KeptData.Kept> kept;
  private final Set<TransactionPart> keptParts = new HashSet<>();

  private final Queue<TransactionPart> disputed = new ConcurrentLinkedQueue<>();
  private final Queue<TransactionPart> someUnproven = new LinkedBlockingQueue<>(UNPROVEN_KEPT);
  private final Queue<TransactionPart> servedAgainstTimestamps = new ConcurrentLinkedQueue<>();
  private volatile boolean isAnyServedOnlyBySome;

  /**
   * @param missedByIndex ends that replicas never received by their own transaction indexes
   * @throws IOException if this thread is interrupted
   */
  PartitionTransactions(
      TransactionLedger ledger,
      List<ReplicaRange> ranges,
      List<Replica> replicas,
      List<EndMissedByIndex> missedByIndex,
      List<LostOnAll> lostOnAll,
      int threads)
      throws IOException {
    this.ledger = ledger;
    this.ranges = ranges;
    this.catchUp = new MarkerCatchUp(ledger, ranges);

    this.missedByIndex = missedByIndex;
    this.lostOnAll = lostOnAll;
    aborted =
        replicas.stream()
            .map(replica ->
                new ByProducer<>(
                    LazyList.map(replica.abortedTransactions(), Replica.AbortedIn::entry),
                    AbortedTxn::producerId))
            .toList();
    MarkerJudge judge =
        new MarkerJudge(
            ledger,
            ranges,
            replicas.stream().map(Replica::abortedEntries).toList(),
            replicas.stream().map(Replica::leaderEpochs).toList());
    KeptData keptData = new KeptData(ledger, replicas, ranges);
    Queue<MarkerLoss> found = new ConcurrentLinkedQueue<>();
    ledger.forEachInQuestion(
        threads,
        replicas.stream().mapToLong(replica -> replica.cleanedTo().orElse(0)).toArray(),
        (number, transaction) -> {
          List<MarkerLoss> ofTransaction = judge.losses(transaction);
          found.addAll(ofTransaction);
          sift(number, transaction, ofTransaction, keptData);
        });
    this.losses = MarkerJudge.sorted(found);
    for (MarkerLoss loss : losses) {
      lossOf.computeIfAbsent(loss.part(), part -> new ArrayList<>(1)).add(loss);
    }
    kept = keptData.found();
    kept.forEach(each -> keptParts.add(each.part()));
  }

  /** Looks once at each transaction for what is asked of all, or again and again. */
  private void sift(
      int number, ProducerTransaction transaction, List<MarkerLoss> itsLosses, KeptData keptData) {
    for (TransactionPart part : transaction.parts()) {
      boolean isLost =
          !itsLosses.isEmpty() && itsLosses.stream().anyMatch(loss -> loss.part() == part);
      if (part.outcome() != Outcome.COMMITTED || isLost) {
        keptData.lookAt(part);
      }
      boolean isDisputed = !findDisputants(part).isEmpty();
      if (isDisputed || isLost) {
        ledger.keep(number, transaction);
      }
      if (isDisputed) {
        disputed.add(part);
      }
      if (part.outcome() == Outcome.UNPROVEN) {
        someUnproven.offer(part);
        if (isGoneSomewhere(part) && servers(part).findAny().isPresent()) {
          isAnyServedOnlyBySome = true;
          if (part.decision().filter(logged -> !logged.isCommit()).isPresent()) {
            servedAgainstTimestamps.add(part);
          }
        }
      }
      if (transaction.parts().size() == 1) {
        ledger.note(number, part.lastOffset(), sifted(part, isDisputed || isLost));
      }
    }
  }

  /** Whether a replica serves a part of unproven outcome that another one has removed. */
  boolean isAnyServedOnlyBySome() {
    return isAnyServedOnlyBySome;
  }

  /**
   * Those such parts that timestamps match with an ABORT in the coordinator's log, in any order.
   */
  Collection<TransactionPart> servedAgainstTimestamps() {
    return servedAgainstTimestamps;
  }

  /** The replicas that have records of a part, and end them with a COMMIT. */
  IntStream servers(TransactionPart part) {
    return IntStream.range(0, ranges.size())
        .filter(r -> endsOtherwise(r, part, false) && ledger.hasRecords(r, part));
  }

  private static Outcome sifted(TransactionPart part, boolean isDisputedOrLost) {
    return isDisputedOrLost ? Outcome.UNPROVEN : part.outcome();
  }

  /**
   * The outcome by which keys are to be sifted: what is proven, unless some replica's own log says
   * otherwise or lacks the end. Then both outcomes are looked at, so that each key of which
   * consumers get different records is met.
   */
  @Override
  public Outcome of(long producerId, long offset) {
    Outcome noted = ledger.noted(producerId, offset);
    return noted != null
        ? noted
        : ledger
            .partOf(producerId, offset)
            .map(part -> sifted(part, !disputants(part).isEmpty() || lossOf.containsKey(part)))
            .orElse(Outcome.UNPROVEN);
  }

  /**
   * Replicas whose own log ends a producer's data at an offset with a COMMIT, or will.
   *
   * @return bit r set for each such replica r
   */
  int committingOn(long producerId, long offset) {
    Optional<TransactionPart> part = ledger.partOf(producerId, offset);
    int mask = 0;
    for (int r = 0; part.isPresent() && r < ranges.size(); r++) {
      boolean isCommit =
          (part.get().holders() & 1 << r) != 0
              && outcomeAfterCatchUp(r, part.get())
                  .filter(kind -> kind == ProducerEvent.Kind.COMMIT)
                  .isPresent();
      mask |= isCommit ? 1 << r : 0;
    }
    return mask;
  }

  /** Whether an end is missing, or it is not proven how a transaction ended. */
  boolean hasOpenQuestions() {
    return !losses.isEmpty() || !someUnproven.isEmpty();
  }

  /**
   * By producer id: the offsets of the parts that lack an end or are disputed, and of some that are
   * unproven, each up to the producer's next batch.
   */
  Map<Long, OffsetRanges> offsetsInDoubt() {
    return Stream.of(lossOf.keySet(), disputed, someUnproven)
        .flatMap(Collection::stream)
        .collect(
            Collectors.groupingBy(
                TransactionPart::producerId,
                Collectors.mapping(
                    part ->
                        new OffsetRange(
                            part.firstOffset(), Math.max(part.lastOffset(), part.nextOffset() - 1)),
                    Collectors.collectingAndThen(Collectors.toList(), OffsetRanges::of))));
  }

  /**
   * The parts to which some replica's own log gives another outcome than the proven one, in any
   * order.
   */
  public Collection<TransactionPart> disputed() {
    return disputed;
  }

  /** Replicas that have data of a part, and whose own log ends it in the other way. */
  List<Integer> disputants(TransactionPart part) {
    return disputantsOf.to(part);
  }

  private List<Integer> findDisputants(TransactionPart part) {
    List<Integer> replicas = new ArrayList<>();
    boolean isProven = part.outcome() == Outcome.COMMITTED || part.outcome() == Outcome.ABORTED;
    for (int r = 0; isProven && r < ranges.size(); r++) {
      boolean isOther =
          (part.holders() & 1 << r) != 0
              && outcomeAfterCatchUp(r, part)
                  .map(kind -> kind == ProducerEvent.Kind.COMMIT)
                  .filter(isCommit -> isCommit != (part.outcome() == Outcome.COMMITTED))
                  .isPresent();
      if (isOther) {
        replicas.add(r);
      }
    }
    return replicas;
  }

  /**
   * How many replicas would have lost an end of a part, if it ended so: those that have its data
   * and end it in the other way.
   */
  public int contradicting(TransactionPart part, boolean isCommit) {
    int count = 0;
    for (int r = 0; r < ranges.size(); r++) {
      if (endsOtherwise(r, part, isCommit) && loss(part, r).isEmpty()) {
        count++;
      }
    }
    return count;
  }

  /** Whether a replica has data of a part, and its own log does not end it so. */
  public boolean endsOtherwise(int replica, TransactionPart part, boolean isCommit) {
    return (part.holders() & 1 << replica) != 0
        && ownOutcome(replica, part)
            .filter(own -> (own == ProducerEvent.Kind.COMMIT) != isCommit)
            .isPresent();
  }

  /**
   * Whether a replica certainly lacks the end of a later part, which can be this part's end too.
   */
  public boolean lacksLaterEnd(int replica, TransactionPart part) {
    return !losses.isEmpty()
        && ledger.transactionOf(part).parts().stream()
            .filter(later -> later.firstOffset() > part.lastOffset())
            .flatMap(later -> loss(later, replica).stream())
            .anyMatch(PartitionTransactions::isCertain);
  }

  /** The next part of the same of which a replica has data. */
  public Optional<TransactionPart> nextPartOn(int replica, TransactionPart part) {
    return ledger.transactionOf(part).parts().stream()
        .filter(other -> other.firstOffset() > part.lastOffset())
        .filter(other -> (other.holders() & 1 << replica) != 0)
        .findFirst();
  }

  /** The end of the transaction that a part belongs to; empty if nobody has it. */
  public Optional<TransactionEnd> endOf(TransactionPart part) {
    return ledger.transactionOf(part).end();
  }

  /** Ends of which replicas' own transaction indexes say that they never received them. */
  public List<EndMissedByIndex> missedByIndex() {
    return missedByIndex;
  }

  /**
   * A COMMIT above an offset that a replica never received, by its own transaction index: with its
   * data, tombstones may have gone as aborted.
   */
  public Optional<EndMissedByIndex> commitMissedByIndex(int replica, long offset) {
    return missedByIndex.isEmpty()
        ? Optional.empty()
        : missedByIndex.stream()
            .filter(missed -> missed.replica() == replica && missed.isCommit())
            .filter(missed -> offset < missed.endOffset())
            .findFirst();
  }

  /** A producer's entries in a replica's transaction indexes. */
  public List<AbortedTxn> abortedOn(int replica, long producerId) {
    return aborted.get(replica).of(producerId);
  }

  /** Data that a cleaner has kept against the laws. */
  public List<KeptData.Kept> kept() {
    return kept;
  }

  /** Whether a part is among {@link #kept}. */
  public boolean isKept(TransactionPart part) {
    return keptParts.contains(part);
  }

  public TransactionLedger ledger() {
    return ledger;
  }

  /** The markers that no replica has ever had. They are not among the {@link #losses}. */
  public List<LostOnAll> lostOnAll() {
    return lostOnAll;
  }

  public List<MarkerLoss> losses() {
    return losses;
  }

  /** The ends that any replicas lack for a part. */
  public Collection<MarkerLoss> lossesOf(TransactionPart part) {
    return lossOf.getOrDefault(part, List.of());
  }

  /** The end that a replica lacks for a part; empty if it lacks none for certain. */
  public Optional<MarkerLoss> loss(TransactionPart part, int replica) {
    for (MarkerLoss loss : lossesOf(part)) {
      if (loss.replica() == replica) {
        return Optional.of(loss);
      }
    }
    return Optional.empty();
  }

  /**
   * The end that a replica lacks for the whole of which this is a part, under the older protocol: a
   * later part says it, and the same end decides this one as long as none hides between.
   */
  public Optional<MarkerLoss> lossOfWhole(TransactionPart part, int replica) {
    return ledger.transactionOf(part).parts().stream()
        .flatMap(each -> loss(each, replica).stream())
        .findFirst();
  }

  /** How a part ends on one replica by that replica's own log: the producer's next full marker. */
  public Optional<ProducerEvent.Kind> ownOutcome(int replica, TransactionPart part) {
    return ledger.decidingOn(replica, part).map(ProducerEvent::kind);
  }

  /**
   * As {@link #ownOutcome}; for a replica that is behind, by the marker that is still to come, if
   * the data is still there by then.
   */
  public Optional<ProducerEvent.Kind> outcomeAfterCatchUp(int replica, TransactionPart part) {
    return ownOutcome(replica, part)
        .or(() ->
            ledger
                .stillToDecideOn(replica, part)
                .filter(event -> catchUp.hasSource(replica, part, event.firstOffset() - 1))
                .map(ProducerEvent::kind));
  }

  /** Whether a replica that is behind may lose the data of a part with the catching up. */
  public boolean mayBeHealed(int replica, TransactionPart part) {
    return catchUp.mayBeHealed(replica, part, part.lastOffset());
  }

  /** Whether a replica covers the last data of a part, and has none of it. */
  public boolean isGoneSomewhere(TransactionPart part) {
    for (int r = 0; r < ranges.size(); r++) {
      if ((part.holders() & 1 << r) == 0 && ranges.get(r).covers(part.lastOffset())) {
        return true;
      }
    }
    return false;
  }

  /** Where the end of a part can have been: gaps after its data, before what follows. */
  public CandidateOffsets endCandidates(TransactionPart part, int most) {
    long before =
        part.nextOffset() == Long.MAX_VALUE
            ? ranges.stream().mapToLong(ReplicaRange::end).max().orElse(0)
            : part.nextOffset();
    return ledger.gapsBetween(part.lastOffset(), before, most);
  }

  /**
   * As {@link #endCandidates}, but also after later parts of the same: under the older protocol one
   * end may have been that of several parts.
   */
  public CandidateOffsets endCandidatesOfWhole(TransactionPart part, int most) {
    ProducerTransaction transaction = ledger.transactionOf(part);
    long next = transaction.end().map(TransactionEnd::offset).orElse(transaction.nextOffset());
    long before =
        next == Long.MAX_VALUE
            ? ranges.stream().mapToLong(ReplicaRange::end).max().orElse(0)
            : next;
    return ledger.gapsBetween(part.lastOffset(), before, most);
  }

  /** Whether the replica lacks a marker whatever the outcome was, and whatever the keys show. */
  public static boolean isProven(MarkerLoss loss) {
    return isCertain(loss) && loss.row() != MarkerCase.INDEXES_DIFFER;
  }

  /** Whether a loss is certain, and not only hidden by damage or still to come. */
  public static boolean isCertain(MarkerLoss loss) {
    return loss.row() != MarkerCase.HIDDEN_BY_DAMAGE && loss.row() != MarkerCase.AT_RISK;
  }
}
