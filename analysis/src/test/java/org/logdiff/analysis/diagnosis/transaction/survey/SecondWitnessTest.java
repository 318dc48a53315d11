package org.logdiff.analysis.diagnosis.transaction.survey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.transaction.survey.WrittenBroker.PRODUCER;
import static org.logdiff.format.internal.TransactionStatus.COMPLETE_COMMIT;
import static org.logdiff.format.internal.TransactionStatus.ONGOING;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.WrittenLogs;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.format.disk.EvidenceView;

/**
 * Each witness alone stops a wrong marker. The coordinator's log has a transaction that never got a
 * marker although the partition had a leader, which stands for any entry that the rules misread.
 */
class SecondWitnessTest {
  /** A timestamp that the application has set, and that fits no transaction. */
  private static final double EVENT_TIME = -500_000;

  @TempDir Path temporary;
  private int clusters;

  /** The data is that of the second transaction, which ends 100 seconds after the start. */
  private static WrittenBroker misread(WrittenBroker broker, boolean isCommit, double timestamp) {
    return broker
        .entry(ONGOING, 0, 10)
        .decided(!isCommit, 0, 11)
        .entry(ONGOING, 0, 20)
        .data(0, timestamp)
        .decided(isCommit, 0, 100);
  }

  private static WrittenBroker misread(boolean isCommit, double timestamp) {
    return misread(new WrittenBroker(), isCommit, timestamp);
  }

  @Test
  void withoutAnyWitnessTheWrongMarkerIsPlanned() throws IOException {
    assertTrue(
        steps(compare(misread(false, EVENT_TIME).outage()))
            .contains(ClusterAction.COMMIT_TRANSACTION));
  }

  @Test
  void theCoordinatorsLastStateStopsTheAbort() throws IOException {
    assertVetoed("the coordinator's log goes on", compare(misread(true, EVENT_TIME).outage()));
  }

  @Test
  void theRecordsTimestampsVeto() throws IOException {
    assertVetoed("the records' timestamps fit", compare(misread(false, 21).outage()));
  }

  @Test
  void theTimeOfTheOutageVetoes() throws IOException {
    assertVetoed(
        "the time without a leader fits", compare(misread(false, EVENT_TIME).outage(30, 200)));
  }

  @Test
  void anotherPartitionVetoesUnlessItMayHaveLostItsMarkerToo() throws IOException {
    WrittenBroker sound = new WrittenBroker().data(0, EVENT_TIME).marker(PRODUCER, 0, 100.1, false);
    assertVetoed(
        "in foo-1 end with the ABORT",
        compare(misread(new WrittenBroker().beside(sound), false, EVENT_TIME).outage()));
    WrittenBroker interrupted =
        new WrittenBroker().data(0, EVENT_TIME).outage().marker(PRODUCER, 0, 100.1, false);
    assertTrue(
        steps(compare(misread(new WrittenBroker().beside(interrupted), false, EVENT_TIME).outage()))
            .contains(ClusterAction.COMMIT_TRANSACTION));
  }

  @Test
  void theTextLogsVeto() throws IOException {
    String line =
        "[2023-11-14T22:15:00,100Z] INFO [Transaction Marker Channel Manager 1]: Couldn't find leader endpoint for partitions Set(foo-0) while trying to send transaction markers for id-7, these partitions are likely deleted already and hence can be skipped (kafka.coordinator.transaction.TransactionMarkerChannelManager)\n";
    assertVetoed(
        "have logged the skip only for",
        compare(
            misread(false, EVENT_TIME).outage(),
            GivenConfig.NONE.withBrokerLogs(WrittenLogs.read(Map.of("kafka1/server.log", line)))));
  }

