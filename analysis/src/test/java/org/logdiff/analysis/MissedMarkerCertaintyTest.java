package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** The type of a marker that one replica has missed, where transactions share a producer epoch. */
class MissedMarkerCertaintyTest {
  private static final String LOST_ABORT =
      "p1: begin k=2 | kill 2 | e=1 | clean | p1: abort | p1: begin a=1 commit | f=1 | clean | back 2";

  @Test
  void theOrderOfTheBatchesProvesTheType() {
    assertEquals(FindingCertainty.PROVEN, typeAfter("p1: begin b=1 commit"));
  }

  /** The data can be that of the committed transaction, of which compaction has left nothing. */
  @Test
  void timestampsAndKeysTogetherProveNothing() {
    assertEquals(
        FindingCertainty.PROBABLE,
        typeAfter(
            "p1: begin b=1 commit | b=2 | p1: begin c=1 commit | c=2 | g=1 | clean | h=1 | clean"));
  }

  private static FindingCertainty typeAfter(String earlier) {
    List<Finding> findings =
        new WrittenCase(
                "given: metadata log\nhistory: brokers 4 | p1: protocol 1 | "
                    + earlier
                    + " | "
                    + LOST_ABORT)
            .compare()
            .partitions()
            .get(0)
            .findings();
    assertEquals(
        List.of(FindingKind.LOST_ABORT_MARKER), findings.stream().map(Finding::kind).toList());
    assertTrue(
        findings.get(0).reasoning().toString().contains("coordinator's log says ABORT"),
        findings::toString);
    return AffectedTransaction.of(findings.get(0)).stream()
        .findFirst()
        .orElseThrow()
        .certainty()
        .type();
  }
}
