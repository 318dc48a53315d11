package org.logdiff.cli.compare.script;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * A step of a script. Its partitions stand in one of its fields, with what the task needs to know
 * of each. Brokers are node ids.
 *
 * @param number as the plan shows it, with a letter if that step has several tasks
 * @param broker null if the task has none, or if the evidence lacks its id
 * @param lagsBeforePause by topic, as far as the evidence shows them
 * @param openOffsets the offsets that the last stable offsets must pass
 * @param exportOptions select the records for {@code logdiff export}
 * @param text for people, with the commands of what the program cannot do itself
 */
public record Step(
    String number,
    String title,
    Task task,
    Integer broker,
    List<String> topics,
    Map<String, Map<String, String>> lagsBeforePause,
    List<TopicPartition> partitions,
    Map<TopicPartition, Move> moves,
    Map<TopicPartition, Copying> rebuilds,
    Map<TopicPartition, Saving> saves,
    Map<TopicPartition, Long> openOffsets,
    List<String> exportOptions,
    String text) {

  /**
   * Who is to lead a partition.
   *
   * @param wrong they go last in the list of replicas, so that a failover takes another
   * @param shortLogs their election would delete records, so they go last even if the leader is
   *     right
   * @param onlyFrom if there are any, the leadership may be taken only from these compared brokers
   */
  public record Move(
      List<Integer> candidates,
      List<Integer> wrong,
      List<Integer> shortLogs,
      List<Integer> onlyFrom,
      boolean needsAllInIsr) {
    public static Move to(Collection<Integer> candidates) {
      return new Move(List.copyOf(candidates), List.of(), List.of(), List.of(), false);
    }
  }

  /**
   * @param sources one of these must lead during the rebuild
   * @param assigned the replicas in the evidence, if it shows them
   */
  public record Copying(List<Integer> sources, List<Integer> assigned) {}

  /**
   * @param keys on which the replicas differ in the evidence
   * @param required whether a rebuild may lose values that are right, and so waits for these keys
   */
  public record Saving(long keys, boolean required) {}

  /** Its partitions, whichever field has them. */
  public List<TopicPartition> targets() {
    return Stream.of(
            partitions, moves.keySet(), rebuilds.keySet(), saves.keySet(), openOffsets.keySet())
        .flatMap(Collection::stream)
        .toList();
  }

  /** Whether it names neither a partition nor a topic. */
  public boolean namesNothing() {
    return targets().isEmpty() && topics.isEmpty();
  }

  /** The same step for some of its partitions and topics. */
  public Step only(Predicate<TopicPartition> partition, Predicate<String> topic) {
    return new Step(
        number,
        title,
        task,
        broker,
        topics.stream().filter(topic).toList(),
        lagsBeforePause,
        partitions.stream().filter(partition).toList(),
        only(moves, partition),
        only(rebuilds, partition),
        only(saves, partition),
        only(openOffsets, partition),
        exportOptions,
        text);
  }

  static <T> Map<TopicPartition, T> only(
      Map<TopicPartition, T> all, Predicate<TopicPartition> which) {
    Map<TopicPartition, T> some = new LinkedHashMap<>(all);
    some.keySet().removeIf(which.negate());
    return some;
  }
}
