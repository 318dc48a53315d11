package org.logdiff.analysis.evidence.witness;

import static org.logdiff.analysis.evidence.witness.GroupRecords.fields;
import static org.logdiff.analysis.evidence.witness.GroupRecords.number;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.logdiff.analysis.report.GroupJoin;
import org.logdiff.format.BigEndian;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageValue;
import org.logdiff.format.message.RecordReading;

/**
 * Reads from {@code __consumer_offsets} when the members of each group have changed. A classic
 * group has one record for each generation, with all members. A consumer or streams group of the
 * new protocol has a record for each member, followed by one with the group's epoch. Source: {@code
 * GroupMetadataManager}, Kafka 4.4.0.
 */
public final class GroupMembers {
  private static final int CLASSIC_GROUP = 2;
  private static final Set<Integer> GROUP_EPOCH = Set.of(3, 17);
  private static final Set<Integer> MEMBER = Set.of(5, 19);

  /** The first generation of a classic group is 1, and the first epoch of another is 1 or 2. */
  private static final int FIRST_GENERATION = 1;

  private static final int FIRST_EPOCH = 2;

  private final Map<String, Group> groups = new HashMap<>();

  private static final class Group {
    final String name;
    final List<GroupJoin> joins = new ArrayList<>();
    final Set<String> memberIds = new HashSet<>();

    /** Of the last record with a generation or an epoch; null before the first. */
    Long epoch;

    Long epochMs;
    long epochOffset = -1;

    Group(String name) {
      this.name = name;
    }

    void join(String memberId, MessageValue.Struct member, long atMs) {
      if (memberIds.add(memberId)) {
        joins.add(
            new GroupJoin(
                name,
                GroupJoin.Kind.JOIN,
                null,
                atMs,
                text(member, "clientId"),
                text(member, "clientHost").replaceFirst("^/", "")));
      }
    }

    /** A rebalance that does not complete also skips a generation, but leaves no gap in the log. */
    void advance(long next, int first, RecordCursor record, long lastGapOffset) {
      long atMs = record.timestamp();
      if (next > (epoch == null ? first : epoch + 1) && lastGapOffset > epochOffset) {
        joins.add(new GroupJoin(name, GroupJoin.Kind.REMOVED, epochMs, atMs, null, null));
      }
      boolean hasJoin =
          joins.reversed().stream()
              .takeWhile(each -> each.atMs() == atMs)
              .anyMatch(each -> each.kind() == GroupJoin.Kind.JOIN);
      if (!memberIds.isEmpty() && !hasJoin && !Objects.equals(epoch, next)) {
        joins.add(new GroupJoin(name, GroupJoin.Kind.REBALANCE, null, atMs, null, null));
      }
      epoch = next;
      epochMs = atMs;
      epochOffset = record.offset();
    }
  }

  /** In the order of the log. The list grows while the log is read. */
  public List<GroupJoin> of(String group) {
    return Collections.unmodifiableList(groups.computeIfAbsent(group, Group::new).joins);
  }

  /**
   * Takes any record of the topic.
   *
   * @param lastGapOffset the highest offset before the record that the log lacks; -1 if none
   * @return false if the record is about members, and cannot be decoded
   */
  boolean read(RecordCursor record, long lastGapOffset) {
    int type =
        record.keyLength() < Short.BYTES ? -1 : BigEndian.getShort(record.array(), record.keyAt());
    if (type != CLASSIC_GROUP && !GROUP_EPOCH.contains(type) && !MEMBER.contains(type)) {
      return true;
    }
    RecordReading reading =
        InternalTopic.CONSUMER_OFFSETS.read(record.key(), record.record().value());
    MessageValue.Struct key = fields(reading.key());
    MessageValue.Struct value = fields(reading.value());
    if (key == null || (value == null && record.hasValue())) {
      return false;
    }
    Group group =
        groups.computeIfAbsent(text(key, type == CLASSIC_GROUP ? "group" : "groupId"), Group::new);
    if (MEMBER.contains(type)) {
      if (value == null) {
        group.memberIds.remove(text(key, "memberId"));
      } else {
        group.join(text(key, "memberId"), value, record.timestamp());
      }
    } else if (value == null) {
      group.epoch = null; // the group was deleted, or has changed its protocol
    } else if (type == CLASSIC_GROUP) {
      Set<String> memberIds = new HashSet<>();
      for (MessageValue each :
          ((MessageValue.Items) value.field("members").orElseThrow()).values()) {
        MessageValue.Struct member = (MessageValue.Struct) each;
        memberIds.add(text(member, "memberId"));
        group.join(text(member, "memberId"), member, record.timestamp());
      }
      group.memberIds.retainAll(memberIds);
      group.advance(number(value, "generation"), FIRST_GENERATION, record, lastGapOffset);
    } else {
      group.advance(number(value, "epoch"), FIRST_EPOCH, record, lastGapOffset);
    }
    return true;
  }

  private static String text(MessageValue.Struct fields, String name) {
    return ((MessageValue.Text) fields.field(name).orElseThrow()).value();
  }
}
