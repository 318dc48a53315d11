package org.logdiff.analysis;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.FileAction;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.advice.repair.DisputedKeys;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.KeyChange;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.advice.repair.TableCheck;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.ExtraValues;
import org.logdiff.analysis.evidence.bulk.MemoryScratch;
import org.logdiff.analysis.model.RepairedPartition.Change;
import org.logdiff.analysis.model.RepairedPartition.Elect;
import org.logdiff.analysis.model.RepairedPartition.Produce;
import org.logdiff.analysis.model.RepairedPartition.Rebuild;
import org.logdiff.analysis.model.RepairedPartition.RemoveFiles;
import org.logdiff.analysis.model.TwoFaults;
import org.logdiff.format.disk.EvidenceView;

/**
 * Turns a plan for {@link TwoFaults} into changes of the cluster, as {@link Operator} does for the
 * model. Only the owner knows the truth, and the owner answers only what the plan asks. After the
 * answer, the product's {@link Gate} chooses the rebuilds and the writes, as it does for a script.
 */
final class PlanFollower {
  /** Which alternatives the operator takes where the plan offers them. */
  enum Way {
    MAIN_PATH,
    ON_DISK(ClusterAction.REBUILD_ON_DISK),
    BY_WRITING(ClusterAction.WRITE_TOMBSTONES, ClusterAction.WRITE_KEYS),
    BY_SAMPLE(ClusterAction.ASK_ABOUT_KEYS);

    private final Set<ActionType> types;

    Way(ActionType... types) {
      this.types = Set.of(types);
    }

    boolean isOfferedBy(Plan plan) {
      return this == MAIN_PATH || plan.steps().stream().anyMatch(step -> in(step).isPresent());
    }

    private Optional<Action> in(Plan.Step step) {
      return step.alternatives().stream().filter(each -> types.contains(each.type())).findFirst();
    }
  }

  private final TwoFaults cluster;
  private final Map<String, String> truth;
  private final Plan plan;
  private final Way way;
  private final List<Change> changes = new ArrayList<>();
  private final Set<String> skipped = new TreeSet<>();
  private int leader;
  private int changesBeforeAnswer = Integer.MAX_VALUE;

  /** Whether the owner's answer has taken the place of the plan's own rebuilds and writes. */
  private boolean isSettled;

  /** The plan's log dirs must be open. */
  PlanFollower(TwoFaults cluster, Plan plan, Way way) throws IOException {
    this.cluster = cluster;
    this.plan = plan;
    this.way = way;
    truth = cluster.truth();
    leader = cluster.leaderId();
    for (Plan.Step step : plan.steps()) {
      boolean isRepair =
          step.phase().compareTo(Phase.ASK_OWNERS) > 0 && step.phase().compareTo(Phase.FINISH) < 0;
      if (!(isSettled && isRepair)) {
        for (Action action : way.in(step).map(List::of).orElse(step.actions())) {
          carryOut(action);
        }
      }
    }
  }

  List<Change> changes() {
    return changes;
  }

  /** Whether the owner has decided the keys before the change with this index. */
  boolean followsAnswer(int change) {
    return change >= changesBeforeAnswer;
  }

  /** The steps that can change data, and that this operator could not carry out. */
  Set<String> skipped() {
    return skipped;
  }

  private void carryOut(Action action) throws IOException {
    Target target = action.targets().get(0);
    if (action.phase().compareTo(Phase.FINISH) >= 0) {
      return;
    }
    if (action.type() == FileAction.REBUILD_INDEXES) {
      changes.add(new RemoveFiles(target.replica().broker().nodeId(), target.files()));
      return;
    }
    if (!(action.type() instanceof ClusterAction type)) {
      skip(action);
      return;
    }
    if (target.preconditions().contains(Precondition.KEYS_DECIDED)) {
      skipped.add(type.id() + " waits for keys that no step has decided");
      return;
    }
    switch (type) {
      case MOVE_LEADERSHIP -> lead(ids(target.leaders().next()));
      case REBUILD_BY_REASSIGNMENT, REBUILD_ON_DISK -> {
        if (target.preconditions().contains(Precondition.SOURCE_LEADS)) {
          lead(ids(target.sources()));
        }
        changes.add(new Rebuild(target.replica().broker().nodeId(), keepsCheckpoint(action)));
      }
      case DECIDE_KEYS -> decide(target.assessment());
      case ASK_ABOUT_KEYS -> answerSample(action);
      case WRITE_TOMBSTONES ->
          target
              .keys()
              .forEach(key ->
                  changes.add(new Produce(KeysInMemory.text(key.bytes()), Optional.empty())));
      case CHOOSE_VALUES -> saved(target.assessment()).forEach(key -> sendAgain(key.readable()));
      case CHOOSE_REPLICA -> chooseReplica(target.assessment());
      // Every broker is in the ISR with the whole log, and no cleaner runs during the repair.
      case START_IN_ORDER, START_BROKER, CATCH_UP, PAUSE_COMPACTION -> {}
      default -> skip(action);
    }
  }

  private void skip(Action action) {
    if (action.type().effect() != ActionType.Effect.NONE) {
      skipped.add(action.type().id());
    }
  }

  private void lead(Collection<Integer> candidates) {
    if (!candidates.contains(leader)) {
      leader = candidates.iterator().next();
      changes.add(new Elect(leader));
    }
  }

  /** The entry of a directory that was moved away stays, unless a printed command removes it. */
  private static boolean keepsCheckpoint(Action rebuild) {
    return rebuild.type() == ClusterAction.REBUILD_ON_DISK
        && PlanWords.of(rebuild).instructions().stream()
            .flatMap(instruction -> instruction.commands().stream())
            .flatMap(command -> command.parts().stream())
            .noneMatch(part -> part.contains("cleaner-offset-checkpoint"));
  }

