package org.logdiff.analysis.evidence.replica;

/**
 * Whether some kind of evidence is there. A missing file proves something only if the broker lacks
 * it too, and not if it was left out of the copy.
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
