package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.EpochEntry;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;

/** The entry of a {@code -stray}, {@code -delete} or {@code -future} directory. */
final class SetAsideDirectory {
  private final EvidenceView view;
  private final PartitionSurroundings evidence;
  private final PartitionDirectoryName name;
  private final Path directory;
  private final OffsetRange offsets;
  private final Optional<KafkaUuid> topicId;
  private final int lastEpoch;
  private final Optional<Replica> current;

  private SetAsideDirectory(
      PartitionSurroundings evidence,
      PartitionDirectory listing,
      OffsetRange offsets,
      Optional<Replica> current)
      throws IOException {
    view = listing.view();
    this.evidence = evidence;
    this.offsets = offsets;
    this.current = current;
    name = listing.name().orElseThrow();
    directory = listing.path();
    topicId = topicIdOf(listing);
    lastEpoch = lastEpochOf(listing);
  }

  private static int lastEpochOf(PartitionDirectory listing) throws IOException {
    return listing.leaderEpochs().value().stream()
        .flatMap(checkpoint -> checkpoint.entries().stream())
        .mapToInt(EpochEntry::epoch)
        .max()
        .orElse(-1);
  }

  /**
   * Whether the partition has outlived this directory on another broker. A deleted topic begins no
   * further leader epoch, and a broker gives up all its partitions at once. The directory's own
   * leader epochs do not suffice: Kafka 4.4.0 can leave that checkpoint empty.
   */
  private boolean goesOnIn(List<Path> logDirs) throws IOException {
    for (Path logDir : logDirs) {
      Optional<PartitionDirectory> other =
          PartitionDirectory.list(view, logDir.resolve(name.partition().toString()));
      if (other.isEmpty() || !isOfSameTopic(other.get())) {
        continue;
      }
      int epoch = lastEpochOf(other.get());
      if (lastEpoch >= 0 && epoch > lastEpoch) {
        return true;
      }
      long end = PartitionCopy.of(view, other.get().path(), name.partition()).logEndOffset();
      boolean hasLaterEpoch =
          lastEpoch < 0
              && lastBatchUpTo(directory)
                  .filter(batch -> epoch > batch.partitionLeaderEpoch())
                  .isPresent();
      if (end > offsets.last() && (hasLaterEpoch || keepsAnotherPartition())) {
        return true;
      }
    }
    return false;
  }

  /** Before Kafka 2.8 topics have no ids, so an equal batch has to show it. */
  private boolean isOfSameTopic(PartitionDirectory other) throws IOException {
    if (topicId.isPresent()) {
      return topicId.equals(topicIdOf(other));
    }
    Optional<RecordBatchHeader> own = lastBatchUpTo(directory);
    return own.isPresent() && own.equals(lastBatchUpTo(other.path()));
  }

  private boolean keepsAnotherPartition() throws IOException {
    Optional<LogDirectory> logDir = LogDirectory.list(view, directory.toAbsolutePath().getParent());
    for (PartitionDirectoryName other : logDir.map(LogDirectory::partitions).orElse(List.of())) {
      if (other.state() == PartitionDirectoryName.State.CURRENT
          && other.partition().topic().equals(name.partition().topic())) {
        Optional<PartitionDirectory> listing = logDir.orElseThrow().partition(other);
        if (topicId.isPresent()
            && listing.isPresent()
            && topicId.equals(topicIdOf(listing.get()))) {
          return true;
        }
      }
    }
    return false;
  }

  /** The last batch of a log that does not lie beyond this directory's offsets. */
  private Optional<RecordBatchHeader> lastBatchUpTo(Path log) throws IOException {
    Optional<SegmentFiles> segment =
        PartitionDirectory.list(view, log).stream()
            .flatMap(listing -> listing.segments().stream())
            .filter(each -> each.log().sizeBytes() > 0 && each.baseOffset() <= offsets.last())
            .reduce((earlier, later) -> later);
    if (segment.isEmpty()) {
      return Optional.empty();
    }
    try (ReadOnlyFile file = view.open(segment.get().log().path())) {
      SegmentCursor headers = SegmentCursor.ofHeaders();
      headers.open(file, segment.get().baseOffset());
      RecordBatchHeader last = null;
      while (headers.next() == SpanKind.BATCH && headers.baseOffset() <= offsets.last()) {
        last = headers.header();
      }
      return Optional.ofNullable(last);
    } catch (NoSuchFileException e) {
      return Optional.empty(); // a running broker has erased it meanwhile
    }
  }

