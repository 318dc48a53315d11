package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord.Neighbour;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory.Outage;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.alignment.Rivals;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.format.TopicPartition;

/**
 * Holds a match against the evidence that the alignment has not used: the transaction's other
 * partitions, the coordinator's last state, the text logs, and the time of the outage. Each of them
 * can veto an outcome. See "A second witness" in docs/internals/semantics.md.
 *
 * <p>They apply to data that is still in the log and was open at a change of leader:
 *
 * <ul>
 *   <li>Other partitions veto if the producer's records with the nearest timestamps end with the
 *       opposite marker, and no leader epoch was skipped before it.
 *   <li>The last state vetoes an ABORT if a later transaction added the partition and was
 *       committed, and the producer has no later records there. A commit after the outage does not
 *       count.
 *   <li>The text logs veto if a skip is logged for a rival, and none for the matched transaction.
 *   <li>The metadata log vetoes if a rival began before the outage and was completed in it, and the
 *       matched transaction was not.
 * </ul>
 *
 * <p>The last two veto nothing if a marker has ended the data and a gap follows, because the
 * rival's records can have been there.
 */
record SecondWitnesses(UnmarkedData suspect) {
  private static final String SAME_TRANSACTION =
      "records of one producer whose timestamps overlap are of one transaction";
  private static final int NEIGHBOURS_NAMED = 2;

  /** The suspect's match, as these witnesses leave it. */
  Match match() {
    Match match = suspect.match();
    List<LoggedTransaction> rivals =
        Rivals.of(
            match,
            suspect
                .evidence()
                .log()
                .sequenceOf(suspect.data().producerId(), suspect.evidence().partition()),
            suspect.data().epoch());
    if (rivals.isEmpty()) {
      return lastCommitInOutage()
          .filter(last -> isCommittedElsewhere())
          .map(owner -> match.narrowedTo(owner, SAME_TRANSACTION, ClockSkew.ASSUMED))
          .orElse(match);
    }
    return match.vetoedBy(
        Stream.of(
                byOtherPartitions(rivals),
                byLastState(rivals),
                byTextLogs(rivals),
                byOutage(rivals))
            .flatMap(Optional::stream)
            .toList());
  }

  private Optional<String> byOtherPartitions(List<LoggedTransaction> rivals) {
    List<Neighbour> neighbours =
        neighbours(Stream.concat(suspect.match().owners().stream(), rivals.stream()));
    return neighbours.stream()
        .filter(each -> each.distanceMs() <= Math.max(0, neighbours.get(0).distanceMs()))
        .filter(each -> !each.mayReplaceOther() && each.isCommit() == rivals.get(0).isCommit())
        .map(Neighbour::text)
        .findFirst();
  }

  /** A committed transaction has records in each partition that it added. */
  private Optional<String> byLastState(List<LoggedTransaction> rivals) {
    if (!suspect.last().isAtLogEnd()) {
      return Optional.empty();
    }
    int ownerIndex = suspect.match().lastDecided().orElseThrow().index();
    // The records of a transaction from after the outage can lie beyond the end of this copy.
    long outageEndMs =
        suspect.outages().stream().mapToLong(Outage::untilMs).max().orElse(Long.MAX_VALUE);
    return rivals.stream()
        .filter(each ->
            each.isCommit()
                && each.kind() == LoggedTransaction.Kind.REGISTERED
                && each.index() > ownerIndex
                && each.decidedMs() <= outageEndMs)
        .findFirst()
        .map(each ->
            "the coordinator's log goes on with "
                + Rivals.inWords(each)
                + ", and the partition has no later records of this producer");
  }

  private Optional<String> byTextLogs(List<LoggedTransaction> rivals) {
    return onlyRival(rivals, each -> suspect.history().skipOf(each).isPresent())
        .map(each -> "the brokers have logged the skip only for " + Rivals.inWords(each));
  }

  /** A transaction that began after the last leader had gone cannot have written before. */
  private Optional<String> byOutage(List<LoggedTransaction> rivals) {
    return onlyRival(rivals, each -> suspect.isSkipped(each, 0))
        .filter(each -> beganBeforeOutage(each) && !suspect.followsUncleanElection())
        .map(each -> "the time without a leader fits " + Rivals.inWords(each));
  }

  /**
   * A rival with a property that no owner has. The property is that of a skipped transaction. Such
   * a rival says nothing about this data if a cleaner can have removed its records right after it.
   */
  private Optional<LoggedTransaction> onlyRival(
      List<LoggedTransaction> rivals, Predicate<LoggedTransaction> isSkipped) {
    if (!suspect.stretches().contains(suspect.interrupted())
        || (!suspect.data().isOpen() && suspect.last().hasGapAfter())
        || !suspect.isEachOwner(isSkipped.negate())) {
      return Optional.empty();
    }
    return rivals.stream()
        .filter(each ->
            each.times().isComplete()
                && suspect.history().mayBeInOutageAfter(suspect.interrupted(), each.completedMs()))
        .filter(isSkipped)
        .findFirst();
  }

