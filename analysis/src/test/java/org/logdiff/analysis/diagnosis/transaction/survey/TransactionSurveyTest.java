package org.logdiff.analysis.diagnosis.transaction.survey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.transaction.survey.WrittenBroker.OTHER;
import static org.logdiff.analysis.diagnosis.transaction.survey.WrittenBroker.PRODUCER;
import static org.logdiff.analysis.diagnosis.transaction.survey.WrittenBroker.ms;
import static org.logdiff.format.internal.TransactionStatus.COMPLETE_COMMIT;
import static org.logdiff.format.internal.TransactionStatus.EMPTY;
import static org.logdiff.format.internal.TransactionStatus.ONGOING;
import static org.logdiff.format.internal.TransactionStatus.PREPARE_COMMIT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.TransactionListing;
import org.logdiff.analysis.TransactionsRequest;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.FileAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.OpenTransactionResults;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.health.AbortCause;
import org.logdiff.analysis.diagnosis.transaction.health.Caveats;
import org.logdiff.analysis.diagnosis.transaction.health.HealthFigures;
import org.logdiff.analysis.diagnosis.transaction.health.MissingState;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Reason;
import org.logdiff.analysis.diagnosis.transaction.survey.WrittenBroker.Isr;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.witness.StateCoverage;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.WrittenMetadata;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.TransactionStatus;
import org.logdiff.samples.Effort;

/** The rows of docs/reference/transactions.md, with the plan that each leads to. */
class TransactionSurveyTest {
  private static final double HOUR = 3600;
  private static final double LONG_AGO = -400 * 24 * HOUR;
  private static final List<ActionType> WAIT =
      List.of(Note.SAVE_OPEN_RECORDS, Note.WAIT_FOR_TRANSACTION);
  private static final List<ActionType> ASK = List.of(Note.ASK_COORDINATOR);
  private static final List<ActionType> COMPARE_AND_ABORT =
      List.of(ClusterAction.COMPARE_FIRST, ClusterAction.ABORT_TRANSACTION);

  @TempDir Path temporary;

  private int clusters;

  private List<List<Path>> write(WrittenBroker... brokers) throws IOException {
    Path folder = temporary.resolve("cluster" + clusters++);
    List<List<Path>> directories = new ArrayList<>();
    for (WrittenBroker broker : brokers) {
      directories.add(List.of(broker.writeTo(folder, directories.size() + 1)));
    }
    return directories;
  }

  private SurveyReport survey(TransactionFilter filter, WrittenBroker... brokers)
      throws IOException {
    SurveyReport report =
        TransactionSurvey.run(
            EvidenceView.shared(),
            new SurveyRequest(
                write(brokers),
                PartitionSelection.ALL,
                filter,
                100,
                1,
                OptionalInt.empty(),
                BrokerNames.STORED),
            Progress.NONE::advanced);
    assertEquals(List.of(), report.failures());
    return report;
  }

  private SurveyReport survey(WrittenBroker... brokers) throws IOException {
    return survey(TransactionFilter.ALL, brokers);
  }

  /** The written brokers have no transaction indexes, which alone leaves the verdict open. */
  private Verdict verdictOfTransactions(WrittenBroker broker) throws IOException {
    PartitionReport report = compare(broker).partitions().get(0);
    return VerdictRule.of(
        report.findings(),
        report.notExamined().stream()
            .filter(note -> !note.what().equals("the transaction indexes"))
            .toList());
  }

  private ComparisonReport compare(WrittenBroker broker) throws IOException {
    return Comparison.run(
        ComparisonRequest.builder()
            .brokers(write(broker, broker))
            .partition("foo-0")
            .threads(1)
            .memoryBytes(64L << 20)
            .listedFindings(100)
            .build(),
        Progress.NONE);
  }

  private CheckReport check(WrittenBroker broker) throws IOException {
    return Checkup.run(
        CheckRequest.builder().broker(write(broker).get(0).get(0)).build(), Progress.NONE);
  }

  private static List<FindingDetail.Timeout> timeoutsIn(CheckReport report) {
    return report.partitions().stream()
        .flatMap(each -> each.findings().stream())
        .flatMap(each -> Stream.ofNullable(each.detail().timeout()))
        .toList();
  }

  /** The other steps are about the files that a written broker lacks. */
  private static List<ActionType> stepsAboutProducers(CheckReport report) {
    return Checkup.resultOf(EvidenceView.shared(), report).plan().actions().stream()
        .filter(action -> !action.isPrecaution())
        .filter(action ->
            action.targets().stream()
                .flatMap(each -> each.findings().stream())
                // A written broker has no producer snapshot, unless a test gives it one.
                .filter(each -> each.kind() != FindingKind.SNAPSHOT_MISMATCH)
                .anyMatch(each -> each.producerId() != null))
        .map(Action::type)
        .filter(type -> type != ClusterAction.START_BROKER)
        .toList();
  }

  private boolean hangsByCheck(WrittenBroker broker) throws IOException {
    return check(broker).partitions().stream()
        .flatMap(partition -> partition.findings().stream())
        .anyMatch(finding -> finding.kind() == FindingKind.HANGING_TRANSACTION);
  }

  /**
   * The steps that depend on the diagnosis. Each that can end a transaction must follow the save.
   */
  private static List<ActionType> steps(Plan plan) {
    assertEquals(
        List.of(),
        plan.actions().stream()
            .takeWhile(action -> action.type() != Note.SAVE_OPEN_RECORDS)
            .filter(action ->
                action.effect() == ActionType.Effect.DESTROYS && action.phase() != Phase.REBUILD)
            .toList());
    return plan.actions().stream()
        .filter(action -> !action.isPrecaution())
        .map(Action::type)
        .filter(type -> type != ClusterAction.RESUME_COMPACTION)
        .toList();
  }

  private Outlook assertOutlook(Reason reason, List<ActionType> steps, WrittenBroker... brokers)
      throws IOException {
    SurveyReport report = survey(brokers);
    assertEquals(reason, report.blocked().get(0).worst().reason());
    assertEquals(steps, steps(OpenTransactionResults.of(EvidenceView.shared(), report).plan()));
    return report.blocked().get(0).worst();
  }

  private static WrittenBroker begun(int protocol) {
    return new WrittenBroker()
        .protocol(protocol)
        .entry(EMPTY, 0, 0)
        .entry(ONGOING, 0, 10)
        .data(0, 11);
  }

  /** One transaction of an older client, with its marker. */
  private static WrittenBroker ended(boolean isCommit) {
    return begun(0).decided(isCommit, 0, 12).marker(PRODUCER, 0, 12.1, isCommit);
  }

  /** The older protocol commits without raising the epoch. */
  @Test
  void onlyAnEpochThatCannotBeRaisedAllowsTheAbortOfAnOngoingTransaction() throws IOException {
    for (int protocol : List.of(0, 2)) {
      for (int epoch : List.of(32766, 32767)) {
        boolean isExhausted = protocol == 2 && epoch == 32767;
        WrittenBroker broker =
            new WrittenBroker().protocol(protocol).entry(ONGOING, epoch, 10).data(epoch, 11);
        assertOutlook(
            isExhausted ? Reason.EPOCH_EXHAUSTED : Reason.RUNNING,
            isExhausted ? COMPARE_AND_ABORT : WAIT,
            broker);
        assertEquals(isExhausted, hangsByCheck(broker));
      }
    }
  }

  /** NO_COORDINATOR needs every piece of its proof. */
  @Test
  void noCoordinatorFindsAnEntryAfterPartitionsWereAddedAndTheBrokersRestarted()
      throws IOException {
    UnaryOperator<WrittenMetadata> restart = log -> log.registers(1).changes(0, 1);

    Outlook orphaned = afterRaise(restart, true);
    assertEquals(Reason.NO_COORDINATOR, orphaned.reason());
    assertTrue(orphaned.isAbandoned());
    for (Outlook unproven :
        List.of(
            afterRaise(log -> log.changes(0, 1), true),
            afterRaise(restart, false),
            afterRaise(log -> log.registers(1).changes(0, 1, 2), true))) {
      assertEquals(Reason.COORDINATOR_CHANGED, unproven.reason());
      assertFalse(unproven.isAbandoned());
    }
  }

  /**
   * @param isCopyLater whether the coordinator's log was copied in the next leader epoch
   */
  private Outlook afterRaise(UnaryOperator<WrittenMetadata> then, boolean isCopyLater)
      throws IOException {
    List<List<Path>> brokers = write(begun(2).goesOn(20).coordinatorGoesOn(21));
    Path logDir = brokers.get(0).get(0);
    WrittenMetadata metadata =
        new WrittenMetadata("__transaction_state", ms(0)).registers(1).registers(2).partition(0, 1);
    int count = 1;
    while (Utils.abs(("id-" + PRODUCER).hashCode()) % count == 0) {
      metadata.partition(count++, 1);
    }
    then.apply(metadata).writeTo(logDir);
    // As if the data were in another log dir: the checkpoint does not show which log is newer.
    Files.writeString(
        logDir.resolve("replication-offset-checkpoint"), "0\n1\n__transaction_state 0 3\n");
    if (isCopyLater) {
      Files.writeString(
          logDir.resolve("__transaction_state-0/leader-epoch-checkpoint"), "0\n2\n0 0\n1 3\n");
    }
    SurveyReport report =
        TransactionSurvey.run(
            EvidenceView.shared(),
            new SurveyRequest(
                brokers,
                PartitionSelection.ALL,
                TransactionFilter.ALL,
                100,
                1,
                OptionalInt.empty(),
                BrokerNames.STORED),
            Progress.NONE::advanced);
    Outlook outlook = report.blocked().get(0).worst();
    assertEquals(
        outlook.isAbandoned(),
        steps(OpenTransactionResults.of(EvidenceView.shared(), report).plan())
            .contains(ClusterAction.ABORT_TRANSACTION));
    assertEquals(!outlook.isAbandoned(), report.isIncomplete());
    return outlook;
  }

