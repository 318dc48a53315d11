package org.logdiff.analysis.diagnosis.transaction.health;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.transaction.health.MissingState.Why;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.StateCoverage;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.TransactionStatus;
import org.logdiff.format.message.InternalTopic;

/**
 * Decides whether the copies of {@code __transaction_state} are recent enough to speak of some data
 * (docs/reference/transactions.md, "The proof for an abort"). Serves several threads.
 */
public final class Coordinators {
  /** The default of transaction.state.log.num.partitions. */
  private static final int USUAL_PARTITIONS = 50;

  private final EvidenceView view;
  private final List<Path> logDirs;
  private final OptionalInt partitionCount;
  private final GivenConfig config;
  private ClusterMetadataLog metadata;
  private BrokerCopies brokerCopies;
  private Boolean isClusterStopped;
  private List<FetchManifest.StateIsr> fetchedIsrs;

  /** By partition. Each producer without an entry asks about all of the partitions. */
  private final Map<Integer, Optional<ShortIsr>> shortIsrs = new HashMap<>();

  private final Map<Integer, Boolean> offline = new HashMap<>();

  /** Whether a coordinator still finds an entry, by {@link Invariant#COORDINATOR_PARTITION}. */
  enum Ownership {
    OWNED,
    /**
     * The transactional id hashes to another partition, but its coordinator may not know that yet.
     */
    IN_DOUBT,
    /** Every broker that can lead the entry's partition looks for the id in another partition. */
    ORPHANED
  }

  /**
   * @param partitionCount of {@code __transaction_state}, if a running cluster has said so
   */
  public Coordinators(
      EvidenceView view, List<Path> logDirs, OptionalInt partitionCount, GivenConfig config) {
    this.config = config;
    this.view = view;
    this.logDirs = List.copyOf(logDirs);
    this.partitionCount = partitionCount;
  }

  /** What keeps the log from showing all that coordinators have done about the data; or nothing. */
  List<MissingState> missing(
      TransactionCoordinatorLog log, TopicPartition partition, OpenData data, ReplicaAge age) {
    long producerId = data.producerId();
    // Such a producer cannot begin a transaction at the data's epoch, however old the copy is.
    boolean isOver =
        log.isRetired(producerId) || log.endOfEpoch(producerId, data.epoch()).isPresent();
    Map<Why, List<Integer>> missing = new EnumMap<>(Why.class);
    for (int number : possibleOwners(log, producerId)) {
      StateCoverage coverage = log.coverage().get(number);
      Why why;
      if (coverage == null) {
        why = isOffline(number) ? Why.OFFLINE : Why.ABSENT;
      } else if (!coverage.isIntact() || !log.isConsistent(producerId)) {
        why = Why.UNREADABLE;
      } else if (isOver
          || isNewer(log, number, partition, data, age)
          || endsInOrphan(log, producerId)
          || log.presentEntryOf(producerId).filter(Coordinators::isEpochExhausted).isPresent()) {
        continue;
      } else {
        why =
            isOffline(number)
                ? Why.OFFLINE
                : coverage.lacksTail() ? Why.HIGH_WATERMARK_STUCK : Why.OLDER;
      }
      missing.computeIfAbsent(why, any -> new ArrayList<>()).add(number);
    }
    if (missing.isEmpty()
        && log.of(producerId).isEmpty()
        && partitionCount.isEmpty()
        && partitions().isEmpty()) {
      // The default number only suggests which partitions to ask for. It proves no lack of an
      // entry.
      return List.of(new MissingState(Why.UNCOUNTED, List.of(log.coverage().size())));
    }
    return missing.entrySet().stream()
        .map(each -> new MissingState(each.getKey(), List.copyOf(each.getValue())))
        .toList();
  }

  /**
   * Whether the producer id can never commit again, whatever a later copy would show. With
   * transaction.version=2 every end raises the epoch, which overflows here (KAFKA-20090). Kafka
   * 4.2.1 can neither commit nor abort, and Kafka 4.4.0 can only abort ({@code
   * TransactionMetadata.prepareFenceProducerEpoch} and {@code prepareAbortOrCommit}).
   */
  public static boolean isEpochExhausted(CoordinatorEntry entry) {
    return entry.status() == TransactionStatus.ONGOING
        && entry.speaksProtocol2()
        && entry.producerEpoch() == Short.MAX_VALUE;
  }

  /**
   * Whether the metadata logs of all brokers with a partition of the topic end before an election.
   */
  boolean areCopiedBefore(
      TransactionCoordinatorLog log, CoordinatorEntry entry, PartitionEvent election) {
    return log.currentAsOfMs(entry.producerId()) < election.timestampMs()
        && copies().sourcesOf(entry.log()).stream()
            .mapToLong(each ->
                each.logDir()
                    .nodeId()
                    .map(node -> copies().metadataEndOf(node).offset())
                    .orElse(-1L))
            .allMatch(offset -> 0 <= offset && offset < election.at().offset());
  }

