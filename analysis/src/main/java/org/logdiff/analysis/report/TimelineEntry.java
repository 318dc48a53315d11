package org.logdiff.analysis.report;

/**
 * Something that happened, or could happen, at a time that the evidence tells.
 *
 * @param confidence how it is known
 * @param statement a clause with its times in it, and by which clock they are
 * @param rule what it rests on; null for a plain observation
 * @param fromMs when, or from when on; milliseconds since the epoch
 * @param untilMs until when; null if it is one moment, or nobody knows of an end
 * @param isAbsence whether it tells when a replica was not in the ISR
 */
public record TimelineEntry(
    Confidence confidence,
    String statement,
    String rule,
    long fromMs,
    Long untilMs,
    boolean isAbsence) {
  /** One moment, or what begins then. */
  public TimelineEntry(Confidence confidence, String statement, String rule, long fromMs) {
    this(confidence, statement, rule, fromMs, null);
  }

  /** Of anything but an absence. */
  public TimelineEntry(
      Confidence confidence, String statement, String rule, long fromMs, Long untilMs) {
    this(confidence, statement, rule, fromMs, untilMs, false);
  }
}