  @Test
  void theCoordinatorAbortsARunningTransactionAtItsTimeout() throws IOException {
    for (int protocol : List.of(0, 2)) {
      Outlook outlook = assertOutlook(Reason.RUNNING, WAIT, begun(protocol).goesOn(20));
      assertEquals(ms(70), outlook.abortsAtMs());
      assertEquals("id-7", outlook.transactionalId());
      assertEquals(3, outlook.data().waitingRecords());
    }
  }

  @Test
  void aTransactionThatHasJustBegunNeedsNoStepWhicheverLogWasCopiedFirst() throws IOException {
    for (int protocol : List.of(0, 2)) {
      Map<Reason, WrittenBroker> brokers =
          Map.of(
              Reason.RUNNING,
              begun(protocol),
              Reason.ENDED_AFTER_COPY,
              begun(2).decided(true, 1, 12),
              Reason.ENTRY_OLDER,
              new WrittenBroker().protocol(protocol).entry(EMPTY, 0, 0).data(0, 11));
      for (var each : brokers.entrySet()) {
        WrittenBroker broker = each.getValue();
        assertFalse(survey(broker).blocked().get(0).worst().isYoung(), "the copy has no time");
        broker.isr("foo", new WrittenBroker.Isr(3, 2));
        assertOutlook(each.getKey(), List.of(), broker.metadataEnds(14));
        assertFalse(survey(broker.metadataEnds(50)).blocked().get(0).worst().isYoung());
      }
    }
  }

