package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Finding;

/** A loss that a rebuild can have copied is not blamed on an outage of the copy alone. */
class CopiedLossTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"k=1 | kill 2 | k=- a", "k=1 | p: begin k=2 | kill 2 | p: abort begin a commit"})
  void theSourceMayHaveBeenRebuiltSince(String loss) {
    RealLife life =
        new RealLife(
            History.history(
                "brokers 4 | "
                    + loss
                    + " | clean | back 2 | away 1 | wait 10000 | rebuild 1 from 2 | rebuild 2 from 3 | b"),
            0);
    Finding finding = life.compare(Knowledge.METADATA).partitions().get(0).findings().get(0);

    assertEquals("kafka1", finding.replica());
    assertTrue(finding.detail().outage().mayBeCopied());
    assertTrue(finding.timeline().get(0).statement().contains("may have copied the loss"));
  }

  @Test
  void theSourceMayBeACopyItself() {
    RealLife life =
        new RealLife(
            History.history(
                "replicas 4 | brokers 4 | k=1 | kill 2 | k=- a | clean | back 2"
                    + " | rebuild 3 from 2 | leader 3 | away 1 | wait 10000 | rebuild 1 from 3 | b"),
            0);

    assertTrue(
        life.compare(Knowledge.METADATA).partitions().get(0).findings().stream()
            .anyMatch(
                each -> "kafka1".equals(each.replica()) && each.detail().outage().mayBeCopied()));
  }

  @ParameterizedTest
  @ValueSource(longs = {30462, 47462})
  void theSourceMayHaveCompactedTheTransactionAway(long seed) {
    Tally tally = new Tally();
    tally.add(seed, RealLife.of(seed), Knowledge.METADATA);

    assertEquals(Map.of(), tally.failures);
  }
}
