package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.command.export.Export;
import org.logdiff.analysis.command.export.ExportReport;
import org.logdiff.analysis.command.export.ExportRequest;
import org.logdiff.analysis.command.export.TopicExport;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.disk.EvidenceView;

/** A lost segment is not told as an outage, as retention, or as a complete export. */
class LostFilesTest {
  private static final String OPEN =
      "brokers 3 | p1: protocol 1 | k=1 | p1: begin k=aborted j=aborted | roll | ";
  private static final String NEXT = " | roll | p1: begin a=1 commit | roll | wait 5000";
  private static final String BACK = " | f=1 | clean | back 2 | clean";

  @TempDir Path folder;

  private static List<Finding> findings(String history, String given) {
    return new WrittenCase("history: " + history + "\ngiven: " + given)
        .compare()
        .partitions()
        .get(0)
        .findings();
  }

  private static Finding lostAbort(String history) {
    return findings(history, "metadata log").stream()
        .filter(each -> each.kind() == FindingKind.LOST_ABORT_MARKER)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aMarkerFromBeforeTheOutageMayBeLostWithItsSegment() {
    for (String beside : List.of("", " | b=1")) {
      Finding finding =
          lostAbort(OPEN + "p1: abort" + beside + NEXT + " | away 2 | loses 2 1" + BACK);
      assertEquals("kafka2", finding.replica());
      assertTrue(MissedKinds.isMissedOrLostWithSegment(finding), beside);
      assertTrue(finding.detail().marker().isCompleteBeforeOutages(), beside);
      assertFalse(LossDetail.hasOnlyOneOutage(finding), beside);
    }
  }

  @Test
  void aMarkerThatWasWrittenInTheOutageWasMissedThere() {
    Finding finding = lostAbort(OPEN + "away 2 | p1: abort | b=1" + NEXT + BACK);
    assertFalse(MissedKinds.isMissedOrLostWithSegment(finding));
    assertTrue(LossDetail.hasOnlyOneOutage(finding));
  }

  @Test
  void aBeginningThatAllReplicasOfACompactedTopicLackGetsAStep() {
    History history =
        History.history("k=1 | roll | j=1 | roll | i=1 | loses 1 0 | loses 2 0 | loses 3 0");
    // A follower trims its leader epochs when it adopts the log start.
    for (int trimmed = 2; trimmed <= 3; trimmed++) {
      int followers = trimmed;
      PartitionReport report =
          ComparedHistory.report(
              history.replay(),
              logDirs -> {
                NotedHistory.noted(history).apply(logDirs);
                for (Path logDir : logDirs.subList(0, followers)) {
                  Files.writeString(logDir.resolve("foo-0/leader-epoch-checkpoint"), "0\n1\n0 1\n");
                }
              });

      assertEquals(
          List.of("segment-lost-on-all-replicas on null at 0"), ComparedHistory.findings(report));
      assertEquals(
          List.of(Note.SEND_LOST_KEYS_AGAIN),
          Planner.resultOf(PartitionFacts.of(report)).plan().actions().stream()
              .map(Action::type)
              .toList());
    }
  }

  @Test
  void aRetentionOfEarlierTimesExplainsTheBeginning() {
    String purged =
        "k=1 | roll | j=1 | roll | policy compact,delete | old 1 1 | wait 5 | policy compact";
    assertEquals(List.of(), findings(purged, "metadata log"));
    assertEquals(List.of(), findings(purged, ""));
  }

  @Test
  void noCompleteExportHasAbortedValues() throws IOException {
    Aftermath aftermath =
        History.history(
                OPEN
                    + "p1: abort | b=1"
                    + NEXT
                    + " | away 2 | loses 2 1"
                    + BACK
                    + " | away 1 | back 1 | away 3 | back 3 | coordinator elsewhere")
            .replay();
    List<List<Path>> brokers =
        ReplicaWriter.write(aftermath, folder).stream().map(List::of).toList();
    ExportRequest request =
        new ExportRequest(
            List.of(),
            Optional.empty(),
            IsolationLevel.READ_COMMITTED,
            false,
            0,
            Long.MAX_VALUE,
            Long.MIN_VALUE,
            Long.MAX_VALUE,
            List.of(),
            false,
            List.of(),
            OptionalLong.empty(),
            false,
            GivenConfig.NONE,
            BrokerNames.STORED);
    List<String> failures = new ArrayList<>();
    TopicExport topic =
        TopicExport.of(
            EvidenceView.shared(),
            brokers,
            new PartitionSelection(List.of("foo-0"), List.of()),
            request,
            Progress.NONE,
            failures);

    try (Export export = topic.open(topic.partitions().get(0), failures).orElseThrow()) {
      ExportReport report = export.run((batch, record) -> null, 1);
      assertFalse(
          report.isComplete() && report.directory().startsWith(brokers.get(1).get(0)),
          "broker 2 serves the aborted values");
    }
  }
}
