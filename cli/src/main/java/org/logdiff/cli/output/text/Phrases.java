package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.evidence.replica.BrokerId;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.format.TopicPartition;

/** Words for values, the same wherever they appear. */
public final class Phrases {
  /** Beyond this length, no further topic is named. The first one always is. */
  private static final int TOPIC_CHARACTERS = 24;

  /** More ranges than that help nobody; the JSON has them all. */
  private static final int RANGES_SHOWN = 6;

  private static final int PARTITIONS_SHOWN = 3;

  private Phrases() {}

  public static String offsets(OffsetRange range) {
    return range.first() == range.last()
        ? "offset " + range.first()
        : "offsets " + range.first() + " to " + range.last();
  }

  /** As in {@code offsets 3, 5 to 7}. */
  public static String offsets(List<OffsetRange> ranges) {
    if (ranges.size() == 1) {
      return offsets(ranges.get(0));
    }
    if (ranges.size() > RANGES_SHOWN) {
      return offsets(LossDetail.span(ranges.stream()).orElseThrow()) + " (with gaps)";
    }
    return "offsets " + ranges.stream().map(Phrases::bare).collect(Collectors.joining(", "));
  }

  /** As in {@code broker 1 and broker 3 are}. */
  public static String are(List<String> names) {
    return Words.and(names) + (names.size() == 1 ? " is" : " are");
  }

  /** The sentences that are not empty, as one paragraph. */
  static String joined(String... sentences) {
    return Stream.of(sentences).filter(each -> !each.isEmpty()).collect(Collectors.joining(" "));
  }

  private static String bare(OffsetRange range) {
    return range.first() == range.last()
        ? Long.toString(range.first())
        : range.first() + " to " + range.last();
  }

  /**
   * A few by name; many by topic, as in {@code orders (120 partitions), users-3 and 7 more
   * partitions}.
   */
  public static String partitions(Collection<String> names) {
    if (names.size() <= PARTITIONS_SHOWN) {
      return Words.and(new TreeSet<>(names));
    }
    Map<String, List<String>> byTopic = new LinkedHashMap<>();
    for (String name : names) {
      String topic = TopicPartition.parse(name).map(TopicPartition::topic).orElse(name);
      byTopic.computeIfAbsent(topic, key -> new ArrayList<>()).add(name);
    }
    List<String> shown = new ArrayList<>();
    int left = names.size();
    for (Map.Entry<String, List<String>> topic : byTopic.entrySet()) {
      if (shown.size() < PARTITIONS_SHOWN) {
        List<String> own = topic.getValue();
        shown.add(
            own.size() == 1 ? own.get(0) : topic.getKey() + " (" + own.size() + " partitions)");
        left -= own.size();
      }
    }
    if (left > 0) {
      shown.add(Figures.count(left, "more partition"));
    }
    return Words.and(shown);
  }

  /** As {@link #partitions}, but only their number if the list would leave topics out. */
  static String partitionsInShort(Collection<String> names) {
    long topics =
        names.stream()
            .map(name -> TopicPartition.parse(name).map(TopicPartition::topic).orElse(name))
            .distinct()
            .count();
    return topics > PARTITIONS_SHOWN ? names.size() + " partitions" : partitions(names);
  }

  /** As in {@code brokers 1 and 3}, or the names themselves if one is that of a directory. */
  public static String brokers(Collection<String> names) {
    List<String> sorted =
        names.stream()
            .distinct()
            .sorted(
                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
            .toList();
    List<String> nodeIds = new ArrayList<>();
    for (String name : sorted) {
      if (BrokerId.of(name) instanceof BrokerId.Node node && node.isBroker()) {
        nodeIds.add(Integer.toString(node.nodeId()));
      }
    }
    return nodeIds.size() > 1 && nodeIds.size() == sorted.size()
        ? "brokers " + Words.and(nodeIds)
        : Words.and(sorted);
  }

  /** With a full stop, unless it has an end. */
  static String ended(String words) {
    return words.endsWith(".") || words.endsWith("?") ? words : words + ".";
  }

  /** What a replica has at an offset of a picture. */
  public static String cell(Picture.Cell cell) {
    return switch (cell) {
      case PRESENT -> "present";
      case ABSENT -> "absent";
      case DIFFERENT -> "differs";
      case DAMAGED -> "damaged";
      case OUTSIDE -> "n/a";
    };
  }

  /** The same in one character. */
  public static String mark(Picture.Cell cell) {
    return switch (cell) {
      case PRESENT -> "#";
      case ABSENT -> "-";
      case DIFFERENT, DAMAGED -> "X";
      case OUTSIDE -> ".";
    };
  }

  public static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** As in {@code 1 error, 2 warnings}; empty if there are no findings. */
  public static String tally(List<Finding> findings) {
    return Arrays.stream(Severity.values())
        .map(severity -> tally(findings, severity))
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private static String tally(List<Finding> findings, Severity severity) {
    long number = FurtherKeys.count(findings, severity);
    String one = name(severity);
    return number == 0 ? "" : Figures.count(number, one);
  }

  public static Style style(Verdict verdict) {
    return switch (verdict) {
      case CONSISTENT -> Style.GOOD;
      case INCONSISTENT -> Style.BAD;
      case UNDETERMINED -> Style.WARNING;
    };
  }

  public static Style style(Severity severity) {
    return switch (severity) {
      case ERROR -> Style.BAD;
      case WARNING -> Style.WARNING;
      case INFO -> Style.STRONG;
    };
  }

  /** Names the topics with the highest counts, and counts the others. */
  public static String topics(Map<String, Long> countByTopic) {
    List<String> all =
        countByTopic.keySet().stream()
            .sorted(Comparator.comparing(countByTopic::get).reversed())
            .toList();
    int named = 1;
    while (named < all.size()
        && String.join(", ", all.subList(0, named + 1)).length() <= TOPIC_CHARACTERS) {
      named++;
    }
    List<String> words = new ArrayList<>(all.subList(0, named));
    if (named < all.size()) {
      words.add(Figures.count(all.size() - named, "more topic"));
    }
    return Words.and(words);
  }
}
