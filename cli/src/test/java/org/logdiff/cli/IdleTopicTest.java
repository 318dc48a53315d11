package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a write rolls the active segment, so an idle topic keeps its deleted values. */
class IdleTopicTest {
  @ParameterizedTest
  @CsvSource({"100, write one record to demo-0", "86400000, provided that producers keep writing"})
  void usageDoesNotPromiseThatTheyGoByThemselves(long segmentMs, String words, @TempDir Path folder)
      throws IOException {
    long writtenMs = System.currentTimeMillis() - 60_000;
    byte[] key = {1};
    RemovedOffsetTest.write(
        folder.resolve("demo-0"),
        0,
        List.of(
            new SimpleRecord(writtenMs, key, new byte[500]),
            new SimpleRecord(writtenMs, key, null)));
    TestConsole test = TestConsole.pipe();

    Program.run(
        test.console,
        "usage",
        folder.toString(),
        "--deep",
        "--config",
        "cleanup.policy=compact",
        "--config",
        "segment.ms=" + segmentMs);

    OldCluster.assertSays(test.out() + test.err(), words);
  }
}
