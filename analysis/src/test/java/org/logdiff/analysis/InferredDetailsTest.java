package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Effort;

/** Histories in which another offset, outage, producer or replica fits the files too. */
class InferredDetailsTest {
  /**
   * In the first two, a diverged tail has a batch where the marker was. In the third, a replica
   * copied the loss before an outage that still lasts. The others have holes in their text logs.
   */
  @ParameterizedTest
  @ValueSource(longs = {10308, 46011, 66112, 1022, 2411, -294})
  @Tag(Effort.SLOW)
  void noOffsetAndNoOutageIsFalse(long seed) {
    for (Knowledge knowledge : Knowledge.values()) {
      if (knowledge != Knowledge.ONE_FORGOTTEN) {
        Tally tally = new Tally();
        tally.add(seed, RealLife.of(seed), knowledge);
        assertEquals(Map.of(), tally.failures, knowledge.toString());
      }
    }
  }

  @Test
  void theProducerOfATransactionWithoutATraceIsOnlyTheMostLikely() {
    Finding abort =
        findingOf(
            partitionOf(RealLife.of(23984), Knowledge.METADATA), FindingKind.LOST_ABORT_MARKER);

    assertTrue(abort.detail().assumes(Assumption.PRODUCER_HAS_LATER_MARKER));
    assertTrue(abort.summary().contains("most likely of producer"), abort.summary());
  }

  /** A power failure has cost brokers 1 and 3 an ABORT marker, and broker 2 has the right value. */
  @Test
  void aVerdictThatAnUnrecordedEventWouldOverturnIsOnlyTheMostLikely() {
    RealLife life = new RealLife(MixedFaults.draw(16503).history(), 16503);
    PartitionReport partition = partitionOf(life, Knowledge.NO_METADATA);
    Assessment assessment = Planned.assessmentOf(partition);

    assertEquals(List.of("kafka1", "kafka3"), assessment.correctNames());
    String summary = FindingCertainty.summaryOf(findingOf(partition, FindingKind.LOST_TOMBSTONE));
    assertTrue(summary.startsWith("most likely, "), summary);
    assertEquals(List.of("kafka1", "kafka3"), assessment.onlyMostLikely());
  }

  @Test
  void theMetadataLogLeavesNoSuchDoubt() {
    Assessment assessment =
        Planned.assessmentOf(partitionOf(RealLife.of(39169), Knowledge.METADATA));

    assertEquals(List.of("kafka2", "kafka3"), assessment.correctNames());
    assertEquals(List.of(), assessment.onlyMostLikely());
  }

  private static PartitionReport partitionOf(RealLife life, Knowledge knowledge) {
    return life.compare(knowledge).partitions().getFirst();
  }

  private static Finding findingOf(PartitionReport partition, FindingKind kind) {
    return partition.findings().stream()
        .filter(each -> each.kind() == kind)
        .findFirst()
        .orElseThrow();
  }
}
