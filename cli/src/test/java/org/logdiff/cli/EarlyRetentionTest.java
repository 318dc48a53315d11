package org.logdiff.cli;

import static org.logdiff.cli.WholeOutageTest.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.WholeOutageTest.Printed;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Broker 2 has deleted offsets 0 to 5, which were written on 2026-11-30, and no setting is known.
 */
class EarlyRetentionTest {
  private static final long CENTURY_MS = 3_153_600_000_000L;

  @TempDir Path folder;
  private Sample sample;

  @BeforeEach
  void deleteFirstSegment() throws IOException {
    sample = Samples.named("not-compacted").copyTo(folder.resolve("cluster"));
    for (Path logDir : sample.brokers()) {
      Files.move(
          logDir.resolve("__cluster_metadata-0"),
          folder.resolve("metadata-" + logDir.getFileName()));
    }
    Path log = sample.broker("kafka2").resolve("foo-0");
    for (String suffix : List.of(".log", ".index", ".timeindex")) {
      Files.delete(log.resolve("00000000000000000000" + suffix));
    }
    Files.writeString(log.resolve("leader-epoch-checkpoint"), "0\n1\n0 6\n");
  }

  @Test
  void theBrokersLogShowsThatTheRecordsWereTooYoung() throws IOException {
    compare("2026-12-05", 2, CENTURY_MS)
        .assertIs(3, "lacks offsets 0-5", "younger than retention.ms=" + CENTURY_MS);
  }

  @Test
  void recordsThatHadExpiredAreNoFault() throws IOException {
    compare("2026-12-05", 2, 86_400_000).assertIs(0, "offsets 6 to 39 compared on all");
  }

  @Test
  void aLineOfAnotherBrokerOrOfAnEarlierTopicProvesNothing() throws IOException {
    compare("2026-12-05", 3, CENTURY_MS).assertIs(0);
    compare("2026-11-01", 2, CENTURY_MS).assertIs(0);
  }

  private Printed compare(String day, int nodeId, long retentionMs) throws IOException {
    Path text =
        Files.write(
            folder.resolve("server.log"),
            List.of(
                "[%s 10:00:00,000] INFO [Partition bar-0 broker=%d] Log loaded for partition bar-0 with initial high watermark 0"
                    .formatted(day, nodeId),
                "[%s 10:00:05,000] INFO [UnifiedLog partition=foo-0, dir=/data] Deleting segment LogSegment(baseOffset=0, size=278, lastModifiedTime=1796075281200, largestRecordTimestamp=0) due to log retention time %dms breach based on the largest record timestamp in the segment"
                    .formatted(day, retentionMs)));
    List<Path> brokers = sample.brokers();
    return run(
        brokers.get(0), brokers.get(1), brokers.get(2), "-p", "foo-0", "--broker-logs", text);
  }
}
