package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.command.examination.ReplicaExamination;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.PartitionRoles;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.check.start.AccountedLog;
import org.logdiff.analysis.diagnosis.check.start.BrokerTexts;
import org.logdiff.analysis.diagnosis.check.start.CheckedLog;
import org.logdiff.analysis.diagnosis.check.start.DuplicateDirectories;
import org.logdiff.analysis.diagnosis.check.start.HazardWords;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.diagnosis.check.start.LogAccounting;
import org.logdiff.analysis.diagnosis.check.start.LogDirStart;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.check.start.Quorum;
import org.logdiff.analysis.diagnosis.check.start.RaftLog;
import org.logdiff.analysis.diagnosis.check.start.StartFindings;
import org.logdiff.analysis.diagnosis.check.start.UnservedDirectories;
import org.logdiff.analysis.diagnosis.invariant.ClusterWitnesses;
import org.logdiff.analysis.diagnosis.invariant.LinkedFiles;
import org.logdiff.analysis.diagnosis.invariant.MisplacedGroups;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * The start of one broker with all its log dirs, and whether it can be elected with less than was
 * committed.
 */
final class BrokerStart {
  private static final int PARTITIONS_NAMED = 3;

  private final EvidenceView view;
  private final BrokerLogDirs own;
  private final List<Path> newDisks;
  private final Cluster cluster;
  private final String name;
  private final StartRequest request;
  private final ClusterMetadataLog metadata;
  private final BrokerAccount account;
  private final StartElections elections;
  private final RunningCopy running;
  private final List<NotExamined> notes;
  private final List<TopicPartition> absent = new ArrayList<>();
  private final Map<Path, AccountedLog> accounts = new LinkedHashMap<>();
  private final Set<TopicPartition> fetchedAgain = new HashSet<>();
  private final List<LogDirStart> logDirs = new ArrayList<>();
  private final List<LoadedLog> logs = new ArrayList<>();
  private final List<Hazard> hazards = new ArrayList<>();
  private final Set<TopicPartition> knownToBeShort = new HashSet<>();

  /** Those of the replay, by the name of their directory. */
  private final Map<String, List<Finding>> findings = new TreeMap<>();

  /**
   * What is the same for all nodes of a request.
   *
   * @param isDeciding whether the metadata is that by which the cluster will go
   * @param starting the node ids of the brokers that are asked about, which may start in any order
   * @param isWhollyDown whether the controllers seem to have stopped together with the brokers, so
   *     that the metadata log names leaders that are not alive
   */
  record Cluster(
      List<BrokerLogDirs> nodes,
      Map<BrokerLogDirs, BrokerAccount> accounts,
      ClusterMetadataLog metadata,
      boolean isDeciding,
      Quorum quorum,
      ClusterWitnesses witnesses,
      List<Integer> starting,
      BrokerCopies copies,
      boolean isWhollyDown) {
    List<BrokerLogDirs> beside(BrokerLogDirs own) {
      return nodes.stream().filter(node -> node != own).toList();
    }

    PartitionRoles rolesOf(TopicPartition partition, BrokerLogDirs own, GivenConfig given) {
      return PartitionRoles.of(
          partition, metadata, given, metadata.isOnZooKeeper(own.meta(own.first())));
    }

    /** A broker that has served its records, or was not given, is expected to stay eligible. */
    boolean wasShutdownClean(int nodeId) {
      return nodes.stream()
          .filter(each -> each.nodeId().equals(Optional.of(nodeId)))
          .allMatch(each ->
              each.wasClean()
                  || (!starting.contains(nodeId)
                      && copies.of(nodeId).reason() == BrokerCopy.Reason.FETCHED));
    }
  }

  /**
   * @param newDisks the empty log dirs that the broker has besides its own
   */
  BrokerStart(
      EvidenceView view,
      BrokerLogDirs own,
      List<Path> newDisks,
      Cluster cluster,
      StartRequest request,
      List<NotExamined> notes)
      throws IOException {
    this.view = view;
    this.own = own;
    this.newDisks = newDisks;
    this.cluster = cluster;
    this.request = request;
    this.notes = notes;
    name = own.name();
    running = RunningCopy.of(own.nodeId().orElse(-1), cluster.copies());
    metadata = cluster.metadata();
    account = cluster.accounts().get(own);
    elections = new StartElections(view, own, cluster, request.config());
    for (LogDirectory listing : own.listings()) {
      logDirs.add(new LogDirStart(listing, metadata));
    }
  }

