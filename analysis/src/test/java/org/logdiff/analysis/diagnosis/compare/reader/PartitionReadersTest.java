package org.logdiff.analysis.diagnosis.compare.reader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.NotedHistory;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.compare.evidence.ExhibitReader;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.GroupPosition;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.GroupJoin;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Positions that no capture has, in partitions that real brokers wrote. */
class PartitionReadersTest {
  private static final long DAY_MS = 86_400_000;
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

  /** Leader epoch 0 has offsets 0 and 1, and the log ends at 5. The commit names epoch 0. */
  @ParameterizedTest
  @CsvSource({
    // the change of leader, metadata, committed offset, committed before the change, lost
    "leader 2, true, 5, false, false",
    "leader 2, false, 5, false, false",
    "leader 2, true, 9, false, false",
    "leader 2, true, 2, true, false",
    "leader 2, true, 4, true, true",
    "leader 2, false, 9, true, true",
    "away 2 | y z | unclean 2 | back 1 | back 3, true, 4, true, true",
    "away 2 | y z | unclean 2 | back 1 | back 3, true, 2, true, false"
  })
  void anOldLeaderEpochAloneShowsNoLoss(
      String change, boolean hasMetadata, long offset, boolean isBefore, boolean isLost) {
    History history = History.history("a b | wait 600000 | " + change + " | c d e");
    List<PartitionEvent> events = new ArrayList<>();
    PartitionReport report = compared(history, events);
    Commits readers = new Commits(report, hasMetadata ? events : List.of());
    readers.accept(
        position(
            offset, 0, isBefore ? events.get(0).timestampMs() + 300_000 : AFTER_ALL_CAPTURES_MS));
    assertEquals(
        isLost,
        result(readers).findings().stream()
            .anyMatch(finding -> finding.kind() == FindingKind.GROUP_AHEAD_OF_LOG));
  }

