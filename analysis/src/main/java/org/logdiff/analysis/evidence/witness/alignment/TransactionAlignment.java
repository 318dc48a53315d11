package org.logdiff.analysis.evidence.witness.alignment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Protocol;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Matches a producer's batches in a partition with its coordinator's transactions. It keeps every
 * alignment that the order, the epochs, the markers' types and the markers' intervals allow, so an
 * outcome is proven if all alignments agree. See "Matching data with transactions" in
 * docs/internals/semantics.md.
 *
 * <p>It takes about 64 transactions before the data and 32 after it. If no alignment remains, it
 * gives up the intervals, and then allows missing markers everywhere.
 */
public final class TransactionAlignment {
  public static final String COMMITS_HAVE_RECORDS =
      "a committed transaction wrote to each partition that it added";

  private static final String STEADY_CLOCKS = "no broker's clock jumped";
  public static final String COPIED_LATER =
      "__transaction_state was copied after the data was written";
  private static final String ONE_LEADER = "no leader took records while the coordinator saw none";

  private final List<LoggedTransaction> all;
  private final List<ProducerBatch> batches;
  private final LeaderChanges changes;
  private final long copiedUpToOffset;

  /** Null until a question needs more than the epochs. */
  private AlignmentRules rules;

  private AlignmentStates states;

  /**
   * @param sequence all of the coordinator's
   * @param batches those around the data in question; empty only to ask which transactions have
   *     vanished
   * @param copiedUpToOffset the batches up to here are older than the copy of the coordinator's log
   */
  public TransactionAlignment(
      List<LoggedTransaction> sequence,
      List<ProducerBatch> batches,
      LeaderChanges changes,
      long copiedUpToOffset) {
    this.all = sequence;
    this.batches = batches;
    this.changes = changes;
    this.copiedUpToOffset = copiedUpToOffset;
  }

  /**
   * If the two logs contradict each other, first the times are given up, and then the absence of
   * gaps.
   */
  private boolean isAligned() {
    if (rules == null && !align(batches, changes, true) && !align(batches, changes, false)) {
      align(batches.stream().map(ProducerBatch::afterGap).toList(), LeaderChanges.UNKNOWN, false);
    }
    return !states.isEmpty();
  }

  private boolean align(List<ProducerBatch> assumed, LeaderChanges known, boolean usesTimes) {
    IntSummaryStatistics epochs =
        batches.stream().mapToInt(ProducerBatch::epoch).summaryStatistics();
    rules =
        new AlignmentRules(
            ofEpochs(assumed.get(0).followsGap() ? epochs.getMin() - 2 : -1, epochs.getMax()),
            assumed,
            known,
            copiedUpToOffset,
            usesTimes);
    states = new AlignmentStates(rules);
    return !states.isEmpty();
  }

  private List<LoggedTransaction> ofEpochs(int lowest, int highest) {
    return all.subList(
        LoggedTransaction.firstWith(all, each -> each.highestEpoch() >= lowest),
        LoggedTransaction.firstWith(all, each -> each.lowestEpoch() > highest));
  }

  /**
   * @param offsets of data among the batches, with no marker in between
   * @param showsProtocol2 whether the markers around the data show transaction.version=2
   */
  public Match of(OffsetRange offsets, BooleanSupplier showsProtocol2) {
    List<Match> parts =
        IntStream.range(0, batches.size())
            .filter(index -> batches.get(index).isDataIn(offsets))
            .mapToObj(
                index -> byEpoch(index, showsProtocol2).orElseGet(() -> heldAgainstTimes(index)))
            .toList();
    if (parts.isEmpty()) {
      return Match.anyOf(all);
    }
    return Match.ofAll(parts);
  }

  /** The logged transaction to which all alignments give the batch at an index. */
  public Optional<LoggedTransaction> onlyOwnerOf(int index) {
    if (batches.get(index).isData()) {
      Match match = heldAgainstTimes(index);
      return match.owners().stream()
          .findFirst()
          .filter(any ->
              match.owners().size() == 1
                  && match.isLogged()
                  && !match.mayBeLate()
                  && !match.isVetoed());
    }
    if (!isAligned() || states.before(index).cardinality() != 1) {
      return Optional.empty();
    }
    int next = states.before(index).nextSetBit(0);
    boolean mayBeUnlogged =
        rules.mayBelongTo(index, next)
            && !rules.sequence.get(next).hasEntries()
            && (!rules.followsData(index)
                || rules.mayLackMarkersBefore(index)
                || states.inside(index - 1).get(next));
    return rules.mayBelongTo(index, next - 1) && !mayBeUnlogged
        ? Optional.of(rules.sequence.get(next - 1)).filter(LoggedTransaction::hasEntries)
        : Optional.empty();
  }

