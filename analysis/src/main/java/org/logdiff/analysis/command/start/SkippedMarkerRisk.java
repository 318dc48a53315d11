package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.assess.Election;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.PartitionRoles;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * Warns of a start that leaves a partition with an open transaction without a leader, because the
 * coordinator would then skip the marker (see {@link LeaderHistory}).
 *
 * @param starting the node ids of the brokers that are to be started
 */
record SkippedMarkerRisk(
    EvidenceView view, BrokerStart.Cluster cluster, StartRequest request, List<Integer> starting) {
  private static final int PARTITIONS_NAMED = 3;

  /** One finding for all partitions, by the name of the first of them. */
  Optional<Map.Entry<String, Finding>> find() throws IOException {
    if (!maySkipMarkers()) {
      return Optional.empty();
    }
    Map<Integer, FencingOrders> coordinators = new TreeMap<>();
    Map<TopicPartition, FencingOrders> offline = new TreeMap<>();
    for (TopicHistory topic : cluster.metadata().topics()) {
      for (int number : topic.partitions().keySet()) {
        TopicPartition partition = new TopicPartition(topic.name(), number);
        if (topic.name().equals(TransactionCoordinatorLog.TOPIC)) {
          stateOf(partition).ifPresent(state -> coordinators.put(number, state));
        } else if (mayBeOffline(partition, topic.partitions().get(number).last().leader())) {
          stateOf(partition)
              .filter(orders -> orders.mayBe(state -> !state.hasLeader()))
              .ifPresent(state -> offline.put(partition, state));
        }
      }
    }
    if (offline.values().stream().noneMatch(orders -> orders.mayBe(this::staysOffline))) {
      return Optional.empty();
    }
    Map<TopicPartition, List<MarkerSafeOrder.Open>> open = openIn(offline, coordinators);
    List<TopicPartition> left =
        open.keySet().stream()
            .filter(each ->
                open.get(each).stream()
                    .filter(one -> staysOffline(one.partition()))
                    .anyMatch(one -> one.mayLoseMarkerInSomeOrder(cluster::wasShutdownClean)))
            .toList();
    return left.stream()
        .findFirst()
        .map(first ->
            Map.entry(
                first.toString(),
                finding(left, open.values().stream().flatMap(List::stream).toList())));
  }

  private boolean maySkipMarkers() {
    return cluster.metadata().topic(TransactionCoordinatorLog.TOPIC).isPresent()
        && (LeaderHistory.maySkipMarkers(cluster.metadata())
            || (!request.release().equals(MetadataVersions.any())
                && LeaderHistory.skipsMarkers(request.release().highest())));
  }

  private boolean mayBeOffline(TopicPartition partition, int leader) {
    return leader < 0
        || isStopped(leader)
        || request.config().described(partition).filter(now -> now.leader() < 0).isPresent();
  }

  private Optional<FencingOrders> stateOf(TopicPartition partition) {
    PartitionRoles roles =
        PartitionRoles.of(partition, cluster.metadata(), request.config(), false);
    return roles
        .stored()
        .map(stored ->
            roles
                .asReported(Election.NOBODY)
                .map(now -> FencingOrders.of(now, any -> false))
                .orElseGet(() -> FencingOrders.of(stored, this::isStopped)));
  }

  private boolean isStopped(int node) {
    BrokerCopy copy = cluster.copies().of(node);
    return cluster.isWhollyDown()
        || (starting.contains(node)
            ? !copy.stillRuns()
            : copy.wasStoppedCleanly() && !copy.hasStartedSince());
  }

  /** Of several brokers, any may come up first. */
  private boolean staysOffline(Election state) {
    return starting.stream()
        .anyMatch(node -> !state.afterStart(node, cluster.wasShutdownClean(node)).hasLeader());
  }

  /** By the coordinators' logs, and by producer snapshots if some of those logs were not given. */
  private Map<TopicPartition, List<MarkerSafeOrder.Open>> openIn(
      Map<TopicPartition, FencingOrders> offline, Map<Integer, FencingOrders> coordinators)
      throws IOException {
    Map<Integer, Map<String, TransactionLogRecord.State>> latest = new TreeMap<>();
    Set<Integer> read =
        TransactionCoordinatorLog.read(
                view,
                cluster.nodes().stream().flatMap(node -> node.paths().stream()).toList(),
                any -> false,
                number ->
                    state ->
                        latest
                            .computeIfAbsent(number, any -> new HashMap<>())
                            .merge(state.transactionalId(), state, SkippedMarkerRisk::later),
                1)
            .coverage()
            .keySet();
    Map<TopicPartition, List<MarkerSafeOrder.Open>> open = new TreeMap<>();
    Set<Long> known = new HashSet<>();
    coordinators.forEach((number, coordinator) -> {
      for (TransactionLogRecord.State state : latest.getOrDefault(number, Map.of()).values()) {
        known.add(state.producerId());
        state.partitions().stream()
            .filter(offline::containsKey)
            .forEach(partition ->
                open.computeIfAbsent(partition, any -> new ArrayList<>())
                    .addAll(
                        offline
                            .get(partition)
                            .withTransaction(List.of(coordinator), state.status().isPrepare())));
      }
    });
    List<FencingOrders> unread =
        coordinators.keySet().stream()
            .filter(number -> !read.contains(number))
            .map(coordinators::get)
            .distinct()
            .toList();
    for (TopicPartition partition : offline.keySet()) {
      if (!unread.isEmpty() && !known.containsAll(openBySnapshots(partition))) {
        open.computeIfAbsent(partition, any -> new ArrayList<>())
            .addAll(offline.get(partition).withTransaction(unread, false));
      }
    }
    return open;
  }

  /** The copies are read one after the other. A Complete entry can have the time of its Prepare. */
  private static TransactionLogRecord.State later(
      TransactionLogRecord.State known, TransactionLogRecord.State next) {
    boolean isOlder =
        next.lastUpdateTimestampMs() < known.lastUpdateTimestampMs()
            || (known.status().isComplete() && next.startTimestampMs() == known.startTimestampMs());
    return isOlder ? known : next;
  }

  /** The producers with an open transaction in each given replica's latest snapshot. */
  private Set<Long> openBySnapshots(TopicPartition partition) throws IOException {
    Set<Long> open = new HashSet<>();
    for (Path directory :
        cluster.nodes().stream().flatMap(node -> node.inUse(partition).stream()).toList()) {
      List<LogFile> snapshots =
          PartitionDirectory.list(view, directory)
              .map(PartitionDirectory::producerSnapshots)
              .orElse(List.of());
      if (!snapshots.isEmpty()) {
        PartitionDirectory.readProducerSnapshot(view, snapshots.get(snapshots.size() - 1))
            .value()
            .stream()
            .flatMap(snapshot -> snapshot.producerEntries().stream())
            .filter(entry -> entry.hasOpenTransaction())
            .forEach(entry -> open.add(entry.producerId()));
      }
    }
    return open;
  }

  private Finding finding(List<TopicPartition> partitions, List<MarkerSafeOrder.Open> open) {
    FindingKind kind = FindingKind.START_SKIPS_MARKER;
    boolean isUrgent = open.stream().anyMatch(MarkerSafeOrder.Open::mayLoseMarker);
    List<Integer> order = MarkerSafeOrder.of(open, cluster::wasShutdownClean).orElse(List.of());
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, partitions.get(0).toString(), null, "", null, partitions.size()),
            null,
            "a transaction is open in %s, which can still be without a leader after this start; %s, and then skips its marker (KAFKA-20734)"
                .formatted(
                    Words.some(
                        partitions.stream().map(Shown::partition).toList(), PARTITIONS_NAMED),
                    isUrgent
                        ? "its coordinator is running, so it ends the transaction at the timeout at the latest"
                        : "a coordinator that returns before that leader ends the transaction at its timeout"))
        .confidence(Confidence.INFERRED)
        .assumptions(
            List.of("the coordinator runs Kafka 4.3 or later, without a fix for KAFKA-20734"))
        .detail(
            FindingDetail.NONE.withShortIsrs(
                List.of(new ShortIsr(null, List.of(), order, null, null))))
        .build();
  }
}
