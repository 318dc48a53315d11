package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Marker;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.alignment.TransactionAlignment;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;

/**
 * Finds the skipped markers of transactions whose data is compacted away or deleted. Compaction
 * leaves the same gap of a sound transaction, so only the time of the completion shows the skip.
 *
 * @param gap in which the producer may have had data before a time without a leader
 */
record SkipsWithoutData(
    LostOnAllJudge evidence, InterruptedData gap, TransactionAlignment alignment) {

  private static final String NOT_REPAIRED = "nobody has written the lost marker by hand";

  /** The transactions that all alignments put into the gap, and those that any does. */
  private record Vanished(Set<LoggedTransaction> certain, Set<LoggedTransaction> possible) {}

  List<LostOnAll> find() {
    List<LoggedTransaction> sequence =
        evidence.log().sequenceOf(gap.producerId(), evidence.partition());
    if (sequence.stream().noneMatch(each -> isSkipped(each, 0))) {
      return List.of(); // saves the alignment
    }
    long offset = gap.last().offsets().first();
    boolean followsData = gap.last().previousOffset() >= 0;
    Set<LoggedTransaction> certain = Set.copyOf(alignment.vanishedAt(offset, this::hasLoggedSkip));
    // Open data before the gap may itself be of the skipped transaction, and is judged as such.
    Vanished vanished =
        new Vanished(
            certain, followsData ? certain : Set.copyOf(alignment.perhapsVanishedAt(offset)));
    List<LostOnAll> losses = new ArrayList<>();
    List<LostOnAll> retried = new ArrayList<>();
    int written = 0;
    for (int position = 0; position < sequence.size(); position++) {
      LoggedTransaction each = sequence.get(position);
      if (!vanished.possible().contains(each) || !isSkipped(each, 0)) {
        written = 0;
        continue;
      }
      if (mayHaveWritten(each, written + (followsData ? 1 : 0))) {
        written++;
        loss(each, sequence.subList(position + 1, sequence.size()), vanished)
            .ifPresent(losses::add);
      }
      if (!followsData && certain.contains(each)) {
        retriedAfter(each).ifPresent(retried::add);
      }
    }
    // The other losses of one gap have one fingerprint.
    return Stream.of(
            losses.stream().filter(LostOnAll::hasNoPlaceInLog),
            losses.stream()
                .filter(each -> !each.hasNoPlaceInLog())
                .max(Comparator.comparing(LostOnAll::isProven))
                .stream(),
            retried.stream())
        .flatMap(each -> each)
        .toList();
  }

  private boolean hasLoggedSkip(LoggedTransaction transaction) {
    return transaction.times().isComplete()
        && evidence.history().skipOf(transaction).isPresent()
        && evidence.history().mayBeInOutageAfter(gap.last(), transaction.completedMs());
  }

  private static boolean isCompleteHere(LoggedTransaction transaction) {
    return transaction.kind() == LoggedTransaction.Kind.REGISTERED
        && transaction.times().isComplete();
  }

  private List<Outage> outages() {
    return evidence.history().outagesAfter(gap.last());
  }

  private boolean isSkipped(LoggedTransaction transaction, long marginMs) {
    LeaderHistory history = evidence.history();
    if (!isCompleteHere(transaction)) {
      return false;
    }
    return hasLoggedSkip(transaction)
        || outages().stream()
            .anyMatch(each ->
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
        .flatMap(each ->
            (each.type() == ProducerBatch.Type.EMPTY_MARKER
                    ? outcomeAfter(skipped)
                    : Optional.of(each.type() == ProducerBatch.Type.COMMIT))
                .map(isCommit ->
                    new Marker(each.firstOffset(), each.epoch(), each.lastMs(), isCommit)));
  }

  /** Of the next transaction that got its marker. */
  private Optional<Boolean> outcomeAfter(LoggedTransaction skipped) {
    return evidence.log().sequenceOf(gap.producerId(), evidence.partition()).stream()
        .dropWhile(each -> !each.equals(skipped))
        .filter(each -> !isSkipped(each, 0))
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
        .map(marker ->
            loss(
                skipped,
                marker,
                Optional.of(new OffsetRange(data.firstOffset(), data.lastOffset())),
                Doubt.NONE));
  }

  /**
   * The next transaction that got its marker has decided the records.
   *
   * @param later the transactions after the skipped one
   */
  private Optional<LostOnAll> loss(
      LoggedTransaction skipped, List<LoggedTransaction> later, Vanished vanished) {
    Predicate<LoggedTransaction> isSkippedToo =
        hasLoggedSkip(skipped) ? this::hasLoggedSkip : each -> isSkipped(each, 0);
    Optional<LoggedTransaction> deciding = later.stream().dropWhile(isSkippedToo).findFirst();
    Optional<Marker> inLog = nextMarker(skipped);
    boolean mayBeGone = deciding.filter(vanished.possible()::contains).isPresent();
    Optional<Marker> next =
        !mayBeGone
            ? inLog
            : deciding
                .filter(SkipsWithoutData::isCompleteHere)
                .map(each ->
                    new Marker(-1, (short) each.markerEpoch(), each.decidedMs(), each.isCommit()));
    if (next.isEmpty()) {
      // A transaction that is still open is judged by its producer state.
      return Optional.of(loss(skipped, null, Optional.empty(), Doubt.NEXT_MARKER_IS_UNKNOWN))
          .filter(each -> skipped.isCommit() && each.isBelowLogStart());
    }
    if (skipped.isCommit() == next.get().isCommit()) {
      return Optional.empty();
    }
    boolean isProven =
        isSkipped(skipped, Invariant.CLOCKS_APART_MS)
            && (vanished.certain().contains(skipped) || hasNoOtherPlace(skipped))
            && later.stream()
                .takeWhile(isSkippedToo)
                .allMatch(each -> !each.isCommit() || isSkipped(each, Invariant.CLOCKS_APART_MS))
            // An earlier COMMIT can be the one that an operator wrote.
            && (deciding.filter(vanished.certain()::contains).isPresent()
                || inLog
                    .filter(
                        each -> each.isCommit() && each.timestampMs() < next.get().timestampMs())
                    .isEmpty());
    // A producer commits only when all of its records are written.
    Doubt doubt =
        !skipped.isCommit()
            ? Doubt.MAY_HAVE_HAD_NO_DATA
            : isProven ? Doubt.NONE : Doubt.MAY_HAVE_HAD_MARKER;
    return Optional.of(loss(skipped, next.get(), Optional.empty(), doubt));
  }

  /**
   * Whether no change of leader among the producer's other batches can have been that of a skip.
   */
  private boolean hasNoOtherPlace(LoggedTransaction skipped) {
    return !evidence
        .history()
        .mayBeInOutageBeside(
            gap.last(),
            gap.batches().get(gap.batches().size() - 1).leaderEpoch(),
            skipped.completedMs());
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
                NOT_REPAIRED,
                retried.isPresent() ? LateData.NOT_LATE : TransactionAlignment.COMMITS_HAVE_RECORDS,
                line.isPresent()
                    ? "the logged skip is of this transaction, and not due to a deleted topic of the same name"
                    : ClockSkew.WITHIN_MARGIN),
            false,
            Stream.concat(
                    cause.exhibits().stream(),
                    entries.stream().flatMap(each -> each.exhibits().stream()))
                .toList(),
            cause.citations(),
            Testimony.NONE);
    return new LostOnAll(
        gap.producerId(),
        evidence.transactionalIdOf(gap.producerId()),
        -1,
        retried.orElse(gap.last().offsets()),
        retried.isEmpty(),
        evidence.logStartOffset(),
        skipped.isCommit(),
        skipped.completedMs(),
        next,
        doubt,
        cause.event(),
        cause.sentence(),
        proof,
        provisos(retried.isPresent(), line.isPresent()),
        null);
  }

  /** A marker that an operator wrote has left no trace here. The metadata log dates the topic. */
  private Set<Proviso> provisos(boolean isRetried, boolean isLogged) {
    Set<Proviso> provisos = EnumSet.of(Proviso.WRITTEN_BY_HAND);
    if (isRetried) {
      provisos.add(Proviso.LATE_DATA);
    }
    if (isLogged && evidence.history().events().isEmpty()) {
      provisos.add(Proviso.DELETED_TOPIC);
    }
    return Set.copyOf(provisos);
  }
}
