package org.logdiff.repair.run;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Lists of brokers and partitions, as the messages and the state directory have them. */
public final class Lists {
  private static final String NONE = "-";
  private static final int MOST_NAMED = 10;

  private Lists() {}

  /** As in 1,3,2. */
  public static String ids(Collection<Integer> brokers) {
    return brokers.isEmpty()
        ? NONE
        : brokers.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  /** The inverse of {@link #ids}. */
  public static List<Integer> parseIds(String list) {
    return Stream.of(list.split(",", -1))
        .filter(id -> id.matches("\\d+"))
        .map(Integer::valueOf)
        .toList();
  }

  /** The first ten by name. */
  public static String names(Collection<TopicPartition> partitions) {
    return partitions.stream()
            .limit(MOST_NAMED)
            .map(Object::toString)
            .collect(Collectors.joining(", "))
        + (partitions.size() > MOST_NAMED
            ? " and " + (partitions.size() - MOST_NAMED) + " more"
            : "");
  }

  public static List<String> topics(Collection<TopicPartition> partitions) {
    return partitions.stream().map(TopicPartition::topic).distinct().toList();
  }

  public static <T> List<T> those(Collection<T> all, Predicate<T> which) {
    return all.stream().filter(which).toList();
  }

  public static <T> List<T> except(Collection<T> all, Collection<T> leftOut) {
    Set<T> out = new HashSet<>(leftOut);
    return those(all, each -> !out.contains(each));
  }

  public static boolean haveSameMembers(Collection<Integer> one, Collection<Integer> other) {
    return Set.copyOf(one).equals(Set.copyOf(other));
  }
}
