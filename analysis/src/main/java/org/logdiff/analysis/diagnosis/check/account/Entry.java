package org.logdiff.analysis.diagnosis.check.account;

import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * One line of a partition's account: offsets that are in one location for one reason. This is the
 * only type in which a command says that offsets are missing.
 *
 * @param directory the partition directory that holds them, or that lacks them
 * @param status that of the reason, unless a command has judged them for its own question
 * @param why the evidence for the reason, as a clause that can follow a colon
 * @param segments the {@code .deleted} segments that hold them, by base offset; else empty
 */
public record Entry(
    OffsetRange offsets,
    Location location,
    Path directory,
    Reason reason,
    Reason.Status status,
    String why,
    List<SegmentFiles> segments) {
  public Entry {
    segments = List.copyOf(segments);
    if (status == Reason.Status.DISCARDED && why.isEmpty()) {
      throw new IllegalArgumentException("no evidence that " + offsets + " were discarded");
    }
  }

  public Entry(OffsetRange offsets, Location location, Path directory, Reason reason, String why) {
    this(offsets, location, directory, reason, reason.status(), why, List.of());
  }

  /** The same offsets as one command sees them; an export cannot reach tiered storage, for one. */
  public Entry judged(Reason.Status other) {
    return new Entry(offsets, location, directory, reason, other, why, segments);
  }

  /** The same offsets for another reason. */
  public Entry because(Reason other, String evidence) {
    return new Entry(offsets, location, directory, other, other.status(), evidence, segments);
  }

  /** Without the listings of its files, for a report that is kept or redacted. */
  public Entry withoutFiles() {
    return new Entry(offsets, location, directory, reason, status, why, List.of());
  }

  /** Whether it is proven that a consumer does not miss them. */
  public boolean isIntended() {
    return status == Reason.Status.DISCARDED || status == Reason.Status.SERVED;
  }

  /** Whether any of them lies between two offsets, both inclusive. */
  public boolean touches(long first, long last) {
    return offsets.first() <= last && (first <= offsets.last() || reason == Reason.END_UNKNOWN);
  }

  /** Whether this broker has deleted them as it does for retention, and another still has them. */
  public boolean isDeletedOnlyHere() {
    return location == Location.OTHER_REPLICA
        && (reason == Reason.RETENTION_LOWERED
            || reason == Reason.RETENTION_RAISED_AGAIN
            || reason == Reason.DELETION_UNEXPLAINED);
  }

  /**
   * Whether they lie within a replica's log, and may be lost. A running broker changes its
   * checkpoints while it is read, so only certain gaps count there.
   */
  public boolean isOpenGapIn(Replica replica, boolean isInUse, ClusterMetadataLog metadata) {
    return replica.covers(offsets.first())
        && (reason == Reason.MISSING
            || (reason == Reason.PERHAPS_MISSING && !isInUse && !metadata.isSilent()));
  }

  public NotExamined openNote(String replica) {
    return new NotExamined(
        replica,
        "whether the log is complete",
        this
            + ". If this is a copy, see whether the broker has other files. Otherwise run logdiff start",
        true);
  }

  Entry limitedTo(OffsetRange part) {
    return new Entry(part, location, directory, reason, status, why, segments);
  }

  /** As in "offsets 0 to 249 are in 3 .log.deleted files". */
  public String where() {
    if (reason == Reason.END_UNKNOWN) {
      return "the log may have had records from offset "
          + offsets.first()
          + " on that no segment has";
    }
    if (reason == Reason.PERHAPS_OTHER_PARTITION) {
      return "the log may have another partition's records at offsets %d to %d"
          .formatted(offsets.first(), offsets.last());
    }
    boolean isOne = offsets.count() == 1;
    return (isOne
            ? "offset " + offsets.first() + " is "
            : "offsets " + offsets.first() + " to " + offsets.last() + " are ")
        + switch (location) {
          case LIVE_SEGMENTS -> "in the log's segments";
          case DELETED_SEGMENTS ->
              "in "
                  + segments.size()
                  + " .log.deleted "
                  + (segments.size() == 1 ? "file" : "files");
          case STRAY_DIRECTORY, DELETE_DIRECTORY, FUTURE_DIRECTORY ->
              "in " + Shown.fileName(directory);
          case TIERED_STORAGE -> "only in tiered storage";
          case OTHER_REPLICA -> "only on another replica";
          case NOWHERE -> "in no segment";
        };
  }

  /** Where they are and why, as a sentence without its capital and its full stop. */
  @Override
  public String toString() {
    return why.isEmpty() ? where() : where() + ": " + why;
  }
}
