package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * Rebuilds the replicas of a running broker: it takes the broker out of the lists, and {@link
 * Readmission} adds it again. A partition has a replica fewer meanwhile, so a batch begins only
 * when the one before is in the ISR.
 */
record Reassignments(
    Run run,
    Routing routing,
    RebuildGate gate,
    Backups backups,
    SavedValues values,
    Pause pause,
    Throttle throttle,
    Leadership leadership,
    Readmission readmission,
    RebuildChecks checks) {

  /**
   * @param step the number under which each rebuilt replica is noted
   */
  void rebuild(String step, int broker, Map<TopicPartition, Step.Copying> planned)
      throws IOException {
    Map<TopicPartition, Step.Copying> unbuilt = routing.follow(broker, planned, false);
    backups.checkCopiesSaved();
    Map<TopicPartition, Set<Integer>> rebuilt = run.notes().rebuilt();
    if (unbuilt.keySet().removeIf(each -> rebuilt.getOrDefault(each, Set.of()).contains(broker))
        && unbuilt.isEmpty()) {
      run.operator.say("The replicas of broker " + broker + " are rebuilt already.");
    }
    run.picture.lookUntil(() -> unbuilt.keySet().stream().allMatch(each -> has(broker, each)));
    unbuilt.keySet().forEach(each -> checkHas(broker, each));
    Map<TopicPartition, Step.Copying> needed = gate.pass(RebuildGate.Way.REASSIGN, broker, unbuilt);
    List<List<TopicPartition>> batches =
        needed.keySet().stream()
            .gather(Gatherers.windowFixed(run.variables.batchPartitions()))
            .toList();
    for (int i = 0; i < batches.size(); i++) {
      if (batches.size() > 1) {
        run.operator.say("Batch %s of %s:".formatted(i + 1, batches.size()));
      }
      rebuildBatch(step, broker, batches.get(i), needed);
    }
  }

  /** The rebuilds that the routes need beyond those of the plan. */
  void rebuildAsDecided(Step step) throws IOException {
    Map<TopicPartition, Route> routes = routing.decided();
    routes.keySet().retainAll(Set.copyOf(step.partitions()));
    Map<TopicPartition, Step.Copying> all = new LinkedHashMap<>();
    routes.forEach((partition, route) ->
        all.put(partition, new Step.Copying(List.copyOf(route.sources()), List.of())));
    for (int broker :
        routes.values().stream()
            .flatMap(route -> route.rebuilt().stream())
            .distinct()
            .sorted()
            .toList()) {
      rebuild(step.number(), broker, all);
    }
  }

  private void rebuildBatch(
      String step,
      int broker,
      List<TopicPartition> batch,
      Map<TopicPartition, Step.Copying> planned)
      throws IOException {
    values.checkUnchanged();
    gate.release(broker, batch.stream().collect(Collectors.toMap(each -> each, planned::get)));
    pause.check();
    run.picture.lookUntil(() ->
        batch.stream()
            .allMatch(each ->
                !run.picture.of(each).isBeingReassigned()
                    && planned.get(each).sources().contains(run.picture.of(each).leader())));
    List<Readmission.Entry> entries = new ArrayList<>();
    Map<TopicPartition, List<Integer>> fewer = new LinkedHashMap<>();
    for (TopicPartition partition : batch) {
      checkCanSpare(broker, partition, planned.get(partition));
      List<Integer> replicas = run.picture.of(partition).replicas();
      fewer.put(partition, Lists.except(replicas, List.of(broker)));
      entries.add(
          new Readmission.Entry(
              partition,
              run.picture.topics().get(partition.topic()).id(),
              broker,
              planned.get(partition).sources(),
              replicas,
              Notes.Line.of(run.notes().planId(), step, partition, broker)));
    }
    // Taken out and in while it is down, a broker starts on its old directory.
    checks.directoriesOf(broker);
    fewer.forEach((partition, replicas) ->
        run.operator.say(
            "  %s: replicas for a moment %s, and then broker %s copies the log of broker %s"
                .formatted(
                    partition, Lists.ids(replicas), broker, run.picture.of(partition).leader())));
    run.operator.say(
        "Until broker %s has caught up, these partitions have one replica fewer, and a further failure can stop their writes."
            .formatted(broker));
    if (run.acts()) {
      drop(broker, entries, fewer);
    } else {
      run.operator.say(
          "Once broker " + broker + " has deleted its directories, it would be added again.");
      run.notes().addRows(entries.stream().map(Readmission.Entry::doneRow).toList());
    }
  }

  /** Stops unless the partition can do without the broker for a while. */
  private void checkCanSpare(int broker, TopicPartition partition, Step.Copying planned) {
    run.picture.checkNotReassigned(partition);
    checks.checkSourceLeads(partition, planned.sources());
    checkHas(broker, partition);
    checks.checkIsrWithout(broker, partition);
  }

  private boolean has(int broker, TopicPartition partition) {
    return run.picture.of(partition).replicas().contains(broker);
  }

  private void checkHas(int broker, TopicPartition partition) {
    if (!has(broker, partition)) {
      throw new Stop(
          "broker %s has no replica of %s any more: its replicas are %s. Compare again for a new script."
              .formatted(broker, partition, Lists.ids(run.picture.of(partition).replicas())));
    }
  }

  private void drop(
      int broker, List<Readmission.Entry> entries, Map<TopicPartition, List<Integer>> fewer)
      throws IOException {
    List<TopicPartition> batch = entries.stream().map(Readmission.Entry::partition).toList();
    run.state()
        .replicas
        .remember(
            2,
            entries.stream()
                .map(each -> Notes.Line.of(each.partition(), Lists.ids(each.replicas())))
                .toList());
    run.rememberRepair();
    List<PartitionState> checked = batch.stream().map(run.picture::of).toList();
    throttle.limitReplicas(broker, batch);
    throttle.limitBroker(broker);
    // The throttle and the questions take a while, in which leaders and ISRs must not have changed.
    BooleanSupplier isUnchanged =
        () -> checked.equals(batch.stream().map(run.picture::of).toList());
    run.picture.lookUntil(isUnchanged);
    if (!isUnchanged.getAsBoolean()) {
      throw new Stop(
          "the leader or the ISR of " + Lists.names(batch) + " has just changed. Run this again.");
    }
    run.state().setDropped(false);
    run.state().rebuild.replace(entries.stream().map(Readmission.Entry::line).toList());
    leadership.reassign(fewer, Leadership.Purpose.REPAIR);
    run.waits.until("broker " + broker + " is no replica", () -> leadership.areAssigned(fewer));
    readmission.finish();
    if (!run.notes().rebuilt().getOrDefault(batch.getFirst(), Set.of()).contains(broker)) {
      throw new Stop(
          "broker %s has not left all replica lists, so it is not rebuilt yet. Run this again when all replicas are in the ISR."
              .formatted(broker));
    }
  }
}
