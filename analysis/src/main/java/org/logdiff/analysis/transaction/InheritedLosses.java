package org.logdiff.analysis.transaction;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.align.BatchLocator;
import org.logdiff.analysis.align.Candidates;
import org.logdiff.analysis.align.OffsetRanges;
import org.logdiff.analysis.key.CatchUp;
import org.logdiff.analysis.key.ReplicaRange;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.snapshot.ProducerEntry;

/**
 * Finds ends that replicas lack for transactions that began below their log start and have no data
 * above it. No cleaner and no log start ends a transaction: it stays open, and the last stable
 * offset stands still (docs/semantics.md, 4 and 5.2 r).
 */
public final class InheritedLosses {
  private static final int LISTED = 1000;

  private final List<Replica> replicas;
  private final List<ReplicaRange> ranges;
  private final List<ProducerEvent> events;
  private final TransactionLedger ledger;
  private final CatchUp catchUp;

  /** Per replica. */
  private final List<List<ProducerEntry>> open = new ArrayList<>();

  private final Map<Long, List<ProducerEvent>> eventsOf = new HashMap<>();

  /**
   * @param events batches of transactions on all replicas, by offset
   */
  public InheritedLosses(
      List<Replica> replicas,
      List<ReplicaRange> ranges,
      List<ProducerEvent> events,
      TransactionLedger ledger) {
    this.replicas = replicas;
    this.ranges = ranges;
    this.events = events;
    this.ledger = ledger;
    this.catchUp = new CatchUp(ranges);
  }

