package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/**
 * Holds a log against the checkpoints of its log dir, which stay behind when somebody moves the
 * partition's directory.
 *
 * @param epochs of the log, as far as they are believed
 */
record LogDirCheckpoints(LogWitnesses log, LeaderEpochs epochs) {

  /** A file that shows a log start offset. */
  private record Start(Path file, long offset) {}

  Optional<Contradiction> contradiction() throws IOException {
    LogDir own = log.ownLogDir().orElseThrow();
    Replica replica = log.replica();
    if (own.stoppedCleanly().isEmpty()
        || replica.logStartOffset() >= replica.logEndOffset()
        || InternalTopic.CLUSTER_METADATA.topic().equals(log.partition().topic())) {
      return Optional.empty();
    }
    boolean isUnlisted = isUnlisted(own);
    Optional<Start> later = laterStart(own, isUnlisted);
    if (later.isPresent() && isOutvoted(later.get(), own, isUnlisted)) {
      return Optional.of(
          new Contradiction(
              Invariant.LOG_BOUNDS,
              later.get().file(),
              log.others().get(0).directory(),
              "only the first says that %s begins at offset %d"
                  .formatted(Shown.partition(log.partition()), later.get().offset()),
              false));
    }
    if (later.isPresent()) {
      return Optional.of(
          new Contradiction(
              Invariant.LOG_START,
              own.path().resolve(OffsetCheckpoint.Kind.LOG_START.fileName()),
              later.get().file(),
              "the log start offset of %s was raised to %d, but this broker would serve the deleted records from offset %d on"
                  .formatted(
                      Shown.partition(log.partition()),
                      later.get().offset(),
                      replica.logStartOffset()),
              true));
    }
    if (isStartUnconfirmed(own)) {
      return Optional.of(
          new Contradiction(
              Invariant.LOG_START,
              own.path().resolve(OffsetCheckpoint.Kind.LOG_START.fileName()),
              log.epochsFile(),
              "the log start offset of %s is %d by the leader epochs, and no other replica begins later, but this broker would delete the records below offset %d"
                  .formatted(
                      Shown.partition(log.partition()),
                      epochs.firstStartOffset().orElseThrow(),
                      replica.logStartOffset()),
              true));
    }
    // The checkpoints of its former log dir, or another replica, show how far the log went.
    boolean isExplained =
        !log.inSync().isEmpty()
            || log.otherLogDirs().stream().anyMatch(other -> lists(other.recoveryPoints()));
    return !isUnlisted || isExplained
        ? Optional.empty()
        : Optional.of(
            new Contradiction(
                Invariant.CHECKPOINT_ENTRIES,
                replica.directory(),
                own.path().resolve(OffsetCheckpoint.Kind.RECOVERY_POINT.fileName()),
                "the broker did not have %s in this log dir when it last ran, so nothing shows whether offsets %d to %d are the whole log"
                    .formatted(
                        Shown.partition(log.partition()),
                        replica.logStartOffset(),
                        replica.logEndOffset() - 1),
                true));
  }

  /** Whether the leader epochs stand alone against the checkpoint and all other replicas. */
  private boolean isOutvoted(Start start, LogDir own, boolean isUnlisted) {
    return start.file().equals(log.epochsFile())
        && !isUnlisted
        && own.logStartOffsets().isPresent()
        && !log.others().isEmpty()
        && log.others().stream()
            .allMatch(other ->
                other.logStartOffset() < start.offset()
                    && other.leaderEpochs().firstStartOffset().orElse(0) < start.offset());
  }

  private boolean lists(Optional<OffsetCheckpoint> checkpoint) {
    return LogDir.entry(checkpoint, log.partition()).isPresent();
  }

  /** {@link Invariant#CHECKPOINT_ENTRIES}. A file without any bytes is no witness. */
  private boolean isUnlisted(LogDir own) throws IOException {
    if (own.recoveryPoints().isEmpty()
        || lists(own.recoveryPoints())
        || lists(own.highWatermarks())) {
      return false;
    }
    OffsetCheckpoint.Kind kind =
        log.wasClean()
            ? OffsetCheckpoint.Kind.RECOVERY_POINT
            : OffsetCheckpoint.Kind.HIGH_WATERMARK;
    DirectoryEntry checkpoint = own.view().describe(own.path().resolve(kind.fileName()));
    DirectoryEntry created =
        own.view().describe(log.replica().directory().resolve(PartitionMetadata.FILE_NAME));
    return checkpoint != null
        && checkpoint.sizeBytes() > 0
        && (log.wasClean()
            || (own.highWatermarks().isPresent()
                && created != null
                && checkpoint.lastModifiedMs()
                    > created.lastModifiedMs() + Invariant.CLOCKS_APART_MS));
  }

