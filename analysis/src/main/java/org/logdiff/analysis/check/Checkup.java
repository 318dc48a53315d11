package org.logdiff.analysis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.check.BrokersTogether;
import org.logdiff.analysis.diagnosis.check.CheckTargets;
import org.logdiff.analysis.diagnosis.check.ClusterIds;
import org.logdiff.analysis.diagnosis.check.Coordinator;
import org.logdiff.analysis.diagnosis.check.LogDirCheckup;
import org.logdiff.analysis.diagnosis.check.OtherPartitions;
import org.logdiff.analysis.diagnosis.check.QuotedCheck;
import org.logdiff.analysis.diagnosis.check.RecordsToServe;
import org.logdiff.analysis.diagnosis.check.ReplicaJob;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.start.CheckedLog;
import org.logdiff.analysis.diagnosis.check.start.LogDirStart;
import org.logdiff.analysis.diagnosis.check.start.StartFindings;
import org.logdiff.analysis.diagnosis.invariant.LinkedFiles;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/** Checks replicas by themselves: each file against itself and against the others beside it. */
public final class Checkup {
  private final EvidenceView view;
  private final UnreadFiles unread;
  private final CheckRequest request;
  private final BrokerNames names;
  private final Progress progress;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();

  private final List<PartitionResult> ofLogDirs = new ArrayList<>();
  private final List<PartitionResult> ofReplicas = new ArrayList<>();

  private Checkup(EvidenceView view, CheckRequest request, BrokerNames names, Progress progress) {
    this.view = LogDirectory.keepingListings(view);
    unread = UnreadFiles.fromNowOn(view);
    this.names = names;
    this.request = request;
    this.progress = progress;
  }

  /** Checks what the request names. Bad input is in the report's failures, never an exception. */
  public static CheckReport run(CheckRequest request, Progress progress) {
    return result(request, progress).report();
  }

  /** The report of {@link #run}, with the assessments and the plan. */
  public static Result<CheckReport> result(CheckRequest request, Progress progress) {
    try (EvidenceView view = EvidenceView.shared().newRun()) {
      return result(view, request, BrokerNames.STORED, progress);
    }
  }

  /** The report of {@link #run}, with the assessments and the plan. */
  public static Result<CheckReport> result(
      EvidenceView view, CheckRequest request, BrokerNames names, Progress progress) {
    return new Checkup(view, request, names, progress).run();
  }

  /** Checks the logs that a broker will serve, and returns the results by partition directory. */
  public static Map<Path, CheckedLog> ofLogsToServe(
      EvidenceView view,
      List<Path> logDirs,
      List<ReplicaSource> logs,
      ClusterMetadataLog metadata,
      GivenConfig config,
      BrokerNames names,
      Progress progress) {
    return RecordsToServe.check(view, logDirs, logs, metadata, config, names, progress);
  }

  /** The result of a report that was changed, for example by redaction. */
  public static Result<CheckReport> resultOf(EvidenceView view, CheckReport report) {
    return Results.of(
        report,
        Stream.concat(
                report.logDirs().stream().map(logDir -> resultOf(view, logDir, logDir.nodeId())),
                report.partitions().stream()
                    .filter(partition -> partition.replica() != null)
                    .map(partition -> resultOf(view, partition, partition.placement())))
            .toList());
  }

  private static PartitionResult resultOf(EvidenceView view, CheckedLogDir logDir, Integer nodeId) {
    return Planner.resultOf(
        PartitionFacts.ofDirectory(
            SlimCopies.of(view),
            Assessment.LOG_DIR,
            new Broker(logDir.name(), nodeId),
            logDir.path(),
            logDir.findings(),
            Placement.UNKNOWN));
  }

  private static PartitionResult resultOf(
      EvidenceView view, CheckedPartition checked, Placement placement) {
    return Planner.resultOf(
        PartitionFacts.ofReplica(
            SlimCopies.of(view),
            checked.partition(),
            checked.topicId(),
            checked.replica(),
            checked.findings(),
            placement));
  }

