package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.PartitionImage;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.ReplicaAge;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPass;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPassResult;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAllJudge;
import org.logdiff.analysis.diagnosis.transaction.leaderless.ReplicaEnd;
import org.logdiff.analysis.diagnosis.transaction.survey.CompletedTransactions;
import org.logdiff.analysis.diagnosis.transaction.survey.OpenOnBrokers;
import org.logdiff.analysis.diagnosis.transaction.survey.Outlooks;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * What {@code __transaction_state} in the given log dirs says, read once and only when a
 * transaction is open somewhere. Several threads may ask.
 */
public final class Coordinator {
  private final EvidenceView view;
  private final List<Path> logDirs;
  private final BrokerNames names;
  private final BrokerCopies copies;
  private final Map<Path, List<NotExamined>> undecided = new ConcurrentHashMap<>();
  private final Map<Path, Contradiction> contradictions = new ConcurrentHashMap<>();
  private final Set<Path> withOpenTransaction = ConcurrentHashMap.newKeySet();

  private Outlooks outlooks;

  /** The log dirs of the cluster's other brokers. */
  private final List<Path> others;

  private Outlooks ofCluster;

  Coordinator(EvidenceView view, List<Path> logDirs, BrokerNames names, BrokerCopies copies) {
    this(view, logDirs, List.of(), names, copies);
  }

  public Coordinator(
      EvidenceView view,
      List<Path> logDirs,
      List<Path> others,
      BrokerNames names,
      BrokerCopies copies) {
    this.others = List.copyOf(others);
    this.view = view;
    this.logDirs = List.copyOf(logDirs);
    this.names = names;
    this.copies = copies;
  }

  public BrokerCopies copies() {
    return copies;
  }

  /** Judges the open transactions that may hang. Only for them is the log read a second time. */
  List<Outlooks.Judged> judge(
      ReplicaSource source,
      Replica replica,
      ClusterMetadataLog metadata,
      List<ProducerState> open,
      WalkedLog replay)
      throws IOException {
    List<Outlooks.Judged> judged = judgeSuspects(source, replica, metadata, open, replay);
    for (Outlooks.Judged each : judged) {
      CompletedTransactions.of(
              source, replica.logEndOffset(), metadata, each.outlook(), each.exhibits())
          .ifPresent(found -> contradictions.putIfAbsent(source.directory(), found));
    }
    for (ProducerState producer : open) {
      withOpenTransaction.add(source.directory());
      boolean isDecided =
          judged.stream()
              .map(Outlooks.Judged::outlook)
              .anyMatch(each ->
                  each.data().producerId() == producer.producerId()
                      && each.waiting() == Outlook.Waiting.DOES_NOT_HELP
                      && !each.waitsForIsr());
      if (producer.openFirstOffset() < replica.logStartOffset() && !isDecided) {
        undecided
            .computeIfAbsent(source.directory(), any -> new ArrayList<>())
            .add(belowLogStart(source, replica, producer));
      }
    }
    return judged;
  }

  /** Nobody who looks at the records can see such a transaction. */
  private static NotExamined belowLogStart(
      ReplicaSource source, Replica replica, ProducerState producer) {
    return new NotExamined(
        source.name(),
        "whether the open transaction of producer %d in %s will end"
            .formatted(producer.producerId(), Shown.partition(source.partition())),
        "it begins at offset %d, below the log start, and holds the last stable offset at %d; see logdiff txns --open with the log dirs of all brokers"
            .formatted(producer.openFirstOffset(), replica.logStartOffset()),
        false);
  }

  private List<Outlooks.Judged> judgeSuspects(
      ReplicaSource source,
      Replica replica,
      ClusterMetadataLog metadata,
      List<ProducerState> open,
      WalkedLog replay)
      throws IOException {
    Predicate<ProducerState> mayHaveMissedMarker =
        producer ->
            producer.endEpoch() > producer.openEpoch()
                || replay.gaps().intersects(producer.openLastOffset(), replica.logEndOffset());
    Set<Long> suspects =
        open.stream()
            .filter(producer ->
                outlooks()
                        .mayShowHanging(
                            source.partition(), producer.producerId(), producer.openEpoch())
                    || mayHaveMissedMarker.test(producer))
            .map(ProducerState::producerId)
            .collect(Collectors.toCollection(HashSet::new));
    // A replica may have missed the marker in a gap, whatever a longer log has later.
    suspects.removeAll(
        endedAhead(
            source,
            replica,
            metadata,
            open.stream()
                .filter(
                    each -> suspects.contains(each.producerId()) && !mayHaveMissedMarker.test(each))
                .map(ProducerState::producerId)
                .collect(Collectors.toSet())));
    if (suspects.isEmpty()) {
      return List.of();
    }
    TransactionPassResult facts =
        TransactionPass.over(replica.untilNextStart(), bytes -> {})
            .finish(
                copies.inSyncUntilMs(replica, source.partition(), metadata), source.partition());
    return facts.open().stream()
        .filter(data -> suspects.contains(data.producerId()))
        .map(data ->
            outlooks()
                .of(
                    source,
                    facts,
                    ShortIsr.of(source.partition(), metadata, GivenConfig.NONE),
                    LeaderHistory.of(metadata, source.partition(), List.of(source)),
                    List.of(),
                    data,
                    true))
        .toList();
  }

