package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.compare.served.KeysFromLogs;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * The answer is the same whether the keys that differ come from the sieve's suspects, from the
 * notes of the records, or from further passes over the logs. {@code -Dlogdiff.histories} runs more
 * histories.
 */
class NotesLawTest {
  private static final long AMPLE_BYTES = 1 << 20;

  /** No note fits. */
  private static final long LEAST_BYTES = 1;

  @Test
  void inRandomHistories() {
    long first = Long.getLong("logdiff.seed", 0);
    int histories = Integer.getInteger("logdiff.histories", Effort.of(120, 2000));
    int withKeys = 0;
    for (long seed = first; seed < first + histories; seed++) {
      withKeys += assertSameKeys(seed) > 0 ? 1 : 0;
    }
    assertTrue(withKeys > 0, "no history had keys that differ");
  }

  /** Whether such a batch is decoded in the first pass depends on the memory and the threads. */
  @Test
  void whereAllReplicasHaveABatchThatCannotBeDecoded() {
    RealLife life =
        new RealLife(History.history("a=1 | cut 2 | a=- | x=1 | clean 1 | back 2 | b=1"), 0);
    Map<String, byte[]> files = new TreeMap<>(life.files(Knowledge.NO_METADATA));
    for (String broker : List.of("kafka1", "kafka2", "kafka3")) {
      String last = logs(files, broker + "/foo-0").stream().max(String::compareTo).orElseThrow();
      files.put(last, withUndecodableEnd(files.get(last)));
    }
    assertEquals(1, assertSameKeys(life, files, 0));
  }

  /** Gives the last record a header that is not there, under a valid checksum. */
  private static byte[] withUndecodableEnd(byte[] log) {
    ByteBuffer bytes = ByteBuffer.wrap(log.clone()).put(log.length - 1, (byte) 2);
    int last = 0;
    for (int at = 0; at < log.length; at += RecordBatchHeader.read(log, at).sizeBytes()) {
      last = at;
    }
    int checked = last + RecordBatchHeader.CRC_POSITION + Integer.BYTES;
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.array(), checked, log.length - checked);
    return bytes.putInt(last + RecordBatchHeader.CRC_POSITION, (int) checksum.getValue()).array();
  }

  private static List<String> logs(Map<String, byte[]> files, String pathPart) {
    return files.keySet().stream()
        .filter(
            name -> name.contains(pathPart) && name.endsWith(".log") && files.get(name).length > 0)
        .toList();
  }

  /** Returns the number of keys that differ. */
  private static int assertSameKeys(long seed) {
    RealLife life = seed % 2 == 0 ? RealLife.of(seed) : RealLife.ordinary(seed / 2);
    Map<String, byte[]> files = new TreeMap<>(life.files(Knowledge.NO_METADATA));
    if (seed % 7 < 2) {
      damage(files, life.history().topic(), new SplittableRandom(seed));
    }
    return assertSameKeys(life, files, seed);
  }

  private static int assertSameKeys(RealLife life, Map<String, byte[]> files, long seed) {
    try (MemoryDirectory directory = new MemoryDirectory(files, life.aftermath().nowMs())) {
      Map<KeyHash, List<Long>> expected = new HashMap<>();
      ComparisonReport noted = compare(life, directory, AMPLE_BYTES, 200 << seed % 9, expected);
      ComparisonReport read =
          compare(life, directory, LEAST_BYTES, ParallelWalk.CHUNK_BYTES, expected);
      assertEquals(ReportText.of(read), ReportText.of(noted), "seed " + seed);
      DifferingKeys keys = noted.partitions().get(0).background().differingKeys();
      if (!keys.equals(DifferingKeys.NONE)) {
        assertEquals(
            expected,
            keys.listed().stream()
                .collect(
                    Collectors.toMap(
                        each -> KeyHash.of(each.key().bytes()), DifferingKeys.Key::valueOffsets)),
            "seed " + seed);
      }
      return keys.listed().size();
    }
  }

  private static void damage(Map<String, byte[]> files, String topic, SplittableRandom random) {
    List<String> logs = logs(files, topic);
    if (!logs.isEmpty()) {
      String name = logs.get(random.nextInt(logs.size()));
      byte[] bytes = files.get(name).clone();
      // The last byte of a base offset is under no checksum.
      bytes[random.nextInt(4) == 0 ? Long.BYTES - 1 : random.nextInt(bytes.length)]++;
      files.put(name, bytes);
    }
  }

  private static ComparisonReport compare(
      RealLife life,
      MemoryDirectory directory,
      long memoryBytes,
      long chunkBytes,
      Map<KeyHash, List<Long>> fromLogs) {
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(life.logDirs(directory.path()).stream().map(List::of).toList())
            .partitions(List.of(life.history().topic() + "-0"))
            .threads(2)
            .memoryBytes(memoryBytes)
            .listedFindings(1000)
            .build();
    return Comparison.result(
            EvidenceView.shared().newRun(),
            request,
            Progress.NONE,
            chunkBytes,
            (draft, examined, memory, witnesses) -> fromLogs.putAll(KeysFromLogs.of(examined)))
        .report();
  }
}
