package org.logdiff.analysis.advice.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.Election;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.format.TopicPartition;

/**
 * The stops and starts after which the controller elects replicas that have all committed records.
 * A broker runs for all its partitions or for none, so some partitions may need another round.
 */
public final class SafeElection {
  private final List<Assessment> partitions;
  private final SortedMap<TopicPartition, Way> ways = new TreeMap<>();

  /**
   * @param excluded the brokers that must not run, because the controller would prefer them
   * @param isByHand whether the operator has to ask for an unclean election
   */
  private record Way(
      ElectionForecast forecast, int leader, List<Integer> excluded, boolean isByHand) {
    boolean fits(Way other) {
      return !excluded.contains(other.leader) && !other.excluded.contains(leader);
    }

    boolean runs(int node) {
      return forecast.state().running().contains(node);
    }
  }

  private SafeElection(List<Assessment> partitions) {
    this.partitions = partitions;
  }

  public static SafeElection of(List<Assessment> partitions) {
    SafeElection election = new SafeElection(partitions);
    partitions.forEach(election::add);
    return election;
  }

  private void add(Assessment partition) {
    List<Integer> wrong = partition.lacking().stream().map(each -> each.broker().nodeId()).toList();
    partition.placement().forecast().filter(forecast -> !forecast.isAfterCrash()).stream()
        .flatMap(forecast ->
            forecast.logs().keySet().stream().flatMap(node -> wayTo(node, forecast).stream()))
        .filter(way -> ways.values().stream().allMatch(way::fits))
        .min(
            Comparator.comparing(Way::isByHand)
                .thenComparing(way -> wrong.contains(way.leader))
                .thenComparing(way -> !way.runs(way.leader))
                .thenComparing(way -> way.excluded.size()))
        .ifPresent(way -> ways.put(partition.topicPartition().orElseThrow(), way));
  }

  /** Empty if the replica lacks records too. */
  private static Optional<Way> wayTo(int node, ElectionForecast forecast) {
    Election state = forecast.state();
    List<Integer> excluded = new ArrayList<>();
    while (!excluded.contains(node)) {
      Election stopped = state.afterStops(excluded);
      // Any other broker may run too, as a quorum of combined nodes needs.
      List<Integer> allowed =
          state.replicas().stream().filter(each -> !excluded.contains(each)).toList();
      Optional<Election> harmful =
          stopped.reachable(allowed, forecast::wasShutdownClean).stream()
              .flatMap(before ->
                  allowed.stream()
                      .map(other -> started(started(before, other, forecast), node, forecast)))
              .map(Election::afterUncleanElection)
              .filter(each -> !forecast.keepsCommittedRecords(each))
              .findFirst();
      if (harmful.isEmpty()) {
        Election started = started(stopped, node, forecast);
        return Optional.of(new Way(forecast, node, excluded, !started.hasLeader()))
            .filter(any -> started.afterUncleanElection().leader() == node);
      }
      excluded.add(harmful.get().leader());
    }
    return Optional.empty();
  }

  private static Election started(Election state, int node, ElectionForecast forecast) {
    return state.running().contains(node)
        ? state
        : state.afterStart(node, forecast.wasShutdownClean(node));
  }

  public List<Broker> leaders() {
    return brokers(way -> Stream.of(way.leader));
  }

  /** The brokers that must not run until the partitions have their leaders. */
  public List<Broker> excluded() {
    return brokers(way -> way.excluded.stream());
  }

  public List<Broker> toStop() {
    return brokers(way -> way.excluded.stream().filter(way::runs));
  }

  /** The excluded brokers that are taken for crashed. Even a fenced broker may be running again. */
  public List<Broker> perhapsRunning() {
    return brokers(way ->
        way.excluded.stream()
            .filter(node -> !way.runs(node) && !way.forecast.wasShutdownClean(node)));
  }

  public List<Broker> toStart() {
    return brokers(way -> Stream.of(way.leader).filter(node -> !way.runs(node)));
  }

  /** The replicas that were not given, and that an unclean election would pass over. */
  public List<Broker> unseen() {
    return brokers(way ->
        way.forecast.state().replicas().stream()
            .filter(node -> way.isByHand && !way.forecast.logs().containsKey(node)));
  }

  /** Whether the unseen replicas are all on brokers that were given, but lack those logs. */
  public boolean areUnseenLogsMissing() {
    List<Broker> given =
        partitions.stream()
            .flatMap(each -> each.facts().command().aboutToStart().stream())
            .distinct()
            .toList();
    return unseen().stream().allMatch(broker -> given.stream().anyMatch(broker::isSame));
  }

  /** The partitions that need an unclean election, with their replicas. */
  public Map<TopicPartition, List<Integer>> byHand() {
    Map<TopicPartition, List<Integer>> replicas = new TreeMap<>();
    ways.forEach((partition, way) -> {
      if (way.isByHand) {
        replicas.put(partition, way.forecast.state().replicas());
      }
    });
    return replicas;
  }

  /** Whether a partition gets its leader in this round. */
  public boolean covers(Assessment partition) {
    return partition.topicPartition().filter(ways::containsKey).isPresent();
  }

  List<Operation> operations() {
    return Stream.concat(
            Stream.of(
                    Operation.Type.STOP.of(Nodes.of(toStop())),
                    Operation.Type.SIMULATE_START.of(Nodes.of(toStart())),
                    Operation.Type.START.of(Nodes.of(toStart())))
                .filter(each -> !each.nodes().brokers().isEmpty()),
            Stream.of(Operation.Type.START_WHEN_SAFE.of(Nodes.STOPPED)))
        .toList();
  }

  private List<Broker> brokers(Function<Way, Stream<Integer>> role) {
    return ways.values().stream()
        .flatMap(role)
        .distinct()
        .sorted()
        .map(node -> broker(node, partitions))
        .toList();
  }

  /** Under the name that any of some partitions has for it. */
  public static Broker broker(Integer node, List<Assessment> partitions) {
    return partitions.stream()
        .flatMap(each -> each.replicas().stream())
        .map(AssessedReplica::broker)
        .filter(each -> node.equals(each.nodeId()))
        .findFirst()
        .orElse(new Broker("broker " + node, node));
  }
}
