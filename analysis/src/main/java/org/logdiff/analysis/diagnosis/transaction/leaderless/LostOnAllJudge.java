package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Remains;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;
import org.logdiff.analysis.evidence.replica.ByProducer;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.evidence.witness.alignment.TransactionAlignment;
import org.logdiff.format.TopicPartition;

/**
 * Decides which interrupted data has lost its marker on all replicas. The {@link
 * TransactionAlignment} says whose data it is, and the marker is lost if each {@link OtherCause} is
 * ruled out. Every command asks this class. One replica is enough, because replicas have the same
 * batch at each offset.
 *
 * @param ends of the replicas that lack the markers
 * @param siblings the other partitions of the transactions
 */
public record LostOnAllJudge(
    TopicPartition partition,
    LeaderHistory history,
    List<ReplicaEnd> ends,
    TransactionCoordinatorLog log,
    CoordinatorWord siblings) {

  /**
   * The rows of "A marker that all replicas lack" in docs/reference/transactions.md. The first that
   * remains decides.
   */
  private static final List<OtherCause> OTHER_CAUSES =
      List.of(
          new StillRunning(),
          new OwnMarkerFollows(),
          new MarkerCompactedAway(),
          new LateData(),
          new MarkerNotCopied());

  /** The data that is worth the reading of the coordinator's log. A rolling restart leaves none. */
  public static List<InterruptedData> suspects(List<InterruptedData> all, LeaderHistory history) {
    return all.stream()
        .map(data -> data.until(history.presentEpoch()))
        .filter(data -> data.remains() != Remains.NOTHING || history.showsSkips())
        .filter(data ->
            !data.isEndedBySameLeader()
                || (history.maySkipMarkers()
                    && history.hasOutlivedFencing(data.last().leaderEpoch())))
        .filter(data -> data.stretches().stream().anyMatch(each -> isSuspect(data, each, history)))
        .toList();
  }

  private static boolean isSuspect(InterruptedData data, Stretch stretch, LeaderHistory history) {
    return history.mayLoseMarkerAfter(stretch)
        || (stretch.laterLeaderEpoch() > stretch.leaderEpoch()
            && (stretch.isAtLogEnd() || data.endsEpochWith(stretch)));
  }

  /** The losses in order, also those that are not proven. */
  public List<LostOnAll> judge(List<InterruptedData> suspects) {
    List<LostOnAll> losses = new ArrayList<>();
    for (InterruptedData data : suspects.stream().flatMap(this::ofEachProducer).toList()) {
      TransactionAlignment alignment =
          new TransactionAlignment(
              log.sequenceOf(data.producerId(), partition),
              data.batches(),
              history,
              copiedUpToOffset(data, 0));
      if (data.remains() == Remains.NOTHING) {
        losses.addAll(new SkipsWithoutData(this, data, alignment).find());
      } else {
        transactionsIn(data, alignment).stream()
            .flatMap(each -> judgeEitherWay(each).stream())
            // The gap before retried batches comes first, and may have shown their outcome.
            .filter(loss ->
                data.remains() != Remains.RETRIED_BATCHES
                    || losses.stream().noneMatch(loss::isSame))
            .forEach(losses::add);
        suspects(data.gapsAfter(), history)
            .forEach(gap -> losses.addAll(new SkipsWithoutData(this, gap, alignment).find()));
      }
    }
    ByProducer<LostOnAll> byProducer = new ByProducer<>(losses, LostOnAll::producerId);
    return losses.stream()
        .filter(loss -> byProducer.of(loss.producerId()).stream().noneMatch(loss::isAnsweredBy))
        .toList();
  }

  private Stream<InterruptedData> ofEachProducer(InterruptedData data) {
    return data.isOfOtherProducers()
        ? log.producerIdsIn(partition)
            .filter(id -> !data.producersInLog().contains(id))
            .mapToObj(id -> InterruptedData.goneFrom(data.last(), id, null, List.of()))
        : Stream.of(data);
  }

  /** A follower adopts its leader's log start, so the highest one counts. */
  long logStartOffset() {
    return ends.stream().mapToLong(ReplicaEnd::logStartOffset).max().orElse(0);
  }

  /**
   * Up to where the batches are taken to be older than the copy of the coordinator's log. A finding
   * names that assumption, and {@code Coordinators} proves it before a marker is planned.
   */
  private long copiedUpToOffset(InterruptedData data, long marginMs) {
    long copiedMs = log.currentAsOfMs(data.producerId()) - marginMs;
    long byClocks =
        LongStream.concat(
                LongStream.of(ClockSkew.lastMarkerBy(copiedMs, data.batches())),
                data.stretches().stream()
                    .filter(each ->
                        history.outagesAfter(each).stream()
                            .anyMatch(outage -> outage.fromMs() <= copiedMs))
                    .mapToLong(each -> each.offsets().last()))
            .max()
            .orElse(-1);
    return ends.stream().mapToLong(end -> end.newFromOffset() - 1).reduce(byClocks, Math::min);
  }

  /** Splits the data wherever one transaction has certainly ended. */
  private List<UnmarkedData> transactionsIn(InterruptedData data, TransactionAlignment alignment) {
    List<Stretch> stretches = data.stretches();
    List<Match> matches =
        stretches.stream().map(each -> alignment.of(each.offsets(), data::showsProtocol2)).toList();
    List<UnmarkedData> found = new ArrayList<>();
    Stretch interrupted = null;
    for (int first = 0, last = 0; last < stretches.size(); last++) {
      interrupted =
          isSuspect(data, stretches.get(last), history) ? stretches.get(last) : interrupted;
      if (last + 1 == stretches.size() || areApart(matches.get(last), matches.get(last + 1))) {
        List<Stretch> own = stretches.subList(first, last + 1);
        Match match = Match.ofAll(matches.subList(first, last + 1));
        if (interrupted != null && (own.contains(interrupted) || !match.mayLastToEnd())) {
          found.add(new UnmarkedData(this, data, own, interrupted, match, matches.get(first)));
        }
        first = last + 1;
      }
    }
    return found;
  }

  private static boolean areApart(Match earlier, Match later) {
    return !earlier.mayLastToEnd()
        && (later.mayLastToEnd()
            || Collections.disjoint(Set.copyOf(earlier.owners()), later.owners()));
  }

  /** Of open data, only {@code OutlookJudge} knows whether the coordinator's log is newer. */
  private Optional<LostOnAll> judgeEitherWay(UnmarkedData suspect) {
    Match ifNewer = suspect.match().beforeCopy();
    boolean mayDecide =
        suspect.data().isOpen() && !suspect.match().isLogged() && ifNewer.isComplete();
    return judge(suspect)
        .map(loss ->
            mayDecide ? loss.orIfLogIsNewer(judge(suspect.with(ifNewer)).orElse(null)) : loss);
  }

  private Optional<LostOnAll> judge(UnmarkedData aligned) {
    UnmarkedData suspect = aligned.with(new SecondWitnesses(aligned).match());
    Set<String> assumptions = new LinkedHashSet<>();
    Set<Proviso> provisos = EnumSet.noneOf(Proviso.class);
    Doubt doubt = Doubt.NONE;
    for (OtherCause cause : OTHER_CAUSES) {
      OtherCause.Verdict verdict = cause.judge(suspect);
      if (verdict.equals(OtherCause.Verdict.EXPLAINS)) {
        return Optional.empty();
      }
      assumptions.addAll(verdict.assumptions());
      provisos.addAll(verdict.provisos());
      doubt = doubt == Doubt.NONE ? verdict.doubt() : doubt;
    }
    if (mayBeNewerThanLog(suspect)) {
      provisos.add(Proviso.OLDER_COORDINATOR_LOG);
    }
    return Optional.of(new LossStatement(this, suspect).with(doubt, assumptions, provisos));
  }

  /** Whether only equal clocks keep the data from a transaction that the copied log lacks. */
  private boolean mayBeNewerThanLog(UnmarkedData suspect) {
    long producerId = suspect.data().producerId();
    long offset = suspect.last().offsets().last();
    return suspect.match().isLogged()
        && suspect.match().assumptions().contains(TransactionAlignment.COPIED_LATER)
        && offset > copiedUpToOffset(suspect.data(), Invariant.CLOCKS_APART_MS)
        && ends.stream().noneMatch(ReplicaEnd::isFetched)
        && !log.isCheckpointedWith(producerId, partition, offset);
  }

  /** Null if unknown. */
  String transactionalIdOf(long producerId) {
    return log.of(producerId).stream()
        .findFirst()
        .map(CoordinatorEntry::transactionalId)
        .orElse(null);
  }

  List<CoordinatorEntry> entriesOf(long producerId, LoggedTransaction transaction) {
    return log.transactionsOf(producerId).get(transaction.index()).entries();
  }
}
