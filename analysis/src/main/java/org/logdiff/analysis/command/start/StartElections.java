package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Election;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.PartitionImage;
import org.logdiff.analysis.diagnosis.assess.PartitionRoles;
import org.logdiff.analysis.diagnosis.check.start.ElectionHazard;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.evidence.config.DescribedPartition;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/** The elections that the start of one broker sets off, and what all replicas then truncate. */
final class StartElections {
  private static final int PARTITIONS_NAMED = 3;

  private final EvidenceView view;
  private final BrokerLogDirs own;
  private final BrokerStart.Cluster cluster;
  private final GivenConfig given;
  private final int node;

  private final Map<String, ElectionForecast> forecasts = new HashMap<>();
  private final List<TopicPartition> withUnseenLeader = new ArrayList<>();
  private final List<TopicPartition> afterUnseenElection = new ArrayList<>();
  private final List<TopicPartition> withUnknownIsr = new ArrayList<>();

  StartElections(
      EvidenceView view, BrokerLogDirs own, BrokerStart.Cluster cluster, GivenConfig given) {
    this.view = view;
    this.own = own;
    this.cluster = cluster;
    this.given = given;
    node = own.nodeId().orElse(-1);
  }

  /**
   * @param isShort whether the broker's own log is known to lack committed records
   */
  Optional<Hazard> of(TopicPartition partition, boolean isShort) throws IOException {
    PartitionRoles roles = cluster.rolesOf(partition, own, given);
    Optional<Election> known = roles.atStartOf(node).filter(each -> each.replicas().contains(node));
    Optional<DescribedPartition> described = given.described(partition);
    if (known.isEmpty() || roles.areFilesOutdated()) {
      // A description does not name the last known leader.
      if (!own.wasClean()
          && described
              .filter(now ->
                  now.leader() < 0 && now.replicas().size() > 1 && now.elr().equals(List.of(node)))
              .isPresent()) {
        withUnseenLeader.add(partition);
      }
      return Optional.empty();
    }
    Election state = known.get().afterStop(node);
    if (state.hasLeader()
        && own.inUse(partition).isPresent()
        && !isLeaderGiven(partition, state.leader())
        && hasMissedDoubtfulElection(partition)) {
      afterUnseenElection.add(partition);
    }
    boolean isBeforeFencing =
        known.get().hasLeader()
            && known.get().isr().size() > 1
            && (cluster.isWhollyDown()
                || known.get().isr().stream()
                    .allMatch(each ->
                        cluster.starting().contains(each)
                            && !cluster.copies().of(each).stillRuns()));
    if (isBeforeFencing || cluster.isWhollyDown()) {
      state = state.afterStops(state.replicas());
    }
    if (state.hasLeader() && isShort && known.get().isr().contains(node)) {
      // The controllers may have lost power too, before they could fence any broker.
      forecast(partition, state.afterStops(state.replicas()))
          .ifPresent(next -> forecasts.put(partition.toString(), next.afterCrash()));
    }
    if (state.hasLeader() || state.replicas().size() == 1 || !(isShort || needsLogs(state))) {
      return Optional.empty();
    }
    Optional<ElectionForecast> forecast = forecast(partition, state);
    if (isBeforeFencing) {
      forecast =
          forecast.map(next ->
              next.beforeFencing(FencingOrders.of(known.get(), any -> true).states().values()));
    }
    forecast.ifPresent(next -> forecasts.put(partition.toString(), next));
    return forecast.flatMap(next -> hazardOf(partition, next));
  }

  private Optional<Hazard> hazardOf(TopicPartition partition, ElectionForecast forecast) {
    List<Election> inAnyOrder = forecast.electionsAtStartOf(node, forecast.state().stopped());
    // Nothing shows which of the other brokers are already up again, and wait for the quorum.
    List<Election> elections =
        forecast.isBeforeFencing()
            ? inAnyOrder
            : forecast.electionsAtStartOf(node, cluster.starting());
    if (elections.stream().anyMatch(each -> needsUnseenLog(each, forecast))) {
      withUnseenLeader.add(partition);
    }
    Path directory =
        own.inUse(partition).orElseGet(() -> own.first().resolve(partition.toString()));
    // A short last known leader that starts now is elected when the ELR has emptied.
    List<Election> withLater =
        Stream.concat(
                elections.stream()
                    .filter(each ->
                        !forecast.isBeforeFencing() || isToldOnlyHere(each.leader(), forecast)),
                inAnyOrder.stream().filter(each -> each.leader() == node))
            .toList();
    return forecast
        .gravestOf(withLater)
        .flatMap(loss -> ElectionHazard.of(loss, node, directory, this::name));
  }

  /** A short broker that is asked about too gets a finding of its own. */
  private boolean isToldOnlyHere(int leader, ElectionForecast forecast) {
    return !cluster.starting().contains(leader)
        && forecast.tails().stream().anyMatch(tail -> tail.recipient() == leader);
  }

