package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FollowerLag;
import org.logdiff.analysis.diagnosis.assess.PartitionImage;
import org.logdiff.analysis.diagnosis.assess.PartitionRoles;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.evidence.config.DescribedPartition;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.ConfigSetting;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Who led a partition and who was in sync, by the cluster's metadata. Everything is ordered by
 * leader epochs and by offsets of the metadata log, so nobody's clock is needed.
 */
public final class Leadership {
  /** No metadata tells. */
  public static final Leadership UNKNOWN =
      new Leadership(
          ClusterMetadataLog.read(new EvidenceView(), List.of(), Set.of()),
          "",
          List.of(),
          replica -> MetadataLogEnd.NONE,
          Map.of());

  /** {@code MetadataVersion.IBP_3_7_IV0}. */
  private static final int FIRST_LEVEL_OF_3_7 = 15;

  private static final int MOST_REIGNS = 12;

  private final ClusterMetadataLog metadata;
  private final String topic;
  private final List<PartitionEvent> events;
  private final Function<Replica, MetadataLogEnd> metadataEnds;
  private final Map<Integer, String> names;

  /** By the last event, else by a description; empty if neither tells. */
  private final Optional<List<Integer>> isr;

  /** Null unless the brokers' text logs reach further back than the events. */
  private final LoggedHistory logged;

  /** Each differing key asks for them. Null until then. */
  private volatile List<PartitionEvent> truncatingElections;

  /**
   * @param events of the partition, in order
   * @param metadataEnds where a broker's own copy of the metadata log ends, as {@code BrokerCopies}
   *     has it
   * @param names of the brokers that were given, by node id
   */
  public Leadership(
      ClusterMetadataLog metadata,
      String topic,
      List<PartitionEvent> events,
      Function<Replica, MetadataLogEnd> metadataEnds,
      Map<Integer, String> names) {
    this(
        metadata,
        topic,
        events,
        metadataEnds,
        names,
        events.isEmpty() || metadata.endsAtNewerRecord()
            ? Optional.empty()
            : Optional.of(events.getLast().isr()),
        null);
  }

  private Leadership(
      ClusterMetadataLog metadata,
      String topic,
      List<PartitionEvent> events,
      Function<Replica, MetadataLogEnd> metadataEnds,
      Map<Integer, String> names,
      Optional<List<Integer>> isr,
      LoggedHistory logged) {
    this.logged = logged;
    this.names = names;
    this.isr = isr;
    this.metadata = metadata;
    this.topic = topic;
    this.events = events;
    this.metadataEnds = metadataEnds;
  }

  /** A broker has one name in a report: that of its directory, if one was given. */
  public String nameOf(int nodeId) {
    return names.getOrDefault(nodeId, "broker " + nodeId);
  }

  /** Without metadata: a description has the ISR of one moment, and no elections. */
  static Leadership without(Optional<DescribedPartition> described) {
    return new Leadership(
        UNKNOWN.metadata,
        "",
        List.of(),
        UNKNOWN.metadataEnds,
        UNKNOWN.names,
        described.map(DescribedPartition::isr),
        null);
  }

  /** The same, with the elections that the brokers' text logs show. */
  public Leadership with(LoggedHistory history, Map<Integer, String> brokerNames) {
    return new Leadership(metadata, topic, events, metadataEnds, brokerNames, isr, history);
  }

  public Optional<LoggedHistory> logged() {
    return Optional.ofNullable(logged);
  }

  /** The {@link #events}, and before them the states that the brokers' text logs show. */
  public List<PartitionEvent> past() {
    return logged == null ? events : logged.events();
  }

  public List<PartitionEvent> events() {
    return events;
  }

  /** The time of the metadata log's last record. There must be such a log. */
  public long lastRecordMs() {
    return metadata.lastRecordMs();
  }

  /** When a broker has registered, which it does at each start. */
  List<Long> startsMs(int nodeId) {
    return metadata.brokerEvents(nodeId).stream()
        .filter(event -> event.kind() == BrokerEvent.Kind.REGISTERED)
        .map(BrokerEvent::timestampMs)
        .toList();
  }