  private boolean beganBeforeOutage(LoggedTransaction transaction) {
    List<Outage> outages = suspect.outagesAfterAnyStretch();
    return !outages.isEmpty()
        && transaction.times().startMs() + ClockSkew.ASSUMED_MS < outages.get(0).fromMs();
  }

  /**
   * Compaction leaves only the last entry of a transactional id, so any earlier transaction fits
   * the data too. Those had ended while the partition had a leader, if the last one began before
   * the outage. That rests on clocks, so another partition must confirm it, and it names no ABORT.
   */
  private Optional<LoggedTransaction> lastCommitInOutage() {
    List<LoggedTransaction> owners = suspect.match().owners();
    if (owners.size() != 2
        || owners.get(0).kind() != LoggedTransaction.Kind.REMOVED
        || suspect.stretches().size() > 1
        || !suspect.last().isAtLogEnd()
        || suspect.last().hasGapAfter()
        || suspect.mayLackMarkerFromBeforeOutage()) {
      return Optional.empty();
    }
    return Optional.of(owners.get(1))
        .filter(last ->
            Boolean.TRUE.equals(last.isCommit())
                && last.times().isComplete()
                && beganBeforeOutage(last)
                && suspect.isSkipped(last, 0));
  }

  /** Whether a COMMIT would be named if another partition were there to confirm it. */
  boolean lackOtherPartitions() {
    return lastCommitInOutage().isPresent() && neighbours().isEmpty();
  }

  /** Whether other partitions have records from the same time, and have all of them committed. */
  boolean isCommittedElsewhere() {
    List<Neighbour> overlapping =
        neighbours().stream().filter(each -> each.distanceMs() < 0).toList();
    return !overlapping.isEmpty() && overlapping.stream().allMatch(Neighbour::isCommit);
  }

  /** Clauses for whoever has to decide the outcome. */
  List<String> testimony() {
    Stream<String> coordinator =
        suspect.ofFirstStretch().lastDecided().stream()
            .map(last -> {
              List<CoordinatorEntry> entries =
                  suspect.evidence().entriesOf(suspect.data().producerId(), last);
              return entries.get(entries.size() - 1).statement()
                  + ", decided at "
                  + Times.readable(last.decidedMs());
            });
    return Stream.of(
            coordinator,
            suspect.match().vetoes().stream(),
            namedNeighbours().stream().map(Neighbour::text))
        .flatMap(each -> each)
        .distinct()
        .toList();
  }

  List<Neighbour> namedNeighbours() {
    return neighbours().stream().limit(NEIGHBOURS_NAMED).toList();
  }

  private List<Neighbour> neighbours() {
    return neighbours(suspect.match().owners().stream());
  }

  /** In the partitions of some transactions, the nearest first. */
  private List<Neighbour> neighbours(Stream<LoggedTransaction> transactions) {
    InterruptedData data = suspect.data();
    Optional<ProducerBatch> first =
        data.batches().stream()
            .filter(each -> each.isDataIn(suspect.stretches().get(0).offsets()))
            .findFirst();
    if (first.isEmpty() || first.get().firstMs() < 0) {
      return List.of();
    }
    long endMs =
        suspect
            .match()
            .lastDecided()
            .map(LoggedTransaction::decidedMs)
            .orElse(first.get().lastMs());
    // Records that are nearer to the producer's other data here are probably of other transactions.
    long reachMs =
        data.batches().stream()
            .filter(each -> each.isData() && !each.equals(first.get()))
            .mapToLong(each ->
                Math.max(
                    0,
                    Math.max(
                            first.get().firstMs() - each.lastMs(),
                            each.firstMs() - first.get().lastMs())
                        / 2))
            .reduce(ClockSkew.ASSUMED_MS, Math::min);
    return suspect
        .evidence()
        .siblings()
        .neighboursOf(data.producerId(), first.get(), endMs, partitionsOf(transactions))
        .stream()
        .filter(each -> each.distanceMs() < reachMs)
        .sorted(Comparator.comparingLong(Neighbour::distanceMs))
        .toList();
  }

  private Set<TopicPartition> partitionsOf(Stream<LoggedTransaction> transactions) {
    return transactions
        .filter(LoggedTransaction::hasEntries)
        .flatMap(each -> suspect.evidence().entriesOf(suspect.data().producerId(), each).stream())
        .flatMap(entry -> entry.partitions().stream())
        .collect(Collectors.toSet());
  }
}
