package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Trust;

/** Single cases of the law that {@link WithdrawalCheck} holds all simulated histories to. */
class OneStandardTest {
  /** With this seed, there is no metadata log. */
  private static final long WITHOUT_METADATA = 0;

  private static final List<String> CORRECT = List.of("kafka1", "kafka3");

  private static final String MISSED_TOMBSTONE =
      "p1: begin k=1 a=1 commit | kill 2 | p1: begin k=- a=2 commit | p1: begin a=3 commit | clean 1 3 | back 2";

  @Test
  void aDescriptionShowsNoOutage() {
    RealLife life = life(MISSED_TOMBSTONE, WITHOUT_METADATA);
    ComparisonReport described =
        life.compare(Knowledge.NO_METADATA, new WithdrawalCheck(life).description());

    assertEquals(CORRECT, correct(described));
    assertTrue(assumesNoOutage(described));
  }

  @Test
  void theAssumptionIsNamedOnlyWhereItLeavesACauseOut() {
    RealLife life = life(MISSED_TOMBSTONE, WITHOUT_METADATA);
    RealLife plain = life("k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2", WITHOUT_METADATA);

    assertTrue(assumesNoOutage(life.compare(Knowledge.NO_METADATA)));
    assertFalse(assumesNoOutage(life.compare(Knowledge.METADATA)));
    assertFalse(assumesNoOutage(plain.compare(Knowledge.NO_METADATA)));
  }

  @Test
  void missingLinesRefuteNoLackOfTraces() {
    assertNoLogsWithdraw(life(MISSED_TOMBSTONE + " | wait 1000 | z=1", WITHOUT_METADATA));
  }

  /** The restarts erase all traces, so only the metadata log can clear brokers 1 and 3. */
  @Test
  void shortTextLogsLeaveTheProofOfATrimmedMetadataLog() {
    String history =
        "x=1 | away 3 | back 3 | wait 3600000 | "
            + MISSED_TOMBSTONE
            + " | z=1 | away 1 | back 1 | away 2 | back 2 | away 3 | back 3 | z=2 | z=3 | clean";
    RealLife life = life(history, 0);
    life.trimMetadataAt(life.witnessed().absences().get(0).untilMs().orElseThrow() + 1000);

    assertFalse(assumesNoOutage(life.compare(Knowledge.NO_METADATA)));
    assertNoLogsWithdraw(life);
  }

  /** Wherever the text logs begin. */
  private static void assertNoLogsWithdraw(RealLife life) {
    assertEquals(CORRECT, correct(life.compare(Knowledge.NO_METADATA)));
    life.witnessed().controllerNotes().stream()
        .map(ControllerNote::atMs)
        .distinct()
        .forEach(fromMs -> {
          GivenConfig logs =
              GivenConfig.NONE.withBrokerLogs(
                  WrittenLogs.read(new WrittenLogs(life.witnessed(), 0).since(fromMs)));
          assertEquals(
              CORRECT, correct(life.compare(Knowledge.NO_METADATA, logs)), "from " + fromMs);
        });
  }

  private static RealLife life(String history, long seed) {
    return new RealLife(History.history("brokers 4 | " + history), seed);
  }

  private static List<String> correct(ComparisonReport report) {
    return Trust.of(report.partitions().get(0)).right();
  }

  private static boolean assumesNoOutage(ComparisonReport report) {
    return report.partitions().get(0).findings().stream()
        .anyMatch(finding -> finding.detail().assumes(Assumption.NO_OUTAGE_OF_OTHERS));
  }
}
