package org.logdiff.analysis.diagnosis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.ClusterWord;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.evidence.PartitionEvidence;
import org.logdiff.analysis.evidence.UnseenRecords;
import org.logdiff.analysis.transaction.MarkerCase;
import org.logdiff.analysis.transaction.MissedEnd;
import org.logdiff.analysis.transaction.ProducerEvent;

/**
 * When a replica, or one that it was copied from, was away for as long as end markers are kept. By
 * the controller's clock.
 */
final class LongAbsences {
  private final PartitionContext context;
  private final UnseenRecords unseen;
  private final List<ClusterWord.Absence> all;
  private final boolean isEndLostAlready;
  private final long keptMs;
  private final long longMs;
  private final Map<List<Long>, List<MissedEnd>> endsDuring = new HashMap<>();
  private final Map<List<Integer>, List<ClusterWord.Absence>> byPair = new HashMap<>();

  LongAbsences(PartitionEvidence evidence) {
    context = evidence.context();
    unseen = evidence.details().orElseThrow().unseen();
    isEndLostAlready =
        evidence.transactions().losses().stream()
            .anyMatch(loss -> loss.row() == MarkerCase.I || loss.row() == MarkerCase.J);
    keptMs = context.cluster().shortestDeleteRetentionMs();
    all =
        context.cluster().leadership().events().stream()
            .flatMap(event -> event.replicas().stream())
            .distinct()
            .flatMap(this::absences)
            .toList();
    long longestMs =
        all.stream()
            .filter(ClusterWord.Absence::isOver)
            .mapToLong(absence -> absence.untilMs() - absence.fromMs())
            .max()
            .orElse(0);
    // If something is lost though nobody was away that long, a properties file has set less.

    longMs = longestMs >= keptMs ? keptMs : longestMs / 2;
  }

  /** Whether any replica, of today or a former one, was in such an absence between two times. */
  boolean isAnyBetween(long fromMs, long toMs) {
    return all.stream()
        .anyMatch(
            absence ->
                !absence.isShorterThan(longMs)
                    && absence.fromMs() <= toMs
                    && (!absence.isOver() || absence.untilMs() >= Math.min(fromMs, toMs)));
  }

  /**
   * Whether a loser was away for long, without the holder, when an ABORT can have been written. The
   * other losers may be copies of that one.
   */
  boolean wasLoserAwayForAnEnd(Difference difference) {
    if (difference.losers().stream()
        .anyMatch(loser -> context.receivedAllSince(loser, difference.offset()))) {
      return false;
    }
    long writtenMs = difference.value().timestamp();
    long offset = difference.offset();
    for (int loser : difference.losers()) {
      for (ClusterWord.Absence absence : without(loser, difference.holder())) {
        List<MissedEnd> ends =
            MissedEnd.above(
                endsDuring.computeIfAbsent(
                    List.of((long) loser, absence.fromMs(), absence.untilMs()),
                    any -> endsDuring(loser, absence)),
                offset);
        // A value with a later time than the end after it has a clock that is ahead.
        if (!ends.isEmpty()
            && (writtenMs <= absence.fromMs() || writtenMs > ends.get(ends.size() - 1).latestMs())
            && ends.stream().anyMatch(end -> difference.key().canBeIn(end, offset))) {
          return true;
        }
      }
    }
    return false;
  }

  private List<MissedEnd> endsDuring(int replica, ClusterWord.Absence absence) {
    return unseen.missedEnds(ProducerEvent.Kind.ABORT, replica).stream()
        .filter(end -> absence.fromMs() <= end.latestMs() && end.earliestMs() < absence.untilMs())
        .toList();
  }

  /** Those in the middle of which another replica was not away too. */
  private List<ClusterWord.Absence> without(int replica, int other) {
    // One that is still away may have been so for long enough, but that explains no loss within a
    // log.
    long leastMs = context.isBehind(other) && !isEndLostAlready ? keptMs : longMs;
    return byPair.computeIfAbsent(
        List.of(replica, other),
        pair ->
            node(replica)
                .flatMap(node -> Stream.concat(absences(node), inherited(node)))
                .filter(absence -> absence.isOver() && !absence.isShorterThan(leastMs))
                .filter(
                    absence ->
                        node(other)
                            .noneMatch(
                                node -> wasAway(node, (absence.fromMs() + absence.untilMs()) / 2)))
                .toList());
  }

  private boolean wasAway(int node, long atMs) {
    return isStillHere(node, atMs) && absences(node).anyMatch(absence -> absence.includes(atMs));
  }

  /** Those of logs that led while a node was out of sync, and that cannot be looked at any more. */
  private Stream<ClusterWord.Absence> inherited(int node) {
    return context.cluster().leadership().events().stream()
        .filter(
            event ->
                event.leader() >= 0
                    && event.isOutOfSync(node)
                    && !isStillHere(event.leader(), event.timestampMs()))
        .flatMap(
            event ->
                absences(event.leader()).filter(absence -> absence.fromMs() < event.timestampMs()));
  }

  /** Whether the log that a node had at a time is among those that are compared. */
  private boolean isStillHere(int node, long atMs) {
    return context.replicas().stream()
            .anyMatch(replica -> replica.nodeId().equals(Optional.of(node)))
        && absences(node)
            .noneMatch(
                absence ->
                    absence.isMadeAnew() && (!absence.isOver() || absence.untilMs() >= atMs));
  }

  private Stream<Integer> node(int replica) {
    return context.replicas().get(replica).nodeId().stream();
  }

  private Stream<ClusterWord.Absence> absences(int node) {
    return context.cluster().absences(node).stream();
  }
}