  /**
   * The leader's skew when it wrote the marker at an index; empty unless the marker's transaction
   * is known.
   */
  public Optional<ClockSkew> skewAt(int index) {
    return onlyOwnerOf(index).map(owner -> ClockSkew.of(batches.get(index), owner));
  }

  /**
   * Under transaction.version=2, all alignments give an epoch's data to that epoch's transaction.
   */
  private Optional<Match> byEpoch(int index, BooleanSupplier showsProtocol2) {
    short epoch = batches.get(index).epoch();
    List<LoggedTransaction> logged =
        ofEpochs(epoch, epoch).stream().filter(LoggedTransaction::hasEntries).limit(2).toList();
    if (logged.size() != 1) {
      return Optional.empty();
    }
    LoggedTransaction only = logged.get(0);
    boolean isOfProtocol2 =
        only.protocol() == Protocol.VERSION_2
            || (only.protocol() == Protocol.UNKNOWN
                && only.markerEpoch() == epoch + 1
                && showsProtocol2.getAsBoolean());
    IntPredicate mayOwn = later -> only.mayHaveWritten(batches.get(later));
    return isOfProtocol2
        ? Optional.of(
            new Match(
                logged,
                false,
                untilEnd(index).limit(1).allMatch(mayOwn),
                untilEnd(index).allMatch(mayOwn),
                true,
                List.of(),
                List.of()))
        : Optional.empty();
  }

  /** The batches after some data, up to the next marker. */
  private IntStream untilEnd(int index) {
    return IntStream.range(index + 1, batches.size())
        .takeWhile(later -> batches.get(later - 1).isData());
  }

  private Match heldAgainstTimes(int index) {
    Match match = byOrder(index);
    return match.vetoedBy(
        new TimeVeto(all, batches, index).against(match.beforeCopy()).stream().toList());
  }

  private Match byOrder(int index) {
    ProducerBatch data = batches.get(index);
    List<LoggedTransaction> ofEpoch = ofEpochs(data.epoch(), data.epoch());
    if (!isAligned()) {
      return Match.anyOf(ofEpoch);
    }
    BitSet open = states.inside(index);
    BitSet owners = (BitSet) open.clone();
    boolean mayBeLate = !states.before(index).isEmpty();
    int lastOfEpoch =
        LoggedTransaction.firstWith(rules.sequence, each -> each.lowestEpoch() > data.epoch()) - 1;
    if (mayBeLate && isRetriedAfterLostAbort(index, lastOfEpoch)) {
      owners.set(lastOfEpoch);
      mayBeLate = false;
    }
    addSuccessorsUnderSameLeader(index, owners);

    return new Match(
        owners.stream().mapToObj(rules.sequence::get).toList(),
        mayBeLate,
        open.stream()
            .anyMatch(position ->
                untilEnd(index).limit(1).allMatch(later -> states.goesOnTo(later, position))),
        open.stream()
            .anyMatch(
                position -> untilEnd(index).allMatch(later -> states.goesOnTo(later, position))),
        false,
        assumptions(index, ofEpoch),
        List.of());
  }

  private List<String> assumptions(int index, List<LoggedTransaction> ofEpoch) {
    if (ofEpoch.size() <= 1) {
      return List.of();
    }
    List<String> assumptions = new ArrayList<>(List.of(ONE_LEADER));
    if (rules.assumesRecordsBefore(index)) {
      assumptions.add(COMMITS_HAVE_RECORDS);
    }
    if (rules.isNarrowedByTimes()) {
      assumptions.add(STEADY_CLOCKS);
    }
    if (ofEpoch.get(ofEpoch.size() - 1).kind() == LoggedTransaction.Kind.AFTER_COPY) {
      assumptions.add(COPIED_LATER);
    }
    return assumptions;
  }

  /**
   * A leader that lacks the ABORT does not know that the producer is fenced, and it verifies no
   * batch of a transaction that is open already. So it takes the batches that the producer retries
   * after the outage, which belong to the epoch's last transaction. No ABORT is lost if that
   * transaction had ended before all of the open data.
   */
  private boolean isRetriedAfterLostAbort(int index, int lastOfEpoch) {
    return rules.followsData(index)
        && states.before(index).nextSetBit(0) > lastOfEpoch
        && lowestAt(firstSinceMarker(index)) <= lastOfEpoch
        && batches.get(index - 1).leaderEpoch() != batches.get(index).leaderEpoch()
        && rules.mayBelongTo(index, lastOfEpoch)
        && Boolean.FALSE.equals(rules.sequence.get(lastOfEpoch).isCommit());
  }