  /**
   * Without the ISR, the shortest replica may be the one that this start gets elected.
   *
   * @param hasLostEnd whether the broker's own checkpoints show that its log was longer
   */
  void noteUnknownIsr(TopicPartition partition, boolean hasLostEnd) throws IOException {
    if (cluster.rolesOf(partition, own, given).atStartOf(node).isEmpty()
        && (hasLostEnd || mayElectShortLog(partition))) {
      withUnknownIsr.add(partition);
    }
  }

  /** On ZooKeeper, every restarted broker is behind and has no metadata, so that is no sign. */
  private boolean mayElectShortLog(TopicPartition partition) throws IOException {
    return !cluster.metadata().isOnZooKeeper(own.meta(own.first()))
        && !partition.equals(PartitionStart.METADATA)
        && cluster.metadata().topic(partition.topic()).isEmpty()
        && given.described(partition).filter(now -> now.leader() >= 0).isEmpty()
        && own.inUse(partition).isPresent()
        && cluster.nodes().size() > 1
        && cluster.nodes().stream()
                .flatMap(each -> each.inUse(partition).stream())
                .map(directory -> PartitionCopy.of(view, directory, partition).logEndOffset())
                .distinct()
                .count()
            > 1;
  }

  /**
   * Only the leader's log shows where its epoch begins: a follower notes an epoch with the first
   * batch that it fetches.
   */
  private boolean isLeaderGiven(TopicPartition partition, int leader) {
    return cluster.nodes().stream()
        .anyMatch(
            each -> each.nodeId().equals(Optional.of(leader)) && each.inUse(partition).isPresent());
  }

  /**
   * Whether another broker was elected uncleanly, or after a crash, since this one left the ISR.
   */
  private boolean hasMissedDoubtfulElection(TopicPartition partition) {
    List<PartitionEvent> events = history(partition);
    int inIsr =
        events.stream()
            .filter(event -> !event.isOutOfSync(node))
            .mapToInt(PartitionEvent::leaderEpoch)
            .max()
            .orElse(-1);
    Leadership leadership =
        new Leadership(
            cluster.metadata(), partition.topic(), events, any -> MetadataLogEnd.NONE, Map.of());
    return !leadership.truncatingElectionsAfter(inIsr).isEmpty();
  }

  private List<PartitionEvent> history(TopicPartition partition) {
    return cluster.metadata().partition(partition).map(PartitionHistory::events).orElse(List.of());
  }

  /** A leader that has crashed may have lost records that only an unseen replica still has. */
  private boolean needsUnseenLog(Election elected, ElectionForecast forecast) {
    Set<Integer> seen = forecast.logs().keySet();
    return elected.way() == Election.Way.UNCLEAN || !forecast.wasShutdownClean(elected.leader())
        ? !seen.containsAll(elected.replicas())
        : elected.leader() != node && !seen.contains(elected.leader());
  }

  /** The checkpoints are enough to judge a clean election after a clean shutdown. */
  private boolean needsLogs(Election state) {
    return !own.wasClean()
        || state.reachable(state.replicas(), cluster::wasShutdownClean).stream()
            .anyMatch(each -> each.way() != Election.Way.FROM_ISR_OR_ELR);
  }

  private Optional<ElectionForecast> forecast(TopicPartition partition, Election state)
      throws IOException {
    try (PartitionImage opened =
        PartitionImage.open(
            partition, cluster.copies().sourcesOf(partition), cluster.metadata(), given)) {
      return opened.electionFrom(state);
    }
  }

  private String name(int id) {
    return cluster.nodes().stream()
        .filter(each -> each.nodeId().equals(Optional.of(id)))
        .findFirst()
        .orElseThrow()
        .name();
  }

  /** By the name of the partition. */
  Map<String, ElectionForecast> forecasts() {
    return forecasts;
  }

  /** The partitions that {@link #notes} are about. */
  List<TopicPartition> unchecked() {
    return Stream.of(withUnseenLeader, afterUnseenElection, withUnknownIsr)
        .flatMap(List::stream)
        .distinct()
        .sorted()
        .toList();
  }

  List<NotExamined> notes() {
    String truncated = "what the replicas of %s truncate";
    String unseen =
        ", whose leader may lack committed records. Give the other nodes' log dirs with --beside";
    return Stream.of(
            note(withUnseenLeader, truncated, "this start sets off an election" + unseen),
            note(afterUnseenElection, truncated, "this broker has missed an election" + unseen),
            note(
                withUnknownIsr,
                "whether a short replica can be elected leader of %s",
                "no metadata shows the ISR. Start this broker only if kafka-topics.sh --describe shows another leader; on ZooKeeper, give that output with --config"))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<NotExamined> note(List<TopicPartition> partitions, String what, String why) {
    List<String> names = partitions.stream().map(Shown::partition).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                own.name(), what.formatted(Words.some(names, PARTITIONS_NAMED)), why, true));
  }
}
