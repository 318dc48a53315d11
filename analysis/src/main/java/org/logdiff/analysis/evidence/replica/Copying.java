package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Whether the copying explains that two files of a replica disagree. Each file of a running broker
 * is copied at its own moment.
 */
public enum Copying {
  EXPLAINS,
  /** The files fit both a running broker and a crash. */
  MAY_EXPLAIN,
  RULED_OUT;

  /** An archive keeps only whole seconds. */
  private static final long SAME_TIME_MS = 1_000;

  /** For a checkpoint of the log dir that names an offset beyond the log end. */
  public static Copying ofCheckpointAhead(Replica replica, OffsetCheckpoint.Kind kind) {
    // logdiff itself reads the checkpoints before the logs.
    return replica.copy().reason() == BrokerCopy.Reason.READ_IN_PLACE
        ? RULED_OUT
        : ofFileAhead(replica, replica.directory().resolveSibling(kind.fileName()));
  }

  /**
   * For any file that names such an offset. A log that was written after that file cannot have been
   * copied before it.
   */
  public static Copying ofFileAhead(Replica replica, Path file) {
    if (hasFileTimes(replica)) {
      long fileMs = modifiedMs(replica.view(), file);
      if (!replica.copy().wasSeenRunning()
          && fileMs >= 0
          && !mayBeEmptiedByCleaner(replica)
          && modifiedMs(replica.view(), activeLog(replica)) > fileMs + SAME_TIME_MS) {
        return RULED_OUT;
      }
    }
    return of(replica.copy());
  }

  /** The last segment of a listing can have rolled, and have been cleaned, before it was read. */
  private static boolean mayBeEmptiedByCleaner(Replica replica) {
    return replica.cleanedTo().isPresent()
        && replica.segments().get(replica.segments().size() - 1).sizeBytes() == 0;
  }

  private static Path activeLog(Replica replica) {
    return replica.segments().get(replica.segments().size() - 1).log().path();
  }

  /** -1 if unknown. */
  private static long modifiedMs(EvidenceView view, Path file) {
    try {
      DirectoryEntry entry = view.describe(file);
      return entry == null ? -1 : entry.lastModifiedMs();
    } catch (IOException e) {
      return -1; // the report lists the files that could not be read
    }
  }

  /**
   * Whether a file that lacks the entry of a batch can merely have been copied before that batch
   * was written. After a crash instead, log recovery adds the entry.
   *
   * @param writtenMs the batch's timestamp if a broker has set it; otherwise {@code Long.MAX_VALUE}
   */
  public static boolean mayExplainMissingEntry(Replica replica, long offset, long writtenMs) {
    BrokerCopy copy = replica.copy();
    return copy.mayHaveRun()
        && copy.reason() != BrokerCopy.Reason.READ_IN_PLACE
        && replica.segmentOf(offset) == replica.segments().size() - 1
        && writtenMs
            > (copy.hasFileTimes() ? copy.fromMs() : modifiedMs(replica.view(), activeLog(replica)))
                - BrokerCopy.ONE_COPYING_MS;
  }

  /**
   * For how long nothing had been appended to the log when its broker wrote the high watermark
   * checkpoint of the copy; -1 if the copy has not kept the files' times.
   */
  public static long idleMs(Replica replica) {
    long checkpointMs =
        modifiedMs(
            replica.view(),
            replica.directory().resolveSibling(OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName()));
    return hasFileTimes(replica) && checkpointMs >= 0
        ? Math.max(0, checkpointMs - lastAppendMs(replica))
        : -1;
  }

  /** By the broker's clock; -1 if the copy has not kept the files' times. */
  public static long lastAppendMs(Replica replica) {
    return hasFileTimes(replica) ? modifiedMs(replica.view(), activeLog(replica)) : -1;
  }

  private static boolean hasFileTimes(Replica replica) {
    return replica.copy().hasFileTimes() || replica.inventory().has(EvidenceKind.FILE_TIMES);
  }