  private KeysInMemory saved(Assessment partition) throws IOException {
    List<DisputedKey> keys = new ArrayList<>();
    // The plan goes on with a list that may have gaps, and the law judges the outcome.
    DisputedKeys.read(
        EvidenceView.shared(), plan, partition, new MemoryScratch(), keys::add, new ArrayList<>());
    return KeysInMemory.of(keys);
  }

  /** The owner fills in the table, which has only the keys that the files do not decide. */
  private void decide(Assessment partition) throws IOException {
    changesBeforeAnswer = changes.size();
    KeysInMemory saved = saved(partition);
    ScopedPartition scope =
        new ScopedPartition(
            partition.topic(),
            0,
            partition.disputes().endOffset(),
            Set.of(), // A plan asks only if no replica may be copied without a question.
            leader,
            1,
            Optional.of(RepairScope.of(plan, partition)),
            Optional.empty(),
            Optional.empty());
    AnswerStore store = new AnswerStore(saved.size(), new byte[0]);
    Decisions decisions = new Decisions(saved, Map.of(scope.name(), scope), store);
    List<SavedKey> asked = new ArrayList<>();
    gate(decisions)
        .forEach(change -> {
          if (change.means() == KeyChange.Means.UNDECIDED) {
            asked.add(change.key());
          }
        });
    TableCheck table = new TableCheck(decisions, any -> false, false);
    List<SavedKey> current = new ArrayList<>(saved.keys());
    for (SavedKey key : asked) {
      Optional<Decision> right =
          Decision.allFor(key).stream()
              .filter(each -> valueOf(key, each).equals(trueValue(key.readable())))
              .findFirst();
      if (right.isPresent()) {
        table.take(new TableCheck.Row(key, 0, right.get(), true, false, TableCheck.KeyCell.ABSENT));
      } else {
        // No saved value is right, so the application sends the key again, which supersedes it.
        sendAgain(key.readable());
        current.remove(key);
      }
    }
    Gate gate = gate(new Decisions(new KeysInMemory(current), decisions.scope(), store));
    Route route = gate.routes().of(scope).orElseThrow();
    rebuild(route.sources(), route.rebuilt());
    gate.release(
        gate.code(),
        change ->
            changes.add(
                new Produce(
                    change.key().readable(),
                    valueOf(change.key(), change.ruling().decision().orElseThrow()))));
    isSettled = true;
  }

  private static Gate gate(Decisions decisions) throws IOException {
    return new Gate(decisions, Optional.empty(), new Gate.Request(false, true, false, any -> true));
  }

  private static Optional<String> valueOf(SavedKey key, Decision decision) {
    return decision.kept(key).map(SavedKey.Version::readable);
  }

  private Optional<String> trueValue(String key) {
    return Optional.ofNullable(truth.get(key));
  }

  private void sendAgain(String key) {
    changes.add(new Produce(key, trueValue(key)));
  }

  private void rebuild(Collection<Integer> sources, Collection<Integer> rebuilt) {
    if (!rebuilt.isEmpty()) {
      lead(sources);
    }
    for (int nodeId : rebuilt) {
      Optional<Action> onDisk =
          plan.steps().stream()
              .flatMap(step -> way.in(step).map(Stream::of).orElse(step.actions().stream()))
              .filter(each -> each.type() == ClusterAction.REBUILD_ON_DISK)
              .filter(each -> each.broker().nodeId() == nodeId)
              .findFirst();
      changes.add(new Rebuild(nodeId, onDisk.filter(PlanFollower::keepsCheckpoint).isPresent()));
    }
  }

  /** The answer "none" rebuilds the replicas with extra values, and "some" leads to the table. */
  private void answerSample(Action question) throws IOException {
    Assessment partition = question.assessments().get(0);
    if (AskedKeys.of(question).stream()
        .anyMatch(key -> truth.containsKey(KeysInMemory.text(key.example().key().bytes())))) {
      decide(partition);
    } else {
      ExtraValues values = partition.extraValues().orElseThrow();
      rebuild(ids(values.sources()), ids(values.holders()));
      isSettled = true;
    }
  }

  /**
   * The owner keeps the replica with the fewest wrong keys, and produces the exported records that
   * this replica lacks.
   */
  private void chooseReplica(Assessment partition) throws IOException {
    List<Integer> given = ids(partition.replicas());
    int kept =
        given.stream()
            .min(
                Comparator.<Integer, Boolean>comparing(id -> cluster.served().get(id).isStuck())
                    .thenComparing(id -> wrongKeys(truth, cluster.valuesOn(id)).size()))
            .orElseThrow();
    rebuild(List.of(kept), given.stream().filter(id -> id != kept).toList());
    Set<String> wrong = wrongKeys(truth, cluster.valuesOn(kept));
    saved(partition).keys().stream()
        .map(SavedKey::readable)
        .filter(wrong::contains)
        .forEach(this::sendAgain);
  }

  /** The keys that are missing, have another value, or should not exist. */
  static Set<String> wrongKeys(Map<String, String> truth, Map<String, String> values) {
    Set<String> keys = new HashSet<>(truth.keySet());
    keys.addAll(values.keySet());
    return keys.stream()
        .filter(key -> !truth.getOrDefault(key, "").equals(values.getOrDefault(key, "")))
        .collect(toSet());
  }

  private static List<Integer> ids(List<AssessedReplica> replicas) {
    return replicas.stream().map(replica -> replica.broker().nodeId()).toList();
  }
}