  /** Replicas are checked side by side; what is found comes in their order all the same. */
  private Result<CheckReport> run() {
    CheckTargets targets = new CheckTargets(view, request, names, notes, failures);
    targets.resolve();
    List<CheckedLogDir> logDirs = new ArrayList<>();
    List<BrokersTogether> together = byCluster(targets.brokers());
    List<BrokerJob> jobs =
        targets.brokers().stream()
            .map(broker ->
                jobOf(
                    broker,
                    logDirsBeside(broker, targets.brokers()),
                    together.stream().filter(each -> each.has(broker)).findFirst().orElseThrow()))
            .toList();
    WorkThreads.workOff(
        jobs.stream().flatMap(job -> job.replicas().stream()).toList(),
        request.threads(),
        ReplicaJob::run);
    List<CheckedPartition> partitions = new ArrayList<>();
    ClusterIds clusters = new ClusterIds();
    together.removeIf(brokers -> clusterIdOf(brokers.first()).isEmpty());

    together.forEach(BrokersTogether::addMisplacedGroups);
    for (BrokerJob job : jobs) {
      logDirs(job, logDirsBeside(job.broker(), targets.brokers()))
          .forEach(logDir -> logDirs.add(planned(logDir, job.broker())));
      for (ReplicaJob replica : job.replicas()) {
        failures.addAll(replica.failures());
        notes.addAll(replica.notes());
        replica
            .checked()
            .ifPresent(checked -> partitions.add(planned(checked, replica.source(), job)));
        replica.checked().ifPresent(checked -> clusters.add(replica.source(), checked));
      }
      absentPartitions(job).ifPresent(notes::add);
      LinkedFiles.amongActiveSegments(job.broker().whole(), List.of())
          .values()
          .forEach(each -> notes.add(each.openNote(job.broker().name())));
      notes.addAll(job.coordinator().notes());
      notes.addAll(job.metadata().notes());
    }
    partitions.forEach(each -> lostEnd(each).ifPresent(notes::add));
    Set<NotExamined> known = Set.copyOf(notes);
    together.stream()
        .flatMap(brokers -> brokers.notes().stream())
        .filter(note -> !known.contains(note))
        .forEach(notes::add);
    notes.addAll(0, clusters.notes());
    if (partitions.isEmpty() && failures.isEmpty() && logDirs.isEmpty()) {
      failures.add("there is nothing to check");
    }
    return Results.of(
        new CheckReport(
            request.level(),
            logDirs,
            partitions,
            unread.addedTo(
                failures,
                Stream.concat(
                        notes.stream(),
                        partitions.stream().flatMap(each -> each.notExamined().stream()))
                    .toList()),
            notes,
            List.of()),
        Stream.concat(ofLogDirs.stream(), ofReplicas.stream()).toList());
  }

