package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.command.examination.ReplicaExamination;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.start.CheckedLog;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.check.start.Quorum;
import org.logdiff.analysis.diagnosis.invariant.ClusterWitnesses;
import org.logdiff.analysis.diagnosis.invariant.Contradiction;
import org.logdiff.analysis.diagnosis.invariant.ForeignLogs;
import org.logdiff.analysis.diagnosis.invariant.LinkedFiles;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.intake.SameNode;
import org.logdiff.analysis.evidence.replica.request.DirectoryNames;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/** Finds the brokers of a request, and replays the start of each. */
public final class Starts {
  private static final String INCOMPLETE =
      ": is not a complete log dir; give the directory that has meta.properties and the checkpoints";

  private static final String EMPTY =
      ": is empty. If its disk is only unmounted, mount it. If it is a new disk of a KRaft node, run kafka-storage.sh format with the cluster's id, and without --standalone or --initial-controllers. Then run logdiff start again, before you start the node";

  private final EvidenceView view;
  private final UnreadFiles unread;
  private final StartRequest request;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();

  /** Null until the replay has begun. */
  private Progress simulation = Progress.NONE;

  private List<PartitionReport> comparedPartitions = List.of();

  /** How the records are read, and who follows that. */
  public record Reading(ReplicaExamination examination, StartListener listener) {}

  public Starts(EvidenceView view, StartRequest request) {
    this.view = LogDirectory.keepingListings(view);
    unread = UnreadFiles.fromNowOn(view);
    this.request = request;
  }

  /**
   * Replays the starts, and plans for them. Bad input is in the report's failures, never an
   * exception.
   *
   * @param reading empty to simulate only the loading
   */
  public Result<StartReport> result(Optional<Reading> reading) {
    Result<StartReport> result =
        resultOf(replay(reading, Runtime.getRuntime().availableProcessors()));
    // A finding of the comparison has the same remedy as in the report of compare.
    Stream<PartitionResult> ofComparison =
        comparedPartitions.stream()
            .filter(each -> !each.findings().isEmpty())
            .map(each -> Planner.resultOf(PartitionFacts.of(SlimCopies.of(view), each)));
    return result.withFirstPlanned(
        Stream.concat(result.partitions().stream(), ofComparison).toList());
  }

  /** The result of a report that was changed, for example by redaction. */
  public static Result<StartReport> resultOf(StartReport report) {
    return Results.of(report, report.partitions().stream().map(Planner::resultOf).toList());
  }

  /** Shows how far the simulation of the loading has come. */
  Starts showing(Progress progress) {
    simulation = progress;
    return this;
  }

  /** Only replays the starts: no records are read, and nothing is planned. */
  public StartReport replay() {
    return replay(Optional.empty(), 1);
  }

