package org.logdiff.repair;

import static org.logdiff.repair.StagedRepair.THROTTLED_RATE;
import static org.logdiff.repair.StagedRepair.THROTTLED_REPLICAS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.logdiff.analysis.evidence.config.CompactionPause;

/** One {@link Event} before one operation of a repair. The seed draws whom it hits. */
final class Disturbance {
  private final StagedRepair repair;
  private final Event event;
  private final int operation;
  private final Random random;
  private String description = "no event";
  private boolean hasHappened;
  private int returnOperation = Integer.MAX_VALUE;

  /**
   * @param operation the event takes its first chance from this operation on, where 0 is the start
   *     of the first run
   */
  Disturbance(StagedRepair repair, Event event, int operation, Random random) {
    this.repair = repair;
    this.event = event;
    this.operation = operation;
    this.random = random;
    repair.beforeOperation = this::before;
  }

  /** The topics that the event could hit now. */
  static List<ReplicatedTopic> targets(Event event, StagedRepair repair) {
    return repair.topics.values().stream().filter(topic -> canHit(event, topic, repair)).toList();
  }

  /** A replica that breaks after the program has seen the topic repaired is a new incident. */
  private static boolean canHit(Event event, ReplicatedTopic topic, StagedRepair repair) {
    boolean isUnderRepair = !repair.seenRight.contains(topic.name);
    // Kafka has no compare-and-set, so no client can save a setting from just before its own write.
    boolean maySet = !repair.operations.getLast().startsWith("configure");
    return switch (event) {
      case SOURCE_MISSES_TOMBSTONES ->
          isUnderRepair && topic.isCompacted() && repair.site.dropsTombstones() && !isPaused(topic);
      case LEADER_DIES_DURING_COPY -> !topic.state.isr.containsAll(topic.state.replicas);
      case SOURCE_LOSES_SEGMENT -> isUnderRepair;
      case PAUSE_IS_LIFTED -> isPaused(topic);
      case THROTTLE_IS_SET -> maySet;
      case THROTTLE_IS_REMOVED -> maySet && topic.state.settings.containsKey(THROTTLED_REPLICAS);
      case UNCLEAN_ELECTION_IS_ENABLED ->
          maySet && !"true".equals(topic.state.settings.get(StagedRepair.UNCLEAN_ELECTION));
      default -> true;
    };
  }

  static boolean isPaused(ReplicatedTopic topic) {
    return CompactionPause.isPause(
        CompactionPause.MIN_LAG, topic.state.settings.getOrDefault(CompactionPause.MIN_LAG, "0"));
  }

  private void before(String next) {
    int number = repair.operations.size() - 1;
    if (number == returnOperation) {
      startBrokers();
    }
    List<ReplicatedTopic> targets =
        !hasHappened && number >= operation ? targets(event, repair) : List.of();
    if (!targets.isEmpty()) {
      hasHappened = true;
      ReplicatedTopic topic = oneOf(targets, random);
      description =
          "%s in %s before operation %s (%s)"
              .formatted(event, topic.name, number, next.replaceAll(" (/|--).*", ""));
      hit(topic, next);
    }
  }

  private void hit(ReplicatedTopic topic, String next) {
    switch (event) {
      case BROKER_DIES -> killBroker(topic, oneOf(repair.site.brokerIds(), random));
      case LEADER_DIES_DURING_COPY -> killBroker(topic, topic.state.leader);
      case SOURCE_MISSES_TOMBSTONES -> missTombstones(topic);
      case SOURCE_LOSES_SEGMENT -> loseSegment(topic);
      case TOPIC_IS_DELETED -> repair.delete(topic);
      case PAUSE_IS_LIFTED -> liftPause(topic);
      case UNCLEAN_ELECTION_IS_ENABLED -> set(topic, StagedRepair.UNCLEAN_ELECTION, "true");
      case THROTTLE_IS_SET -> setThrottle(topic, "0:8", "90000000");
      case THROTTLE_IS_REMOVED -> setThrottle(topic, null, null);
      case PRODUCER_WRITES -> write(topic);
      case PROGRAM_IS_KILLED -> killProgram(next);
    }
  }

  /** The broker returns during the run, or after it. */
  private void killBroker(ReplicatedTopic topic, int broker) {
    stop(broker);
    topic.produceNewKeys(repair.site.allowsUncleanElection() ? 0 : 2);
    if (random.nextBoolean()) {
      returnOperation = repair.operations.size() + random.nextInt(30);
      description += " until operation " + returnOperation;
    }
  }

