package org.logdiff.analysis.evidence.replica;

/**
 * Whether there is evidence of some kind. Only what is absent proves something by not being there.
 */
public enum Availability {
  PRESENT,
  /** The broker has none either. */
  ABSENT,
  /** Not copied, unreadable, or not to be had. */
  UNKNOWN;

  /**
   * @param wouldBeSeen whether it would be here if the broker had it
   */
  public static Availability of(boolean isHere, boolean wouldBeSeen) {
    return isHere ? PRESENT : wouldBeSeen ? ABSENT : UNKNOWN;
  }
}
