package org.logdiff.analysis.diagnosis.transaction;

import java.io.IOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.transaction.listing.Outcome;

/**
 * The transactions of a partition as all replicas together show them, and what is proven of their
 * outcomes (docs/internals/semantics.md, 5.2).
 *
 * <p>An end belongs to the data before it if its epoch equals the data's or is one higher. Kafka
 * 4.0.0 fences with an ABORT that is two higher (KAFKA-19367). Such an ABORT belongs to the data
 * too, unless the producer's next batch is data at the ABORT's epoch, or a marker one above it. An
 * end that does not fit belongs to a later transaction.
 */
public final class TransactionLedger implements Outcomes, AutoCloseable {
  /** Transactions that a thread takes at a time. */
  private static final int VISITED_AT_ONCE = 1 << 10;

  private final List<ReplicaRange> ranges;
  private final OffsetRanges nobody;
  private final CoordinatorWord coordinator;
  private final Outcomes withoutMarker;
  private final EventsByProducer byProducer;

  /** The events of the logs and the ends that only deleted segments have; empty without those. */
  private final EventTable withDeleted;

  /** By number of producer. */
  private final ProducerProtocol[] protocols;

  /** The transactions, producer by producer. */
  private final TransactionTable table;

  /** For each producer, the number of its first transaction, and after the last one, of all. */
  private final int[] firsts;

  /** Numbers of the transactions, by first offset. */
  private final int[] byOffset;

  private final RecentAnswers<Integer, ProducerTransaction> recent =
      new RecentAnswers<>(this::build);

  private final Map<Integer, ProducerTransaction> kept = new ConcurrentHashMap<>();

  /**
   * @param events of all replicas
   * @param nobody offsets at which no replica has a batch
   * @param deleted what is known of these all the same
   * @param withoutMarker how all replicas serve the data whose marker none of them has ever had;
   *     unproven for all other data
   * @param memory for the events of each producer, until this is closed
   */
  public TransactionLedger(
      EventsByProducer events,
      List<ReplicaRange> ranges,
      OffsetRanges nobody,
      DeletedBatches deleted,
      CoordinatorWord coordinator,
      Outcomes withoutMarker,
      PagePool memory) {
    this.withoutMarker = withoutMarker;
    this.ranges = List.copyOf(ranges);
    this.nobody = nobody.without(deleted.offsets());
    this.coordinator = coordinator;
    EventsByProducer ofLogs = counted(events, memory);
    List<ProducerEvent> news = unknown(deleted.ends(), ofLogs);
    withDeleted = new EventTable(memory);
    if (news.isEmpty()) {
      byProducer = ofLogs;
    } else {
      ofLogs.close();
      withDeleted.addAll(events.table());
      withDeleted.addAll(news);
      try (EventsByProducer all = new EventsByProducer(withDeleted, memory)) {
        byProducer = counted(all, memory);
      }
    }
    table = new TransactionTable(memory);
    firsts = new int[byProducer.producerCount() + 1];
    protocols = new ProducerProtocol[byProducer.producerCount()];
    for (int p = 0; p < byProducer.producerCount(); p++) {
      protocols[p] = new ProducerProtocol();
      new ProducerLedger(p).findTransactions();
      firsts[p + 1] = table.size();
    }
    byOffset = numbersByOffset();
  }

  /** Deleted ends of producers that are known from the logs too, unless one of these has them. */
  private static List<ProducerEvent> unknown(
      List<ProducerEvent> deletedEnds, EventsByProducer ofLogs) {
    return deletedEnds.stream()
        .filter(end -> ofLogs.numberOf(end.producerId()) >= 0)
        .filter(end -> !hasEndAt(end.firstOffset(), ofLogs.of(end.producerId())))
        .toList();
  }

  private static boolean hasEndAt(long offset, EventsByProducer.OfProducer events) {
    int first = events.firstAbove(offset - 1);
    return events.subList(first, events.size()).stream()
        .takeWhile(event -> event.firstOffset() == offset)
        .anyMatch(event -> event.kind().isEnd());
  }

