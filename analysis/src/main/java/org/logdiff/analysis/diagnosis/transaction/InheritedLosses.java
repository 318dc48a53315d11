package org.logdiff.analysis.diagnosis.transaction;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.InheritedLoss.Proof;
import org.logdiff.analysis.diagnosis.transaction.UnexplainedOpen.Reason;
import org.logdiff.analysis.evidence.replica.ByProducer;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.CatchUp;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Accounts for each transaction that is open at the end of a replica's log, where the ledger does
 * not: neither a cleaner nor a log start ends a transaction, so the last stable offset can stand
 * still for one of which little or nothing is left (docs/internals/semantics.md, 5.2, rows "ended
 * but open" and "open without a reason").
 *
 * <p>For "ended but open" it is not enough that another replica does not have the transaction open.
 * That one may have forgotten it: it was copied, or started without a snapshot, after the log start
 * had passed the data. The end is shown by
 *
 * <ul>
 *   <li>a later marker or gravestone of the producer, or another replica that has removed the data;
 *   <li>another replica's snapshot that has the producer at a later epoch, or with that data and
 *       nothing open; or two of its snapshots, of which only the earlier has the transaction open;
 *   <li>if some replica does not have it open: Q's own cleaner, which has passed it, or the
 *       coordinator's log, if the partition goes on after that entry. This is inferred.
 * </ul>
 *
 * <p>If Q lacks the snapshot of its active segment, an older one that its cleaner has passed proves
 * nothing: the transaction is open without a reason.
 *
 * <p>If the marker was beyond Q's log end, it is gone before the catch-up, unless Q has yet to
 * fetch a later marker of the producer, or will discard its whole log.
 */
public final class InheritedLosses {
  /** The default of transaction.max.timeout.ms. */
  public static final long LONGEST_TRANSACTION_MS = 15 * 60_000;

  private static final int LISTED = 1000;

  private final List<Replica> replicas;
  private final List<ReplicaRange> ranges;
  private final EventsByProducer events;
  private final TransactionLedger ledger;
  private final CoordinatorWord coordinator;
  private final CatchUp catchUp;

  /** Per replica. */
  private final List<List<OpenAtLogEnd>> open = new ArrayList<>();

  /** Per replica: see {@link OpenAtLogEnd#untilNextStart}. */
  private final List<List<OpenAtLogEnd>> atLogStart = new ArrayList<>();

  private final List<ByProducer<OpenAtLogEnd>> openByProducer = new ArrayList<>();
  private final Map<Long, List<ProducerEvent>> eventsOf = new HashMap<>();
  private final Map<Integer, Running> running = new HashMap<>();
  private final List<InheritedLoss> losses = new ArrayList<>();
  private final Set<UnexplainedOpen> unexplained = new LinkedHashSet<>();
  private final ByProducer<UnexplainedOpen> judgedByProducer;

  /**
   * @param lastStableOffsets per replica
   * @param events batches of transactions on all replicas
   * @param told what the ledger has found
   * @throws IOException if a log cannot be read
   */
  public InheritedLosses(
      List<Replica> replicas,
      List<ReplicaRange> ranges,
      long[] lastStableOffsets,
      EventsByProducer events,
      TransactionLedger ledger,
      List<MarkerLoss> told,
      CoordinatorWord coordinator)
      throws IOException {
    this.replicas = replicas;
    this.ranges = ranges;
    this.events = events;
    this.ledger = ledger;
    this.coordinator = coordinator;
    this.catchUp = new CatchUp(ranges);
    for (int r = 0; r < replicas.size(); r++) {
      Replica replica = replicas.get(r);
      boolean mayHaveOpen =
          lastStableOffsets[r] < replica.logEndOffset()
              || InheritedTransactions.of(replica).oldest().orElse(Long.MAX_VALUE)
                  < replica.logStartOffset();
      open.add(mayHaveOpen ? OpenAtLogEnd.of(r, replica, events) : List.of());
      openByProducer.add(new ByProducer<>(open.get(r), OpenAtLogEnd::producerId));
      atLogStart.add(OpenAtLogEnd.untilNextStart(replica));
      Stream.concat(open.get(r).stream(), atLogStart.get(r).stream())
          .forEach(each -> eventsOf.put(each.producerId(), new ArrayList<>()));
    }
    if (!eventsOf.isEmpty()) {
      gatherAbove(events.table());
      judgeAllBut(new ByProducer<>(told, loss -> loss.part().producerId()));
    }
    judgedByProducer = new ByProducer<>(unexplained(), each -> each.open().producerId());
  }

  /** By replica and first offset of the transaction. */
  public List<InheritedLoss> losses() {
    return losses;
  }

  /** By replica and first offset of the transaction. */
  public List<UnexplainedOpen> unexplained() {
    return List.copyOf(unexplained);
  }

  public boolean isOpenOnAll(OpenAtLogEnd transaction) {
    return IntStream.range(0, replicas.size()).allMatch(s -> hasOpen(s, transaction));
  }

  /** Whether all replicas have a transaction open although a cleaner has passed it. */
  public boolean isPassedAndOpenOnAll(OpenAtLogEnd transaction) {
    return isOpenOnAll(transaction) && passed(transaction).anyMatch(unexplained::contains);
  }

  /** Takes such a transaction out of the unexplained ones, since a finding reports it. */
  public void explainPassed(OpenAtLogEnd transaction) {
    passed(transaction).forEach(unexplained::remove);
  }

  private Stream<UnexplainedOpen> passed(OpenAtLogEnd transaction) {
    return judgedByProducer.of(transaction.producerId()).stream()
        .filter(each ->
            each.reason() == Reason.PASSED_BY_CLEANER
                && each.open().firstOffset() == transaction.firstOffset());
  }

  /** What a replica has open, the oldest first. */
  public List<OpenAtLogEnd> openOn(int replica) {
    return open.get(replica);
  }

  public List<OpenAtLogEnd> openOn(int replica, long producerId) {
    return openByProducer.get(replica).of(producerId);
  }

  /** The same, with the transactions that the replica's broker forgets at its next start. */
  public List<OpenAtLogEnd> openUntilNextStart(int replica, long producerId) {
    return Stream.concat(
            openOn(replica, producerId).stream(),
            onlyUntilNextStart(replica, running -> running.byProducer().of(producerId)))
        .toList();
  }

  /** The transactions that only a snapshot at the log start shows. */
  public List<OpenAtLogEnd> onlyUntilNextStart(int replica) {
    return onlyUntilNextStart(replica, Running::all).toList();
  }

  private Stream<OpenAtLogEnd> onlyUntilNextStart(
      int replica, Function<Running, List<OpenAtLogEnd>> which) {
    return atLogStart.get(replica).isEmpty()
        ? Stream.empty()
        : which.apply(onRunningBroker(replica)).stream()
            .filter(each -> openOn(replica, each.producerId()).isEmpty());
  }

  /**
   * One of those as the replica's running broker has it. If only a snapshot at the log start shows
   * its beginning, an abort has to name that offset, and not the first one that is left.
   */
  public OpenAtLogEnd untilNextStart(int replica, OpenAtLogEnd transaction) {
    return onRunningBroker(replica).byProducer().of(transaction.producerId()).stream()
        .findFirst()
        .orElse(transaction);
  }

  private record Running(List<OpenAtLogEnd> all, ByProducer<OpenAtLogEnd> byProducer) {}

  /** Made once for each replica, because that replays the last batches of all producers. */
  private Running onRunningBroker(int replica) {
    return running.computeIfAbsent(
        replica,
        _ -> {
          List<OpenAtLogEnd> all =
              OpenAtLogEnd.of(replica, replicas.get(replica).untilNextStart(), events);
          return new Running(all, new ByProducer<>(all, OpenAtLogEnd::producerId));
        });
  }

  /**
   * What the coordinator says of a transaction, if the logs go on after its markers were written.
   */
  private Optional<CoordinatorWord.Ended> endedByCoordinator(OpenAtLogEnd transaction)
      throws IOException {
    long latestMs = -1;
    for (Replica replica : replicas) {
      latestMs = Math.max(latestMs, latestMs(replica));
    }
    long goesOnMs = latestMs;
    return coordinator
        .ended(transaction.producerId(), transaction.producerEpoch(), transaction.lastTimestampMs())
        .filter(ended -> ended.byMs() < goesOnMs);
  }

  /**
   * Keeps the batches of the producers concerned, from where the oldest of their transactions
   * begins.
   */
  private void gatherAbove(List<ProducerEvent> events) {
    long lowest =
        Stream.concat(open.stream(), atLogStart.stream())
            .flatMap(List::stream)
            .mapToLong(OpenAtLogEnd::firstOffset)
            .min()
            .orElseThrow();
    for (ProducerEvent event :
        events.subList(ProducerEvents.firstAbove(events, lowest - 1), events.size())) {
      List<ProducerEvent> ofProducer = eventsOf.get(event.producerId());
      if (ofProducer != null && event.mask() != 0) {
        ofProducer.add(event);
      }
    }
  }

  private void judgeAllBut(ByProducer<MarkerLoss> told) throws IOException {
    for (int r = 0; r < replicas.size(); r++) {
      for (OpenAtLogEnd transaction : open.get(r)) {
        if (!isTold(r, transaction, told)
            && transaction.lastOffset() < ranges.get(r).end()
            && !ranges.get(r).mayHideAtOrAbove(transaction.lastOffset())) {
          judge(r, transaction);
        }
      }
      for (OpenAtLogEnd transaction : atLogStart.get(r)) {
        if (!hasEndFrom(replicas.get(r).logStartOffset(), transaction.producerId())
            && !isTold(r, transaction, told)) {
          judgeUntilRestart(r, transaction);
        }
      }
    }
  }

  /**
   * One that is behind may keep it open even over a restart: recovery goes by the log start in the
   * checkpoint, which can be older than the snapshot. Source: {@code LogLoader.recoverSegment},
   * Kafka 4.4.0.
   */
  private void judgeUntilRestart(int r, OpenAtLogEnd transaction) throws IOException {
    Optional<ProducerEvent> next = next(transaction);
    Optional<Witness> witness = witness(transaction, next);
    if (witness.isPresent()) {
      unexplained.add(
          new UnexplainedOpen(r, transaction, notOpenMask(r, transaction), Reason.UNTIL_RESTART));
      if (next.isPresent() && next.get().firstOffset() >= ranges.get(r).end()) {
        addLoss(r, transaction, witness.get(), next, fate -> InheritedLoss.Fate.AT_RISK);
      }
    }
  }

  private static boolean isTold(int r, OpenAtLogEnd transaction, ByProducer<MarkerLoss> told) {
    return told.of(transaction.producerId()).stream()
        .anyMatch(
            loss -> loss.replica() == r && loss.part().lastOffset() >= transaction.firstOffset());
  }

  private void judge(int r, OpenAtLogEnd transaction) throws IOException {
    Optional<ProducerEvent> next = next(transaction);
    if (next.isEmpty() && isOpenOnAll(transaction) && isCompactedOn(r, transaction)) {
      // The truncation that has removed the marker has also reset the cleaner's checkpoint.
      unexplained.add(new UnexplainedOpen(r, transaction, 0, Reason.PASSED_BY_CLEANER));
      return;
    }
    if (transaction.hasData() && (next.isPresent() || isRemovedSomewhere(transaction))) {
      // The ledger knows that it has ended, and has found the replica only to be behind.
      return;
    }
    int notOpen = notOpenMask(r, transaction);
    boolean isPassed = StableOffset.isPassedByCleaner(replicas.get(r), transaction.firstOffset());
    if (!transaction.hasData() && InheritedTransactions.mayBeOutdated(replicas.get(r))) {
      unexplained.add(new UnexplainedOpen(r, transaction, notOpen, Reason.OUTDATED_SNAPSHOT));
      return;
    }
    Optional<Witness> witness = witness(transaction, next);
    if (witness.isEmpty()
        && !transaction.hasData()
        && ledger.isOpenWithoutMarker(transaction.producerId(), transaction.lastOffset())) {
      return; // another replica can only have forgotten the transaction
    }
    if (witness.isEmpty() && notOpen != 0) {
      witness = withoutTrace(transaction, Integer.numberOfTrailingZeros(notOpen), isPassed);
    }
    if (witness.isPresent() && addLoss(r, transaction, witness.get(), next, fate -> fate)) {
      return;
    }
    if ((notOpen != 0 || isPassed) && !isEndStillToCome(r, transaction.producerId())) {
      // Data from the future has a producer with a wrong clock, and may be of any age.
      boolean isOverdue =
          Math.abs(latestMs(replicas.get(r)) - transaction.lastTimestampMs())
              > LONGEST_TRANSACTION_MS;
      Reason reason =
          isPassed
              ? Reason.PASSED_BY_CLEANER
              : isOverdue || witness.filter(w -> w.coordinator() != null).isPresent()
                  ? Reason.HANGS
                  : Reason.MAY_BE_RUNNING;
      unexplained.add(new UnexplainedOpen(r, transaction, notOpen, reason));
    } else if (beginsLaterElsewhere(transaction)
        && !isEndStillToCome(r, transaction.producerId())) {
      Reason reason =
          hasBeginningEnded(transaction) ? Reason.JOINED_TO_NEXT : Reason.BEGINS_LATER_ELSEWHERE;
      unexplained.add(new UnexplainedOpen(r, transaction, notOpen, reason));
    }
  }

  /**
   * Whether another replica has seen the end of what was open at the transaction's first offset.
   */
  private boolean hasBeginningEnded(OpenAtLogEnd transaction) {
    OpenAtLogEnd beginning =
        new OpenAtLogEnd(
            transaction.producerId(),
            transaction.producerEpoch(),
            transaction.firstOffset(),
            transaction.firstOffset(),
            transaction.lastTimestampMs(),
            false);
    return witness(beginning, next(beginning)).isPresent();
  }

  private boolean beginsLaterElsewhere(OpenAtLogEnd transaction) {
    return openByProducer.stream()
        .flatMap(each -> each.of(transaction.producerId()).stream())
        .anyMatch(other ->
            other.firstOffset() > transaction.firstOffset()
                && other.firstOffset() <= transaction.lastOffset());
  }

  /**
   * A replica without the transaction, and what shows that it has ended.
   *
   * @param before the end lay below this offset
   * @param snapshot null unless that is the proof
   * @param coordinator null unless that is the proof
   */
  private record Witness(
      int replica,
      Proof proof,
      long before,
      Replica.SnapshotAt snapshot,
      CoordinatorWord.Ended coordinator) {
    Witness(int replica, Proof proof, long before) {
      this(replica, proof, before, null, null);
    }
  }

  private boolean isCompactedOn(int r, OpenAtLogEnd transaction) {
    return ledger.partOf(transaction.producerId(), transaction.lastOffset()).stream()
        .filter(part -> !ledger.isWithoutMarker(part))
        .flatMap(part -> part.data().stream())
        .anyMatch(data -> (data.reducedMask() & 1 << r) != 0);
  }

  private boolean isRemovedSomewhere(OpenAtLogEnd transaction) {
    return ledger
        .partOf(transaction.producerId(), transaction.lastOffset())
        .filter(part -> ledger.removers(part.data()) != 0)
        .isPresent();
  }

  /**
   * The replicas that go beyond a transaction's data and do not have it open. One whose log starts
   * above the replica's end counts for nothing: that is behind, and will be copied anew.
   */
  private int notOpenMask(int r, OpenAtLogEnd transaction) {
    int mask = 0;
    for (int s = 0; s < ranges.size(); s++) {
      if (ranges.get(s).end() > transaction.lastOffset()
          && ranges.get(s).start() <= ranges.get(r).end()
          && openUntilNextStart(s, transaction.producerId()).isEmpty()) {
        mask |= 1 << s;
      }
    }
    return mask;
  }

  private boolean hasOpen(int s, OpenAtLogEnd transaction) {
    return !openOn(s, transaction.producerId()).isEmpty();
  }

  /**
   * Whether the end can have been anywhere. If it will still come, nothing is added all the same.
   */
  private boolean addLoss(
      int r,
      OpenAtLogEnd transaction,
      Witness witness,
      Optional<ProducerEvent> next,
      UnaryOperator<InheritedLoss.Fate> told)
      throws IOException {
    Optional<ProducerEvent> end = next.filter(e -> e.kind() != ProducerEvent.Kind.DATA);
    long before = next.map(ProducerEvent::firstOffset).orElse(witness.before());
    boolean isProven =
        end.filter(e -> e.kind() == ProducerEvent.Kind.COMMIT)
                .filter(e -> e.producerEpoch() == transaction.producerEpoch() + 1)
                .isPresent()
            && !ledger.speaksOlderProtocolAround(
                transaction.producerId(), transaction.producerEpoch());
    CandidateOffsets gaps =
        isProven ? CandidateOffsets.NONE : gapsBetween(transaction.lastOffset(), before);
    List<OffsetRange> places = new ArrayList<>(gaps.ranges());
    end.ifPresent(e -> places.add(new OffsetRange(e.firstOffset(), e.firstOffset())));
    // An end that a replica has not fetched yet may lie in what is damaged or was not copied.
    boolean mayStillCome =
        places.stream()
            .filter(place -> place.last() >= ranges.get(r).end())
            .anyMatch(place ->
                ranges.stream().anyMatch(range -> range.mayHide(place.first(), place.last())));
    if (places.isEmpty() || mayStillCome) {
      return false;
    }
    fate(r, transaction.producerId(), places.get(0).first(), places.get(places.size() - 1).last())
        .map(told)
        .map(fate ->
            new InheritedLoss(
                r,
                transaction,
                witness.replica(),
                witness.proof(),
                end.orElse(null),
                witness.snapshot(),
                witness.coordinator(),
                gaps.isEmpty() && end.isPresent(),
                new CandidateOffsets(places, gaps.isCut()),
                fate))
        .ifPresent(losses::add);
    return true;
  }

  /**
   * Those of the ledger, which begin with the first batch, and what lies below that. A batch in a
   * diverged tail says nothing of the offset in the log that counts.
   */
  private CandidateOffsets gapsBetween(long after, long before) throws IOException {
    long first = before;
    for (int s = 0; s < replicas.size(); s++) {
      long next =
          new BatchLocator()
              .firstAbove(replicas.get(s), after)
              .map(batch -> batch.header().baseOffset())
              .orElse(before);
      if (next < ranges.get(s).end()) {
        first = Math.min(first, next);
      }
    }
    CandidateOffsets gaps = ledger.gapsBetween(after, before, LISTED);
    if (first <= after + 1) {
      return gaps;
    }
    List<OffsetRange> all = new ArrayList<>(gaps.ranges());
    all.add(new OffsetRange(after + 1, first - 1));
    return new CandidateOffsets(OffsetRanges.of(all).toList(), gaps.isCut());
  }

  /**
   * The producer's next batch above an offset on any replica that shows how far the transaction can
   * go: an end, of which the full marker is taken, or data of a later epoch. Data of the same epoch
   * may be its own.
   */
  private Optional<ProducerEvent> next(OpenAtLogEnd entry) {
    ProducerEvent next = null;
    for (ProducerEvent event : eventsOf.get(entry.producerId())) {
      if (next != null && event.firstOffset() > next.firstOffset()) {
        break;
      }
      boolean isOwnData =
          event.kind() == ProducerEvent.Kind.DATA && event.producerEpoch() == entry.producerEpoch();
      boolean isNext =
          event.firstOffset() > entry.lastOffset()
              && event.kind() != ProducerEvent.Kind.OTHER_CONTROL
              && !isOwnData;
      if (isNext && (next == null || event.kind().isEnd())) {
        next = event;
      }
    }
    return Optional.ofNullable(next);
  }

  /** A replica whose files show that it has seen the end. */
  private Optional<Witness> witness(OpenAtLogEnd transaction, Optional<ProducerEvent> next) {
    if (next.isPresent() && next.get().kind() != ProducerEvent.Kind.DATA) {
      int holder = Integer.numberOfTrailingZeros(next.get().mask());
      return Optional.of(new Witness(holder, Proof.MARKER, next.get().firstOffset()));
    }
    for (int s = 0; s < ranges.size(); s++) {
      // What the logs of both have open, though a snapshot has it ended, is no difference.
      if (Collections.binarySearch(open.get(s), transaction, OpenAtLogEnd.OLDEST_FIRST) >= 0) {
        continue;
      }
      if (hasLetDataGo(s, transaction)) {
        return Optional.of(new Witness(s, Proof.DATA_GONE, ranges.get(s).end()));
      }
      Optional<Replica.SnapshotAt> ended = snapshotAfterEnd(s, transaction);
      if (ended.isPresent()) {
        return Optional.of(new Witness(s, Proof.SNAPSHOT, ended.get().offset(), ended.get(), null));
      }
    }
    return Optional.empty();
  }

  /**
   * A replica may only have forgotten the transaction: it was copied when the data was deleted, or
   * started without a snapshot above its log start. So something else must show the end.
   */
  private Optional<Witness> withoutTrace(OpenAtLogEnd transaction, int s, boolean isPassed)
      throws IOException {
    long before = ranges.stream().mapToLong(ReplicaRange::end).max().orElseThrow();
    return isPassed
        ? Optional.of(new Witness(s, Proof.OWN_CLEANER, before))
        : endedByCoordinator(transaction)
            .map(ended -> new Witness(s, Proof.COORDINATOR, before, null, ended));
  }

  /**
   * Whether a replica's log reached down to the data, and either its cleaner has removed that (law
   * D), or a snapshot above its log start does not have the transaction open, for a broker forgets
   * none that is.
   */
  private boolean hasLetDataGo(int s, OpenAtLogEnd transaction) {
    Replica replica = replicas.get(s);
    if (replica.segments().get(0).baseOffset() > transaction.firstOffset()
        || ranges.get(s).end() <= transaction.lastOffset()
        || ranges.get(s).mayHideAtOrAbove(transaction.firstOffset())
        || hasOpen(s, transaction)) {
      return false;
    }
    boolean isRemoved =
        eventsOf.get(transaction.producerId()).stream()
            .filter(event -> (event.mask() & 1 << s) != 0)
            .noneMatch(event ->
                event.firstOffset() <= transaction.lastOffset()
                    && event.lastOffset() >= transaction.firstOffset());
    return isRemoved
        || (transaction.lastOffset() < replica.logStartOffset()
            && replica.snapshotAtStart().isPresent());
  }

  /**
   * A replica's first snapshot that was taken after the end: it has the producer at a later epoch,
   * or with that data and nothing open; or an earlier snapshot has the transaction open, and this
   * one has not. A broker that forgets an open transaction when it starts deletes the snapshots
   * that show it.
   */
  private Optional<Replica.SnapshotAt> snapshotAfterEnd(int s, OpenAtLogEnd transaction) {
    boolean wasOpen = false;
    for (Replica.SnapshotAt snapshot : replicas.get(s).snapshots()) {
      Optional<ProducerEntry> known =
          snapshot.entries().of(transaction.producerId()).stream().findAny();
      boolean isOpen = known.filter(ProducerEntry::hasOpenTransaction).isPresent();
      boolean isEnded =
          known.filter(entry -> entry.epoch() > transaction.producerEpoch()).isPresent()
              || (wasOpen && !isOpen)
              || (!isOpen
                  && known
                      .filter(entry -> entry.lastOffset() >= transaction.lastOffset())
                      .isPresent());
      if (isEnded
          && snapshot.offset() > transaction.lastOffset()
          && snapshot.offset() <= ranges.get(s).end()) {
        return Optional.of(snapshot);
      }
      wasOpen = known.filter(transaction::isShownBy).isPresent();
    }
    return Optional.empty();
  }

  /** Timestamp of a log's last batch; -1 without one. */
  private static long latestMs(Replica replica) throws IOException {
    return new BatchLocator()
        .holding(replica, replica.logEndOffset() - 1)
        .map(batch -> batch.header().maxTimestamp())
        .orElse(-1L);
  }

  private boolean isEndStillToCome(int r, long producerId) {
    return hasEndFrom(ranges.get(r).end(), producerId);
  }

  private boolean hasEndFrom(long offset, long producerId) {
    return eventsOf.get(producerId).stream()
        .anyMatch(event -> event.kind().isEnd() && event.firstOffset() >= offset);
  }

  /** Empty if the end, or one that does as well, will still come, or the replica be copied anew. */
  private Optional<InheritedLoss.Fate> fate(int r, long producerId, long first, long last) {
    ReplicaRange range = ranges.get(r);
    if (last < range.end()) {
      return Optional.of(InheritedLoss.Fate.LOST);
    }
    if (range.partsAtEnd() || isEndStillToCome(r, producerId)) {
      return Optional.empty();
    }
    boolean mayBeCopiedAnew = false;
    boolean mayGoOn = false;
    for (int s = 0; s < ranges.size(); s++) {
      if (s != r
          && !range.wasReadEarlier()
          && ranges.get(s).end() > Math.max(first, range.end())
          && catchUp.canLead(s)) {
        boolean isAbove = ranges.get(s).start() > range.end();
        mayBeCopiedAnew |= isAbove;
        mayGoOn |= !isAbove;
      }
    }
    if (first < range.end() && !mayBeCopiedAnew) {
      return Optional.of(InheritedLoss.Fate.LOST);
    }
    return mayGoOn
        ? Optional.of(
            mayBeCopiedAnew ? InheritedLoss.Fate.AT_RISK : InheritedLoss.Fate.GONE_BEFORE_CATCH_UP)
        : Optional.empty();
  }
}
