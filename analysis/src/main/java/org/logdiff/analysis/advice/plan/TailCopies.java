package org.logdiff.analysis.advice.plan;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.MissingTail;
import org.logdiff.analysis.report.FindingKind;

/**
 * Row "no safe order of starts" of docs/reference/plan.md. After a power failure, each broker can
 * lack records that only another one has, so that no broker may start first. A short replica then
 * gets the batches that it would fetch as a follower. Unlike a copy of the whole directory, that
 * replaces no record, and spreads no earlier loss of the longer replica.
 */
public final class TailCopies {
  private final Action election;
  private final SafeElection round;

  /**
   * @param election of the type {@link ClusterAction#ELECT_COMPLETE_REPLICA}
   */
  TailCopies(Action election) {
    this.election = election;
    round = SafeElection.of(election.assessments());
  }

  /**
   * If the plan's election cannot be held, the copies replace it and all later steps.
   *
   * @param actions merged over all partitions
   */
  static List<Action> whereNeeded(List<Action> actions) {
    List<Action> copies =
        actions.stream()
            .filter(action -> action.type() == ClusterAction.ELECT_COMPLETE_REPLICA)
            .map(TailCopies::new)
            .filter(each -> each.isBlockedBy(actions))
            .flatMap(each -> each.toUnblock().stream())
            .toList();
    return copies.isEmpty()
        ? actions
        : Stream.concat(
                actions.stream()
                    .filter(action -> action.phase().compareTo(Phase.COPY_LOG_TAILS) < 0)
                    .filter(action -> action.type() != Note.START_LEADERS_FIRST),
                copies.stream())
            .toList();
  }

  private boolean isBlockedBy(List<Action> actions) {
    List<Broker> started = round.toStart();
    return !election.assessments().stream().allMatch(round::covers)
        || actions.stream()
            .filter(action -> action.type() == ClusterAction.KEEP_STOPPED)
            .filter(action -> started.stream().anyMatch(action.broker()::isSame))
            .flatMap(action -> action.assessments().stream())
            .anyMatch(partition -> !round.covers(partition));
  }

  /**
   * A replica that only unclean.leader.election.enable lets lead may be days behind. Its broker can
   * start last, unless another partition needs it.
   */
  private List<Action> toUnblock() {
    Set<Integer> needed = new HashSet<>();
    round.leaders().forEach(each -> needed.add(each.nodeId()));
    election.assessments().stream()
        .filter(partition -> !round.covers(partition))
        .flatMap(partition -> SafeElection.of(List.of(partition)).leaders().stream())
        .forEach(each -> needed.add(each.nodeId()));
    return copies(needed);
  }

  /** For the case that the plan of a broker which the election starts waits for these brokers. */
  List<Action> asAlternative() {
    Set<Integer> waiting = new HashSet<>();
    for (Target target : election.targets()) {
      target.findings().stream()
          .flatMap(finding -> target.assessment().replica(finding.replica()).stream())
          .forEach(replica -> waiting.add(replica.broker().nodeId()));
    }
    return round.toStart().isEmpty() ? List.of() : copies(waiting);
  }

  /** For a short replica whose files no backup has. */
  static List<Action> insteadOfRestoring(Action restore) {
    ClusterAction type = ClusterAction.COPY_LOG_TAILS;
    Integer node = restore.broker().nodeId();
    List<Target> targets =
        restore.targets().stream()
            .filter(target -> node != null && tailFor(node, target.assessment()).isPresent())
            .map(target -> target.as(restore.type(), type))
            .toList();
    return targets.isEmpty()
        ? List.of()
        : List.of(new Action(type, type.phase(), restore.broker(), targets));
  }

  /** Where any member of the ISR can win, no order of starts helps, and the logs are made equal. */
  static boolean replaceElectionIn(Assessment partition) {
    return partition.placement().forecast().filter(ElectionForecast::isBeforeFencing).stream()
        .flatMap(forecast -> forecast.shortLeaders(false).stream())
        .anyMatch(node -> tailFor(node, partition).isPresent());
  }

  /** Whether an election has the copies as its alternative. */
  public static boolean canReplace(Action election) {
    return !new TailCopies(election).asAlternative().isEmpty();
  }

  /**
   * @param startingEarly the node ids for which unclean.leader.election.enable counts
   */
  private List<Action> copies(Set<Integer> startingEarly) {
    ClusterAction type = ClusterAction.COPY_LOG_TAILS;
    Map<Integer, Map<String, Target>> byNode = new TreeMap<>();
    for (Target target : election.targets()) {
      ElectionForecast forecast = target.assessment().placement().forecast().orElseThrow();
      for (int node : forecast.logs().keySet()) {
        if (forecast.shortLeaders(startingEarly.contains(node)).contains(node)
            && tailFor(node, target.assessment()).isPresent()) {
          byNode
              .computeIfAbsent(node, any -> new LinkedHashMap<>())
              .putIfAbsent(target.partition(), target.as(election.type(), type));
        }
      }
    }
    return byNode.entrySet().stream()
        .map(each ->
            new Action(
                type,
                type.phase(),
                SafeElection.broker(each.getKey(), election.assessments()),
                List.copyOf(each.getValue().values())))
        .toList();
  }

  /** Only a broker that is known to run is stopped. Any other that runs refutes the forecast. */
  public static boolean stopsRecipient(Action copy) {
    return copy.assessments().stream()
        .flatMap(partition -> partition.placement().forecast().stream())
        .allMatch(next ->
            !next.isAfterCrash() && next.state().running().contains(copy.broker().nodeId()));
  }

  /** From a replica without a known loss, if there is one. */
  public static Optional<MissingTail> tailFor(int node, Assessment partition) {
    List<Integer> wrong = partition.lacking().stream().map(each -> each.broker().nodeId()).toList();
    return partition.placement().forecast().stream()
        .flatMap(forecast -> forecast.tails().stream())
        .filter(tail -> tail.recipient() == node)
        .filter(tail -> isIntact(node, partition) && isIntact(tail.source(), partition))
        .min(Comparator.comparing(tail -> wrong.contains(tail.source())));
  }

  private static boolean isIntact(Integer node, Assessment partition) {
    return partition.allFindings().stream()
        .filter(finding ->
            partition
                .replica(finding.replica())
                .map(each -> node.equals(each.broker().nodeId()))
                .orElse(true))
        .noneMatch(finding ->
            finding.kind() == FindingKind.DAMAGED_BATCH
                || finding.kind() == FindingKind.MISSING_SEGMENT
                || finding.detail().divergence().survivesTruncation()
                || finding.detail().divergence().is(DivergenceFacts.Type.OTHER_PARTITIONS_LOG)
                || (finding.detail().hazard() != null
                    && finding.detail().hazard().cause() == Hazard.Cause.OTHER_PARTITIONS_LOG));
  }
}