  @Test
  void anIdThatIsUsedOnceGetsItsCommitWithoutTheMetadataLog() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .goesOn(1)
            .newLeader()
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .decided(true, 0, 100)
            .outage();
    assertTrue(steps(compare(broker)).contains(ClusterAction.COMMIT_TRANSACTION));
  }

  @Test
  void afterCompactionTheOutageAndAnotherPartitionMustBothConfirmTheCommit() throws IOException {
    assertTrue(
        steps(compare(compacted(true).outage(30, 200))).contains(ClusterAction.COMMIT_TRANSACTION));
    assertLeftToOwner(compare(compacted(false).outage(30, 200)));
    ComparisonReport report = compare(compacted(true).outage());
    assertLeftToOwner(report);
    for (String evidence :
        List.of("COMPLETE_COMMIT", "in foo-1 end with the COMMIT", "--bootstrap-controller")) {
      assertTrue(report.toString().contains(evidence), evidence);
    }
  }

  @Test
  void afterCompactionTheAnswerAsksForOtherPartitionsThatItLacks() throws IOException {
    ComparisonReport alone = compare(compacted(true).beside(null).outage(30, 200));
    assertLeftToOwner(alone);
    assertTrue(
        Comparison.resultOf(EvidenceView.shared(), alone).plan().actions().stream()
            .anyMatch(each -> PlanWords.of(each).title().contains("--topic")));
    assertFalse(compare(compacted(false).outage(30, 200)).toString().contains("with --topic"));
  }

  @Test
  void aLaterUncleanElectionCountsOnlyIfItCanHaveTruncatedAnEarlierMarker() throws IOException {
    WrittenBroker wentOn = compacted(true).outage(30, 200).goesOn(210).uncleanElection(250);
    assertTrue(steps(compare(wentOn)).contains(ClusterAction.COMMIT_TRANSACTION));
    List<ActionType> idle = steps(compare(compacted(true).outage(30, 200).uncleanElection(250)));
    assertTrue(idle.contains(Note.FIND_OUTCOME), idle::toString);
    assertFalse(idle.contains(ClusterAction.COMMIT_TRANSACTION));
  }

  private static WrittenBroker compacted(boolean isCommittedElsewhere) {
    return new WrittenBroker()
        .beside(new WrittenBroker().data(0, 12).marker(PRODUCER, 0, 100, isCommittedElsewhere))
        .compactedEntries(3)
        .data(0, 11)
        .data(0, 13)
        .entry(COMPLETE_COMMIT, 0, 100);
  }

  private static void assertVetoed(String witness, ComparisonReport report) {
    assertLeftToOwner(report);
    assertTrue(report.toString().contains(witness), witness);
  }

  private static void assertLeftToOwner(ComparisonReport report) {
    assertEquals(
        List.of(Note.SAVE_OPEN_RECORDS, Note.FIND_OUTCOME, Note.RELEASE_CONSUMERS),
        steps(report).stream()
            .filter(each ->
                !Set.of(
                        Note.HOLD_PRODUCER,
                        Note.KEEP_UNCOMMITTED_TAIL,
                        ClusterAction.PAUSE_COMPACTION,
                        ClusterAction.RESUME_COMPACTION)
                    .contains(each))
            .toList(),
        report::toString);
  }

  private ComparisonReport compare(WrittenBroker broker) throws IOException {
    return compare(broker, GivenConfig.NONE);
  }

  private ComparisonReport compare(WrittenBroker broker, GivenConfig given) throws IOException {
    broker.goesOn(300).coordinatorGoesOn(400);
    Path folder = temporary.resolve("cluster" + clusters++);
    return Comparison.run(
        ComparisonRequest.builder()
            .broker(broker.writeTo(folder, 1))
            .broker(broker.writeTo(folder, 2))
            .partition("foo-0")
            .config(given)
            .build(),
        Progress.NONE);
  }

  private static List<ActionType> steps(ComparisonReport report) {
    return Comparison.resultOf(EvidenceView.shared(), report).plan().actions().stream()
        .map(Action::type)
        .toList();
  }
}
