package org.logdiff.analysis.diagnosis.assess;

/** Where the knowledge of a fact comes from. */
public enum FactSource {
  /** Replicas, internal topics, the metadata log, text logs or observations of that time. */
  EVIDENCE,
  /** A statement that the evidence does not contradict. */
  OPERATOR,
  /** The owner of the application, for just these records. */
  OWNER,
  /** A setting as it was seen later, as in a properties file or a broker's answer. */
  PRESENT_SETTING,
  /** A precondition that a script or the operator checks when the step is carried out. */
  CHECK,
  /**
   * A default, a refused or filtered request, a witness that was set aside, or nothing. It may rank
   * causes, and no fact accepts it.
   */
  ASSUMPTION;

  /** Whether the source can prove what was true at an earlier time, such as during an outage. */
  public boolean provesThePast() {
    return this == EVIDENCE || this == OPERATOR;
  }
}