  /**
   * By replica and first offset of the transaction.
   *
   * @throws IOException if a log cannot be read
   */
  public List<InheritedLoss> find() throws IOException {
    for (int r = 0; r < replicas.size(); r++) {
      open.add(openBelowLogStart(r));
      open.get(r).forEach(entry -> eventsOf.put(entry.producerId(), new ArrayList<>()));
    }
    if (eventsOf.isEmpty()) {
      return List.of();
    }
    for (ProducerEvent event : events) {
      List<ProducerEvent> ofProducer = eventsOf.get(event.producerId());
      if (ofProducer != null && event.mask() != 0) {
        ofProducer.add(event);
      }
    }
    List<InheritedLoss> losses = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      for (ProducerEntry entry : open.get(r)) {
        loss(r, entry).ifPresent(losses::add);
      }
    }
    return losses;
  }

  /** Without those that have data above the log start too, which are judged by that. */
  private List<ProducerEntry> openBelowLogStart(int r) {
    InheritedTransactions inherited = InheritedTransactions.of(replicas.get(r));
    if (inherited.producers().isEmpty()) {
      return List.of();
    }
    for (ProducerEvent event : events) {
      if ((event.mask() & 1 << r) == 0 || event.lastOffset() < replicas.get(r).logStartOffset()) {
        continue;
      }
      if (event.kind().isEnd()) {
        inherited.end(event.producerId(), event.firstOffset());
      } else if (event.kind() == ProducerEvent.Kind.DATA) {
        inherited.leaveOut(event.producerId());
      }
    }
    return inherited.producers().stream()
        .sorted(Comparator.comparingLong(ProducerEntry::currentTxnFirstOffset))
        .toList();
  }

  private Optional<InheritedLoss> loss(int r, ProducerEntry entry) throws IOException {
    long after = Math.max(entry.currentTxnFirstOffset(), entry.lastOffset());
    Optional<ProducerEvent> next = next(entry, after);
    Optional<ProducerEvent> end = next.filter(e -> e.kind() != ProducerEvent.Kind.DATA);
    int witness =
        end.map(e -> Integer.numberOfTrailingZeros(e.mask()))
            .orElseGet(() -> witness(entry, after));
    if (witness < 0 || ranges.get(r).mayHideAtOrAbove(after)) {
      return Optional.empty();
    }
    long before = next.map(ProducerEvent::firstOffset).orElse(ranges.get(witness).end());
    boolean isProven =
        end.filter(e -> e.kind() == ProducerEvent.Kind.COMMIT)
                .filter(e -> e.producerEpoch() == entry.epoch() + 1)
                .isPresent()
            && !ledger.speaksOlderProtocolAround(entry.producerId(), entry.epoch());
    Candidates gaps = isProven ? Candidates.NONE : gapsBetween(after, before);
    List<OffsetRange> places = new ArrayList<>(gaps.ranges());
    end.ifPresent(e -> places.add(new OffsetRange(e.firstOffset(), e.firstOffset())));
    if (places.isEmpty()) {
      return Optional.empty();
    }
    return fate(r, entry.producerId(), places.get(0).first(), places.get(places.size() - 1).last())
        .map(
            fate ->
                new InheritedLoss(
                    r,
                    entry,
                    witness,
                    end.orElse(null),
                    gaps.isEmpty() && end.isPresent(),
                    new Candidates(places, gaps.isCut()),
                    fate));
  }

  /** Those of the ledger, which begin with the first batch, and what lies below that. */
  private Candidates gapsBetween(long after, long before) throws IOException {
    long first = before;
    for (Replica replica : replicas) {
      Optional<BatchLocator.Located> next = new BatchLocator().firstAbove(replica, after);
      first = Math.min(first, next.map(batch -> batch.header().baseOffset()).orElse(before));
    }
    Candidates gaps = ledger.gapsBetween(after, before, LISTED);
    if (first <= after + 1) {
      return gaps;
    }
    List<OffsetRange> all = new ArrayList<>(gaps.ranges());
    all.add(new OffsetRange(after + 1, first - 1));
    return new Candidates(OffsetRanges.of(all).toList(), gaps.isCut());
  }

  /**
   * The producer's next batch above an offset on any replica that shows how far the transaction can
   * go: an end, of which the full marker is taken, or data of a later epoch. Data of the same epoch
   * may be its own.
   */
  private Optional<ProducerEvent> next(ProducerEntry entry, long after) {
    ProducerEvent next = null;
    for (ProducerEvent event : eventsOf.get(entry.producerId())) {
      if (next != null && event.firstOffset() > next.firstOffset()) {
        break;
      }
      boolean isOwnData =
          event.kind() == ProducerEvent.Kind.DATA && event.producerEpoch() == entry.epoch();
      boolean isNext =
          event.firstOffset() > after
              && event.kind() != ProducerEvent.Kind.OTHER_CONTROL
              && !isOwnData;
      if (isNext && (next == null || event.kind().isEnd())) {
        next = event;
      }
    }
    return Optional.ofNullable(next);
  }

  /**
   * A replica that has seen the end. Either its log reached down to the data, and its cleaner has
   * removed that (law D), or a snapshot above its log start does not have the transaction open, for
   * a broker forgets none that is. Or its snapshot knows the data, and no open transaction. -1 if
   * there is none.
   */
  private int witness(ProducerEntry entry, long lastOffset) {
    long firstOffset = entry.currentTxnFirstOffset();
    int holders = 0;
    for (ProducerEvent event : eventsOf.get(entry.producerId())) {
      boolean isData = event.firstOffset() <= lastOffset && event.lastOffset() >= firstOffset;
      holders |= isData ? event.mask() : 0;
    }
    for (int s = 0; s < ranges.size(); s++) {
      Replica replica = replicas.get(s);
      boolean reachedData =
          !replica.segments().isEmpty()
              && replica.segments().get(0).baseOffset() <= firstOffset
              && ranges.get(s).end() > lastOffset
              && !ranges.get(s).mayHideAtOrAbove(firstOffset);
      boolean isRemoved = (holders & 1 << s) == 0;
      boolean isEnded =
          open.get(s).stream().noneMatch(other -> other.producerId() == entry.producerId())
              && replica.snapshots().stream()
                  .anyMatch(snapshot -> snapshot.offset() > replica.logStartOffset());
      if ((reachedData && (isRemoved || (isEnded && lastOffset < replica.logStartOffset())))
          || knowsEnded(replica, entry.producerId(), lastOffset)) {
        return s;
      }
    }
    return -1;
  }

  private static boolean knowsEnded(Replica replica, long producerId, long lastOffset) {
    return replica.snapshots().stream()
        .filter(snapshot -> snapshot.offset() <= replica.logEndOffset())
        .flatMap(snapshot -> snapshot.state().producerEntries().stream())
        .filter(known -> known.producerId() == producerId)
        .anyMatch(known -> known.lastOffset() >= lastOffset && !known.hasOpenTransaction());
  }

  /** Empty if the end, or one that does as well, will still come. */
  private Optional<InheritedLoss.Fate> fate(int r, long producerId, long first, long last) {
    ReplicaRange range = ranges.get(r);
    if (last < range.end()) {
      return Optional.of(InheritedLoss.Fate.LOST);
    }
    boolean isStillToCome =
        eventsOf.get(producerId).stream()
            .anyMatch(event -> event.kind().isEnd() && event.firstOffset() >= range.end());
    if (range.partsAtEnd() || isStillToCome) {
      return Optional.empty();
    }
    if (first < range.end()) {
      return Optional.of(InheritedLoss.Fate.LOST);
    }
    boolean mayBeCopiedAnew = false;
    boolean mayGoOn = false;
    for (int s = 0; s < ranges.size(); s++) {
      if (s != r && !range.wasReadEarlier() && ranges.get(s).end() > first && catchUp.canLead(s)) {
        boolean isAbove = ranges.get(s).start() > range.end();
        mayBeCopiedAnew |= isAbove;
        mayGoOn |= !isAbove;
      }
    }
    return mayGoOn
        ? Optional.of(
            mayBeCopiedAnew ? InheritedLoss.Fate.AT_RISK : InheritedLoss.Fate.GONE_BEFORE_CATCH_UP)
        : Optional.empty();
  }
}
