package org.logdiff.cli.compare.html;

/** The marks in the figure of a partition, in the order of the legend. */
enum Mark {
  SEGMENT("segment", "segment"),
  ACTIVE_SEGMENT("segment active", "active segment"),
  DATA("data", "record"),
  TOMBSTONE("tombstone", "tombstone"),
  COMMIT("commit", "COMMIT marker"),
  ABORT("abort", "ABORT marker"),
  CONTROL("control", "other control record"),
  EMPTIED("emptied", "empty batch"),
  HIDDEN("hidden", "unreadable"),
  CLEANED("cleaned", "compacted up to here"),
  STABLE("stable", "last stable offset"),
  ACCUSED("accused", "differs from the other replicas"),
  COMMITTED("transaction committed", "committed"),
  ABORTED("transaction aborted", "aborted"),
  UNPROVEN("transaction unproven", "ended, outcome unknown"),
  OPEN("transaction open", "open"),
  END("stop", "end of the transaction"),
  CANDIDATE("candidate", "offsets of a finding"),
  UNLIKELY("candidate unlikely", "less likely offsets"),
  GUIDE("guide", "a finding's offset on each replica");

  private final String classes;
  private final String meaning;

  Mark(String classes, String meaning) {
    this.classes = classes;
    this.meaning = meaning;
  }

  /** Its classes in the style sheet. */
  String classes() {
    return classes;
  }

  String meaning() {
    return meaning;
  }
}
