package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.command.examination.ReplicaExamination;
import org.logdiff.analysis.command.export.Export;
import org.logdiff.analysis.command.export.ExportReport;
import org.logdiff.analysis.command.export.ExportRequest;
import org.logdiff.analysis.command.export.TopicExport;
import org.logdiff.analysis.command.start.MetadataVersions;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.command.start.StartRequest;
import org.logdiff.analysis.command.start.Starts;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyRequest;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.model.FileFault;
import org.logdiff.analysis.model.OneFault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * After one fault of a partition that Kafka's own classes have written, {@code export}, {@code
 * txns} and {@code start} are neither greener nor surer than the comparison.
 */
class OneStandardInModelTest {
  private static final TopicPartition FOO = new TopicPartition("foo", 0);
  private static final PartitionSelection SELECTION =
      new PartitionSelection(List.of(FOO.toString()), List.of());
  private static final List<FileFault> FAULTS =
      List.of(
          FileFault.SEGMENT_REMOVED,
          FileFault.SEGMENT_EMPTIED,
          FileFault.SEGMENT_CUT,
          FileFault.TXNINDEX_REMOVED);

  static IntStream seeds() {
    return IntStream.range(0, Effort.of(8, 200));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag(Effort.SLOW)
  void afterAFaultOfAFile(int seed) throws IOException {
    for (FileFault fault : FAULTS) {
      judge(OneFault.of(fault, FileFault.Place.values()[(seed + 1) % 3], seed), fault.name());
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag(Effort.SLOW)
  void afterAnOutage(int seed) throws IOException {
    for (OneFault.Race race : OneFault.Race.values()) {
      judge(OneFault.of(race, seed), race.name());
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag(Effort.SLOW)
  void withoutAFault(int seed) throws IOException {
    judge(OneFault.healthy(seed), "healthy");
  }

  private static void judge(Optional<OneFault> lived, String fault) throws IOException {
    if (lived.isEmpty()) {
      return;
    }
    OneFault cluster = lived.get();
    for (boolean hasMetadata : List.of(true, false)) {
      try (MemoryDirectory directory =
          new MemoryDirectory(OneFaultCampaign.filesOf(cluster, hasMetadata), cluster.nowMs())) {
        List<List<Path>> brokers =
            cluster.nodeIds().stream()
                .map(id -> List.of(directory.path().resolve("kafka" + id)))
                .toList();
        PartitionReport compared =
            OneFaultCampaign.compare(directory, cluster.nodeIds(), OperatorStatement.NONE)
                .report()
                .partitions()
                .getFirst();
        String name =
            "%s, metadata: %s, %s"
                .formatted(
                    fault,
                    hasMetadata,
                    compared.findings().stream().map(Finding::summary).toList());
        export(brokers, compared, name);
        txns(brokers, compared, name);
        start(brokers, compared, cluster.nowMs(), name);
      }
    }
  }

  private static void export(List<List<Path>> brokers, PartitionReport compared, String name)
      throws IOException {
    ExportRequest request =
        new ExportRequest(
            brokers.getFirst(),
            Optional.empty(),
            IsolationLevel.READ_COMMITTED,
            false,
            Long.MIN_VALUE,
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
    try (Export export =
        TopicExport.of(
                EvidenceView.shared().newRun(),
                brokers,
                SELECTION,
                request,
                Progress.NONE,
                failures)
            .open(FOO, failures)
            .orElseThrow()) {
      ExportReport report = export.run((batch, record) -> null, 1);
      boolean isCorrect =
          Assessment.of(PartitionFacts.of(compared)).correct().stream()
              .anyMatch(each -> each.directory().equals(report.directory()));
      // The export takes outcomes from the markers, and from the index only where the log has a
      // hole.
      boolean areRecordsSound =
          report.holes().isEmpty()
              && !compared.findings().isEmpty()
              && compared.findings().stream()
                  .allMatch(each -> each.kind() == FindingKind.TRANSACTION_INDEX_MISSING_ENTRY);
      assertTrue(
          !report.isComplete()
              || isCorrect
              || areRecordsSound
              || compared.verdict() == Verdict.CONSISTENT,
          () -> name + report);
      if (compared.verdict() == Verdict.CONSISTENT && compared.findings().isEmpty()) {
        assertTrue(report.conclusion().isGreen(), () -> name + report);
      }
    }
  }

  private static void txns(List<List<Path>> brokers, PartitionReport compared, String name) {
    SurveyReport report =
        TransactionListing.survey(
            EvidenceView.shared().newRun(),
            new SurveyRequest(
                brokers,
                SELECTION,
                TransactionFilter.ALL,
                1,
                1,
                OptionalInt.empty(),
                BrokerNames.STORED),
            Progress.NONE);
    assertEquals(
        compared.findings().stream()
            .anyMatch(each ->
                each.severity() == Severity.ERROR && AffectedTransaction.of(each).isPresent()),
        report.lostMarkers().stream().anyMatch(each -> each.verdict() == Verdict.INCONSISTENT),
        name);
  }

  private static void start(
      List<List<Path>> brokers, PartitionReport compared, long nowMs, String name) {
    EvidenceView view = EvidenceView.shared().newRun();
    StartReport report =
        new Starts(
                view,
                new StartRequest(
                    brokers,
                    List.of(),
                    GivenConfig.NONE,
                    nowMs,
                    MetadataVersions.any(),
                    false,
                    BrokerNames.STORED))
            .result(
                Optional.of(
                    new Starts.Reading(
                        ReplicaExamination.ofPartition(
                            view, brokers, FOO, GivenConfig.NONE, BrokerNames.STORED),
                        new ReplicaIncident.Silent())))
            .report();
    assertTrue(
        report.answer() != StartReport.Answer.SAFE || compared.verdict() == Verdict.CONSISTENT,
        name);
  }
}
