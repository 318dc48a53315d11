package org.logdiff.analysis.diagnosis.assess;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Presence;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.format.TopicPartition;

/**
 * Where the cluster has a partition: by its metadata, or else by a description that was given.
 * Times are milliseconds by the controller's clock.
 *
 * @param replicas node ids, the preferred leader first; empty if nothing tells
 * @param elr the eligible leader replicas (KIP-966)
 * @param leader a node id; -1 if there is none, or nothing tells
 * @param leaderSinceMs null if unknown
 * @param asOfMs when it was last known to be so; null if unknown
 * @param everInIsr those that have held the partition at some time
 * @param leftIsrMs by node id, when it last left the ISR
 * @param isUnderStrimzi whether a KafkaTopic was given for the topic, or the brokers are Strimzi's
 * @param areAllStopped whether the log dirs of all compared replicas have the clean shutdown
 *     marker, or the operator states that their brokers were down
 * @param forecast present if an election is in sight, and the logs were opened for it
 * @param brokers by node id, what {@code BrokerCopies} says of the examined brokers
 * @param compaction the topic's cleanup policy and compaction lags, for a command that compares no
 *     replicas
 * @param copiedEarlier the ISR members whose logs are shorter, if at all, only because of when they
 *     were read
 * @param partitionsAtCreation of the topic; 0 if the metadata log does not show it
 */
