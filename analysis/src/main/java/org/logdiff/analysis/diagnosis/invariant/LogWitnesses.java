package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.SegmentOverlap;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.message.InternalTopic;

/**
 * A replica, and the other files that say something about it.
 *
 * @param logDirs all that were given of its broker
 * @param history its leaders and ISRs; empty if the metadata has no such topic, or not any more
 * @param isMetadataCurrent whether other nodes have given their metadata logs
 * @param others the replicas on other brokers
 */
public record LogWitnesses(
    TopicPartition partition,
    Replica replica,
    List<LogDir> logDirs,
    ClusterMetadataLog metadata,
    List<PartitionEvent> history,
    boolean isMetadataCurrent,
    List<Replica> others) {
  private static final String METADATA_LOG = InternalTopic.CLUSTER_METADATA.topic() + "-0";

  /**
   * Whether other nodes have given their metadata logs. A stopped broker's own copy does not know
   * who has left the ISR since.
   *
   * @param own the log dirs of that broker
   * @param all those of all given nodes
   */
  public static boolean isCurrent(
      EvidenceView view, ClusterMetadataLog metadata, List<LogDir> own, Collection<Path> all)
      throws IOException {
    List<Path> ownPaths =
        own.stream().map(each -> each.path().toAbsolutePath().normalize()).toList();
    for (Path logDir : all) {
      if (!ownPaths.contains(logDir.toAbsolutePath().normalize())
          && view.describe(logDir.resolve(METADATA_LOG)) != null) {
        return metadata.isReadToTheEnd();
      }
    }
    return false;
  }

  /** Whether a node is in the ISR or the ELR at the end of a partition's history. */
  public static boolean isEligible(List<PartitionEvent> history, Optional<Integer> node) {
    if (history.isEmpty() || node.isEmpty()) {
      return false;
    }
    PartitionEvent last = history.get(history.size() - 1);
    return last.isr().contains(node.get()) || last.eligibleLeaderReplicas().contains(node.get());
  }

  /** Those of the other replicas that have every committed record, by the metadata. */
  List<Replica> inSync() {
    return others.stream()
        .filter(other -> isMetadataCurrent && isEligible(history, other.nodeId()))
        .toList();
  }

  /**
   * @param topicId of the directory; if empty, the latest topic of that name counts
   */
  public static List<PartitionEvent> historyOf(
      ClusterMetadataLog metadata, TopicPartition partition, Optional<KafkaUuid> topicId) {
    return metadata
        .topic(partition.topic())
        .filter(topic -> topic.removed().isEmpty())
        .filter(topic -> topicId.orElse(topic.topicId()).equals(topic.topicId()))
        .map(topic -> topic.partitions().get(partition.partition()))
        .map(PartitionHistory::events)
        .orElse(List.of());
  }

  public static Optional<KafkaUuid> topicIdOf(Optional<PartitionDirectory> listing)
      throws IOException {
    return listing.isEmpty()
        ? Optional.empty()
        : listing.get().partitionMetadata().value().map(PartitionMetadata::topicId);
  }

  /** The latest election that had a winner. */
  public static Optional<PartitionEvent> lastLeadership(List<PartitionEvent> history) {
    return history.stream().filter(event -> event.leader() >= 0).reduce((earlier, later) -> later);
  }

  /** Checks every invariant that concerns one log. */
  public List<Contradiction> contradictions(LogBounds bounds) throws IOException {
    List<Contradiction> found = besideSegments(bounds);
    for (SegmentOverlap overlap : SegmentOverlap.allIn(replica)) {
      found.add(
          overlap(
              overlap.later().log().path(),
              overlap.earlier(),
              overlap.offsets(),
              overlap.isLaterEmpty()));
    }
    if (isAtRest()) {
      new MetadataAge(this).olderThanTopic().ifPresent(found::add);
    }
    return found;
  }

  /** The invariants of the files that lie beside the segments in use. */
  List<Contradiction> besideSegments(LogBounds bounds) throws IOException {
    List<Contradiction> found = new ArrayList<>();
    bounds.contradiction().ifPresent(found::add);
    addCoveredSegments(found);
    if (isAtRest()) {
      new MetadataAge(this).laterEpoch(bounds.epochs()).ifPresent(found::add);
      new LogDirCheckpoints(this, bounds.epochs()).contradiction().ifPresent(found::add);
    }
    return found;
  }

  /** A running broker changes its files while they are read, and a slim copy has other times. */
  boolean isAtRest() {
    return !replica.copy().wasRunning()
        && ownLogDir().filter(own -> !own.isInUse() && own.slim().isEmpty()).isPresent();
  }

  /**
   * The replica leaves out a segment that the one before it covers, because a copy that was taken
   * during a compaction has such segments. Those have indexes, and their broker had not stopped.
   */
  private void addCoveredSegments(List<Contradiction> found) throws IOException {
    for (Path log : replica.deletedLogs()) {
      LogFileName name = LogFileName.parse(log.getFileName().toString());
      DirectoryEntry file = name.isInUse() ? replica.view().describe(log) : null;
      if (file == null) {
        continue;
      }
      long base = name.offset().orElseThrow();
      Segment covering = replica.segments().get(replica.segmentOf(base));
      Path index = log.resolveSibling(LogFileName.of(LogFileName.Kind.OFFSET_INDEX, base).name());
      long end = LogEnd.of(covering);
      if (LogFileName.parse(covering.log().path().getFileName().toString()).isInUse()
          && covering.baseOffset() < base
          && base < end
          && (wasClean() || replica.view().describe(index) == null)) {
        found.add(overlap(log, covering, new OffsetRange(base, end - 1), file.sizeBytes() == 0));
      }
    }
  }

  private static Contradiction overlap(
      Path later, Segment earlier, OffsetRange offsets, boolean isEmpty) {
    return new Contradiction(
        Invariant.SEGMENT_ORDER,
        later,
        earlier.log().path(),
        "the first segment %soverlaps the second at offsets %d to %d"
            .formatted(isEmpty ? "is empty, and " : "", offsets.first(), offsets.last()),
        false);
  }

  /** Empty unless the replica is the directory that its broker uses. */
  Optional<LogDir> ownLogDir() {
    Path directory = replica.directory().toAbsolutePath().normalize();
    return logDirs.stream()
        .filter(logDir ->
            logDir
                .path()
                .toAbsolutePath()
                .normalize()
                .resolve(partition.toString())
                .equals(directory))
        .findFirst();
  }

  /**
   * The broker's other log dirs, whose checkpoints still list a directory that was moved by hand.
   */
  List<LogDir> otherLogDirs() {
    return ownLogDir()
        .map(own -> logDirs.stream().filter(each -> !each.path().equals(own.path())).toList())
        .orElse(List.of());
  }

  Path epochsFile() {
    return replica.directory().resolve(LeaderEpochCheckpoint.FILE_NAME);
  }

  boolean wasClean() {
    return replica.lastStop().isKnownClean();
  }
}