  /** Simulates the loading, which reads only the ends of segments and what recovery reads. */
  void simulate(int threads, Progress progress) throws IOException {
    NodeStart node = NodeStart.of(view, own, newDisks, cluster, request, notes);
    for (Hazard hazard : node.hazards()) {
      boolean isOfIds = hazard.cause() == Hazard.Cause.META_PROPERTIES;
      tell(
          hazard,
          StartFindings.LOG_DIR,
          detail -> detail.with(it -> it.files.areOfSeveralNodes = isOfIds));
    }
    for (LogDirStart logDir : logDirs) {
      logDir.remark(name).ifPresent(notes::add);
      logDir.hazards(account).forEach(hazard -> tell(hazard, StartFindings.LOG_DIR));
      List<PartitionDirectoryName> partitions = logDir.partitions();
      boolean wasClean = logDir.wasClean();
      Runnable counter =
          progress.counter(name + ": simulating its start", partitions.size(), "partitions");
      Iterator<LoadedLog> loaded =
          WorkThreads.map(
                  partitions,
                  threads,
                  each -> {
                    counter.run();
                    return logDir.load(each, wasClean, request.config(), request.atMs());
                  })
              .iterator();
      for (PartitionDirectoryName partition : partitions) {
        LoadedLog log = loaded.next();
        logs.add(log);
        log.hazards().forEach(hazard -> tell(hazard, partition.name()));
        // The broker sees the name that is there, not the one under which it was read.
        LogDirStart.ifForeign(view.real(log.directory()))
            .ifPresent(hazard -> tell(hazard, StartFindings.LOG_DIR));
      }
    }
    own.aliases()
        .forEach(each -> tell(each.hazard(Hazard.Cause.SAME_DIRECTORY), StartFindings.LOG_DIR));
    running.note(name).ifPresent(notes::add);
    own.unknownEnds().ifPresent(notes::add);
    RenamedSegments.note(view, name, logs).ifPresent(notes::add);
    inQuorum();
    Map<TopicPartition, List<LoadedLog>> served =
        logs.stream()
            .filter(log -> log.use() == LoadedLog.Use.SERVED)
            .collect(
                Collectors.groupingBy(LoadedLog::partition, TreeMap::new, Collectors.toList()));
    served.forEach(this::requireOne);
    for (LoadedLog future :
        logs.stream().filter(log -> log.use() == LoadedLog.Use.FUTURE).toList()) {
      takeOver(future, served);
    }
    if (!node.hasWrongId()) {
      asLeader(served, accountForLogs(threads, progress));
      againstOtherNodes();
    }
  }

  /** The invariants that concern several partitions or several nodes. */
  private void againstOtherNodes() {
    List<LogDirectory> beside =
        cluster.beside(own).stream().flatMap(node -> node.listings().stream()).toList();
    LinkedFiles.amongActiveSegments(own.listings(), beside)
        .forEach((partition, each) -> tell(each.hazard(), partition));
    ClusterWitnesses witnesses = cluster.witnesses();
    int node = nodeId().orElse(-1);
    witnesses
        .misplaced(node)
        .forEach((partition, each) -> tell(each.hazard(), partition.toString()));
    boolean isOnZooKeeper = metadata.isOnZooKeeper(own.meta(own.first()));
    if (!cluster.isDeciding()
        || cluster.quorum().hazard().isPresent()
        || (isOnZooKeeper && !request.config().isMigrating())) {
      return;
    }
    // The simulation has told what becomes of a KRaft broker's own directories of unknown topics.
    Stream.of(
            witnesses
                .laterEpochs(node)
                .filter(any ->
                    hazards.stream()
                        .noneMatch(each -> each.invariant() == Invariant.LEADER_EPOCHS)),
            witnesses.unknownTopics(other ->
                other == node
                    ? isOnZooKeeper && !request.startsInKRaftMode(nodeId())
                    : !own.hasData()))
        .flatMap(Optional::stream)
        .forEach(each -> tell(each.hazard(), StartFindings.LOG_DIR));
  }

  String name() {
    return name;
  }

