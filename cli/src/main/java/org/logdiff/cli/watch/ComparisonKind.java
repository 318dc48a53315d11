package org.logdiff.cli.watch;

/** The two kinds of comparison. One of each can run at a time, so neither waits for the other. */
enum ComparisonKind {
  /** The daily comparison, which takes all selected partitions in turn. */
  SCHEDULED("scheduled"),
  /** A comparison of the partitions that should not wait for the daily one. */
  FOLLOW_UP("follow-up");

  private final String id;

  ComparisonKind(String id) {
    this.id = id;
  }

  /** Its name in files, addresses and labels. */
  String id() {
    return id;
  }
}
