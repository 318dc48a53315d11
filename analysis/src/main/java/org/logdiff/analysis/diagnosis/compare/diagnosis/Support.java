package org.logdiff.analysis.diagnosis.compare.diagnosis;

/** How much evidence a possible cause has, the most first. */
public enum Support {
  /** Some evidence points to exactly this cause. */
  TRACED,
  /** The cause requires one event, and no evidence speaks against that event. */
  ORDINARY,
  /** The cause requires several events, or one event that should have left a trace. */
  POSSIBLE
}