  /** No coordinator can add to such an entry, so no later copy would show more. */
  private boolean endsInOrphan(TransactionCoordinatorLog log, long producerId) {
    return log.presentEntryOf(producerId)
        .filter(entry -> entry.status() == TransactionStatus.ONGOING && isOrphaned(log, entry))
        .isPresent();
  }

  /** Whether the log dirs have each partition that may own a producer, however old the copy is. */
  public boolean hasAllPossibleOwners(TransactionCoordinatorLog log, long producerId) {
    return !log.coverage().isEmpty()
        && log.coverage().keySet().containsAll(possibleOwners(log, producerId));
  }

  /** Whether no coordinator will ever look at an entry again. */
  public boolean isOrphaned(TransactionCoordinatorLog log, CoordinatorEntry entry) {
    return ownership(log, entry) == Ownership.ORPHANED;
  }

  private List<Integer> possibleOwners(TransactionCoordinatorLog log, long producerId) {
    List<CoordinatorEntry> entries = log.of(producerId);
    if (!entries.isEmpty()) {
      return List.of(entries.get(entries.size() - 1).log().partition());
    }
    int count =
        partitionCount.orElseGet(
            () -> partitions().isEmpty() ? USUAL_PARTITIONS : partitions().size());
    int given = log.coverage().keySet().stream().mapToInt(number -> number + 1).max().orElse(0);
    return IntStream.range(0, Math.max(count, given)).boxed().toList();
  }

  private boolean isNewer(
      TransactionCoordinatorLog log,
      int number,
      TopicPartition partition,
      OpenData data,
      ReplicaAge age) {
    StateCoverage coverage = log.coverage().get(number);
    boolean isFetchedLater = coverage.fetchedFromMs() >= age.seenMs(data.lastOffset());
    boolean isFetched = coverage.fetchedFromMs() >= 0;
    if (isFetched && age.earlier() != null) {
      return isFetchedLater; // the order of logdiff's own requests outweighs the brokers' clocks
    }
    long writtenByMs =
        Math.min(data.last().latestMs(), isFetched ? Long.MAX_VALUE : age.fetchedUntilMs());
    long copiedMs = coverage.asOfMs() - OutlookJudge.CLOCKS_APART_MS;
    return isFetchedLater
        || coverage.checkpoints().stream()
            .anyMatch(checkpoint ->
                checkpoint.highWatermarks().offset(partition).orElse(-1) > data.lastOffset()
                    && isOfCoordinator(number, checkpoint))
        // The first comparison spares most transactions the alignment.
        || (copiedMs > writtenByMs
            && copiedMs - new OpenDataOwners(log, partition, data, false).coordinatorLeadMs()
                > writtenByMs);
  }

  /**
   * A broker checkpoints the high watermarks of all partitions of a log dir at once ({@code
   * ReplicaManager.checkpointHighWatermarks}, Kafka 4.4.0). Only the leader's is not behind.
   */
  private boolean isOfCoordinator(int number, StateCoverage.Checkpoint checkpoint) {
    Optional<PartitionEvent> led =
        Optional.ofNullable(partitions().get(number))
            .flatMap(history ->
                history.events().stream()
                    .filter(event -> event.leader() >= 0)
                    .reduce((earlier, later) -> later));
    return led.filter(event ->
            event.leader() == checkpoint.nodeId()
                && event.leaderEpoch() == checkpoint.leaderEpoch())
        .isPresent();
  }

  /**
   * A broker reads the number of partitions once, after it has registered ({@code
   * BrokerMetadataPublisher.initializeManagers}, Kafka 4.2.1). Until its next start it serves the
   * ids of the old number.
   */
  Ownership ownership(TransactionCoordinatorLog log, CoordinatorEntry entry) {
    String id = entry.transactionalId();
    int number = entry.log().partition();
    int given = log.coverage().keySet().stream().mapToInt(each -> each + 1).max().orElse(0);
    int known = Math.max(partitionCount.orElse(0), partitions().size());
    boolean wasRaisedFromDefault =
        given > USUAL_PARTITIONS
            && given == log.coverage().size()
            && InternalTopic.partitionFor(id, USUAL_PARTITIONS) == number;
    int count = known >= given ? known : wasRaisedFromDefault ? given : 0;
    if (count == 0
        || InternalTopic.partitionFor(id, count) == number
        || IntStream.range(number + 1, count)
            .noneMatch(old -> InternalTopic.partitionFor(id, old) == number)) {
      return Ownership.OWNED;
    }
    PartitionHistory history = partitions().get(number);
    PartitionHistory highest = partitions().get(count - 1);
    if (history == null || highest == null || !metadata().isReadToTheEnd()) {
      return Ownership.IN_DOUBT;
    }
    long raisedAtOffset = highest.events().get(0).at().offset();
    int firstEpoch = Integer.MAX_VALUE;
    for (int i = history.events().size() - 1; i >= 0; i--) {
      PartitionEvent event = history.events().get(i);
      if (event.leader() >= 0
          && !hasRegistered(event.leader(), raisedAtOffset, event.at().offset())) {
        break;
      }
      firstEpoch = event.leader() >= 0 ? event.leaderEpoch() : firstEpoch;
    }
    int restartedEpoch = firstEpoch;
    // The copy must reach into that epoch, or an earlier coordinator may have decided otherwise.
    boolean isOrphaned =
        entry.leaderEpoch() < restartedEpoch
            && history.last().replicas().stream()
                .allMatch(node -> hasRegistered(node, raisedAtOffset, Long.MAX_VALUE))
            && log.coverage().get(number).checkpoints().stream()
                .anyMatch(copy -> copy.leaderEpoch() >= restartedEpoch);
    return isOrphaned ? Ownership.ORPHANED : Ownership.IN_DOUBT;
  }