  @Test
  void recordsFromBeforeTheCurrentTransactionAreSavedAndNotAwaited() throws IOException {
    WrittenBroker whole = begun(0).decided(true, 0, 20);
    WrittenBroker compacted = new WrittenBroker().compactedEntries(4).data(0, 11);
    for (WrittenBroker broker : List.of(whole, compacted)) {
      broker.outage().entry(ONGOING, 0, 30).data(0, 31);
      List<ActionType> steps = List.of(Note.SAVE_OPEN_RECORDS, Note.FIND_OUTCOME);
      assertOutlook(Reason.BEGAN_EARLIER, steps, broker, broker);
      assertEquals(
          steps, steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan()));
      assertEquals(steps, stepsAboutProducers(check(broker)));
      Action last =
          Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan().actions().get(1);
      assertTrue(PlanWords.of(last).title().contains("do not restart its producer yet"));
      assertEquals(
          broker.equals(whole),
          PlanWords.of(last).instructions().toString().contains("--bootstrap-controller"));
    }
    WrittenBroker survivor = begun(0).outage().data(0, 31);
    assertOutlook(
        Reason.ENTRY_OLDER, List.of(Note.SAVE_OPEN_RECORDS, Note.ASK_COORDINATOR), survivor);
    assertOutlook(Reason.RUNNING, WAIT, survivor.goesOn(32).coordinatorGoesOn(80));
    assertEquals(List.of(), timeoutsIn(check(survivor)));
  }

  @Test
  void theNextTransactionsTimeoutIsNotThatOfCompletedRecords() throws IOException {
    WrittenBroker broker = begun(0).decided(true, 0, 20).entry(ONGOING, 0, 90);
    Outlook copiedEarly = survey(broker).blocked().get(0).worst();
    assertEquals(Reason.ENDED_AFTER_COPY, copiedEarly.reason());
    assertFalse(copiedEarly.losesRecordsAtTimeout());
    assertOutlook(
        Reason.FINISHED,
        List.of(
            Note.SAVE_OPEN_RECORDS, Note.KEEP_COMMITTED_TRANSACTION, Note.COMMIT_LATER_TRANSACTION),
        broker.goesOn(100),
        broker);
  }

  @Test
  void theSkippedMarkerOfAnIdsOnlyTransactionIsAskedAboutInAnIdlePartition() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .goesOn(1)
            .newLeader()
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .decided(false, 0, 40)
            .outage();
    assertEquals(Verdict.UNDETERMINED, compare(broker).verdict());
  }

  @Test
  void aSkippedCommitBeforeARunningTransactionIsNotLeftToTheTimeout() throws IOException {
    WrittenBroker broker = begun(2).decided(true, 1, 20).outage().entry(ONGOING, 1, 30).data(1, 31);
    assertOutlook(
        Reason.MARKER_LOST_ON_ALL_REPLICAS,
        List.of(
            Note.SAVE_OPEN_RECORDS, Note.KEEP_COMMITTED_TRANSACTION, Note.COMMIT_LATER_TRANSACTION),
        broker,
        broker);
  }

  @Test
  void theNewerRecordsAreSavedBeforeTheirProducerIsStopped() throws IOException {
    WrittenBroker broker =
        begun(2).decided(false, 1, 20).outage().entry(ONGOING, 1, 30).data(1, 31);
    assertOutlook(
        Reason.MARKER_LOST_ON_ALL_REPLICAS,
        List.of(Note.SAVE_OPEN_RECORDS, Note.STOP_PRODUCER),
        broker,
        broker);
  }

  @Test
  void joinedRecordsAreSavedFirstHoweverTheirCommitWasLost() throws IOException {
    List<UnaryOperator<WrittenBroker>> losses =
        List.of(WrittenBroker::outage, WrittenBroker::newLeader, WrittenBroker::gap);
    for (UnaryOperator<WrittenBroker> loss : losses) {
      for (int epoch : List.of(0, 1)) {
        WrittenBroker broker = loss.apply(begun(0).decided(true, 0, 20)).goesOn(30);
        if (epoch > 0) {
          broker.entry(EMPTY, epoch, 80);
        }
        broker.entry(ONGOING, epoch, 90).data(epoch, 91).goesOn(100);
        FindingDetail.Timeout timeout =
            new FindingDetail.Timeout(PRODUCER, WrittenBroker.ms(150), 4, false);
        SurveyReport survey = survey(broker, broker);
        ComparisonReport comparison = compare(broker);
        assertEquals(Optional.of(timeout), survey.blocked().get(0).worst().timeout());
        assertEquals(timeout, comparison.partitions().get(0).findings().get(0).detail().timeout());
        CheckReport check = check(broker);
        assertEquals(List.of(timeout), timeoutsIn(check));
        assertNotEquals(Verdict.CONSISTENT, comparison.verdict());
        for (List<ActionType> steps :
            List.of(
                stepsAboutProducers(check),
                steps(Comparison.resultOf(EvidenceView.shared(), comparison).plan()),
                steps(OpenTransactionResults.of(EvidenceView.shared(), survey).plan()))) {
          assertEquals(Note.SAVE_OPEN_RECORDS, steps.get(0), steps::toString);
          assertTrue(
              Collections.disjoint(
                  steps,
                  List.of(
                      Note.WAIT_FOR_TRANSACTION,
                      Note.STOP_PRODUCER,
                      Note.RELEASE_CONSUMERS,
                      ClusterAction.ABORT_TRANSACTION,
                      ClusterAction.COMMIT_TRANSACTION)),
              steps::toString);
        }
      }
    }
  }

  @Test
  void noCommandWaitsForLateDataThatHasJoinedTheNextTransaction() throws IOException {
    Map<String, WrittenBroker> bySign =
        Map.of(
            "stamped before the abort", ended(false).data(0, 11.5).entry(ONGOING, 0, 14),
            "the aborted transaction's only batch",
                new WrittenBroker()
                    .entry(ONGOING, 0, 10)
                    .decided(false, 0, 12)
                    .marker(PRODUCER, 0, 12.1, false)
                    .data(0, 10)
                    .entry(ONGOING, 0, 14),
            "a marker seconds before the start",
                ended(true).data(0, LONG_AGO).goesOn(14).entry(ONGOING, 0, 17),
            "a marker a minute before the start",
                ended(true).data(0, LONG_AGO).goesOn(14).entry(ONGOING, 0, 69));
    for (Map.Entry<String, WrittenBroker> each : bySign.entrySet()) {
      WrittenBroker broker = each.getValue().data(0, LONG_AGO);
      SurveyReport survey = survey(broker, broker);
      ComparisonReport comparison = compare(broker);
      assertTrue(survey.blocked().get(0).worst().isJoined(), each.getKey());
      assertEquals(Verdict.UNDETERMINED, comparison.verdict(), each.getKey());
      assertTrue(
          comparison.partitions().get(0).findings().stream()
              .anyMatch(finding -> finding.detail().mayBeExposedByNextCommit()),
          each.getKey());
      for (List<ActionType> steps :
          List.of(
              stepsAboutProducers(check(broker)),
              steps(Comparison.resultOf(EvidenceView.shared(), comparison).plan()),
              steps(OpenTransactionResults.of(EvidenceView.shared(), survey).plan()))) {
        assertEquals(
            List.of(Note.SAVE_OPEN_RECORDS, Note.STOP_PRODUCER),
            steps.stream().filter(step -> step != FileAction.REBUILD_INDEXES).toList(),
            each.getKey());
      }
    }
  }

  @Test
  void withoutAMeasurementEqualClocksAreAssumedOnlyAfterAnAbort() throws IOException {
    for (boolean isCommit : List.of(false, true)) {
      WrittenBroker broker =
          new WrittenBroker()
              .compactedEntries(3)
              .data(0, LONG_AGO)
              .marker(PRODUCER, 0, 12, isCommit)
              .data(0, LONG_AGO)
              .goesOn(14)
              .entry(ONGOING, 0, 17)
              .data(0, LONG_AGO);
      assertEquals(
          isCommit ? Reason.RUNNING : Reason.BEGAN_EARLIER,
          survey(broker).blocked().get(0).worst().reason());
      assertEquals(isCommit ? Verdict.CONSISTENT : Verdict.UNDETERMINED, compare(broker).verdict());
    }
  }

  @Test
  void withoutTheCoordinatorsLogRecordsThatMayBeJoinedAreSaved() throws IOException {
    Map<String, WrittenBroker> bySign =
        Map.of(
            "an outage",
            new WrittenBroker().data(0, 10).outage().data(0, 20),
            "an outage after the last batch of a newer client",
            abortedWithoutEntries(1).data(1, 13).outage(20, 30).withMetadataLog(),
            "two producer epochs",
            new WrittenBroker().data(0, 10).data(1, 20),
            "longer than any transaction",
            new WrittenBroker().data(0, 10).goesOn(11).goesOn(HOUR).data(0, HOUR),
            "stamped before the abort",
            abortedWithoutEntries(0).data(0, 11.5).data(0, 15));
    for (Map.Entry<String, WrittenBroker> each : bySign.entrySet()) {
      ComparisonReport comparison = compare(each.getValue());
      assertEquals(Verdict.UNDETERMINED, comparison.verdict(), each.getKey());
      for (Plan plan :
          List.of(
              Comparison.resultOf(EvidenceView.shared(), comparison).plan(),
              OpenTransactionResults.of(EvidenceView.shared(), survey(each.getValue())).plan())) {
        assertEquals(
            List.of(Note.SAVE_OPEN_RECORDS, Note.ASK_COORDINATOR),
            steps(plan).stream().filter(step -> step != FileAction.REBUILD_INDEXES).toList(),
            each.getKey());
      }
    }
  }

  @Test
  void withoutTheCoordinatorsLogAnOrdinaryTransactionRaisesNoDoubt() throws IOException {
    Map<String, WrittenBroker> byCause =
        Map.of(
            "a rolling restart",
            new WrittenBroker().data(0, 10).newLeader().data(0, 70),
            "two elections in an idle partition",
            new WrittenBroker().data(0, 10).newLeader().newLeader(),
            "all batches are equally old",
            new WrittenBroker().data(0, 10).data(0, 11).goesOn(12).goesOn(HOUR),
            "sent after the abort",
            abortedWithoutEntries(0).data(0, 13).data(0, 70),
            "its input always lags",
            new WrittenBroker()
                .data(0, 1)
                .marker(PRODUCER, 0, 8, true)
                .data(0, 3)
                .marker(PRODUCER, 0, 12, false)
                .data(0, 7)
                .data(0, 10),
            "its last batch lags too",
            abortedWithoutEntries(0).data(0, 11.5).goesOn(20).data(0, 19.5),
            "event timestamps, seconds after an abort",
            abortedWithoutEntries(0).data(0, LONG_AGO).goesOn(14).goesOn(40).data(0, LONG_AGO),
            "transaction.version=2",
            abortedWithoutEntries(1).data(1, 11.5).data(1, 60));
    for (Map.Entry<String, WrittenBroker> each : byCause.entrySet()) {
      assertEquals(Verdict.CONSISTENT, verdictOfTransactions(each.getValue()), each.getKey());
    }
  }

  private static WrittenBroker abortedWithoutEntries(int markerEpoch) {
    return new WrittenBroker().data(0, 11).marker(PRODUCER, markerEpoch, 12, false);
  }

  @Test
  void anOngoingEntryFromBeforeAnOutageIsNoReasonToWait() throws IOException {
    WrittenBroker copiedLater = new WrittenBroker().data(0, 11).goesOn(12).outage(62, 65);
    WrittenBroker coordinator = begun(0).goesOn(12).coordinatorGoesOn(60).withMetadataLog();
    Outlook outlook = survey(copiedLater, coordinator).blocked().get(0).worst();
    assertEquals(Reason.ENTRY_OLDER, outlook.reason());
    assertEquals(MissingState.Why.BEFORE_OUTAGE, outlook.missing().get(0).why());
    assertTrue(outlook.mayBeJoined());
    assertEquals(
        Reason.RUNNING,
        survey(copiedLater, coordinator.outage(62, 65)).blocked().get(0).worst().reason());
  }

  @Test
  void aProducerThatHasGoneOnAfterALostMarkerIsNotStopped() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .data(0, 1)
            .marker(PRODUCER, 1, 2, true)
            .data(1, 11)
            .outage()
            .data(2, 31);
    assertOutlook(
        Reason.MARKER_LOST_ON_ALL_REPLICAS,
        List.of(Note.SAVE_OPEN_RECORDS, Note.ASK_COORDINATOR, Note.FIND_OUTCOME),
        broker,
        broker);
    assertFalse(
        steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan())
            .contains(Note.HOLD_PRODUCER));
  }

  @Test
  void aBlockedCoordinatorIsBroughtBackBeforeTheLaterTransactionCommits() throws IOException {
    for (int isrSize : List.of(0, 1, 3)) {
      WrittenBroker broker =
          begun(2)
              .outage(12, 20)
              .decided(true, 1, 15)
              .entry(ONGOING, 1, 30)
              .data(1, 31)
              .isr("__transaction_state", new Isr(isrSize, 2))
              .metadataEnds(32)
              .running();
      List<ActionType> expected =
          new ArrayList<>(
              List.of(
                  Note.SAVE_OPEN_RECORDS,
                  Note.KEEP_COMMITTED_TRANSACTION,
                  Note.COMMIT_LATER_TRANSACTION));
      if (isrSize < 2) {
        expected.add(2, Note.RESTORE_ISR);
      }
      assertOutlook(Reason.MARKER_LOST_ON_ALL_REPLICAS, expected, broker, broker, broker);
    }
  }

  @Test
  void afterTheTimeoutTheCommitBeginsBeforeTheCoordinatorIsBack() throws IOException {
    for (int isrSize : List.of(0, 1)) {
      WrittenBroker broker =
          begun(2)
              .outage(12, 20)
              .decided(true, 1, 15)
              .entry(ONGOING, 1, 30)
              .data(1, 31)
              .isr("__transaction_state", new Isr(isrSize, 2))
              .metadataEnds(100)
              .running();
      assertOutlook(
          Reason.MARKER_LOST_ON_ALL_REPLICAS,
          List.of(
              Note.SAVE_OPEN_RECORDS,
              Note.KEEP_COMMITTED_TRANSACTION,
              Note.COMMIT_BEFORE_COORDINATOR,
              Note.RESTORE_ISR),
          broker,
          broker,
          broker);
    }
  }

  /** A fetch stores the metadata log in a directory of the controller. */
  @Test
  void theListingOfOneReplicaUsesTheControllersMetadataLog() throws IOException {
    Path logDir = write(begun(0).outage(12, 28).decided(false, 0, 15).goesOn(100)).get(0).get(0);
    Path controller = Files.createDirectory(logDir.resolveSibling("controller-9"));
    Files.move(logDir.resolve("__cluster_metadata-0"), controller.resolve("__cluster_metadata-0"));
    for (List<Path> others : List.of(List.of(logDir), List.of(logDir, controller))) {
      TransactionsReport report =
          TransactionListing.run(
              EvidenceView.shared(),
              new TransactionsRequest(
                  List.of(logDir), Optional.of("foo-0"), TransactionFilter.ALL, 100),
              new OtherBrokers(others, OptionalInt.of(1), OpenOnBrokers.NONE),
              BrokerNames.STORED,
              Progress.NONE);
      assertEquals(
          others.contains(controller),
          report.fates().open().get(0).lostOnAll().stream()
              .anyMatch(each -> each.event() == LifeEvent.NO_LEADER));
    }
  }

  @Test
  void theProducerOfAbortedRecordsIsStoppedBeforeAnyStepStartsABroker() throws IOException {
    WrittenBroker broker =
        begun(2)
            .data(99, 0, 11.5, 1)
            .outage(12, 20)
            .decided(false, 1, 15)
            .entry(ONGOING, 1, 30)
            .data(1, 31)
            .isr("__transaction_state", new Isr(0, 2))
            .metadataEnds(32)
            .running();
    List<ActionType> order = List.of(Note.STOP_PRODUCER, Note.ASK_COORDINATOR, Note.RESTORE_ISR);
    Plan plan =
        OpenTransactionResults.of(EvidenceView.shared(), survey(broker, broker, broker)).plan();
    assertEquals(order, steps(plan).stream().filter(order::contains).toList());
  }

  @Test
  @Tag(Effort.SLOW)
  void aTransactionAfterAnAbortIsNotDoubtedWithoutASign() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      boolean hasEntries = random.nextBoolean();
      WrittenBroker broker =
          hasEntries ? ended(false).entry(ONGOING, 0, 12.3) : abortedWithoutEntries(0);
      if (random.nextInt(5) == 0) {
        broker.logAppendTime().data(0, 12.31);
      } else {
        broker.data(0, List.of(LONG_AGO, 5.0, 11.0, 11.98, HOUR).get(random.nextInt(5)));
      }
      int isrSize = List.of(0, 1, 3, 3).get(random.nextInt(4));
      broker
          .goesOn(55)
          .isr("foo", new Isr(3, 2))
          .isr("__transaction_state", new Isr(isrSize, 2))
          .metadataEnds(60)
          .running();
      String name = "seed " + seed;
      Outlook outlook = survey(broker).blocked().get(0).worst();
      assertFalse(outlook.isJoined() || outlook.mayBeJoined(), name);
      assertEquals(Verdict.CONSISTENT, verdictOfTransactions(broker), name);
      if (isrSize == 3) {
        assertEquals(List.of(), timeoutsIn(check(broker)), name);
      }
    }
  }

  @Test
  void aBlockedCoordinatorRaisesNoQuestionAboutKillingTheProducerOfCommittedRecords()
      throws IOException {
    WrittenBroker other =
        new WrittenBroker()
            .data(0, 11)
            .marker(PRODUCER, 0, 15.1, true)
            .data(0, 22)
            .marker(PRODUCER, 0, 25.1, false)
            .data(0, LONG_AGO)
            .goesOn(26);
    WrittenBroker broker =
        new WrittenBroker()
            .beside(other)
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .outage(12, 28)
            .decided(true, 0, 15)
            .entry(ONGOING, 0, 21)
            .decided(false, 0, 25)
            .entry(ONGOING, 0, 30)
            .data(0, 31)
            .isr("__transaction_state", new Isr(1, 2))
            .metadataEnds(32)
            .running();
    List<ActionType> steps =
        steps(
            OpenTransactionResults.of(EvidenceView.shared(), survey(broker, broker, broker))
                .plan());
    assertTrue(steps.contains(Note.KEEP_SHARED_PRODUCER), steps::toString);
    assertFalse(steps.contains(Note.DECIDE_BEFORE_COORDINATOR), steps::toString);
  }

  @Test
  void eventTimestampsNeedNoStepSecondsAfterAnAbortAndRaiseNoDoubtAfterACommit()
      throws IOException {
    for (boolean isCommit : List.of(false, true)) {
      WrittenBroker broker =
          ended(isCommit).entry(ONGOING, 0, 13).data(0, LONG_AGO).isr("foo", new Isr(3, 2));
      assertOutlook(
          Reason.RUNNING, isCommit ? WAIT : List.of(), broker.metadataEnds(isCommit ? 60 : 20));
    }
    WrittenBroker appendedLater =
        ended(false).entry(ONGOING, 0, 13).goesOn(14).data(0, LONG_AGO).goesOn(60);
    assertOutlook(Reason.RUNNING, WAIT, appendedLater);
  }

  @Test
  void noProducerIsStoppedWhileItsCommittedRecordsAreOpenInAnotherPartition() throws IOException {
    for (boolean isCommit : List.of(false, true)) {
      WrittenBroker other =
          new WrittenBroker()
              .data(0, 11)
              .marker(PRODUCER, 1, 20.1, isCommit)
              .data(1, 22)
              .outage()
              .data(2, 31);
      WrittenBroker broker =
          new WrittenBroker()
              .protocol(2)
              .beside(other)
              .entry(ONGOING, 0, 10)
              .data(0, 11)
              .decided(isCommit, 1, 20)
              .entry(ONGOING, 1, 21)
              .decided(false, 2, 25)
              .outage()
              .entry(ONGOING, 2, 30)
              .data(2, 31);
      ComparisonReport comparison =
          Comparison.run(
              ComparisonRequest.builder()
                  .brokers(write(broker, broker))
                  .topic("foo")
                  .threads(1)
                  .memoryBytes(64L << 20)
                  .listedFindings(100)
                  .build(),
              Progress.NONE);
      for (Plan plan :
          List.of(
              Comparison.resultOf(EvidenceView.shared(), comparison).plan(),
              OpenTransactionResults.of(EvidenceView.shared(), survey(broker, broker)).plan())) {
        assertEquals(!isCommit, steps(plan).contains(Note.STOP_PRODUCER), plan::toString);
        assertEquals(
            isCommit,
            plan.actions().stream()
                .anyMatch(each ->
                    PlanWords.of(each)
                        .title()
                        .startsWith(
                            "Do not stop producer 7 to hide the first open records in foo-1")),
            plan::toString);
      }
    }
  }

  @Test
  void aFetchThatStopsAtAStuckHighWatermarkDoesNotDateTheEntries() throws IOException {
    for (long logEndOffset : List.of(3L, 4L)) {
      List<Path> logDirs = write(ended(true)).get(0);
      Files.write(
          logDirs.get(0).resolve("__transaction_state-0").resolve(FetchedReplica.FILE_NAME),
          new FetchedReplica(
                  FetchManifest.VERSION,
                  ms(HOUR),
                  ms(HOUR),
                  0,
                  0,
                  3,
                  3,
                  logEndOffset,
                  0,
                  true,
                  true,
                  List.of(),
                  null,
                  null,
                  logEndOffset)
              .toJson());
      StateCoverage coverage =
          TransactionCoordinatorLog.readAll(EvidenceView.shared(), logDirs, 1).coverage().get(0);
      assertEquals(logEndOffset == 3 ? ms(HOUR) : -1, coverage.fetchedFromMs());
      assertEquals(logEndOffset > 3, coverage.lacksTail());
      assertEquals(logEndOffset == 3, coverage.asOfMs() == ms(HOUR));
    }
  }

  @Test
  void aLateCoordinatorDoesNotHideJoinedRecords() throws IOException {
    WrittenBroker broker =
        ended(false).data(0, 11.5).entry(ONGOING, 0, 14).data(0, 14).coordinatorGoesOn(600);
    assertOutlook(
        Reason.COORDINATOR_LATE,
        List.of(Note.SAVE_OPEN_RECORDS, Note.DECIDE_BEFORE_COORDINATOR, Note.CHECK_COORDINATOR),
        broker);
    assertEquals(Verdict.UNDETERMINED, compare(broker).verdict());
  }

  @Test
  void aRestartDoesNotHideTheMarkerAfterLateData() throws IOException {
    WrittenBroker broker =
        ended(true)
            .data(0, LONG_AGO)
            .goesOn(14)
            .entry(ONGOING, 0, 17)
            .data(0, LONG_AGO)
            .snapshot(3)
            .newLeader();
    assertOutlook(
        Reason.BEGAN_EARLIER, List.of(Note.SAVE_OPEN_RECORDS, Note.STOP_PRODUCER), broker, broker);
  }

  @Test
  void aHealthyProducersEarlyTimestampsRaiseNoDoubt() throws IOException {
    Map<String, WrittenBroker> byCause =
        Map.of(
            "it repeats the aborted records",
            ended(false).entry(ONGOING, 0, 20).data(0, 11),
            "it repeats aborted records that are compacted away",
            new WrittenBroker()
                .entry(ONGOING, 0, 10)
                .gap()
                .decided(false, 0, 12)
                .marker(PRODUCER, 0, 12.1, false)
                .entry(ONGOING, 0, 20)
                .data(0, 11),
            "it catches up after a pause",
            ended(true).entry(ONGOING, 0, 90).data(0, 13),
            "it catches up after an abort",
            ended(false).entry(ONGOING, 0, 90).data(0, 13),
            "it waits for a delayed ABORT",
            begun(0)
                .entry(TransactionStatus.PREPARE_ABORT, 0, 12)
                .marker(PRODUCER, 0, 25, false)
                .entry(TransactionStatus.COMPLETE_ABORT, 0, 25.1)
                .entry(ONGOING, 0, 25.2)
                .data(0, 12.1),
            "it was restarted with a backlog",
            ended(true).entry(EMPTY, 1, 600).entry(ONGOING, 1, 601).data(1, 13),
            "its input always lags",
            new WrittenBroker()
                .entry(ONGOING, 0, 100)
                .data(0, 10)
                .decided(true, 0, 101)
                .marker(PRODUCER, 0, 101.1, true)
                .entry(ONGOING, 0, 300)
                .data(0, 200),
            "the leader's clock is ten minutes behind",
            begun(0)
                .decided(true, 0, 12)
                .marker(PRODUCER, 0, 12.1 - 600, true)
                .entry(ONGOING, 0, 20)
                .data(0, 20)
                .goesOn(21 - 600));
    for (Map.Entry<String, WrittenBroker> each : byCause.entrySet()) {
      assertEquals(
          Reason.RUNNING, survey(each.getValue()).blocked().get(0).worst().reason(), each.getKey());
      assertEquals(Verdict.CONSISTENT, verdictOfTransactions(each.getValue()), each.getKey());
      assertEquals(List.of(), timeoutsIn(check(each.getValue())), each.getKey());
    }
  }

  @Test
  void oldTimestampsAndAChangeOfLeaderDoNotMakeRecordsJoined() throws IOException {
    assertOutlook(
        Reason.RUNNING,
        WAIT,
        ended(true).entry(ONGOING, 0, 90).data(0, LONG_AGO).newLeader().data(0, LONG_AGO));
  }

  @Test
  void eachOpenTransactionIsExportedWithoutOtherProducersRecords() throws IOException {
    WrittenBroker broker = begun(0).data(OTHER, 0, 12, 1).data(0, 13);
    Action save =
        OpenTransactionResults.of(EvidenceView.shared(), survey(broker)).plan().actions().get(0);
    assertEquals(Map.of(PRODUCER, 0L, OTHER, 2L), save.targets().get(0).startOffsetsByProducer());
    assertTrue(
        PlanWords.of(save).toString().contains("--transaction foo-0:7:0, --transaction foo-0:8:2"));
  }

  @Test
  void openRecordsBelowTheLogStartAreSavedToo() throws IOException {
    SurveyReport survey = survey(begun(0).deleteRecords().data(0, 13));
    Action save = OpenTransactionResults.of(EvidenceView.shared(), survey).plan().actions().get(0);
    assertTrue(PlanWords.of(save).toString().contains("--transaction foo-0:7:0"));
  }

  @Test
  void aLongTimeoutIsNoReasonToAbort() throws IOException {
    WrittenBroker broker =
        new WrittenBroker().timeout(3_600_000).entry(ONGOING, 0, 10).data(0, 11).goesOn(HOUR / 2);
    assertOutlook(Reason.RUNNING, WAIT, broker);
    assertEquals(WAIT, steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan()));
  }

  @Test
  void theComparisonWarnsWhileThereIsTimeToRestoreAJob() throws IOException {
    for (int timeoutMinutes : List.of(1, 3, 15, 60)) {
      for (double share : List.of(0.1, 0.6, 0.9)) {
        double ageSeconds = 60 * timeoutMinutes * share;
        WrittenBroker broker =
            new WrittenBroker()
                .timeout(60_000 * timeoutMinutes)
                .entry(ONGOING, 0, 10)
                .data(0, 11)
                .goesOn(10 + ageSeconds);
        assertEquals(
            share > 0.5 && ageSeconds > 120 ? WAIT : List.of(),
            steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan()),
            ageSeconds + " s of " + timeoutMinutes + " min");
      }
    }
  }

  @Test
  void aStuckTransactionHidesNoTimeoutBehindIt() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .timeout(3_600_000)
            .marker(99, 1, 1, false)
            .data(99, 0, 2, 1)
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .goesOn(HOUR / 2);
    Action save =
        Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan().actions().get(0);
    assertEquals(Note.SAVE_OPEN_RECORDS, save.type());
    assertEquals(Map.of(99L, 1L, PRODUCER, 2L), save.targets().get(0).startOffsetsByProducer());
  }

  @Test
  void noStepWaitsForATimeoutBeforeALostMarkerIsWritten() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .protocol(2)
            .timeout(3_600_000)
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .decided(true, 1, 15)
            .outage(12, 20)
            .entry(99, ONGOING, 0, 30)
            .data(99, 0, 31, 1)
            .goesOn(HOUR / 2)
            .coordinatorGoesOn(HOUR / 2 + 60);
    List<ActionType> order =
        List.of(
            Note.SAVE_OPEN_RECORDS, ClusterAction.COMMIT_TRANSACTION, Note.WAIT_FOR_TRANSACTION);
    assertEquals(
        order,
        steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan()).stream()
            .filter(order::contains)
            .toList());
  }

  @Test
  void aDoubtAboutJoinedRecordsKeepsNoJobFromItsRestore() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .compactedEntries(2)
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .outage()
            .goesOn(20)
            .coordinatorGoesOn(66);
    assertTrue(
        OpenTransactionResults.of(EvidenceView.shared(), survey(broker, broker))
            .plan()
            .actions()
            .stream()
            .filter(each -> each.type() == Note.FIND_OUTCOME)
            .anyMatch(
                each -> PlanWords.of(each).title().contains("restore it before the timeout")));
  }

  @Test
  void aCoordinatorThatIsLate() throws IOException {
    List<ActionType> check = List.of(Note.SAVE_OPEN_RECORDS, Note.CHECK_COORDINATOR);
    assertOutlook(Reason.COORDINATOR_LATE, check, begun(2).goesOn(HOUR));
    assertEquals(
        check,
        steps(Comparison.resultOf(EvidenceView.shared(), compare(begun(2).goesOn(HOUR))).plan()));
    assertOutlook(
        Reason.ENDING,
        List.of(Note.WAIT_FOR_TRANSACTION),
        begun(2).entry(PREPARE_COMMIT, 1, 12).highWatermarkStays());
    assertOutlook(
        Reason.COORDINATOR_LATE,
        List.of(Note.KEEP_COMMITTED_TRANSACTION, Note.CHECK_COORDINATOR),
        begun(2).entry(PREPARE_COMMIT, 1, 12).highWatermarkStays().goesOn(HOUR));
  }

  private List<Finding> findingsOfCheck(WrittenBroker broker) throws IOException {
    return check(broker).partitions().stream().flatMap(each -> each.findings().stream()).toList();
  }

  private Outlook outlookOf(WrittenBroker broker) throws IOException {
    return survey(broker).blocked().get(0).worst();
  }

  /** The summary names the provisos, and only a finding without any is proven. */
  private static void assertFinding(
      List<Finding> findings, FindingKind kind, Set<Proviso> provisos) {
    Finding finding =
        findings.stream()
            .filter(each -> each.kind() == kind)
            .findFirst()
            .orElseThrow(() ->
                new AssertionError(
                    kind + " is not among " + findings.stream().map(Finding::summary).toList()));
    assertEquals(provisos, finding.detail().open().provisos());
    assertTrue(finding.summary().endsWith(Proviso.unless(provisos)), finding.summary());
    assertEquals(
        provisos.isEmpty() ? FindingCertainty.PROVEN : FindingCertainty.PROBABLE,
        finding.certainty());
  }

  @Test
  void theMetadataLogDatesOnlyThePartitionsOfAStoppedBroker() throws IOException {
    WrittenBroker broker = begun(2).withMetadataLog().isr("foo", new Isr(3, 2)).metadataEnds(HOUR);
    assertEquals(Reason.COORDINATOR_LATE, outlookOf(broker).reason());
    assertEquals(new Caveats(Set.of(), false, false), outlookOf(broker).caveats());
    assertFinding(
        compare(broker).partitions().get(0).findings(), FindingKind.OPEN_ON_ALL_REPLICAS, Set.of());

    Set<Proviso> older = Set.of(Proviso.OLDER_PARTITION);
    assertEquals(new Caveats(older, true, false), outlookOf(broker.running()).caveats());
    assertFinding(
        compare(broker).partitions().get(0).findings(), FindingKind.OPEN_ON_ALL_REPLICAS, older);

    assertEquals(new Caveats(Set.of(), false, false), outlookOf(broker.goesOn(HOUR)).caveats());
  }

  @Test
  void dataThatOnlyTheClocksPutBeforeItsTransactionIsMostLikelyLate() throws IOException {
    WrittenBroker broker =
        ended(false).data(0, 13).goesOn(14).entry(ONGOING, 0, 300).coordinatorGoesOn(301);
    Set<Proviso> jump = Set.of(Proviso.CLOCK_JUMP);
    assertEquals(Reason.LATE_DATA, outlookOf(broker).reason());
    assertEquals(jump, outlookOf(broker).caveats().provisos());
    assertFinding(
        compare(broker).partitions().get(0).findings(), FindingKind.OPEN_ON_ALL_REPLICAS, jump);

    assertFalse(
        outlookOf(ended(false).data(0, 13).entry(EMPTY, 1, 20).entry(ONGOING, 1, 21))
            .isOnlyLikely());
  }

  @Test
  void theCopyOfARunningBrokerMayHaveSkippedTheSegmentWithTheMarker() throws IOException {
    WrittenBroker broker =
        begun(2).decided(true, 1, 12).gap().rolls().goesOn(100).goesOn(HOUR).cleanedToHere();
    assertFinding(findingsOfCheck(broker), FindingKind.HANGING_TRANSACTION, Set.of());

    Set<Proviso> skipped = Set.of(Proviso.SKIPPED_SEGMENT);
    assertEquals(skipped, outlookOf(broker.running()).caveats().provisos());
    List<Finding> findings = findingsOfCheck(broker);
    assertFinding(findings, FindingKind.HANGING_TRANSACTION, skipped);
    assertFinding(findings, FindingKind.LONG_RUNNING_TRANSACTION, skipped);

    assertFalse(outlookOf(broker.snapshot(0)).isOnlyLikely());
  }

  @Test
  void aPrepareEntryAloneShowsOnlyTheMostLikelyOutcome() throws IOException {
    Outlook prepared = outlookOf(begun(2).entry(PREPARE_COMMIT, 1, 12).highWatermarkStays());
    assertEquals(true, prepared.isCommitted());
    assertTrue(prepared.isOutcomeOnlyLikely());
    assertFalse(prepared.isOnlyLikely());
    SurveyReport late =
        survey(begun(2).entry(PREPARE_COMMIT, 1, 12).highWatermarkStays().goesOn(HOUR));
    assertTrue(
        OpenTransactionResults.of(EvidenceView.shared(), late).plan().actions().stream()
            .anyMatch(
                action -> PlanWords.of(action).title().endsWith("it was most likely committed")));

    Outlook complete = outlookOf(begun(2).decided(true, 1, 12).goesOn(HOUR));
    assertEquals(true, complete.isCommitted());
    assertFalse(complete.isOutcomeOnlyLikely());
  }

  @Test
  void onlyAnOlderClientsBatchWithAnotherDateMayHaveComeLate() throws IOException {
    for (int protocol : List.of(0, 2)) {
      assertFalse(outlookOf(begun(protocol)).caveats().mayBeginLate());
      Outlook dated =
          outlookOf(
              new WrittenBroker()
                  .protocol(protocol)
                  .entry(EMPTY, 0, 0)
                  .entry(ONGOING, 0, 300)
                  .data(0, 11));
      assertEquals(Reason.RUNNING, dated.reason());
      assertEquals(protocol == 0, dated.caveats().mayBeginLate());
    }
  }

  /** Waiting helps only if both partitions accept writes with acks=all. */
  @Test
  void noTransactionEndsBelowMinIsr() throws IOException {
    Isr whole = new Isr(3, 2);
    for (String topic : List.of("foo", "__transaction_state")) {
      for (int size = 1; size <= 3; size++) {
        for (Integer minIsr : Arrays.asList(null, 1, 2, 3, 4)) {
          boolean isBelow = minIsr != null && size < Math.min(minIsr, 3);
          Reason reason =
              isBelow
                  ? Reason.BELOW_MIN_ISR
                  : minIsr == null && size == 1 ? Reason.MIN_ISR_UNKNOWN : Reason.RUNNING;
          WrittenBroker broker =
              begun(2)
                  .running()
                  .isr("foo", whole)
                  .isr("__transaction_state", whole)
                  .isr(topic, new Isr(size, minIsr));
          Outlook outlook =
              assertOutlook(
                  reason,
                  reason == Reason.RUNNING
                      ? List.of()
                      : List.of(Note.SAVE_OPEN_RECORDS, Note.RESTORE_ISR),
                  broker);
          assertFalse(outlook.isAbandoned());
          assertEquals(
              reason == Reason.RUNNING
                  ? List.of()
                  : List.of(topic + "-0 lacks " + List.of(1, 2, 3).subList(size, 3)),
              outlook.shortIsrs().stream()
                  .map(each -> each.partition("foo-0") + " lacks " + each.awaited())
                  .toList());
        }
      }
    }
  }

  /** A coordinator that returns after the timeout aborts within seconds. */
  @Test
  @Tag(Effort.SLOW)
  void openRecordsAreSavedBeforeAnyStepThatLetsTheirCoordinatorAbort() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      String blockedTopic = random.nextInt(3) == 0 ? "foo" : "__transaction_state";
      int isrSize = random.nextInt(2);
      boolean hasEntry = blockedTopic.equals("foo") || isrSize == 1 || random.nextBoolean();
      double copied = blockedTopic.equals("foo") || random.nextBoolean() ? 20 : HOUR / 6;
      WrittenBroker broker =
          (hasEntry ? begun(2 * random.nextInt(2)) : new WrittenBroker().data(0, 11))
              .isr("foo", new Isr(3, 2))
              .isr("__transaction_state", new Isr(3, 2))
              .isr(blockedTopic, new Isr(isrSize, 2))
              .metadataEnds(copied)
              .running();
      String name = "seed " + seed;
      Optional<FindingDetail.Timeout> timeout =
          Optional.of(new FindingDetail.Timeout(PRODUCER, ms(70), 2, copied > 70))
              .filter(any -> hasEntry);
      SurveyReport survey = survey(broker);
      assertEquals(timeout, survey.blocked().get(0).worst().timeout(), name);
      ComparisonReport comparison = compare(broker);
      assertEquals(
          List.of(timeout),
          comparison.partitions().get(0).findings().stream()
              .filter(each -> each.kind() == FindingKind.OPEN_ON_ALL_REPLICAS)
              .map(each -> Optional.ofNullable(each.detail().timeout()))
              .toList(),
          name);
      for (Plan plan :
          List.of(
              Comparison.resultOf(EvidenceView.shared(), comparison).plan(),
              OpenTransactionResults.of(EvidenceView.shared(), survey).plan())) {
        assertEquals(Note.SAVE_OPEN_RECORDS, steps(plan).get(0), name);
        assertEquals(
            copied < 70 || !hasEntry,
            PlanWords.of(plan.actions().get(0)).title().contains("Flink"),
            name);
      }
    }
  }

  @Test
  void aPrepareEntryIsAnOutcomeOnlyIfItsPartitionHasCommittedIt() throws IOException {
    for (int protocol : List.of(0, 2)) {
      for (TransactionStatus prepare : List.of(PREPARE_COMMIT, TransactionStatus.PREPARE_ABORT)) {
        WrittenBroker without = begun(protocol).highWatermarkStays();
        WrittenBroker with = begun(protocol).highWatermarkStays().entry(prepare, protocol / 2, 12);
        for (WrittenBroker[] brokers :
            new WrittenBroker[][] {{with}, {with, without}, {with, with, without}}) {
          assertUndecided(Reason.RUNNING, brokers);
          List<Path> logDirs = write(brokers).stream().flatMap(List::stream).toList();
          assertEquals(
              Optional.empty(),
              TransactionCoordinatorLog.readAll(EvidenceView.shared(), logDirs, 1)
                  .transactionsOf(PRODUCER)
                  .get(0)
                  .isCommit());
        }
        // The checkpoints of a healthy cluster are some seconds old.
        assertTrue(survey(with, with).blocked().get(0).worst().isMarkerPending());
        assertEquals(Verdict.CONSISTENT, compare(with).verdict());
        assertTrue(
            survey(with.highWatermarkStays(), without).blocked().get(0).worst().isMarkerPending());
      }
    }
  }

  @Test
  void theAppendOfAPrepareEntryBelowTheHighWatermarkMayHaveFailedToo() throws IOException {
    Supplier<WrittenBroker> prepared =
        () -> begun(2).entry(PREPARE_COMMIT, 1, 12).highWatermarkStays().running();
    assertUndecided(Reason.BELOW_MIN_ISR, prepared.get().isr("__transaction_state", new Isr(1, 2)));
    assertUndecided(Reason.COORDINATOR_LATE, prepared.get().goesOn(80));
  }

  private void assertUndecided(Reason reason, WrittenBroker... brokers) throws IOException {
    SurveyReport report = survey(brokers);
    Outlook outlook = report.blocked().get(0).worst();
    assertEquals(reason, outlook.reason());
    assertNull(outlook.isCommitted());
    assertEquals(ms(70), outlook.abortsAtMs());
    assertTrue(outlook.mayPrepareHaveFailed());
    assertEquals(
        Note.SAVE_OPEN_RECORDS,
        steps(OpenTransactionResults.of(EvidenceView.shared(), report).plan()).get(0));
  }

  @Test
  void aPendingMarkerWaitsOnlyForTheIsrOfItsPartition() throws IOException {
    Supplier<WrittenBroker> committed =
        () ->
            begun(2)
                .entry(PREPARE_COMMIT, 1, 12)
                .highWatermarkStays()
                .isr("foo", new Isr(3, 2))
                .isr("__transaction_state", new Isr(3, 2));
    List<ActionType> restore = List.of(Note.KEEP_COMMITTED_TRANSACTION, Note.RESTORE_ISR);
    for (Isr isr : List.of(new Isr(2, 3), new Isr(0, null))) {
      WrittenBroker blocked = committed.get().running().isr("foo", isr);
      assertOutlook(Reason.BELOW_MIN_ISR, restore, blocked);
      // An ISR from before the partition's last marker explains nothing.
      assertEquals(
          Reason.COORDINATOR_LATE, survey(blocked.goesOn(HOUR)).blocked().get(0).worst().reason());
      assertOutlook(Reason.BELOW_MIN_ISR, restore, blocked.metadataEnds(2 * HOUR));
      assertFalse(hangsByCheck(blocked));
    }
    assertEquals(
        restore,
        steps(
            Comparison.resultOf(
                    EvidenceView.shared(),
                    compare(committed.get().running().isr("foo", new Isr(2, 3))))
                .plan()));

    // The Prepare entry is replicated, so the markers are on their way.
    WrittenBroker sending = committed.get().running().isr("__transaction_state", new Isr(2, 3));
    assertOutlook(Reason.ENDING, List.of(), sending, sending, sending);
    // The brokers of a stopped cluster have left the ISRs one after the other.
    assertOutlook(Reason.ENDING, List.of(), committed.get().isr("foo", new Isr(1, 2)));
  }

  @Test
  void theNextTransactionDoesNotHideOneThatWasCompletedWithoutALeader() throws IOException {
    WrittenBroker broker =
        begun(0).running().isr("foo", new Isr(0, null)).isr("__transaction_state", new Isr(3, 2));
    assertNull(survey(broker).blocked().get(0).worst().completedMs());
    broker.entry(PREPARE_COMMIT, 0, 12).entry(COMPLETE_COMMIT, 0, 13).entry(ONGOING, 0, 14);
    assertNotNull(survey(broker).blocked().get(0).worst().completedMs());
  }

  @Test
  void nobodyIsToldToWriteTheMarkerThatTheCoordinatorIsSending() throws IOException {
    Plan plan =
        OpenTransactionResults.of(
                EvidenceView.shared(),
                survey(begun(2).entry(PREPARE_COMMIT, 1, 12).highWatermarkStays().goesOn(HOUR)))
            .plan();
    String words = PlanWords.of(plan.actions().get(1)).toString();
    assertTrue(words.contains("It writes the COMMIT marker by itself"), words);
    assertFalse(words.contains("by hand"), words);
  }

  @Test
  void twoPhaseCommitHasNoTimeout() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .protocol(2)
            .timeout(Integer.MAX_VALUE)
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .goesOn(HOUR);
    List<ActionType> finish = List.of(Note.FINISH_TWO_PHASE_COMMIT);
    assertNull(assertOutlook(Reason.NO_TIMEOUT, finish, broker).abortsAtMs());
    assertEquals(finish, steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan()));
  }

  @Test
  void aFinishedTransactionIsNeverAbortedIfItWasCommitted() throws IOException {
    WrittenBroker committed = begun(2).decided(true, 1, 12).goesOn(100);
    List<ActionType> commit =
        List.of(Note.KEEP_COMMITTED_TRANSACTION, ClusterAction.COMMIT_TRANSACTION);
    assertOutlook(Reason.FINISHED, commit, committed, committed);
    WrittenBroker aborted = begun(2).decided(false, 1, 12).goesOn(100);
    assertOutlook(Reason.FINISHED, COMPARE_AND_ABORT, aborted, aborted);
  }

  @Test
  void aReplicaThatWasCopiedBeforeTheEndIsNotStuck() throws IOException {
    assertOutlook(Reason.ENDED_AFTER_COPY, ASK, begun(2).decided(false, 1, 12));
    assertEquals(
        List.of(),
        survey(begun(2), begun(2).decided(false, 1, 12).marker(PRODUCER, 1, 12.1, false))
            .blocked());
  }

  @Test
  void anEntryThatIsOlderThanTheDataProvesNothing() throws IOException {
    // With the second time the producer's clock is behind, and with the third the application sets
    // the timestamps.
    for (double dataSeconds : List.of(13.0, 11.5, LONG_AGO)) {
      for (boolean isCommit : List.of(true, false)) {
        WrittenBroker broker = ended(isCommit).data(0, dataSeconds).goesOn(14);
        assertOutlook(Reason.ENTRY_OLDER, ASK, broker);
        assertOutlook(Reason.ENTRY_OLDER, ASK, broker, broker);
        assertEquals(List.of(), compare(broker).partitions().get(0).findings());
        assertFalse(hangsByCheck(broker));
      }
    }
    assertOutlook(
        Reason.ENTRY_OLDER,
        ASK,
        begun(2).decided(true, 1, 12).marker(PRODUCER, 1, 12.1, true).data(1, 13));
  }

  @Test
  void anOngoingEntryOfAnEarlierTransactionGivesNoTime() throws IOException {
    WrittenBroker broker = begun(0).marker(PRODUCER, 0, 12, true).data(0, 200);
    assertNull(assertOutlook(Reason.ENTRY_OLDER, ASK, broker).abortsAtMs());
  }

  @Test
  void lateDataShowsOnceTheCoordinatorsLogGoesOn() throws IOException {
    WrittenBroker broker = ended(true).data(0, 11.5).goesOn(HOUR).coordinatorGoesOn(HOUR + 60);
    assertOutlook(Reason.LATE_DATA, COMPARE_AND_ABORT, broker);
    assertTrue(hangsByCheck(broker));
    assertEquals(
        List.of(ClusterAction.ABORT_TRANSACTION),
        steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan()));
    assertOutlook(
        Reason.LATE_DATA,
        ASK,
        new WrittenBroker().data(0, 1).marker(PRODUCER, 1, 2, false).data(0, 1.5));
  }

  @Test
  void dataThatTheCoordinatorNeverHeardOf() throws IOException {
    assertOutlook(
        Reason.NOT_RUNNING,
        COMPARE_AND_ABORT,
        new WrittenBroker().entry(EMPTY, 0, 0).data(0, 11).goesOn(12).coordinatorGoesOn(300));
  }

  @Test
  void onlyTheWholeTopicShowsThatAProducerIsForgotten() throws IOException {
    WrittenBroker broker = new WrittenBroker().data(0, 11).goesOn(12).coordinatorGoesOn(300);
    assertOutlook(Reason.NO_ENTRY, ASK, broker);
    // One recent partition says nothing of the others.
    assertOutlook(Reason.NO_ENTRY, ASK, broker.allStatePartitions());
    // Kafka's default number of partitions need not be this cluster's.
    assertOutlook(Reason.NO_ENTRY, ASK, broker.allCoordinatorsGoOn(300));
    // The entries of a commit can be gone too.
    assertOutlook(
        Reason.FORGOTTEN,
        List.of(Note.FIND_OUTCOME, Note.RELEASE_CONSUMERS),
        broker.withMetadataLog());
    assertFalse(
        steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan())
            .contains(ClusterAction.ABORT_TRANSACTION));
    assertOutlook(
        Reason.NO_ENTRY,
        ASK,
        new WrittenBroker().data(0, 11).coordinatorGoesOn(5).allStatePartitions());
  }

  @Test
  void theDataOfAReplacedOngoingEntryIsNotCalledLate() throws IOException {
    WrittenBroker broker = ended(true).entry(ONGOING, 0, 100).data(0, 101).forgets(110);
    assertOutlook(
        Reason.NOT_RUNNING, COMPARE_AND_ABORT, broker.coordinatorGoesOn(200).goesOn(HOUR));
  }

  @Test
  void noMarkerIsOnItsWayAfterAReplacedPrepareEntry() throws IOException {
    WrittenBroker broker = begun(0).entry(PREPARE_COMMIT, 0, 12).forgets(13).running();
    assertEquals(Reason.ENDED_AFTER_COPY, survey(broker).blocked().get(0).worst().reason());
  }

  @Test
  void nobodyIsToldToWaitForATransactionThatIsMonthsOld() throws IOException {
    assertOutlook(
        Reason.TOO_OLD, ASK, new WrittenBroker().data(0, 11).goesOn(12).goesOn(2000 * HOUR));
  }

  @Test
  void oldTimestampsDoNotMakeATransactionOld() throws IOException {
    assertOutlook(Reason.NO_ENTRY, ASK, new WrittenBroker().goesOn(1).data(0, LONG_AGO).goesOn(2));
    assertNull(assertOutlook(Reason.NO_ENTRY, ASK, new WrittenBroker().data(0, 11)).sinceMs());
  }

  @Test
  void anExpiredIdShowsThatATransactionHangsWhateverItsTimestamps() throws IOException {
    for (double dataSeconds : List.of(13.0, -24 * HOUR, 24 * HOUR)) {
      WrittenBroker broker = ended(false).data(0, dataSeconds).expires(300);
      assertOutlook(Reason.LATE_DATA, COMPARE_AND_ABORT, broker);
      assertTrue(hangsByCheck(broker));
      assertEquals(
          List.of(ClusterAction.ABORT_TRANSACTION),
          steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan()));
    }
  }

  @Test
  void aTransactionBelowTheLogStartStaysOpen() throws IOException {
    WrittenBroker broker = ended(false).data(0, 13).deleteRecords().goesOn(14);
    assertEquals(5, survey(broker).blocked().get(0).lastStableOffset());
    assertTrue(
        Checkup.run(
                CheckRequest.builder().broker(write(broker).get(0).get(0)).build(), Progress.NONE)
            .notExamined()
            .stream()
            .anyMatch(note -> note.why().startsWith("it begins at offset 3, below the log start")));
    broker.expires(300);
    assertEquals(
        3, assertOutlook(Reason.LATE_DATA, COMPARE_AND_ABORT, broker).data().firstOffset());
    assertTrue(hangsByCheck(broker));
    assertEquals(
        FindingKind.OPEN_ON_ALL_REPLICAS,
        compare(broker).partitions().get(0).findings().get(0).kind());
  }

  @Test
  void aWriteAfterSeveralCommitsWasNeverCommitted() throws IOException {
    WrittenBroker broker = ended(true);
    for (int seconds = 13; seconds < 15; seconds++) {
      broker
          .entry(ONGOING, 0, seconds)
          .data(0, seconds)
          .decided(true, 0, seconds + 0.5)
          .marker(PRODUCER, 0, seconds + 0.6, true);
    }
    broker.data(0, 20).goesOn(100).coordinatorGoesOn(200);
    assertNull(assertOutlook(Reason.LATE_DATA, COMPARE_AND_ABORT, broker).isCommitted());
  }

  @Test
  void lateDataIsNotAbortedWhileALaterTransactionRuns() throws IOException {
    WrittenBroker broker = ended(false).data(0, 13).entry(EMPTY, 1, 20).entry(ONGOING, 1, 21);
    assertOutlook(Reason.LATE_DATA, List.of(Note.SAVE_OPEN_RECORDS, Note.STOP_PRODUCER), broker);
    assertOutlook(
        Reason.LATE_DATA, List.of(Note.SAVE_OPEN_RECORDS, Note.STOP_PRODUCER), broker.data(1, 22));
  }

  @Test
  void aCommitThatAChangeOfLeaderMayHaveCutOffIsNotAborted() throws IOException {
    WrittenBroker broker =
        ended(true)
            .entry(ONGOING, 0, 13)
            .data(0, 13)
            .decided(true, 0, 14)
            .newLeader()
            .goesOn(100)
            .coordinatorGoesOn(200);
    Outlook outlook = survey(broker).blocked().get(0).worst();
    assertEquals(Reason.MARKER_LOST_ON_ALL_REPLICAS, outlook.reason());
    assertEquals(true, outlook.isCommitted());
    assertEquals(
        List.of(
            Note.HOLD_PRODUCER, Note.KEEP_COMMITTED_TRANSACTION, ClusterAction.COMMIT_TRANSACTION),
        steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan()));
  }

  /**
   * As Kafka Streams 3.9.1 leaves it: the new leader takes the retried batch of a transaction that
   * has timed out.
   */
  @Test
  void aBatchThatIsRetriedAfterASkippedAbortIsNotOfTheCommitBefore() throws IOException {
    WrittenBroker broker =
        ended(true)
            .entry(ONGOING, 0, 13)
            .data(0, 13)
            .decided(true, 0, 13.1)
            .entry(ONGOING, 0, 13.3)
            .decided(false, 1, 24)
            .newLeader()
            .data(0, 13.3)
            .goesOn(100)
            .coordinatorGoesOn(200);
    assertFalse(
        steps(Comparison.resultOf(EvidenceView.shared(), compare(broker)).plan())
            .contains(ClusterAction.ABORT_TRANSACTION));
    assertNull(survey(broker).blocked().get(0).worst().isCommitted());
  }

  @Test
  void recordsThatTheCleanerHasKeptWereCommitted() throws IOException {
    WrittenBroker broker =
        new WrittenBroker().data(0, 11).gap().goesOn(12).cleanedToHere().goesOn(13);
    List<ActionType> keep = List.of(Note.KEEP_COMMITTED_TRANSACTION);
    assertOutlook(Reason.CLEANER_PASSED, keep, broker, broker);
    ComparisonReport compared = compare(broker);
    PartitionReport partition = compared.partitions().get(0);
    assertEquals(FindingKind.OPEN_ON_ALL_REPLICAS, partition.findings().get(0).kind());
    assertTrue(
        partition
            .findings()
            .get(0)
            .summary()
            .contains("consumers are stuck, and waiting does not help"));
    assertEquals(
        List.of(),
        partition.notExamined().stream()
            .filter(note -> note.what().contains("transaction of producer"))
            .toList());
    assertEquals(keep, steps(Comparison.resultOf(EvidenceView.shared(), compared).plan()));
  }

  @Test
  void aMarkerThatAPowerFailureHasCutOffMayBeFetchedAgain() throws IOException {
    assertEquals(
        Reason.NO_ENTRY,
        survey(new WrittenBroker().running().data(0, 11).goesOn(12).cleanedToHere())
            .blocked()
            .get(0)
            .worst()
            .reason());
  }

  @Test
  void theCommitOfALaterTransactionIsNotTheOutcome() throws IOException {
    WrittenBroker broker =
        begun(0)
            .decided(false, 0, 12)
            .entry(ONGOING, 0, 13)
            .decided(true, 0, 14)
            .gap()
            .goesOn(HOUR)
            .coordinatorGoesOn(HOUR);
    assertEquals(false, assertOutlook(Reason.FINISHED, ASK, broker, broker).isCommitted());
  }

  @Test
  void aCleaningAfterTheCopyShowsNoLostMarker() throws IOException {
    List<List<Path>> brokers = write(new WrittenBroker().data(0, 11).goesOn(12).cleanedToHere());
    SurveyRequest request =
        new SurveyRequest(
            brokers,
            PartitionSelection.ALL,
            TransactionFilter.ALL,
            100,
            1,
            OptionalInt.empty(),
            BrokerNames.STORED);
    Supplier<Reason> reason =
        () ->
            TransactionSurvey.run(EvidenceView.shared(), request, (what, done, total) -> {})
                .blocked()
                .get(0)
                .worst()
                .reason();
    assertEquals(Reason.CLEANER_PASSED, reason.get());
    Files.writeString(
        brokers.get(0).get(0).resolve("replication-offset-checkpoint"), "0\n1\nfoo 0 500\n");
    assertEquals(Reason.NO_ENTRY, reason.get());
  }

  @Test
  void nothingIsAbortedThatHasEndedOnAnotherReplica() throws IOException {
    assertOutlook(
        Reason.REPLICAS_DIFFER,
        List.of(ClusterAction.COMPARE_FIRST),
        new WrittenBroker().data(0, 11).gap().goesOn(HOUR),
        new WrittenBroker().data(0, 11).marker(PRODUCER, 0, 12, true).goesOn(HOUR));
  }

  @Test
  void theOngoingEntryOfAStoppedBrokerIsNotTheCoordinatorsState() throws IOException {
    WrittenBroker running =
        new WrittenBroker().compactedEntries(5).coordinatorGoesOn(HOUR).data(0, 11);
    assertOutlook(Reason.ENDED_AFTER_COPY, ASK, begun(2).allStatePartitions(), running);
  }

  @Test
  void anOlderClientThatFinishedAfterTheCopyIsNotStuck() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .compactedEntries(5)
            .data(0, 11)
            .entry(ONGOING, 0, 200)
            .decided(true, 0, 201);
    assertOutlook(Reason.ENTRY_OLDER, ASK, broker);
  }

  @Test
  void aStuckTransactionComesBeforeAnOlderOneThatRuns() throws IOException {
    SurveyReport report =
        survey(begun(2).data(OTHER, 0, 12, 1).marker(OTHER, 1, 13, false).data(OTHER, 0, 12, 1));
    BlockedPartition blocked = report.blocked().get(0);
    assertEquals(0, blocked.lastStableOffset());
    assertEquals(OTHER, blocked.worst().data().producerId());
    assertEquals(
        List.of(Note.SAVE_OPEN_RECORDS, Note.ASK_COORDINATOR),
        steps(OpenTransactionResults.of(EvidenceView.shared(), report).plan()));
  }

  private List<AbortCause.Kind> causes(WrittenBroker broker) throws IOException {
    return survey(new TransactionFilter(false, true, OptionalLong.empty()), broker, broker)
        .aborts()
        .stream()
        .map(abort -> abort.cause() == null ? null : abort.cause().kind())
        .toList();
  }

  @Test
  void whoAbortedATransaction() throws IOException {
    for (int protocol : List.of(0, 2)) {
      assertEquals(
          List.of(AbortCause.Kind.TIMEOUT),
          causes(begun(protocol).decided(false, 1, 75).marker(PRODUCER, 1, 75.1, false)));
      assertEquals(
          List.of(protocol == 0 ? AbortCause.Kind.FENCED : AbortCause.Kind.PRODUCER_OR_FENCED),
          causes(
              begun(protocol)
                  .decided(false, 1, 12)
                  .marker(PRODUCER, 1, 12.1, false)
                  .entry(EMPTY, 2, 13)));
    }
    assertEquals(
        List.of(AbortCause.Kind.PRODUCER),
        causes(begun(2).decided(false, 1, 12).marker(PRODUCER, 1, 12.1, false)));
    // An older client aborts by itself just after its timeout, and keeps its epoch.
    assertEquals(
        List.of(AbortCause.Kind.PRODUCER),
        causes(begun(0).decided(false, 0, 75).marker(PRODUCER, 0, 75.1, false)));
  }

  @Test
  void aLaterTimeoutIsNotTheCauseOfAnAbortWhoseEntriesAreGone() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .data(0, 1)
            .marker(PRODUCER, 0, 2, false)
            .entry(ONGOING, 0, 10)
            .data(0, 11)
            .decided(false, 1, 75)
            .marker(PRODUCER, 1, 75.1, false);
    assertEquals(Arrays.asList(null, AbortCause.Kind.TIMEOUT), causes(broker));
  }

  @Test
  void figuresOfAKnownSchedule() throws IOException {
    // Every 10 s a transaction of 4 records lasts 1 s, and the last one 5 s; each fourth is
    // aborted.
    WrittenBroker broker = new WrittenBroker();
    for (int i = 0; i < 20; i++) {
      broker
          .data(PRODUCER, 0, 10 * i, 4)
          .marker(PRODUCER, 0, 10 * i + (i == 19 ? 5 : 1), i % 4 != 0);
    }
    SurveyReport report = survey(broker, broker);
    HealthFigures expected =
        new HealthFigures(
            15, 5, 0, 0, 0.25, 1000L, 5000L, 20 / 195.0, 4.0, 0, 24 / 195.0, ms(0), ms(195));
    assertEquals(List.of(new SurveyReport.OfTopic("foo", expected)), report.topics());
    assertEquals(expected, report.producers().get(0).figures());
  }

  @Test
  void overlappingTransactionsHoldTheOffsetOnce() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .data(0, 0)
            .data(OTHER, 0, 1, 1)
            .marker(PRODUCER, 0, 2, true)
            .marker(OTHER, 0, 3, true)
            .data(0, 9)
            .marker(PRODUCER, 0, 10, true);
    assertEquals(0.4, survey(broker).topics().get(0).figures().heldShare());
  }

  @Test
  void compactedOffsetsAndTimestampsOfTheApplicationAreLeftOut() throws IOException {
    WrittenBroker broker =
        new WrittenBroker()
            .goesOn(1)
            .gap()
            .data(0, 10)
            .marker(PRODUCER, 0, 12, true)
            .data(0, LONG_AGO)
            .marker(PRODUCER, 0, 14, false);
    HealthFigures figures = survey(broker).topics().get(0).figures();
    assertEquals(
        List.of(1L, 1L, 1L), List.of(figures.committed(), figures.aborted(), figures.untimed()));
    assertEquals(2000, figures.percentile99Ms());
  }
}