  private StartReport replay(Optional<Reading> reading, int threads) {
    List<StartReport.StartedBroker> started = new ArrayList<>();
    List<MetadataCopy> copies = List.of();
    List<StartReport.ReplicaError> otherErrors = List.of();
    List<PartitionFacts> partitions = List.of();
    boolean areReplicasCompared = false;
    try {
      List<Path> empty = new ArrayList<>();
      List<List<Path>> asked =
          NodeStart.joined(
              view, found(withoutEmpty(view, request.brokers(), empty)), request.config());
      for (List<Path> own : asked) {
        FetchManifest.requireBrokersOwn(view, own.get(0), "start");
      }
      List<BrokerLogDirs> all =
          named(
              SameNode.joined(
                  view, Stream.concat(asked.stream(), found(request.beside()).stream()).toList()));
      List<BrokerLogDirs> brokers = all.subList(0, asked.size());
      BrokerStart.Cluster cluster = cluster(all, all.subList(asked.size(), all.size()), threads);
      copies = cluster.quorum().copies();
      boolean hasNewDisks = admitNewDisks(empty, brokers, cluster.metadata());
      List<BrokerStart> starts = new ArrayList<>();
      for (BrokerLogDirs broker : brokers) {
        starts.add(
            new BrokerStart(
                view, broker, hasNewDisks ? empty : List.of(), cluster, request, notes));
      }
      boolean isComparable = isComparable(cluster);
      for (BrokerStart start : starts) {
        start.simulate(threads, simulation);
      }
      ComparedReplicas compared =
          new ComparedReplicas(List.of(), cluster.metadata(), request.config());
      if (reading.isPresent()) {
        tellHarm(starts, compared, reading.get().listener());
      }
      if (reading.isPresent() && isComparable) {
        ComparisonReport comparison =
            reading.get().listener().during(reading.get().examination()::compare);
        failures.addAll(comparison.failures());
        areReplicasCompared =
            comparison.partitions().stream()
                .anyMatch(each -> !each.topic().equals(PartitionStart.METADATA_TOPIC));
        comparedPartitions = comparison.partitions();
        compared = new ComparedReplicas(comparedPartitions, cluster.metadata(), request.config());
        tellHarm(starts, compared, reading.get().listener());
      }
      if (reading.isPresent()) {
        starts.stream()
            .filter(BrokerStart::hasData)
            .findFirst()
            .ifPresent(BrokerStart::addMisplacedGroups);
      }
      for (BrokerStart first : starts.stream().filter(BrokerStart::hasData).limit(1).toList()) {
        first.addSkippedMarkers(
            brokers.stream()
                .filter(BrokerLogDirs::hasData)
                .flatMap(each -> each.nodeId().stream())
                .toList());
      }
      StartFacts facts =
          new StartFacts(
              view,
              compared,
              request.config(),
              brokers.stream()
                  .map(each -> new Broker(each.name(), each.nodeId().orElse(null)))
                  .toList());
      for (BrokerStart start : starts) {
        Map<Path, CheckedLog> checked =
            reading
                .map(each ->
                    each.listener().during(progress -> start.read(each.examination(), progress)))
                .orElse(Map.of());
        checked.values().stream()
            .flatMap(log -> log.failures().stream())
            .sorted()
            .filter(failure -> !failures.contains(failure))
            .forEachOrdered(failures::add);
        started.add(start.report(compared, checked, facts));
      }
      partitions = facts.all();
      otherErrors = compared.errorsBeside(brokers.stream().map(BrokerLogDirs::nodeId).toList());
      notes.addAll(
          compared.notes((partition, replica) ->
              starts.stream().anyMatch(start -> start.hasSettled(partition, replica))));
      if (!started.isEmpty()
          && started.stream().noneMatch(StartReport.StartedBroker::mustNotStart)) {
        notes.add(NodeStart.unchecked(request.config()));
      }
    } catch (IOException e) {
      failures.add(Unreadable.why(e));
    }
    return new StartReport(
        request.atMs(),
        started,
        copies,
        otherErrors,
        unread.addedTo(failures, notes),
        notes,
        partitions,
        reading.isPresent(),
        areReplicasCompared);
  }

  private static void tellHarm(
      List<BrokerStart> starts, ComparedReplicas compared, StartListener listener) {
    long bytes = starts.stream().mapToLong(BrokerStart::servedBytes).sum();
    for (BrokerStart start : starts) {
      List<Finding> harm = start.harm(compared);
      if (!harm.isEmpty()) {
        listener.harmFound(start.name(), harm, bytes);
      }
    }
  }

  private static boolean isEmptyDirectory(EvidenceView view, Path path) throws IOException {
    DirectoryEntry entry = view.describe(path);
    return entry != null
        && entry.isDirectory()
        && LogDirectory.listExisting(view, path).entries().isEmpty();
  }

  /** Takes the empty directories out, unless nothing else was given. */
  private static List<List<Path>> withoutEmpty(
      EvidenceView view, List<List<Path>> given, List<Path> empty) throws IOException {
    List<List<Path>> others = new ArrayList<>();
    for (List<Path> paths : given) {
      List<Path> kept = new ArrayList<>();
      for (Path path : paths) {
        (isEmptyDirectory(view, path) ? empty : kept).add(path);
      }
      if (!kept.isEmpty()) {
        others.add(kept);
      }
    }
    if (others.isEmpty()) {
      empty.clear();
      return given;
    }
    return others;
  }

