package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.start.PartitionStart;
import org.logdiff.analysis.diagnosis.check.start.RaftLog;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.NodeFile;
import org.logdiff.analysis.evidence.replica.intake.SameNode;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * What a node needs before it loads any log: one identity, a properties file that fits its
 * directories, and permission to open its files.
 *
 * @param hasWrongId whether the node would start under another node's id, or its log dirs name
 *     several nodes. What the metadata log assigns to the id then says nothing about these
 *     directories
 */
record NodeStart(List<Hazard> hazards, boolean hasWrongId) {
  private static final int FIRST_LEVEL_WITH_JBOD = 17;

  /**
   * @param newDisks the empty directories that were given with the node's own
   */
  static NodeStart of(
      EvidenceView view,
      BrokerLogDirs own,
      List<Path> newDisks,
      BrokerStart.Cluster cluster,
      StartRequest request,
      List<NotExamined> notes)
      throws IOException {
    NodeIdentity identity = new NodeIdentity(own, cluster.metadata(), cluster.quorum());
    List<Hazard> hazards = new ArrayList<>(identity.disagreements());
    Optional<Hazard> ofOtherNode = hazards.isEmpty() ? identity.ofOtherNode() : Optional.empty();
    if (ofOtherNode.isPresent()) {
      return new NodeStart(List.of(ofOtherNode.get()), true);
    }
    identity.doubt(view).ifPresent(notes::add);
    fileOf(own, cluster, request, notes)
        .map(file -> new NodeFileCheck(view, own, file, newDisks, cluster.quorum(), notes))
        .ifPresent(check -> hazards.addAll(check.hazards(request.release())));
    if (isKRaft(own, cluster, request)) {
      ofSeveralLogDirs(own, cluster).ifPresent(notes::add);
      cluster
          .quorum()
          .latest()
          .flatMap(log -> ofDistribution(own, log, request.release()))
          .ifPresent(notes::add);
      newDisks.forEach(path ->
          hazards.add(
              new Hazard(Hazard.Cause.NOT_FORMATTED, path, Shown.path(path) + " is empty")));
    }
    hazards.addAll(
        new FilePermissions(view, own, path -> FilePermissions.FileAccess.of(view, path))
            .hazards(notes));
    return new NodeStart(
        hazards,
        hazards.stream().anyMatch(hazard -> hazard.cause() == Hazard.Cause.META_PROPERTIES));
  }

  /**
   * Whether the release can run with the feature levels of the node's own metadata log, and with
   * those that it will fetch.
   */
  static Optional<Hazard> ofRelease(
      BrokerLogDirs own, Optional<RaftLog> log, BrokerStart.Cluster cluster, StartRequest request) {
    MetadataVersions release = request.release();
    Optional<RaftLog> latest =
        isKRaft(own, cluster, request) ? cluster.quorum().latest() : Optional.empty();
    return log.flatMap(release::refusal)
        .or(() -> latest.flatMap(release::refusalOfLatest))
        .or(() ->
            latest
                .filter(any -> own.hasData())
                .flatMap(each -> release.refusalOfFeatures(each, own.nodeId().orElse(-1))))
        .map(why ->
            new Hazard(
                Hazard.Cause.METADATA_VERSION,
                own.inUse(PartitionStart.METADATA)
                    .orElse(own.first().resolve(PartitionStart.METADATA.toString())),
                why));
  }

