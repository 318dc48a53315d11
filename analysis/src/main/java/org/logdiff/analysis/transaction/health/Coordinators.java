package org.logdiff.analysis.transaction.health;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.transaction.health.MissingState.Why;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.PartitionHistory;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.witness.coverage.StateCoverage;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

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
  private Map<Integer, PartitionHistory> partitions;

  /**
   * @param partitionCount of {@code __transaction_state}, if a running cluster has said so
   */
  public Coordinators(EvidenceView view, List<Path> logDirs, OptionalInt partitionCount) {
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
      } else if (isOver || isNewer(number, coverage, partition, data, age)) {
        continue;
      } else {
        why = isOffline(number) ? Why.OFFLINE : Why.OLDER;
      }
      missing.computeIfAbsent(why, any -> new ArrayList<>()).add(number);
    }
    return missing.entrySet().stream()
        .map(each -> new MissingState(each.getKey(), List.copyOf(each.getValue())))
        .toList();
  }

  /** Whether the log dirs have each partition that may own a producer, however old the copy is. */
  public boolean hasAllPossibleOwners(TransactionCoordinatorLog log, long producerId) {
    return !log.coverage().isEmpty()
        && log.coverage().keySet().containsAll(possibleOwners(log, producerId));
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
      int number, StateCoverage coverage, TopicPartition partition, OpenData data, ReplicaAge age) {
    long writtenByMs = Math.min(data.last().latestMs(), age.fetchedUntilMs());
    return coverage.fetchedFromMs() >= age.fetchedUntilMs()
        || coverage.asOfMs() - OutlookJudge.CLOCKS_APART_MS > writtenByMs
        || coverage.checkpoints().stream()
            .anyMatch(
                checkpoint ->
                    checkpoint.highWatermarks().offset(partition).orElse(-1) > data.lastOffset()
                        && isOfCoordinator(number, checkpoint));
  }

  /**
   * A broker checkpoints the high watermarks of all partitions of a log dir at once ({@code
   * ReplicaManager.checkpointHighWatermarks}, Kafka 4.4.0). Only the leader's is not behind.
   */
  private boolean isOfCoordinator(int number, StateCoverage.Checkpoint checkpoint) {
    Optional<PartitionEvent> led =
        Optional.ofNullable(partitions().get(number))
            .flatMap(
                history ->
                    history.events().stream()
                        .filter(event -> event.leader() >= 0)
                        .reduce((earlier, later) -> later));
    return led.filter(
            event ->
                event.leader() == checkpoint.nodeId()
                    && event.leaderEpoch() == checkpoint.leaderEpoch())
        .isPresent();
  }

  private boolean isOffline(int number) {
    PartitionHistory history = partitions().get(number);
    return history != null && history.last().leader() < 0;
  }

  /** Whether a partition has no leader, and not merely because the whole cluster is stopped. */
  boolean isDown(int number) {
    return isOffline(number) && !partitions().keySet().stream().allMatch(this::isOffline);
  }

  /** Of {@code __transaction_state}; none without a metadata log. */
  private synchronized Map<Integer, PartitionHistory> partitions() {
    if (partitions == null) {
      partitions =
          ClusterMetadataLog.read(view, logDirs, Set.of(TransactionCoordinatorLog.TOPIC))
              .topic(TransactionCoordinatorLog.TOPIC)
              .map(topic -> Map.copyOf(topic.partitions()))
              .orElse(Map.of());
    }
    return partitions;
  }
}