  private int firstSinceMarker(int index) {
    int first = index;
    while (rules.followsData(first)) {
      first--;
    }
    return first;
  }

  /**
   * A leader that is cut off from the controller goes on taking records while its markers are
   * skipped. The metadata log or the timestamps can suggest that.
   */
  private void addSuccessorsUnderSameLeader(int index, BitSet owners) {
    ProducerBatch data = batches.get(index);
    boolean isCutOff = changes.hasOutlivedFencing(data.leaderEpoch());
    boolean isLast = index + 1 == batches.size();
    if (owners.isEmpty() || data.isOneBatch() || !rules.isLastDataOfLeader(index, isCutOff)) {
      return;
    }
    LoggedTransaction first = rules.sequence.get(owners.length() - 1);

    ClockSkew sender = skewOfSenderBefore(index);
    int end = isLast ? rules.sequence.size() : highestAt(index + 1) + 1;
    for (int later = owners.length();
        later < end
            && rules.mayBelongTo(index, later)
            && rules.sequence.get(later).hasEntries()
            && (isCutOff || sender.seemsToReach(data, first, rules.sequence.get(later)));
        later++) {
      owners.set(later);
    }
  }

  private ClockSkew skewOfSenderBefore(int index) {
    return IntStream.range(0, index)
        .filter(earlier ->
            states.inside(earlier).cardinality() == 1 && !rules.isLastDataOfLeader(earlier, false))
        .mapToObj(earlier ->
            ClockSkew.ofSender(
                batches.get(earlier), rules.sequence.get(states.inside(earlier).nextSetBit(0))))
        .reduce(ClockSkew.ANY, ClockSkew::and);
  }

  private int lowestAt(int index) {
    return IntStream.concat(
            states.inside(index).stream(),
            states.before(index).stream()
                .map(next -> batches.get(index).isData() ? next : next - 1))
        .min()
        .orElseThrow();
  }

  /** The last transaction that can have begun by the time of a batch. */
  private int highestAt(int index) {
    return Math.max(states.inside(index).length() - 1, states.before(index).length() - 2);
  }

  /**
   * The transactions that all alignments put between two neighbours among the batches. They have
   * left neither data nor a marker.
   *
   * @param offset between the two, or beyond the first or the last batch
   * @param isSkipped whether a transaction is known to have got no marker, so that the marker
   *     before the offset is not its own
   */
  public List<LoggedTransaction> vanishedAt(long offset, Predicate<LoggedTransaction> isSkipped) {
    if (batches.isEmpty()) {
      return all;
    }
    if (!isAligned()) {
      return List.of();
    }
    int next = indexAbove(offset);
    int start = firstPosition();
    int from = next == 0 ? 0 : start + highestAt(next - 1) + 1;
    while (next > 0
        && !batches.get(next - 1).isData()
        && from > start + lowestAt(next - 1) + 1
        && isSkipped.test(all.get(from - 1))) {
      from--;
    }
    int to = next == batches.size() ? all.size() : start + lowestAt(next);
    return all.subList(from, Math.max(from, to));
  }

  /** The same for the transactions that any alignment puts there. */
  public List<LoggedTransaction> perhapsVanishedAt(long offset) {
    if (batches.isEmpty() || !isAligned()) {
      return all;
    }
    int next = indexAbove(offset);
    int from = next == 0 ? 0 : firstPosition() + lowestAt(next - 1) + 1;
    int to = next == batches.size() ? all.size() : firstPosition() + firstNotBefore(next);
    return all.subList(from, Math.max(from, to));
  }

  /** The first transaction that no alignment puts wholly before a batch. */
  private int firstNotBefore(int index) {
    int following = highestAt(index) + 1;
    boolean mayHaveNoLoggedOwner =
        batches.get(index).isData()
            || (rules.mayBelongTo(index, following) && !rules.sequence.get(following).hasEntries());
    return mayHaveNoLoggedOwner && states.before(index).get(following) ? following : following - 1;
  }

  private int indexAbove(long offset) {
    return (int) batches.stream().filter(each -> each.firstOffset() <= offset).count();
  }

  /** Where the aligned transactions begin among all. */
  private int firstPosition() {
    return all.indexOf(rules.sequence.stream().findFirst().orElse(all.get(0)));
  }
}