  private static Optional<NotExamined> lostEnd(CheckedPartition checked) {
    return checked.findings().stream()
        .filter(each -> each.kind() == FindingKind.HIGH_WATERMARK_BEYOND_LOG_END)
        .filter(any -> checked.placement().mayLeadAsItIs(checked.replica().nodeId()))
        .findFirst()
        .map(each ->
            new NotExamined(
                each.replica(),
                "the missing end of " + Shown.partition(checked.partition()),
                (each.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)
                        ? "unless the broker was running, "
                        : "")
                    + "it is lost if this replica is elected. Run logdiff start before any broker starts",
                true));
  }

  /** Brokers of several clusters, and several copies of one broker, may be checked at once. */
  private List<BrokersTogether> byCluster(List<CheckTargets.Broker> brokers) {
    Map<Optional<String>, List<CheckTargets.Broker>> byCluster =
        brokers.stream()
            .collect(
                Collectors.groupingBy(this::clusterIdOf, LinkedHashMap::new, Collectors.toList()));
    List<BrokersTogether> found = new ArrayList<>();
    byCluster.forEach((id, cluster) -> {
      boolean areApart =
          id.isEmpty()
              || cluster.stream().map(Checkup::nodeIdOf).distinct().count() < cluster.size();
      for (List<CheckTargets.Broker> group :
          areApart ? cluster.stream().map(List::of).toList() : List.of(cluster)) {
        found.add(
            new BrokersTogether(
                view, request, names, group, group.stream().map(this::metadataOf).toList()));
      }
    });
    return found;
  }

  /** Also of a controller, and of a broker that has none of the selected partitions. */
  private static Optional<Integer> nodeIdOf(CheckTargets.Broker broker) {
    return broker
        .nodeId()
        .or(() ->
            broker.whole().stream().findFirst().flatMap(each -> LogDir.readQuietly(each).nodeId()));
  }

  private ClusterMetadataLog metadataOf(CheckTargets.Broker broker) {
    return ClusterMetadataLog.readMatching(
        view,
        broker.paths(),
        isOfWholeBroker(broker, request) ? topic -> true : broker.topics()::contains,
        request.config().isMigrating());
  }

  /** The check of a log dir reports why it cannot be listed. */
  private static BrokerAccount accountOf(
      EvidenceView view,
      CheckTargets.Broker broker,
      ClusterMetadataLog metadata,
      CheckRequest request) {
    try {
      return new BrokerAccount(view, broker.paths(), metadata, request.config());
    } catch (IOException e) {
      return BrokerAccount.withoutLogDirs(view, metadata, request.config());
    }
  }

  private static boolean isOfWholeBroker(CheckTargets.Broker broker, CheckRequest request) {
    return request.partitions().isEmpty()
        && request.topicGlobs().isEmpty()
        && !broker.whole().isEmpty()
        && broker.whole().stream()
            .flatMap(logDir -> SlimCopies.of(logDir.view()).holding(logDir.path()).stream())
            .noneMatch(SlimCopy::isPartial);
  }

  /** One log dir of several may be checked by itself, so this leaves the verdict as it is. */
  private Optional<NotExamined> absentPartitions(BrokerJob job) {
    CheckTargets.Broker broker = job.broker();
    if (!isOfWholeBroker(broker, request) || broker.nodeId().isEmpty()) {
      return Optional.empty();
    }
    Set<TopicPartition> absent = new HashSet<>(job.metadata().assignedTo(broker.nodeId().get()));
    broker.whole().stream()
        .flatMap(logDir -> logDir.partitions().stream())
        .forEach(name -> absent.remove(name.partition()));
    return absent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                broker.name(),
                Figures.count(absent.size(), "partition")
                    + " that the metadata assigns to this broker",
                "not in the given log dirs. If these are all of them, run logdiff start before you start the broker",
                false));
  }

  private CheckedLogDir planned(CheckedLogDir logDir, CheckTargets.Broker broker) {
    Integer nodeId = broker.nodeId().orElse(null);
    OtherPartitions others =
        new OtherPartitions(new PartitionSelection(request.partitions(), request.topicGlobs()));
    List<Finding> findings = logDir.findings().stream().map(others::marked).toList();
    CheckedLogDir marked = new CheckedLogDir(logDir.name(), logDir.path(), findings, nodeId);
    ofLogDirs.add(resultOf(view, marked, nodeId));
    return marked;
  }

  private CheckedPartition planned(CheckedPartition checked, ReplicaSource source, BrokerJob job) {
    if (checked.replica() == null) {
      return checked;
    }
    Placement placement =
        checked.findings().isEmpty()
            ? checked.placement()
            : Placement.of(source.partition(), job.metadata(), request.config())
                .withCompactionOf(source.partition().topic(), job.metadata(), request.config())
                .with(
                    source.logDir().nodeId(),
                    job.coordinator().copies().settled(source).logDir().copy());
    ofReplicas.add(resultOf(view, checked, placement));
    return new CheckedPartition(
        checked.partition(),
        checked.topicId(),
        checked.replica(),
        checked.findings(),
        checked.findingsNotListed(),
        checked.notExamined(),
        placement);
  }

  /** The replicas that were given in one argument, and who is asked about them. */
  private record BrokerJob(
      CheckTargets.Broker broker,
      ClusterMetadataLog metadata,
      Coordinator coordinator,
      List<ReplicaJob> replicas) {}

  private BrokerJob jobOf(CheckTargets.Broker broker, List<Path> others, BrokersTogether cluster) {
    ClusterMetadataLog metadata = cluster.metadataOf(broker);
    Coordinator coordinator =
        new Coordinator(view, broker.paths(), others, names, cluster.copies());
    Optional<BrokerAccount> account =
        Optional.of(accountOf(view, broker, metadata, request).beside(others));
    List<ReplicaJob> replicas =
        broker.targets().stream()
            .map(target ->
                new ReplicaJob(view, target, request, coordinator, metadata, account, progress))
            .toList();
    cluster.add(replicas);
    return new BrokerJob(broker, metadata, coordinator, replicas);
  }

  private List<Path> logDirsBeside(CheckTargets.Broker own, List<CheckTargets.Broker> all) {
    return all.stream()
        .filter(other ->
            !other.nodeId().equals(own.nodeId()) && clusterIdOf(other).equals(clusterIdOf(own)))
        .flatMap(other -> other.paths().stream())
        .toList();
  }

  private Optional<String> clusterIdOf(CheckTargets.Broker broker) {
    return broker.paths().stream().findFirst().flatMap(logDir -> LogDir.clusterIdIn(view, logDir));
  }

  private List<CheckedLogDir> logDirs(BrokerJob job, List<Path> others) {
    CheckTargets.Broker broker = job.broker();
    ClusterMetadataLog metadata = job.metadata();
    List<CheckedLogDir> checked = new ArrayList<>();
    LogDirCheckup duplicates = new LogDirCheckup(broker.name(), broker.nodeId(), metadata);
    duplicates.duplicates(view, broker.whole(), job.coordinator().copies());
    for (int i = 0; i < broker.whole().size(); i++) {
      LogDirCheckup checkup =
          i == 0 ? duplicates : new LogDirCheckup(broker.name(), broker.nodeId(), metadata);
      Path path = broker.whole().get(i).path();
      List<Hazard> hazards = List.of();
      try {
        Optional<SlimCopy> slim = SlimCopies.of(view).holding(path);
        if (slim.isPresent()) {
          checked.add(quoted(slim.get(), broker, path));
          continue;
        }
        checkup.check(broker.whole().get(i));
        hazards =
            StartFindings.ofKnownFormats(
                Stream.concat(
                        hazardsOf(broker.whole().get(i), broker, metadata, others).stream(),
                        (i == 0 ? sameDirectories(broker) : List.<Hazard>of()).stream())
                    .toList(),
                checkup.notes());
      } catch (IOException e) {
        failures.add(Shown.path(path) + ": " + Unreadable.why(e));
      }
      notes.addAll(checkup.notes());
      List<Finding> findings =
          new StartFindings(broker.name(), broker.nodeId(), StartFindings.LOG_DIR)
                  .addedTo(
                      view,
                      checkup.drafts().stream().map(FindingDraft::toFinding).toList(),
                      hazards)
                  .stream()
                  .filter(broker::isAsked)
                  .sorted(Comparator.comparing(Finding::severity).thenComparing(Finding::kind))
                  .toList();
      checked.add(new CheckedLogDir(broker.name(), path, findings, null));
    }
    return checked;
  }

  /**
   * A folder without a broker's own files is no log dir that anybody starts; a damaged
   * meta.properties has its own error, and every stray directory has its own finding. A broker that
   * may be running deletes within a minute.
   */
  private List<Hazard> hazardsOf(
      LogDirectory logDir,
      CheckTargets.Broker broker,
      ClusterMetadataLog metadata,
      List<Path> others)
      throws IOException {
    return logDir.brokerFiles().isEmpty()
        ? List.of()
        : new LogDirStart(logDir, metadata)
                .hazards(
                    new BrokerAccount(view, broker.paths(), metadata, request.config())
                        .beside(others))
                .stream()
                .filter(hazard -> hazard.cause() != Hazard.Cause.UNEXPLAINED_STRAY)
                .filter(hazard ->
                    hazard.cause() != Hazard.Cause.META_PROPERTIES || !logDir.hasMetaProperties())
                .filter(hazard ->
                    !hazard.concernsPendingDeletion() || logDir.stoppedCleanly().orElse(false))
                .toList();
  }

  private List<Hazard> sameDirectories(CheckTargets.Broker broker) {
    return LinkedFiles.amongLogDirs(view, broker.whole()).stream()
        .map(each -> each.hazard(Hazard.Cause.SAME_DIRECTORY))
        .toList();
  }

  private CheckedLogDir quoted(SlimCopy copy, CheckTargets.Broker broker, Path path)
      throws IOException {
    QuotedCheck quoted = QuotedCheck.in(copy);
    quoted.notes().stream().filter(note -> !notes.contains(note)).toList().forEach(notes::add);
    notes.add(
        new NotExamined(
            null,
            Shown.path(path),
            "taken from the check that logdiff collect ran on the broker; --quick, --deep and --config change nothing here",
            request.level() == CheckLevel.DEEP,
            true));
    return new CheckedLogDir(
        broker.name(),
        path,
        quoted.ofLogDir(copy, broker.name()).stream().filter(broker::isAsked).toList(),
        null);
  }
}
