package org.logdiff.brokers.campaign.markers;

import java.nio.file.Path;
import java.util.Locale;

/** The moments at which a history's log dirs are copied. */
enum Copy {
  /** During the last outage. */
  OFFLINE,
  /** All brokers are back, and the producers are working. */
  BUSY,
  /** The coordinators have ended every transaction. */
  SETTLED,
  /** After compaction and DeleteRecords. */
  CLEANED;

  Path in(Path history) {
    return history.resolve(toString());
  }

  /** Whether data without a marker will never get one. */
  boolean isAtRest() {
    return this == SETTLED || this == CLEANED;
  }

  static Path textLogs(Path copy) {
    return copy.resolve("logs");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
