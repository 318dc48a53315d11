package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.generate.GenerateReplicas;

/** The heap that a loss needs does not grow with its keys, nor with their transactions. */
class SmallHeapIT {
  @TempDir Path cluster;
  @TempDir Path results;

  @Test
  void aChangelogOfTheOlderProtocolHasTheSameAnswerInAnyHeap() throws Exception {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            Stream.concat(
                    Stream.of(cluster.toString()),
                    Stream.of(
                        "--shape outage --records 400000 --partitions 1 --records-per-batch 1 --value-bytes 8 --old-protocol"
                            .split(" ")))
                .toArray(String[]::new)));
    String small = answerIn("48m");
    assertTrue(small.contains("Broker 2 is wrong"), small);
    assertFalse(small.contains("at least"), small);
    assertEquals(answerIn("1g"), small);
  }

  private String answerIn(String heap) throws IOException, InterruptedException {
    Path answer = results.resolve(heap);
    ProcessBuilder command =
        new ProcessBuilder(
                "bin/logdiff", cluster.toString(), "-t", "store-changelog", "--threads", "2")
            .redirectErrorStream(true)
            .redirectOutput(answer.toFile());
    command.environment().put("LOGDIFF_OPTS", "-Xmx" + heap);
    assertEquals(1, command.start().waitFor(), Files.readString(answer));
    return Files.readString(answer);
  }
}