  /**
   * Whether the closed segments were copied after the last pass that the cleaner's checkpoint tells
   * of, so that they show the result of that pass.
   *
   * @param pausedMs since when compaction has been paused; {@code Long.MAX_VALUE} if it is not
   */
  public static boolean areSegmentsAfterLastPass(Replica replica, long pausedMs) {
    BrokerCopy copy = replica.copy();
    if (copy.reason() == BrokerCopy.Reason.READ_IN_PLACE || of(copy) == RULED_OUT) {
      return true;
    }
    long checkpointMs = cleanerCheckpointMs(replica);
    long firstMs = modifiedMs(replica.view(), replica.segments().get(0).log().path());
    // A pass that has begun goes on during a pause.
    return (checkpointMs < firstMs - SAME_TIME_MS
            && (replica.slim().isEmpty() || hasFileTimes(replica)))
        || pausedMs < firstMs - (hasFileTimes(replica) ? SAME_TIME_MS : BrokerCopy.ONE_COPYING_MS)
        || (copy.hasFileTimes()
            && Math.min(checkpointMs, pausedMs) < copy.fromMs() - BrokerCopy.ONE_COPYING_MS);
  }

  /** {@code Long.MAX_VALUE} if unknown. */
  public static long cleanerCheckpointMs(Replica replica) {
    long ms =
        modifiedMs(
            replica.view(),
            replica.directory().resolveSibling(OffsetCheckpoint.Kind.CLEANER.fileName()));
    return ms < 0 ? Long.MAX_VALUE : ms;
  }

  /**
   * When the broker last appended to the segment with an offset, which the cleaner preserves; -1 if
   * the copy has not kept the files' times.
   */
  public static long lastAppendMs(Replica replica, long offset) {
    return hasFileTimes(replica)
        ? modifiedMs(replica.view(), replica.segments().get(replica.segmentOf(offset)).log().path())
        : -1;
  }

  /** For a difference that any running broker can cause. */
  public static Copying of(BrokerCopy copy) {
    return copy.wasRunning() ? EXPLAINS : copy.mayHaveRun() ? MAY_EXPLAIN : RULED_OUT;
  }

  /** Says what the copying has kept from an examination of a replica. */
  public static Optional<NotExamined> noteOn(Replica replica) {
    BrokerCopy copy = replica.copy();
    if (copy.reason() == BrokerCopy.Reason.RESTARTED) {
      boolean isOpen =
          !copy.hasStartedSince() && !StatedBrokers.of(replica.view()).wereRunning().orElse(false);
      return Optional.of(
          new NotExamined(
              replica.name(),
              "the broker's next start",
              "the broker was started or stopped during the copy: "
                  + copy.reason().words()
                  + (isOpen
                      ? ". Copy the files again, or add --brokers-were running if the broker is running"
                      : "")
                  + ". If the stopped broker really has these files, run logdiff start --brokers-were down",
              isOpen));
    }
    if (replica.fetched().isPresent()
        || replica.highWatermark().orElse(0) <= replica.logEndOffset()) {
      return Optional.empty();
    }
    if (ofCheckpointAhead(replica, OffsetCheckpoint.Kind.HIGH_WATERMARK) == EXPLAINS) {
      return Optional.of(
          new NotExamined(
              replica.name(),
              "the records that were written during the copy",
              "the broker was running: " + copy.reason().words(),
              false));
    }
    return StatedBrokers.of(replica.view())
        .wereRunning()
        .filter(Boolean::booleanValue)
        .map(any ->
            new NotExamined(
                    replica.name(),
                    "--brokers-were running",
                    "it does not explain the short log of this broker, because "
                        + (copy.wasRunning()
                            ? "that log is newer than the checkpoint"
                            : copy.reason().words()),
                    false)
                .withCause(NotExamined.Cause.LEFT_OUT_INPUT));
  }

  /** For a replica that a copy has twice, or not at all. */
  public static NotExamined noteOnMove(String broker, TopicPartition partition) {
    return new NotExamined(
        broker,
        "which log dir has " + Shown.partition(partition),
        "the replica moved at about the time of the copy, so copy it again. If the broker is down, add --brokers-were down",
        true);
  }

  /**
   * A cleaner leaves the active segment alone. If its checkpoint lies there, the cleaner ran after
   * the segments were copied, when the log may have had more markers.
   */
  public static boolean mayExplainCleanerOffset(Replica replica) {
    return replica.cleanedTo().orElse(0)
            > replica.segments().get(replica.segments().size() - 1).baseOffset()
        && (replica.highWatermark().orElse(0) > replica.logEndOffset()
            || ofCheckpointAhead(replica, OffsetCheckpoint.Kind.CLEANER) != RULED_OUT);
  }
}
