package org.logdiff.repair.writer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Records that are being written to one partition.
 *
 * @param job names the decisions that the records come from
 * @param checkedOffset below this offset, no producer had written any of the keys
 * @param attempts in the order in which they were sent; the list changes
 */
record Batch(
    String job,
    TopicPartition partition,
    String topicId,
    long checkedOffset,
    List<Attempt> attempts) {
  /**
   * One record that was sent, or was about to be.
   *
   * @param isCopy whether it repeats a producer's record
   * @param lowestOffset the high watermark before the record was sent
   * @param offset {@link Leaders#UNACKNOWLEDGED} until the record is known to be in the log
   */
  record Attempt(
      String key, long digest, long timestampMs, boolean isCopy, long lowestOffset, long offset) {
    boolean isInLog() {
      return offset >= 0;
    }

    Attempt at(long foundOffset) {
      return new Attempt(key, digest, timestampMs, isCopy, lowestOffset, foundOffset);
    }

    private String line() {
      return key
          + "\t"
          + digest
          + "\t"
          + timestampMs
          + "\t"
          + isCopy
          + "\t"
          + lowestOffset
          + "\t"
          + offset;
    }

    private static Attempt parse(String line) {
      String[] fields = line.split("\t", -1);
      return new Attempt(
          fields[0],
          Long.parseLong(fields[1]),
          Long.parseLong(fields[2]),
          Boolean.parseBoolean(fields[3]),
          Long.parseLong(fields[4]),
          Long.parseLong(fields[5]));
    }
  }

  /**
   * An unacknowledged record can wait above the high watermark, where no consumer sees it. Only a
   * later record that is in the log shows that the high watermark has passed it.
   */
  boolean isSettled() {
    return attempts.isEmpty() || attempts.get(attempts.size() - 1).isInLog();
  }

  Batch without(Set<String> keys) {
    List<Attempt> rest = attempts.stream().filter(each -> !keys.contains(each.key())).toList();
    return new Batch(job, partition, topicId, checkedOffset, rest);
  }

  /** The copy of a producer's record is left out, so that it counts as that producer's. */
  OffsetSet ownOffsets() {
    OffsetSet offsets = new OffsetSet();
    attempts.stream()
        .filter(each -> each.isInLog() && !each.isCopy())
        .forEach(each -> offsets.add(each.offset(), each.offset()));
    return offsets;
  }

  String text() {
    return "%s\t%s\t%s\t%s\t%s\n"
            .formatted(job, partition.topic(), partition.partition(), topicId, checkedOffset)
        + attempts.stream().map(each -> each.line() + "\n").collect(Collectors.joining());
  }

  static Batch parse(List<String> lines) {
    String[] fields = lines.get(0).split("\t", -1);
    return new Batch(
        fields[0],
        new TopicPartition(fields[1], Integer.parseInt(fields[2])),
        fields[3],
        Long.parseLong(fields[4]),
        lines.stream()
            .skip(1)
            .map(Attempt::parse)
            .collect(Collectors.toCollection(ArrayList::new)));
  }
}
