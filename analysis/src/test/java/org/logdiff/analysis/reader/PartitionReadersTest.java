package org.logdiff.analysis.reader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.ExhibitReader;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.witness.GroupPosition;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Positions that no capture has, in partitions that real brokers wrote. */
class PartitionReadersTest {
  private static final long AFTER_ALL_CAPTURES_MS = 4_000_000_000_000L;

  @Test
  void aPositionOfAnEpochThatWasTruncatedIsAhead() throws IOException {
    PartitionReport report = with("unclean-election", 1000, 0);
    assertEquals(
        GroupStanding.Standing.AHEAD_OF_LOG, report.background().readers().get(0).standing());
    assertTrue(
        report.findings().stream()
            .anyMatch(finding -> finding.kind() == FindingKind.GROUP_AHEAD_OF_LOG));
  }

  /** The partition may have been copied before the groups' logs. */
  @ParameterizedTest
  @ValueSource(ints = {-1, 99})
  void aPositionBeyondTheEndIsNoAlarmByItself(int leaderEpoch) throws IOException {
    assertEquals(List.of(), with("healthy", 100_000, leaderEpoch).findings());
  }

  @Test
  void lagIsCountedOnTheReplicaThatIsStuck() throws IOException {
    PartitionReport report = with("stuck-lso-tv2-killed", 1, -1);
    ReplicaSummary stuck = report.replicas().get(1);
    assertEquals(
        List.of(new GroupStanding.Lag(stuck.lastStableOffset() - 1, stuck.highWatermark() - 1)),
        report.background().readers().stream()
            .map(GroupStanding::lag)
            .filter(Objects::nonNull)
            .toList());
  }

  private static PartitionReport with(String name, long offset, int leaderEpoch)
      throws IOException {
    Sample sample = Samples.named(name);
    PartitionReaders readers =
        new PartitionReaders(
            Comparison.run(
                    new ComparisonRequest(
                        sample.brokers().stream().map(List::of).toList(),
                        List.of("foo-0"),
                        List.of(),
                        1,
                        1 << 24,
                        100),
                    Progress.NONE)
                .partitions()
                .get(0),
            List.of());
    readers.accept(
        new GroupPosition(
            "app",
            false,
            offset,
            leaderEpoch,
            AFTER_ALL_CAPTURES_MS,
            List.of(),
            new Exhibit(
                "kafka1",
                sample.broker("kafka1").resolve("meta.properties"),
                0,
                1,
                null,
                "a place")));
    return readers.result(new ExhibitReader(Map.of(), false, new ArrayList<>()));
  }

  @Test
  void aLonePositionBehindADeletedValueProvesNoReading() throws IOException {
    assertEquals(
        GroupStanding.Standing.MAY_HAVE_READ,
        with("lost-tombstone", 2, -1).background().readers().get(0).standing());
  }
}