  /**
   * Empty if it holds no records.
   *
   * @param current the partition's directory in use, if there is one
   */
  static Optional<Entry> entryOf(
      EvidenceView view,
      PartitionSurroundings evidence,
      Path directory,
      Optional<Replica> current,
      List<Path> allLogDirs)
      throws IOException {
    Optional<PartitionDirectory> listing = PartitionDirectory.list(view, directory);
    List<SegmentFiles> segments = listing.map(PartitionDirectory::segments).orElse(List.of());
    if (segments.stream().allMatch(segment -> segment.log().sizeBytes() == 0)) {
      return Optional.empty();
    }
    long first = segments.get(0).baseOffset();
    long end =
        StoredSegment.of(view, segments.get(segments.size() - 1))
            .map(StoredSegment::endOffset)
            .orElse(first);
    return end <= first
        ? Optional.empty()
        : Optional.of(
            new SetAsideDirectory(evidence, listing.get(), new OffsetRange(first, end - 1), current)
                .entry(allLogDirs));
  }

  private static Optional<KafkaUuid> topicIdOf(PartitionDirectory listing) throws IOException {
    return listing.partitionMetadata().value().map(PartitionMetadata::topicId);
  }

  private Entry entry(List<Path> allLogDirs) throws IOException {
    ClusterMetadataLog metadata = evidence.metadata();
    String topicName = name.partition().topic();
    Optional<TopicHistory> topic =
        topicId.isPresent() ? metadata.topic(topicId.get()) : metadata.topic(topicName);
    if (topic.isPresent() && topic.get().removed().isPresent()) {
      return entry(
          Reason.TOPIC_DELETED,
          "the topic was deleted at " + Times.readable(topic.get().removed().get().timestampMs()));
    }
    Optional<PartitionEvent> state =
        topic
            .map(known -> known.partitions().get(name.partition().partition()))
            .map(PartitionHistory::last);
    if (state.isPresent() && evidence.nodeId().isPresent()) {
      return ofAssignedPartition(state.get(), evidence.nodeId().get());
    }
    if (isOfCurrentTopic()) {
      return isCovered() ? superseded() : setAside();
    }
    if (name.state() == PartitionDirectoryName.State.STRAY
        && !name.mayHaveCutTopic()
        && topicId.filter(id -> metadata.neverHad(topicName, id)).isPresent()) {
      return entry(Reason.TOPIC_NEVER_REGISTERED, "the metadata log has never had this topic");
    }
    if (name.state() == PartitionDirectoryName.State.DELETE && goesOnIn(allLogDirs)) {
      return entry(
          Reason.REASSIGNED,
          "the partition has gone on without this broker, so the replica was reassigned");
    }
    return entry(
        Reason.TOPIC_UNKNOWN,
        "no metadata shows whether the topic was deleted or the replica was reassigned");
  }

  private Entry ofAssignedPartition(PartitionEvent state, int node) {
    if (!state.replicas().contains(node)) {
      return entry(Reason.REASSIGNED, "the partition has been reassigned to other brokers");
    }
    if (isCovered()) {
      return superseded();
    }
    // After a reassignment away and back, the broker fetches a new copy before it joins the ISR.
    boolean isRefetched =
        state.replicas().size() > 1
            && (topicId.isPresent() || currentEnd() > offsets.last())
            && (!state.isr().contains(node) || currentEnd() > 0);
    if (isRefetched) {
      return entry(Reason.REASSIGNED, "the broker has given up this copy for a new one");
    }
    return current.isEmpty()
            && state
                .directoryOf(node)
                .filter(id -> !evidence.directoryIds().contains(id))
                .isPresent()
        ? entry(Reason.TOPIC_UNKNOWN, "the partition is assigned to a log dir that was not given")
        : setAside();
  }

  private boolean isOfCurrentTopic() throws IOException {
    Optional<PartitionDirectory> inUse =
        current.isEmpty()
            ? Optional.empty()
            : PartitionDirectory.list(view, current.get().directory());
    return inUse.isPresent() && (topicId.isEmpty() || topicId.equals(topicIdOf(inUse.get())));
  }

  private long currentEnd() {
    return current.map(Replica::logEndOffset).orElse(0L);
  }

  /** A log that began anew gives the same offsets to other records, in a later leader epoch. */
  private boolean isCovered() {
    return currentEnd() > offsets.last()
        && (lastEpoch < 0
            || current.orElseThrow().leaderEpochs().epochAt(offsets.first()).orElse(-1)
                <= lastEpoch);
  }

  private Entry superseded() {
    return entry(Reason.SUPERSEDED, "the directory in use reaches at least as far");
  }

  private Entry setAside() {
    return entry(
        Reason.SET_ASIDE,
        current.isEmpty()
            ? "the broker has no directory in use for this partition"
            : currentEnd() > offsets.last()
                ? "the directory in use has given these offsets to newer records"
                : "the directory in use ends at offset " + currentEnd());
  }

  private Entry entry(Reason reason, String why) {
    Location location =
        switch (name.state()) {
          case STRAY -> Location.STRAY_DIRECTORY;
          case DELETE -> Location.DELETE_DIRECTORY;
          case FUTURE -> Location.FUTURE_DIRECTORY;
          case CURRENT -> throw new IllegalArgumentException(directory + " is in use");
        };
    return new Entry(offsets, location, directory, reason, why);
  }
}