  /**
   * A broker in ZooKeeper mode takes an empty log dir into use ({@code KafkaServer.startup}, Kafka
   * 3.9.1). A KRaft node needs it formatted, which {@link NodeStart} reports if the properties file
   * lists the directory.
   */
  private boolean admitNewDisks(
      List<Path> empty, List<BrokerLogDirs> brokers, ClusterMetadataLog metadata) {
    boolean isAdmitted =
        brokers.size() == 1
            && metadata.isOnZooKeeper(brokers.get(0).meta(brokers.get(0).first()))
            && !request.startsInKRaftMode(brokers.get(0).nodeId());
    if (!isAdmitted
        && brokers.size() == 1
        && request.config().nodeFiles().stream()
            .anyMatch(file -> NodeStart.lists(view, file, empty))) {
      return true;
    }
    boolean isAssignmentUnknown = request.config().describedPartitions().isEmpty();
    for (Path path : empty) {
      if (isAdmitted) {
        notes.add(
            new NotExamined(
                brokers.get(0).name(),
                Shown.path(path),
                "it is empty, and is taken for a new disk. If the old disk is only unmounted, mount it first"
                    + (isAssignmentUnknown
                        ? ". To see which partitions were on it, give the output of kafka-topics.sh --describe with --config"
                        : ""),
                isAssignmentUnknown));
      } else {
        failures.add(Shown.path(path) + EMPTY);
      }
    }
    return isAdmitted;
  }