  /** A transaction's rank is that of its first event among the first events of all. */
  private int[] numbersByOffset() {
    long[] isFirst = new long[byProducer.table().size() / Long.SIZE + 1];
    for (int t = 0; t < table.size(); t++) {
      int event = byProducer.numberAt(table.place(t));
      isFirst[event / Long.SIZE] |= 1L << event;
    }
    int[] before = new int[isFirst.length];
    for (int word = 1; word < isFirst.length; word++) {
      before[word] = before[word - 1] + Long.bitCount(isFirst[word - 1]);
    }
    int[] numbers = new int[table.size()];
    for (int t = 0; t < numbers.length; t++) {
      int event = byProducer.numberAt(table.place(t));
      int word = event / Long.SIZE;
      numbers[before[word] + Long.bitCount(isFirst[word] & (1L << event) - 1)] = t;
    }
    if (!byProducer.table().isAscending()) {
      OffsetOrder.sort(numbers, 0, numbers.length, table::firstOffset);
    }
    return numbers;
  }

  /**
   * All transactions of which any data is left, by first offset. There may be millions, so each is
   * made on demand, and callers should not keep them all.
   */
  public List<ProducerTransaction> transactions() {
    return new AbstractList<>() {
      @Override
      public ProducerTransaction get(int index) {
        return recent.to(byOffset[index]);
      }

      @Override
      public int size() {
        return byOffset.length;
      }
    };
  }

  /** The transaction that a part belongs to. */
  public ProducerTransaction transactionOf(TransactionPart part) {
    int producer = byProducer.numberOf(part.producerId());
    for (int t = lastFrom(producer, part.firstOffset()); t >= 0; t--) {
      ProducerTransaction transaction = recent.to(t);
      if (transaction.parts().contains(part)) {
        return transaction;
      }
    }
    throw new IllegalArgumentException("a part of another ledger: " + part);
  }

  /** A producer's batches on all replicas, by offset. */
  public List<ProducerEvent> batchesOf(long producerId) {
    return byProducer.of(producerId);
  }

  /** Has all rules share one copy of a transaction that stays on the heap anyway. By any thread. */
  public void keep(int number, ProducerTransaction transaction) {
    kept.put(number, transaction);
  }

  private ProducerTransaction build(int transaction) {
    if (kept.containsKey(transaction)) {
      return kept.get(transaction);
    }
    int producer = byProducer.producerAt(table.place(transaction));
    return new ProducerLedger(producer).transaction(transaction);
  }

  /** Told a transaction and its number in the ledger, by several threads. */
  public interface Visitor {
    void transaction(int number, ProducerTransaction transaction);
  }

  /**
   * Tells the transactions of which anything is in question, several side by side. Nothing is of
   * one that ended plainly ({@link ProducerLedger#findTransactions}), unless it was aborted and a
   * cleaner has left its data.
   *
   * @param cleanedTo per replica: the offset below which its cleaner has been
   * @throws IOException if this thread is interrupted
   */
  public void forEachInQuestion(int threads, long[] cleanedTo, Visitor visitor) throws IOException {
    WorkThreads.share(
        threads,
        (table.size() + VISITED_AT_ONCE - 1) / VISITED_AT_ONCE,
        piece -> {
          int from = piece * VISITED_AT_ONCE;
          for (int t = from; t < Math.min(table.size(), from + VISITED_AT_ONCE); t++) {
            if (isInQuestion(t, cleanedTo)) {
              visitor.transaction(t, build(t));
            }
          }
        });
  }

  private boolean isInQuestion(int transaction, long[] cleanedTo) {
    int holders = table.plainHolders(transaction);
    if (holders == 0) {
      return true;
    }
    long lastOffset = table.lastOffset(transaction);
    if (table.noted(transaction, lastOffset) == Outcome.ABORTED) {
      for (int r = 0; r < cleanedTo.length; r++) {
        if ((holders & 1 << r) != 0 && lastOffset < cleanedTo[r]) {
          return true;
        }
      }
    }
    return false;
  }

  /** Gives the memory back. Nothing can be asked then. */
  @Override
  public void close() {
    byProducer.close();
    withDeleted.close();
    table.close();
  }

  /**
   * Stores the outcome for a transaction's data. Every batch asks for it, and working it out each
   * time would be slow. For one thread.
   *
   * @param transaction its number in the ledger
   */
  public void note(int transaction, long lastOffset, Outcome answer) {
    table.note(transaction, lastOffset, answer);
  }

