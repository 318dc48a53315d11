package org.logdiff.analysis.diagnosis.assess;

/** What can be said of a replica, the gravest first. It can be in several of these states. */
public enum ReplicaState {
  /** It has records that no other has, and its broker truncates them when it starts. */
  ONLY_COPY,
  /** Its broker fails, or loses records, when it starts with these files. */
  UNSAFE_TO_START,
  /** It lacks something, whichever of the possible causes is true. */
  WRONG,
  /** It lacks something by the most likely cause. */
  PROBABLY_WRONG,
  /** Its files may not have been copied whole. */
  COPY_INCOMPLETE,
  /** It is behind, and the others may remove what it still needs. */
  AT_RISK,
  /** A less likely cause of a finding about another replica lays the fault to this one. */
  NOT_RULED_OUT,
  /** It ends in records that were never committed, and that its broker will truncate. */
  DIVERGED_TAIL,
  /**
   * Part of it was not examined, one of its files is faulty, or the replicas contradict each other.
   */
  IN_DOUBT,
  /** It was examined by itself. */
  NOT_COMPARED,
  /** Nothing speaks against it, but it ends too early to tell. */
  BEHIND,
  /** Nothing speaks against it, and it covers everything that others lack. */
  CORRECT
}