  private List<BrokerLogDirs> named(List<List<Path>> all) throws IOException {
    List<String> names =
        DirectoryNames.ofBrokers(view, all, request.namesNodes(), request.brokerNames());
    List<BrokerLogDirs> nodes = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      List<LogDirectory> listings = new ArrayList<>();
      List<Contradiction> aliases = LinkedFiles.amongDirectories(view, all.get(i));
      List<Path> paths = new ArrayList<>(all.get(i));
      aliases.forEach(alias -> paths.remove(alias.doubted()));
      for (Path path : paths) {
        listings.add(
            LogDirectory.list(view, path)
                .orElseThrow(() -> new NoSuchFileException(path.toString())));
      }
      BrokerLogDirs node = new BrokerLogDirs(names.get(i), listings, aliases);
      for (BrokerLogDirs earlier : nodes) {
        List<Path> copies =
            earlier.nodeId().equals(node.nodeId())
                ? SameNode.copies(view, earlier.paths(), node.paths())
                : List.of();
        if (!copies.isEmpty()) {
          throw new IOException(
              "%s and %s are the same log dir or copies of it; join them with a comma if both are in log.dirs, and otherwise give each broker once"
                  .formatted(Shown.path(copies.get(0)), Shown.path(copies.get(1))));
        }
      }
      nodes.add(node);
    }
    return nodes;
  }

  /** The log dirs of each broker, without brokers of which something else was given. */
  private List<List<Path>> found(List<List<Path>> given) throws IOException {
    Intake intake = Intake.of(view, given);
    notes.addAll(intake.notes());
    failures.addAll(intake.failures());
    List<List<Path>> brokers = new ArrayList<>();
    for (List<Path> paths : intake.brokers()) {
      int failed = failures.size();
      for (Path path : paths) {
        DirectoryEntry entry = view.describe(path);
        if (entry == null) {
          failures.add(Shown.path(path) + ": does not exist");
        } else if (!entry.isDirectory()
            || LogDirectory.list(view, path)
                .filter(own -> !own.brokerFiles().isEmpty())
                .isEmpty()) {
          failures.add(Shown.path(path) + (isEmptyDirectory(view, path) ? EMPTY : INCOMPLETE));
        }
      }
      if (failures.size() == failed) {
        brokers.add(paths);
      }
    }
    return brokers;
  }

  /** The cluster goes by the metadata of the quorum's leader, even if a broker's copy is longer. */
  private BrokerStart.Cluster cluster(
      List<BrokerLogDirs> all, List<BrokerLogDirs> beside, int threads) throws IOException {
    // A broker that is restarted in KRaft mode goes by the metadata log of its migration.
    boolean isMigrating =
        request.config().isMigrating()
            || all.stream().anyMatch(node -> request.startsInKRaftMode(node.nodeId()));
    ClusterMetadataLog metadata =
        metadataOf(view, all.stream().flatMap(node -> node.paths().stream()).toList(), isMigrating);
    Quorum quorum =
        new Quorum(QuorumNodes.of(view, all, beside, metadata, request.config(), notes));
    Optional<Path> deciding =
        quorum
            .decidingLogDir()
            .filter(logDir ->
                SlimCopies.of(view).holding(logDir).stream().allMatch(copy -> !copy.isPartial()));
    if (deciding.isPresent() && all.size() > 1 && !metadata.isOnlyFrom(deciding.get())) {
      metadata = metadataOf(view, List.of(deciding.get()), isMigrating);
    }
    notes.addAll(metadata.notes());
    notes.addAll(quorum.doubts());
    Map<BrokerLogDirs, BrokerAccount> accounts = new HashMap<>();
    List<Path> logDirs = all.stream().flatMap(node -> node.paths().stream()).toList();
    ForeignLogs foreign = new ForeignLogs(view, logDirs, metadata);
    for (BrokerLogDirs node : all) {
      accounts.put(
          node,
          new BrokerAccount(view, node.paths(), metadata, request.config())
              .among(logDirs, foreign));
    }
    List<Integer> starting =
        all.stream()
            .filter(node -> !beside.contains(node))
            .flatMap(node -> node.nodeId().stream())
            .toList();
    ClusterMetadataLog latest = metadata;
    BrokerCopies copies = new BrokerCopies(view, logDirs, () -> latest);
    return new BrokerStart.Cluster(
        all,
        accounts,
        metadata,
        deciding.isPresent() && metadata.isReadToTheEnd(),
        quorum,
        new ClusterWitnesses(
            metadata,
            all.stream()
                .filter(
                    node -> node.nodeId().isPresent() && !FetchManifest.isIn(view, node.first()))
                .filter(node ->
                    SlimCopies.of(view).holding(node.first()).filter(SlimCopy::isPartial).isEmpty())
                .map(node -> new ClusterWitnesses.Node(node.nodeId().get(), node.listings()))
                .toList(),
            threads),
        starting,
        copies,
        copies.isWhollyDownWith(starting));
  }

  /** Of all topics, since a broker may have lost every trace of one. */
  private static ClusterMetadataLog metadataOf(
      EvidenceView view, List<Path> logDirs, boolean isMigrating) {
    return ClusterMetadataLog.readMatching(view, logDirs, topic -> true, isMigrating);
  }

  /** Notes what the given nodes leave open. */
  private boolean isComparable(BrokerStart.Cluster cluster) {
    List<BrokerLogDirs> all = cluster.nodes();
    if (all.size() == 1) {
      notes.add(
          new NotExamined(
              all.get(0).name(),
              "truncation as a follower"
                  + (cluster.quorum().copies().isEmpty() ? "" : ", and the KRaft quorum"),
              "give the other nodes' log dirs with --beside",
              false));
      return false;
    }
    Quorum quorum = cluster.quorum();
    if (quorum.copies().size() == 1
        && all.stream().anyMatch(node -> FetchManifest.isIn(view, node.first()))) {
      notes.add(
          new NotExamined(
              null,
              "the KRaft quorum",
              "metadata logs are not fetched; give the controllers' log dirs with --beside",
              false));
    }
    if (quorum.hazard().isPresent()
        || all.stream().anyMatch(node -> quorum.hazardOf(node.name()).isPresent())) {
      notes.add(
          new NotExamined(
              null, "the replicas of the topics", "the nodes do not agree on the cluster", true));
      return false;
    }
    if (all.stream().anyMatch(node -> !node.aliases().isEmpty())) {
      notes.add(
          new NotExamined(
              null,
              "the replicas of the topics",
              "two log dirs of a broker are one directory",
              true));
      return false;
    }
    return failures.isEmpty() && shareAPartition(all);
  }

  private static boolean shareAPartition(List<BrokerLogDirs> all) {
    Set<TopicPartition> seen = new HashSet<>();
    return all.stream()
        .flatMap(node -> node.partitions().stream().filter(each -> node.inUse(each).isPresent()))
        .anyMatch(partition -> !seen.add(partition));
  }
}
