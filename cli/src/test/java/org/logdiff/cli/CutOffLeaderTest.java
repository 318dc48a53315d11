package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Corpus;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/**
 * A frozen leader of Kafka 4.4.0 went on taking records while the coordinator skipped its markers.
 */
class CutOffLeaderTest {
  private List<Path> brokers;

  @BeforeEach
  void unpack(@TempDir Path folder) throws IOException {
    Path sample =
        Corpus.unpack(
            Samples.directory().resolveSibling("random-transactions"), "cut-off-leader", folder);
    brokers = List.of(sample.resolve("kafka2"), sample.resolve("kafka3"));
  }

  private JsonNode answer(String command, String partition) throws IOException {
    return JsonRun.of(command, brokers.get(0), brokers.get(1), "-p", partition);
  }

  private void withhold(String paths) throws IOException {
    for (Path broker : brokers) {
      Omissions.remove(broker, paths);
    }
  }

  private static void assertHas(JsonNode answer, String field, String pattern) {
    List<String> texts = answer.findValuesAsString(field);
    assertTrue(texts.stream().anyMatch(each -> each.matches(pattern)), texts.toString());
  }

  /** Offsets 41-43 were committed, and 44 was aborted. The COMMIT at 48 has ended both. */
  @Test
  void aHarmlessSkipDoesNotHideTheNextOneWhoseRecordIsCompactedAway() throws IOException {
    JsonNode compared = answer("compare", "compacted-3");
    assertEquals("undetermined", compared.at("/partitions/0/verdict").asString());
    assertHas(compared, "what", ".* marker of producer 7 for offsets? 44.*");
  }

  @Test
  void checkBlamesNoReplicaForAHarmlessSkip() throws IOException {
    JsonNode checked = JsonRun.of("check", brokers.get(0), "-p", "compacted-3");
    assertFalse(checked.findValuesAsString("id").contains("lost-end-marker"));
    assertHas(checked, "why", ".*offset 41 has the right outcome, but not its own marker.*");
  }

  @Test
  void withoutTheMetadataLogCheckNamesBothCauses() {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        1, Program.run(test.console, "check", brokers.get(1).toString(), "-p", "compacted-3"));
    assertTrue(
        test.out().contains("or all replicas lost it while the partition had no leader"),
        test.out());
  }

  /** Producer 1001 aborted offsets 27-66, and later offset 74. Neither got a marker. */
  @Test
  void aProvenLossDoesNotHideTheProducersLaterOne() throws IOException {
    withhold("__cluster_metadata-0");
    JsonNode compared = answer("compare", "plain-0");
    assertHas(compared, "summary", ".*ABORT marker for offsets 27-66, producer 1001");
    assertHas(compared, "what", ".* marker of producer 1001 for offset 74");
  }

  /** Producer 1001 aborted offsets 17-56, and DeleteRecords has cut the checkpoint at offset 41. */
  @Test
  void batchesBelowTheLeaderEpochCheckpointCount() throws IOException {
    withhold("__.*|log-start-offset-checkpoint");
    JsonNode compared = answer("compare", "trimmed-0");
    assertTrue(
        compared
            .toString()
            .matches(".*(offsets 17-56, producer 1001|producer 1001 for offsets 17-56).*"));
  }
}
