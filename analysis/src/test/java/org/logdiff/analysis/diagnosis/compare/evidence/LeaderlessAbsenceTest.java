package org.logdiff.analysis.diagnosis.compare.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.format.disk.EvidenceView;

/** A restart of the whole cluster is no outage of one broker. */
class LeaderlessAbsenceTest {
  @ParameterizedTest
  @CsvSource({"10, 730, 700", "0, 20, 0", "720, 900, 0", "700, 730, 20"})
  void theTimeWithoutALeaderIsTakenOutOfAnAbsence(long fromMs, long untilMs, long leaderlessMs) {
    Leadership leadership =
        new Leadership(
            ClusterMetadataLog.read(EvidenceView.shared(), List.of(), Set.of()),
            "foo",
            List.of(ledBy(1, 0), ledBy(-1, 20), ledBy(1, 720), ledBy(-1, 900)),
            any -> MetadataLogEnd.NONE,
            Map.of());
    assertEquals(
        leaderlessMs,
        leadership.leaderlessMs(
            new ClusterWord.Absence("", fromMs, false, untilMs, List.of(), false)));
  }

  private static PartitionEvent ledBy(int leader, long atMs) {
    return new PartitionEvent(
        PartitionEvent.Kind.CHANGED,
        new RecordPoint(atMs, atMs, false, null),
        leader,
        0,
        List.of(1, 2),
        List.of(1),
        false,
        List.of(),
        List.of(),
        -1,
        List.of());
  }
}
