package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.ProposalRuns;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Ruling;

/**
 * The named fields of a script, which logdiff-repair carries out. Brokers are node ids. A field
 * that is empty or false is not written.
 *
 * @param keys what the comparison knows of the partitions whose keys are decided or offered
 * @param rebuilds why each partition is rebuilt
 * @param samples the partitions that the answer none rebuilds
 * @param otherWays for a cluster that refuses reassignments
 * @param omissions what the script leaves out, so that it ends with status 1
 */
public record RepairPlan(
    Kind kind,
    Origin origin,
    List<Step> steps,
    Map<TopicPartition, Keys> keys,
    Map<TopicPartition, Reason> rebuilds,
    Map<TopicPartition, Sample> samples,
    Rounds rounds,
    Deletions deletions,
    List<String> otherWays,
    List<String> omissions) {

  /** Stands for an id that the evidence lacks. */
  public static final String UNKNOWN = "unknown";

  /** Which option has written the script. */
  public enum Kind {
    PLAN,
    REMEDY,
    MISDIRECTED
  }

  /**
   * What the plan was made from, which the program's own comparisons repeat.
   *
   * @param planId distinguishes this plan's steps in the state directory from those of others
   * @param seenAt the time of the evidence, or else that of the plan; empty if neither is known
   * @param partitionsAtCreation by topic, if the metadata log shows that it began with several
   * @param stateFile absolute; empty if the comparison had none
   * @param controllers as after {@code --bootstrap-controller}; empty if the comparison had none
   * @param controllerConfig an absolute path; empty if the comparison had none
   */
  public record Origin(
      String planId,
      String madeAt,
      String seenAt,
      String clusterId,
      Map<String, String> topicIds,
      Map<String, Integer> partitionsAtCreation,
      List<String> statements,
      List<String> schemaOptions,
      String stateFile,
      String controllers,
      String controllerConfig) {}

  /**
   * A {@link RepairScope} as fields, and where it holds.
   *
   * @param comparedOffset the records below this offset are older than any answer of the owners
   */
  public record Keys(
      long comparedOffset,
      List<Integer> provenCorrect,
      List<Integer> sources,
      List<Integer> eligible,
      List<Integer> mustRebuild,
      boolean canRebuild,
      RepairScope.Basis basis,
      String application,
      List<String> streamsReaders,
      ProposalRuns proposals,
      boolean showsCopy,
      boolean onlyRebuilds) {
    static Keys of(long comparedOffset, List<Integer> provenCorrect, RepairScope scope) {
      return new Keys(
          comparedOffset,
          provenCorrect,
          List.copyOf(scope.sources()),
          List.copyOf(scope.eligible()),
          List.copyOf(scope.mustRebuild()),
          scope.canRebuild(),
          scope.basis(),
          scope.application().orElse(""),
          scope.streamsReaders(),
          scope.proposals().orElse(null),
          scope.showsCopy(),
          scope.onlyRebuilds());
    }

    public RepairScope scope() {
      return scope(basis, Optional.ofNullable(proposals));
    }

    /** The topic's application and readers hold for any saved file, and the proposals do not. */
    public RepairScope scopeWithoutProposals() {
      return scope(RepairScope.Basis.PER_KEY, Optional.empty());
    }

    private RepairScope scope(RepairScope.Basis restsOn, Optional<ProposalRuns> runs) {
      return new RepairScope(
          new TreeSet<>(sources),
          new TreeSet<>(eligible),
          new TreeSet<>(mustRebuild),
          canRebuild,
          restsOn,
          Optional.of(application).filter(name -> !name.isEmpty()),
          streamsReaders,
          runs,
          showsCopy,
          onlyRebuilds);
    }
  }

  /**
   * @param faults the ids of the findings
   * @param showInFetch whether fetched copies have these faults too, unlike a fault of an index
   * @param evidence by broker, the directories that the plan was made from
   */
  public record Reason(
      List<String> faults,
      boolean showInFetch,
      Ruling.Ground restsOn,
      Map<Integer, String> evidence) {}

  /**
   * @param holders the replicas with extra values
   * @param leadersAfterSome none if a rebuild needs a source as the leader
   * @param asked the readable keys by their ids
   */
  public record Sample(
      List<Integer> sources,
      List<Integer> holders,
      List<Integer> leadersAfterSome,
      boolean canRebuild,
      Map<String, String> asked) {}

  /**
   * Which partitions a run finishes, and which it may leave for a later round.
   *
   * @param repaired they must be consistent before the pause ends
   * @param waitingForAnswer their repair waits for the plan's question
   * @param needingAllBrokers they are postponed while a broker of theirs is down
   * @param leftAlone compared partitions of paused topics that need no repair
   * @param startedBrokers those that the steps have started before they reassign replicas
   */
  public record Rounds(
      List<TopicPartition> repaired,
      List<TopicPartition> waitingForAnswer,
      List<TopicPartition> needingAllBrokers,
      List<TopicPartition> leftAlone,
      List<Integer> startedBrokers) {}

  /**
   * About the tombstones that the script lists.
   *
   * @param searchedUpTo the end offsets of all partitions in which misdirected tombstones were
   *     looked for
   */
  public record Deletions(
      Ruling.Ground chosenBy,
      List<String> streamsReaders,
      Map<TopicPartition, Long> searchedUpTo) {}

  /** The plan for the other topics, without the steps that concern only these. */
  public RepairPlan without(Set<String> topics) {
    Predicate<TopicPartition> stays = each -> !topics.contains(each.topic());
    UnaryOperator<List<TopicPartition>> rest = all -> all.stream().filter(stays).toList();
    Map<String, String> topicIds = new LinkedHashMap<>(origin.topicIds());
    topicIds.keySet().removeAll(topics);
    List<Step> fewer = new ArrayList<>();
    for (Step step : steps) {
      Step narrowed = step.only(stays, topic -> !topics.contains(topic));
      if (step.namesNothing() || !narrowed.namesNothing()) {
        fewer.add(narrowed);
      }
    }
    return new RepairPlan(
        kind,
        new Origin(
            origin.planId(),
            origin.madeAt(),
            origin.seenAt(),
            origin.clusterId(),
            topicIds,
            origin.partitionsAtCreation(),
            origin.statements(),
            origin.schemaOptions(),
            origin.stateFile(),
            origin.controllers(),
            origin.controllerConfig()),
        fewer,
        Step.only(keys, stays),
        Step.only(rebuilds, stays),
        Step.only(samples, stays),
        new Rounds(
            rest.apply(rounds.repaired()),
            rest.apply(rounds.waitingForAnswer()),
            rest.apply(rounds.needingAllBrokers()),
            rest.apply(rounds.leftAlone()),
            rounds.startedBrokers()),
        deletions,
        otherWays,
        omissions);
  }

  /** The partitions whose keys go through the gate before they are rebuilt. */
  public List<TopicPartition> gatedPartitions() {
    return steps.stream()
        .filter(step -> step.task() == Task.DECIDE_KEYS || step.task() == Task.FINISH_KEYS)
        .flatMap(step -> step.partitions().stream())
        .distinct()
        .toList();
  }

  /** Whether a rebuild waits for the saved values, so that a backup by hand is not enough. */
  public boolean needsSavedValues() {
    return steps.stream()
        .flatMap(step -> step.saves().values().stream())
        .anyMatch(Step.Saving::required);
  }
}
