package org.logdiff.analysis.diagnosis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.ClusterWord;
import org.logdiff.analysis.evidence.PartitionContext;

/**
 * When a replica, or one that it was copied from, was away for as long as end markers are kept. By
 * the controller's clock.
 */
final class LongAbsences {
  private final PartitionContext context;
  private final long longMs;
  private final Map<List<Integer>, List<ClusterWord.Absence>> byPair = new HashMap<>();

  LongAbsences(PartitionContext context) {
    this.context = context;
    long keptMs = context.cluster().shortestDeleteRetentionMs();
    long longestMs =
        context.cluster().leadership().events().stream()
            .flatMap(event -> event.replicas().stream())
            .distinct()
            .flatMap(this::absences)
            .filter(ClusterWord.Absence::isOver)
            .mapToLong(absence -> absence.untilMs() - absence.fromMs())
            .max()
            .orElse(0);
    // If something is lost though nobody was away that long, a properties file has set less.
    longMs = longestMs >= keptMs ? keptMs : longestMs / 2;
  }

  /** Those in the middle of which another replica was not away too. */
  List<ClusterWord.Absence> without(int replica, int other) {
    return byPair.computeIfAbsent(
        List.of(replica, other),
        pair ->
            node(replica)
                .flatMap(node -> Stream.concat(absences(node), inherited(node)))
                .filter(absence -> absence.isOver() && !absence.isShorterThan(longMs))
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
