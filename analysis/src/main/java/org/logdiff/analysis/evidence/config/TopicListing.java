package org.logdiff.analysis.evidence.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.TopicPartition;

/**
 * Reads what {@code kafka-topics.sh --describe} prints: a heading for each topic, and a line for
 * each of its partitions. Anything may stand before a line, such as the file name that grep adds.
 * Source: {@code TopicCommand}, Kafka 3.9.1.
 */
final class TopicListing {
  private static final String NODES = "((?:\\d{1,9}(?: ?, ?\\d{1,9}){0,99}+)?+)(?!\\d| ?,)";
  private static final Pattern TOPIC = Pattern.compile("\\bTopic:\\s*([A-Za-z0-9._-]+)\\s(.*)");
  private static final Pattern PARTITION =
      Pattern.compile(
          "\\s*Partition:\\s*(\\d{1,9})\\s+Leader:\\s*(none|-1|\\d{1,9})\\s+Replicas:\\s*+"
              + NODES
              + "\\s*Isr:\\s*+"
              + NODES
              + "(?:.*?\\bElr:\\s*+"
              + NODES
              + ")?.*");
  private static final Pattern FIELD =
      Pattern.compile("\\b(?:Topic|TopicId|PartitionCount|Partition|Leader|Replicas|Isr|Elr):");
  private static final Pattern TOPIC_ID = Pattern.compile("\\bTopicId:\\s*([^\\s]+)");
  private static final Pattern PARTITION_COUNT = Pattern.compile("PartitionCount:\\s*(\\d{1,9})");
  private static final String CONFIGS = "Configs:";
  private static final int LINES_NAMED = 5;

  private final Map<TopicPartition, DescribedPartition> partitions = new LinkedHashMap<>();
  private final Map<String, String> topicIds = new LinkedHashMap<>();
  private final Map<String, Integer> partitionCounts = new LinkedHashMap<>();
  private final Set<String> withSettings = new LinkedHashSet<>();
  private boolean hasElr;
  private final SortedSet<Integer> unreadLines = new TreeSet<>();
  private final BiConsumer<String, String> settings;

  /** The topic of the last line that was read; null before the first. */
  private String topic;

  private boolean isAfterHeading;

  /** The numbers of the other lines since the last line that was read. */
  private final List<Integer> between = new ArrayList<>();

  /**
   * @param settings takes a topic's name, and its settings as they were printed
   */
  TopicListing(BiConsumer<String, String> settings) {
    this.settings = settings;
  }

  /** Returns whether the line belongs to a description, even if it cannot be read. */
  boolean takes(int number, String line) throws InvalidConfigException {
    Matcher start = TOPIC.matcher(line);
    if (start.find() && (readPartition(start) || readHeading(start))) {
      topic = start.group(1);
      between.clear();
      return true;
    }
    if (FIELD.matcher(line).find()) {
      unreadLines.add(number);
      return true;
    }
    if (topic != null) {
      between.add(number);
    }
    return false;
  }

  private boolean readPartition(Matcher start) throws InvalidConfigException {
    Matcher partition = PARTITION.matcher(start.group(2));
    if (!partition.matches() || partition.group(3).isEmpty()) {
      return false;
    }
    if (start.group(1).equals(topic) && !between.isEmpty()) {
      if (isAfterHeading) {
        // The rest of a wrapped heading would pass for settings of every topic.
        throw new InvalidConfigException(
            "line "
                + between.get(0)
                + " interrupts the description of topic "
                + topic
                + "; save the output of kafka-topics.sh again, without wrapping its lines");
      }
      unreadLines.addAll(between);
    }
    isAfterHeading = false;
    hasElr |= partition.group(5) != null;
    partitions.put(
        new TopicPartition(start.group(1), Integer.parseInt(partition.group(1))),
        new DescribedPartition(
            partition.group(2).equals("none") ? -1 : Integer.parseInt(partition.group(2)),
            nodeIds(partition.group(3)),
            nodeIds(partition.group(4)),
            partition.group(5) == null ? List.of() : nodeIds(partition.group(5)),
            null));
    return true;
  }

  /** A heading that is cut off before its settings still says which topic is meant. */
  private boolean readHeading(Matcher start) throws InvalidConfigException {
    String name = start.group(1);
    String rest = start.group(2);
    Matcher id = TOPIC_ID.matcher(rest);
    if (id.find()) {
      String earlier = topicIds.putIfAbsent(name, id.group(1));
      if (earlier != null && !earlier.equals(id.group(1))) {
        throw new InvalidConfigException(
            "describes two topics with the name %s, whose ids are %s and %s; give the description of one cluster at one time"
                .formatted(name, earlier, id.group(1)));
      }
    }
    Matcher count = PARTITION_COUNT.matcher(rest);
    if (count.find()) {
      partitionCounts.put(name, Integer.valueOf(count.group(1)));
    }
    int configs = rest.indexOf(CONFIGS);
    if (configs < 0) {
      return false;
    }
    settings.accept(
        name,
        rest.substring(configs + CONFIGS.length()).replaceFirst("\\s+MarkedForDeletion.*", ""));
    isAfterHeading = true;
    withSettings.add(name);
    return true;
  }

  private static List<Integer> nodeIds(String list) {
    return Arrays.stream(list.split(" ?, ?"))
        .filter(id -> !id.isEmpty())
        .map(Integer::valueOf)
        .toList();
  }

  /** Also counts a line of another tool's description that cannot be read. */
  void addUnreadLine(int number) {
    unreadLines.add(number);
  }

  /** Names the lines that could not be read. */
  Optional<String> note() {
    boolean isOne = unreadLines.size() == 1;
    return unreadLines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (isOne ? "line " : "lines ")
                + Words.some(unreadLines.stream().map(Object::toString).toList(), LINES_NAMED)
                + " of the description could not be read, and "
                + (isOne ? "was" : "were")
                + " ignored; give the tool's output as it was printed");
  }

  Map<TopicPartition, DescribedPartition> partitions() {
    return partitions;
  }

  /** By topic. Kafka prints them from 2.8 on. */
  Map<String, String> topicIds() {
    return topicIds;
  }

  Map<String, Integer> partitionCounts() {
    return partitionCounts;
  }

  /**
   * The topics whose headings also have what they inherit from a broker's settings. The tool prints
   * every value that is not Kafka's default, but with {@code --zookeeper} only the topic's own
   * ({@code TopicCommand}, Kafka 2.8.2 and 4.4.0). The two forms look alike. So a description
   * counts if it has a column of Kafka 2.8 or later; 2.8 was the last release with that deprecated
   * option.
   */
  List<String> topicsWithInheritedSettings() {
    return withSettings.stream().filter(name -> hasElr || topicIds.containsKey(name)).toList();
  }
}
