package org.logdiff.analysis.report;

/**
 * What can have happened to a replica: the table of events in docs/internals/semantics.md, section
 * 5.
 */
public enum LifeEvent {
  /** It was away while a tombstone or an end marker came and went elsewhere. */
  AWAY,
  /** It was copied from another replica, and lacks what that one lacked. */
  MADE_ANEW,
  /** Its log has, or had, a tail that is no part of the log that counts. */
  TAIL_CUT_OFF,
  /** It missed an end marker, and its cleaner then removed the wrong records. */
  MISLED_CLEANER,
  /** The others' log start has moved past what it holds. */
  LOG_START_MOVED,
  /** The copy that was examined lacks a segment, or is cut short. */
  INCOMPLETE_COPY,
  /** Bytes have changed on its disk. */
  DAMAGE,
  /** A bug of the cleaner has removed a marker or a value, or has skipped a tombstone. */
  CLEANER_BUG,
  /** It replayed compacted segments after a crash, and so opened an ended transaction again. */
  CRASH_RECOVERY,
  /** Records are gone, and none of the other events explains it. */
  UNKNOWN,
  /** The partition had no leader, so the coordinator wrote a marker to no replica. */
  NO_LEADER,
  /** A segment was removed, emptied or cut on its broker. */
  LOST_SEGMENT
}
