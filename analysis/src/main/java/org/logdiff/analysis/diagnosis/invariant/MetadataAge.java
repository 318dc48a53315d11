package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.privacy.Shown;

/** Whether a log is newer than the metadata log, or older than its topic. */
record MetadataAge(LogWitnesses log) {

  /** A broker's timestamp is looked for in so many of the log's first batches. */
  private static final int TIMED_BATCHES = 64;

  /**
   * {@link Invariant#LEADER_EPOCHS}. A broker does not flush its own copy of the metadata log, so
   * after a crash that copy may lack the latest election.
   */
  Optional<Contradiction> laterEpoch(LeaderEpochs epochs) throws IOException {
    if (!isDescribed() || !(log.wasClean() || log.isMetadataCurrent())) {
      return Optional.empty();
    }
    Replica replica = log.replica();
    PartitionEvent last = log.history().get(log.history().size() - 1);
    int epoch = epochs.latest().orElse(-1);
    if (epoch <= last.leaderEpoch()) {
      return Optional.empty();
    }
    // Old metadata lacks nothing of the log, but another partition's log would lack everything.
    boolean isMetadataOlder =
        new BatchLocator()
            .holding(replica, replica.logEndOffset() - 1)
            .filter(batch ->
                batch.header().partitionLeaderEpoch() > last.leaderEpoch()
                    && batch.header().maxTimestamp() <= log.metadata().lastRecordMs())
            .isEmpty();
    return Optional.of(
        laterEpoch(log.epochsFile(), log.partition(), epoch, last, !isMetadataOlder));
  }

  static Contradiction laterEpoch(
      Path epochsFile,
      TopicPartition partition,
      int epoch,
      PartitionEvent last,
      boolean doubtsRecords) {
    return new Contradiction(
        Invariant.LEADER_EPOCHS,
        epochsFile,
        last.at().sighting().file().getParent(),
        "%s has leader epoch %d, but the metadata log has reached only epoch %d"
            .formatted(Shown.partition(partition), epoch, last.leaderEpoch()),
        doubtsRecords);
  }

  /**
   * {@link Invariant#TOPIC_AGE}. Producers choose their timestamps, so only a broker's clock
   * counts.
   */
  Optional<Contradiction> olderThanTopic() throws IOException {
    Optional<TopicHistory> topic =
        log.metadata()
            .topic(log.partition().topic())
            .filter(each -> isDescribed() && log.metadata().wasCreatedInKRaftMode(each));
    if (topic.isEmpty()) {
      return Optional.empty();
    }
    RecordPoint created = topic.get().created();
    long earliestMs = created.timestampMs() - Invariant.CLOCKS_APART_MS;
    Replica replica = log.replica();
    BatchLocator locator = new BatchLocator();
    long offset = replica.logStartOffset();
    BatchLocator.Located batch = null;
    for (int i = 0; i < TIMED_BATCHES && offset < replica.logEndOffset(); i++) {
      batch =
          (batch == null
                  ? locator.firstEndingAtOrAbove(replica, offset)
                  : locator.after(replica, batch))
              .orElse(null);
      if (batch == null) {
        break;
      }
      RecordBatchHeader header = batch.header();
      Path file = batch.segment().log().path();
      long writtenMs =
          header.isControl() || header.isLogAppendTime()
              ? header.maxTimestamp()
              : i == 0 ? modifiedMs(file, header, earliestMs) : -1;
      if (writtenMs > 0 && writtenMs < earliestMs && !isSalvaged(topic.get(), file, header)) {
        return Optional.of(
            new Contradiction(
                Invariant.TOPIC_AGE,
                file,
                created.sighting().file().getParent(),
                "a broker had written offset %d by %s, but the topic was created at %s"
                    .formatted(
                        header.baseOffset(),
                        Times.readable(writtenMs),
                        Times.readable(created.timestampMs())),
                true));
      }
      offset = Math.max(offset + 1, header.nextOffset());
    }
    return Optional.empty();
  }

  /**
   * The segment's modification time, if the records' own time agrees and {@code partition.metadata}
   * shows that copying has not shifted all times; else -1.
   */
  private long modifiedMs(Path segment, RecordBatchHeader first, long earliestMs)
      throws IOException {
    return first.maxTimestamp() > 0
            && first.maxTimestamp() < earliestMs
            && modifiedMs(segment.resolveSibling(PartitionMetadata.FILE_NAME)) >= earliestMs
            && modifiedMs(segment) >= first.maxTimestamp() - Invariant.CLOCKS_APART_MS
        ? modifiedMs(segment)
        : -1;
  }

  private long modifiedMs(Path file) throws IOException {
    DirectoryEntry entry = log.replica().view().describe(file);
    return entry == null ? -1 : entry.lastModifiedMs();
  }

  /**
   * {@code salvage} writes a deleted topic's records into new files, in the new topic's first
   * epoch.
   */
  private boolean isSalvaged(TopicHistory topic, Path segment, RecordBatchHeader header)
      throws IOException {
    return header.partitionLeaderEpoch() <= 0
        && modifiedMs(segment) >= topic.created().timestampMs() - Invariant.CLOCKS_APART_MS
        && log.metadata().topics().stream()
            .anyMatch(other -> other.name().equals(topic.name()) && other.removed().isPresent());
  }

  /** The metadata log of an abandoned migration says nothing about a broker on ZooKeeper. */
  boolean isDescribed() {
    return !log.history().isEmpty()
        && log.metadata().isReadToTheEnd()
        && !log.metadata().isOnZooKeeper(log.ownLogDir().flatMap(LogDir::meta));
  }
}
