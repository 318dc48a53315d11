package org.logdiff.cli.compare.summary;

import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.GroupJoin;

/** The changes of a group's members, as the events of a time line. */
public final class JoinLines {
  private JoinLines() {}

  /** A sentence that follows the time of the change. */
  public static String of(GroupJoin change) {
    return switch (change.kind()) {
      case JOIN ->
          "The client \"%s\" on %s joins the group %s."
              .formatted(change.clientId(), change.clientHost(), change.group());
      case REBALANCE ->
          "The partitions of the group %s are assigned again.".formatted(change.group());
      case REMOVED ->
          "Compaction has removed the joins of the group %s %s this time."
              .formatted(
                  change.group(),
                  change.sinceMs() == null
                      ? "before"
                      : "between " + Times.readable(change.sinceMs()) + " and");
    };
  }

  /** The same with its time. */
  public static String dated(GroupJoin change) {
    return Times.readable(change.atMs()) + ": " + of(change);
  }
}
