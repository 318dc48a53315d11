package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Corpus;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/**
 * Clusters of Kafka 4.4.0 that were copied while partitions with open transactions had no leader.
 */
class CopiesInOutageTest {
  @TempDir Path folder;

  private Path cluster(String name) throws IOException {
    return Corpus.unpack(Samples.directory().resolveSibling("random-transactions"), name, folder);
  }

  /** After the outage, the producer committed offsets 23-24. */
  @Test
  void anAbortThatIsNotReplicatedIsNoOutcome() throws IOException {
    JsonNode open =
        JsonRun.of("txns", cluster("unreplicated-abort"), "-t", "compacted")
            .at("/blocked/0/open/0");
    assertEquals("[23,24]", open.path("offsets").toString());
    assertTrue(open.path("outcome").isNull(), open.toString());
  }

  /** The COMMIT was skipped. After the outage, the producer's next ABORT hid offsets 6-7. */
  @Test
  void aCompletedTransactionWithoutItsMarkerIsNotConsistent() throws IOException {
    JsonNode compared =
        JsonRun.of("compare", cluster("empty-isr"), "-p", "tc-0").at("/partitions/0");
    assertEquals("undetermined", compared.path("verdict").asString());
    assertTrue(compared.path("notExamined").toString().contains("for offsets 6-7"));
  }
}
