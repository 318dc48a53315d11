package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.output.text.PartitionDifference.Kind;

/**
 * Counts the keys that differ. Each key is counted once, under what is true of that key.
 *
 * @param subject names some brokers at the beginning of a sentence
 */
record DifferingKeyLines(
    List<PartitionDifference> partitions, Function<List<String>, String> subject) {
  /** A sentence for each set of brokers, or one for all if there are more sets than that. */
  List<String> sentences(int most, boolean namesTopics) {
    List<List<String>> sets =
        partitions.stream()
            .flatMap(each -> each.keyCounts().keySet().stream())
            .map(PartitionDifference.KeyDifference::brokers)
            .distinct()
            .toList();
    if (sets.size() > most) {
      return List.of(
          sentence(
              "Between them, " + Phrases.brokers(sets.stream().flatMap(List::stream).toList()),
              false,
              any -> true,
              namesTopics));
    }
    return sets.stream()
        .map(each -> sentence(subject.apply(each), each.size() == 1, each::equals, namesTopics))
        .toList();
  }

  private String sentence(
      String who, boolean isOne, Predicate<List<String>> isCounted, boolean namesTopics) {
    Map<Kind, Long> byKind = new EnumMap<>(Kind.class);
    Map<String, Long> byTopic = new TreeMap<>();
    for (PartitionDifference partition : partitions) {
      partition
          .keyCounts()
          .forEach((difference, count) -> {
            if (isCounted.test(difference.brokers())) {
              byKind.merge(difference.kind(), count, Long::sum);
              byTopic.merge(partition.partition().topic(), count, Long::sum);
            }
          });
    }
    List<String> counts = new ArrayList<>();
    byKind.forEach((kind, count) -> counts.add(counted(kind, count)));
    return who
        + (isOne ? " has " : " have ")
        + (partitions.stream().allMatch(PartitionDifference::isCountExact) ? "" : "at least ")
        + Words.and(counts)
        + (namesTopics ? ", in " + Phrases.topics(byTopic) : "")
        + ".";
  }

  private static String counted(Kind kind, long count) {
    return switch (kind) {
      case EXTRA -> Figures.count(count, "extra key");
      case ABSENT -> Figures.count(count, "missing key");
      case OTHER_VALUE -> Figures.count(count, "different value");
      case IN_OPEN_TRANSACTION ->
          Figures.count(count, "key in an open transaction", "keys in open transactions");
    };
  }
}
