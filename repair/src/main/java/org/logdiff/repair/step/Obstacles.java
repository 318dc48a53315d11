package org.logdiff.repair.step;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.analysis.evidence.config.FetchFit;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.compare.script.Task;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** Refuses what is known to keep a replica from coming back. */
final class Obstacles {
  /** It overrides segment.bytes since Kafka 4.1 (LogConfig.segmentSize). */
  private static final String INTERNAL_SEGMENT_BYTES = "internal.segment.bytes";

  private final Run run;
  private final Map<Integer, Long> fetchMaxBytes = new HashMap<>();

  /** A log is fetched for this check once, because its new segments are small enough. */
  private final Set<Map.Entry<TopicPartition, FetchFit>> fitting = new HashSet<>();

  Obstacles(Run run) {
    this.run = run;
  }

  /** For the rebuilds that are still to come, before the run changes anything. */
  void checkPlan(Set<TopicPartition> postponed) throws IOException {
    Map<TopicPartition, Set<Integer>> rebuilt = run.notes().rebuilt();
    for (Step step : run.plan.steps()) {
      Map<TopicPartition, Step.Copying> due = new LinkedHashMap<>(step.rebuilds());
      due.keySet()
          .removeIf(each ->
              postponed.contains(each)
                  || rebuilt.getOrDefault(each, Set.of()).stream()
                      .anyMatch(id -> id.equals(step.broker())));
      if (due.isEmpty() || step.broker() == null || run.notes().isDone(step.number())) {
        continue;
      }
      if (step.task() == Task.REBUILD_BY_REASSIGNMENT
          || (step.task() == Task.REBUILD && run.cluster().logDirs(step.broker()).isPresent())) {
        List<TopicPartition> settled =
            Lists.those(due.keySet(), each -> isSettledReplica(step.broker(), each));
        check(step.broker(), due, new Spares(run, step.broker()).choose(settled));
      } else {
        due.forEach((partition, copying) ->
            checkFetches(partition, copying.sources(), List.of(step.broker())));
      }
    }
    checkUndecided(postponed);
  }

  /** The step itself says what is wrong with any other partition. */
  private boolean isSettledReplica(int broker, TopicPartition partition) {
    PartitionState now = run.picture.of(partition);
    return now.replicas().contains(broker) && !now.isBeingReassigned();
  }

  /** The owners' answers can make any replica of these partitions a source, or rebuild it. */
  private void checkUndecided(Set<TopicPartition> postponed) {
    Set<TopicPartition> open = new LinkedHashSet<>();
    for (TopicPartition each : run.plan.gatedPartitions()) {
      if (run.plan.keys().containsKey(each) && run.plan.keys().get(each).canRebuild()) {
        open.add(each);
      }
    }
    run.plan.samples().entrySet().stream()
        .filter(each -> each.getValue().canRebuild())
        .forEach(each -> open.add(each.getKey()));
    open.removeAll(postponed);
    run.notes().notedPartitions(Gatekeeper.ROUTE).forEach(open::remove);
    checkNotCordoned(run, replicasOf(open));
    for (TopicPartition partition : open) {
      List<Integer> replicas = run.picture.of(partition).replicas();
      checkFetches(partition, replicas, replicas);
    }
  }

  /** For rebuilds by reassignment. */
  void check(
      int broker, Map<TopicPartition, Step.Copying> rebuilds, Map<TopicPartition, Integer> spares) {
    checkNotCordoned(run, replicasOf(rebuilds.keySet()));
    rebuilds.forEach((partition, copying) ->
        checkFetches(
            partition,
            copying.sources(),
            Stream.concat(Stream.of(broker), Stream.ofNullable(spares.get(partition))).toList()));
  }

  private List<List<Integer>> replicasOf(Collection<TopicPartition> partitions) {
    return partitions.stream().map(each -> run.picture.of(each).replicas()).toList();
  }

  /**
   * The controller refuses any list with such a broker, also if the broker has that replica already
   * (ReplicationControlManager.validateManualPartitionAssignment, since Kafka 4.3).
   */
  static void checkNotCordoned(Run run, Collection<List<Integer>> lists) {
    for (int broker : lists.stream().flatMap(List::stream).distinct().toList()) {
      if (logDirs(run, broker).filter(Cluster.LogDirs::isCordoned).isPresent()) {
        throw new Stop(
            "all log dirs of broker %s are cordoned, so Kafka refuses every replica list with that broker. Lift the cordon for the time of the repair, and run this again."
                .formatted(broker),
            List.of(
                "This lifts the cordon, unless cordoned.log.dirs is in the broker's properties file, or an operator sets it:",
                "  " + run.kafkaConfigs("brokers", broker) + " --delete-config cordoned.log.dirs"));
      }
    }
  }

  private static Optional<Cluster.LogDirs> logDirs(Run run, int broker) {
    return run.cluster().allowed().contains(AclOperation.DESCRIBE)
        ? run.cluster().logDirs(broker)
        : Optional.empty();
  }

  private void checkFetches(
      TopicPartition partition, List<Integer> sources, List<Integer> copiers) {
    Map<String, String> settings = run.picture.topics().get(partition.topic()).settings();
    String name =
        settings.containsKey(INTERNAL_SEGMENT_BYTES)
            ? INTERNAL_SEGMENT_BYTES
            : FetchFit.SEGMENT_BYTES;
    PartitionState now = run.picture.of(partition);
    Optional<Integer> source =
        Stream.concat(Stream.of(now.leader()), now.isr().stream())
            .filter(sources::contains)
            .findFirst();
    if (!settings.containsKey(name) || source.isEmpty()) {
      return;
    }
    FetchFit fit =
        new FetchFit(
            Long.parseLong(settings.get(name)),
            copiers.stream()
                .mapToLong(id -> fetchMaxBytes.computeIfAbsent(id, run.cluster()::fetchMaxBytes))
                .max()
                .orElseThrow());
    if (fails(partition, source.get(), fit)) {
      throw new Stop(
          "a new replica of %s could not copy its log: %s is %s, and a fetch returns more than that from an older segment (KAFKA-17375). Raise the setting for the time of the repair, and run this again."
              .formatted(partition, name, fit.segmentBytes()),
          List.of(
              "This raises " + name + " of " + partition.topic() + " enough:",
              "  %s --add-config %s=%s"
                  .formatted(
                      run.kafkaConfigs("topics", partition.topic()),
                      name,
                      fit.safeSegmentBytes())));
    }
  }

  private boolean fails(TopicPartition partition, int source, FetchFit fit) {
    return fit.failsOn(Long.MAX_VALUE)
        && fitting.add(Map.entry(partition, fit))
        && logDirs(run, source)
            .map(dirs -> dirs.sizesInBytes().get(partition))
            .map(fit::failsOn)
            .orElse(true)
        && run.cluster().hasUnfitFetch(source, partition, fit);
  }
}
