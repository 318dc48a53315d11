package org.logdiff.analysis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Misdiagnosis;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.misdiagnosis.Fates;
import org.logdiff.analysis.misdiagnosis.PrintedSaves;
import org.logdiff.analysis.misdiagnosis.Value;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.InternalEntries;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.RunningCluster;
import org.logdiff.analysis.report.KeyEvidence;

/**
 * The law of the wrong diagnosis for replicas that differ. The operator lets no precondition stop a
 * step, the owner calls every key deleted, and the controller elects the worst replica that runs.
 */
final class MisjudgedReplicas {
  private static final Set<Operation.Type> STARTS =
      Set.of(Operation.Type.START, Operation.Type.START_IN_ORDER, Operation.Type.START_WHEN_SAFE);

  /** Their commands get no answer from crashed brokers, so the operator starts all of them. */
  private static final Set<ClusterAction> NEED_CLUSTER =
      Set.of(
          ClusterAction.MOVE_LEADERSHIP,
          ClusterAction.PAUSE_COMPACTION,
          ClusterAction.REBUILD_BY_REASSIGNMENT,
          ClusterAction.ABORT_TRANSACTION);

  private final ReplicaIncident incident;
  private final RunningCluster cluster;
  private final PrintedSaves saves;
  private final Fates fates;
  private final String run;
  private final Set<ModelRecord> atStake;

  /** By key, the step that has written a tombstone, and what was saved by then. */
  private final Map<String, Map.Entry<String, Set<Value>>> deletions = new HashMap<>();

  private boolean isDown;

  private MisjudgedReplicas(ReplicaIncident incident, Path work, Fates fates, String run) {
    this.incident = incident;
    this.fates = fates;
    this.run = run;
    cluster = new RunningCluster(incident.history());
    isDown = incident.crash().isPresent();
    atStake = incident.committedValues();
    saves =
        new PrintedSaves(
            work,
            incident.logDirs(),
            cluster.replicas(),
            node -> incident.logDirOf(cluster.aftermath().replica(node)));
  }

  static void judge(long seed, Path work, Fates fates) throws IOException {
    ReplicaIncident incident = new ReplicaIncident(seed, work);
    for (Result<?> right : incident.results()) {
      for (Misdiagnosis mistake : Misdiagnosis.values()) {
        Plan plan = mistake.planFor(right, incident.directories(), incident.nowMs());
        String run =
            "seed %d, %s, %s: %s"
                .formatted(
                    seed, right.report().getClass().getSimpleName(), mistake, plan.actions());
        if (!plan.steps().isEmpty()) {
          new MisjudgedReplicas(incident, work, fates, run)
              .follow(plan, new SplittableRandom(seed));
        }
      }
    }
  }

  private void follow(Plan plan, SplittableRandom random) throws IOException {
    fates.countPlan();
    for (Plan.Step step : plan.steps()) {
      int way = step.phase() == Phase.REBUILD ? random.nextInt(1 + step.alternatives().size()) : 0;
      List<Action> actions = new ArrayList<>(step.precautions());
      actions.addAll(way == 0 ? step.actions() : List.of(step.alternatives().get(way - 1)));
      for (Action action : actions) {
        saves.run(action, plan);
        carryOut(action);
        countRemoved(action.type().id());
      }
    }
    if (plan.actions().stream()
        .anyMatch(each -> each.type() == Note.KEEP_UNCOMMITTED_TAIL && !each.isPrecaution())) {
      start(cluster.replicas());
      countRemoved("a start after the plan");
    }
    cluster.endTransactions(Outcome.ABORT);
    cluster.clean();
    countRemoved("the cleaner");
  }

  private void carryOut(Action action) {
    if (action.type() == ClusterAction.ELECT_COMPLETE_REPLICA) {
      start(cluster.replicas()); // the replica that was called complete is the short one
    } else if (action.type() != ClusterAction.REBUILD_ON_DISK) {
      for (Operation operation : action.operations()) {
        if (STARTS.contains(operation.type())) {
          List<Broker> named = operation.nodes().brokers();
          start(named.isEmpty() ? cluster.replicas() : named.stream().map(Broker::nodeId).toList());
        }
      }
    }
    for (Target target : action.targets()) {
      if (target.partition().equals(ReplicaIncident.PARTITION)
          && action.type() instanceof ClusterAction type) {
        if (target.preconditions().contains(Precondition.ALL_REPLICAS_IN_ISR)
            || (isDown && NEED_CLUSTER.contains(type))) {
          start(cluster.replicas());
        }
        carryOut(type, target);
      }
    }
  }

  private void carryOut(ClusterAction type, Target target) {
    switch (type) {
      case WIDEN_ISR, COMPARE -> start(cluster.replicas());
      case MOVE_LEADERSHIP -> electFirst(target.leaders().candidates());
      case REBUILD_BY_REASSIGNMENT, REBUILD_ON_DISK -> {
        electFirst(target.sources());
        rebuild(target.replica().broker().nodeId());
      }
      case CHOOSE_REPLICA -> {
        electFirst(target.assessment().replicas());
        cluster.replicas().forEach(this::rebuild);
      }
      case WRITE_TOMBSTONES, CHOOSE_VALUES -> target.keys().forEach(key -> delete(key, type));
      case WRITE_KEYS, WRITE_FOR_CONSUMERS ->
          target.assessment().disputes().keys().forEach(key -> delete(key.key(), type));
      default -> {}
    }
  }

  private void start(List<Integer> nodes) {
    if (isDown) {
      isDown = false;
      ReplicaState shortest = incident.crash().orElseThrow();
      if (nodes.contains(shortest.nodeId())) {
        cluster.elect(shortest.nodeId());
        cluster.apply(new Event.LosePower(shortest.logEndOffset()));
      }
    }
    for (int node : nodes) {
      if (cluster.replicas().contains(node) && !cluster.isr().contains(node)) {
        cluster.apply(new Event.Return(node, cluster.leader()));
      }
    }
  }

  private void electFirst(List<AssessedReplica> candidates) {
    if (!candidates.isEmpty()) {
      int node = candidates.get(0).broker().nodeId();
      start(List.of(node));
      cluster.elect(node);
    }
  }

  private void rebuild(int node) {
    if (node != cluster.leader()) {
      cluster.apply(new Event.Rebuild(node, cluster.leader(), false));
    }
  }

  private void delete(KeyEvidence key, ClusterAction step) {
    String text = InternalEntries.keyText(key.bytes());
    cluster.write(text, null);
    deletions.putIfAbsent(text, Map.entry(step.id(), saves.values()));
  }

  private void countRemoved(String step) {
    Set<ModelRecord> removed = new HashSet<>(atStake);
    cluster.aftermath().replicas().forEach(replica -> replica.records().forEach(removed::remove));
    atStake.removeAll(removed);
    for (ModelRecord record : removed) {
      Value value =
          new Value(ReplicaIncident.PARTITION, record.offset(), record.key(), record.value());
      Map.Entry<String, Set<Value>> cause =
          deletions.getOrDefault(record.key(), Map.entry(step, saves.values()));
      fates.removed(value, cause.getKey(), cause.getValue().contains(value), run);
    }
  }
}
