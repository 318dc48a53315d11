package org.logdiff.analysis.diagnosis.compare.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.diagnosis.compare.evidence.TransactionUse;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedHistory;
import org.logdiff.analysis.diagnosis.compare.logged.UnusableLogs;
import org.logdiff.analysis.diagnosis.invariant.StoppedBrokers;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.ProducerProtocols;
import org.logdiff.analysis.diagnosis.transaction.health.Coordinators;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookSource;
import org.logdiff.analysis.diagnosis.transaction.health.ReplicaAge;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAllJudge;
import org.logdiff.analysis.diagnosis.transaction.leaderless.ReplicaEnd;
import org.logdiff.analysis.diagnosis.transaction.leaderless.UnmatchedSkips;
import org.logdiff.analysis.diagnosis.transaction.sibling.Siblings;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.identity.IdentitiesOnDisk;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.CoordinatorOutcome;
import org.logdiff.analysis.evidence.witness.GroupLogs;
import org.logdiff.analysis.evidence.witness.MarkerTime;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.StateQuestions;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.alignment.AlignmentBudget;
import org.logdiff.analysis.evidence.witness.alignment.DataInLog;
import org.logdiff.analysis.evidence.witness.alignment.LeaderChanges;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * The internal topics in the given log dirs, read once and only when somebody asks. Serves several
 * threads.
 */
public final class Witnesses {
  private final EvidenceView view;
  private final List<Path> logDirs;
  private final Map<Path, String> brokersByLogDir;

  private final List<String> topics;
  private final Set<String> cleanedTopics;
  private final Map<Integer, String> names;
  private final GivenConfig given;
  private final FetchedCluster fetched;
  private final Map<GivenConfig, GivenConfig> withFetched = new IdentityHashMap<>();
  private final Siblings siblings;
  private final BrokerCopies copies;
  private final Coordinators coordinators;
  private final int threads;
  private final Map<Path, BrokerAccount> accounts = new HashMap<>();
  private TransactionCoordinatorLog coordinator;
  private ClusterMetadataLog metadata;
  private StoppedBrokers stopped;
  private boolean areLogsChecked;
  private Optional<String> whyForeign = Optional.empty();

  /** The topic that was asked for last. A topic's partitions are compared one after another. */
  private String configuredTopic;

  /** That topic's configurations, by the given settings and the topic id. */
  private final Map<GivenConfig, Map<String, TopicConfiguration>> configurations =
      new IdentityHashMap<>();

  /**
   * @param logDirs the brokers' names by log dir
   * @param topics that will be asked about
   * @param cleanedTopics those of them that a cleaner's checkpoint names
   * @param given configuration given by hand
   * @param threads how many threads may read the coordinators' logs
   */
  public Witnesses(
      EvidenceView view,
      Map<Path, String> logDirs,
      Map<Integer, String> names,
      List<String> topics,
      Set<String> cleanedTopics,
      GivenConfig given,
      FetchedCluster fetched,
      int threads) {
    this.view = view;
    this.threads = threads;
    this.fetched = fetched;
    this.cleanedTopics = cleanedTopics;
    this.given = given;
    this.names = names;
    this.siblings = new Siblings(view, logDirs);
    this.logDirs = List.copyOf(logDirs.keySet());
    this.brokersByLogDir = new LinkedHashMap<>(logDirs);
    this.copies = new BrokerCopies(view, this.logDirs, this::metadata);
    this.coordinators = new Coordinators(view, this.logDirs, OptionalInt.empty(), given);

    this.topics = List.copyOf(topics);
  }

  public BrokerCopies copies() {
    return copies;
  }

  /** Applies the invariants to the given log dirs. */
  public synchronized StoppedBrokers stopped() {
    if (stopped == null) {
      stopped = new StoppedBrokers(view, brokersByLogDir, metadata(), copies);
    }
    return stopped;
  }