  /** As with {@code auto.leader.rebalance.enable}, the preferred leaders mostly take over again. */
  private void startBrokers() {
    repair.startBrokers();
    for (ReplicatedTopic topic : repair.topics.values()) {
      ModelCluster.Topic state = topic.state;
      if (random.nextInt(4) > 0 && state.isr.containsAll(state.replicas)) {
        state.leader = state.replicas.getFirst();
      }
    }
  }

  /** One outage hits as many sources as the producers can do without. */
  private void missTombstones(ReplicatedTopic topic) {
    stop(sourceOf(topic));
    if (topic.state.isr.size() > repair.site.minInSyncReplicas()) {
      topic.state.isr.stream().filter(topic::hasTruth).findFirst().ifPresent(this::stop);
    }
    someKeys(List.copyOf(topic.truth.keySet())).forEach(key -> topic.produce(key, null));
    topic.produceNewKeys(1);
    clean(topic);
    startBrokers();
  }

  private void loseSegment(ReplicatedTopic topic) {
    int source = sourceOf(topic);
    stop(source);
    long baseOffset = random.nextLong(1, topic.log.endOffset() - 10);
    description += ", which loses the offsets %s-%s".formatted(baseOffset, baseOffset + 7);
    LongStream.range(baseOffset, baseOffset + 8).forEach(each -> topic.log.remove(source, each));
    if (topic.state.copiedLeaders.isEmpty()
        && topic.state.replicas.size() == repair.site.replicas().size()) {
      // No rebuild has begun, so the repair is not to blame if the segment had a value's only copy.
      topic.truth.values().removeAll(repair.lostValues(topic));
    }
    startBrokers();
  }

  /** A replica that has the truth, or any replica if none has. */
  private int sourceOf(ReplicatedTopic topic) {
    List<Integer> correct = topic.state.replicas.stream().filter(topic::hasTruth).toList();
    return oneOf(correct.isEmpty() ? topic.state.replicas : correct, random);
  }

  private void stop(int broker) {
    description += ", on broker " + broker;
    repair.stop(broker);
  }

  /** As a tool that enforces the owners' settings. */
  private void liftPause(ReplicatedTopic topic) {
    for (String name : List.of(CompactionPause.MIN_LAG, CompactionPause.MAX_LAG)) {
      set(topic, name, repair.wantedSettings.get(topic.name).get(name));
    }
    clean(topic);
  }

  private void clean(ReplicatedTopic topic) {
    if (topic.isCompacted()) {
      topic.state.isr.forEach(broker -> topic.clean(broker, repair.site.dropsTombstones()));
    }
  }

  /** As kafka-reassign-partitions.sh, which replaces or removes whatever was set. */
  private void setThrottle(ReplicatedTopic topic, String replicas, String rate) {
    set(topic, THROTTLED_REPLICAS, replicas);
    repair.wantedBrokerSettings.compute(THROTTLED_RATE, (_, _) -> rate);
    for (int broker : repair.site.brokerIds()) {
      repair.cluster.ownSettings(broker).compute(THROTTLED_RATE, (_, _) -> rate);
    }
  }

  /** A value of null removes the setting. */
  private void set(ReplicatedTopic topic, String name, String value) {
    topic.state.settings.compute(name, (_, _) -> value);
    repair.wantedSettings.get(topic.name).compute(name, (_, _) -> value);
  }

  private void write(ReplicatedTopic topic) {
    List<String> keys = new ArrayList<>(someKeys(topic.disputed));
    keys.addAll(List.of("key-9", "key-7", "key-12", "new"));
    for (String key : keys) {
      boolean deletes = topic.isCompacted() && random.nextBoolean();
      description += (deletes ? ", deletes " : ", writes ") + key;
      topic.produce(key, deletes ? null : topic.newValue());
    }
  }

  /** The program dies before the operation, or before it learns that the operation is done. */
  private void killProgram(String next) {
    ModelCluster cluster = repair.cluster;
    if (next.equals(StagedRepair.SEND)) {
      description += ", after the first record";
      repair.afterWrittenRecord =
          () -> {
            repair.afterWrittenRecord = () -> {};
            cluster.killProgram();
          };
    } else if (next.matches("(configure|reassign|cancel|elect).*") && random.nextBoolean()) {
      description += ", after the change";
      cluster.isKilledAfterCall = true;
      cluster.killAtCall = cluster.calls.size() + 1;
    } else {
      cluster.killAtCall = cluster.calls.size() + 1;
    }
  }

  private List<String> someKeys(List<String> keys) {
    List<String> shuffled = new ArrayList<>(keys);
    Collections.shuffle(shuffled, random);
    return shuffled.stream().limit(3).toList();
  }

  static <T> T oneOf(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  boolean hasHappened() {
    return hasHappened;
  }

  @Override
  public String toString() {
    return description;
  }
}
