package org.logdiff.analysis.advice.plan;

/** The parts of a plan, in the order in which they are carried out. */
public enum Phase {
  /** Its answer can end the plan. */
  CHECK_FIRST,
  KEEP_STOPPED,
  COPY_AGAIN,
  /** Changes which replicas may be elected, so every later step is left to another run. */
  COPY_LOG_TAILS,
  START_CLUSTER,
  PAUSE_OPERATOR,
  MOVE_LEADERSHIP,
  DECIDE,
  PRESERVE,
  /** The request for replicas that were not given. Later steps repair only other partitions. */
  ASK_FOR_REPLICAS,
  EXPORT,
  REPAIR_FILES,
  CATCH_UP,
  /** The question about keys. No earlier step rests on its answer. */
  ASK_OWNERS,
  REBUILD,
  START,
  WRITE,
  FINISH,
  /** For applications that have read from a wrong replica. */
  APPLICATIONS,
  /** A written record is an event that nobody can take back, so it comes after all else. */
  WRITE_FOR_CONSUMERS,
  REMARKS,
  /** The question on which the rest of the repair depends. */
  QUESTION;

  /** Whether the repair of its partitions is left to the plan of another run. */
  public boolean needsAnotherRun() {
    return this == COPY_LOG_TAILS || this == ASK_FOR_REPLICAS || this == QUESTION;
  }

  /** Whether its actions make one step. */
  boolean isOneStep() {
    return this == PRESERVE || this == FINISH;
  }

  /** Whether it is to be done at once, before anything is repaired. */
  public boolean isUrgent() {
    return compareTo(PRESERVE) <= 0;
  }
}