  /** The account of a log dir's records. */
  public synchronized BrokerAccount accountOf(LogDir logDir) throws IOException {
    BrokerAccount account = accounts.get(logDir.path());
    if (account == null) {
      account = new BrokerAccount(view, List.of(logDir.path()), metadata(), given);
      accounts.put(logDir.path(), account);
    }
    return account;
  }

  /** The cluster metadata's word on a partition. */
  public ClusterWord clusterOf(TopicPartition partition, String topicId) {
    return clusterOf(partition, topicId, List.of());
  }

  /** The same, knowing the brokers of its replicas. */
  public ClusterWord clusterOf(
      TopicPartition partition, String topicId, List<ReplicaSource> sources) {
    Optional<TopicHistory> topic = topicOf(partition, topicId);
    TopicConfiguration configuration = configurationOf(partition, topicId, given);
    if (topic.isEmpty()) {
      return ClusterWord.silent(
          configuration,
          given.described(partition),
          sources.stream().anyMatch(source -> metadata().isOnZooKeeper(source.logDir().meta())));
    }
    PartitionHistory history = topic.get().partitions().get(partition.partition());
    return new MetadataWord(
        topic.get(),
        metadata().partitionsAtCreation(topic.get()),
        partition.partition(),
        configuration,
        new Leadership(
            metadata(),
            partition.topic(),
            history == null ? List.of() : history.events(),
            replica -> replica.nodeId().map(copies::metadataEndOf).orElse(MetadataLogEnd.NONE),
            names));
  }

  /** The configuration of a partition's topic, as given, or by the cluster metadata's word. */
  public synchronized TopicConfiguration configurationOf(
      TopicPartition partition, String topicId, GivenConfig given) {
    if (!partition.topic().equals(configuredTopic)) {
      configuredTopic = partition.topic();
      configurations.clear();
    }
    return configurations
        .computeIfAbsent(given, own -> new HashMap<>())
        .computeIfAbsent(
            topicId,
            id ->
                TopicConfiguration.of(
                    partition.topic(),
                    withFetched.computeIfAbsent(
                        given,
                        own ->
                            own.checkedAgainst(IdentitiesOnDisk.of(view, logDirs)).with(fetched)),
                    metadata(),
                    topicOf(partition, id),
                    cleanedTopics.contains(partition.topic())));
  }

  /** The latest topic of the partition's name; empty if the cluster metadata is silent. */
  public synchronized Optional<TopicHistory> latestTopic(TopicPartition partition) {
    return metadata().topic(partition.topic());
  }

  private synchronized Optional<TopicHistory> topicOf(TopicPartition partition, String topicId) {
    return topicId == null
        ? latestTopic(partition)
        : KafkaUuid.parse(topicId).flatMap(metadata()::topic);
  }

  /** The cluster's {@code metadata.version}, as running brokers or the metadata log report it. */
  public Optional<Integer> metadataVersion() {
    return fetched.manifests().stream()
        .flatMap(manifest -> Stream.ofNullable(manifest.features().get("metadata.version")))
        .findFirst()
        .or(() -> metadata().finalizedMetadataVersion());
  }

  public synchronized ClusterMetadataLog metadata() {
    if (metadata == null) {
      metadata =
          ClusterMetadataLog.read(view, currentLogDirs(), Set.copyOf(topics), given.isMigrating());
    }
    return metadata;
  }

  /**
   * Beside a running cluster, a stopped broker's copy is stale: it is in the ISR there for ever.
   */
  public List<Path> currentLogDirs() {
    return fetched.manifests().isEmpty()
        ? logDirs
        : logDirs.stream().filter(logDir -> FetchManifest.isIn(view, logDir)).toList();
  }

  /**
   * The groups' logs in the {@link #currentLogDirs}.
   *
   * @param notes takes what cannot be read
   */
  public GroupLogs groupLogs(List<NotExamined> notes) {
    Map<Path, String> current = new LinkedHashMap<>(brokersByLogDir);
    current.keySet().retainAll(currentLogDirs());
    return new GroupLogs(view, current, notes);
  }

