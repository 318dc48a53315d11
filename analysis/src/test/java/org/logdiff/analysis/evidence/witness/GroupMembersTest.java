package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.report.GroupJoin;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;

/** The records are written by Kafka's own classes, in the order of {@code GroupMetadataManager}. */
class GroupMembersTest {
  @TempDir Path folder;

  private final InternalLog log = new InternalLog();
  private long next;

  private void add(long atMs, ApiMessage key, ApiMessage value) {
    log.record(
        next++,
        atMs,
        MessageUtil.toCoordinatorTypePrefixedBytes(key),
        value == null
            ? null
            : MessageUtil.toVersionPrefixedBytes(value.highestSupportedVersion(), value));
  }

  private void generation(long atMs, int generation, String... members) {
    add(
        atMs,
        new GroupMetadataKey().setGroup("app"),
        new GroupMetadataValue()
            .setProtocolType("other")
            .setGeneration(generation)
            .setMembers(
                Stream.of(members)
                    .map(id ->
                        new GroupMetadataValue.MemberMetadata()
                            .setMemberId(id + "-uuid")
                            .setClientId(id)
                            .setClientHost("/10.0.0.7"))
                    .toList()));
  }

  private void member(long atMs, String id, boolean stays) {
    add(
        atMs,
        new ConsumerGroupMemberMetadataKey().setGroupId("app").setMemberId(id + "-uuid"),
        stays
            ? new ConsumerGroupMemberMetadataValue().setClientId(id).setClientHost("/10.0.0.7")
            : null);
  }

  private void epoch(long atMs, int epoch) {
    add(
        atMs,
        new ConsumerGroupMetadataKey().setGroupId("app"),
        new ConsumerGroupMetadataValue().setEpoch(epoch));
  }

  private List<GroupJoin> read() {
    log.writeTo(folder, "__consumer_offsets-0");
    GroupMembers members = new GroupMembers();
    List<NotExamined> notes = new ArrayList<>();
    new GroupLogs(new EvidenceView(), Map.of(folder, "kafka1"), notes)
        .readByGroup(_ -> (_, _) -> null, members);
    assertEquals(List.of(), notes);
    return members.of("app");
  }

  private static GroupJoin join(long atMs, String client) {
    return new GroupJoin("app", GroupJoin.Kind.JOIN, null, atMs, client, "10.0.0.7");
  }

  private static GroupJoin rebalance(long atMs) {
    return new GroupJoin("app", GroupJoin.Kind.REBALANCE, null, atMs, null, null);
  }

  private static GroupJoin removed(Long sinceMs, long atMs) {
    return new GroupJoin("app", GroupJoin.Kind.REMOVED, sinceMs, atMs, null, null);
  }

  @Test
  void aClassicGroup() {
    generation(10, 0);
    generation(20, 1, "a");
    generation(30, 2, "a", "b");
    generation(40, 4, "b"); // the rebalance of generation 3 did not complete
    generation(50, 5);
    generation(60, 6, "c");
    assertEquals(List.of(join(20, "a"), join(30, "b"), rebalance(40), join(60, "c")), read());
  }

  @Test
  void aGroupOfTheNewProtocol() {
    member(10, "a", true);
    epoch(10, 2);
    member(20, "b", true);
    epoch(20, 3);
    member(30, "a", false);
    epoch(30, 4);
    member(40, "b", false);
    epoch(40, 5);
    assertEquals(List.of(join(10, "a"), join(20, "b"), rebalance(30)), read());
  }

  @Test
  void compactionHasRemovedEarlierGenerations() {
    next = 7;
    generation(20, 5, "a");
    next += 3;
    generation(30, 6);
    next += 3;
    generation(40, 9);
    assertEquals(List.of(join(20, "a"), removed(null, 20), removed(30L, 40)), read());
  }

  @Test
  void compactionHasRemovedAMemberThatLeft() {
    member(10, "a", true);
    next += 4;
    epoch(30, 4);
    assertEquals(List.of(join(10, "a"), removed(null, 30), rebalance(30)), read());
  }
}
