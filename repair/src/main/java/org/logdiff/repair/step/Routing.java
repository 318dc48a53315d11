package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.gate.Passage;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * The route of each partition: which replicas the answers keep, and which they rebuild. A partition
 * keeps its first route, because the saved file no longer shows what the replicas have.
 */
record Routing(
    Run run, Look look, Gatekeeper gate, Leadership leadership, Postponement postponement) {
  /** Notes that the answer some has given the leadership back. */
  static final String RETURNED = "returned";

  private static final String DECIDED = "decided";

  /** Notes the routes of the last change, and moves the leadership to their sources. */
  void take() throws IOException {
    gate.approve();
    Passage passage = gate.passage().orElseThrow();
    if (!passage.written().isEmpty()) {
      // The ACL Write is checked only now, because a rebuild does without it.
      run.writer(gate.journal()).checkMayWrite(Lists.topics(passage.written()));
    }
    List<Notes.Line> rows = new ArrayList<>();
    for (TopicPartition each :
        Lists.except(passage.routes().keySet(), run.notes().notedPartitions(Gatekeeper.ROUTE))) {
      Passage.Way way = passage.routes().get(each);
      rows.add(
          row(
              each,
              way.route().sources(),
              way.route().rebuilt(),
              way.isAsProven() ? "proven" : DECIDED));
    }
    run.notes().note(Gatekeeper.ROUTE, rows);
    Map<TopicPartition, Step.Move> moves = new LinkedHashMap<>();
    decided()
        .forEach((partition, route) -> {
          if (!route.rebuilt().isEmpty() && !postponement.postponed().contains(partition)) {
            moves.put(
                partition,
                new Step.Move(
                    List.copyOf(route.sources()),
                    List.copyOf(route.rebuilt()),
                    List.of(),
                    List.of(),
                    false));
          }
        });
    if (!moves.isEmpty() && !run.notes().isDone(Verification.COMPARED)) {
      run.picture.look();
      look.at(leadership.ordersFor(moves).keySet());
      leadership.leadFrom(moves);
    }
  }

  /** For the answer none. */
  void rebuildHolders(Map<TopicPartition, RepairPlan.Sample> samples) throws IOException {
    run.notes()
        .note(
            Gatekeeper.ROUTE,
            samples.entrySet().stream()
                .map(each ->
                    row(
                        each.getKey(),
                        each.getValue().sources(),
                        each.getValue().holders(),
                        DECIDED))
                .toList());
  }

  private static Notes.Line row(
      TopicPartition partition,
      Collection<Integer> sources,
      Collection<Integer> rebuilt,
      String basis) {
    return Notes.Line.of(
        partition, Lists.ids(new TreeSet<>(sources)), Lists.ids(new TreeSet<>(rebuilt)), basis);
  }

  /** The routes that answers have chosen, unlike those that the plan has proven. */
  Map<TopicPartition, Route> decided() {
    Map<TopicPartition, Route> routes = new LinkedHashMap<>();
    for (Notes.Line line : run.notes().noted(Gatekeeper.ROUTE)) {
      if (line.field(4).equals(DECIDED)) {
        routes.put(
            line.partition(),
            new Route(new TreeSet<>(line.ids(2)), new TreeSet<>(line.ids(3)), false, false));
      }
    }
    return routes;
  }

  /**
   * The rebuilds of a broker that the answers allow, with their sources.
   *
   * @param isStopped whether the broker is rebuilt on its disk, which the answers do not call off
   */
  Map<TopicPartition, Step.Copying> follow(
      int broker, Map<TopicPartition, Step.Copying> planned, boolean isStopped) throws IOException {
    if (run.acts() && gate.passage().isPresent()) {
      List<TopicPartition> unchecked =
          Lists.except(
              Lists.those(gate.gated(), planned::containsKey),
              gate.passage().get().routes().keySet());
      if (!unchecked.isEmpty()) {
        throw new Stop(
            "the rebuild of " + Lists.names(unchecked) + " has not passed the check of its keys.");
      }
    }
    run.notes().markDone(SavedValues.REBUILDING);
    Map<TopicPartition, Route> routes = decided();
    Map<TopicPartition, Step.Copying> allowed = new LinkedHashMap<>();
    planned.forEach((partition, copying) -> {
      Route route = routes.get(partition);
      if (route == null) {
        allowed.put(partition, copying);
      } else if (isStopped || route.rebuilt().contains(broker)) {
        allowed.put(partition, new Step.Copying(List.copyOf(route.sources()), copying.assigned()));
      }
    });

    return allowed;
  }

  /** Each run moves the leadership again, but not where an answer has chosen the route. */
  Map<TopicPartition, Step.Move> withoutChosenLeaders(Map<TopicPartition, Step.Move> planned) {
    Set<TopicPartition> chosen = new LinkedHashSet<>(run.notes().notedPartitions(RETURNED));
    chosen.addAll(decided().keySet());

    Map<TopicPartition, Step.Move> rest = new LinkedHashMap<>(planned);
    rest.keySet().removeAll(chosen);
    return rest;
  }
}
