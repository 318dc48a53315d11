package org.logdiff.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.LeaderChangeMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

class MetadataLogFetchTest {
  @TempDir Path folder;

  /** Answers as {@code KafkaRaftClient} does. Its epoch rises by two every four offsets. */
  private static final class Controller extends ModelBrokers {
    private static final EpochEnd LATEST = new EpochEnd(epochAt(9), 10);
    private final long start;
    private final boolean hasOldest;

    Controller(long start, boolean hasOldest) {
      this.start = start;
      this.hasOldest = hasOldest;
    }

    private static int epochAt(long offset) {
      return 1 + 2 * (int) (offset / 4);
    }

    private static ByteBuffer batch(long offset) {
      return MemoryRecords.withLeaderChangeMessage(
              offset, 1, epochAt(offset), ByteBuffer.allocate(256), new LeaderChangeMessage())
          .buffer()
          .slice();
    }

    private EpochEnd oldest() {
      return start == 0 ? LATEST : new EpochEnd(epochAt(start - 1), start);
    }

    @Override
    public MetadataRecords fetchMetadata(String wantedId, long offset, int epoch) {
      boolean isServed =
          offset > start ? epoch >= oldest().epoch() : oldest().equals(new EpochEnd(epoch, offset));
      return isServed
          ? new MetadataRecords(9, batch(offset), start, 14, Optional.empty())
          : new MetadataRecords(9, ByteBuffer.allocate(0), start, 14, Optional.of(LATEST));
    }

    @Override
    public SnapshotPart fetchSnapshot(EpochEnd id, long position) throws Refusal {
      if (!id.equals(LATEST) && !(hasOldest && id.equals(oldest()))) {
        throw new Refusal(Refusal.Kind.OTHER, "answered SNAPSHOT_NOT_FOUND");
      }
      return new SnapshotPart(batch(0), batch(0).remaining());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, true, 10-5.checkpoint 10.log",
    "1, 0, true, 1.log 10-5.checkpoint",
    "1, 4, true, 4-1.checkpoint 4.log 10-5.checkpoint",
    "1, 6, true, 6-3.checkpoint 6.log 10-5.checkpoint",
    "1, 6, false, 6.log 10-5.checkpoint",
    "1, 10, true, 10-5.checkpoint 10.log"
  })
  void aMissingBeginningGetsAllThatTheControllerHasKept(
      long followerStart, long metadataStart, boolean hasOldest, String files) throws IOException {
    ModelBrokers brokers = new ModelBrokers();
    for (int node = 1; node <= 3; node++) {
      ModelReplica replica = brokers.add(new TopicPartition("foo", 0), node, new ModelReplica());
      replica.write("a", "1");
      replica.write("b", "2");
      replica.logStartOffset = node == 2 ? followerStart : 0;
    }
    assertEquals(files, fetchedFiles(brokers, new Controller(metadataStart, hasOldest)));
  }

  @Test
  void aMissedTombstoneGetsTheOutagesBelowTheLatestSnapshot() throws IOException {
    ModelBrokers brokers = new ModelBrokers();
    for (int node = 1; node <= 3; node++) {
      ModelReplica replica = brokers.add(new TopicPartition("foo", 0), node, new ModelReplica());
      replica.write("b", "1");
      replica.write("a", "1");
      replica.write("a", null);
      replica.write("c", "1");
      replica.clean(node == 2 ? new long[] {2} : new long[] {1, 2});
    }
    assertEquals(
        "4-1.checkpoint 4.log 10-5.checkpoint", fetchedFiles(brokers, new Controller(4, true)));
  }

  /** The names of the metadata log's files after the last read, without their leading zeros. */
  private String fetchedFiles(ModelBrokers brokers, Controller controller) throws IOException {
    brokers.settings.put(
        "foo", new FetchManifest.Settings(Map.of("cleanup.policy", "compact"), Map.of()));
    ClusterFetch fetch =
        new ClusterFetch(
            EvidenceView.shared(),
            brokers,
            Optional.of(controller),
            new FetchPlan(
                PartitionSelection.ALL, any -> true, FetchPlan.Replicas.ALL, false, any -> {}),
            folder,
            ScratchSpace.of(folder, ScratchSpace.Rule.TEMPORARY),
            FetchProgress.NONE);
    fetch.run();
    Confirmation.run(
        EvidenceView.shared(),
        fetch,
        ComparisonRequest.builder().threads(1).memoryBytes(32 << 20).listedFindings(1000).build());

    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(each -> each.getParent().endsWith(MetadataLogFetch.DIRECTORY))
          .sorted()
          .map(each -> each.getFileName().toString().replaceAll("\\b0+", ""))
          .collect(Collectors.joining(" "));
    }
  }
}
