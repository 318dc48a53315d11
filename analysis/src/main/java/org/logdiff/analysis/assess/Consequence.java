package org.logdiff.analysis.assess;

/** The consequence of a finding that the first screen names beside the verdict. */
public enum Consequence {
  COMMITTED_RECORDS_AT_STAKE,
  POSSIBLY_COMMITTED_RECORDS_AT_STAKE,
  RECORDS_DIFFER,
  RECORDS_DEPEND_ON_LEADER,
  GROUPS_LOSE_OFFSETS,
  LOG_END_IS_UNREACHABLE,
  START_LOSES_RECORDS,
  START_FAILS,
  LOG_DIR_GOES_OFFLINE,
  METADATA_IS_LOST,
  NO_QUORUM_LEADER,
  RECORDS_ARE_MISSING,
  STRAYS_HOLD_RECORDS,
  RECORDS_ARE_UNACCOUNTED,
  FILES_DISAGREE,
  COMPACTION_HAS_STALLED,
  SEGMENT_IS_CORRUPT,
  KEYS_ARE_DISPUTED,
  CONSUMERS_ARE_BLOCKED,
  LOST_ON_ALL_REPLICAS,
  SEGMENTS_ARE_MISSING,
  /** The finding has no such sentence, or the sentence is made from its effects on consumers. */
  NONE
}
