package org.logdiff.analysis.report;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Commands of Kafka's own tools, to be pasted; {@code HOST:PORT} is to be filled in. */
public final class KafkaCommands {
  /**
   * A compaction lag of 3,000 years, in milliseconds. The greatest that Kafka takes does no more,
   * and two of them would not fit into a line.
   */
  public static final long NO_CLEANING_MS = 99_999_999_999_999L;

  private static final String MIN_LAG = "min.compaction.lag.ms";
  private static final String MAX_LAG = "max.compaction.lag.ms";
  private static final String SERVER = ".sh --bootstrap-server HOST:PORT ";

  private KafkaCommands() {}

  /** What {@link #stopTheClock} sets. */
  static final List<String> LAGS = List.of(MIN_LAG, MAX_LAG);

  /** Shows what is set for a topic. */
  public static String describeConfig(String topic) {
    return "kafka-configs" + SERVER + "--describe --entity-type topics --entity-name " + topic;
  }

  /**
   * Keeps all cleaners off a topic, even from what has its delete horizon already. Both lags are
   * set, since the least may not exceed the greatest, wherever that is set.
   */
  public static String stopTheClock(String topic) {
    return topicConfig(
        topic,
        "--add-config " + MIN_LAG + "=" + NO_CLEANING_MS + "," + MAX_LAG + "=" + NO_CLEANING_MS);
  }

  /** Lets the cleaners at it again, by the broker's own setting. */
  public static String startTheClock(String topic) {
    return topicConfig(topic, "--delete-config " + MIN_LAG + "," + MAX_LAG);
  }

  /**
   * Lets the cleaners at it again as before.
   *
   * @param restored what was set for the topic, by name
   * @param deleted names of what was not
   */
  public static String startTheClock(
      String topic, Map<String, String> restored, List<String> deleted) {
    String added =
        restored.entrySet().stream()
            .map(entry -> entry.getKey() + "=" + entry.getValue())
            .collect(Collectors.joining(","));
    return topicConfig(
        topic,
        (added.isEmpty() ? "" : "--add-config " + added)
            + (added.isEmpty() || deleted.isEmpty() ? "" : " ")
            + (deleted.isEmpty() ? "" : "--delete-config " + String.join(",", deleted)));
  }

  /**
   * Undoes {@link #stopTheClock}.
   *
   * @param before those of its two settings that the topic had, by name
   */
  public static String resumeCompaction(String topic, Map<String, String> before) {
    return startTheClock(
        topic, before, LAGS.stream().filter(name -> !before.containsKey(name)).toList());
  }

  /** Whether a setting only pauses compaction, and so is nothing to go back to. */
  public static boolean isPause(String name, String value) {
    return name.equals(MIN_LAG)
        ? value.matches("\\d+") && Double.parseDouble(value) >= NO_CLEANING_MS
        : name.equals(MAX_LAG) && value.equals(Long.toString(NO_CLEANING_MS));
  }

  /** A path as one word for a shell, which no command takes for an option. */
  public static String pathWord(Path path) {
    String text = path.toString().startsWith("-") ? "./" + path : path.toString();
    return text.matches("[\\w./,:@+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  private static String topicConfig(String topic, String change) {
    return "kafka-configs"
        + SERVER
        + "--alter --entity-type topics --entity-name "
        + topic
        + " "
        + change;
  }

  /** Shows leader and ISR. */
  public static String describeTopic(String topic) {
    return "kafka-topics" + SERVER + "--describe --topic " + topic;
  }

  /** Asks the leader which transactions are open that no coordinator knows. */
  public static String findHanging(String topic, int partition) {
    return "kafka-transactions"
        + SERVER
        + "find-hanging --topic "
        + topic
        + " --partition "
        + partition;
  }

  /**
   * Ends an open transaction with an ABORT.
   *
   * @param startOffset of its first record
   */
  public static String abort(String topic, int partition, long startOffset) {
    return "kafka-transactions"
        + SERVER
        + "abort --topic "
        + topic
        + " --partition "
        + partition
        + " --start-offset "
        + startOffset;
  }
}
