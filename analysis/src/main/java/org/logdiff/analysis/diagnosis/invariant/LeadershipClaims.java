package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.checkpoint.CleanShutdownMarker;

/**
 * Holds a log against the leaders that the metadata log names for its partition. None of these
 * checks depends on which broker will be elected next. Threads may share it.
 */
public final class LeadershipClaims {
  /** A broker may skip a leadership that ends this soon, as when a whole cluster shuts down. */
  private static final long SKIPPED_MS = 500;

  /** How far a broker's clock may move against the controller's between two of its starts. */
  private static final long CLOCK_DRIFT_MS = 5_000;

  /** Only so many of the latest epochs are timed, and so many offsets at each of their ends. */
  private static final int TIMED_EPOCHS = 4;

  private static final int TIMED_OFFSETS = 64;

  /** A running broker fetches a record of the metadata log much sooner than this. */
  private static final long METADATA_LAG_MS = 5_000;

  private final ClusterMetadataLog metadata;
  private final Map<Path, Long> metadataEndsMs = new HashMap<>();
  private final Map<Integer, List<BrokerEvent>> eventsByNode = new ConcurrentHashMap<>();

  LeadershipClaims(ClusterMetadataLog metadata) {
    this.metadata = metadata;
  }

  private List<BrokerEvent> eventsOf(int node) {
    return eventsByNode.computeIfAbsent(node, metadata::brokerEvents);
  }

  /**
   * Why the log is older than the metadata log, if it is. A leader notes its epoch at once. A start
   * drops the epochs that have no records ({@code LogLoader.load}, Kafka 4.4.0), and so does a
   * follower that truncates. So only an election counts after which the broker has neither
   * registered again nor had another leader. The controller also elects a crashed broker until it
   * fences it, so the broker must have shown later that it was alive.
   *
   * @param history of the replica's partition
   */
  public Optional<String> whyOlder(Replica replica, int node, List<PartitionEvent> history)
      throws IOException {
    Optional<PartitionEvent> led = provenLeadership(history, leader -> leader == node);
    return led.isEmpty() ? Optional.empty() : whyOlder(replica, led.get());
  }

  /**
   * The latest election whose winner has certainly taken over. It is empty if that broker or a
   * later leader is not among the given ones, or has registered again.
   */
  private Optional<PartitionEvent> provenLeadership(
      List<PartitionEvent> history, Predicate<Integer> isGiven) {
    PartitionEvent led = null;
    for (int i = history.size() - 1; i >= 0; i--) {
      PartitionEvent event = history.get(i);
      if (led != null && event.leaderEpoch() < led.leaderEpoch()) {
        break;
      }
      if (event.leader() < 0) {
        continue;
      }
      long registeredAtOffset = Long.MAX_VALUE;
      long aliveUntilMs = -1;
      for (BrokerEvent own : eventsOf(event.leader())) {
        switch (own.kind()) {
          case REGISTERED -> registeredAtOffset = own.at().offset();
          case UNFENCED -> aliveUntilMs = Math.max(aliveUntilMs, own.timestampMs());
          case CONTROLLED_SHUTDOWN ->
              aliveUntilMs = Math.max(aliveUntilMs, own.timestampMs() - SKIPPED_MS);
          default -> {}
        }
      }
      if (!isGiven.test(event.leader()) || event.at().offset() <= registeredAtOffset) {
        break;
      }
      // Only the leader itself adds a replica to the ISR.
      boolean hasActed =
          i > 0
              && history.get(i - 1).leaderEpoch() == event.leaderEpoch()
              && !history.get(i - 1).isr().containsAll(event.isr());
      if (led != null || hasActed || event.timestampMs() <= aliveUntilMs) {
        led = event;
      }
    }
    return Optional.ofNullable(led);
  }

  private Optional<String> whyOlder(Replica replica, PartitionEvent led) throws IOException {
    int node = led.leader();
    int noted = replica.leaderEpochs().latest().orElse(-1);
    if (noted < 0 || noted >= led.leaderEpoch() || endsWhereLastClosed(replica, node)) {
      return Optional.empty();
    }
    int known =
        new BatchLocator()
            .holding(replica, replica.logEndOffset() - 1)
            .map(batch -> Math.max(noted, batch.header().partitionLeaderEpoch()))
            .orElse(noted);
    return known >= led.leaderEpoch()
        ? Optional.empty()
        : Optional.of(
            "%s shows that broker %d led the partition in epoch %d from %s on, but %s has no epoch after %d, and ends at offset %d"
                .formatted(
                    Contradiction.brief(led.at().sighting().file().getParent()),
                    node,
                    led.leaderEpoch(),
                    Times.readable(led.timestampMs()),
                    Contradiction.brief(replica.directory()),
                    known,
                    replica.logEndOffset()));
  }

