package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.compare.script.Task;
import org.logdiff.repair.cluster.TopicState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;

/**
 * What the cluster shows of a run of this plan that the state directory does not know, such as one
 * on another host. The plan's fields take the place of the notes.
 */
record UnnotedChanges(Run run, Readmission readmission, Pause pause, Throttle throttle) {

  /** A replica that a step of the plan rebuilds. */
  private record Replica(String step, int broker, TopicPartition partition, Step.Copying planned) {}

  private Stream<Replica> rebuiltReplicas() {
    return run.plan.steps().stream()
        .filter(step -> step.task() == Task.REBUILD_BY_REASSIGNMENT || step.task() == Task.REBUILD)
        .flatMap(step ->
            step.rebuilds().entrySet().stream()
                .map(each ->
                    new Replica(step.number(), step.broker(), each.getKey(), each.getValue())));
  }

  private List<Integer> replicasOf(TopicPartition partition) {
    return run.picture.of(partition).replicas();
  }

  /** {@link Verification} sees to a replica that somebody has removed after its rebuild. */
  private List<Replica> missing() {
    Map<TopicPartition, Set<Integer>> rebuilt = run.notes().rebuilt();
    Set<TopicPartition> noted = Set.copyOf(run.state().rebuild.partitions());
    return rebuiltReplicas()
        .filter(each -> !noted.contains(each.partition()))
        .filter(each -> !rebuilt.getOrDefault(each.partition(), Set.of()).contains(each.broker()))
        .filter(each -> !replicasOf(each.partition()).contains(each.broker()))
        .filter(each -> isShort(each) || spareOf(each).isPresent())
        .toList();
  }

  private boolean isShort(Replica replica) {
    Step.Copying planned = replica.planned();
    return replicasOf(replica.partition()).size()
        < Math.max(planned.assigned().size(), planned.sources().size() + 1);
  }

  /**
   * The one broker that has taken the replica's place. Only another run's pause distinguishes that
   * from a move on purpose, if the plan has a pause.
   */
  private Optional<Integer> spareOf(Replica replica) {
    String topic = replica.partition().topic();
    List<Integer> assigned = replica.planned().assigned();
    List<Integer> present = replicasOf(replica.partition());
    List<Integer> added = Lists.except(present, assigned);
    boolean mayBeOfOtherRun =
        !topicsOf(Task.PAUSE_COMPACTION).contains(topic)
            || (pause.isOwn(topic) && !pause.isNoted(topic));
    return mayBeOfOtherRun && added.size() == 1 && present.size() == assigned.size()
        ? Optional.of(added.getFirst())
        : Optional.empty();
  }

  List<String> missingInWords() {
    return missing().stream()
        .map(each ->
            "%s %s the replica on broker %s: it has the replicas %s%s."
                .formatted(
                    each.partition(),
                    isShort(each) ? "is short of" : "has another in place of",
                    each.broker(),
                    Lists.ids(replicasOf(each.partition())),
                    each.planned().assigned().isEmpty()
                        ? ""
                        : ", and had " + Lists.ids(each.planned().assigned())))
        .toList();
  }

  /**
   * Finishes the rebuilds that have left exactly their own broker out of the plan's lists.
   *
   * @return false if the operator does not want that
   */
  boolean addMissingReplicas() throws IOException {
    Map<Integer, List<Replica>> byBroker = new LinkedHashMap<>();
    for (Replica each : missing()) {
      if (Lists.haveSameMembers(replicasOf(each.partition()), entry(each).withoutBroker())) {
        byBroker.computeIfAbsent(each.broker(), _ -> new ArrayList<>()).add(each);
      }
    }
    for (Map.Entry<Integer, List<Replica>> each : byBroker.entrySet()) {
      if (!add(each.getKey(), each.getValue())) {
        return false;
      }
    }
    return true;
  }

  private boolean add(int broker, List<Replica> replicas) throws IOException {
    Map<TopicPartition, List<Integer>> earlier = new LinkedHashMap<>();
    replicas.forEach(each -> earlier.put(each.partition(), each.planned().assigned()));
    List<TopicPartition> partitions = List.copyOf(earlier.keySet());
    partitions.forEach(run.picture::checkNotReassigned);
    run.operator.say(
        "A run that is not noted in %s may have taken broker %s out. Keep that run's backup, because this run cannot save what those replicas had."
            .formatted(run.variables.stateDirectory(run.cluster().id()), broker));
    if (!run.operator.agrees(
        "Was a rebuild of %s interrupted, and has its run ended, so that broker %s is to be added again?"
            .formatted(Lists.names(partitions), broker),
        "Type yes to go on:")) {
      return false;
    }
    pause.noticeOtherRun();
    List<Readmission.Entry> entries = replicas.stream().map(this::entry).toList();
    if (run.acts()) {
      run.state().replicas.rememberLists(earlier);
      run.rememberRepair();
      earlier.keySet().retainAll(moves().keySet());
      run.state().order.rememberLists(earlier);
      throttle.limitReplicas(broker, partitions);
      throttle.limitBroker(broker);
    }
    readmission.note(entries);
    readmission.takeOver(
        Lists.those(topicsOf(Task.PAUSE_COMPACTION), Lists.topics(partitions)::contains));
    return true;
  }

