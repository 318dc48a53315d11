package org.logdiff.analysis.diagnosis.assess;

/**
 * What is known of the records that one log lacks at its beginning.
 *
 * @param refusesDeleteRecords the topic is only compacted
 * @param unequalSettings how the brokers' own settings differ; null if they do not
 */
public record LogStartFacts(
    Retention retention, boolean refusesDeleteRecords, String unequalSettings) {
  static final LogStartFacts NONE = new LogStartFacts(Retention.OTHER, false, null);

  public enum Retention {
    /** The records had expired under a lasting setting, which was then raised. */
    WAS_RAISED,
    /** The evidence has no history of the settings, so a raised retention looks like a purge. */
    MAY_BE_RAISED,
    OTHER
  }

  public boolean wasRetentionRaised() {
    return retention == Retention.WAS_RAISED;
  }
}