  /**
   * Why all given replicas may lack the records of the latest leader epoch, if they may. Replicas
   * that are as old as the leader's directory do not explain it.
   */
  public Optional<String> whyAllOlder(LogWitnesses log) throws IOException {
    List<Replica> all = Stream.concat(Stream.of(log.replica()), log.others().stream()).toList();
    Map<Integer, Replica> byNode = new HashMap<>();
    all.stream()
        .filter(each -> each.fetched().isEmpty())
        .forEach(each -> each.nodeId().ifPresent(node -> byNode.putIfAbsent(node, each)));
    PartitionEvent led = provenLeadership(log.history(), byNode::containsKey).orElse(null);
    if (led == null) {
      return Optional.empty();
    }
    Replica leader = byNode.get(led.leader());
    Optional<String> why = whyOlder(leader, led);
    for (Replica other : why.isPresent() ? all : List.<Replica>of()) {
      int known = other.leaderEpochs().latest().orElse(-1);
      boolean counts = other.equals(log.replica()) || log.inSync().contains(other);
      if (known > led.leaderEpoch()
          || (counts
              && (known == led.leaderEpoch()
                  || other.fetched().isPresent()
                  || other.logEndOffset() > leader.logEndOffset()
                  || endsWhereLastClosed(other, other.nodeId().orElse(-1))))) {
        return Optional.empty();
      }
    }
    return why;
  }

  /**
   * Why the last leader's files are older than its last run, if they are and no other replica shows
   * how far the log went. The leader epochs cannot show this for a partition that kept its leader.
   */
  public Optional<String> whyLeaderRanOn(LogWitnesses log) throws IOException {
    Replica replica = log.replica();
    int node = replica.nodeId().orElse(-1);
    if (!log.isMetadataCurrent()
        || LogWitnesses.lastLeadership(log.history()).filter(led -> led.leader() == node).isEmpty()
        || !log.inSync().isEmpty()
        || log.others().stream().anyMatch(other -> other.logEndOffset() > replica.logEndOffset())
        || !log.isAtRest()
        || !new MetadataAge(log).isDescribed()) {
      return Optional.empty();
    }
    long copiedMs = -1;
    for (LogDir logDir : log.logDirs()) {
      copiedMs = Math.max(copiedMs, metadataEndMs(logDir));
    }
    // The broker itself asks for these two changes, so it was running then.
    BrokerEvent alive =
        eventsOf(node).stream()
            .filter(event ->
                event.kind() == BrokerEvent.Kind.UNFENCED
                    || event.kind() == BrokerEvent.Kind.CONTROLLED_SHUTDOWN)
            .reduce((earlier, later) -> later)
            .orElse(null);
    return copiedMs < 0
            || alive == null
            || alive.timestampMs() <= copiedMs + METADATA_LAG_MS
            || endsWhereLastClosed(replica, node)
        ? Optional.empty()
        : Optional.of(
            "by %s, its last leader, broker %d, was running at %s, but that broker's own __cluster_metadata-0 ends at %s"
                .formatted(
                    Contradiction.brief(alive.at().sighting().file().getParent()),
                    node,
                    Times.readable(alive.timestampMs()),
                    Times.readable(copiedMs)));
  }

  private synchronized long metadataEndMs(LogDir logDir) throws IOException {
    if (!metadataEndsMs.containsKey(logDir.path())) {
      metadataEndsMs.put(
          logDir.path(), MetadataLogEnd.in(logDir.view(), logDir.path()).timestampMs());
    }
    return metadataEndsMs.get(logDir.path());
  }

  /**
   * Whether the log ends where the broker's latest run has closed it. The log then lacks only an
   * epoch without records, as a directory does that was copied from a follower. The clean shutdown
   * file has the broker epoch, which is the offset of the run's first registration ({@code
   * LogManager.shutdown}, Kafka 4.4.0).
   */
  private boolean endsWhereLastClosed(Replica replica, int node) throws IOException {
    Path file = replica.directory().resolveSibling(CleanShutdownMarker.FILE_NAME);
    if (replica.lastStop().recoveryPoint().orElse(-1) != replica.logEndOffset()
        || replica.view().describe(file) == null) {
      return false;
    }
    long brokerEpoch =
        CleanShutdownMarker.read(replica.view(), file)
            .value()
            .map(own -> own.brokerEpoch().orElse(-1))
            .orElse(-1L);
    List<BrokerEvent> since =
        eventsOf(node).stream().dropWhile(event -> event.at().offset() != brokerEpoch).toList();
    return !since.isEmpty()
        && since.stream()
            .dropWhile(event -> event.kind() == BrokerEvent.Kind.REGISTERED)
            .noneMatch(event -> event.kind() == BrokerEvent.Kind.REGISTERED);
  }

