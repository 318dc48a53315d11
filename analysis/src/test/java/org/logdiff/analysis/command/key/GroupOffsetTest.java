package org.logdiff.analysis.command.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.OffsetCommitRecord;

class GroupOffsetTest {
  private static final long HOUR_MS = 3_600_000;

  /** The commit is of hour 10, and its tombstone of hour 20. */
  @ParameterizedTest
  @CsvSource({
    ", 1, false, 30, THIS_TOPIC",
    "2, 3, false, 30, THIS_TOPIC",
    ", 15, true, 30, THIS_TOPIC",
    "20, 21, false, 30, DELETED_TOPIC",
    "25, 26, false, 30, DELETED_TOPIC",
    ", 25, true, 30, UNKNOWN",
    ", 25, false, 30, UNKNOWN",
    ", 1, false, 15, UNKNOWN"
  })
  void onlyTheMetadataOfItsTimeTiesACommitToThePresentTopic(
      Integer deleted,
      int created,
      boolean isSnapshot,
      int metadataEnd,
      GroupOffset.Origin origin) {
    List<TopicHistory> topics =
        new ArrayList<>(List.of(topic(at(created, isSnapshot), Optional.empty())));
    if (deleted != null) {
      topics.add(topic(at(0, false), Optional.of(at(deleted, false))));
    }
    GroupOffset offset =
        new GroupOffset(
            new TopicPartition("logs", 0), new CommitTrail(), topics, metadataEnd * HOUR_MS, 0);

    assertEquals(
        origin,
        offset.originOf(
            new OffsetCommitRecord("shipper", "logs", 0, 50, 0, 10 * HOUR_MS), 20 * HOUR_MS));
  }

  private static RecordPoint at(int hour, boolean isSnapshot) {
    return new RecordPoint(hour, hour * HOUR_MS, isSnapshot, null);
  }

  private static TopicHistory topic(RecordPoint created, Optional<RecordPoint> removed) {
    return new TopicHistory("logs", null, created, removed, Map.of(), List.of());
  }
}