  /** The answer is open unless the node starts with software that is known to have the features. */
  private static Optional<NotExamined> ofDistribution(
      BrokerLogDirs own, RaftLog log, MetadataVersions release) {
    int node = own.nodeId().orElse(-1);
    List<String> foreign = MetadataVersions.foreignFeatures(log, node);
    boolean isOpen =
        !release.equals(MetadataVersions.any())
            || (own.hasData() && !log.registeredFeatures().containsKey(node));
    return foreign.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                own.name(),
                "the rules of another distribution or release",
                "the cluster has %s, which Apache Kafka %s lacks. The start was simulated by Apache Kafka's rules%s"
                    .formatted(
                        Words.and(foreign),
                        release.release(),
                        isOpen ? ", and fails unless the node's software has these features" : ""),
                isOpen));
  }

  /** Source: {@code MetadataVersion.isDirectoryAssignmentSupported}, Kafka 4.4.0. */
  private static Optional<NotExamined> ofSeveralLogDirs(
      BrokerLogDirs own, BrokerStart.Cluster cluster) {
    return cluster
        .quorum()
        .latest()
        .map(RaftLog::metadataVersion)
        .filter(level -> level > 0 && level < FIRST_LEVEL_WITH_JBOD)
        .filter(level -> own.listings().stream().filter(BrokerLogDirs::hasData).count() > 1)
        .map(level ->
            new NotExamined(
                own.name(),
                "a start with several log dirs",
                "KRaft supports them only from metadata.version 3.7-IV2 on, and the cluster has feature level "
                    + level
                    + ". Raise it with kafka-features.sh",
                true));
  }

  private static boolean isKRaft(
      BrokerLogDirs own, BrokerStart.Cluster cluster, StartRequest request) {
    return !cluster.metadata().isOnZooKeeper(own.meta(own.first()))
        || request.startsInKRaftMode(own.nodeId());
  }

  /**
   * The file with the node's id, or without any id. The only file, given for the only node that is
   * to start, is that node's whatever id it has, unless it fits another given node.
   */
  private static Optional<NodeFile> fileOf(
      BrokerLogDirs own,
      BrokerStart.Cluster cluster,
      StartRequest request,
      List<NotExamined> notes) {
    Optional<NodeFile> fitting = request.config().nodeFile(own.nodeId());
    List<NodeFile> files = request.config().nodeFiles();
    if (fitting.isPresent() || files.isEmpty()) {
      return fitting;
    }
    boolean isOfGivenNode =
        files.stream()
            .anyMatch(file ->
                cluster.nodes().stream().anyMatch(node -> node.nodeId().equals(file.nodeId())));
    boolean isAlone = cluster.nodes().size() == 1 || request.brokers().size() == 1;
    if (isAlone && files.size() == 1 && !isOfGivenNode) {
      return Optional.of(files.get(0));
    }
    notes.add(
        new NotExamined(
            own.name(),
            "the properties file",
            "--config has only that of node %s. A broker exits if it starts with another node's file"
                .formatted(
                    Words.and(
                        files.stream()
                            .flatMap(file -> file.nodeId().stream())
                            .map(Object::toString)
                            .toList())),
            isAlone || !isOfGivenNode));
    return Optional.empty();
  }

  /** What a green answer does not cover. */
  static NotExamined unchecked(GivenConfig given) {
    return given.nodeFiles().isEmpty()
        ? new NotExamined(null, "listeners, certificates, server.properties", "see --config", false)
        : new NotExamined(null, "listeners, certificates, free disk space", "not simulated", false);
  }

  /**
   * Joins directories that are to start as one node although their {@code meta.properties} do not
   * say so: a properties file lists them all, or they have one directory id and no partition in
   * common, so that neither is a backup of the other.
   */
  static List<List<Path>> joined(EvidenceView view, List<List<Path>> asked, GivenConfig given) {
    List<Path> all = asked.stream().flatMap(List::stream).toList();
    if (asked.size() > 1 && given.nodeFiles().stream().anyMatch(file -> lists(view, file, all))) {
      return List.of(all);
    }
    List<List<Path>> joined = new ArrayList<>();
    for (List<Path> paths : asked) {
      int same = 0;
      while (same < joined.size() && !SameNode.shareOnlyAnId(view, joined.get(same), paths)) {
        same++;
      }
      if (same < joined.size()) {
        joined.set(same, Stream.concat(joined.get(same).stream(), paths.stream()).toList());
      } else {
        joined.add(paths);
      }
    }
    return joined;
  }

  /** Whether a properties file names each of the directories. */
  static boolean lists(EvidenceView view, NodeFile file, List<Path> directories) {
    return file.showsDirectories()
        && new ListedDirectories(view, file, directories).notListed().isEmpty();
  }
}
