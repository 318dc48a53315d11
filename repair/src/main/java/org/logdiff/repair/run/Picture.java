package org.logdiff.repair.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.cluster.TopicState;

/**
 * The last description of the topics that a run works on. In a dry run the first description
 * stands, with what the steps would have changed in it.
 */
public final class Picture {
  /** A broker learns of a change a moment after the controller. */
  public static final long LONGEST_LAG_MS = 3_000;

  private static final long PAUSE_MS = 200;

  private final Run run;

  /** The topics that must exist, with the ids that their replicas had. */
  private final List<Map.Entry<String, String>> expected = new ArrayList<>();

  /** Further topics, which earlier rounds have changed. */
  private final Set<String> others = new LinkedHashSet<>();

  private final Map<TopicPartition, PartitionState> foreseen = new HashMap<>();
  private volatile Map<String, TopicState> topics = Map.of();
  private Optional<String> reportedWrites = Optional.empty();

  Picture(Run run) {
    this.run = run;
  }

  /**
   * @param id {@link RepairPlan#UNKNOWN} if the replicas had none
   */
  public void expect(String topic, String id) {
    expected.add(Map.entry(topic, id));
  }

  /** For a run that works on other topics than its plan. */
  public void expectOnly(Map<String, String> ids) {
    expected.clear();
    ids.forEach(this::expect);
  }

  void include(Collection<String> changedTopics) {
    others.clear();
    others.addAll(changedTopics);
  }

  /** Also asks about the topics whose id the evidence lacks. */
  public void checkTopics() throws IOException {
    describe();
    List<String> unknown =
        expected.stream()
            .filter(each -> each.getValue().equals(RepairPlan.UNKNOWN))
            .map(Map.Entry::getKey)
            .distinct()
            .toList();
    if (!unknown.isEmpty()) {
      run.operator.confirm(
          "The replicas had no topic id of %s. Were they of cluster %s, and has no such topic been deleted and created again since?"
              .formatted(String.join(", ", unknown), run.cluster().id()));
    }
  }

  /** Asks the cluster, and checks the id of each topic. */
  public void describe() {
    Set<String> names = new LinkedHashSet<>();
    expected.forEach(each -> names.add(each.getKey()));
    names.addAll(others);
    topics = names.isEmpty() ? Map.of() : run.cluster().describe(names);
    for (Map.Entry<String, String> each : expected) {
      String name = each.getKey();
      TopicState topic = topics.get(name);
      if (topic == null) {
        throw new Stop(
            "the cluster has no topic %1$s, or this client lacks the ACL Describe on topic %1$s."
                .formatted(name),
            new Rights(run).allInWords());
      }
      if (!each.getValue().equals(RepairPlan.UNKNOWN) && !each.getValue().equals(topic.id())) {
        throw new Stop(
            "the id of topic %s is %s, but the replicas were of topic id %s."
                .formatted(name, topic.id(), each.getValue()));
      }
    }
    List<String> unread =
        Lists.those(
            topics.keySet(),
            name -> !topics.get(name).allowed().contains(AclOperation.DESCRIBE_CONFIGS));
    if (!unread.isEmpty()) {
      throw new Stop(
          "this client lacks the ACL DescribeConfigs on topic " + String.join(", ", unread) + ".",
          new Rights(run).allInWords());
    }
  }

  /**
   * Describes again unless this is a dry run, and says when writes begin to fail, or no longer do.
   */
  public void look() {
    if (run.acts()) {
      describe();
      Optional<String> now = failingWrites();
      if (!now.equals(reportedWrites)) {
        run.operator.warn(now.orElse("Writes are accepted again."));
        run.log.add("writes", now.orElse("Writes are accepted again."));
      }
      reportedWrites = now;
    }
  }

  /** For a check that must not fail only because the broker that answers is a moment behind. */
  public void lookUntil(BooleanSupplier isFine) {
    look();
    for (long waitedMs = 0;
        run.acts() && waitedMs < LONGEST_LAG_MS && !isFine.getAsBoolean();
        waitedMs += PAUSE_MS) {
      run.outside.sleep(PAUSE_MS);
      look();
    }
  }

  /** The topics that exist, and that this client can see. */
  public Map<String, TopicState> topics() {
    return topics;
  }

  public List<TopicPartition> partitionsOf(Collection<String> names) {
    return names.stream()
        .filter(topics::containsKey)
        .flatMap(name -> topics.get(name).partitions().keySet().stream())
        .toList();
  }

  /** As the next step finds it. */
  public PartitionState of(TopicPartition partition) {
    return foreseen.containsKey(partition) ? foreseen.get(partition) : today(partition);
  }

  /** As consumers find it, whatever a dry run has foreseen. */
  public PartitionState today(TopicPartition partition) {
    return find(partition)
        .orElseThrow(() -> new Stop("the cluster has no partition " + partition + "."));
  }

  public Optional<PartitionState> find(TopicPartition partition) {
    return Optional.ofNullable(topics.get(partition.topic()))
        .map(topic -> topic.partitions().get(partition));
  }

  /** For a dry run: the replicas would have this order, and the first would lead. */
  public void foresee(TopicPartition partition, List<Integer> replicas) {
    PartitionState now = of(partition);
    foreseen.put(
        partition,
        new PartitionState(
            replicas.getFirst(), replicas, now.isr(), now.electable(), now.isBeingReassigned()));
  }

  /**
   * A replica that is out of the ISR can miss what is written now, and copies the faults of whoever
   * is the leader when it catches up.
   */
  public void checkAllInSync(Collection<TopicPartition> partitions) {
    lookUntil(() -> areAllInSync(partitions));
    for (TopicPartition partition : partitions) {
      checkNotReassigned(partition);
      for (int broker : Lists.except(of(partition).replicas(), of(partition).isr())) {
        throw new Stop(
            "broker %s is not in the ISR of %s. Run this again when it is. If it is down, check it with logdiff start before you start it."
                .formatted(broker, partition));
      }
    }
  }

  public boolean areAllInSync(Collection<TopicPartition> partitions) {
    return partitions.stream().allMatch(each -> of(each).isWhollyInSync());
  }

  public void checkNotReassigned(TopicPartition partition) {
    if (of(partition).isBeingReassigned()) {
      throw new Stop(partition + " is being reassigned. Run this again afterwards.");
    }
  }

  /** A warning if a repaired partition accepts no writes. */
  public Optional<String> failingWrites() {
    List<TopicPartition> failing =
        Lists.those(
            run.state().repairing.partitions(),
            partition -> find(partition).filter(now -> refusesWrites(partition, now)).isPresent());
    return Optional.of(
            "Writes with acks=all fail in %s, because too few replicas are in sync. Start any broker that is down, after checking it with logdiff start."
                .formatted(Lists.names(failing)))
        .filter(any -> !failing.isEmpty());
  }

  private boolean refusesWrites(TopicPartition partition, PartitionState now) {
    return !now.hasLeader()
        || now.isr().size()
            < Math.min(topics.get(partition.topic()).minInSyncReplicas(), now.replicas().size());
  }
}
