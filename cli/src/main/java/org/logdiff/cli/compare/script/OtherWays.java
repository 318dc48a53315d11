package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.evidence.words.Words;

/** The repairs that are left on a cluster that refuses reassignments. */
final class OtherWays {
  private OtherWays() {}

  /** A line for each partition. */
  static List<String> of(Plan plan) {
    List<String> lines = new ArrayList<>();
    Map<String, Long> rebuilds =
        count(plan.actionsAndAlternatives(), ClusterAction.REBUILD_BY_REASSIGNMENT);
    Map<String, Long> tombstones =
        count(plan.actionsAndAlternatives(), ClusterAction.WRITE_TOMBSTONES);
    // Tombstones must be an alternative to each of the partition's rebuilds.
    rebuilds.entrySet().retainAll(tombstones.entrySet());
    targets(
            plan.actionsAndAlternatives(),
            ClusterAction.MOVE_LEADERSHIP,
            ClusterAction.REBUILD_BY_REASSIGNMENT)
        .map(target ->
            target.partition() + ": " + way(target, rebuilds.containsKey(target.partition())))
        .distinct()
        .forEach(lines::add);
    return lines;
  }

  private static String way(Target target, boolean isRepairedByTombstones) {
    if (target.assessment().isInternal()) {
      return "only the operator of the cluster can rebuild a replica of Kafka's own topics.";
    }
    if (target.assessment().provenSources().isEmpty()) {
      return "no replica is known to be correct. Save the keys with --disputed-keys FILE, and have them decided and written with --write-keys FILE of this script.";
    }
    if (isRepairedByTombstones) {
      return "write the lost tombstones again, with the script of --remedy-script.";
    }
    return "export the topic from "
        + Words.or(target.sources().stream().map(AssessedReplica::name).toList())
        + " (logdiff collect --whole, then logdiff export), produce it into a new topic, and move the applications there.";
  }

  private static Map<String, Long> count(List<Action> actions, ClusterAction type) {
    return targets(actions, type)
        .collect(Collectors.groupingBy(Target::partition, HashMap::new, Collectors.counting()));
  }

  private static Stream<Target> targets(List<Action> actions, ClusterAction... types) {
    return actions.stream()
        .filter(action -> Stream.of(types).anyMatch(type -> type == action.type()))
        .flatMap(action -> action.targets().stream());
  }
}