  /**
   * For how long the partition had no leader during an absence that is over. Nothing is written or
   * compacted then for a follower to miss.
   */
  public long leaderlessMs(ClusterWord.Absence absence) {
    long fromMs = absence.fromMs();
    long untilMs = absence.isOver() ? absence.untilMs() : fromMs;
    return IntStream.range(1, events.size())
        .filter(i -> events.get(i - 1).leader() < 0)
        .mapToLong(i ->
            Math.max(
                0,
                Math.min(untilMs, events.get(i).timestampMs())
                    - Math.max(fromMs, events.get(i - 1).timestampMs())))
        .sum();
  }

  PartitionImage stateOf(
      TopicPartition partition, GivenConfig given, boolean isOnZooKeeper, List<Replica> replicas) {
    return PartitionImage.of(partition, metadata, given, isOnZooKeeper, events, replicas);
  }

  /** See {@link LeaderHistory#maySkipMarkers(ClusterMetadataLog)}. */
  boolean maySkipMarkers() {
    return LeaderHistory.maySkipMarkers(metadata);
  }

  /** The events, or none if the last of them is known not to be the present state. */
  List<PartitionEvent> eventsUpToNow() {
    return metadata.endsAtNewerRecord() ? List.of() : events;
  }

  /** Whether no damage hides later changes. */
  public boolean isWhole() {
    return logged != null || metadata.isReadToTheEnd();
  }

  /** Whether all elections are known after one leader epoch, up to that of another. */
  public boolean knowsElections(int afterEpoch, int untilEpoch) {
    return (logged != null && logged.knowsElections(afterEpoch, untilEpoch))
        || (!events.isEmpty()
            && events.get(0).leaderEpoch() <= afterEpoch
            && last().leaderEpoch() >= untilEpoch);
  }

  /** The elections from outside the ISR and the eligible leader replicas, after a leader epoch. */
  public List<PartitionEvent> uncleanElectionsAfter(int leaderEpoch) {
    List<PartitionEvent> elections = new ArrayList<>();
    int epochBefore = -1;
    for (PartitionEvent event : past()) {
      if (event.isUnclean()
          && event.leader() >= 0
          && event.leaderEpoch() > Math.max(leaderEpoch, epochBefore)) {
        elections.add(event);
      }
      epochBefore = event.leaderEpoch();
    }
    return elections;
  }

  /**
   * The elections after one leader epoch, up to another, whose winner has restarted without a
   * controlled shutdown since it was last in the ISR, in that first epoch or later. Without the
   * ELR, Kafka does not mark the return of the last leader as unclean.
   */
  List<PartitionEvent> returnsAfterCrashes(int afterEpoch, int untilEpoch) {
    return IntStream.range(1, events.size())
        .filter(i ->
            events.get(i).leader() >= 0 && events.get(i - 1).leader() != events.get(i).leader())
        .mapToObj(events::get)
        .filter(event -> afterEpoch < event.leaderEpoch() && event.leaderEpoch() <= untilEpoch)
        .filter(event -> followsCrash(event, afterEpoch))
        .toList();
  }

  /**
   * The elections after a leader epoch whose winner may have lacked committed records, in order.
   */
  public List<PartitionEvent> truncatingElectionsAfter(int leaderEpoch) {
    if (truncatingElections == null) {
      truncatingElections =
          Stream.concat(
                  uncleanElectionsAfter(-1).stream(),
                  returnsAfterCrashes(-1, Integer.MAX_VALUE).stream())
              .distinct()
              .sorted(Comparator.comparingInt(PartitionEvent::leaderEpoch))
              .toList();
    }
    return truncatingElections.stream().filter(each -> each.leaderEpoch() > leaderEpoch).toList();
  }

