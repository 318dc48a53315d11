package org.logdiff.analysis.check.start;

import java.nio.file.Path;
import org.logdiff.analysis.check.account.Entry;
import org.logdiff.analysis.check.account.Location;
import org.logdiff.analysis.check.account.Reason;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * Offsets that the evidence shows to exist, and that the broker does not serve after its start.
 *
 * @param location where they are before the start
 * @param isIntended whether the cluster meant to discard them, or the broker fetches them again; if
 *     not, a finding is about them
 */
public record Dropout(
    TopicPartition partition,
    Path directory,
    OffsetRange offsets,
    Location location,
    boolean isIntended,
    String why) {

  static Dropout of(TopicPartition partition, Entry entry) {
    return new Dropout(
        partition,
        entry.directory(),
        entry.offsets(),
        entry.location(),
        // The controller has ordered the deletion, but that of a whole topic may be a mistake.
        entry.status() == Reason.Status.DISCARDED
            && !(entry.location() == Location.DELETE_DIRECTORY
                && entry.reason() == Reason.TOPIC_DELETED),
        entry.why());
  }

  Dropout fetchedAgain() {
    return new Dropout(
        partition, directory, offsets, location, true, "the broker fetches them from the leader");
  }

  /** Whether the start itself erases them or sets them aside. */
  public boolean isCausedByStart() {
    return location == Location.LIVE_SEGMENTS
        || location == Location.DELETED_SEGMENTS
        || location == Location.DELETE_DIRECTORY;
  }
}
