package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.invariant.LogWitnesses;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData.Stretch;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.alignment.LeaderChanges;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.format.TopicPartition;

/**
 * What the metadata log and the brokers' text logs show of a partition's times without a leader.
 *
 * <p>From Kafka 4.3.0 on, {@code KRaftMetadataCache.getPartitionLeaderEndpoint} returns nothing for
 * a partition without a leader. {@code TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue}
 * takes such a partition for deleted, and completes the transaction without its marker
 * (KAFKA-20734). Up to Kafka 4.2, the coordinator waits for a leader.
 *
 * @param events empty without the metadata log
 * @param untilMs the time of the metadata log's last record
 * @param maySkipMarkers false if the brokers are known to run a release without that bug
 * @param presentEpoch the leader epoch in which an in-sync replica was fetched; -1 without one
 * @param skips the lines in which a coordinator has skipped a marker of the partition
 * @param controllerChanges the offsets in the metadata log at which another controller took over
 * @param brokerEvents by node id
 */
public record LeaderHistory(
    List<PartitionEvent> events,
    long untilMs,
    boolean maySkipMarkers,
    int presentEpoch,
    List<LogLine> skips,
    List<Long> controllerChanges,
    IntFunction<List<BrokerEvent>> brokerEvents)
    implements LeaderChanges {

  /** The highest metadata.version of Kafka 4.3, which a broker registers. */
  private static final int METADATA_VERSION_OF_4_3 = 30;

  /**
   * A time without a leader, or an unclean election, or both.
   *
   * @param lastLeader the node that led before; -1 if unknown
   * @param from the same as the election if one leader followed the other at once
   * @param election null while the partition has no leader
   */
  public record Outage(int lastLeader, PartitionEvent from, PartitionEvent election) {
    long fromMs() {
      return from.timestampMs();
    }

    long untilMs() {
      return election == null ? Long.MAX_VALUE : election.timestampMs();
    }

    boolean isUnclean() {
      return election != null && election.isUnclean();
    }

    boolean hadNoLeaderAt(long ms, long toleranceMs) {
      return from.leader() < 0 && fromMs() <= ms + toleranceMs && ms - toleranceMs <= untilMs();
    }
  }

  /**
   * @param replicas those of the partition that were given
   */
  public static LeaderHistory of(
      ClusterMetadataLog metadata, TopicPartition partition, List<ReplicaSource> replicas) {
    int presentEpoch = -1;
    boolean isOnZooKeeper = false;
    for (ReplicaSource replica : replicas) {
      FetchManifest fetched = replica.logDir().fetched().orElse(null);
      FetchManifest.Partition now =
          fetched == null ? null : fetched.partitions().get(partition.toString());
      if (now != null && now.isr().contains(fetched.nodeId())) {
        presentEpoch = Math.max(presentEpoch, now.leaderEpoch());
      }
      isOnZooKeeper |=
          fetched == null
              ? metadata.isOnZooKeeper(replica.logDir().meta())
              : !fetched.features().containsKey("metadata.version");
    }
    List<PartitionEvent> events = LogWitnesses.historyOf(metadata, partition, Optional.empty());

    return new LeaderHistory(
        events,
        metadata.lastRecordMs(),
        !isOnZooKeeper && maySkipMarkers(metadata),
        presentEpoch,
        List.of(),
        metadata.controllerChanges(),
        metadata::brokerEvents);
  }

  /** Any broker can be a coordinator. False if all have last registered with an older release. */
  public static boolean maySkipMarkers(ClusterMetadataLog metadata) {
    return metadata.highestBrokerMetadataVersion().map(LeaderHistory::skipsMarkers).orElse(true);
  }

  /** Of the release whose highest metadata.version is given. */
  public static boolean skipsMarkers(int metadataVersion) {
    return metadataVersion >= METADATA_VERSION_OF_4_3;
  }

  /** A coordinator logs the same line for a deleted topic, whose name a new one may have taken. */
  public LeaderHistory withSkips(List<LogLine> lines) {
    long fromMs =
        events.isEmpty() || events.get(0).kind() != PartitionEvent.Kind.CREATED
            ? Long.MIN_VALUE
            : Math.max(
                events.get(0).timestampMs(),
                events.stream()
                        .filter(event -> event.leader() < 0)
                        .mapToLong(PartitionEvent::timestampMs)
                        .findFirst()
                        .orElse(untilMs)
                    - Invariant.CLOCKS_APART_MS);
    List<LogLine> own =
        lines.stream().filter(line -> line.time() == null || line.time().ms() >= fromMs).toList();
    return new LeaderHistory(
        events, untilMs, maySkipMarkers, presentEpoch, own, controllerChanges, brokerEvents);
  }

  /** Whether any change of leader in a log can have cost a marker. */
  public boolean mayHaveLostMarker(Replica replica) {
    LeaderEpochs epochs = replica.leaderEpochs();
    List<LeaderEpochs.Entry> all = epochs.entries();
    return all.isEmpty()
        // DeleteRecords cuts the checkpoint.
        || (BatchesBelowLogStart.areIn(replica) && all.get(0).epoch() > 1)
        || Math.max(presentEpoch - 1, epochs.latest().orElseThrow()) - all.get(0).epoch()
            >= all.size()
        || showsSkips()
        || events.stream().anyMatch(PartitionEvent::isUnclean);
  }

  /** Whether the leader has changed after some data in a way that can cost a marker. */
  boolean mayLoseMarkerAfter(Stretch data) {
    return !outagesAfter(data).isEmpty()
        || (!isKnown(data.leaderEpoch(), data.laterLeaderEpoch()) && data.skipsLeaderEpoch());
  }

  /** Whether a coordinator may have skipped the marker of data that is still in the log. */
  public boolean maySkipMarkerOf(InterruptedData data) {
    return maySkipMarkers
        && data.remains() == InterruptedData.Remains.BATCHES
        && mayLoseMarkerAfter(data.last());
  }

  private boolean isKnown(int fromEpoch, int toEpoch) {
    return !events.isEmpty()
        && events.get(0).leaderEpoch() <= fromEpoch
        && events.get(events.size() - 1).leaderEpoch() >= toEpoch;
  }

  /** Whether a log shows a time at which coordinators skipped the partition's markers. */
  public boolean showsSkips() {
    return !skips.isEmpty()
        || (maySkipMarkers && events.stream().anyMatch(event -> event.leader() < 0));
  }

  @Override
  public boolean mayLoseMarkers(int fromEpoch, int toEpoch) {
    return !isKnown(fromEpoch, toEpoch) || !outagesBetween(fromEpoch, toEpoch).isEmpty();
  }

  @Override
  public long outageEndMs(int fromEpoch, int toEpoch) {
    return outagesBetween(fromEpoch, toEpoch).stream()
        .filter(any -> isKnown(fromEpoch, toEpoch))
        .mapToLong(each -> each.isUnclean() ? Long.MAX_VALUE : each.untilMs())
        .max()
        .orElse(Long.MAX_VALUE);
  }

  boolean hasCutOffLeader() {
    return events.stream()
        .anyMatch(event -> event.leader() < 0 && hasOutlivedFencing(event.leaderEpoch() - 1));
  }

  /** A broker that was restarted registers again, and one that was only cut off does not. */
  @Override
  public boolean hasOutlivedFencing(int epoch) {
    return outagesBetween(epoch, epoch + 1).stream()
        .anyMatch(outage ->
            brokerEvents.apply(outage.lastLeader()).stream()
                .filter(event -> event.at().offset() > outage.from().at().offset())
                .map(BrokerEvent::kind)
                .filter(kind ->
                    kind == BrokerEvent.Kind.REGISTERED || kind == BrokerEvent.Kind.UNFENCED)
                .limit(1)
                .anyMatch(BrokerEvent.Kind.UNFENCED::equals));
  }

  /** Only one controller's clock measures a duration. */
  @Override
  public long leaderlessMs(int fromEpoch, int toEpoch) {
    return outagesBetween(fromEpoch, toEpoch).stream()
        .filter(each ->
            fromEpoch >= 0
                && each.election() != null
                && controllerChanges.stream()
                    .noneMatch(offset ->
                        each.from().at().offset() < offset
                            && offset <= each.election().at().offset()))
        .mapToLong(each -> each.untilMs() - each.fromMs())
        .sum();
  }

  /**
   * Whether a coordinator's time can lie in an outage between some data and its producer's next
   * batch.
   */
  boolean mayBeInOutageAfter(Stretch data, long ms) {
    return mayBeInOutage(data.leaderEpoch(), data.laterLeaderEpoch(), ms);
  }

  /** The same for the earlier outages, and the later ones up to a leader epoch. */
  boolean mayBeInOutageBeside(Stretch data, int lastEpoch, long ms) {
    return mayBeInOutage(0, data.leaderEpoch(), ms)
        || mayBeInOutage(data.laterLeaderEpoch(), lastEpoch, ms);
  }

  /** An outage takes a leader epoch of its own. */
  private boolean mayBeInOutage(int fromEpoch, int toEpoch, long ms) {
    long marginMs = Invariant.CLOCKS_APART_MS;
    boolean isOnRecord =
        isKnown(fromEpoch, toEpoch)
            || (!events.isEmpty()
                && events.get(0).timestampMs() + marginMs < ms
                && ms + marginMs < untilMs);
    return isOnRecord
        ? outagesBetween(fromEpoch, toEpoch).stream()
            .anyMatch(each -> each.hadNoLeaderAt(ms, marginMs))
        : toEpoch > fromEpoch + 1;
  }

  /** The outages between some data and its producer's next batch. */
  List<Outage> outagesAfter(Stretch data) {
    return outagesBetween(
        data.leaderEpoch(), data.isAtLogEnd() ? Integer.MAX_VALUE : data.laterLeaderEpoch());
  }

  /** The last election after a leader epoch that ended an outage which can have cost a marker. */
  public Optional<PartitionEvent> endOfLastOutageAfter(int leaderEpoch) {
    return outagesBetween(leaderEpoch, Integer.MAX_VALUE).stream()
        .filter(each -> each.election() != null && (maySkipMarkers || each.isUnclean()))
        .map(Outage::election)
        .reduce((earlier, later) -> later);
  }

  private List<Outage> outagesBetween(int fromEpoch, int toEpoch) {
    return outagesIn(events, fromEpoch, toEpoch);
  }

  /** The outages that begin after one leader epoch, and up to another. */
  public static List<Outage> outagesIn(List<PartitionEvent> events, int fromEpoch, int toEpoch) {
    List<Outage> outages = new ArrayList<>();
    PartitionEvent from = null;
    int leader = -1;
    for (PartitionEvent event : events) {
      if (event.leaderEpoch() > toEpoch) {
        break;
      }
      boolean isLater = event.leaderEpoch() > fromEpoch;
      if (event.leader() >= 0) {
        if (from != null || (isLater && event.isUnclean() && event.leader() != leader)) {
          outages.add(new Outage(leader, from == null ? event : from, event));
        }
        from = null;
        leader = event.leader();
      } else if (isLater && from == null) {
        from = event;
      }
    }
    if (from != null) {
      outages.add(new Outage(leader, from, null));
    }
    return outages;
  }

  /**
   * From when on the partition took no marker until an outage ended. A leader refuses markers below
   * min.insync.replicas, and an ELR exists only then.
   */
  long refusesMarkersFromMs(Outage outage) {
    int first = events.indexOf(outage.from());
    while (first > 0 && !events.get(first - 1).eligibleLeaderReplicas().isEmpty()) {
      first--;
    }
    return events.get(first).timestampMs();
  }

  /** When a leader epoch began; -1 if that is unknown. */
  long startMsOf(int leaderEpoch) {
    return events.stream()
        .filter(event -> event.leaderEpoch() == leaderEpoch)
        .findFirst()
        .filter(event -> event.kind() != PartitionEvent.Kind.SNAPSHOT)
        .map(PartitionEvent::timestampMs)
        .orElse(-1L);
  }

  /** Whether a partition took no marker from a transaction's decision to its completion. */
  boolean isSkippedIn(Outage outage, long decidedMs, long completedMs, long marginMs) {
    return maySkipMarkers
        && completedMs + marginMs <= untilMs
        && refusesMarkersFromMs(outage) + marginMs <= decidedMs
        && outage.hadNoLeaderAt(completedMs, -marginMs);
  }

  /**
   * A coordinator's line and its entries have the same clock, but a layout may leave out the
   * milliseconds.
   */
  Optional<LogLine> skipOf(LoggedTransaction transaction) {
    long decidedMs = transaction.decidedMs();
    long secondMs = wholeSecondMs(decidedMs);
    return skipBetween(decidedMs, transaction.completedMs())
        .or(() -> skipBetween(secondMs, secondMs));
  }

  static long wholeSecondMs(long ms) {
    return ms - ms % 1000;
  }

  Optional<LogLine> skipBetween(long fromMs, long toMs) {
    return skips.stream()
        .filter(
            line -> line.time() != null && fromMs <= line.time().ms() && line.time().ms() <= toMs)
        .findFirst();
  }
}
