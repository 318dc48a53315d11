package org.logdiff.cli.option;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Partitions as Kafka's tools spell them: {@code foo-0}, {@code foo:0}, {@code foo:0,1}, or {@code
 * --topic foo --partition 0}. No topic has a colon or a comma in its name.
 */
public final class PartitionNames {
  private static final Pattern DASHED = Pattern.compile("[^:,]+-[0-9]+");
  private static final Pattern NUMBERS = Pattern.compile("[0-9]{1,9}(,[0-9]{1,9})*");

  private PartitionNames() {}

  /**
   * @throws ParameterException if the words name no partitions
   */
  public static PartitionSelection read(
      List<String> partitionWords, List<String> topicWords, CommandLine command) {
    List<String> words = new ArrayList<>(partitionWords);
    List<String> topics = new ArrayList<>();
    topicWords.forEach(word -> (word.contains(":") ? words : topics).add(word));
    Set<String> partitions = new LinkedHashSet<>();
    boolean narrowsTopics = false;
    for (String word : words) {
      int colon = word.indexOf(':');
      if (colon > 0 && NUMBERS.matcher(word.substring(colon + 1)).matches()) {
        partitions.addAll(numbered(word.substring(0, colon), word.substring(colon + 1), command));
      } else if (NUMBERS.matcher(word).matches()) {
        if (topics.isEmpty()) {
          throw new ParameterException(
              command, "--partition %s needs a topic: add --topic NAME".formatted(word));
        }
        narrowsTopics = true;
        topics.forEach(topic -> partitions.addAll(numbered(topic, word, command)));
      } else if (Stream.of(word.split(",", -1)).allMatch(DASHED.asMatchPredicate())) {
        partitions.addAll(List.of(word.split(",", -1)));
      } else {
        String topic = word.matches("[\\w.-]+") ? word : "foo";
        throw new ParameterException(
            command,
            "--partition: '%s' is not a partition; write %s-0, %s:0 or --topic %s --partition 0"
                .formatted(word, topic, topic, topic));
      }
    }
    return new PartitionSelection(List.copyOf(partitions), narrowsTopics ? List.of() : topics);
  }

  private static List<String> numbered(String topic, String numbers, CommandLine command) {
    if (topic.contains("*") || topic.contains("?")) {
      throw new ParameterException(
          command,
          "a partition number needs a topic's full name, not the pattern '%s'".formatted(topic));
    }
    return Stream.of(numbers.split(",", -1))
        .map(number -> topic + "-" + Integer.parseInt(number))
        .toList();
  }
}
