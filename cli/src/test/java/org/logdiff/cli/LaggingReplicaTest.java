package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Corpus;
import org.logdiff.samples.Samples;

/**
 * The ABORT for offsets 22-23 was skipped, and the producer's next ABORT has hidden them. Broker 3
 * was killed before that marker. Broker 2 and controller 100 have no replica of the partition.
 */
class LaggingReplicaTest {
  @ParameterizedTest
  @ValueSource(strings = {"1 3", "1 2 3 100"})
  void checkJudgesTheTransactionOnTheLongerLog(String nodes, @TempDir Path folder)
      throws IOException {
    Path sample =
        Corpus.unpack(
            Samples.directory().resolveSibling("random-transactions"), "lagging-replica", folder);
    List<Object> arguments = new ArrayList<>(List.of("check", "-p", "delete.rf2.min1-11"));
    for (String node : nodes.split(" ", -1)) {
      arguments.add(sample.resolve("kafka" + node));
    }
    assertEquals(
        List.of("harmless-marker-loss"),
        JsonRun.of(arguments.toArray())
            .path("partitions")
            .valueStream()
            .flatMap(each -> each.path("findings").valueStream())
            .map(each -> each.path("id").asString())
            .toList());
  }
}