  /**
   * The transaction coordinators' word on the transactions of a partition. Their logs are read at
   * the first question, which a healthy partition without open transactions never asks.
   */
  public CoordinatorWord coordinatorOf(TopicPartition partition, ProducerProtocols protocols) {
    return new CoordinatorOfPartition(
        new LogOfTask(),
        partition,
        protocols,
        coordinators,
        () -> LeaderHistory.of(metadata(), partition, List.of()));
  }

  private final class LogOfTask {
    private TransactionCoordinatorLog log;

    synchronized TransactionCoordinatorLog get() {
      if (log == null) {
        log = coordinator().forOneTask();
      }
      return log;
    }
  }

  /** Judges the transactions that are open on a partition's replicas, as {@code txns} does. */
  public OutlookSource outlooksOf(TopicPartition partition, List<ReplicaSource> sources) {
    return (holders, lastMarkerMs, data, lostOnAll) -> {
      long inSyncMs =
          holders.stream()
              .mapToLong(replica -> copies.inSyncUntilMs(replica, partition, metadata()))
              .max()
              .orElseThrow();
      OutlookJudge judge =
          new OutlookJudge(
              new OutlookJudge.Evidence(
                  partition,
                  ReplicaAge.of(holders.get(0), lastMarkerMs, inSyncMs),
                  false,
                  OutlookJudge.Recheck.NOT_ASKED,
                  ShortIsr.of(partition, metadata(), given),
                  LeaderHistory.of(metadata(), partition, sources),
                  coordinator().forOneTask(),
                  coordinators,
                  lostOnAll),
              data);
      return new OutlookSource.Answer(
          judge.judge(),
          judge.entries().stream().flatMap(entry -> entry.exhibits().stream()).toList(),
          // The high watermarks of a fetch are not of one moment.
          holders.stream()
              .filter(each -> each.fetched().isEmpty())
              .anyMatch(each ->
                  judge.lacksCompletedMarker(
                      each.nodeId().orElse(-1), holders.get(0).logEndOffset())));
    };
  }

  /** A partition's times without a leader, and the skips that the text logs show. */
  public LeaderHistory leaderHistoryOf(TopicPartition partition, List<ReplicaSource> sources)
      throws IOException {
    LeaderHistory history = LeaderHistory.of(metadata(), partition, sources);
    return given.brokerLogs().isPresent() && !areLogsForeign()
        ? history.withSkips(given.brokerLogs().get().skippedMarkers(partition))
        : history;
  }

  /**
   * The markers that all replicas lack. The coordinators' logs are read only for a suspect.
   *
   * @param questions takes the note about a logged skip whose transaction is unknown
   */
  public List<LostOnAll> lostOnAll(
      TopicPartition partition,
      List<ReplicaSource> sources,
      List<Replica> replicas,
      OutlookSource.Interruptions interrupted,
      Consumer<NotExamined> questions)
      throws IOException {
    LeaderHistory history = leaderHistoryOf(partition, sources);
    List<InterruptedData> suspects = LostOnAllJudge.suspects(interrupted.find(history), history);
    if (suspects.isEmpty()) {
      return List.of();
    }
    List<ReplicaEnd> ends =
        replicas.stream()
            .map(each ->
                ReplicaEnd.of(
                    each,
                    ReplicaAge.of(each, -1, copies.inSyncUntilMs(each, partition, metadata()))
                        .inSyncMs(),
                    suspects))
            .toList();
    LostOnAllJudge judge =
        new LostOnAllJudge(
            partition, history, ends, coordinator().forOneTask(), siblings.wordFor(partition));
    List<LostOnAll> losses = judge.judge(suspects);
    new UnmatchedSkips(judge, losses).question().ifPresent(questions);
    return losses;
  }

