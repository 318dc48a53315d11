package org.logdiff.cli.output.text;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.cli.output.text.PartitionDifference.Kind;

/** Each partition is counted in one row with all its keys, so both columns add up. */
final class DifferenceTable {
  /** With more rows, the brokers share one row for each kind of difference. */
  private static final int MOST_ROWS = 5;

  private static final int BROKERS_NAMED = 3;

  /** What the indentation, the numbers and the gaps leave of 80 columns. */
  private static final int COLUMNS_FOR_WORDS = 55;

  private DifferenceTable() {}

  /**
   * @param others the inconsistent partitions that have only faults of another sort
   */
  static Columns of(List<PartitionDifference> partitions, List<Assessment> others) {
    List<String> brokers = brokers(partitions);
    // "Only it has" would vouch for a replica that was not given.
    boolean isOneBroker =
        brokers.size() == 1
            && others.isEmpty()
            && partitions.stream().noneMatch(PartitionDifference::mayHaveOtherReplicas);
    List<List<PartitionDifference>> rows =
        grouped(partitions, each -> List.of(each.kind(), each.brokers()));
    if (rows.size() > MOST_ROWS) {
      rows = grouped(partitions, PartitionDifference::kind);
    }
    String heading = isOneBroker ? "difference on " + brokers.get(0) : "difference";
    List<String> labels =
        rows.stream()
            .map(
                row ->
                    isOneBroker ? label(row.get(0).kind()) : label(row.get(0).kind(), brokers(row)))
            .toList();
    int room =
        COLUMNS_FOR_WORDS
            - labels.stream().mapToInt(String::length).reduce(heading.length(), Math::max);
    Columns table = new Columns("lrrl", heading, "partitions", "keys", "topics");
    for (int i = 0; i < rows.size(); i++) {
      List<PartitionDifference> row = rows.get(i);
      table.add(
          labels.get(i),
          Integer.toString(row.size()),
          row.stream().mapToLong(PartitionDifference::keys).sum()
              + (row.stream().allMatch(PartitionDifference::isCountExact) ? "" : "+"),
          topics(row.stream().map(PartitionDifference::partition).toList(), room));
    }
    if (!others.isEmpty()) {
      table.add(
          "other faults",
          Integer.toString(others.size()),
          Long.toString(others.stream().mapToLong(DifferingValues::count).sum()),
          topics(others, room));
    }
    return table;
  }

  static List<String> brokers(List<PartitionDifference> partitions) {
    return partitions.stream().flatMap(each -> each.brokers().stream()).distinct().toList();
  }

  private static List<List<PartitionDifference>> grouped(
      List<PartitionDifference> partitions, Function<PartitionDifference, Object> by) {
    return partitions.stream()
        .collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .sorted(Comparator.comparingInt(row -> -row.size()))
        .toList();
  }

  private static String label(Kind kind) {
    return switch (kind) {
      case STUCK -> "a stuck last stable offset";
      case OTHER_VALUES -> "other values";
      case ABSENT_KEYS -> "keys that it lacks";
      case EXTRA_KEYS -> "keys that only it has";
      case BEHIND -> "a loss once it rejoins";
      case NO_KEY_YET -> "missed records";
    };
  }

  private static String label(Kind kind, List<String> brokers) {
    return switch (kind) {
          case STUCK -> "a stuck LSO on ";
          case OTHER_VALUES -> "other values on ";
          case ABSENT_KEYS -> "absent keys on ";
          case EXTRA_KEYS -> "extra keys on ";
          case BEHIND -> "a coming loss on ";
          case NO_KEY_YET -> "missed records on ";
        }
        + (brokers.size() > BROKERS_NAMED ? brokers.size() + " brokers" : Phrases.brokers(brokers));
  }

  /** The topics with the most keys, as far as the room goes. */
  private static String topics(List<Assessment> partitions, int room) {
    List<String> topics =
        partitions.stream()
            .collect(
                Collectors.groupingBy(
                    Assessment::topic,
                    TreeMap::new,
                    Collectors.summingLong(DifferingValues::count)))
            .entrySet()
            .stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map(Map.Entry::getKey)
            .toList();
    for (int named = Math.min(topics.size(), room); named > 0; named--) {
      String cell =
          String.join(", ", topics.subList(0, named))
              + (named < topics.size() ? ", " + (topics.size() - named) + " more" : "");
      if (cell.length() <= room) {
        return cell;
      }
    }
    return Phrases.count(topics.size(), "topic", "topics");
  }
}
