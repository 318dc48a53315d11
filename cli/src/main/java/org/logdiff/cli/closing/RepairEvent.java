package org.logdiff.cli.closing;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of the log of a repair.
 *
 * @param at the time, as {@code Times.of} writes it
 * @param kind such as {@code change}
 */
public record RepairEvent(String at, String kind, String text) {
  /** Begins a run. Its text begins with the user and the host. */
  public static final String START = "start";

  /** Follows the start of a run that only writes keys. */
  public static final String ONLY_WRITES = "only writes";

  /** Names the partitions whose replicas the run has shown to be consistent. */
  public static final String REPAIRED = "repaired";

  /** What a proof has shown. Its failures have another kind, because they name keys. */
  public static final String PROVEN = "proven";

  /** A step that the run has shown, and that somebody else has to do on the cluster. */
  public static final String FOR_OPERATOR = "for the operator";

  public static final String FOR_APPLICATIONS = "for the applications";

  /** Names a partition whose keys were offered for the consumers, and were not written. */
  public static final String NOT_WRITTEN = "not written";

  /** Names a partition whose saved keys the run has written. */
  public static final String WRITTEN = "written";

  private static final Pattern LINE = Pattern.compile("(\\d{4}-\\S+Z) ([a-z ]+): (.*)");

  /** Empty for a line that a crash has cut short. */
  static Optional<RepairEvent> parse(String line) {
    return Optional.of(LINE.matcher(line))
        .filter(Matcher::matches)
        .map(parts -> new RepairEvent(parts.group(1), parts.group(2), parts.group(3)));
  }

  public String line() {
    return at + " " + kind + ": " + text;
  }
}