  /** A broker reads the number of partitions of __consumer_offsets only when it starts. */
  void addMisplacedGroups() {
    Map<Path, String> names = new LinkedHashMap<>();
    cluster.nodes().forEach(node -> node.paths().forEach(path -> names.put(path, node.name())));
    MisplacedGroups.in(view, names, metadata, request.config())
        .forEach(
            (partition, found) -> found.forEach(each -> add(partition, each.withReplica(name))));
    Set<TopicPartition> given = new HashSet<>();
    cluster.nodes().forEach(node -> given.addAll(node.partitions()));
    nodeId()
        .flatMap(node -> MisplacedGroups.unreadBeforeStart(metadata, node, given))
        .ifPresent(notes::add);
  }

  /** Once for all brokers that are started. */
  void addSkippedMarkers(List<Integer> starting) throws IOException {
    new SkippedMarkerRisk(view, cluster, request, starting)
        .find()
        .ifPresent(found -> add(found.getKey(), found.getValue().withReplica(name)));
  }

  boolean hasData() {
    return own.hasData();
  }

  /** The errors of the start itself, as far as they are known. */
  List<Finding> harm(ComparedReplicas compared) {
    return Stream.concat(
            findings.values().stream().flatMap(List::stream),
            compared.asFollower(nodeId()).stream())
        .filter(finding -> finding.kind().severity() == Severity.ERROR)
        .toList();
  }

  private Stream<LoadedLog> servedLogs() {
    return logs.stream()
        .filter(log -> log.use() == LoadedLog.Use.SERVED)
        .filter(log -> !log.partition().equals(PartitionStart.METADATA));
  }

  long servedBytes() {
    return servedLogs()
        .flatMap(log -> log.segments().stream())
        .mapToLong(LoadedLog.LoadedSegment::keptBytes)
        .sum();
  }

  /** Has every record read that the broker will serve. */
  Map<Path, CheckedLog> read(ReplicaExamination examination, Progress progress) {
    return examination.read(
        cluster.nodes().stream()
            .filter(node -> node == own || !FetchManifest.isIn(view, node.first()))
            .flatMap(node -> node.paths().stream())
            .toList(),
        servedLogs().map(log -> account.sourceOf(name, log.partition(), log.directory())).toList(),
        metadata,
        progress);
  }

  /** Whether the account shows that a replica of this broker lacks only intended offsets. */
  boolean hasSettled(String partition, ReplicaSummary replica) {
    return nodeId().equals(Optional.ofNullable(replica.nodeId()))
        && accounts.values().stream()
            .flatMap(accounted -> accounted.balance().stream())
            .filter(balance -> balance.directory().endsWith(partition))
            .anyMatch(balance ->
                !balance.dropouts().isEmpty()
                    && balance.dropouts().stream().allMatch(Entry::isIntended));
  }

  /**
   * @param compared what the comparison says of its replicas
   * @param checked by directory; empty if the records were not read
   */
  StartReport.StartedBroker report(
      ComparedReplicas compared, Map<Path, CheckedLog> checked, StartFacts facts)
      throws IOException {
    Broker broker = new Broker(name, nodeId().orElse(null));
    facts.addForecasts(elections.forecasts());
    ServedReplicas served = new ServedReplicas(view, broker, compared, facts, notes);
    for (LoadedLog log : servedLogs().toList()) {
      // A log that is known to have lost its end needs no second witness.
      Optional.ofNullable(checked.get(log.directory()))
          .flatMap(CheckedLog::contradiction)
          .filter(any ->
              findings.getOrDefault(log.partition().toString(), List.of()).stream()
                  .allMatch(each -> each.kind() == FindingKind.FILES_DISAGREE))
          .ifPresent(each -> tell(each.hazard(), log.partition().toString()));
      served.add(
          new ServedDamage(
              log,
              accounts.getOrDefault(log.directory(), AccountedLog.NOTHING).servedFromOffset(),
              metadata.replicas(log.partition()).size() == 1),
          Optional.ofNullable(checked.get(log.directory())),
          hasSettled(log));
    }
    List<Balance> balances = new ArrayList<>();
    for (AccountedLog accounted : accounts.values()) {
      accounted
          .balance()
          .map(balance ->
              compared.verified(balance.with(entry -> asFollower(balance, entry)), nodeId()))
          .ifPresent(balances::add);
    }
    if (!running.isOutdated()) {
      balances.forEach(this::requireFindings);
    }
    checked.forEach((directory, log) ->
        log.findings().stream()
            .filter(finding -> finding.kind() == FindingKind.UNREACHABLE_LOG_END)
            .forEach(finding ->
                add(
                    directory.getFileName().toString(),
                    finding.withSummary(Shown.fileName(directory) + ": " + finding.summary()))));
    List<Finding> all = new ArrayList<>(compared.asFollower(nodeId()));
    all.addAll(compared.recordsLackedElsewhere(nodeId()));
    all.addAll(served.join(findings, this::brokerOf));
    List<StartReport.StartedLogDir> started =
        logDirs.stream()
            .map(logDir ->
                new StartReport.StartedLogDir(
                    logDir.path(), logDir.wasClean(), goesOffline(logDir)))
            .toList();
    return new StartReport.StartedBroker(
        name,
        processStarts(),
        started,
        logs,
        all,
        served.errors(),
        balances,
        absent,
        elections.unchecked(),
        running.copy().state() == BrokerCopy.State.CRASHED);
  }

