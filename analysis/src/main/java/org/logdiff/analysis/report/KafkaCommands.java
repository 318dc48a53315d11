package org.logdiff.analysis.report;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.words.KafkaTools;
import org.logdiff.analysis.advice.plan.words.PosixShell;
import org.logdiff.analysis.evidence.config.CompactionPause;

/** Commands of Kafka's own tools, to be pasted; {@code HOST:PORT} is to be filled in. */
public final class KafkaCommands {
  /**
   * A compaction lag of 3,000 years, in milliseconds. The greatest that Kafka takes does no more,
   * and two of them would not fit into a line.
   */
  public static final long NO_CLEANING_MS = 99_999_999_999_999L;

  private static final KafkaTools TOOLS = KafkaTools.WITH_PLACEHOLDER;

  private KafkaCommands() {}

  /** Shows what is set for a topic. */
  public static String describeConfig(String topic) {
    return TOOLS.describeConfig(List.of(topic)).text();
  }

  /**
   * Keeps all cleaners off a topic, even from what has its delete horizon already. Both lags are
   * set, since the least may not exceed the greatest, wherever that is set.
   */
  public static String stopTheClock(String topic) {
    return TOOLS.pauseCompaction(List.of(topic), Map.of()).text();
  }

  /** Lets the cleaners at it again, by the broker's own setting. */
  public static String startTheClock(String topic) {
    return resumeCompaction(topic, Map.of());
  }

  /**
   * Lets the cleaners at it again as before.
   *
   * @param restored what was set for the topic, by name
   * @param deleted names of what was not
   */
  public static String startTheClock(
      String topic, Map<String, String> restored, List<String> deleted) {
    return TOOLS.alterConfig(List.of(topic), restored, deleted).text();
  }

  /**
   * Undoes {@link #stopTheClock}.
   *
   * @param before those of its two settings that the topic had, by name
   */
  public static String resumeCompaction(String topic, Map<String, String> before) {
    return TOOLS.resumeCompaction(List.of(topic), before).text();
  }

  /** Whether a setting only pauses compaction, and so is nothing to go back to. */
  public static boolean isPause(String name, String value) {
    return name.equals(CompactionPause.MIN_LAG)
        ? value.matches("\\d+") && Double.parseDouble(value) >= NO_CLEANING_MS
        : CompactionPause.isOwn(name, value);
  }

  /** A path as one word for a shell, which no command takes for an option. */
  public static String pathWord(Path path) {
    return PosixShell.path(path);
  }

  /** Shows leader and ISR. */
  public static String describeTopic(String topic) {
    return TOOLS.describe(List.of(topic)).text();
  }

  /** Asks the leader which transactions are open that no coordinator knows. */
  public static String findHanging(String topic, int partition) {
    return TOOLS.findHanging(topic, partition).text();
  }

  /**
   * Ends an open transaction with an ABORT.
   *
   * @param startOffset of its first record
   */
  public static String abort(String topic, int partition, long startOffset) {
    return TOOLS.abort(topic, partition, startOffset).text();
  }
}