  /** What was noted for a producer's data batch at an offset; null for nothing. */
  public Outcome noted(long producerId, long offset) {
    int producer = byProducer.numberOf(producerId);
    int transaction = producer < 0 ? -1 : lastFrom(producer, offset);
    return transaction < 0 ? null : table.noted(transaction, offset);
  }

  /** The last transaction of a producer that starts at or below an offset; -1 for none. */
  private int lastFrom(int producer, long offset) {
    int low = firsts[producer];
    int high = firsts[producer + 1];
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (table.firstOffset(middle) <= offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == firsts[producer] ? -1 : low - 1;
  }

  @Override
  public Outcome of(long producerId, long offset) {
    return partOf(producerId, offset).map(TransactionPart::outcome).orElse(Outcome.UNPROVEN);
  }

  /** The part that a producer's data batch at an offset belongs to. */
  public Optional<TransactionPart> partOf(long producerId, long offset) {
    int producer = byProducer.numberOf(producerId);
    int transaction = producer < 0 ? -1 : lastFrom(producer, offset);
    if (transaction < 0) {
      return Optional.empty();
    }
    TransactionPart last = null;
    for (TransactionPart part : recent.to(transaction).parts()) {
      if (part.firstOffset() <= offset) {
        last = part;
      }
    }
    return Optional.ofNullable(last).filter(part -> part.lastOffset() >= offset);
  }

  /** Whether the part's marker is in no replica's log, and never was. */
  boolean isWithoutMarker(TransactionPart part) {
    return withoutMarker.of(part.producerId(), part.lastOffset()) != Outcome.UNPROVEN;
  }

  /** Whether data is open because no replica has ever had its marker. */
  boolean isOpenWithoutMarker(long producerId, long offset) {
    return withoutMarker.of(producerId, offset) == Outcome.OPEN;
  }

  /** The full marker that decides a part on one replica: the producer's next one there. */
  public Optional<ProducerEvent> decidingOn(int replica, TransactionPart part) {
    return endAbove(replica, part.producerId(), part.lastOffset());
  }

  /**
   * The full marker that will decide a part on a replica that is behind, once it has caught up: the
   * producer's first one past its log end. Empty if one decides it there already.
   */
  public Optional<ProducerEvent> stillToDecideOn(int replica, TransactionPart part) {
    ReplicaRange range = ranges.get(replica);
    if (range.partsAtEnd() || decidingOn(replica, part).isPresent()) {
      return Optional.empty();
    }
    EventsByProducer.OfProducer events = byProducer.of(part.producerId());
    int first = events.firstAbove(Math.max(range.end() - 1, part.lastOffset()));
    return events.subList(first, events.size()).stream()
        .filter(event -> event.kind().isEnd() && event.mask() != 0)
        .findFirst();
  }

  /**
   * An ABORT that can have ended a part on a replica that has none of it, had it missed the part's
   * own end: one that the replica has, or that others have and it may have removed, before a COMMIT
   * that it has. An empty control batch may have been one.
   *
   * @param ownEnd offset of the part's own end, or of its last data if nobody has an end
   */
  public Optional<ProducerEvent> possibleAbortOn(int replica, TransactionPart part, long ownEnd) {
    EventsByProducer.OfProducer events = byProducer.of(part.producerId());
    int first = events.firstAbove(Math.max(ownEnd, part.lastOffset()));
    for (int i = first; i < events.size(); i++) {
      ProducerEvent event = events.get(i);
      if (event.kind() == ProducerEvent.Kind.DATA
          || !ranges.get(replica).covers(event.firstOffset())) {
        continue;
      }
      boolean isHere = (event.mask() & 1 << replica) != 0;
      if (isHere && event.kind() == ProducerEvent.Kind.COMMIT) {
        return Optional.empty();
      }
      if (event.kind() == ProducerEvent.Kind.ABORT
          || (event.kind() == ProducerEvent.Kind.GRAVESTONE && !MissedEnds.hasFull(events, i))) {
        return Optional.of(event);
      }
    }
    return Optional.empty();
  }

  /**
   * Per replica, the ends of a kind that it may have missed, with nothing of their data left on it.
   */
  public List<List<MissedEnd>> missedEnds(ProducerEvent.Kind kind) {
    return new MissedEnds(ranges, this, kind).find(byProducer);
  }

  /** Whether a replica has records of a part, and not only emptied batches. */
  public boolean hasRecords(int replica, TransactionPart part) {
    EventsByProducer.OfProducer events = byProducer.of(part.producerId());
    for (int i = events.firstAbove(part.firstOffset() - 1);
        i < events.size() && events.get(i).firstOffset() <= part.lastOffset();
        i++) {
      ProducerEvent event = events.get(i);
      if (event.kind() == ProducerEvent.Kind.DATA
          && (event.mask() & 1 << replica) != 0
          && event.recordsCount() > 0) {
        return true;
      }
    }
    return false;
  }

  /** A producer's first marker or empty control batch above an offset, on any replica. */
  public Optional<TransactionEnd> nextEnd(long producerId, long offset) {
    EventsByProducer.OfProducer events = byProducer.of(producerId);
    for (int i = events.firstAbove(offset); i < events.size(); i++) {
      if (events.get(i).kind().isEnd() || events.get(i).kind() == ProducerEvent.Kind.GRAVESTONE) {
        return Optional.of(TransactionEnd.at(events, i));
      }
    }
    return Optional.empty();
  }

  /** Whether a replica has a full marker of a producer above an offset. */
  boolean hasEndAbove(int replica, long producerId, long offset) {
    return endAbove(replica, producerId, offset).isPresent();
  }

  /** A producer's first full marker above an offset on a replica, within its range. */
  private Optional<ProducerEvent> endAbove(int replica, long producerId, long offset) {
    EventsByProducer.OfProducer events = byProducer.of(producerId);
    long end = ranges.get(replica).end();
    for (int i = events.firstAbove(offset); i < events.size(); i++) {
      ProducerEvent event = events.get(i);
      if (event.firstOffset() >= end) {
        break;
      }
      if (event.kind().isEnd() && (event.mask() & 1 << replica) != 0) {
        return Optional.of(event);
      }
    }
    return Optional.empty();
  }

  /** Whether a producer is seen to have had one transaction only at an epoch. */
  public boolean speaksProtocol2(long producerId, short epoch) {
    int producer = byProducer.numberOf(producerId);
    return producer >= 0 && protocols[producer].isProtocol2(epoch);
  }

  /** Whether an end one above an epoch may be of the older protocol, by what else is seen. */
  boolean speaksOlderProtocolAround(long producerId, short epoch) {
    int producer = byProducer.numberOf(producerId);
    return producer >= 0 && protocols[producer].isOlderAround(epoch);
  }

  /** Offsets between two, exclusive, at which no replica has a batch. */
  public CandidateOffsets gapsBetween(long after, long before, int most) {
    return after + 1 > before - 1
        ? CandidateOffsets.NONE
        : nobody.candidates(after + 1, before - 1, most);
  }

  /**
   * Where the COMMIT of a producer's data can have been, between two offsets: in a gap before the
   * producer's next marker that may be a COMMIT, on any replica, or at that marker.
   */
  public CandidateOffsets placesOfCommit(long producerId, long after, long before, int most) {
    EventsByProducer.OfProducer events = byProducer.of(producerId);
    for (int i = events.firstAbove(after);
        i < events.size() && events.get(i).firstOffset() < before;
        i++) {
      ProducerEvent event = events.get(i);
      boolean isEmptied =
          event.kind() == ProducerEvent.Kind.GRAVESTONE && !MissedEnds.hasFull(events, i);
      if (isEmptied || event.kind() == ProducerEvent.Kind.COMMIT) {
        return gapsBetween(after, event.firstOffset(), most).and(event.firstOffset());
      }
    }
    return gapsBetween(after, before, most);
  }

  /** Whether there certainly is such an offset, which may not be known if there are very many. */
  boolean hasGapBetween(long after, long before) {
    return nobody.certainlyIntersects(after + 1, before - 1);
  }

  /** Whether another end can have been between two offsets. */
  private boolean hidesEnd(long after, long before) {
    return nobody.intersects(after + 1, before - 1);
  }

  private EventsByProducer counted(EventsByProducer all, PagePool memory) {
    long start = ranges.stream().mapToLong(ReplicaRange::start).max().orElse(0);
    long end = ranges.stream().mapToLong(ReplicaRange::end).min().orElse(0);
    return new EventsByProducer(all, this::counting, all.table().surelyWithin(start, end), memory);
  }

  /** The replicas on which an event counts. An end that only deleted segments have is on none. */
  private int counting(ProducerEvent event) {
    if (!event.isOfTransaction()) {
      return EventsByProducer.LEFT_OUT;
    }
    if (event.mask() == 0) {
      return 0;
    }
    int mask = 0;
    for (int r = 0; r < ranges.size(); r++) {
      if ((event.mask() & 1 << r) != 0 && ranges.get(r).covers(event.lastOffset())) {
        mask |= 1 << r;
      }
    }
    return mask == 0 ? EventsByProducer.LEFT_OUT : mask;
  }

  /**
   * Replicas that had seen a part end, by the open-transaction law: they cover its data and have
   * removed some of it.
   */
  int removers(List<DataRange> data) {
    int mask = 0;
    for (DataRange range : data) {
      mask |= range.reducedMask();
      for (int r = 0; r < ranges.size(); r++) {
        boolean hasRemoved =
            (range.mask() & 1 << r) == 0
                && ranges.get(r).covers(range.firstOffset())
                && ranges.get(r).covers(range.lastOffset())
                && !ranges.get(r).mayHide(range.firstOffset(), range.lastOffset());
        mask |= hasRemoved ? 1 << r : 0;
      }
    }
    return mask;
  }

  /** Builds the transactions of one producer. */
  private final class ProducerLedger {
    private final int producer;
    private final long producerId;
    private final EventsByProducer.OfProducer events;

    ProducerLedger(int producer) {
      this.producer = producer;
      this.producerId = byProducer.producerId(producer);
      this.events = byProducer.of(producerId);
    }

    /**
     * Finds the transactions, and the protocol. Nearly all ended plainly: every replica that has
     * data of one has the same full marker after it, and no offset in between is missing on all.
     * That proves the outcome, whatever the protocol or the coordinator says, and no replica lacks
     * or contradicts it.
     */
    void findTransactions() {
      int i = 0;
      while (i < events.size()) {
        i = events.get(i).kind() == ProducerEvent.Kind.DATA ? findTransaction(i) : pass(i);
      }
    }

    /** Gives the index after its end. */
    private int findTransaction(int start) {
      ProducerEvent first = events.get(start);
      table.add(first.firstOffset(), byProducer.startOf(producer) + start);
      int holders = 0;
      long lastOffset = first.lastOffset();
      boolean isPlain = true;
      int i = start;
      for (; isDataAt(i, first.producerEpoch()); i = pass(i)) {
        holders |= events.get(i).mask();
        isPlain &= events.get(i).lastOffset() >= lastOffset;
        lastOffset = events.get(i).lastOffset();
      }
      if (!isEndAt(i, first.producerEpoch())) {
        return i;
      }
      long endOffset = events.get(i).firstOffset();
      int committing = 0;
      int aborting = 0;
      for (; i < events.size() && events.get(i).firstOffset() == endOffset; i = pass(i)) {
        ProducerEvent end = events.get(i);
        committing |= end.kind() == ProducerEvent.Kind.COMMIT ? end.mask() : 0;
        aborting |= end.kind() == ProducerEvent.Kind.ABORT ? end.mask() : 0;
        isPlain &= end.mask() != 0;
      }
      if (isPlain
          && (committing == 0 || aborting == 0)
          && (holders & ~(committing | aborting)) == 0
          && lastOffset < endOffset
          && !hidesEnd(first.firstOffset(), endOffset)) {
        Outcome outcome = committing != 0 ? Outcome.COMMITTED : Outcome.ABORTED;
        table.notePlain(table.size() - 1, lastOffset, outcome, holders);
      }
      return i;
    }

    /** Shows an event to the producer's protocol, and gives the next index. */
    private int pass(int i) {
      protocols[producer].add(events.get(i));
      return i + 1;
    }

    private boolean isDataAt(int i, short epoch) {
      return i < events.size()
          && events.get(i).kind() == ProducerEvent.Kind.DATA
          && events.get(i).producerEpoch() == epoch;
    }

    /** Whether the event after data of an epoch is an end of it. */
    private boolean isEndAt(int i, short epoch) {
      return i < events.size()
          && events.get(i).kind() != ProducerEvent.Kind.DATA
          && fits(events.get(i), epoch, i);
    }

    /** The one of a number in the ledger. */
    ProducerTransaction transaction(int number) {
      int i = table.place(number) - byProducer.startOf(producer);
      short epoch = events.get(i).producerEpoch();
      List<DataRange> data = new ArrayList<>();
      for (; isDataAt(i, epoch); i++) {
        add(data, events.get(i));
      }
      Optional<TransactionEnd> end =
          isEndAt(i, epoch) ? Optional.of(TransactionEnd.at(events, i)) : Optional.empty();
      while (end.isPresent()
          && i < events.size()
          && events.get(i).firstOffset() == end.get().offset()) {
        i++;
      }
      boolean isBumped =
          end.isEmpty() && i < events.size() && events.get(i).producerEpoch() > epoch;
      long nextOffset = i < events.size() ? events.get(i).firstOffset() : Long.MAX_VALUE;
      return new ProducerTransaction(
          producerId,
          epoch,
          data,
          end,
          isBumped,
          nextOffset,
          parts(epoch, data, end, isBumped, nextOffset));
    }

    private void add(List<DataRange> data, ProducerEvent event) {
      int reduced =
          event.recordsCount() < event.lastOffset() - event.firstOffset() + 1 ? event.mask() : 0;
      int last = data.size() - 1;
      if (last >= 0 && data.get(last).firstOffset() == event.firstOffset()) {
        DataRange same = data.get(last);
        data.set(
            last,
            new DataRange(
                same.firstOffset(),
                Math.max(same.lastOffset(), event.lastOffset()),
                same.mask() | event.mask(),
                same.reducedMask() | reduced,
                Math.max(same.lastTimestamp(), event.lastTimestamp())));
        return;
      }
      data.add(
          new DataRange(
              event.firstOffset(),
              event.lastOffset(),
              event.mask(),
              reduced,
              event.lastTimestamp()));
    }

    /** An end fits at the data's epoch or one above; an ABORT also two above (KAFKA-19367). */
    private boolean fits(ProducerEvent end, short epoch, int i) {
      int bump = end.producerEpoch() - epoch;
      if (bump == 0 || bump == 1) {
        return true;
      }
      if (bump != 2
          || end.kind() == ProducerEvent.Kind.COMMIT
          || isProvenCommitted(events.get(i - 1))) {
        return false;
      }
      int next = i + 1;
      while (next < events.size() && events.get(next).firstOffset() == end.firstOffset()) {
        next++;
      }
      if (next == events.size()) {
        return true;
      }
      ProducerEvent after = events.get(next);
      boolean isData = after.kind() == ProducerEvent.Kind.DATA;
      return isData
          ? after.producerEpoch() != end.producerEpoch()
          : after.producerEpoch() != end.producerEpoch() + 1;
    }

    private boolean isProvenCommitted(ProducerEvent data) {
      return coordinator
          .decision(producerId, data.producerEpoch(), data.lastTimestamp(), data.lastTimestamp())
          .filter(decision -> decision.isCommit() && decision.confidence() != Confidence.INFERRED)
          .isPresent();
    }

    private List<TransactionPart> parts(
        short epoch,
        List<DataRange> data,
        Optional<TransactionEnd> end,
        boolean isBumped,
        long nextOffset) {
      boolean endsBumpEpoch =
          isBumped
              || (end.isPresent()
                  && end.get().producerEpoch() > epoch
                  && protocols[producer].isProtocol2(epoch));
      List<TransactionPart> result = new ArrayList<>();
      List<DataRange> current = new ArrayList<>();
      for (DataRange range : data) {
        if (!current.isEmpty() && !endsBumpEpoch) {
          DataRange before = current.get(current.size() - 1);
          if (hidesEnd(before.lastOffset(), range.firstOffset())) {
            result.add(part(epoch, current, end, range.firstOffset(), nextOffset));
            current = new ArrayList<>();
          }
        }
        current.add(range);
      }
      result.add(
          part(
              epoch, current, end, end.map(TransactionEnd::offset).orElse(nextOffset), nextOffset));
      return result;
    }

    /**
     * The time of the producer's batch before some data, if that is a COMMIT of its epoch; or -1.
     * An ABORT may have fenced the epoch before.
     */
    private long markerBeforeMs(short epoch, DataRange data) {
      int before = events.firstAbove(data.firstOffset() - 1) - 1;
      ProducerEvent marker = before < 0 ? null : events.get(before);
      return marker != null
              && marker.kind() == ProducerEvent.Kind.COMMIT
              && marker.producerEpoch() == epoch
          ? marker.lastTimestamp()
          : -1;
    }

    private TransactionPart part(
        short epoch,
        List<DataRange> data,
        Optional<TransactionEnd> end,
        long nextOffset,
        long afterTransaction) {
      long lastOffset = data.get(data.size() - 1).lastOffset();
      Outcome served = withoutMarker.of(producerId, lastOffset);
      if (served != Outcome.UNPROVEN) {
        return new TransactionPart(
            producerId,
            epoch,
            data,
            served,
            "no replica has its marker, so the producer's next marker decides on all of them",
            Optional.empty(),
            nextOffset);
      }

      Optional<CoordinatorWord.Decision> decision =
          isSettled(lastOffset, end)
              ? Optional.empty()
              : coordinator
                  .decisionAfter(
                      markerBeforeMs(epoch, data.get(0)),
                      producerId,
                      DataRange.asOneBatch(epoch, data))
                  .filter(said -> !isOverruled(said, lastOffset, end));
      if (decision.isPresent() && decision.get().confidence() != Confidence.INFERRED) {
        return new TransactionPart(
            producerId,
            epoch,
            data,
            decision.get().isCommit() ? Outcome.COMMITTED : Outcome.ABORTED,
            decision.get().text(),
            decision,
            nextOffset);
      }
      if (end.isEmpty()) {
        boolean hasEnded = removers(data) != 0 || afterTransaction != Long.MAX_VALUE;
        return new TransactionPart(
            producerId,
            epoch,
            data,
            hasEnded ? Outcome.UNPROVEN : Outcome.OPEN,
            null,
            decision,
            nextOffset);
      }
      String proof = proof(epoch, lastOffset, end.get());
      Outcome outcome =
          proof == null
              ? Outcome.UNPROVEN
              : end.get().kind().orElseThrow() == ProducerEvent.Kind.COMMIT
                  ? Outcome.COMMITTED
                  : Outcome.ABORTED;
      return new TransactionPart(
          producerId,
          epoch,
          data,
          outcome,
          proof,
          proof == null ? decision : Optional.<CoordinatorWord.Decision>empty(),
          nextOffset);
    }

    /**
     * Whether several replicas all have the marker, with no offset missing before it. The
     * coordinator's log cannot change that outcome, so a healthy comparison need not read it.
     */
    private boolean isSettled(long lastOffset, Optional<TransactionEnd> end) {
      return ranges.size() > 1
          && end.isPresent()
          && Integer.bitCount(end.get().fullMask()) == ranges.size()
          && !hidesEnd(lastOffset, end.get().offset());
    }

    /**
     * Whether a marker of the other kind follows the data with no offset missing between. That one
     * has ended it, whatever the coordinator decided: an operator can abort a transaction by hand.
     */
    private boolean isOverruled(
        CoordinatorWord.Decision decision, long lastOffset, Optional<TransactionEnd> end) {
      return end.flatMap(TransactionEnd::kind)
              .filter(kind -> (kind == ProducerEvent.Kind.COMMIT) != decision.isCommit())
              .isPresent()
          && !hidesEnd(lastOffset, end.get().offset());
    }

    /** Why an end is the end of this data, or null if that is not proven. */
    private String proof(short epoch, long lastOffset, TransactionEnd end) {
      if (end.kind().isEmpty()) {
        return null;
      }
      if (end.producerEpoch() == epoch + 1 && protocols[producer].isProtocol2(epoch)) {
        return end.kind().get() == ProducerEvent.Kind.COMMIT
            ? "a COMMIT whose producer epoch is one above the data's ends exactly that transaction"
            : "the producer bumps its epoch with every transaction, and this ABORT's epoch is one"
                + " above the data's";
      }
      return hidesEnd(lastOffset, end.offset())
          ? null
          : "no offset between the data and the marker could have held another marker";
    }
  }
}
