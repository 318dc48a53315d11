package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.run.Waits;

/**
 * Rebuilds the replicas of a running broker: it takes the broker out of the lists, and {@link
 * Readmission} adds it again. If a spare takes the broker's place, Kafka drops the broker only when
 * the spare is in the ISR. Otherwise a partition has a replica fewer meanwhile. A batch begins only
 * when the one before is in the ISR.
 */
record Reassignments(
    Run run,
    Routing routing,
    RebuildGate gate,
    SavedValues values,
    Pause pause,
    Throttle throttle,
    Leadership leadership,
    Readmission readmission,
    UncleanElections elections,
    Obstacles obstacles,
    RebuildChecks checks) {

  /**
   * @param step the number under which each rebuilt replica is noted
   */
  void rebuild(String step, int broker, Map<TopicPartition, Step.Copying> planned)
      throws IOException {
    Map<TopicPartition, Step.Copying> unbuilt = routing.follow(broker, planned, false);

    Map<TopicPartition, Set<Integer>> rebuilt = run.notes().rebuilt();
    unbuilt.keySet().removeIf(each -> rebuilt.getOrDefault(each, Set.of()).contains(broker));
    run.picture.lookUntil(() -> unbuilt.keySet().stream().allMatch(each -> has(broker, each)));
    unbuilt.keySet().forEach(each -> checkHas(broker, each));
    Map<TopicPartition, Step.Copying> needed = gate.pass(RebuildGate.Way.REASSIGN, broker, unbuilt);
    List<Spares.Batch> batches = new Spares(run, broker).batches(needed.keySet());
    for (int i = 0; i < batches.size(); i++) {
      if (batches.size() > 1) {
        run.operator.say("Batch %s of %s:".formatted(i + 1, batches.size()));
      }
      rebuildBatch(step, broker, batches.get(i).partitions(), needed, batches.get(i).spares());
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
      Map<TopicPartition, Step.Copying> planned,
      Map<TopicPartition, Integer> spares)
      throws IOException {
    values.checkUnchanged();
    leadFromSources(broker, batch, planned);
    gate.release(broker, batch.stream().collect(Collectors.toMap(each -> each, planned::get)));
    pause.check();
    awaitRoom(broker, spares);
    run.picture.lookUntil(() ->
        batch.stream()
            .allMatch(each ->
                !run.picture.of(each).isBeingReassigned()
                    && planned.get(each).sources().contains(run.picture.of(each).leader())));
    List<Readmission.Entry> entries = new ArrayList<>();
    Map<TopicPartition, Step.Copying> rebuilds = new LinkedHashMap<>();
    for (TopicPartition partition : batch) {
      rebuilds.put(partition, planned.get(partition));
      Optional<Integer> spare = Optional.ofNullable(spares.get(partition));
      checkMayTakeOut(broker, partition, planned.get(partition), spare.isPresent());
      entries.add(
          new Readmission.Entry(
              partition,
              run.picture.topics().get(partition.topic()).id(),
              broker,
              spare,
              planned.get(partition).sources(),
              run.picture.of(partition).replicas(),
              Notes.Line.of(run.notes().planId(), step, partition, broker)));
    }
    // Taken out and in while it is down, a broker starts on its old directory.
    checks.directoriesOf(broker);
    obstacles.check(broker, rebuilds, spares);
    announce(broker, entries, spares);
    if (run.acts()) {
      drop(broker, entries);
    } else {
      elections.switchOff(batch);
      run.operator.say(
          "Once broker " + broker + " has deleted its directories, it would be added again.");
      run.notes().addRows(entries.stream().map(Readmission.Entry::doneRow).toList());
    }
  }

  /**
   * The stop of a broker for an earlier step hands its partitions to other replicas, perhaps to the
   * one that is to be rebuilt. The gate has passed the change of what consumers get.
   */
  private void leadFromSources(
      int broker, List<TopicPartition> batch, Map<TopicPartition, Step.Copying> planned)
      throws IOException {
    if (!run.acts()) {
      return;
    }
    gate.look().at(batch);
    Map<TopicPartition, Step.Move> moves = new LinkedHashMap<>();
    for (TopicPartition partition : batch) {
      PartitionState now = run.picture.of(partition);
      List<Integer> sources = planned.get(partition).sources();
      if (now.hasLeader()
          && !sources.contains(now.leader())
          && !now.isBeingReassigned()
          && sources.stream().anyMatch(now.isr()::contains)
          && gate.look().of(partition).sight().brokers().contains(now.leader())) {
        moves.put(partition, new Step.Move(sources, List.of(broker), List.of(), List.of(), false));
      }
    }
    leadership.leadFrom(moves);
  }

  /** A broker frees the space of the batch before only after log.segment.delete.delay.ms. */
  private void awaitRoom(int broker, Map<TopicPartition, Integer> spares) throws IOException {
    Waits.Condition haveRoom = () -> new Spares(run, broker).haveRoomFor(spares);
    if (!spares.isEmpty() && run.acts() && !haveRoom.isReached()) {
      run.waits.until(
          "there is room for the copies on broker " + Lists.ids(new TreeSet<>(spares.values())),
          haveRoom);
    }
  }

  private void announce(
      int broker, List<Readmission.Entry> entries, Map<TopicPartition, Integer> spares) {
    Spares brokers = new Spares(run, broker);
    for (Readmission.Entry entry : entries) {
      run.operator.say(
          "  %s: replicas for a %s %s, and then broker %s copies the log of broker %s (%s)"
              .formatted(
                  entry.partition(),
                  entry.spare().isPresent() ? "while" : "moment",
                  Lists.ids(entry.withoutBroker()),
                  broker,
                  run.picture.of(entry.partition()).leader(),
                  Figures.bytes(brokers.bytesOf(entry.partition()))));
    }
    if (spares.isEmpty()) {
      brokers.whyNone(entries.getFirst().partition()).forEach(run.operator::say);
      run.operator.say(
          "Until broker %s has caught up, these partitions have one replica fewer, and a further failure can stop their writes."
              .formatted(broker));
    } else {
      brokers.inWords(spares).forEach(run.operator::say);
      run.operator.say(
          "Each log is copied twice, so that no partition is ever short of a replica. --through chooses other brokers, or none.");
    }
  }

  private void checkMayTakeOut(
      int broker, TopicPartition partition, Step.Copying planned, boolean hasSpare) {
    run.picture.checkNotReassigned(partition);
    checks.checkSourceLeads(partition, planned.sources());
    checkHas(broker, partition);
    if (!hasSpare) {
      checks.checkIsrWithout(broker, partition);
    }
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

  private void drop(int broker, List<Readmission.Entry> entries) throws IOException {
    List<TopicPartition> batch = Readmission.Entry.partitionsOf(entries);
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
    for (Map.Entry<Integer, List<TopicPartition>> spare :
        Readmission.Entry.bySpare(entries).entrySet()) {
      throttle.limitReplicas(spare.getKey(), spare.getValue());
      throttle.limitBroker(spare.getKey());
    }
    elections.noteHighWatermarks(batch);
    run.picture.look();
    elections.switchOff(batch);
    // The throttle and the questions take a while, in which leaders and ISRs must not have changed.
    BooleanSupplier isUnchanged =
        () -> checked.equals(batch.stream().map(run.picture::of).toList());
    run.picture.lookUntil(isUnchanged);
    if (!isUnchanged.getAsBoolean()) {
      throw new Stop(
          "the leader or the ISR of " + Lists.names(batch) + " has just changed. Run this again.");
    }
    readmission.note(entries);
    Map<TopicPartition, List<Integer>> lists = new LinkedHashMap<>();
    entries.forEach(each -> lists.put(each.partition(), each.withoutBroker()));
    leadership.reassign(lists, Leadership.Purpose.REPAIR);
    if (entries.getFirst().spare().isEmpty()) {
      run.waits.until("broker " + broker + " is no replica", () -> leadership.areAssigned(lists));
    } else {
      run.picture.look();
    }
    readmission.finish();
    Map<TopicPartition, Set<Integer>> rebuilt = run.notes().rebuilt();
    if (!batch.stream().allMatch(each -> rebuilt.getOrDefault(each, Set.of()).contains(broker))) {
      throw new Stop(
          "broker %s has not left all replica lists, so it is not rebuilt yet. Either somebody has cancelled the reassignment, or a replica is out of the ISR. Run this again."
              .formatted(broker));
    }
  }
}