  /** {@link Invariant#LOG_START}. */
  private Optional<Start> laterStart(LogDir own, boolean isUnlisted) throws IOException {
    if (lists(own.logStartOffsets()) && !log.wasClean()) {
      return Optional.empty();
    }
    Replica replica = log.replica();
    boolean isCheckpointLost = isUnlisted || own.logStartOffsets().isEmpty();
    List<Start> starts = new ArrayList<>();
    for (LogDir other : isUnlisted ? log.otherLogDirs() : List.<LogDir>of()) {
      LogDir.entry(other.logStartOffsets(), log.partition())
          .ifPresent(offset ->
              starts.add(
                  new Start(
                      other.path().resolve(OffsetCheckpoint.Kind.LOG_START.fileName()), offset)));
    }
    long trimmedTo = epochs.firstStartOffset().orElse(-1);
    for (Replica other : log.others()) {
      // Each broker's own retention deletes whole segments, so any other offset is the leader's.
      long start = other.logStartOffset();
      boolean isOfLeader =
          other.fetched().isEmpty()
              && start > other.segments().get(0).baseOffset()
              && other.leaderEpochs().firstStartOffset().orElse(start) >= start;
      if (isCheckpointLost ? isOfLeader || start == trimmedTo : isOfLeader && hasLedToTheEnd()) {
        starts.add(new Start(other.directory(), start));
      }
    }
    // Segments that were put back after retention had deleted them lie below a segment's base.
    if ((isCheckpointLost || (log.wasClean() && !replica.isSegmentBase(trimmedTo)))
        && isWithinOneEpoch(trimmedTo)) {
      starts.add(new Start(log.epochsFile(), trimmedTo));
    }
    long first =
        starts.isEmpty()
            ? Long.MAX_VALUE
            : new BatchLocator()
                .firstEndingAtOrAbove(replica, replica.logStartOffset())
                .map(batch -> Math.max(batch.header().baseOffset(), replica.logStartOffset()))
                .orElse(Long.MAX_VALUE);
    return starts.stream()
        .filter(start -> first < start.offset() && start.offset() <= replica.logEndOffset())
        .findFirst();
  }

  /**
   * A broker trims the leader epochs when it raises the log start offset. A restored directory has
   * untrimmed epochs too, and so has a follower that was stopped at that moment. So the other
   * replicas must confirm them, if there are any.
   */
  private boolean isStartUnconfirmed(LogDir own) {
    Replica replica = log.replica();
    long start = replica.logStartOffset();
    long trimmedTo = epochs.firstStartOffset().orElse(start);
    return log.wasClean()
        && lists(own.logStartOffsets())
        && start > replica.segments().get(0).baseOffset()
        && start > trimmedTo
        && (isOnlyReplica()
            || log.others().stream().anyMatch(other -> other.logEndOffset() >= start))
        && log.others().stream().allMatch(other -> other.logStartOffset() <= trimmedTo);
  }

  private boolean isOnlyReplica() {
    return !log.history().isEmpty()
        && log.history().stream().allMatch(event -> event.replicas().size() == 1);
  }

  private boolean hasLedToTheEnd() {
    return log.wasClean()
        && log.isMetadataCurrent()
        && LogWitnesses.lastLeadership(log.history())
            .map(PartitionEvent::leader)
            .equals(log.replica().nodeId());
  }

  /** The first epoch begins after its own first batches only if the log start offset was raised. */
  private boolean isWithinOneEpoch(long trimmedTo) throws IOException {
    Replica replica = log.replica();
    return replica.covers(trimmedTo - 1)
        && new BatchLocator()
            .holding(replica, trimmedTo - 1)
            .filter(
                batch -> batch.header().partitionLeaderEpoch() == epochs.entries().get(0).epoch())
            .isPresent();
  }
}