  private record CoordinatorOfPartition(
      LogOfTask log,
      TopicPartition partition,
      ProducerProtocols protocols,
      Coordinators coordinators,
      Supplier<LeaderChanges> changes)
      implements CoordinatorWord {
    @Override
    public Optional<String> transactionalId(long producerId) {
      return log.get().of(producerId).stream().findFirst().map(CoordinatorEntry::transactionalId);
    }

    @Override
    public Stream<EndTime> abortTimes(long producerId) {
      return log.get().transactionsOf(producerId).stream()
          .filter(each -> each.isCommit().equals(Optional.of(false)))
          .filter(each -> each.partitions().filter(own -> own.contains(partition)).isPresent())
          .flatMap(each -> each.markerTime().stream())
          .flatMap(time ->
              time.completedMs().stream().mapToObj(ms -> new EndTime(time.decidedMs(), ms)));
    }

    @Override
    public boolean mayBeElsewhere(long producerId) {
      return !coordinators.hasAllPossibleOwners(log.get(), producerId);
    }

    @Override
    public Optional<Decision> decision(
        long producerId, short dataEpoch, long firstMs, long lastMs) {
      return ask(producerId, DataInLog.alone(-1, dataEpoch, firstMs, lastMs));
    }

    @Override
    public Optional<Decision> decisionAfter(long markerMs, long producerId, ProducerBatch data) {
      return ask(
          producerId, DataInLog.alone(markerMs, data.epoch(), data.firstMs(), data.lastMs()));
    }

    @Override
    public Optional<Decision> decisionAmong(
        List<ProducerBatch> batches, long producerId, ProducerBatch data, AlignmentBudget budget) {
      budget.spend(batches, log.get().sequenceOf(producerId, partition));
      return ask(producerId, new DataInLog(data, -1, batches, changes.get()));
    }

    private Optional<Decision> ask(long producerId, DataInLog asked) {
      return log.get()
          .outcomeOf(
              producerId,
              asked,
              partition,
              () -> protocols.speaksProtocol2(producerId, asked.data().epoch()))
          .map(Witnesses::decision);
    }

    /** Under the older protocol the epoch may stay: then the last entry tells, by the clocks. */
    @Override
    public Optional<Ended> ended(long producerId, short dataEpoch, long lastMs) {
      return log.get()
          .endOfEpoch(producerId, dataEpoch)
          .or(() ->
              Optional.of(log.get().of(producerId))
                  .filter(all -> !all.isEmpty())
                  .map(all -> all.get(all.size() - 1))
                  .filter(last ->
                      last.status().isComplete()
                          && last.producerEpoch() == dataEpoch
                          && !last.speaksProtocol2()
                          && last.timestampMs() >= lastMs))
          .map(entry -> new Ended(entry.statement(), entry.timestampMs(), entry.exhibits()));
    }
  }

  /** What the coordinators' logs show of transactions that may have left nothing in a partition. */
  public synchronized TransactionUse transactionUseIn(TopicPartition partition) {
    if (coordinator().names(partition)) {
      return TransactionUse.IN_PARTITION;
    }
    return coordinator().isSilent() ? TransactionUse.NOT_SEEN : TransactionUse.IN_CLUSTER;
  }

  private synchronized TransactionCoordinatorLog coordinator() {
    if (coordinator == null) {
      coordinator = TransactionCoordinatorLog.readAll(view, logDirs, threads);
    }
    return coordinator;
  }

  /** Whether a question was put to {@code __transaction_state}, with or without an answer. */
  public synchronized boolean wereCoordinatorsAsked() {
    return coordinator != null;
  }

  public synchronized StateQuestions openStateQuestions() {
    return coordinator == null ? StateQuestions.NONE : coordinator.openQuestions();
  }

  /** Takes over what other witnesses have read of the same {@code __transaction_state}. */
  public synchronized void shareCoordinatorLogOf(Witnesses earlier) {
    coordinator = earlier.coordinator;
  }

  /** What of the internal topics could not be read. */
  public synchronized List<NotExamined> notes() {
    List<NotExamined> notes = new ArrayList<>(siblings.notes());
    if (coordinator != null) {
      notes.addAll(coordinator.notes());
    }
    if (metadata != null) {
      notes.addAll(metadata.notes());
    }
    given.brokerLogs().ifPresent(logs -> notes.addAll(logs.notes()));
    whyForeign.ifPresent(why ->
        notes.add(
            new NotExamined(null, "--broker-logs", why, false)
                .withCause(NotExamined.Cause.LEFT_OUT_INPUT)));
    return notes;
  }

