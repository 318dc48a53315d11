package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LeaderChanges;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.alignment.TransactionAlignment;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * What the {@link TransactionAlignment} says of open data. A transaction that is simply running
 * needs no alignment, so it is made at the first question.
 */
final class OpenDataOwners {
  private final TransactionCoordinatorLog log;
  private final OpenData data;
  private final OffsetRange offsets;
  private final Supplier<TransactionAlignment> aligner;
  private TransactionAlignment alignment;
  private Match match;

  /**
   * @param isLogNewer whether the copy of the coordinator's log is newer than the data
   */
  OpenDataOwners(
      TransactionCoordinatorLog log, TopicPartition partition, OpenData data, boolean isLogNewer) {
    this.log = log;
    this.data = data;
    offsets = new OffsetRange(data.firstOffset(), Math.max(data.firstOffset(), data.lastOffset()));
    aligner =
        () ->
            new TransactionAlignment(
                log.sequenceOf(data.producerId(), partition),
                batchesWith(offsets),
                LeaderChanges.UNKNOWN,
                isLogNewer ? offsets.last() : -1);
  }

  private TransactionAlignment alignment() {
    if (alignment == null) {
      alignment = aligner.get();
    }
    return alignment;
  }

  /** Only a producer snapshot may show the data. */
  private List<ProducerBatch> batchesWith(OffsetRange offsets) {
    long lastMs = data.last().timestampMs();
    return data.batches().stream().anyMatch(each -> each.isDataIn(offsets))
        ? data.batches()
        : Stream.concat(
                data.batches().stream().filter(each -> each.lastOffset() < offsets.first()),
                Stream.of(ProducerBatch.alone(data.epoch(), offsets, lastMs, lastMs)))
            .toList();
  }

  Match match() {
    if (match == null) {
      match = alignment().of(offsets, () -> false);
    }
    return match;
  }

  /** The transactions to which the first record can belong. */
  Match ofFirstRecord() {
    return alignment().of(new OffsetRange(offsets.first(), offsets.first()), () -> false);
  }

  /** When the transaction of an earlier batch began; empty unless that transaction is known. */
  Optional<Long> startMsOf(int index) {
    return alignment().onlyOwnerOf(index).map(owner -> owner.times().startMs());
  }

  /** How far a leader's clock was ahead of the coordinator's when the leader wrote a marker. */
  record MeasuredSkew(ProducerBatch marker, ClockSkew skew) {}

  /** By the producer's last marker whose transaction is known. */
  Optional<MeasuredSkew> measuredSkew() {
    List<ProducerBatch> earlier = data.earlierBatches();
    for (int index = earlier.size() - 1; index >= 0; index--) {
      Optional<ClockSkew> skew =
          earlier.get(index).isData() ? Optional.empty() : alignment().skewAt(index);
      if (skew.isPresent()) {
        return Optional.of(new MeasuredSkew(earlier.get(index), skew.get()));
      }
    }
    return Optional.empty();
  }

  /** How far the coordinator's clock is known to be ahead of the leader's; otherwise 0. */
  long coordinatorLeadMs() {
    return measuredSkew().map(each -> Math.max(0, -each.skew().mostMs())).orElse(0L);
  }

  /** Whether no transaction that the coordinator has ended can have had the data. */
  boolean areNone() {
    return match().owners().stream().noneMatch(this::hasEnded);
  }

  /** Whether the data can belong to a transaction whose Ongoing entry was replaced undecided. */
  boolean mayBeDropped() {
    return match().owners().stream()
        .anyMatch(each -> each.hasEntries() && each.isCommit() == null && hasEnded(each));
  }

  /** Whether the coordinator has decided the last of them, and never noted that it is complete. */
  boolean isLeftIncomplete() {
    return match().lastDecided().filter(each -> !each.times().isComplete()).isPresent();
  }

  /** The entries that follow an Ongoing one may be gone. */
  private boolean hasEnded(LoggedTransaction owner) {
    if (!owner.hasEntries()) {
      return owner.kind() == LoggedTransaction.Kind.REMOVED;
    }
    return owner.isCommit() != null
        || log.presentEntryOf(data.producerId()).filter(entriesOf(owner)::contains).isEmpty();
  }

  private List<CoordinatorEntry> entriesOf(LoggedTransaction owner) {
    return log.transactionsOf(data.producerId()).get(owner.index()).entries();
  }

  /**
   * When all of them had their markers written, by the coordinator's clock; -1 if there is none.
   */
  long completedMs() {
    return match().owners().stream()
        .filter(this::hasEnded)
        .mapToLong(each ->
            each.isCommit() != null
                ? each.times().isComplete() ? each.completedMs() : each.decidedMs()
                : Math.min(each.completedMs(), log.currentAsOfMs(data.producerId())))
        .max()
        .orElse(-1);
  }

  /** The time of the latest Complete entry of any of them; -1 if there is none. */
  long lastCompleteEntryMs() {
    return match().owners().stream()
        .filter(each -> each.hasEntries() && each.isCommit() != null && each.times().isComplete())
        .mapToLong(LoggedTransaction::completedMs)
        .max()
        .orElse(-1);
  }

  /** Whether the data belongs to a decided transaction in every alignment. */
  boolean isMarkerDue() {
    return match().isLogged() && !match().mayBeLate() && match().owners().get(0).isCommit() != null;
  }

  /**
   * The same, or equal clocks would put the end of one after the producer's last marker. This
   * proves nothing.
   */
  boolean isMarkerLikelyDue() {
    long afterMs =
        Math.max(
            data.markerBefore() == null ? -1 : data.markerBefore().timestampMs(),
            data.first().brokerBeforeMs() - OutlookJudge.CLOCKS_APART_MS);
    return isMarkerDue()
        || match().lastDecided().filter(last -> afterMs < last.decidedMs()).isPresent();
  }

  boolean mayBeCommitted() {
    return !log.of(data.producerId()).isEmpty()
        && match().owners().stream()
            .anyMatch(each ->
                hasEnded(each) && (match().isVetoed() || !Boolean.FALSE.equals(each.isCommit())));
  }

  /** The entries of the last decided one. */
  List<CoordinatorEntry> entries() {
    return match().lastDecided().map(this::entriesOf).orElse(List.of());
  }
}