  private boolean hasSettled(LoadedLog log) {
    return accounts.getOrDefault(log.directory(), AccountedLog.NOTHING).balance().stream()
        .anyMatch(balance -> balance.dropouts().stream().allMatch(Entry::isIntended));
  }

  private Entry asFollower(Balance balance, Entry entry) {
    return fetchedAgain.contains(balance.partition()) && entry.reason() == Reason.END_MISSING
        ? entry
            .because(entry.reason(), "the broker fetches them from the leader")
            .judged(Reason.Status.DISCARDED)
        : entry;
  }

  /** Absent offsets rule out a green answer by themselves. A finding only has to name them. */
  private void requireFindings(Balance balance) {
    String partition = balance.partition().toString();
    if (Stream.of(partition, balance.directory().getFileName().toString(), StartFindings.LOG_DIR)
        .noneMatch(findings::containsKey)) {
      balance.absent().stream()
          .filter(entry -> entry.status().isOpen())
          .limit(1)
          .forEach(entry ->
              tell(
                  new Hazard(
                      Hazard.Cause.NOT_LOADED, entry.directory(), entry.offsets(), entry.why()),
                  partition));
    }
  }

  /**
   * Reports what drops out of each directory.
   *
   * @return the hazards of logs that have lost their end, which matter only if the broker can lead
   */
  private Map<TopicPartition, List<Hazard>> accountForLogs(int threads, Progress progress)
      throws IOException {
    Runnable counter =
        progress.counter(name + ": looking for missing records", logs.size(), "partitions");
    Map<TopicPartition, List<Hazard>> missingEnds = new HashMap<>();
    List<BrokerAccount> beside = cluster.beside(own).stream().map(cluster.accounts()::get).toList();
    for (LogDirStart logDir : logDirs) {
      List<LoadedLog> here =
          logs.stream()
              .filter(log ->
                  log.directory().equals(logDir.path().resolve(log.directory().getFileName())))
              .toList();
      Iterator<AccountedLog> results =
          WorkThreads.map(
                  here,
                  threads,
                  log -> {
                    counter.run();
                    return logDir.account(log, account, beside, request.atMs());
                  })
              .iterator();
      for (LoadedLog log : here) {
        AccountedLog accounted = results.next();
        accounts.put(log.directory(), accounted);
        for (Hazard hazard : accounted.hazards()) {
          if (hazard.cause() == Hazard.Cause.MISSING_END
              || hazard.cause() == Hazard.Cause.OLDER_THAN_METADATA) {
            missingEnds.computeIfAbsent(log.partition(), any -> new ArrayList<>()).add(hazard);
          } else {
            tell(hazard, log.partition().toString());
          }
          if (hazard.cause() == Hazard.Cause.EMPTY_SEGMENT_HIDES_RECORDS) {
            knownToBeShort.add(log.partition());
          }
        }
      }
    }
    return missingEnds;
  }

  private void add(String partition, Finding finding) {
    running
        .judged(finding)
        .ifPresent(each -> findings.computeIfAbsent(partition, any -> new ArrayList<>()).add(each));
  }

  /** What is wrong with the quorum is told of the voter at fault, which may be another node. */
  private Broker brokerOf(Finding finding) {
    return new Broker(
        finding.replica(), finding.replica().equals(name) ? nodeId().orElse(null) : null);
  }

  private Optional<Integer> nodeId() {
    return own.nodeId();
  }

