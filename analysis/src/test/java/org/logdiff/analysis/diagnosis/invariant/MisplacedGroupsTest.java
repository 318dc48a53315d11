package org.logdiff.analysis.diagnosis.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.evidence.witness.WrittenMetadata;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** The offsets topic had one partition, and has two. */
class MisplacedGroupsTest {

  private static final String TOPIC = "__consumer_offsets";

  @TempDir Path logDir;

  private final Random random = new Random(Long.getLong("logdiff.seed", 1));

  private String groupOf(int partition) {
    return Stream.generate(() -> "group" + random.nextInt(1000))
        .filter(name -> Utils.abs(name.hashCode()) % 2 == partition)
        .findFirst()
        .orElseThrow();
  }

  private static void commit(InternalLog log, long at, String group, long offset, long atMs) {
    log.record(
        at,
        atMs,
        MessageUtil.toCoordinatorTypePrefixedBytes(
            new OffsetCommitKey().setGroup(group).setTopic("foo").setPartition(0)),
        MessageUtil.toVersionPrefixedBytes(
            (short) 3,
            new OffsetCommitValue().setOffset(offset).setMetadata("").setCommitTimestamp(atMs)));
  }

  private List<String> summaries() {
    return findings().stream().map(Finding::summary).toList();
  }

  private List<Finding> findings() {
    return MisplacedGroups.in(
            EvidenceView.shared(),
            Map.of(logDir, "kafka1"),
            ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), Set.of(TOPIC)),
            GivenConfig.NONE)
        .values()
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  @Test
  void aGroupThatNowHashesElsewhereIsNamedUntilItCommitsAgain() {
    String moved = groupOf(1);
    InternalLog old = new InternalLog();
    commit(old, 0, groupOf(0), 4, 2000);
    commit(old, 1, moved, 4, 2000);
    commit(old, 2, moved, 5, 3000);
    old.writeTo(logDir, TOPIC + "-0");
    assertEquals(List.of(), summaries());

    new WrittenMetadata(TOPIC, 1000).partition(0, 1).at(4000).partition(1, 1).writeTo(logDir);
    String rest =
        " has committed offset 5 of foo-0 in __consumer_offsets-0, but its coordinator now reads __consumer_offsets-1";
    assertEquals(List.of("group " + moved + rest), summaries());
    assertEquals(
        Map.of(moved, Map.of(new TopicPartition("foo", 0), 5L)),
        MisplacedGroups.offsetsIn(List.of(findings().get(0).withSummary("in other words"))));

    InternalLog added = new InternalLog();
    commit(added, 0, moved, 9, 5000);
    added.writeTo(logDir, TOPIC + "-1");
    assertEquals(List.of(), summaries());
  }

  @Test
  void aStartIsOpenIfItIsTheFirstSinceTheRaiseAndTheCommitsAreElsewhere() {
    new WrittenMetadata(TOPIC, 1000)
        .registers(1)
        .partition(0, 2)
        .at(4000)
        .partition(1, 1)
        .at(5000)
        .registers(3)
        .writeTo(logDir);
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), Set.of(TOPIC));

    assertTrue(
        MisplacedGroups.unreadBeforeStart(metadata, 1, Set.of()).orElseThrow().leavesVerdictOpen());
    assertTrue(MisplacedGroups.unreadBeforeStart(metadata, 3, Set.of()).isEmpty());
    assertTrue(
        MisplacedGroups.unreadBeforeStart(metadata, 1, Set.of(new TopicPartition(TOPIC, 0)))
            .isEmpty());
  }
}
