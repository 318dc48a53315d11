package org.logdiff.cli.collect;

import java.util.HashMap;
import java.util.Map;
import org.logdiff.format.TopicPartition;
import picocli.CommandLine.Option;

/**
 * The options of {@code collect --whole} with which logdiff-repair fetches no more than it needs.
 */
public final class ForRepair {
  /** A second read only rules out a race with the cleaner, which a repair has paused. */
  public static final String READ_ONCE = "--read-once";

  /** Takes PARTITION=OFFSET. The copies then lack their beginnings, and cannot be compared. */
  public static final String FROM = "--from-offset";

  @Option(names = READ_ONCE, hidden = true, description = "Omits the second read of each log.")
  private boolean readsOnce;

  @Option(names = FROM, hidden = true, description = "Fetches a partition from that offset on.")
  private Map<String, Long> offsets = new HashMap<>();

  boolean needsSecondRead() {
    return !readsOnce && offsets.isEmpty();
  }

  Map<TopicPartition, Long> firstOffsets() {
    Map<TopicPartition, Long> first = new HashMap<>();
    offsets.forEach(
        (name, offset) -> TopicPartition.parse(name).ifPresent(each -> first.put(each, offset)));
    return first;
  }
}