  /** What it gets of the cluster's metadata, and what that makes of its directories. */
  private void inQuorum() throws IOException {
    Quorum quorum = cluster.quorum();
    Optional<LoadedLog> log =
        logs.stream().filter(each -> each.partition().equals(PartitionStart.METADATA)).findFirst();
    Optional<RaftLog> raft = log.map(LoadedLog::raft);
    NodeStart.ofRelease(own, raft, cluster, request)
        .ifPresent(hazard -> tell(hazard, PartitionStart.METADATA.toString()));
    if (quorum.hazard().isPresent()) {
      add(PartitionStart.METADATA.toString(), StartFindings.of(view, quorum).orElseThrow());
      return;
    }
    quorum.hazardOf(name).ifPresent(hazard -> tell(hazard, StartFindings.LOG_DIR));
    quorum.replacedDiskOf(name).ifPresent(hazard -> tell(hazard, StartFindings.LOG_DIR));
    if (metadata.isOnZooKeeper(own.meta(own.first()))) {
      comeFromZooKeeper();
      return;
    }
    if (log.isPresent() && !log.get().hazards().isEmpty()) {
      return;
    }
    boolean isMissing = log.isEmpty() || raft.filter(RaftLog::isEmpty).isPresent();
    if (!isMissing && !own.hasData() && metadata.isSilent() && metadata.isReadToTheEnd()) {
      notes.add(
          new NotExamined(
              name,
              "whether it was reformatted",
              "no broker has ever registered in its metadata log. Unless the cluster is new, its brokers would lose their topics: give their log dirs with --beside",
              true));
    }
    Set<Hazard.Cause> unserved = setAsideUnknownTopics();
    if ((isMissing && !quorum.canRefill(name) && !unserved.contains(Hazard.Cause.METADATA_IS_GONE))
        || unserved.contains(Hazard.Cause.TOPIC_NOT_CONFIRMED)) {
      notes.add(
          new NotExamined(
              name,
              "whether the cluster still has its metadata",
              (isMissing
                      ? "its __cluster_metadata-0 is empty or missing, which is harmless on a broker but loses all topics on a sole controller. If metadata.log.dir is elsewhere, give it too, as LOG_DIR,METADATA_DIR. Otherwise give --config server.properties, and"
                      : "it has directories of topics that its metadata log lacks. Give")
                  + " the other nodes' log dirs with --beside",
              true));
    }
  }

  /**
   * In KRaft mode the broker accepts the old meta.properties, and sets aside every log that the
   * metadata lacks. Source: {@code LogManager.isStrayKraftReplica}, Kafka 4.0.2.
   */
  private void comeFromZooKeeper() throws IOException {
    if (!request.startsInKRaftMode(nodeId())) {
      boolean isDescribed = !request.config().describedPartitions().isEmpty();
      List<String> wanted = new ArrayList<>();
      if (request.config().nodeFile(nodeId()).isEmpty()) {
        wanted.add("its server.properties");
      }
      if (!isDescribed) {
        wanted.add("the output of kafka-topics.sh --describe");
      }
      notes.add(
          new NotExamined(
              name,
              "a start in KRaft mode"
                  + (isDescribed ? "" : ", and whether it lacks a partition altogether"),
              wanted.isEmpty()
                  ? "its log dirs and its properties file are those of ZooKeeper mode"
                  : "its log dirs are those of ZooKeeper mode; give "
                      + String.join(" and ", wanted)
                      + " with --config",
              false));
      return;
    }
    UnservedDirectories unserved = new UnservedDirectories(view, metadata);
    for (int i = 0; i < logs.size(); i++) {
      LoadedLog log = logs.get(i);
      if (log.use() == LoadedLog.Use.SERVED
          && !log.partition().equals(PartitionStart.METADATA)
          && unserved.addUnlessMigrated(log)) {
        logs.set(i, log.usedAs(LoadedLog.Use.RENAMED_TO_STRAY));
      }
    }
    List<Hazard> found = unserved.hazards(own.first());
    found.forEach(hazard -> tell(hazard, StartFindings.LOG_DIR));
    if (found.isEmpty() && own.hasData() && !cluster.isDeciding()) {
      notes.add(
          new NotExamined(
              name,
              "whether the controllers have its topics",
              "it last ran in ZooKeeper mode, and a migration that was rolled back leaves a stale metadata log. Give the controllers' log dirs with --beside",
              true));
    }
  }

