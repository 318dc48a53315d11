package org.logdiff.analysis.evidence.brokerlog;

import java.util.Comparator;

/**
 * A recognised line.
 *
 * @param file the name under which a report cites the file
 * @param number of the line in that file, from 1
 * @param node the broker that logged it; -1 if neither the line nor its file tells
 * @param time null if the line has none
 */
public record LogLine(String file, long number, int node, LogTime time, LogMessage message) {
  /**
   * By time. Lines of the same time are in the order in which a broker logs them, whatever their
   * order in the file: a log store may export the newest line first.
   */
  public static final Comparator<LogLine> IN_ORDER =
      Comparator.comparingLong((LogLine line) -> line.time == null ? 0 : line.time.ms())
          .thenComparing(line -> !line.is(LinePattern.LOG_LOADED))
          .thenComparingInt(line -> line.message.integer("leaderEpoch").orElse(Integer.MAX_VALUE))
          .thenComparingInt(
              line -> line.message.integer("partitionEpoch").orElse(Integer.MAX_VALUE))
          .thenComparingLong(line -> line.message.offset("offset").orElse(0))
          .thenComparing(LogLine::file)
          .thenComparingLong(LogLine::number);

  public boolean is(LinePattern pattern) {
    return message.pattern() == pattern;
  }

  /** As in "server.log:412". */
  public String place() {
    return file + ":" + number;
  }

  /** The line as a copy keeps it. */
  public String text() {
    return (time == null ? "" : time.text() + " ") + message.text(node);
  }
}
