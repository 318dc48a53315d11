package org.logdiff.analysis.diagnosis.check.account;

/** Where the records of some offsets are. */
public enum Location {
  /** In the segments that the broker loads. */
  LIVE_SEGMENTS,
  /** In {@code .log.deleted} files, which the broker erases at its next start at the latest. */
  DELETED_SEGMENTS,
  STRAY_DIRECTORY,
  /** In a {@code -delete} directory, which the broker erases soon after its next start. */
  DELETE_DIRECTORY,
  FUTURE_DIRECTORY,
  TIERED_STORAGE,
  /** Not on this broker, but on another one that was given. */
  OTHER_REPLICA,
  /** In none of the given files of this broker. */
  NOWHERE
}