  private Set<Hazard.Cause> setAsideUnknownTopics() throws IOException {
    UnservedDirectories unserved = new UnservedDirectories(view, metadata);
    for (int i = 0; i < logs.size(); i++) {
      LoadedLog log = logs.get(i);
      if ((log.use() == LoadedLog.Use.SERVED || log.use() == LoadedLog.Use.RENAMED_TO_STRAY)
          && !log.partition().equals(PartitionStart.METADATA)
          && unserved.addLoaded(log, cluster.quorum(), cluster.isDeciding())) {
        logs.set(i, log.usedAs(LoadedLog.Use.RENAMED_TO_STRAY));
      }
    }
    List<Hazard> found = unserved.hazards(own.first());
    found.forEach(hazard -> tell(hazard, StartFindings.LOG_DIR));
    return found.stream().map(Hazard::cause).collect(Collectors.toSet());
  }

  private boolean processStarts() {
    return hazards.stream()
            .noneMatch(hazard -> hazard.cause().result() == Hazard.Result.PROCESS_ENDS)
        && !cluster.quorum().endsOnJoining(name)
        && !logDirs.stream().allMatch(this::goesOffline);
  }

  private boolean goesOffline(LogDirStart logDir) {
    return hazards.stream()
        .anyMatch(hazard ->
            hazard.cause().result() == Hazard.Result.LOG_DIR_OFFLINE
                && hazard.path().startsWith(logDir.path()));
  }

  private void tell(Hazard hazard, String partition) {
    tell(hazard, partition, UnaryOperator.identity());
  }

  /**
   * @param facts adds those on which the plan depends
   */
  private void tell(Hazard hazard, String partition, UnaryOperator<FindingDetail> facts) {
    hazards.add(hazard);
    new StartFindings(name, nodeId(), partition)
        .of(view, hazard)
        .ifPresentOrElse(
            finding -> add(partition, finding.withDetail(facts.apply(finding.detail()))),
            () ->
                notes.add(
                    new NotExamined(
                        name,
                        Shown.path(hazard.path()),
                        hazard.seen() + "; " + HazardWords.happens(hazard),
                        true)));
  }

  private void requireOne(TopicPartition partition, List<LoadedLog> same) {
    List<Path> directories = same.stream().map(LoadedLog::directory).toList();
    LinkedFiles.amongDirectories(view, directories)
        .forEach(each -> tell(each.hazard(Hazard.Cause.SAME_DIRECTORY), partition.toString()));
    DuplicateDirectories.among(view, partition, directories)
        .filter(any -> !noteIfMoved(partition))
        .ifPresent(found ->
            tell(
                new Hazard(
                    Hazard.Cause.DUPLICATE_DIRECTORY,
                    directories.get(0),
                    null,
                    "the broker has it more than once: "
                        + found.copies()
                        + "; "
                        + found.whichCounts(),
                    found.copies().stream().map(copy -> Shown.path(copy.directory())).toList(),
                    null),
                partition.toString(),
                found::addedTo));
  }

  private boolean noteIfMoved(TopicPartition partition) {
    return nodeId().filter(node -> cluster.copies().hasMovedDuringCopy(partition, node)).isPresent()
        && notes.add(Copying.noteOnMove(name, partition));
  }

  private void asLeader(
      Map<TopicPartition, List<LoadedLog>> served, Map<TopicPartition, List<Hazard>> missingEnds)
      throws IOException {
    Set<TopicPartition> told = new HashSet<>(knownToBeShort);
    for (LoadedLog log : logs) {
      if ((log.use() == LoadedLog.Use.RENAMED_TO_STRAY
              && !isEmptied(view, log)
              && !LogAccounting.isOfOtherTopic(view, log, metadata))
          || log.hazards().stream().anyMatch(Hazard::leavesLogEndInDoubt)) {
        told.add(log.partition());
      }
    }

    AssignedLogs assigned = new AssignedLogs(view, own, cluster, request.config());
    for (LoadedLog log : logs) {
      if (log.use() == LoadedLog.Use.FUTURE && own.inUse(log.partition()).isEmpty()) {
        assigned
            .ofUnfinishedMove(log)
            .filter(any -> told.add(log.partition()))
            .ifPresent(hazard -> tell(hazard, log.partition().toString()));
      }
    }
    Predicate<TopicPartition> isUnknown =
        logDirs.stream().map(LogDirStart::notReplayed).reduce(told::contains, Predicate::or);
    ShortLogs rule = new ShortLogs(view, own, cluster, request.config());
    Set<TopicPartition> partitions = new TreeSet<>();
    cluster.nodes().forEach(node -> partitions.addAll(node.partitions()));
    Map<TopicPartition, Hazard> shortLogs = new TreeMap<>();
    for (TopicPartition partition : partitions.stream().filter(isUnknown.negate()).toList()) {
      rule.of(partition, served.getOrDefault(partition, List.of()).stream().findFirst())
          .ifPresent(hazard -> shortLogs.put(partition, hazard));
    }
    againstAssignment(assigned, served, isUnknown.or(shortLogs::containsKey));
    judgeMissingEnds(missingEnds, shortLogs, rule);
    judgeElections(partitions.stream().filter(isUnknown.negate()).toList(), shortLogs);

    boolean mayStartUnclean =
        shortLogs.values().stream().anyMatch(BrokerStart::isOfEligibleLeader)
            && mayStartUnclean(served.keySet(), shortLogs.keySet());
    shortLogs.forEach((partition, hazard) -> {
      Finding finding =
          new StartFindings(name, nodeId(), partition.toString()).of(view, hazard).orElseThrow();
      add(
          partition.toString(),
          finding.withDetail(
              it -> it.files.mayStartUnclean = mayStartUnclean && isOfEligibleLeader(hazard)));
    });
  }

