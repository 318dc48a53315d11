package org.logdiff.cli.option;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Partitions as Kafka's tools spell them: {@code foo-0}, {@code foo:0}, {@code foo:0,1}, or {@code
 * --topic foo --partition 0}. No topic has a colon or a comma in its name.
 */
public final class PartitionNames {
  private static final Pattern DASHED = Pattern.compile("[^:,]+-[0-9]+");
  private static final Pattern NUMBERS = Pattern.compile("[0-9]{1,9}(,[0-9]{1,9})*");

  /**
   * Kafka allows a topic such as {@code -customers}, which picocli takes for the option {@code -c}
   * even behind an equals sign. A space before the name, which {@link #read} removes, prevents
   * that.
   */
  public static final class LeadingHyphen implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (!arguments.isEmpty() && arguments.peek().matches("-[^-].+")) {
        arguments.push(" " + arguments.pop());
      }
      return false;
    }
  }

  private PartitionNames() {}

  /**
   * @throws ParameterException if the words name no partitions
   */
  public static PartitionSelection read(
      List<String> partitionWords, List<String> topicWords, CommandLine command) {
    List<String> words = new ArrayList<>(partitionWords.stream().map(String::strip).toList());
    List<String> topics = new ArrayList<>();
    topicWords.forEach(word -> (word.contains(":") ? words : topics).add(word.strip()));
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
