package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.compare.impact.GroupRecordType.GroupType;
import org.logdiff.analysis.diagnosis.compare.impact.GroupRecordType.Part;
import org.logdiff.format.message.MessageValue;

/**
 * One group while a coordinator loads its records, as far as that decides whether loading fails.
 * Any exception there fails the whole partition ({@code CoordinatorLoaderImpl}). Source: the
 * methods {@code replay} of {@code GroupMetadataManager}, and {@code
 * ConsumerGroup.addPartitionEpochs}, Kafka 4.2.1; {@code LoadedGroupOracleTest} holds it against
 * 4.4.0.
 */
final class LoadedGroup {
  /** Why a record cannot be loaded, with words of the exception that the broker logs. */
  enum Refusal {
    OTHER_TYPE("is not a"),
    STILL_IN_USE("Received a tombstone record to delete"),
    /** The tombstone of a streams member that never had a current assignment. */
    NO_MEMBER_EPOCH("NullPointerException"),
    PARTITION_OWNED("Cannot set the epoch of");

    final String logged;

    Refusal(String logged) {
      this.logged = logged;
    }
  }

  /**
   * @param hasLeft whether the tombstone of its current assignment was loaded
   */
  private record Member(boolean hasLeft, long epoch, List<String> partitions) {
    static final Member NEW = new Member(false, 0, List.of());
    static final Member ASSIGNED = new Member(false, 1, List.of());
    static final Member LEFT = new Member(true, -1, List.of());
  }

  private final Map<String, Member> members = new HashMap<>();
  private final Set<String> withTarget = new HashSet<>();
  private final Map<String, Long> epochByPartition = new HashMap<>();
  private GroupType type;
  private boolean isTargetEpochDeleted;

  /** Null if there is no such group. */
  GroupType type() {
    return type;
  }

  /** Their ids; not those of a classic group, which are in one record. */
  Set<String> members() {
    return members.keySet();
  }

  /**
   * @param value empty for a tombstone, and where a slim copy has only its hash
   */
  Optional<Refusal> load(
      CoordinatorKey key, boolean isTombstone, Optional<MessageValue.Struct> value) {
    GroupRecordType record = key.groupRecord();
    if (record.part() == Part.OFFSET) {
      if (type == null && !isTombstone) {
        become(GroupType.SIMPLE);
      }
      return Optional.empty();
    }
    if (record.group() == GroupType.CLASSIC) {
      boolean isSimple = value.filter(LoadedGroup::isSimple).isPresent();
      become(isTombstone ? null : isSimple ? GroupType.SIMPLE : GroupType.CLASSIC);
      return Optional.empty();
    }
    if (type == null && isTombstone) {
      return Optional.empty();
    }
    if (type == null || (type == GroupType.SIMPLE && record.group() != GroupType.SHARE)) {
      become(record.group());
    }
    if (type != record.group()) {
      return Optional.of(Refusal.OTHER_TYPE);
    }
    String member = key.member() == null ? null : key.member().value();
    if (isTombstone
        && type == GroupType.STREAMS
        && record.part() == Part.MEMBER
        && Member.NEW.equals(members.get(member))) {
      return Optional.of(Refusal.NO_MEMBER_EPOCH);
    }
    if (isTombstone) {
      return delete(record.part(), member) ? Optional.empty() : Optional.of(Refusal.STILL_IN_USE);
    }
    return put(record.part(), member, value)
        ? Optional.empty()
        : Optional.of(Refusal.PARTITION_OWNED);
  }

  private void become(GroupType other) {
    type = other;
    members.clear();
    withTarget.clear();
    epochByPartition.clear();
    isTargetEpochDeleted = false;
  }

  private boolean put(Part part, String id, Optional<MessageValue.Struct> value) {
    switch (part) {
      case MEMBER -> {
        return update(id, members.getOrDefault(id, Member.NEW));
      }
      case MEMBER_ASSIGNMENT -> {
        return update(
            id,
            value
                .filter(fields -> type == GroupType.CONSUMER)
                .map(LoadedGroup::assigned)
                .orElse(Member.ASSIGNED));
      }
      case MEMBER_TARGET -> withTarget.add(id);
      case TARGET_EPOCH -> isTargetEpochDeleted = false;
      default -> {}
    }
    return true;
  }

  /** Whether nothing is left that has to be deleted before. */
  private boolean delete(Part part, String id) {
    switch (part) {
      case MEMBER_ASSIGNMENT -> {
        return !members.containsKey(id) || update(id, Member.LEFT);
      }
      case MEMBER -> {
        Member member = members.remove(id);
        return member == null || (member.hasLeft && !withTarget.contains(id));
      }
      case TARGET_EPOCH -> {
        isTargetEpochDeleted = true;
        return withTarget.isEmpty();
      }
      case GROUP -> {
        boolean isEmpty =
            members.isEmpty()
                && isTargetEpochDeleted
                && (withTarget.isEmpty() || type == GroupType.STREAMS);
        become(null);
        return isEmpty;
      }
      case MEMBER_TARGET -> withTarget.remove(id);
      default -> {}
    }
    return true;
  }

  /** Whether its partitions are free, or owned at a lower epoch. */
  private boolean update(String id, Member member) {
    Member before = members.put(id, member);
    if (before != null) {
      before.partitions.forEach(partition -> epochByPartition.remove(partition, before.epoch));
    }
    for (String partition : member.partitions) {
      Long owned = epochByPartition.put(partition, member.epoch);
      if (owned != null && owned >= member.epoch) {
        return false;
      }
    }
    return true;
  }

  private static Member assigned(MessageValue.Struct value) {
    return new Member(
        false,
        CoordinatorKey.number(value, "memberEpoch"),
        List.of("assignedPartitions", "partitionsPendingRevocation").stream()
            .flatMap(field -> items(value, field).stream())
            .map(MessageValue.Struct.class::cast)
            .flatMap(topic ->
                items(topic, "partitions").stream()
                    .map(number ->
                        CoordinatorKey.text(topic.field("topicId").orElseThrow())
                            + ":"
                            + ((MessageValue.Whole) number).value()))
            .toList());
  }

  private static boolean isSimple(MessageValue.Struct classic) {
    return CoordinatorKey.text(classic.field("protocolType").orElseThrow()).isEmpty()
        && items(classic, "members").isEmpty();
  }

  private static List<MessageValue> items(MessageValue.Struct fields, String name) {
    return ((MessageValue.Items) fields.field(name).orElseThrow()).values();
  }
}
