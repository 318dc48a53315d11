package org.logdiff.analysis.diagnosis.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.batch.RecordBatchHeader;

/** Files that outlive their records in the ordinary course of things are no damage. */
class LeftoversTest {

  /** The key a is written again after broker 2's return, and only broker 1 compacts it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCleanerBeforeKafka28LeavesTheSnapshotsOfMergedSegments(boolean hasTopicIds) {
    String history = "k=1 c=1 | roll | a=1 | kill 2 | k=- | clean 1 3 | back 2 | a=2 | roll | b=1";
    PartitionReport report =
        ComparedHistory.report(
            History.history(history).replay(),
            logDirs -> {
              Path replica = logDirs.get(0).resolve("foo-0");
              Path log = replica.resolve("00000000000000000000.log");
              byte[] batches = Files.readAllBytes(log);
              Files.write(
                  log, Arrays.copyOf(batches, RecordBatchHeader.read(batches, 0).sizeBytes()));
              Files.write(replica.resolve("00000000000000000000.index"), new byte[0]);
              RecordBatchHeader kept = RecordBatchHeader.read(batches, 0);
              Files.write(
                  replica.resolve("00000000000000000000.timeindex"),
                  ByteBuffer.allocate(12)
                      .putLong(kept.maxTimestamp())
                      .putInt((int) kept.lastOffset())
                      .array());
              String snapshot = "00000000000000000002.snapshot";
              Files.write(
                  replica.resolve(snapshot),
                  Files.readAllBytes(logDirs.get(1).resolve("foo-0").resolve(snapshot)));
              for (Path logDir : hasTopicIds ? List.<Path>of() : logDirs) {
                Files.delete(logDir.resolve("foo-0/partition.metadata"));
              }
            });

    assertEquals(
        hasTopicIds ? List.of("lost-tombstone", "missing-segment") : List.of("lost-tombstone"),
        report.findings().stream().map(each -> each.kind().id()).toList());
  }
}