  /** Why the leaders of this history cannot have written the log, if they cannot. */
  Optional<String> whyOfOtherLeaders(Replica replica, List<PartitionEvent> history)
      throws IOException {
    List<LeaderEpochs.Entry> epochs = replica.leaderEpochs().entries();
    Map<Integer, ClockOffset> clocks = new HashMap<>();
    for (LeaderEpochs.Entry entry :
        epochs.subList(Math.max(0, epochs.size() - TIMED_EPOCHS), epochs.size())) {
      long first = Math.max(entry.startOffset(), replica.logStartOffset());
      long end =
          Math.min(
              replica.leaderEpochs().nextStartAbove(entry.startOffset()), replica.logEndOffset());
      Optional<PartitionEvent> election =
          history.stream().filter(event -> event.leaderEpoch() == entry.epoch()).findFirst();
      if (first >= end || election.isEmpty()) {
        continue;
      }
      int leader = election.get().leader();
      if (leader < 0) {
        if (new BatchLocator()
            .firstEndingAtOrAbove(replica, first)
            .filter(batch -> batch.header().partitionLeaderEpoch() == entry.epoch())
            .isPresent()) {
          return Optional.of(
              "it has records of leader epoch %d, in which the partition had no leader"
                  .formatted(entry.epoch()));
        }
      } else if (election.get().kind() != PartitionEvent.Kind.SNAPSHOT) {
        ClockOffset clock = clocks.computeIfAbsent(leader, any -> new ClockOffset());
        long untilMs = restartAfter(election.get(), history);
        for (long from : List.of(first, Math.max(first, end - TIMED_OFFSETS))) {
          for (long timeMs : leaderTimes(replica, entry.epoch(), from, end)) {
            clock.take(timeMs, election.get(), untilMs);
          }
        }
        if (clock.isImpossible()) {
          return Optional.of(
              "by the timestamps that its leader has set, its leader epochs began at other times than the metadata log says");
        }
      }
    }
    return Optional.empty();
  }

  /**
   * A deposed leader can go on writing until it hears of its successor, but not after a restart.
   */
  private long restartAfter(PartitionEvent election, List<PartitionEvent> history) {
    return history.stream()
        .filter(event -> event.leaderEpoch() > election.leaderEpoch())
        .limit(1)
        .flatMap(next ->
            eventsOf(election.leader()).stream()
                .filter(event -> event.kind() == BrokerEvent.Kind.REGISTERED)
                .filter(event -> event.at().offset() > next.at().offset()))
        .mapToLong(BrokerEvent::timestampMs)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * The leader sets the timestamp of a transaction marker ({@code
   * KafkaApis.handleWriteTxnMarkersRequest}, Kafka 4.4.0) and of a batch with LogAppendTime.
   */
  private static List<Long> leaderTimes(Replica replica, int epoch, long from, long end)
      throws IOException {
    List<Long> times = new ArrayList<>();
    BatchLocator locator = new BatchLocator();
    Optional<BatchLocator.Located> batch = Optional.empty();
    for (long offset = from; offset < Math.min(end, from + TIMED_OFFSETS); ) {
      batch =
          batch.isEmpty()
              ? locator.firstEndingAtOrAbove(replica, offset)
              : locator.after(replica, batch.get());
      if (batch.isEmpty()) {
        break;
      }
      RecordBatchHeader header = batch.get().header();
      if (header.partitionLeaderEpoch() == epoch
          && (header.isControl() || header.isLogAppendTime())
          && header.maxTimestamp() > 0) {
        times.add(header.maxTimestamp());
      }
      offset = Math.max(offset + 1, header.nextOffset());
    }
    return times;
  }

  /** The bounds on how far one broker's clock is ahead of the controller's. */
  private static final class ClockOffset {
    private long atLeastMs = Long.MIN_VALUE / 2;
    private long atMostMs = Long.MAX_VALUE / 2;

    void take(long writtenMs, PartitionEvent election, long untilMs) {
      // A salvaged log of a deleted topic has older records in the first epoch of the new topic.
      if (election.leaderEpoch() > 0 || writtenMs >= election.timestampMs()) {
        atMostMs = Math.min(atMostMs, writtenMs - election.timestampMs());
      }
      if (untilMs != Long.MAX_VALUE) {
        atLeastMs = Math.max(atLeastMs, writtenMs - untilMs);
      }
    }

    boolean isImpossible() {
      return atLeastMs > atMostMs + CLOCK_DRIFT_MS;
    }
  }
}
