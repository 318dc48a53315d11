package org.logdiff.analysis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.RunningCluster;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;

/**
 * Has the {@link Operator} carry out the plan for a life, and judges the cluster afterwards: no
 * committed record is lost, no deleted key is back, and a new comparison finds nothing that the
 * plan was to repair.
 */
final class RepairCheck {
  /** With one of these, the plan leaves part of the repair to somebody's decision. */
  private static final Set<ActionType> UNDECIDED =
      Set.of(
          Note.CHECK_LATER_MARKER,
          Note.FIND_OUTCOME,
          Note.RELEASE_CONSUMERS,
          Note.KEEP_COMMITTED_TRANSACTION,
          ClusterAction.COPY_AGAIN,
          ClusterAction.COMPLETE_EVIDENCE,
          ClusterAction.CHOOSE_REPLICA,
          ClusterAction.CHOOSE_VALUES,
          ClusterAction.DECIDE,
          ClusterAction.EXPORT_RECORDS);

  private final RealLife life;
  private final long seed;
  private final Knowledge knowledge;
  private final Plan plan;
  private final Map<History, List<Finding>> compared = new HashMap<>();

  RepairCheck(RealLife life, long seed, Knowledge knowledge) {
    this(life, seed, knowledge, Planner.of(results(life.compare(knowledge), seed % 2 == 1)));
  }

  /**
   * @param cannotAnswer whether the operator declines any question, and so gets the steps that can
   *     lose data
   */
  private static List<PartitionResult> results(ComparisonReport report, boolean cannotAnswer) {
    return report.partitions().stream()
        .filter(partition -> !partition.findings().isEmpty())
        .map(partition -> cannotAnswer ? declined(partition) : partition)
        .map(PartitionFacts::of)
        .map(Planner::resultOf)
        .toList();
  }

  /** The report as {@code --cannot-answer} would have made it. */
  private static PartitionReport declined(PartitionReport partition) {
    Premises premises = partition.background().premises();
    Premises.Question asked = premises.question();
    if (asked == null || asked.options().isEmpty()) {
      return partition;
    }
    Premises.Question declined =
        new Premises.Question(
            asked.text(), asked.howToFindOut(), asked.options(), true, asked.likeliest());
    return partition.withBackground(
        partition
            .background()
            .withPremises(new Premises(premises.stated(), premises.contradictions(), declined)));
  }

  RepairCheck(RealLife life, long seed, Knowledge knowledge, Plan plan) {
    this.life = life;
    this.seed = seed;
    this.knowledge = knowledge;
    this.plan = plan;
  }

  Plan plan() {
    return plan;
  }

  /** How many ways there are to carry it out. */
  int ways() {
    return plan.steps().stream().mapToInt(step -> 1 + step.alternatives().size()).max().orElse(0);
  }

  boolean isDecided() {
    return plan.actions().stream().noneMatch(action -> UNDECIDED.contains(action.type()));
  }

  /**
   * What has gone wrong; empty for nothing.
   *
   * @param ignored a precondition that the operator never checks; null for none
   */
  Set<String> problems(int way, Operator.Mishap mishap, Precondition ignored) {
    return carryOut(way, mishap, ignored).problems();
  }

  /**
   * The cluster after the plan.
   *
   * @param keysOnlySaved how many keys that should exist have left the log, and are in the saved
   *     values
   */
  record Outcome(
      Set<String> problems,
      int keysOnlySaved,
      boolean shouldAskedKeyExist,
      boolean doAllServeTheTruth) {}

  Outcome carryOut(int way, Operator.Mishap mishap, Precondition ignored) {
    RunningCluster cluster = new RunningCluster(life.history());
    if (mishap == Operator.Mishap.OTHER_CLUSTER) {
      cluster = likeness();
    }
    Operator operator =
        new Operator(cluster, life, mishap, ignored, seed, history -> open(history).isEmpty());
    operator.waitForTheOperator();
    Aftermath before = cluster.aftermath();
    Map<String, ModelRecord> truth = cluster.trueRecords();
    operator.carryOut(plan, way);
    Set<String> problems = new TreeSet<>(operator.harms());
    truth.entrySet().retainAll(cluster.trueRecords().entrySet());
    Aftermath after = cluster.aftermath();
    long onlySaved =
        truth.values().stream()
            .filter(operator.givenUp()::contains)
            .filter(record -> !record.isTombstone() && !holds(after, record))
            .count();
    truth.values().removeAll(operator.givenUp());
    judgeKeys(truth, before, after, problems);
    boolean isDecided = isDecided() && !operator.shouldAskedKeyExist();
    boolean isRepairLeftOut =
        operator.refusals().stream()
            .anyMatch(refusal ->
                !refusal.endsWith("comparison-clean") && !refusal.startsWith("abort-transaction"));
    if (isDecided && mishap == Operator.Mishap.NONE && isRepairLeftOut) {
      problems.add("it cannot be carried out: " + operator.refusals().get(0));
    } else if (isDecided
        && !isRepairLeftOut
        && has(ClusterAction.COMPARE)
        && mishap != Operator.Mishap.OTHER_CLUSTER
        && cluster.isr().equals(cluster.replicas())) {
      boolean wasClean =
          has(ClusterAction.RESUME_COMPACTION)
              && operator.refusals().stream()
                  .noneMatch(refusal -> refusal.endsWith("comparison-clean"));
      if (!wasClean) {
        open(cluster.history())
            .forEach(finding -> problems.add("a new comparison finds " + finding.kind().id()));
      }
    }
    return new Outcome(
        problems, (int) onlySaved, operator.shouldAskedKeyExist(), doAllServeTheTruth(cluster));
  }

