package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a type of key in {@code __consumer_offsets} is about. Source: {@code CoordinatorRecordType}
 * of the group coordinator, Kafka 4.4.0, which no longer loads types 9 and 18.
 *
 * @param group null for a committed offset, which groups of several types have
 */
record GroupRecordType(GroupType group, Part part) {
  enum GroupType {
    /** A classic group without a protocol, which only holds offsets. */
    SIMPLE,
    CLASSIC,
    CONSUMER,
    SHARE,
    STREAMS;

    String inWords() {
      return (this == SIMPLE ? CLASSIC : this).name().toLowerCase(Locale.ROOT) + " group";
    }
  }

  enum Part {
    OFFSET("committed offset"),
    GROUP("metadata"),
    MEMBER("metadata"),
    TARGET_EPOCH("target assignment epoch"),
    MEMBER_TARGET("target assignment"),
    MEMBER_ASSIGNMENT("current assignment"),
    SUBSCRIPTION("subscription metadata"),
    REGULAR_EXPRESSION("resolved regular expression"),
    SHARE_PARTITIONS("list of initialized partitions"),
    TOPOLOGY("topology");

    final String words;

    Part(String words) {
      this.words = words;
    }
  }

  private static final Map<Integer, GroupRecordType> BY_NUMBER =
      Map.ofEntries(
          row(0, null, Part.OFFSET),
          row(1, null, Part.OFFSET),
          row(2, GroupType.CLASSIC, Part.GROUP),
          row(3, GroupType.CONSUMER, Part.GROUP),
          row(4, GroupType.CONSUMER, Part.SUBSCRIPTION),
          row(5, GroupType.CONSUMER, Part.MEMBER),
          row(6, GroupType.CONSUMER, Part.TARGET_EPOCH),
          row(7, GroupType.CONSUMER, Part.MEMBER_TARGET),
          row(8, GroupType.CONSUMER, Part.MEMBER_ASSIGNMENT),
          row(10, GroupType.SHARE, Part.MEMBER),
          row(11, GroupType.SHARE, Part.GROUP),
          row(12, GroupType.SHARE, Part.TARGET_EPOCH),
          row(13, GroupType.SHARE, Part.MEMBER_TARGET),
          row(14, GroupType.SHARE, Part.MEMBER_ASSIGNMENT),
          row(15, GroupType.SHARE, Part.SHARE_PARTITIONS),
          row(16, GroupType.CONSUMER, Part.REGULAR_EXPRESSION),
          row(17, GroupType.STREAMS, Part.GROUP),
          row(19, GroupType.STREAMS, Part.MEMBER),
          row(20, GroupType.STREAMS, Part.TARGET_EPOCH),
          row(21, GroupType.STREAMS, Part.MEMBER_TARGET),
          row(22, GroupType.STREAMS, Part.MEMBER_ASSIGNMENT),
          row(23, GroupType.STREAMS, Part.TOPOLOGY));

  private static Map.Entry<Integer, GroupRecordType> row(int number, GroupType group, Part part) {
    return Map.entry(number, new GroupRecordType(group, part));
  }

  static Optional<GroupRecordType> of(int number) {
    return Optional.ofNullable(BY_NUMBER.get(number));
  }
}
