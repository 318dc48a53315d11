package org.logdiff.analysis.diagnosis.compare.diagnosis;

/**
 * Old bugs of Kafka's cleaner that remove a marker while data of its transaction is left, against
 * the marker law (docs/internals/semantics.md, section 3). Which versions have the fix was read
 * from the jars of kafka_2.12 and kafka_2.13 2.2.0 to 3.2.1.
 */
enum CleanerBug {
  /** Which transactions have data left was forgotten from one group of segments to the next. */
  KAFKA_8351(
      "KAFKA-8351",
      "the cleaner forgot at a segment boundary which transactions still had data, and"
          + " removed their markers in the next segment",
      "2.2.2 and 2.3.0"),
  /** The index of a segment that was cleaned in part lost the aborted transactions of the rest. */
  KAFKA_13727(
      "KAFKA-13727",
      "when its offset map filled up in the middle of a segment, the cleaner dropped"
          + " aborted transactions from the .txnindex, later treated their data as committed,"
          + " and removed their ABORT",
      "2.8.2, 3.0.2, 3.1.1 and 3.2.0"),
  /** A record with the key of a marker superseded markers. */
  KAFKA_14055(
      "KAFKA-14055",
      "the cleaner removed a marker because a later record's key had the same bytes as the"
          + " marker's key",
      "3.0.2, 3.2.1 and 3.3.0");

  private final String id;
  private final String what;
  private final String fixedIn;

  CleanerBug(String id, String what, String fixedIn) {
    this.id = id;
    this.what = what;
    this.fixedIn = fixedIn;
  }

  String id() {
    return id;
  }

  /** What it does, in a clause. */
  String what() {
    return what;
  }

  /** The first versions of each line with the fix. */
  String fixedIn() {
    return fixedIn;
  }
}