  /** The partition may have been copied before the groups' logs. */
  @ParameterizedTest
  @ValueSource(ints = {-1, 99})
  void aPositionBeyondTheEndIsNoAlarmByItself(int leaderEpoch) throws IOException {
    assertEquals(List.of(), with("healthy", 100_000, leaderEpoch).findings());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true", "4, true"})
  void aGroupMayHavePassedATransactionWhoseRecordsAreGone(long offset, boolean mayHavePassed) {
    Commits readers =
        new Commits(compared(History.history("a b c d"), new ArrayList<>()), List.of());
    readers.draft.setFindings(
        List.of(
            new FindingBuilder(FindingKind.MARKER_LOST_ON_ALL_REPLICAS, "1", null, "")
                .among(null, List.of(new OffsetRange(1, 2)))
                .build()));
    readers.accept(position(offset, -1, AFTER_ALL_CAPTURES_MS));
    assertEquals(
        mayHavePassed ? List.of(GroupStanding.Standing.MAY_HAVE_READ) : List.of(),
        standings(readers));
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
    Commits readers =
        new Commits(
            Comparison.run(
                    ComparisonRequest.builder()
                        .brokers(sample.brokers().stream().map(List::of).toList())
                        .partition("foo-0")
                        .threads(1)
                        .memoryBytes(1 << 24)
                        .listedFindings(100)
                        .build(),
                    Progress.NONE)
                .partitions()
                .get(0),
            List.of());
    readers.accept(position(offset, leaderEpoch, AFTER_ALL_CAPTURES_MS));
    return result(readers);
  }

  /** Broker 2 missed the ABORT and led; the replica that is examined is a copy of its log. */
  @ParameterizedTest
  @CsvSource({
    "reassign 2 4, 2, MAY_HAVE_READ",
    "reassign 2 4, 1, SPARED",
    "rebuild 3 from 2 | leader 1 | rebuild 2 from 1, 2, MAY_HAVE_READ",
    "reassign 2 4 | leader 4 | reassign 4 5, 2, MAY_HAVE_READ"
  })
  void whoReadFromTheSourceOfACopyIsNotSpared(
      String copy, int leader, GroupStanding.Standing expected) {
    History history =
        History.history(
            "p1: begin k=1 | away 2 | p1: abort | p1: begin j=1 commit | x=1 | clean 1 3 | back 2"
                + " | wait 9000000 | leader 2 | wait 9000000 | "
                + copy);
    List<PartitionEvent> events = new ArrayList<>();
    PartitionReport report = compared(history, events);
    long secondLeadsMs =
        events.stream().filter(e -> e.leader() == 2).findFirst().orElseThrow().timestampMs();
    long readMs = secondLeadsMs + (leader == 2 ? 1_000_000 : -1_000_000);
    Commits readers = new Commits(report, events);
    readers.joins.add(new GroupJoin("app", GroupJoin.Kind.JOIN, null, readMs - 2000, "a", "b"));
    readers.accept(position(0, -1, readMs - 1000));
    readers.accept(position(5, -1, readMs));
    assertEquals(
        List.of(expected),
        result(readers).background().readers().stream().map(GroupStanding::standing).toList());
  }

  /** The group passes some transactions under the correct leader, and some under the wrong one. */
  @Test
  void aGroupStandsToTheExamplesOfManyMarkersAsToEachMarker() {
    UnaryOperator<String> byEach =
        steps ->
            IntStream.range(0, 50)
                .mapToObj(each -> "p" + each + ": " + steps.replace("#", "" + each) + " | ")
                .collect(Collectors.joining());
    History history =
        History.history(
            byEach.apply("begin k#")
                + "away 2 | "
                + byEach.apply("abort")
                + "x | clean 1 3 | back 2 | "
                + byEach.apply("begin j commit")
                + "wait 9000000 | leader 2 | wait 9000000 | y");
    List<PartitionEvent> events = new ArrayList<>();
    PartitionReport listed = compared(history, events);
    List<PartitionReport> both = List.of(listed, byExamples(history));
    long secondLeadsMs =
        events.stream().filter(each -> each.leader() == 2).findFirst().orElseThrow().timestampMs();
    List<List<String>> standings = new ArrayList<>();
    for (PartitionReport report : both) {
      Commits readers = new Commits(report, events);
      readers.accept(position(0, -1, secondLeadsMs - 2_000_000));
      readers.accept(position(15, -1, secondLeadsMs - 1_000_000));
      readers.accept(position(15, -1, secondLeadsMs + 1_000_000));
      readers.accept(position(35, -1, secondLeadsMs + 2_000_000));
      standings.add(
          result(readers).background().readers().stream()
              .map(each ->
                  each.standing()
                      + each.statement()
                      + new TreeSet<>(CitedFindings.listed(each.fingerprints())))
              .toList());
    }
    assertTrue(both.get(1).findings().size() < listed.findings().size());
    assertEquals(3, standings.get(0).size(), standings::toString);
    assertEquals(standings.get(0), standings.get(1));
  }

  /**
   * @param events takes those of the partition
   */
  private static PartitionReport compared(History history, List<PartitionEvent> events) {
    return ComparedHistory.report(
        history.replay(),
        logDirs -> {
          NotedHistory.noted(history).apply(logDirs);
          events.addAll(
              ClusterMetadataLog.read(EvidenceView.shared(), logDirs, Set.of("foo"))
                  .topic("foo")
                  .orElseThrow()
                  .partitions()
                  .get(0)
                  .events());
        });
  }

  private static GroupPosition position(long offset, int leaderEpoch, long atMs) {
    Path file = Samples.named("healthy").broker("kafka1").resolve("meta.properties");
    return new GroupPosition(
        "app",
        false,
        offset,
        leaderEpoch,
        atMs,
        List.of(),
        new Exhibit("kafka1", file, 0, 1, null, "a place"));
  }

  /** Shows commits to the readers of a partition that was compared without its groups. */
  private static final class Commits {
    final PartitionDraft draft;
    final PartitionReaders readers;
    final List<GroupJoin> joins = new ArrayList<>();

    Commits(PartitionReport report, List<PartitionEvent> events) {
      draft =
          new PartitionDraft(
              report.partition(),
              report.topicId(),
              report.replicas(),
              report.compared(),
              report.transactions());
      draft.setFindings(report.findings());
      draft.setEvidence(report.evidence());
      draft.setCluster(null, report.background().placement(), List.of());
      readers = new PartitionReaders(draft, events, _ -> joins);
    }

    void accept(GroupPosition position) {
      readers.accept(position);
    }
  }

  private static PartitionReport result(Commits commits) {
    commits.readers.finish(
        new ExhibitReader(EvidenceView.shared(), Map.of(), false, new ArrayList<>()));
    return commits.draft.toReport();
  }

  /** Broker 2 never leads after it missed the tombstone; broker 1 was restarted in between. */
  @ParameterizedTest
  @ValueSource(longs = {0, -400 * DAY_MS, 400 * DAY_MS})
  void recordTimestampsAreNotTheTimeOfTheFault(long clocksAheadMs) {
    List<PartitionEvent> events = new ArrayList<>();
    PartitionReport report =
        compared(
            History.history(
                "clocks "
                    + clocksAheadMs
                    + " | k=1 a=1 | leader 3 | away 1 | back 1 | leader 1 | wait 900000 | away 2 | k=- a=2 b=1 | clean 1 3 | back 2"),
            events);
    Commits readers = new Commits(report, events);
    readers.accept(position(5, -1, events.get(events.size() - 1).timestampMs() + 1000));
    assertEquals(List.of(GroupStanding.Standing.SPARED), standings(readers));
  }

  @ParameterizedTest
  @CsvSource({
    "RACK_AWARE, b, MAY_HAVE_READ",
    "UNKNOWN, b, MAY_HAVE_READ",
    "RACK_AWARE, a, SPARED",
    "NONE, b, SPARED"
  })
  void aGroupCanReadAFollowerThatNeverLeads(
      FollowerReads.Selector selector, String rack, GroupStanding.Standing expected) {
    List<PartitionEvent> events = new ArrayList<>();
    PartitionReport report =
        compared(History.history("k=1 a=1 | away 2 | k=- a=2 b=1 | clean 1 3 | back 2"), events);
    Commits readers = new Commits(report, events);
    readers.draft.setCluster(
        null,
        report.background().placement().with(new FollowerReads(selector, Map.of(1, "a", 2, rack))),
        List.of());
    readers.accept(position(5, -1, events.get(events.size() - 1).timestampMs() + 1000));
    assertEquals(List.of(expected), standings(readers));
  }

  /** The values are at 0 to 99 and their tombstones at 100 to 199. Broker 2 never leads. */
  @ParameterizedTest
  @CsvSource({
    // the position during the outage, its minutes before the return, the later position, the
    // standings
    "100, 10, 100, MAY_MISS_TOMBSTONE",
    "100, 10, 202, MAY_MISS_TOMBSTONE",
    "50, 10, 50, MAY_MISS_TOMBSTONE NOT_YET",
    "50, 10, 202, MAY_MISS_TOMBSTONE SPARED",
    "0, 10, 202, SPARED",
    "201, 10, 202, SPARED",
    "150, 10, 195, MAY_MISS_TOMBSTONE",
    "150, 1, 160, MAY_MISS_TOMBSTONE",
    "150, 1, 195, SPARED"
  })
  @Tag(Effort.SLOW)
  void aGroupThatReadTheValueAndNotTheTombstoneIsNotSpared(
      long during, long minutes, long after, String wanted) {
    UnaryOperator<String> ofEach =
        value ->
            IntStream.range(0, 100)
                .mapToObj(key -> "k" + key + "=" + value)
                .collect(Collectors.joining(" "));
    History history =
        History.history(
            ofEach.apply("1")
                + " | wait 900000 | away 2 | "
                + ofEach.apply("-")
                + " | a | wait 900000 | clean 1 3 | back 2 | b");
    List<PartitionEvent> events = new ArrayList<>();
    for (PartitionReport report : List.of(compared(history, events), byExamples(history))) {
      long backMs = events.get(events.size() - 1).timestampMs();
      Commits readers = new Commits(report, events);
      readers.accept(position(0, -1, events.get(0).timestampMs() + 400_000));
      readers.accept(position(during, -1, backMs - minutes * 60_000));
      readers.accept(position(after, -1, backMs + 600_000));
      assertEquals(
          wanted, standings(readers).stream().map(Enum::name).collect(Collectors.joining(" ")));
    }
  }

  /** The report in which a few findings stand for all others of their loss. */
  private static PartitionReport byExamples(History history) {
    List<PartitionReport> reports = new ArrayList<>();
    ComparedHistory.report(
        history.replay(),
        logDirs -> {
          NotedHistory.noted(history).apply(logDirs);
          ComparisonRequest.Builder request = ComparisonRequest.builder();
          logDirs.forEach(request::broker);
          Comparison.result(EvidenceView.shared().newRun(), request.build(), Progress.NONE)
              .report()
              .partitions()
              .stream()
              .filter(each -> each.topic().equals("foo"))
              .forEach(reports::add);
        });
    return reports.get(0);
  }

  @Test
  void aShortRestartIsNotWhenTheFaultBegan() {
    PartitionReport report =
        compared(
            History.history(
                "k=1 a=1 | away 2 | back 2 | away 2 | k=- | a=2 | b=1 | clean 1 3 | back 2"),
            new ArrayList<>());
    assertEquals(
        1, report.findings().get(0).timeline().stream().filter(TimelineEntry::isAbsence).count());
  }

  /** As after a migration: the value has an old timestamp, and the records after it do not. */
  @Test
  void aTimestampFromBeforeThePartitionDatesNothing() {
    PartitionReport report =
        compared(
            History.history(
                "clocks "
                    + -400 * DAY_MS
                    + " | k=1 a=1 | clocks 0 | away 2 | k=- | a=2 | b=1 | clean 1 3 | back 2"),
            new ArrayList<>());
    assertEquals(
        List.of(true),
        report.findings().get(0).timeline().stream().map(TimelineEntry::isAbsence).toList());
  }

  /** The group read the value before it was deleted, but nothing shows that without metadata. */
  @ParameterizedTest
  @CsvSource({"-400, 1", "400, 5"})
  void withoutMetadataRecordTimestampsProveNothing(long daysAhead, long committed) {
    List<PartitionEvent> events = new ArrayList<>();
    PartitionReport report =
        compared(
            History.history(
                "clocks "
                    + daysAhead * DAY_MS
                    + " | k=1 | a=1 | away 2 | k=- | a=2 | b=1 | clean 1 3 | back 2"),
            events);
    List<Finding> undated =
        report.findings().stream()
            .map(finding ->
                finding.with(
                    List.of(
                        new TimelineEntry(
                            Confidence.INFERRED,
                            "by timestamps",
                            null,
                            events.get(0).timestampMs() + daysAhead * DAY_MS)),
                    List.of()))
            .toList();
    Commits readers = new Commits(report.with(report.evidence(), undated, null), List.of());
    readers.accept(position(0, -1, events.get(0).timestampMs()));
    readers.accept(position(committed, -1, events.get(0).timestampMs() + 1000));
    assertEquals(List.of(GroupStanding.Standing.MAY_HAVE_READ), standings(readers));
  }

  @Test
  void nobodyHasReadFromAReplicaThatIsStoppedSinceBeforeTheFault() throws IOException {
    assertEquals(
        List.of(GroupStanding.Standing.SPARED),
        with("tombstone-gone-before-catch-up", 1000, -1).background().readers().stream()
            .map(GroupStanding::standing)
            .toList());
  }

  /** Every replica serves the aborted records at offsets 2 and 3. */
  @ParameterizedTest
  @CsvSource({"2, false", "3, true"})
  void aGroupBeyondAMarkerThatAllLackMayHaveReadWrongRecords(long committed, boolean mayHaveRead)
      throws IOException {
    assertEquals(
        mayHaveRead,
        with("skipped-markers", committed, -1).background().readers().stream()
            .anyMatch(each -> each.standing() == GroupStanding.Standing.MAY_HAVE_READ));
  }

  private static List<GroupStanding.Standing> standings(Commits readers) {
    return result(readers).background().readers().stream().map(GroupStanding::standing).toList();
  }

  @Test
  void aLonePositionBehindADeletedValueProvesNoReading() throws IOException {
    assertEquals(
        GroupStanding.Standing.MAY_HAVE_READ,
        with("lost-tombstone", 2, -1).background().readers().get(0).standing());
  }

  /**
   * Broker 2 leads for an hour. The group has passed the value while broker 1 led, and commits the
   * same offset each minute.
   */
  @ParameterizedTest
  @CsvSource({
    // the minutes of the last change of members, from broker 2's election; its kind; the standing
    "-30, JOIN, SPARED",
    "30, JOIN, MAY_HAVE_READ",
    "30, REBALANCE, MAY_HAVE_READ",
    "90, JOIN, SPARED",
    "-30, REMOVED, SPARED",
    "90, REMOVED, MAY_HAVE_READ",
    "0, , MAY_HAVE_READ"
  })
  void noGroupIsClearedByItsCommittedOffsetsAlone(
      long minutes, GroupJoin.Kind kind, GroupStanding.Standing expected) {
    List<PartitionEvent> events = new ArrayList<>();
    PartitionReport report =
        compared(
            History.history(
                "k=1 a=1 | wait 900000 | away 2 | k=- a=2 b=1 | clean 1 3 | back 2 | wait 7200000 | leader 2 | wait 3600000 | leader 1"),
            events);
    long electedMs =
        events.stream().filter(each -> each.leader() == 2).findFirst().orElseThrow().timestampMs();
    Commits readers = new Commits(report, events);
    GroupJoin change = new GroupJoin("app", kind, null, electedMs + minutes * 60_000, null, null);
    if (kind != null) {
      readers.joins.add(change);
    }
    for (long minute = -60; minute <= 120; minute++) {
      readers.accept(position(5, -1, electedMs + minute * 60_000 + 1));
    }

    GroupStanding standing = result(readers).background().readers().getFirst();

    assertEquals(expected, standing.standing(), standing.statement());
    assertEquals(
        kind == null || expected == GroupStanding.Standing.SPARED ? List.of() : List.of(change),
        standing.joins());
  }
}