  private synchronized Outlooks outlooks() {
    if (outlooks == null) {
      outlooks = outlooksIn(logDirs);
    }
    return outlooks;
  }

  private synchronized Outlooks ofCluster() {
    if (ofCluster == null) {
      ofCluster =
          others.isEmpty()
              ? outlooks()
              : outlooksIn(Stream.concat(logDirs.stream(), others.stream()).toList());
    }
    return ofCluster;
  }

  private Outlooks outlooksIn(List<Path> directories) {
    return new Outlooks(
        view, directories, producerId -> true, OptionalInt.empty(), OpenOnBrokers.NONE, names, 1);
  }

  JoinedRecords joinedRecordsIn(TopicPartition partition) {
    return new JoinedRecords(producerId -> outlooks().startMsOfOlderClient(partition, producerId));
  }

  /** The markers that all replicas lack. The outcome may be on any broker that was given. */
  LostOnAllCheck.Judged lostOnAll(
      ReplicaSource source,
      Replica replica,
      ClusterMetadataLog metadata,
      List<InterruptedData> all,
      Set<Long> mayBeJoined)
      throws IOException {
    TopicPartition partition = source.partition();
    LeaderHistory history = LeaderHistory.of(metadata, partition, List.of(source));
    Set<Long> ended =
        endedAhead(
            source,
            replica,
            metadata,
            LostOnAllJudge.suspects(all, history).stream()
                .filter(InterruptedData::isOpen)
                .map(InterruptedData::producerId)
                .collect(Collectors.toSet()));
    List<InterruptedData> interrupted = InterruptedData.withoutOpenOf(ended, all);
    List<InterruptedData> ahead =
        all.stream().filter(each -> each.isOpen() && ended.contains(each.producerId())).toList();
    List<InterruptedData> suspects = LostOnAllJudge.suspects(interrupted, history);
    Set<Long> asked = new HashSet<>(mayBeJoined);
    asked.removeAll(endedAhead(source, replica, metadata, mayBeJoined));
    if (suspects.isEmpty() && asked.isEmpty()) {
      return new LostOnAllCheck.Judged(List.of(), List.of(), List.of(), ahead);
    }
    List<InterruptedData> leaderless =
        interrupted.stream().filter(history::maySkipMarkerOf).toList();
    long inSyncMs =
        ReplicaAge.of(replica, -1, copies.inSyncUntilMs(replica, partition, metadata)).inSyncMs();
    ReplicaEnd end = ReplicaEnd.of(replica, inSyncMs, interrupted);
    List<LostOnAll> losses = ofCluster().lostOnAll(partition, history, interrupted, List.of(end));

    losses.stream().filter(LostOnAll::isOpen).forEach(each -> asked.add(each.producerId()));
    if (asked.isEmpty()) {
      return new LostOnAllCheck.Judged(losses, List.of(), leaderless, ahead);
    }
    TransactionPassResult facts =
        TransactionPass.over(replica.untilNextStart(), bytes -> {}).finish(inSyncMs, partition);
    Optional<ShortIsr> shortIsr = ShortIsr.of(partition, metadata, GivenConfig.NONE);
    List<Outlook> open =
        facts.open().stream()
            .filter(data -> asked.contains(data.producerId()))
            .map(data ->
                ofCluster().of(source, facts, shortIsr, history, losses, data, false).outlook())
            .toList();
    if (open.stream().anyMatch(each -> !each.lostOnAll().isEmpty())) {
      contradictions.remove(source.directory()); // the log is whole, and never had the marker
    }
    if (inSyncMs >= 0) {
      ofCluster().askAbout(partition, losses, open);
    }
    return new LostOnAllCheck.Judged(losses, open, leaderless, ahead);
  }

  private Set<Long> endedAhead(
      ReplicaSource source, Replica replica, ClusterMetadataLog metadata, Set<Long> producerIds)
      throws IOException {
    if (producerIds.isEmpty()) {
      return Set.of();
    }
    try (PartitionImage state =
        PartitionImage.open(
            source.partition(), copies.sourcesOf(source.partition()), metadata, GivenConfig.NONE)) {
      return state.endedAhead(replica, producerIds);
    }
  }

  boolean hasOpenTransaction(ReplicaSource source) {
    return withOpenTransaction.contains(source.directory());
  }

  /** Present if the replica ends inside a transaction that its coordinator has completed. */
  Optional<Contradiction> contradictionIn(ReplicaSource source) {
    return Optional.ofNullable(contradictions.get(source.directory()));
  }

  /** The notes about a replica's transactions below the log start that may or may not end. */
  List<NotExamined> undecidedIn(ReplicaSource source) {
    return List.copyOf(undecided.getOrDefault(source.directory(), List.of()));
  }

  /** What of it could not be read, and what it has left open. */
  public synchronized List<NotExamined> notes() {
    return Stream.concat(
            Stream.concat(
                outlooks == null ? Stream.empty() : outlooks.coordinator().notes().stream(),
                ofCluster == null ? Stream.<NotExamined>empty() : ofCluster.questions().stream()),
            undecided.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(NotExamined::what)))
        .toList();
  }
}
