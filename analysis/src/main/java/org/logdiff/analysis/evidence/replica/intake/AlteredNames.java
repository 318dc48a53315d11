package org.logdiff.analysis.evidence.replica.intake;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Which partitions a directory's name may mean that people have changed: {@code foo-0 (copy)},
 * {@code foo-0.bak}, {@code foo-0-broker1}, {@code broker1_foo-0}.
 */
public final class AlteredNames {
  /** A dash and a number that no further digit follows. */
  private static final Pattern NUMBER = Pattern.compile("-[0-9]{1,9}(?![0-9])");

  private static final Pattern AFTER_MARK = Pattern.compile("(?<=[^A-Za-z0-9])[A-Za-z0-9_]");

  private AlteredNames() {}

  /** The partition that a name is of as a broker gives it; empty if no broker would. */
  static Optional<TopicPartition> proper(String name) {
    return PartitionDirectoryName.parse(name)
        .filter(parsed -> parsed.state() == PartitionDirectoryName.State.CURRENT)
        .map(PartitionDirectoryName::partition)
        .filter(partition -> TopicPartition.isLegalTopic(partition.topic()))
        .filter(partition -> partition.toString().equals(name));
  }

  /**
   * All partitions whose names are in a name, those first that keep its beginning, and of these the
   * longest.
   */
  public static Set<TopicPartition> in(String name) {
    Set<TopicPartition> found = new LinkedHashSet<>();
    addFrom(name, 0, found);
    Matcher start = AFTER_MARK.matcher(name);
    while (start.find()) {
      addFrom(name, start.start(), found);
    }
    return found;
  }

  private static void addFrom(String name, int from, Set<TopicPartition> found) {
    List<TopicPartition> shorterFirst = new ArrayList<>();
    Matcher number = NUMBER.matcher(name);
    while (number.find()) {
      if (number.start() > from) {
        proper(name.substring(from, number.end())).ifPresent(shorterFirst::add);
      }
    }
    Collections.reverse(shorterFirst);
    found.addAll(shorterFirst);
  }
}