  /** The elections whose winner has replaced all its log dirs since it was last in sync. */
  public List<PartitionEvent> electionsWithNewLogDirs() {
    List<PartitionEvent> elections = new ArrayList<>();
    Map<Integer, Long> inSyncAtOffset = new HashMap<>();
    int previousLeader = -1;
    for (PartitionEvent event : events) {
      Long since = inSyncAtOffset.get(event.leader());
      if (event.leader() != previousLeader
          && since != null
          && metadata.hasReplacedLogDirs(event.leader(), since, event.at().offset())) {
        elections.add(event);
      }
      if (event.leader() >= 0) {
        event.isr().forEach(node -> inSyncAtOffset.put(node, event.at().offset()));
      }
      previousLeader = event.leader();
    }
    return elections;
  }

  public boolean isOfPreviousLeader(PartitionEvent election) {
    return ledBefore(election).stream()
        .limit(1)
        .anyMatch(before -> before.leader() == election.leader());
  }

  /**
   * Until when an election's winner had last been in the ISR under a leader; 0 if that is unknown.
   */
  long winnerInSyncUntilMs(PartitionEvent election) {
    List<PartitionEvent> all = past();
    for (int i = all.indexOf(election); i > 0; i--) {
      if (all.get(i - 1).leader() >= 0 && all.get(i - 1).isr().contains(election.leader())) {
        return all.get(i).timestampMs();
      }
    }
    return 0;
  }

  private boolean followsCrash(PartitionEvent election, int sinceEpoch) {
    long inIsrOffset =
        events.subList(0, events.indexOf(election)).stream()
            .filter(state ->
                state.leader() >= 0
                    && state.leaderEpoch() >= sinceEpoch
                    && state.isr().contains(election.leader()))
            .mapToLong(state -> state.at().offset())
            .max()
            .orElse(Long.MAX_VALUE);
    boolean isShuttingDown = false;
    for (BrokerEvent event : metadata.brokerEvents(election.leader())) {
      if (event.kind() == BrokerEvent.Kind.REGISTERED) {
        if (event.at().offset() > inIsrOffset) {
          return !isShuttingDown && event.at().offset() < election.at().offset();
        }
        isShuttingDown = false;
      }
      isShuttingDown |= event.kind() == BrokerEvent.Kind.CONTROLLED_SHUTDOWN;
    }
    return false;
  }

  /** The states before an event in which the partition had a leader, the latest first. */
  public List<PartitionEvent> ledBefore(PartitionEvent event) {
    List<PartitionEvent> led = new ArrayList<>(past().subList(0, past().indexOf(event)));
    led.removeIf(state -> state.leader() < 0);
    Collections.reverse(led);
    return led;
  }

  /** Whether the last state that is known has a replica in the ISR. */
  public boolean isInSync(Replica replica) {
    return isr.isPresent() && replica.nodeId().filter(isr.get()::contains).isPresent();
  }

  /** The node id of the leader, or of the last one if there is none now; -1 if unknown. */
  public int lastLeader() {
    return PartitionRoles.lastLeader(events);
  }

  /** With eligible leader replicas, the ISR of a partition without a leader is empty. */
  public boolean hasEmptyIsr() {
    return isr.filter(List::isEmpty).isPresent();
  }

  /** Whether it is known to be out of the ISR in that state. */
  public boolean isOutOfSync(Replica replica) {
    return isr.isPresent() && replica.nodeId().isPresent() && !isInSync(replica);
  }

  /** See {@link FollowerLag#wasReadEarlier}. Damage in the metadata log can hide the latest ISR. */
  boolean wasReadEarlier(Replica replica, List<Replica> all) {
    return new FollowerLag(events)
        .wasReadEarlier(
            replica,
            all,
            isr.filter(any -> events.isEmpty() || isWhole()),
            this::metadataEndOffset);
  }

  private OptionalLong metadataEndOffset(Replica replica) {
    long offset = metadataEnds.apply(replica).offset();
    return offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
  }

  /**
   * Whether a replica's broker is known to have been copied before a time on the controller's
   * clock.
   */
  public boolean wasCopiedBefore(Replica replica, long timeMs) {
    long copiedMs = metadataEnds.apply(replica).timestampMs();
    return 0 <= copiedMs && copiedMs < timeMs;
  }

