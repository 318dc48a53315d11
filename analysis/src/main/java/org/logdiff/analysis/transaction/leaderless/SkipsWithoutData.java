package org.logdiff.analysis.transaction.leaderless;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Invariant;
import org.logdiff.analysis.brokerlog.LogLine;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.transaction.leaderless.InterruptedData.Marker;
import org.logdiff.analysis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.alignment.ClockSkew;
import org.logdiff.analysis.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.witness.alignment.ProducerBatch;
import org.logdiff.analysis.witness.alignment.TransactionAlignment;

/**
 * Finds the skipped markers of transactions whose data is compacted away or deleted. Compaction
 * leaves the same gap of a sound transaction, so only the time of the completion shows the skip.
 *
 * @param gap in which the producer may have had data before a time without a leader
 */
record SkipsWithoutData(
    LostOnAllJudge evidence, InterruptedData gap, TransactionAlignment alignment) {

  List<LostOnAll> find() {
    List<LostOnAll> losses = new ArrayList<>();
    List<LostOnAll> retried = new ArrayList<>();
    List<LoggedTransaction> skipped = new ArrayList<>();
    boolean followsData = gap.last().previousOffset() >= 0;
    for (LoggedTransaction each :
        alignment.vanishedAt(gap.last().offsets().first(), this::hasLoggedSkip)) {
      if (each.kind() != LoggedTransaction.Kind.REGISTERED || !each.times().isComplete()) {
        skipped.clear();
      } else if (isSkipped(each, 0)) {
        if (mayHaveWritten(each, skipped.size() + (followsData ? 1 : 0))) {
          skipped.add(each);
        }
        retriedAfter(each).filter(any -> !followsData).ifPresent(retried::add);
      } else {
        Marker next = new Marker(-1, (short) each.markerEpoch(), each.decidedMs(), each.isCommit());
        skipped.forEach(earlier -> loss(earlier, next).ifPresent(losses::add));
        skipped.clear();
      }
    }
    skipped.forEach(
        each -> nextMarker(each).flatMap(next -> loss(each, next)).ifPresent(losses::add));
    // The losses of one gap have one fingerprint.
    return Stream.concat(
            losses.stream().max(Comparator.comparing(LostOnAll::isProven)).stream(),
            retried.stream())
        .toList();
  }

  private boolean hasLoggedSkip(LoggedTransaction transaction) {
    return transaction.times().isComplete() && evidence.history().skipOf(transaction).isPresent();
  }

  private List<Outage> outages() {
    return evidence.history().outagesAfter(gap.last());
  }

  private boolean isSkipped(LoggedTransaction transaction, long marginMs) {
    LeaderHistory history = evidence.history();
    return history.skipOf(transaction).isPresent()
        || outages().stream()
            .anyMatch(
                each ->
                    history.isSkippedIn(
                        each, transaction.decidedMs(), transaction.completedMs(), marginMs));
  }

  /**
   * Of the transactions that end in one outage, only the first can have written to the partition,
   * unless the leader was only cut off from the controller.
   *
   * @param earlier how many skipped transactions since the last marker may have written
   */
  private boolean mayHaveWritten(LoggedTransaction transaction, int earlier) {
    List<Outage> outages = outages();
    // Skewed clocks can put the start of the first one inside the outage.
    boolean isFirstLogged = earlier == 0 && hasLoggedSkip(transaction);
    return transaction.isCommit()
        || isFirstLogged
        || outages.stream()
            .anyMatch(each -> evidence.history().hasOutlivedFencing(each.from().leaderEpoch() - 1))
        || (earlier < Math.max(1, outages.size())
            && outages.stream()
                .noneMatch(each -> each.hadNoLeaderAt(transaction.times().startMs(), 0)));
  }

  private Stream<ProducerBatch> laterBatches() {
    return gap.batches().stream().filter(each -> each.firstOffset() > gap.last().offsets().last());
  }

  private Optional<Marker> nextMarker(LoggedTransaction skipped) {
    return laterBatches()
        .filter(each -> !each.isData())
        .findFirst()
        .flatMap(
            each ->
                (each.type() == ProducerBatch.Type.EMPTY_MARKER
                        ? outcomeAfter(skipped)
                        : Optional.of(each.type() == ProducerBatch.Type.COMMIT))
                    .map(
                        isCommit ->
                            new Marker(each.firstOffset(), each.epoch(), each.lastMs(), isCommit)));
  }

  /** Of the next transaction that got its marker. */
  private Optional<Boolean> outcomeAfter(LoggedTransaction skipped) {
    return evidence.log().sequenceOf(gap.producerId(), evidence.partition()).stream()
        .dropWhile(each -> !each.equals(skipped))
        .filter(each -> !each.times().isComplete() || !isSkipped(each, 0))
        .findFirst()
        .map(LoggedTransaction::isCommit);
  }

  /** The next leader takes the retried batches of a producer whose fencing ABORT was skipped. */
  private Optional<LostOnAll> retriedAfter(LoggedTransaction skipped) {
    List<ProducerBatch> next = laterBatches().limit(2).toList();
    if (skipped.isCommit() || next.size() < 2 || !next.stream().allMatch(ProducerBatch::isData)) {
      return Optional.empty();
    }
    ProducerBatch data = next.get(0);
    boolean isOfSkipped =
        data.epoch() == skipped.lowestEpoch()
            && data.epoch() < skipped.markerEpoch()
            && data.epoch() < next.get(1).epoch()
            && !next.get(1).followsGap();
    return nextMarker(skipped)
        .filter(any -> isOfSkipped)
        .map(
            marker ->
                loss(
                    skipped,
                    marker,
                    Optional.of(new OffsetRange(data.firstOffset(), data.lastOffset())),
                    Doubt.NONE));
  }

  /**
   * A producer commits only when all of its records are written, but an aborted transaction may
   * have written none.
   */
  private Optional<LostOnAll> loss(LoggedTransaction skipped, Marker next) {
    if (skipped.isCommit() == next.isCommit()) {
      return Optional.empty();
    }
    Doubt doubt =
        !skipped.isCommit()
            ? Doubt.MAY_HAVE_HAD_NO_DATA
            : isSkipped(skipped, Invariant.CLOCKS_APART_MS)
                ? Doubt.NONE
                : Doubt.MAY_HAVE_HAD_MARKER;
    return Optional.of(loss(skipped, next, Optional.empty(), doubt));
  }

  /**
   * @param retried the only records that are left of the transaction
   */
  private LostOnAll loss(
      LoggedTransaction skipped, Marker next, Optional<OffsetRange> retried, Doubt doubt) {
    Optional<LogLine> line = evidence.history().skipOf(skipped);
    LossCause cause = LossCause.of(evidence.history(), gap.last(), skipped.completedMs(), 0, line);
    List<CoordinatorEntry> entries = evidence.entriesOf(gap.producerId(), skipped);
    LostOnAll.Proof proof =
        new LostOnAll.Proof(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    entries.get(entries.size() - 1).statement()
                        + ", and that transaction had added this partition",
                    null),
                new Step(
                    Confidence.DERIVED,
                    retried.isPresent()
                        ? "that ABORT ends the producer epoch of the data, and the log goes on at a higher epoch without it"
                        : "none of the producer's records and markers in the log can be of that transaction",
                    null)),
            List.of(
                retried.isPresent() ? LateData.NOT_LATE : TransactionAlignment.COMMITS_HAVE_RECORDS,
                line.isPresent()
                    ? "the logged skip is of this transaction"
                    : ClockSkew.WITHIN_MARGIN),
            false,
            Stream.concat(
                    cause.exhibits().stream(),
                    entries.stream().flatMap(each -> each.exhibits().stream()))
                .toList(),
            cause.citations());
    return new LostOnAll(
        gap.producerId(),
        evidence.transactionalIdOf(gap.producerId()),
        -1,
        retried.orElse(gap.last().offsets()),
        retried.isEmpty(),
        skipped.isCommit(),
        skipped.completedMs(),
        next,
        doubt,
        cause.event(),
        cause.sentence(),
        proof);
  }
}
