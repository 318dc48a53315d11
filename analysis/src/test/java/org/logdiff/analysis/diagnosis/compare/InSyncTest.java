package org.logdiff.analysis.diagnosis.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ReplicaWriter;

/** What a replica received while it was in sync cannot be what it lost. */
class InSyncTest {
  private static final long MINUTE_MS = 60_000;

  /**
   * Replica 2 has k's value, committed at 3. Either it lost the tombstone, or an ABORT at 1 or 2,
   * which nobody has any more: the same to the keys.
   */
  private static final Aftermath LOST_TOMBSTONE =
      History.history(
              """
              replicas 3 | p1: protocol 1 | p1: begin | p1: k=v | p1: j=v | p1: i=v | p1: commit
              a=1 b=1 | p1: begin | p1: m=1 | p1: n=1 | p1: abort | j=w i=w a=2 b=2 | roll | pass
              wait 3600000 | away 2 | k=- | clean 1 3 | back 2
              """)
          .replay();

  @Test
  void anEndIsNotLostOnAReplicaThatWasInSync() {
    long writtenMs = LOST_TOMBSTONE.replica(2).batches().get(0).header().maxTimestampMs();
    String tombstone = "lacks a tombstone, and still has the deleted value (offset 0)";
    assertEquals("kafka2 " + tombstone, foundIfAwayFrom(writtenMs, writtenMs + 50 * MINUTE_MS));
    assertEquals(
        "kafka2 missed a tombstone or transaction marker; most likely kafka2 " + tombstone,
        foundIfAwayFrom(writtenMs, writtenMs));
  }

  /** The sentence of the one finding, if node 2 leaves the ISR then, for ten minutes. */
  private static String foundIfAwayFrom(long writtenMs, long leavesMs) {
    InternalLog metadata =
        new InternalLog()
            .metadata(
                0,
                writtenMs - MINUTE_MS,
                new TopicRecord().setName("foo").setTopicId(ReplicaWriter.TOPIC_ID),
                0)
            .metadata(1, writtenMs - MINUTE_MS, partition(), 0)
            .metadata(
                2,
                writtenMs - MINUTE_MS,
                new ConfigRecord()
                    .setResourceType(ConfigResource.Type.TOPIC.id())
                    .setResourceName("foo")
                    .setName("delete.retention.ms")
                    .setValue("1000"),
                0)
            .metadata(3, leavesMs, inSync(1, 3), 0)
            .metadata(4, leavesMs + 10 * MINUTE_MS, inSync(1, 2, 3), 0);
    List<String> found =
        ComparedHistory.report(
                LOST_TOMBSTONE, logDirs -> metadata.writeTo(logDirs.get(0), "__cluster_metadata-0"))
            .findings()
            .stream()
            .map(finding -> finding.summary())
            .toList();
    assertEquals(1, found.size(), found::toString);
    return found.get(0);
  }

  private static PartitionRecord partition() {
    return new PartitionRecord()
        .setTopicId(ReplicaWriter.TOPIC_ID)
        .setPartitionId(0)
        .setReplicas(List.of(1, 2, 3))
        .setIsr(List.of(1, 2, 3))
        .setLeader(1)
        .setLeaderEpoch(0);
  }

  private static PartitionChangeRecord inSync(Integer... nodes) {
    return new PartitionChangeRecord()
        .setTopicId(ReplicaWriter.TOPIC_ID)
        .setPartitionId(0)
        .setIsr(List.of(nodes));
  }
}