  /** An election needs no finding of its own if an error about this broker's log tells of it. */
  private void judgeElections(
      List<TopicPartition> partitions, Map<TopicPartition, Hazard> shortLogs) throws IOException {
    for (TopicPartition partition : partitions) {
      boolean isShort =
          shortLogs.containsKey(partition)
              && shortLogs.get(partition).cause().result() == Hazard.Result.RECORDS_LOST;
      if (!isShort) {
        elections.noteUnknownIsr(partition, shortLogs.containsKey(partition));
      }
      elections
          .of(partition, isShort)
          .filter(any -> !isShort)
          .ifPresent(hazard -> tell(hazard, partition.toString()));
    }
    notes.addAll(elections.notes());
  }

  /** A directory without records and without a topic id is as good as none. */
  private static boolean isEmptied(EvidenceView view, LoadedLog log) throws IOException {
    return log.logEndOffset() == log.logStartOffset()
        && BrokerTexts.topicIdIfAny(view, log.directory()).isEmpty();
  }

  /**
   * @param isReported the partitions whose log is unknown, or already reported as short
   */
  private void againstAssignment(
      AssignedLogs assigned,
      Map<TopicPartition, List<LoadedLog>> served,
      Predicate<TopicPartition> isReported)
      throws IOException {
    int configured = request.config().directoryCount(nodeId());
    boolean isPartial = logDirs.stream().anyMatch(LogDirStart::isPartial);
    List<String> elsewhere = new ArrayList<>();
    for (TopicPartition partition : assigned.partitions()) {
      if (!isPartial && !served.containsKey(partition) && own.inUse(partition).isEmpty()) {
        absent.add(partition);
      }
      if (!isReported.test(partition) && served.containsKey(partition)) {
        assigned
            .ofCopy(partition, served.get(partition).getFirst())
            .ifPresent(found -> tell(found, partition.toString()));
      }
      if (isReported.test(partition) || served.containsKey(partition) || isPartial) {
        continue;
      }
      if (logDirs.size() + newDisks.size() < configured) {
        elsewhere.add(partition.toString());
      } else {
        assigned
            .ofAbsent(partition)
            .filter(any -> !noteIfMoved(partition))
            .ifPresent(found -> tell(found, partition.toString()));
      }
    }
    if (!elsewhere.isEmpty()) {
      notes.add(
          new NotExamined(
              name,
              Words.some(elsewhere.stream().map(Shown::partition).toList(), PARTITIONS_NAMED),
              "assigned to this broker, but not in the given log dirs. Its properties file names %d directories; give them all"
                  .formatted(configured),
              true));
    }
  }

