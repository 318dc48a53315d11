package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * What goes wrong when the brokers of a compared partition start.
 *
 * @param failures takes what cannot be read
 */
public record ReplicaStarts(
    List<ReplicaSource> sources,
    Map<ReplicaSource, PartitionDirectory> listings,
    ClusterMetadataLog metadata,
    GivenConfig given,
    List<String> failures) {
  /**
   * Where all replicas have one of these, it is the way of copying that has left out, added or
   * changed a file.
   */
  private static final Set<Hazard.Cause> OF_COPIES =
      EnumSet.of(
          Hazard.Cause.NO_TOPIC_ID,
          Hazard.Cause.MALFORMED_PARTITION_FILE,
          Hazard.Cause.FATAL_PARTITION_FILE,
          Hazard.Cause.NO_METADATA_SNAPSHOT,
          Hazard.Cause.FOREIGN_NAME);

  /**
   * What the starts add to a comparison.
   *
   * @param findings all findings of the partition, including those of the comparison that remain
   * @param notes only the new notes
   * @param quorum of the metadata log, each node's copy; else empty
   */
  public record Found(List<Finding> findings, List<NotExamined> notes, List<MetadataCopy> quorum) {}

  /**
   * @param compared the findings of the comparison
   * @param notExamined the notes of the comparison
   */
  public Found of(
      EvidenceView view,
      String partition,
      List<ReplicaSummary> replicas,
      List<Finding> compared,
      List<NotExamined> notExamined) {
    List<List<Hazard>> hazards = new ArrayList<>();
    List<QuorumNode> nodes = new ArrayList<>();
    for (ReplicaSummary replica : replicas) {
      LogDir logDir = sourceOf(replica).logDir();
      Optional<LoadedLog> log = load(replica);
      hazards.add(
          StartFindings.ofKnownFormats(log.map(LoadedLog::hazards).orElse(List.of()), notExamined));
      log.map(LoadedLog::raft)
          .map(raft -> raft.orStaticVoters(given.quorumVoters()))
          .flatMap(raft ->
              QuorumNode.of(
                  replica.name(),
                  logDir.meta(),
                  logDir.path(),
                  logDir.stoppedCleanly().orElse(false),
                  raft))
          .ifPresent(nodes::add);
    }
    Predicate<Hazard> isOfCopy =
        hazard ->
            OF_COPIES.contains(hazard.cause())
                && hazards.stream()
                    .allMatch(ofReplica ->
                        ofReplica.stream().anyMatch(other -> other.cause() == hazard.cause()));
    // Records of two histories differ, and the raft layer has no unclean election to blame.
    Quorum quorum = new Quorum(nodes);
    List<Finding> findings = StartFindings.of(view, quorum).map(List::of).orElse(compared);
    List<NotExamined> notes = new ArrayList<>();
    for (int r = 0; r < hazards.size(); r++) {
      ReplicaSummary replica = replicas.get(r);
      List<Hazard> own = new ArrayList<>(hazards.get(r));
      own.removeIf(isOfCopy);
      if (own.removeIf(hazard -> TopicIdsLeftOut.explains(view, hazard))) {
        notes.add(TopicIdsLeftOut.note(replica.name()));
      }
      findings =
          new StartFindings(replica.name(), Optional.ofNullable(replica.nodeId()), partition)
              .addedTo(view, findings, own);
    }
    hazards.get(0).stream()
        .filter(isOfCopy)
        .map(hazard ->
            new NotExamined(
                null,
                Shown.fileName(hazard.path()),
                "missing or unusable on all replicas, so probably it was not copied; if the brokers lack it too, run logdiff start before you start them",
                false))
        .forEach(notes::add);
    return new Found(findings, notes, quorum.copies());
  }

  private ReplicaSource sourceOf(ReplicaSummary replica) {
    return sources.stream()
        .filter(each -> each.directory().equals(replica.directory()))
        .findFirst()
        .orElseThrow();
  }

  private Optional<LoadedLog> load(ReplicaSummary replica) {
    ReplicaSource source = sourceOf(replica);
    Optional<PartitionDirectory> listing = Optional.ofNullable(listings.get(source));
    if (listing.filter(FetchedReplica::isIn).isPresent()) {
      return Optional.empty(); // its broker is running, on other files than these
    }
    try {
      return PartitionStart.of(source, listing, metadata, given, replica.damagedBytes() == 0);
    } catch (IOException e) {
      String failure = replica.name() + ": " + Unreadable.why(e);
      if (!failures.contains(failure)) {
        failures.add(failure);
      }
      return Optional.empty();
    }
  }
}