  private Readmission.Entry entry(Replica replica) {
    TopicPartition partition = replica.partition();
    return new Readmission.Entry(
        partition,
        run.picture.topics().get(partition.topic()).id(),
        replica.broker(),
        spareOf(replica),
        replica.planned().sources(),
        replica.planned().assigned(),
        Notes.Line.of(run.notes().planId(), replica.step(), partition, replica.broker()));
  }

  private List<String> topicsOf(Task task) {
    return run.plan.steps().stream()
        .filter(step -> step.task() == task)
        .flatMap(step -> step.topics().stream())
        .distinct()
        .toList();
  }

  private Map<TopicPartition, Step.Move> moves() {
    Map<TopicPartition, Step.Move> moves = new LinkedHashMap<>();
    run.plan.steps().forEach(step -> moves.putAll(step.moves()));
    return moves;
  }

  /** The topics of the plan's steps whose lags are those of logdiff's pause. */
  List<String> pausedTopics() {
    return run.plan.steps().stream()
        .flatMap(step -> step.topics().stream())
        .distinct()
        .filter(topic -> pause.isOwn(topic) && !pause.isNoted(topic))
        .toList();
  }

  Map<String, Map<String, String>> lagsBeforePause() {
    Map<String, Map<String, String>> lags = new LinkedHashMap<>();
    run.plan.steps().forEach(step -> lags.putAll(step.lagsBeforePause()));
    return lags;
  }

  /** The partitions whose preferred leader is as the plan's move would leave it. */
  private List<TopicPartition> possiblyMoved() {
    Map<TopicPartition, Step.Move> moves = moves();
    return Lists.those(
        Lists.except(moves.keySet(), run.state().order.partitions()),
        each -> moves.get(each).candidates().contains(run.picture.of(each).preferredLeader()));
  }

  private Map<TopicPartition, List<Integer>> assigned() {
    Map<TopicPartition, List<Integer>> lists = new LinkedHashMap<>();
    rebuiltReplicas()
        .filter(each -> !each.planned().assigned().isEmpty())
        .forEach(each -> lists.put(each.partition(), each.planned().assigned()));
    return lists;
  }

  /** The order in the plan's evidence, where the plan's move explains that it is another now. */
  Map<TopicPartition, List<Integer>> earlierOrders() {
    Map<TopicPartition, Step.Move> moves = moves();
    Map<TopicPartition, List<Integer>> earlier = assigned();
    earlier.keySet().retainAll(Set.copyOf(possiblyMoved()));
    earlier
        .entrySet()
        .removeIf(each ->
            moves.get(each.getKey()).candidates().contains(each.getValue().getFirst())
                || !Lists.haveSameMembers(each.getValue(), replicasOf(each.getKey())));
    return earlier;
  }

  /** What {@code --restore} would undo beside the missing replicas. */
  List<String> settingsInWords() {
    List<String> lines = new ArrayList<>();
    if (!pausedTopics().isEmpty()) {
      lines.add(
          "Compaction has logdiff's pause, which another run may still rely on: %s."
              .formatted(String.join(", ", pausedTopics())));
    }
    earlierOrders()
        .forEach((partition, order) ->
            lines.add(
                "%s has its replicas in the order %s, and had %s."
                    .formatted(partition, Lists.ids(replicasOf(partition)), Lists.ids(order))));
    return lines;
  }

  Optional<String> throttleInWords() {
    List<TopicPartition> throttled =
        rebuiltReplicas()
            .filter(each -> throttle.isUnnoted(each.broker(), each.partition()))
            .map(Replica::partition)
            .distinct()
            .toList();
    return throttled.isEmpty() ? Optional.empty() : Optional.of(Throttle.leftInWords(throttled));
  }

  /** Nothing shows whether the other run has set this value, or the topic's owner. */
  List<String> uncleanElectionsInWords() {
    return Lists.except(pausedTopics(), run.state().unclean.topics()).stream()
        .filter(topic ->
            "false"
                .equals(
                    run.picture
                        .topics()
                        .get(topic)
                        .ownSettings()
                        .get(TopicState.UNCLEAN_ELECTIONS)))
        .map(topic ->
            "%s has %s=false, and keeps it. If it was true before the repair, another run has switched it off for a copy."
                .formatted(topic, TopicState.UNCLEAN_ELECTIONS))
        .toList();
  }

  /** Another run may still be copying. */
  void checkNotReassigned() {
    rebuiltReplicas().map(Replica::partition).forEach(run.picture::checkNotReassigned);
  }

  /**
   * What only the notes of the other run could undo. Only the pause shows that there was such a
   * run, so ask before it ends.
   */
  List<String> beyondUndoing() {
    List<String> left = new ArrayList<>();
    missingInWords().forEach(line -> left.add("a missing replica. " + line));
    throttleInWords().ifPresent(left::add);
    if (!pausedTopics().isEmpty()) {
      List<TopicPartition> unknown = Lists.except(possiblyMoved(), assigned().keySet());
      if (!unknown.isEmpty()) {
        left.add(
            "the preferred leaders of %s, which may be moved. The plan does not have their earlier order."
                .formatted(Lists.names(unknown)));
      }
      List<String> annotated =
          Lists.except(topicsOf(Task.PAUSE_RECONCILIATION), run.state().resources.topics());
      if (!annotated.isEmpty()) {
        left.add(
            "the annotation strimzi.io/pause-reconciliation, which the KafkaTopic resources of %s may still have."
                .formatted(String.join(", ", annotated)));
      }
    }
    return left;
  }
}
