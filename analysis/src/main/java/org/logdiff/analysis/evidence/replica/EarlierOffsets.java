package org.logdiff.analysis.evidence.replica;

import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * Offsets that the leader epochs show to be in the log, below the first segment here. Either tiered
 * storage has them, or files are missing; retention would have trimmed the epochs too.
 *
 * @param firstOffset of the log, by its checkpoints
 * @param remote whether tiered storage has them
 */
record EarlierOffsets(
    long firstOffset, long localStartOffset, Availability remote, boolean isLogStartStored) {

  /**
   * {@code log-start-offset-checkpoint} names a log start at or below the first segment only for a
   * tiered topic ({@code LogManager.checkpointLogStartOffsetsInDir}, Kafka 4.2.1). One above 0 may
   * also be left from DeleteRecords, in a copy that lacks its first files.
   *
   * @param isTiered by the topic's settings; empty if they are not known
   */
  static Optional<EarlierOffsets> of(
      ReplicaSource source,
      long localStartOffset,
      LeaderEpochs epochs,
      Optional<Boolean> isTiered) {
    Optional<OffsetCheckpoint> logStarts = source.logDir().logStartOffsets();
    OptionalLong stored = LogDir.entry(logStarts, source.partition());
    long first = epochs.firstStartOffset().orElse(localStartOffset);

    if (first >= localStartOffset) {
      return Optional.empty();
    }
    boolean mayBeTiered = logStarts.isEmpty() || stored.orElse(Long.MAX_VALUE) <= first;
    Availability remote =
        isTiered.isPresent()
            ? Availability.of(isTiered.get(), true)
            : Availability.of(stored.orElse(-1) == 0, !mayBeTiered);
    return Optional.of(new EarlierOffsets(first, localStartOffset, remote, logStarts.isPresent()));
  }

  /** Whether a leftover begins among these offsets. Those of earlier deletions prove nothing. */
  boolean areRenamedIn(PartitionDirectory directory) {
    return directory.leftoverSegments().stream()
        .anyMatch(each -> firstOffset <= each.baseOffset() && each.baseOffset() < localStartOffset);
  }

  /**
   * @param isDeleting whether a running broker is deleting segments; it trims the epochs a moment
   *     later
   */
  NotExamined note(String replica, boolean isDeleting) {
    String offsets = "offsets " + firstOffset + " to " + (localStartOffset - 1);
    if (remote == Availability.ABSENT && isDeleting) {
      return new NotExamined(
              replica,
              offsets,
              "only .deleted files are left of them. Either retention is deleting them just now, or their segment was lost after a compaction. Look again in two minutes, when the broker has erased those files",
              false)
          .withCause(NotExamined.Cause.FAULT_FITS_TOO);
    }
    String missing =
        "no segment holds them, though "
            + LeaderEpochCheckpoint.FILE_NAME
            + " says that the log begins at "
            + firstOffset;
    boolean isUnexplained = remote == Availability.ABSENT && isLogStartStored;
    return new NotExamined(
        replica,
        offsets,
        switch (remote) {
          case PRESENT -> "they are only in tiered storage";
          case ABSENT -> missing + "; see whether files are missing in this copy";
          case UNKNOWN ->
              missing
                  + "; unless the topic uses tiered storage, see whether files are missing in this copy";
        },
        isUnexplained,
        false,
        isUnexplained ? NotExamined.Cause.ABSENT_OFFSETS : NotExamined.Cause.OTHER);
  }
}