  /** The node ids of the ISR members that are as good a source as the longer logs. */
  public Set<Integer> copiedEarlier(List<Replica> all) {
    return all.stream()
        .filter(each -> isInSync(each) && isWhole() && each.copy().mayStillRun())
        .filter(
            each -> wasReadEarlier(each, all) || new FollowerLag(events).canFetchAllOf(each, all))
        .flatMap(each -> each.nodeId().stream())
        .collect(Collectors.toSet());
  }

  /**
   * The state that the last leader before an election went by; empty if that is not known. Its own
   * copy of the metadata log tells: the controller also takes followers out of the ISR of a leader
   * that is dead already. A leader that has asked for the change itself knows it sooner.
   */
  Optional<PartitionEvent> knownToLeaderBefore(PartitionEvent election, Replica leader) {
    OptionalLong end =
        events.indexOf(election) > 0 ? metadataEndOffset(leader) : OptionalLong.empty();
    return ledBefore(election).stream()
        .filter(state ->
            end.isPresent() && (state.at().offset() < end.getAsLong() || !isByFencing(state)))
        .findFirst();
  }

  /** The controller writes a fencing and the changes that it causes in one batch. */
  private boolean isByFencing(PartitionEvent change) {
    return change.replicas().stream()
        .flatMap(node -> metadata.brokerEvents(node).stream())
        .anyMatch(event ->
            event.kind() == BrokerEvent.Kind.FENCED
                && event.at().timestampMs() == change.timestampMs());
  }

  /** Whether a broker has served since an event, and so may have truncated its log. */
  boolean hasRunSince(int nodeId, PartitionEvent event) {
    return metadata.brokerEvents(nodeId).stream()
        .reduce((earlier, later) -> later)
        .map(last ->
            last.kind() != BrokerEvent.Kind.FENCED || last.at().offset() > event.at().offset())
        .orElse(true);
  }

  /**
   * The min.insync.replicas in force ever since a state; empty if it was set later, or only in a
   * properties file. Source: {@code Partition.effectiveMinIsr}, Kafka 4.4.0.
   */
  Optional<Integer> minInSyncReplicasSince(PartitionEvent state) {
    return metadata
        .config(topic, "min.insync.replicas", state.leader())
        .filter(setting -> setting.at().offset() <= state.at().offset())
        .flatMap(ConfigSetting::value)
        .map(String::strip)
        .filter(value -> value.matches("\\d{1,9}"))
        .map(value -> Math.min(Integer.parseInt(value), state.replicas().size()));
  }

  /**
   * Whether a leader commits nothing while its ISR is below min.insync.replicas. Source: {@code
   * Partition.maybeIncrementLeaderHW}, which has that test in 3.7.0 and not in 3.6.2.
   */
  boolean commitsNothingBelowMinIsr(int nodeId) {
    return metadata.metadataVersion(nodeId).orElse(0) >= FIRST_LEVEL_OF_3_7;
  }

  private PartitionEvent last() {
    return events.get(events.size() - 1);
  }

  /** Who led from when to when, the latest first. */
  public List<TimelineEntry> latestReigns() {
    List<TimelineEntry> reigns = new ArrayList<>();
    Long untilMs = null;
    for (int i = events.size() - 1; i >= 0 && reigns.size() < MOST_REIGNS; i--) {
      PartitionEvent event = events.get(i);
      if (i == 0 || events.get(i - 1).leader() != event.leader()) {
        if (event.leader() >= 0) {
          reigns.add(
              new TimelineEntry(
                  Confidence.OBSERVED,
                  nameOf(event.leader())
                      + (untilMs == null ? " has been the leader since" : " was the leader")
                      + (event.isUnclean() ? ", after an unclean election" : ""),
                  null,
                  event.timestampMs(),
                  untilMs));
        }
        untilMs = event.timestampMs();
      }
    }
    return reigns;
  }
}
