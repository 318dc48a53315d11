package org.logdiff.cli.compare.html;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.Picture;

class AccusedTest {
  @Test
  void aDisputedValueMarksNoReplica() {
    Finding disputed =
        new FindingBuilder(
                FindingKind.DISPUTED_VALUE, "0".repeat(24), null, "the replicas disagree")
            .picture(new Picture(List.of("broker 1", "broker 2"), List.of()))
            .build();
    PartitionOutline outline = new PartitionOutline(new OffsetRange(0, 9), 1, true, List.of());
    Accused accused = new Accused(outline, List.of(disputed));
    assertEquals(List.of(), accused.of("broker 1"));
    assertEquals(List.of(), accused.of("broker 2"));
  }
}
