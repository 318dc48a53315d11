package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.compare.script.Task;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.State;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.KeyWriter;

/** Ends the pause, the throttle and the moves of leaders, whichever round has begun them. */
record Undoing(
    Run run,
    Verification verification,
    Pause pause,
    Strimzi strimzi,
    Throttle throttle,
    UncleanElections elections,
    Leadership leadership,
    Postponement postponement,
    UnnotedChanges unnoted) {

  void resumeCompaction(Step step) throws IOException {
    verification.check();
    verification.checkOtherPartitions(
        Lists.those(step.topics(), topic -> pause.isPaused(topic) && !pause.isNoted(topic)));
    pause.end(step.topics(), step.lagsBeforePause());
  }

  /**
   * @param unmarked the partitions in which a marker by hand has not ended its transaction
   */
  void resumeAfterMarker(Step step, List<TopicPartition> unmarked) throws IOException {
    if (!unmarked.isEmpty()) {
      throw new Stop(
          "compaction stays paused until the marker is written in " + Lists.names(unmarked) + ".");
    }
    run.operator.confirm(
        "Are all replicas in the ISR, and does the application's team confirm that consumers get the right records?");
    if (step.task() == Task.RESUME_AFTER_MARKER_AND_COMPARISON) {
      resumeCompaction(step);
    } else {
      pause.end(step.topics(), step.lagsBeforePause());
      verification.markCompared(); // or a later run would pause the topics again
    }
  }

  /** It covers the partitions of earlier rounds too. */
  void restorePreferredLeaders() throws IOException {
    verification.check();
    Map<TopicPartition, List<Integer>> earlier = run.state().order.listsOf(visibleTopics());
    earlier.keySet().removeIf(each -> !postponement.isFinished(each));
    if (run.acts() || run.picture.areAllInSync(earlier.keySet())) {
      leadership.restore(earlier, Leadership.Purpose.REPAIR);
    } else {
      run.operator.say(
          "It would give the replicas their earlier order, and elect the preferred leaders.");
    }
  }

  /** The operator would revert whatever is still changed, so the rest is undone first. */
  void resumeReconciliation(Step step) throws IOException {
    verification.check();
    if (run.acts()) {
      if (strimzi.hasAnnotationsByHand()) {
        run.operator.show(step.text());
      }
      undo(Lists.those(visibleTopics(), postponement::isFinished));
    }
  }

  /** The steps of this plan undo its own changes. Those of earlier rounds are undone here. */
  void finishRounds() throws IOException {
    if (!postponement.postponed().isEmpty()) {
      return;
    }
    if (!postponement.waiting().isEmpty()) {
      postponement.waiting().clear();
      verification.forget();
    }
    if (run.state().hasChangesIn(visibleTopics())) {
      run.operator.say("");
      run.operator.say(
          run.acts()
              ? "Undoing the changes of earlier rounds."
              : "It would end by undoing what earlier runs have paused or moved.");
      verification.check();
    }
    if (run.acts()) {
      undo(visibleTopics());
    }
  }

  /** For --restore. It goes by the notes, and by what the cluster shows of this plan. */
  void giveUp(Attempts.Action finishRebuild) throws IOException {
    Attempts attempts = new Attempts();
    attempts.make(finishRebuild);
    if (run.state().rebuild.isEmpty()) {
      attempts.make(this::addUnnotedReplicas);
    }
    attempts.make(() -> undoAll(attempts));
    attempts.check();
  }

  private void addUnnotedReplicas() throws IOException {
    List<String> missing = unnoted.missingInWords();
    missing.forEach(run.operator::say);
    if (!missing.isEmpty() && !unnoted.addMissingReplicas()) {
      run.operator.say("The missing replicas are not added without the answer yes.");
    }
  }

  /** A topic whose rebuild is not finished keeps what protects the copy. */
  private void undoAll(Attempts attempts) throws IOException {
    List<String> copying = run.state().rebuild.topics();
    List<String> topics = Lists.except(visibleTopics(), copying);
    if (topics.isEmpty() && !copying.isEmpty()) {
      return;
    }
    unnoted.uncleanElectionsInWords().forEach(run.operator::say);
    List<String> found = unnoted.settingsInWords();
    List<String> left = unnoted.beyondUndoing();
    List<String> paused = Lists.except(unnoted.pausedTopics(), copying);
    Map<TopicPartition, List<Integer>> orders = unnoted.earlierOrders();
    orders.keySet().removeIf(each -> copying.contains(each.topic()));
    left.forEach(run.operator::leaveOut);
    if (!found.isEmpty()) {
      run.operator.say("The cluster shows these changes, which no script has noted here:");
      found.forEach(line -> run.operator.say("  " + line));
      unnoted.checkNotReassigned();
    }
    if (!found.isEmpty() || run.state().hasChangesIn(topics)) {
      leftChanges().forEach(run.operator::say);
      run.operator.confirm(
          "Unless the replicas are repaired, a wrong one can lead again, and compaction can remove what it still lacks. Undo these changes now?");
    }
    attempts.make(() -> leadership.restore(orders, Leadership.Purpose.UNDO));
    attempts.make(() -> undo(topics));
    attempts.make(() -> pause.end(paused, unnoted.lagsBeforePause()));
    if (attempts.haveSucceeded()) {
      run.operator.say(
          left.isEmpty()
              ? "The changes that the scripts have noted, or that the cluster shows of this plan, are undone."
              : "Not everything is undone: see to what is left out above.");
    }
  }

  /**
   * Undoes what any round has changed in these topics. Each change is undone by itself, and one
   * that fails stays noted, and stops the run afterwards.
   */
  void undo(Collection<String> all) throws IOException {
    State state = run.state();
    List<String> topics = Lists.except(all, state.rebuild.topics());
    Attempts attempts = new Attempts();
    pause.relyOn(List.of());
    if (state.rebuild.isEmpty()) {
      throttle.remove(attempts);
    }
    for (String topic : Lists.those(state.unclean.topics(), topics::contains)) {
      attempts.make(() -> elections.restore(topic));
    }
    attempts.make(() -> leadership.restore(state.order.listsOf(topics), Leadership.Purpose.UNDO));
    for (String topic : Lists.those(state.paused.topics(), topics::contains)) {
      attempts.make(() -> pause.end(List.of(topic), Map.of()));
    }
    strimzi.resume(topics, attempts);
    attempts.make(() -> verification.checkReplication(topics));
    attempts.check();
    for (Notes each :
        List.of(
            state.highWatermarks,
            state.replicas,
            state.repairing,
            state.unproven,
            state.folders,
            state.topics)) {
      each.forgetTopics(topics);
    }
  }

  private Set<String> visibleTopics() {
    return run.picture.topics().keySet();
  }

  /** However a run ends, it says what is still changed. */
  List<String> leftChanges() throws IOException {
    State state = run.state();
    List<String> lines = new ArrayList<>();
    for (Path journal : state.allJournals()) {
      interruptedWrite(journal).ifPresent(lines::add);
    }
    if (!state.rebuild.isEmpty()) {
      lines.add(
          "A rebuild is not finished: %s can have %s. Run this script again, with the address of a running broker."
              .formatted(
                  Lists.names(state.rebuild.partitions()),
                  state.spares.isEmpty() ? "a replica too few" : "a replica on another broker"));
    }
    run.picture.failingWrites().ifPresent(lines::add);
    int before = lines.size();
    if (!state.unproven.isEmpty()) {
      lines.add(
          "The repair of %s is not proven yet. Keep its backup."
              .formatted(Lists.names(state.unproven.partitions().stream().distinct().toList())));
    }
    if (!state.throttle.isEmpty()) {
      lines.add("The replication throttle is still set.");
    }
    if (!state.unclean.isEmpty()) {
      lines.add(
          "Unclean leader elections are still switched off: "
              + String.join(", ", state.unclean.topics())
              + ".");
    }
    if (!state.paused.isEmpty()) {
      lines.add(
          "Compaction is still paused, and the logs grow: "
              + String.join(", ", state.paused.topics())
              + ".");
    }
    if (!state.order.isEmpty()) {
      lines.add(
          "The preferred leaders are still moved: " + Lists.names(state.order.partitions()) + ".");
    }
    if (!state.resources.isEmpty()) {
      lines.add(
          "Strimzi's reconciliation is still paused: "
              + String.join(", ", state.resources.topics())
              + ".");
    }
    if (lines.size() > before) {
      lines.add(
          "This script or that of a later comparison undoes these changes once the replicas are consistent; with --restore it does so at once. The earlier state is in %s: on another host, give a copy as STATE_DIR."
              .formatted(state.directory));
    }
    return lines;
  }

  static Optional<String> interruptedWrite(Path journal) throws IOException {
    return KeyWriter.hasOpenBatch(journal)
        ? Optional.of(
            "A write is not finished, and may hide a producer's newer record. Run this script again soon, and keep %s until then."
                .formatted(journal))
        : Optional.empty();
  }
}
