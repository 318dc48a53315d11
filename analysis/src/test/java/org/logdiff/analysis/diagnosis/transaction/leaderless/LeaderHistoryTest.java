package org.logdiff.analysis.diagnosis.transaction.leaderless;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.brokerlog.LogTime;
import org.logdiff.analysis.evidence.witness.BrokerEvent;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.report.OffsetRange;

class LeaderHistoryTest {
  /** The ISR is below its minimum from 1,000 to 2,000 ms, and again from 3,000 ms on. */
  @Test
  void aPartitionRefusesMarkersFromWhenItsIsrLastFellBelowTheMinimum() {
    assertEquals(
        3000,
        refusesMarkersFromMs(
            state(0, 1, List.of(1, 2), List.of()),
            state(1000, 1, List.of(1), List.of(2)),
            state(2000, 1, List.of(1, 2), List.of()),
            state(3000, 1, List.of(1), List.of(2)),
            state(4000, -1, List.of(), List.of(1, 2))));
  }

  @Test
  void withAMinimumOfOneTheLastLeaderTakesMarkersUntilItStops() {
    assertEquals(
        4000,
        refusesMarkersFromMs(
            state(0, 1, List.of(1, 2), List.of()),
            state(3000, 1, List.of(1), List.of()),
            state(4000, -1, List.of(), List.of(1))));
  }

  @Test
  void aSkipFromBeforeTheTopicsCreationIsOfADeletedTopic() {
    PartitionEvent created =
        new PartitionEvent(
            PartitionEvent.Kind.CREATED,
            new RecordPoint(2000, 2000, false, null),
            1,
            0,
            List.of(1),
            List.of(1),
            false,
            List.of(),
            List.of(),
            -1,
            List.of());
    LeaderHistory history =
        new LeaderHistory(
            List.of(created, state(3000, -1, List.of(), List.of(1))),
            5000,
            true,
            -1,
            List.of(),
            List.of(),
            node -> List.of());
    LogLine earlier = new LogLine("server.log", 1, 1, new LogTime(1500, true), null);
    LogLine own = new LogLine("server.log", 2, 1, new LogTime(3500, true), null);
    assertEquals(List.of(own), history.withSkips(List.of(earlier, own)).skips());
  }

  @Test
  void aLeaderWasCutOffIfItReturnsWithoutRegisteringAgain() {
    for (BrokerEvent.Kind next : List.of(BrokerEvent.Kind.UNFENCED, BrokerEvent.Kind.REGISTERED)) {
      LeaderHistory history =
          new LeaderHistory(
              List.of(state(0, 1, List.of(1), List.of()), state(1000, -1, List.of(), List.of(1))),
              5000,
              true,
              -1,
              List.of(),
              List.of(),
              node ->
                  List.of(new BrokerEvent(node, next, new RecordPoint(2000, 2000, false, null))));
      assertEquals(next == BrokerEvent.Kind.UNFENCED, history.hasOutlivedFencing(0));
    }
  }

  private static long refusesMarkersFromMs(PartitionEvent... events) {
    LeaderHistory history =
        new LeaderHistory(List.of(events), 5000, true, -1, List.of(), List.of(), node -> List.of());
    InterruptedData.Stretch openData =
        new InterruptedData.Stretch(-1, new OffsetRange(0, 0), 0, 0, 0, false, true, false);
    return history.refusesMarkersFromMs(history.outagesAfter(openData).get(0));
  }

  private static PartitionEvent state(long ms, int leader, List<Integer> isr, List<Integer> elr) {
    return new PartitionEvent(
        PartitionEvent.Kind.CHANGED,
        new RecordPoint(ms, ms, false, null),
        leader,
        leader < 0 ? 1 : 0,
        List.of(1, 2),
        isr,
        false,
        elr,
        List.of(),
        -1,
        List.of());
  }
}