  private static CoordinatorWord.Decision decision(CoordinatorOutcome outcome) {
    String what =
        outcome.statement()
            + outcome
                .markerTime()
                .map(t -> ", decided at " + Instant.ofEpochMilli(t.decidedMs()))
                .orElse("");
    return new CoordinatorWord.Decision(
        outcome.isCommit(),
        what,
        outcome.confidence(),
        outcome.assumptions(),
        outcome.exhibits(),
        outcome.markerTime().map(t -> OptionalLong.of(t.decidedMs())).orElse(OptionalLong.empty()),
        outcome.markerTime().map(MarkerTime::completedMs).orElse(OptionalLong.empty()));
  }

  public Siblings siblings() {
    return siblings;
  }

  /** Who led a partition when; nothing if damage may hide later changes. */
  public List<PartitionEvent> eventsOf(TopicPartition partition, String topicId) {
    return topicOf(partition, topicId)
        .filter(topic -> metadata().isReadToTheEnd())
        .map(topic -> topic.partitions().get(partition.partition()))
        .map(PartitionHistory::events)
        .orElse(List.of());
  }

  /** Most lines name no cluster, so the lines of two clusters cannot be told apart. */
  private synchronized boolean areLogsForeign() throws IOException {
    if (!areLogsChecked) {
      Set<String> ids = IdentitiesOnDisk.of(view, logDirs).clusterIds();
      Optional<LogLine> start =
          ids.isEmpty() ? Optional.empty() : given.brokerLogs().get().startInOtherCluster(ids);
      whyForeign =
          start.map(line ->
              line.place()
                  + " shows a broker of cluster "
                  + Shown.foreign(line.message().text("clusterId").orElseThrow())
                  + ", but the log dirs belong to cluster "
                  + Shown.foreign(String.join(", ", ids))
                  + ". Give only the logs of that cluster");
      areLogsChecked = true;
    }
    return whyForeign.isPresent();
  }

  /**
   * Adds what the brokers' text logs show, if any were given.
   *
   * @param coverage is told what they cover of the partition, as a clause
   */
  public ClusterWord withBrokerLogs(
      ClusterWord cluster,
      TopicPartition partition,
      String topicId,
      List<Replica> replicas,
      Consumer<String> coverage)
      throws IOException {
    if (given.brokerLogs().isEmpty()) {
      return cluster;
    }
    if (areLogsForeign()) {
      coverage.accept("were not used, because they are from another cluster");
      return cluster;
    }
    int latestEpoch =
        replicas.stream()
            .mapToInt(replica -> replica.leaderEpochs().latest().orElse(0))
            .max()
            .orElse(0);
    Leadership noted = cluster.leadership();
    boolean isCurrent = noted.isWhole() && noted.knowsElections(Integer.MAX_VALUE, latestEpoch);
    try {
      Optional<LoggedHistory> history =
          LoggedHistory.of(
              given.brokerLogs().get(),
              partition,
              topicId,
              replicas,
              isCurrent ? noted.events() : List.of());
      coverage.accept(
          history
                  .map(each -> each.coverage(given.brokerLogs().get()))
                  .orElse("have no line that names a leader of the partition")
              + (history.map(each -> each.hasGapAbove(0)).orElse(true)
                  ? LoggedHistory.missingFiles(given.brokerLogs().get(), replicas)
                  : ""));
      // A metadata log that cannot be joined with the lines would be hidden by them.
      return history
          .filter(any -> isCurrent || noted.events().isEmpty())
          .<ClusterWord>map(each -> new LoggedWord(cluster, each, names))
          .orElse(cluster);
    } catch (UnusableLogs e) {
      coverage.accept("were not used, because " + e.getMessage());
      return cluster;
    }
  }
}