  /**
   * A log that has lost its end is always reported. Whether the broker can be elected decides only
   * how grave that is: a follower fetches the end again, unless the leader's log is too old as
   * well.
   */
  private void judgeMissingEnds(
      Map<TopicPartition, List<Hazard>> missingEnds,
      Map<TopicPartition, Hazard> shortLogs,
      ShortLogs rule) {
    missingEnds.forEach((partition, found) -> {
      Hazard reported = shortLogs.get(partition);
      boolean cannotLead =
          rule.roles(partition).filter(roles -> rule.whyItCanLead(roles).isEmpty()).isPresent();
      if (reported != null ? reported.cause().result() != Hazard.Result.RECORDS_LOST : cannotLead) {
        fetchedAgain.add(partition);
      }
      Hazard first = found.get(0);
      Optional<Hazard> ofLeader =
          found.stream()
              .filter(each -> each.cause() == Hazard.Cause.OLDER_THAN_METADATA)
              .findFirst();
      if (ofLeader.isPresent() && fetchedAgain.contains(partition)) {
        tell(ofLeader.get(), partition.toString());
      } else if (reported == null) {
        tell(
            cannotLead
                ? new Hazard(
                    Hazard.Cause.FETCHES_UP_TO_HIGH_WATERMARK,
                    own.inUse(partition).orElse(first.path()),
                    first.offsets(),
                    first.seen())
                : first,
            partition.toString());
      }
    });
  }

  private static boolean isOfEligibleLeader(Hazard hazard) {
    return hazard.cause() == Hazard.Cause.LEADS_WITH_SHORT_LOG;
  }

  /** A stopped broker's own metadata may be too old to tell who else can lead. */
  private boolean mayStartUnclean(Set<TopicPartition> served, Set<TopicPartition> shortLogs)
      throws IOException {
    int node = nodeId().orElse(-1);
    boolean isLastEligible =
        Stream.concat(served.stream(), shortLogs.stream())
            .flatMap(partition -> state(partition).stream())
            .anyMatch(last ->
                Stream.concat(last.isr().stream(), last.eligibleLeaderReplicas().stream())
                    .allMatch(other -> other == node));
    if (request.beside().isEmpty()
        || isLastEligible
        || logDirs.stream().anyMatch(LogDirStart::isQuoted)) {
      return false;
    }
    for (LogDirStart logDir : logDirs) {
      for (PartitionDirectoryName partition : logDir.partitions()) {
        if (!logDir.load(partition, false, request.config(), request.atMs()).hazards().isEmpty()) {
          return false;
        }
      }
    }
    return true;
  }

  private Optional<PartitionEvent> state(TopicPartition partition) {
    return ShortLogs.state(metadata, partition);
  }

  /** Source: {@code LogManager.recoverAbandonedFutureLogs}, Kafka 4.4.0. */
  private void takeOver(LoadedLog future, Map<TopicPartition, List<LoadedLog>> served) {
    List<LoadedLog> current = served.getOrDefault(future.partition(), List.of());
    long end = current.stream().mapToLong(LoadedLog::logEndOffset).max().orElse(0);
    boolean isShorter = future.logEndOffset() < end;
    String ends = "it ends at " + future.logEndOffset() + ", the replica at " + end;
    Optional<KafkaUuid> assigned =
        state(future.partition()).flatMap(last -> nodeId().flatMap(last::directoryOf));
    if (assigned.isPresent()
        && logDirs.stream()
            .anyMatch(logDir ->
                future.directory().startsWith(logDir.path())
                    && logDir.meta().flatMap(MetaProperties::directoryId).equals(assigned))) {
      LoadedLog promoted = future.usedAs(LoadedLog.Use.SERVED);
      logs.replaceAll(log -> current.contains(log) ? log.usedAs(LoadedLog.Use.DELETED) : log);
      logs.set(logs.indexOf(future), promoted);
      served.put(future.partition(), List.of(promoted));
      if (isShorter) {
        knownToBeShort.add(future.partition());
        tell(
            new Hazard(
                Hazard.Cause.SHORT_FUTURE_LOG,
                future.directory(),
                new OffsetRange(future.logEndOffset(), end - 1),
                "the metadata assigns the partition to this log dir; " + ends),
            future.directory().getFileName().toString());
      }
    } else if (current.isEmpty() && assigned.isEmpty() && future.logEndOffset() > 0) {
      notes.add(
          new NotExamined(
              name,
              Shown.path(future.directory()),
              "it is the unfinished copy of a move between log dirs, and the replica that it was copied from is in none of the given log dirs. Give all log dirs of the broker; without that replica, the broker may begin an empty log",
              true));
    } else if (isShorter && (assigned.isEmpty() || request.beside().isEmpty())) {
      notes.add(
          new NotExamined(
              name,
              Shown.path(future.directory()),
              "it replaces the replica if the controller has since assigned the partition to this log dir, which newer metadata would show (--beside); "
                  + ends,
              true));
    }
  }
}
