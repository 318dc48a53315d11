package org.logdiff.repair.step;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.plan.words.CheckpointEntries;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Logdiff;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * The steps that end with the start of a broker, which the operator does and the program checks.
 */
record Starts(
    Run run,
    Routing routing,
    RebuildGate gate,
    Backups backups,
    Pause pause,
    Throttle throttle,
    UncleanElections elections,
    RebuildChecks checks) {

  private static final String MOVED = " moved";
  private static final String CHECKED = " checked";

  /** Whether a rebuild has begun on the broker's disk, and must go on there. */
  boolean hasBegunOnDisk(Step step) {
    return run.notes().isDone(step.number() + MOVED);
  }

  void rebuildOnDisk(Step step) throws IOException {
    int broker = step.broker();
    Map<TopicPartition, Step.Copying> rebuilds = routing.follow(broker, step.rebuilds(), true);
    String spared = step.number() + "-spared";
    if (!hasBegunOnDisk(step)) {
      Map<TopicPartition, Step.Copying> needed = gate.pass(RebuildGate.Way.MOVE, broker, rebuilds);
      if (needed.isEmpty()) {
        return;
      }
      gate.release(broker, needed);
      haveDirectoriesMoved(broker, needed);
      run.notes().notePartitions(spared, Lists.except(rebuilds.keySet(), needed.keySet()));
      run.notes().markDone(step.number() + MOVED);
    }
    run.notes().notedPartitions(spared).forEach(rebuilds::remove);
    if (!run.notes().isDone(step.number() + CHECKED)) {
      checkStart(broker);
      if (run.acts()) {
        run.rememberRepair();
        throttle.limitReplicas(broker, List.copyOf(rebuilds.keySet()));
        checkCannotLead(broker, rebuilds);
        pause.check();
        elections.noteHighWatermarks(rebuilds.keySet());
      }
      run.notes().markDone(step.number() + CHECKED);
    }
    elections.switchOff(rebuilds.keySet());
    awaitStart(broker, List.copyOf(rebuilds.keySet()), rebuilds);
    run.notes()
        .note(
            step.number(),
            rebuilds.keySet().stream().map(each -> Notes.Line.of(each, broker)).toList());
  }

  private void haveDirectoriesMoved(int broker, Map<TopicPartition, Step.Copying> rebuilds)
      throws IOException {
    run.picture.look();
    pause.check();
    for (TopicPartition partition : rebuilds.keySet()) {
      if (run.picture.of(partition).isr().contains(broker)) {
        checks.checkIsrWithout(broker, partition);
      }
    }
    run.operator.confirm("Is broker " + broker + " stopped? If it runs, stop it now.");
    checkCannotLead(broker, rebuilds);
    List<String> names = rebuilds.keySet().stream().map(Object::toString).toList();
    run.operator.say(
        "On the host of broker %s, move these directories out of its log dirs, and keep them. Do not start the broker yet."
            .formatted(broker));
    names.forEach(name -> run.operator.say("  " + name));
    run.operator.say(
        "Also run this there, with BROKER_LOG_DIR set to each log dir. Otherwise the cleaner can bring deleted keys back.");
    run.operator.say(
        "  "
            + CheckpointEntries.resetCleaner(List.of("NAMES"))
                .text()
                .replace("NAMES", String.join(" ", names)));
    run.operator.confirm("Are they moved, and has that command succeeded?");
    Optional<String> logDirs = run.variables.logDirsOf(broker);
    if (run.acts() && logDirs.isPresent()) {
      run.waits.until(
          "the directories have left " + logDirs.get() + ", and its cleaner-offset-checkpoint",
          () -> areMoved(logDirs.get(), rebuilds.keySet()));
    }
  }

  private static boolean areMoved(String logDirs, Set<TopicPartition> partitions)
      throws IOException {
    for (String logDir : logDirs.split(",", -1)) {
      Path checkpoint = Path.of(logDir, "cleaner-offset-checkpoint");
      List<String> entries =
          Files.exists(checkpoint) ? Files.readAllLines(checkpoint, ISO_8859_1) : List.of();
      for (TopicPartition each : partitions) {
        if (Files.exists(Path.of(logDir, each.toString()))
            || entries.stream()
                .anyMatch(entry -> entry.startsWith(each.topic() + " " + each.partition() + " "))) {
          return false;
        }
      }
    }
    return true;
  }

  /** A broker that is in the ISR or the ELR can be elected with its empty log (KIP-966). */
  private void checkCannotLead(int broker, Map<TopicPartition, Step.Copying> rebuilds) {
    Predicate<TopicPartition> canLead =
        each ->
            run.picture.of(each).isr().contains(broker)
                || run.picture.of(each).electable().contains(broker);
    run.picture.lookUntil(() -> rebuilds.keySet().stream().noneMatch(canLead));
    rebuilds.forEach((partition, copying) -> {
      checks.checkSourceLeads(partition, copying.sources());
      if (canLead.test(partition)) {
        throw new Stop(
            "broker %s is in the ISR or the ELR of %s. It must not start without that directory. Run this again when it is in neither."
                .formatted(broker, partition));
      }
    });
  }

  void catchUp(Step step) throws IOException {
    pause.check();
    awaitStart(step.broker(), step.partitions(), Map.of());
  }

  void startBroker(Step step) throws IOException {
    run.operator.show(step.text());
    if (!run.notes().isDone(step.number() + CHECKED)) {
      backups.checkCopiesSaved();
      checkStart(step.broker());
      pause.check();
      run.notes().markDone(step.number() + CHECKED);
    }
    awaitStart(step.broker(), step.partitions(), Map.of());
  }

  void startByHand(Step step) throws IOException {
    run.operator.show(step.text());
    checkStart(step.broker());
    run.operator.confirm("Start broker " + step.broker() + " now. Has it started and caught up?");
  }

  /** Simulates the start of a stopped broker, if its files can be seen from here. */
  private void checkStart(int broker) throws IOException {
    Optional<String> logDirs = run.variables.logDirsOf(broker);
    Logdiff logdiff = new Logdiff(run);
    if (logDirs.isEmpty()) {
      run.operator.confirm(
          "The script cannot check the start of broker %1$s, which takes that broker's log dirs in BROKER_LOG_DIR_%1$s. On the broker's host, run: logdiff start LOG_DIR --bootstrap-server HOST:PORT. Does it report no loss but those that the plan names?"
              .formatted(broker));
    } else if (!run.acts()) {
      run.operator.say("It would run logdiff start on " + logDirs.get() + ".");
    } else if (logdiff.show(logdiff.onCluster(List.of("start", logDirs.get()))) != 0) {
      run.operator.confirm(
          "logdiff start does not call the start of broker "
              + broker
              + " safe. Do you accept all that it reports?");
    }
  }

  /**
   * @param rebuilds those of the partitions whose leader must be a source while the broker copies
   */
  private void awaitStart(
      int broker, List<TopicPartition> partitions, Map<TopicPartition, Step.Copying> rebuilds)
      throws IOException {
    if (!run.acts()) {
      run.operator.say(
          "It would tell you to start broker "
              + broker
              + ", and wait until that broker is in the ISR.");
      return;
    }
    run.operator.say("Start broker " + broker + " now, unless it is running.");
    if (!run.state().throttle.isEmpty() && throttle.isWanted()) {
      run.waits.until(
          "broker " + broker + " is running", () -> run.cluster().logDirs(broker).isPresent());
      throttle.limitBroker(broker);
    }
    run.waits.until(
        "broker " + broker + " is in the ISR",
        () -> isInSync(broker, partitions, rebuilds),
        () -> checks.progress(broker, partitions));
    throttle.removeIfPossible();
    for (String topic : Lists.topics(rebuilds.keySet())) {
      elections.restore(topic);
    }
  }

  private boolean isInSync(
      int broker, List<TopicPartition> partitions, Map<TopicPartition, Step.Copying> rebuilds)
      throws IOException {
    run.picture.look();
    rebuilds.forEach(
        (partition, planned) -> elections.checkCopy(partition, broker, planned.sources()));
    elections.renew(rebuilds.keySet());
    pause.renew();
    List<TopicPartition> copying =
        Lists.those(
            partitions,
            each ->
                run.picture.of(each).isBeingReassigned()
                    || !run.picture.of(each).isr().contains(broker));
    for (TopicPartition partition : Lists.those(copying, rebuilds::containsKey)) {
      if (run.picture.of(partition).hasLeader()) {
        checks.checkSourceLeads(partition, rebuilds.get(partition).sources());
      }
    }
    return copying.isEmpty();
  }
}