public record Placement(
    List<Integer> replicas,
    List<Integer> isr,
    List<Integer> elr,
    int leader,
    Long leaderSinceMs,
    Long asOfMs,
    Set<Integer> everInIsr,
    Map<Integer, Long> leftIsrMs,
    boolean isUnderStrimzi,
    boolean areAllStopped,
    FollowerReads followerReads,
    Optional<ElectionForecast> forecast,
    Map<Integer, Presence> brokers,
    List<ReplicaEvidence.Setting> compaction,
    Set<Integer> copiedEarlier,
    int partitionsAtCreation) {
  public static final Placement UNKNOWN =
      new Placement(List.of(), List.of(), List.of(), -1, null, null, Set.of(), Map.of());

  public Placement {
    brokers = Map.copyOf(brokers);
  }

  /** Without a sign of Strimzi, or that the brokers are stopped. */
  public Placement(
      List<Integer> replicas,
      List<Integer> isr,
      List<Integer> elr,
      int leader,
      Long leaderSinceMs,
      Long asOfMs,
      Set<Integer> everInIsr,
      Map<Integer, Long> leftIsrMs) {
    this(
        replicas,
        isr,
        elr,
        leader,
        leaderSinceMs,
        asOfMs,
        everInIsr,
        leftIsrMs,
        false,
        false,
        FollowerReads.UNKNOWN,
        Optional.empty(),
        Map.of(),
        List.of(),
        Set.of(),
        0);
  }

  /**
   * @param events of the partition, in order
   */
  public static Placement of(
      TopicPartition partition, List<PartitionEvent> events, GivenConfig given) {
    Placement placement = latest(partition, events, given);
    return given.showsStrimzi(partition.topic()) ? placement.underStrimzi() : placement;
  }

  public Placement underStrimzi() {
    return changed(copy -> copy.isUnderStrimzi = true);
  }

  public Placement withAllStopped(boolean areStopped) {
    return changed(copy -> copy.areAllStopped = areStopped);
  }

  public Placement with(Optional<ElectionForecast> next) {
    return changed(copy -> copy.forecast = next);
  }

  public Placement with(FollowerReads reads) {
    return changed(copy -> copy.followerReads = reads);
  }

  /** Adds whether a broker runs, if its node id is known. */
  public Placement with(Optional<Integer> nodeId, BrokerCopy copy) {
    Map<Integer, Presence> known = new HashMap<>(brokers);
    nodeId.ifPresent(node -> known.put(node, copy.presence()));
    return changed(other -> other.brokers = known);
  }

  /** Adds whether the brokers of these replicas run. */
  public Placement withBrokersOf(List<Replica> examined) {
    Placement placement =
        withAllStopped(examined.stream().allMatch(each -> each.copy().wasStoppedCleanly()));
    for (Replica replica : examined) {
      placement = placement.with(replica.nodeId(), replica.copy());
    }
    // After a crash of all nodes, the metadata log still names the last leader.
    boolean haveAllCrashed =
        examined.stream().anyMatch(each -> each.copy().reason() == BrokerCopy.Reason.STATED_DOWN)
            && examined.stream().allMatch(each -> each.copy().presence() == Presence.DOWN)
            && placement.brokers.keySet().containsAll(isr);
    return haveAllCrashed ? placement.withoutLeader().withAllStopped(true) : placement;
  }

  /** No leader is left if the whole ISR awaits a start, whatever the metadata log still says. */
  public Placement beforeStartOf(List<Broker> started) {
    List<Integer> down =
        started.stream()
            .filter(each -> presenceOf(each).compareTo(Presence.UNKNOWN) >= 0)
            .map(Broker::nodeId)
            .toList();
    return isr.size() > 1 && down.containsAll(isr) ? withoutLeader() : this;
  }

  private Placement withoutLeader() {
    return changed(copy -> copy.leader = -1);
  }

  /** With the settings that a pause of compaction depends on. */
  public Placement withCompactionOf(String topic, ClusterMetadataLog metadata, GivenConfig given) {
    TopicConfiguration configuration =
        TopicConfiguration.of(topic, given, metadata, metadata.topic(topic), false);
    ReplicaConfig config = configuration.last(Optional.of(leader).filter(node -> node >= 0));
    List<ReplicaEvidence.Setting> settings =
        Stream.of(
                ConfigKey.CLEANUP_POLICY,
                ConfigKey.MIN_COMPACTION_LAG_MS,
                ConfigKey.MAX_COMPACTION_LAG_MS)
            .map(config::value)
            .filter(value -> value.certainty() != ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT)
            .map(value -> ReportedSettings.of(value, configuration))
            .toList();
    return changed(copy -> copy.compaction = settings);
  }

  public Placement withCopiedEarlier(Set<Integer> nodeIds) {
    return changed(copy -> copy.copiedEarlier = nodeIds);
  }

  public Placement withPartitionsAtCreation(int count) {
    return changed(copy -> copy.partitionsAtCreation = count);
  }

  private static Placement latest(
      TopicPartition partition, List<PartitionEvent> events, GivenConfig given) {
    if (events.isEmpty()) {
      return given
          .described(partition)
          .map(now ->
              new Placement(
                  now.replicas(),
                  now.isr(),
                  now.elr(),
                  now.leader(),
                  null,
                  now.atMs(),
                  Set.copyOf(now.isr()),
                  Map.of()))
          .orElse(UNKNOWN);
    }
    Map<Integer, Long> leftIsrMs = new HashMap<>();
    PartitionEvent elected = events.get(0);
    for (int i = 1; i < events.size(); i++) {
      for (int node : events.get(i - 1).isr()) {
        if (!events.get(i).isr().contains(node)) {
          leftIsrMs.put(node, events.get(i).timestampMs());
        }
      }
      if (events.get(i).leader() != elected.leader()) {
        elected = events.get(i);
      }
    }
    PartitionEvent last = events.get(events.size() - 1);
    return new Placement(
        last.replicas(),
        last.isr(),
        last.eligibleLeaderReplicas(),
        last.leader(),
        elected.kind() == PartitionEvent.Kind.SNAPSHOT ? null : elected.timestampMs(),
        last.timestampMs(),
        events.stream().flatMap(event -> event.isr().stream()).collect(Collectors.toSet()),
        leftIsrMs);
  }

  /** Of the latest topic of that name, unless it was deleted. */
  public static Placement of(
      TopicPartition partition, Optional<TopicHistory> topic, GivenConfig given) {
    return of(
        partition,
        topic
            .filter(latest -> latest.removed().isEmpty())
            .map(latest -> latest.partitions().get(partition.partition()))
            .map(PartitionHistory::events)
            .orElse(List.of()),
        given);
  }

  /** Likewise, as of the end of the metadata log, unless a newer Kafka has written that end. */
  public static Placement of(
      TopicPartition partition, ClusterMetadataLog metadata, GivenConfig given) {
    return metadata.endsAtNewerRecord()
        ? of(partition, List.of(), given)
        : of(partition, metadata.topic(partition.topic()), given).until(metadata.lastRecordMs());
  }

  /** As a running cluster has described it. */
  public static Placement of(FetchManifest.Partition fetched) {
    return new Placement(
        fetched.replicas(),
        fetched.isr(),
        Objects.requireNonNullElse(fetched.elr(), List.of()),
        fetched.leader(),
        null,
        fetched.describedAtMs(),
        Set.copyOf(fetched.isr()),
        Map.of());
  }

  /** The same, knowing up to when the metadata log that it is from has no further change. */
  public Placement until(long metadataEndMs) {
    return asOfMs == null || metadataEndMs <= asOfMs
        ? this
        : changed(copy -> copy.asOfMs = metadataEndMs);
  }

  /** By node id, when it left if that is known. */
  public Map<Integer, OptionalLong> outOfIsr() {
    Map<Integer, OptionalLong> out = new TreeMap<>();
    replicas.stream()
        .filter(node -> !isr.contains(node))
        .forEach(node ->
            out.put(
                node,
                leftIsrMs.containsKey(node)
                    ? OptionalLong.of(leftIsrMs.get(node))
                    : OptionalLong.empty()));
    return out;
  }

  public boolean isKnown() {
    return !replicas.isEmpty();
  }

  /**
   * The node ids of those that can be elected cleanly when they start; empty if it has a leader.
   */
  public List<Integer> awaitedLeaders() {
    return leader >= 0
        ? List.of()
        : replicas.stream().filter(node -> isr.contains(node) || elr.contains(node)).toList();
  }

  /**
   * The brokers of which one is elected, by the order of the starts, if unclean elections are
   * disabled. Unlike {@link #awaitedLeaders}, this knows which shutdowns were unclean.
   */
  public List<Integer> possibleLeaders() {
    return forecast
        .filter(any -> isOffline())
        .map(next -> next.state().withoutUncleanSetting().possibleLeaders(next::wasShutdownClean))
        .orElseGet(this::awaitedLeaders);
  }

  /** False only if another broker leads, and this one must catch up before it can be elected. */
  public boolean mayLeadAsItIs(Integer nodeId) {
    return nodeId == null || leader < 0 || isr.contains(nodeId) || elr.contains(nodeId);
  }

  /** The offsets that the election of a running replica would discard, if there is no leader. */
  public Optional<OffsetRange> lostByUncleanElection() {
    return forecast
        .filter(any -> isOffline())
        .flatMap(next -> next.after(next.state().afterUncleanElection()))
        .map(ElectionForecast.Truncation::offsets);
  }

  /** Whether the partition is known to have no leader. */
  public boolean isOffline() {
    return isKnown() && leader < 0;
  }

  public boolean isLeader(Broker broker) {
    return broker.nodeId() != null && broker.nodeId() == leader;
  }

  public boolean isPreferredLeader(Broker broker) {
    return isKnown() && replicas.get(0).equals(broker.nodeId());
  }

  /** False if that is not known. */
  public boolean isOutOfIsr(Broker broker) {
    return isKnown() && broker.nodeId() != null && !isr.contains(broker.nodeId());
  }

  /**
   * Whether a broker runs. A weak sign of that counts if the metadata log would have shown the
   * opposite. A broker that could be elected and is not, is down whatever its copy shows.
   */
  public Presence presenceOf(Broker broker) {
    if (broker.nodeId() == null) {
      return Presence.UNKNOWN;
    }
    if (awaitedLeaders().contains(broker.nodeId())) {
      return Presence.DOWN;
    }
    Presence byCopy = brokers.getOrDefault(broker.nodeId(), Presence.UNKNOWN);
    long down = brokers.values().stream().filter(Presence.DOWN::equals).count();
    if (byCopy == Presence.UNKNOWN && !isKnown() && down >= Math.max(2, brokers.size() - 1)) {
      return Presence.DOWN; // like the rest of the cluster
    }
    return byCopy == Presence.PROBABLY_RUNS && asOfMs != null ? Presence.RUNS : byCopy;
  }

  /** Whether consumers fetch from a broker now, as a follower in the ISR. */
  public FollowerReads.Answer isReadAsFollower(Broker broker) {
    return isOffline() || isLeader(broker) || isOutOfIsr(broker)
        ? FollowerReads.Answer.NO
        : followerReads.reach(broker.nodeId(), leader);
  }

  private Placement changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.build();
  }

  /** The components that a copy can replace. It takes the others from this record. */
  private final class Copy {
    int leader = Placement.this.leader;
    Long asOfMs = Placement.this.asOfMs;
    boolean isUnderStrimzi = Placement.this.isUnderStrimzi;
    boolean areAllStopped = Placement.this.areAllStopped;
    FollowerReads followerReads = Placement.this.followerReads;
    Optional<ElectionForecast> forecast = Placement.this.forecast;
    Map<Integer, Presence> brokers = Placement.this.brokers;
    List<ReplicaEvidence.Setting> compaction = Placement.this.compaction;
    Set<Integer> copiedEarlier = Placement.this.copiedEarlier;
    int partitionsAtCreation = Placement.this.partitionsAtCreation;

    Placement build() {
      return new Placement(
          replicas,
          isr,
          elr,
          leader,
          leaderSinceMs,
          asOfMs,
          everInIsr,
          leftIsrMs,
          isUnderStrimzi,
          areAllStopped,
          followerReads,
          forecast,
          brokers,
          compaction,
          copiedEarlier,
          partitionsAtCreation);
    }
  }
}
