package org.logdiff.analysis.check.account;

import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.layout.SegmentFiles;

/**
 * One line of a partition's account: offsets that are in one location for one reason.
 *
 * @param directory the partition directory that holds them, or that lacks them
 * @param why the evidence for the reason, as a clause that can follow a colon
 * @param segments the {@code .deleted} segments that hold them, by base offset; else empty
 */
public record Entry(
    OffsetRange offsets,
    Location location,
    Path directory,
    Reason reason,
    String why,
    List<SegmentFiles> segments) {

  public Entry {
    segments = List.copyOf(segments);
  }

  Entry(OffsetRange offsets, Location location, Path directory, Reason reason, String why) {
    this(offsets, location, directory, reason, why, List.of());
  }

  public Reason.Status status() {
    return reason.status();
  }

  /** Whether this broker has deleted them as it does for retention, and another still has them. */
  public boolean isDeletedOnlyHere() {
    return location == Location.OTHER_REPLICA
        && (reason == Reason.RETENTION_LOWERED
            || reason == Reason.RETENTION_RAISED_AGAIN
            || reason == Reason.DELETION_UNEXPLAINED);
  }

  Entry limitedTo(OffsetRange part) {
    return new Entry(part, location, directory, reason, why, segments);
  }

  /** As in "offsets 0 to 249 are in 3 .log.deleted files". */
  public String where() {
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
              "in " + directory.getFileName();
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
