package org.logdiff.analysis.advice.plan;

import java.util.Locale;

/**
 * A condition that the evidence cannot prove, because the cluster has changed since it was copied.
 * The operator checks it just before the step.
 */
public enum Precondition {
  /** The cluster and the topic are those of the evidence. */
  SAME_TOPIC_ID,
  /** The partition is assigned to just the brokers that the action lists. */
  REPLICAS_AS_LISTED,
  NEW_LEADER_IN_ISR,
  ALL_REPLICAS_IN_ISR,
  COPIES_SAVED,
  /** The replicas were not compared, and a comparison finds nothing against the leader. */
  SOURCE_COMPARED,
  SOURCE_LEADS,
  /** Without the replica, the ISR still has min.insync.replicas members. */
  MIN_ISR_HOLDS,
  BROKER_RUNS,
  /** Between the two reassignments: the broker has deleted its directory. */
  DIRECTORY_DROPPED,
  BROKER_STOPPED,
  /** The simulated start of the whole broker drops no records but those that the plan names. */
  START_SIMULATED,
  /** Before it starts without its directory (KIP-966). */
  NOT_IN_ISR_OR_ELR,
  WRITERS_STOPPED,
  KEYS_NOT_WRITTEN_SINCE,
  OPEN_ON_ALL_REPLICAS,
  LISTED_AS_HANGING,
  /** The node is an observer, or a majority of the voters runs without it. */
  QUORUM_RUNS_WITHOUT_NODE,
  COMPARISON_CLEAN,
  /**
   * The application's team has seen that consumers get the right records after a marker by hand.
   */
  OUTCOME_CONFIRMED,
  /** On any replica that the action lets the cleaner or retention reach sooner. */
  NO_DAMAGED_BATCH,
  /** The file of {@code --disputed-keys} has every key on which the replicas differ. */
  DISPUTED_VALUES_SAVED,
  /** The owners have said that none of the keys or entries that the plan names should exist. */
  ASKED_KEYS_DELETED,
  /** The files or the owners have decided every saved key. */
  KEYS_DECIDED,

  /** The replica that is copied has every saved key as it was decided. */
  SOURCE_HAS_DECIDED_KEYS,
  /** A new copy, the broker's own files or a fetch shows the fault that this copy has. */
  FAULT_CONFIRMED,
  /** Only the topic's owner knows. */
  RECORDS_NOT_NEEDED;

  /** As in {@code source-leads}. It is public, and never changes. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
