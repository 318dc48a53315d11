package org.logdiff.analysis.diagnosis.assess;

/**
 * How well the outages in a finding's timeline explain a missed record.
 *
 * @param other whether the replica may have missed the record in an outage that the timeline lacks
 * @param mayBeginEarlier the first outage may have begun before the time that is given
 * @param mayEndLater the last outage may have ended after the time that is given
 * @param mayBeCopied the replica may have copied the loss from a leader instead
 */
public record OutageFacts(
    Other other, boolean mayBeginEarlier, boolean mayEndLater, boolean mayBeCopied) {
  static final OutageFacts NONE = new OutageFacts(Other.NONE, false, false, false);

  public enum Other {
    NONE,
    /** They are far shorter, and a known delete.retention.ms might rule them out. */
    ONLY_SHORT,
    ANY
  }

  public boolean mayBeOther() {
    return other != Other.NONE;
  }
}