  private static boolean doAllServeTheTruth(RunningCluster cluster) {
    Map<String, ModelRecord> living = new HashMap<>(cluster.trueRecords());
    living.values().removeIf(ModelRecord::isTombstone);
    return cluster.aftermath().replicas().stream().allMatch(each -> served(each).equals(living));
  }

  private boolean has(ActionType type) {
    return plan.actions().stream().anyMatch(action -> action.type() == type);
  }

  /** A healthy cluster on the same brokers, in which all keys of this one live. */
  private RunningCluster likeness() {
    RunningCluster other =
        new RunningCluster(
            new History(life.history().config(), life.history().replicas(), List.of()));
    new RunningCluster(life.history()).trueRecords().keySet().forEach(key -> other.write(key, "1"));
    return other;
  }

  /** What a new comparison finds that takes a repair. */
  private List<Finding> open(History history) {
    return compared.computeIfAbsent(
        history,
        any ->
            new RealLife(history, seed)
                .compare(knowledge).partitions().stream()
                    .flatMap(partition -> partition.findings().stream())
                    .filter(KindMeaning::asksWhoIsCorrect)
                    .filter(finding -> !isAccepted(finding, history))
                    .toList());
  }

  /** The plan gives these findings to {@code --known}, once the keys are right. */
  private boolean isAccepted(Finding finding, History history) {
    return plan.actions().stream()
            .flatMap(action -> action.targets(Provision.ACCEPT_REPLACED_MARKERS).stream())
            .anyMatch(target -> target.replacedMarkers().contains(finding.fingerprint()))
        && doAllServeTheStableTruth(new RunningCluster(history));
  }

  /** A key whose true record lies behind an open transaction is right once that has ended. */
  private static boolean doAllServeTheStableTruth(RunningCluster cluster) {
    return cluster.aftermath().replicas().stream()
        .allMatch(replica -> {
          Map<String, ModelRecord> living = new HashMap<>(cluster.trueRecords());
          Map<String, ModelRecord> served = served(replica);
          cluster
              .trueRecords()
              .forEach((key, record) -> {
                if (record.offset() >= replica.lastStableOffset()) {
                  living.remove(key);
                  served.remove(key);
                }
              });
          living.values().removeIf(ModelRecord::isTombstone);
          return served.equals(living);
        });
  }

  /**
   * @param truth the keys that nobody has written meanwhile
   */
  private static void judgeKeys(
      Map<String, ModelRecord> truth, Aftermath before, Aftermath after, Set<String> problems) {
    long logStart =
        after.replicas().stream().mapToLong(ReplicaState::logStartOffset).max().orElseThrow();
    for (ModelRecord record : truth.values()) {
      if (!record.isTombstone()
          && record.offset() >= logStart
          && holds(before, record)
          && !holds(after, record)) {
        problems.add("a committed record is on no replica any more");
      }
    }
    for (ReplicaState was : before.replicas()) {
      ReplicaState is =
          after.replicas().stream()
              .filter(each -> each.nodeId() == was.nodeId())
              .findFirst()
              .orElse(was);
      if (!was.inSync() || is.batches().equals(was.batches())) {
        continue;
      }
      Map<String, ModelRecord> served = served(was);
      Map<String, ModelRecord> serves = served(is);
      truth.forEach((key, record) -> {
        if (record.isTombstone()
            && !served.containsKey(key)
            && serves.containsKey(key)
            && !isLossOfAll(before, serves.get(key))
            && record.offset() < is.lastStableOffset()) {
          problems.add("a deleted key is back on a replica");
        } else if (record.equals(served.get(key))
            && !record.equals(serves.get(key))
            && record.offset() >= logStart) {
          problems.add("a replica no longer serves a committed record");
        }
      });
    }
  }

  /** Every replica had the value as the last record of its key, so that no comparison can tell. */
  private static boolean isLossOfAll(Aftermath cluster, ModelRecord value) {
    return cluster.replicas().stream()
        .allMatch(replica ->
            replica.records().stream()
                .filter(record -> value.key().equals(record.key()))
                .reduce((earlier, later) -> later)
                .equals(Optional.of(value)));
  }

  private static boolean holds(Aftermath cluster, ModelRecord record) {
    return cluster.replicas().stream().anyMatch(replica -> replica.records().contains(record));
  }

  /** The living keys, as a read_committed consumer ends up with them. */
  private static Map<String, ModelRecord> served(ReplicaState replica) {
    Map<String, ModelRecord> latest = new HashMap<>();
    ConsumerView.of(replica, IsolationLevel.READ_COMMITTED)
        .forEach(record -> latest.put(record.key(), record));
    latest.values().removeIf(ModelRecord::isTombstone);
    return latest;
  }
}