  /** Whether a broker has registered between two offsets of the metadata log. */
  private boolean hasRegistered(int node, long afterOffset, long beforeOffset) {
    return metadata().brokerEvents(node).stream()
        .anyMatch(event ->
            event.kind() == BrokerEvent.Kind.REGISTERED
                && event.at().offset() > afterOffset
                && event.at().offset() < beforeOffset);
  }

  /**
   * The latest time in the internal topics; -1 without the metadata log, which alone is never idle.
   */
  long newestMs(TransactionCoordinatorLog log) {
    return partitions().isEmpty()
        ? -1
        : log.coverage().values().stream()
            .mapToLong(StateCoverage::asOfMs)
            .reduce(metadata().lastRecordMs(), Math::max);
  }

  private synchronized boolean isOffline(int number) {
    return offline.computeIfAbsent(
        number,
        _ -> {
          PartitionHistory history = partitions().get(number);
          return (history != null && history.last().leader() < 0) || wasOfflineAtFetch(number);
        });
  }

  private boolean wasOfflineAtFetch(int number) {
    return fetchedIsr(number).filter(each -> each.isr().isEmpty()).isPresent();
  }

  private synchronized Optional<FetchManifest.StateIsr> fetchedIsr(int number) {
    if (fetchedIsrs == null) {
      fetchedIsrs =
          copies().fetchManifests().flatMap(each -> each.stateIsrs().stream()).distinct().toList();
    }
    return fetchedIsrs.stream()
        .filter(each -> each.partition() == number)
        .max(Comparator.comparingLong(FetchManifest.StateIsr::describedAtMs));
  }

  /**
   * Whether a partition has no leader, and not merely because the whole cluster is stopped.
   *
   * @param history of the transaction's own partition
   */
  boolean isDown(int number, LeaderHistory history) {
    return isOffline(number)
        && (wasOfflineAtFetch(number)
            || !partitions().keySet().stream().allMatch(this::isOffline)
            || history.events().stream()
                .reduce((earlier, later) -> later)
                .filter(last -> last.leader() >= 0 && copies().of(last.leader()).mayStillRun())
                .isPresent());
  }

  /** Whether a partition that may have a producer's entry takes no writes. */
  boolean mayBeBlocked(MissingState missing) {
    return missing.isBlocked()
        || (missing.partitions().stream()
                .flatMap(number -> shortIsr(number).stream())
                .anyMatch(ShortIsr::refusesWrites)
            && !isClusterStopped());
  }

  synchronized Optional<ShortIsr> shortIsr(int number) {
    return shortIsrs.computeIfAbsent(
        number,
        _ ->
            ShortIsr.of(
                    new TopicPartition(TransactionCoordinatorLog.TOPIC, number), metadata(), config)
                .or(() -> fetchedIsr(number).flatMap(ShortIsr::of))
                .map(isr -> isr.ofCoordinator(number)));
  }

  /** Whether each coordinator is known to be gone, or to have shut down cleanly. */
  synchronized boolean isClusterStopped() {
    if (isClusterStopped == null) {
      BrokerCopies copies = copies();
      List<Integer> stopped =
          copies.nodeIds().stream().filter(node -> copies.of(node).wasStoppedCleanly()).toList();
      isClusterStopped =
          partitions().isEmpty()
              ? !stopped.isEmpty() && stopped.containsAll(copies.nodeIds())
              : partitions().values().stream()
                  .map(history -> history.last().leader())
                  .allMatch(leader -> leader < 0 || stopped.contains(leader));
    }
    return isClusterStopped;
  }

  /** Of {@code __transaction_state}; none without a metadata log. */
  private Map<Integer, PartitionHistory> partitions() {
    return metadata()
        .topic(TransactionCoordinatorLog.TOPIC)
        .map(TopicHistory::partitions)
        .orElse(Map.of());
  }

  private synchronized ClusterMetadataLog metadata() {
    if (metadata == null) {
      metadata = ClusterMetadataLog.read(view, logDirs, Set.of(TransactionCoordinatorLog.TOPIC));
    }
    return metadata;
  }

  private synchronized BrokerCopies copies() {
    if (brokerCopies == null) {
      brokerCopies = new BrokerCopies(view, logDirs, this::metadata);
    }
    return brokerCopies;
  }
}
