package org.logdiff.analysis.evidence.replica.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Samples;
import org.logdiff.samples.generate.GenerateReplicas;

@Isolated("counts what the whole program reads")
class ChunkPlanTest {
  private static final long CHUNK_BYTES = 32 << 20;

  @TempDir Path directory;

  /** Nowhere in it a batch starts at which to cut; to look for one at each chunk took minutes. */
  @Test
  void aHoleOfAlmostATerabyteIsNotSearchedForCuts() throws IOException {
    Path log =
        Samples.named("lost-tombstone")
            .copyTo(directory)
            .broker("kafka1")
            .resolve("foo-0/00000000000000000000.log");
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.setLength(900L << 30);
    }
    try (Replica replica = open(log.getParent())) {
      long before = ReadOnlyFile.totalBytesRead();
      List<Chunk> chunks = new ChunkPlan(List.of(replica), CHUNK_BYTES).chunks();
      long read = ReadOnlyFile.totalBytesRead() - before;
      assertEquals(replica.sizeBytes(), chunks.stream().mapToLong(Chunk::sizeBytes).sum());
      assertTrue(read < 1 << 20, () -> read + " bytes read");
    }
  }

  @Test
  void theLastChunksAreSmallerSoThatThreadsFinishTogether() throws IOException {
    Path generated = directory.resolve("generated");
    GenerateReplicas.generate(
        GenerateReplicas.options(
            new String[] {generated.toString(), "--shape", "equal", "--records", "40000"}));
    try (Replica replica = open(generated.resolve("kafka1/foo-0"))) {
      long chunkBytes = replica.sizeBytes() / 8;
      List<Long> sizes =
          new ChunkPlan(List.of(replica), chunkBytes)
              .chunks().stream().map(Chunk::sizeBytes).toList();
      assertEquals(replica.sizeBytes(), sizes.stream().mapToLong(Long::longValue).sum());
      assertTrue(sizes.get(0) > chunkBytes * 3 / 4, sizes::toString);
      assertTrue(sizes.get(sizes.size() - 2) < chunkBytes / 4, sizes::toString);
    }
  }

  private static Replica open(Path partition) throws IOException {
    return ReplicaOpener.open(
            new ReplicaSource(
                "kafka1",
                LogDir.unknown(EvidenceView.shared(), partition.getParent()),
                partition,
                new TopicPartition("foo", 0)),
            new ArrayList<>(),
            new ArrayList<>())
        .orElseThrow();
  }
}
