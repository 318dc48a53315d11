package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** The parts that do a plan's work, and which of them does each task. */
final class Tasks {
  final Postponement postponement;
  final Readmission readmission;
  final KeyWrites writes;
  final UnnotedChanges unnoted;
  final Undoing undoing;
  final Look look;
  final Pause pause;
  final Verification verification;
  final Obstacles obstacles;

  private final Run run;

  private final Strimzi strimzi;
  private final Leadership leadership;
  private final Backups backups;
  private final SavedValues values;
  private final Routing routing;
  private final Questions questions;
  private final Reassignments reassignments;
  private final Starts starts;
  private final ByHand byHand;

  private final List<TopicPartition> unmarked = new ArrayList<>();

  Tasks(Run run) {
    this.run = run;
    postponement = new Postponement(run);
    strimzi = new Strimzi(run);
    Proof proof = new Proof(run);
    Fetches fetches = new Fetches(run);
    pause = new Pause(run, strimzi, proof);
    Throttle throttle = new Throttle(run);
    leadership = new Leadership(run, postponement);
    backups = new Backups(run, pause, fetches);
    look = new Look(run, backups, fetches, pause);
    Schemas schemas = new Schemas(run);
    values = new SavedValues(run, backups, look, pause, schemas);
    Gatekeeper gate = new Gatekeeper(run, values, fetches, schemas);
    routing = new Routing(run, look, gate, leadership, postponement);
    writes = new KeyWrites(run, values, look, proof, gate, pause);
    RebuildGate rebuildGate =
        new RebuildGate(run, values, look, proof, fetches, gate, writes, pause, schemas);
    questions =
        new Questions(run, values, look, gate, routing, leadership, rebuildGate, postponement);
    RebuildChecks checks = new RebuildChecks(run);
    UncleanElections elections = new UncleanElections(run);
    obstacles = new Obstacles(run);
    readmission = new Readmission(run, leadership, pause, throttle, elections, checks);
    reassignments =
        new Reassignments(
            run,
            routing,
            rebuildGate,
            values,
            pause,
            throttle,
            leadership,
            readmission,
            elections,
            obstacles,
            checks);
    starts = new Starts(run, routing, rebuildGate, backups, pause, throttle, elections, checks);
    byHand = new ByHand(run, pause, routing, rebuildGate, postponement);
    verification = new Verification(run, postponement, fetches, proof);
    unnoted = new UnnotedChanges(run, readmission, pause, throttle);
    undoing =
        new Undoing(
            run,
            verification,
            pause,
            strimzi,
            throttle,
            elections,
            leadership,
            postponement,
            unnoted);
  }

  void carryOut(Step step) throws IOException {
    switch (step.task()) {
      case SHOW, FOR_OWNERS, FOR_OPERATOR -> run.operator.show(step.text());
      case FOR_NEXT_ROUND -> {
        run.operator.show(step.text());
        run.operator.leaveOut("this step. Do it, and compare again for a new script.");
      }
      case ASK_QUESTION -> {
        run.operator.show(step.text());
        throw new Stop(
            "the rest of the repair depends on the answer. Run the command above for the next round, and add --plan-script FILE if it lacks that option.");
      }
      case CONFIRM_FAULT -> byHand.confirmFault(step);
      case ASK_ABOUT_APPLICATION -> questions.askAboutApplication(step);
      case ASK_ABOUT_ENTRIES -> questions.askAboutEntries(step);
      case BY_HAND -> byHand.whilePaused(step);
      case MARKER_BY_HAND -> unmarked.addAll(byHand.marker(step));
      case START_BY_HAND -> starts.startByHand(step);
      case START_BROKER -> starts.startBroker(step);
      case CATCH_UP -> starts.catchUp(step);
      case PAUSE_RECONCILIATION -> strimzi.pauseStep(step);
      case RESUME_RECONCILIATION -> undoing.resumeReconciliation(step);
      case PAUSE_COMPACTION -> pause.pauseStep(step.topics());
      case RESUME_COMPACTION -> undoing.resumeCompaction(step);
      case RESUME_AFTER_MARKER, RESUME_AFTER_MARKER_AND_COMPARISON ->
          undoing.resumeAfterMarker(step, unmarked);
      case MOVE_LEADERSHIP -> moveLeadership(routing.withoutChosenLeaders(step.moves()));
      case RESTORE_PREFERRED_LEADERS -> undoing.restorePreferredLeaders();
      case SAVE_COPIES -> backups.saveCopies(step, look);
      case SAVE_TRANSACTIONS -> backups.saveTransactions(step);
      case SAVE_TAILS -> backups.saveTails(step);
      case SAVE_VALUES -> backups.saveValues(step, look);
      case SAVE_DISPUTED_VALUES -> values.saveStep(step);
      case DECIDE_KEYS -> questions.decideKeys(step);
      case FINISH_KEYS -> {
        reassignments.rebuildAsDecided(step);
        writes.finish();
      }
      case OFFER_KEYS -> writes.offer(step);
      case DELETE_KEYS -> Deletion.step(run, backups, look, pause, step);
      case REBUILD_BY_REASSIGNMENT ->
          reassignments.rebuild(step.number(), step.broker(), step.rebuilds());
      case REBUILD_ON_DISK -> starts.rebuildOnDisk(step);
      case REBUILD -> {
        // If the broker has been started since the evidence was taken, a reassignment saves a
        // restart.
        if (!starts.hasBegunOnDisk(step) && run.cluster().logDirs(step.broker()).isPresent()) {
          reassignments.rebuild(step.number(), step.broker(), step.rebuilds());
        } else {
          starts.rebuildOnDisk(step);
        }
      }
      case REASSIGN_BY_HAND -> byHand.rebuild(step, RebuildGate.Way.REASSIGN);
      case REBUILD_ON_DISK_BY_HAND -> byHand.rebuild(step, RebuildGate.Way.MOVE);
      case COMPARE -> verification.compareStep(step);
    }
  }

  private void moveLeadership(Map<TopicPartition, Step.Move> planned) throws IOException {
    run.picture.look();
    look.at(
        Lists.those(
            planned.keySet(),
            each ->
                look.mustPrecedeMove(each)
                    && !planned.get(each).candidates().contains(run.picture.of(each).leader())));
    Map<TopicPartition, Step.Move> moves = new LinkedHashMap<>(planned);
    moves.keySet().removeIf(look::isSound);
    leadership.moveStep(moves);
  }
}
