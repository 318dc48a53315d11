package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.TopicPartition;

/**
 * The controller's state of one partition, and whom the controller elects when brokers stop and
 * start. A reassignment that completes meanwhile is not modelled.
 *
 * <p>Source: {@code PartitionChangeBuilder} and {@code
 * ReplicationControlManager.handleBrokerShutdown}, Kafka 4.3.0. {@code ElectionOracleTest} holds
 * this model against the builder of Kafka 4.4.0.
 *
 * @param leader a node id, or {@link #NOBODY}
 * @param lastKnownLeader {@link #NOBODY} while there is a leader, and without the ELR feature
 * @param running the brokers that are not fenced
 * @param way how the leader was elected
 */
public record Election(
    Rules rules,
    int leader,
    Set<Integer> isr,
    Set<Integer> elr,
    int lastKnownLeader,
    Set<Integer> running,
    Way way) {
  public static final int NOBODY = -1;

  /**
   * @param replicas node ids, the preferred leader first
   * @param minIsr below which the controller keeps an ELR. It caps min.insync.replicas by the
   *     number of replicas of the topic's partition 0 ({@code getTopicEffectiveMinIsr}).
   * @param minIsrForWrites below which the leader refuses acks=all. It caps the setting by the
   *     number of this partition's replicas ({@code Partition.effectiveMinIsr}).
   */
  public record Rules(
      List<Integer> replicas,
      boolean hasElr,
      int minIsr,
      int minIsrForWrites,
      boolean allowsUnclean) {}

  /** In the order in which the controller tries them. It marks the last two as unclean. */
  public enum Way {
    FROM_ISR_OR_ELR,
    LAST_KNOWN_LEADER,
    UNCLEAN
  }

  /** The state at the end of the metadata log; empty if that log lacks the partition. */
  static Optional<Election> of(
      TopicPartition partition, ClusterMetadataLog metadata, GivenConfig given) {
    Optional<TopicHistory> topic =
        metadata.topic(partition.topic()).filter(each -> each.removed().isEmpty());
    return topic
        .filter(_ -> !metadata.endsAtNewerRecord())
        .flatMap(any -> metadata.partition(partition))
        .map(history ->
            of(
                history.last(),
                metadata.replicas(new TopicPartition(partition.topic(), 0)),
                metadata,
                settings(partition, metadata, given)));
  }

  private static Election of(
      PartitionEvent last,
      List<Integer> replicasOfPartition0,
      ClusterMetadataLog metadata,
      TopicConfiguration settings) {
    List<Integer> elr = last.eligibleLeaderReplicas();
    int setting =
        (int) settings.last(Optional.empty()).value(ConfigKey.MIN_INSYNC_REPLICAS).asLong();
    // An ELR exists only below the minimum.
    int atLeast = elr.isEmpty() ? 1 : last.isr().size() + 1;
    // A damaged metadata log can lack partition 0.
    int cap = (replicasOfPartition0.isEmpty() ? last.replicas() : replicasOfPartition0).size();
    return new Election(
        new Rules(
            last.replicas(),
            metadata.isElrEnabled() || !elr.isEmpty(),
            Math.max(atLeast, Math.min(setting, cap)),
            Math.max(atLeast, Math.min(setting, last.replicas().size())),
            allowsUnclean(settings, last.replicas())),
        last.leader(),
        Set.copyOf(last.isr()),
        Set.copyOf(elr),
        last.lastKnownElr().size() == 1 ? last.lastKnownElr().get(0) : NOBODY,
        Set.copyOf(
            last.replicas().stream()
                .filter(node -> node == last.leader() || metadata.isActive(node))
                .toList()),
        Way.FROM_ISR_OR_ELR);
  }

  /** By a description of a cluster with ZooKeeper, which elects as KRaft does without the ELR. */
  static Optional<Election> onZooKeeper(
      TopicPartition partition, ClusterMetadataLog metadata, GivenConfig given) {
    return given
        .described(partition)
        .map(now ->
            new Election(
                new Rules(
                    now.replicas(),
                    false,
                    1,
                    1,
                    allowsUnclean(settings(partition, metadata, given), now.replicas())),
                now.leader(),
                Set.copyOf(now.isr()),
                Set.of(),
                NOBODY,
                now.leader() == NOBODY ? Set.of() : Set.copyOf(now.isr()),
                Way.FROM_ISR_OR_ELR));
  }

  private static TopicConfiguration settings(
      TopicPartition partition, ClusterMetadataLog metadata, GivenConfig given) {
    return TopicConfiguration.of(
        partition.topic(), given, metadata, metadata.topic(partition.topic()), false);
  }

  /** Any node may be the controller, whose setting counts. */
  private static boolean allowsUnclean(TopicConfiguration settings, List<Integer> nodes) {
    return nodes.stream()
        .anyMatch(node ->
            settings
                .last(Optional.of(node))
                .value(ConfigKey.UNCLEAN_LEADER_ELECTION_ENABLE)
                .asBoolean());
  }

  public boolean hasLeader() {
    return leader != NOBODY;
  }

  public List<Integer> replicas() {
    return rules.replicas;
  }

  /** The replicas whose brokers do not run, the preferred leader first. */
  public List<Integer> stopped() {
    return replicas().stream().filter(node -> !running.contains(node)).toList();
  }

  /** The same state if unclean.leader.election.enable were false. */
  public Election withoutUncleanSetting() {
    return new Election(
        new Rules(rules.replicas, rules.hasElr, rules.minIsr, rules.minIsrForWrites, false),
        leader,
        isr,
        elr,
        lastKnownLeader,
        running,
        way);
  }

  /** The controller fences a broker. It learns only at the next start whether that was a crash. */
  public Election afterStop(int node) {
    Election fenced = withRunning(without(running, node));
    return isr.contains(node)
        ? fenced.changed(without(isr, node), NOBODY, rules.allowsUnclean)
        : fenced;
  }

  /** The leader stops last. */
  public Election afterStops(Collection<Integer> nodes) {
    Election state = this;
    for (int node : replicas()) {
      if (node != leader && nodes.contains(node)) {
        state = state.afterStop(node);
      }
    }
    return nodes.contains(leader) ? state.afterStop(leader) : state;
  }

  /**
   * A broker registers, and is then unfenced. After an unclean shutdown, the registration takes the
   * broker out of the ELR, which can get another broker elected.
   */
  public Election afterStart(int node, boolean wasShutdownClean) {
    Election state = afterStop(node);
    if (!wasShutdownClean && state.elr.contains(node)) {
      state = state.changed(state.isr, node, rules.allowsUnclean);
    }
    state = state.withRunning(union(state.running, Set.of(node)));
    return state.hasLeader() ? state : state.changed(state.isr, NOBODY, rules.allowsUnclean);
  }

  /** After {@code kafka-leader-election.sh --election-type unclean}. */
  public Election afterUncleanElection() {
    return hasLeader() ? this : changed(isr, NOBODY, true);
  }

  /**
   * This state, and all that starts of some stopped brokers can lead to, up to the first leader.
   */
  public Set<Election> reachable(Collection<Integer> starting, IntPredicate wasShutdownClean) {
    Set<Election> seen = new LinkedHashSet<>(List.of(this));
    Deque<Election> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      Election state = open.remove();
      state.stopped().stream()
          .filter(node -> !state.hasLeader() && starting.contains(node) && isCandidate(node))
          .map(node -> state.afterStart(node, wasShutdownClean.test(node)))
          .filter(seen::add)
          .forEach(open::add);
    }
    return seen;
  }

  /** The start of any other broker changes nothing. */
  private boolean isCandidate(int node) {
    return rules.allowsUnclean
        || isr.contains(node)
        || elr.contains(node)
        || node == lastKnownLeader;
  }

  /** The brokers that become the leader in some order of the starts. */
  public List<Integer> possibleLeaders(IntPredicate wasShutdownClean) {
    return reachable(replicas(), wasShutdownClean).stream()
        .filter(Election::hasLeader)
        .map(Election::leader)
        .distinct()
        .toList();
  }

  /** Whether a broker is elected if it starts while the partition's other brokers are down. */
  public boolean electsFirst(int node, boolean wasShutdownClean) {
    return !(isr.size() > 1 && isr.contains(node))
        && allDown().afterStart(node, wasShutdownClean).leader == node;
  }

  /** Whether a broker can lead with its log as it is, even if unclean elections are disabled. */
  public boolean canElect(int node, IntPredicate wasShutdownClean) {
    return isr.contains(node) || allDown().possibleLeaders(wasShutdownClean).contains(node);
  }

  /** The metadata cannot show that a broker has died since. */
  private Election allDown() {
    return withoutUncleanSetting().afterStops(replicas());
  }

  private Election changed(Set<Integer> nextIsr, int crashed, boolean mayBeUnclean) {
    Set<Integer> nextElr = new HashSet<>();
    if (rules.hasElr && nextIsr.size() < rules.minIsr) {
      nextElr.addAll(without(union(elr, isr), crashed));
      nextElr.removeAll(nextIsr);
    }
    Set<Integer> eligible = nextIsr.isEmpty() ? nextElr : nextIsr;
    List<Integer> alive = replicas().stream().filter(running::contains).toList();
    Optional<Integer> clean =
        Stream.concat(Stream.of(leader), alive.stream())
            .filter(running::contains)
            .filter(eligible::contains)
            .findFirst();
    if (clean.isPresent()) {
      int node = clean.get();
      return new Election(
          rules,
          node,
          union(nextIsr, Set.of(node)),
          without(nextElr, node),
          NOBODY,
          running,
          node == leader ? way : Way.FROM_ISR_OR_ELR);
    }
    if (eligible.isEmpty() && running.contains(lastKnownLeader)) {
      return ledAloneBy(lastKnownLeader, Way.LAST_KNOWN_LEADER);
    }
    if (mayBeUnclean && !alive.isEmpty()) {
      return ledAloneBy(alive.get(0), Way.UNCLEAN);
    }
    // Without the ELR feature, the last member stays in the ISR.
    return new Election(
        rules,
        NOBODY,
        nextIsr.isEmpty() && !rules.hasElr ? isr : nextIsr,
        Set.copyOf(nextElr),
        rules.hasElr && hasLeader() ? leader : lastKnownLeader,
        running,
        way);
  }

  private Election ledAloneBy(int node, Way how) {
    return new Election(rules, node, Set.of(node), Set.of(), NOBODY, running, how);
  }

  private Election withRunning(Set<Integer> nodes) {
    return new Election(rules, leader, isr, elr, lastKnownLeader, nodes, way);
  }

  private static Set<Integer> without(Set<Integer> nodes, int node) {
    return nodes.stream().filter(each -> each != node).collect(Collectors.toUnmodifiableSet());
  }

  private static Set<Integer> union(Set<Integer> some, Set<Integer> others) {
    return Stream.concat(some.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
  }
}
