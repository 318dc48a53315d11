import java.nio.file.Path;
import java.util.*;
import java.util.function.Predicate;
import org.logdiff.analysis.*;
import org.logdiff.analysis.check.*;
import org.logdiff.analysis.diagnosis.cleaner.*;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.inspect.*;
import org.logdiff.analysis.report.*;
import org.logdiff.analysis.transaction.listing.*;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.*;
import org.logdiff.format.checkpoint.*;
import org.logdiff.format.disk.*;
import org.logdiff.format.index.*;
import org.logdiff.format.internal.*;
import org.logdiff.format.layout.*;
import org.logdiff.format.message.*;
import org.logdiff.format.snapshot.*;

/**
 * A user's program with a call for each name in library.md. It is a resource, so that renaming a
 * class does not rewrite it. If it no longer compiles, users' programs do not either.
 *
 * <p>Its argument is the sample lost-abort-marker-read-tv2-killed. A producer has aborted offsets 3
 * to 5 of foo-0 there, and broker 2 lacks the marker.
 */
public class Calls {
  private static final String SEGMENT = "00000000000000000000";

  private static Path sample;
  private static Path logDir;

  public static void main(String[] args) throws Exception {
    sample = Path.of(args[0]);
    logDir = sample.resolve("kafka1");
    readSegments();
    readSmallFiles();
    readInternalTopics();
    compare();
    assessRisk();
    check();
    listTransactions();
    clean();
    inspect();
  }

  private static void readSegments() throws Exception {
    expect(true, LogDirectory.list(logDir).isPresent());
    expect(true, PartitionDirectory.list(logDir.resolve("foo-0")).isPresent());
    expect("gzip", Compression.of(1).orElseThrow().kafkaName());
    List<ControlRecord> markers = new ArrayList<>();
    Set<Long> producerIds = new HashSet<>();
    try (ReadOnlyFile file = ReadOnlyFile.open(segment("orders-0", ".log"))) {
      expect(2, SegmentScanner.scan(file, 0).size());
      SegmentCursor spans = new SegmentCursor();
      RecordCursor records = new RecordCursor();
      spans.openUnnamed(file);
      while (spans.next() == SpanKind.BATCH && records.open(spans.array(), spans.at())) {
        producerIds.add(spans.producerId());
        if (records.next() && spans.isControl()) {
          expect(true, records.key().isPresent());
          markers.add(ControlRecord.of(records.record()).orElseThrow());
        }
      }
    }
    expect(1, producerIds.size());
    expect(ControlRecord.Type.ABORT, markers.get(0).type());
  }

  private static void readSmallFiles() throws Exception {
    Path partition = logDir.resolve("foo-0");
    expect(true, OffsetIndex.read(segment("__cluster_metadata-0", ".index")).isIntact());
    expect(true, TimeIndex.read(segment("foo-0", ".timeindex")).isIntact());
    expect(
        1, TransactionIndex.read(segment("orders-0", ".txnindex")).value().get().entries().size());
    expect(
        true, ProducerSnapshot.read(partition.resolve("00000000000000000023.snapshot")).isIntact());
    expect(
        true, LeaderEpochCheckpoint.read(partition.resolve("leader-epoch-checkpoint")).isIntact());
    expect(true, PartitionMetadata.read(partition.resolve("partition.metadata")).isIntact());
    expect(true, OffsetCheckpoint.read(logDir.resolve("cleaner-offset-checkpoint")).isIntact());
    expect(
        1,
        MetaProperties.read(logDir.resolve("meta.properties")).value().get().nodeId().getAsInt());
    expect(true, CleanShutdownMarker.read(logDir.resolve(".kafka_cleanshutdown")).isIntact());
  }

  private static void readInternalTopics() throws Exception {
    expect(true, InternalTopic.of("__consumer_offsets").isPresent());
    expectRecord(
        "__cluster_metadata-0",
        true,
        records -> ControlRecord.of(records.record()).flatMap(ControlMessage::read).isPresent());
    expectRecord(
        "__cluster_metadata-0",
        false,
        records -> MetadataRecord.decode(records.record().value().get()).value().isPresent());
    expectRecord(
        "__transaction_state-0",
        false,
        records ->
            TransactionLogRecord.decode(records.key(), records.record().value())
                .value()
                .isPresent());
    expectRecord(
        "__consumer_offsets-0",
        false,
        records -> OffsetCommitRecord.decode(records).value().isPresent());
  }

  private static void compare() throws Exception {
    EvidenceView view = new EvidenceView();
    ComparisonReport report = Comparison.run(view, request(), Progress.NONE);
    expect(List.of(), report.failures());
    expect(Verdict.INCONSISTENT, report.verdict());
    PartitionReport partition = report.partitions().get(0);
    expect(List.of("broker 2"), Trust.of(partition).wrong());
    expect(List.of("broker 1", "broker 3"), Trust.of(partition).right());
    DifferingKeys keys = partition.background().differingKeys();
    expect(3, keys.listed().size());

    Finding finding = partition.findings().get(0);
    expect("lost-abort-marker", finding.kind().id());
    expect(Severity.ERROR, finding.severity());
    expect("broker 2", finding.replica());
    expect(
        List.of(3L, 4L, 5L), finding.fault().records().stream().map(OffsetRange::first).toList());
    expect(List.of(), finding.readings());
    try (ReadOnlyFile file = view.open(finding.exhibits().get(0).file())) {
      expect(true, file.sizeBytes() > 0);
    }

    ClusterComparison inSteps = new ClusterComparison(request());
    List<TopicPartition> partitions = inSteps.partitions();
    ClusterComparison.Outcome first =
        inSteps.compare(partitions, Progress.NONE).partitions().get(0);
    expect(finding.fingerprint(), first.report().get().findings().get(0).fingerprint());
  }

  private static void assessRisk() {
    PartitionRisk risk =
        RiskAssessment.run(RiskRequest.of(request()), Progress.NONE).partitions().get(0);
    expect(FindingKind.LOST_ABORT_MARKER, risk.errors().get(0).kind());
    List<UnreadTombstones> unread = risk.unreadTombstones();
    expect(List.of(), unread);
  }

  private static void check() {
    CheckRequest request =
        CheckRequest.builder()
            .broker(logDir)
            .partition("foo-0")
            .level(CheckLevel.NORMAL)
            .config(GivenConfig.NONE)
            .build();
    expect("foo-0", Checkup.run(request, Progress.NONE).partitions().get(0).partition());
  }

  private static void listTransactions() {
    TransactionFilter aborted = new TransactionFilter(false, true, OptionalLong.empty());
    TransactionsRequest request =
        TransactionsRequest.builder().broker(logDir).partition("orders-0").filter(aborted).build();
    expect(1, TransactionListing.run(request, Progress.NONE).transactions().size());
    TransactionFilter ofProducer =
        new TransactionFilter(false, false, OptionalLong.of(producerId()));
    WholeTransactionsReport whole =
        WholeTransactions.run(List.of(List.of(logDir)), Optional.empty(), ofProducer, 10);
    expect(false, whole.transactions().isEmpty());
  }

  private static void clean() {
    CleaningRequest request =
        CleaningRequest.builder()
            .broker(logDir)
            .partition("foo-0")
            .profile(CleanerProfile.V4_4)
            .build();
    CleaningReplay.Outputs nowhere =
        new CleaningReplay.Outputs() {
          @Override
          public CleanedOutput of(int pass, boolean isLast) {
            return CleanedOutput.NOWHERE;
          }

          @Override
          public Path directory(int pass) {
            throw new AssertionError("there is only one pass");
          }
        };
    CleaningReport report = CleaningReplay.run(request, nowhere, Progress.NONE);
    expect(List.of(), report.failures());
    expect(Optional.of("foo-0"), report.partition());
  }

  private static void inspect() {
    List<Item> items = new ArrayList<>();
    Inspection.run(
        InspectionRequest.of(List.of(segment("orders-0", ".log").toString()), Detail.BATCHES),
        new InspectionListener() {
          @Override
          public void found(Item item) {
            items.add(item);
          }

          @Override
          public boolean wantsMore() {
            return true;
          }

          @Override
          public void failed(String complaint) {
            throw new AssertionError(complaint);
          }
        });
    expect(2L, items.stream().filter(Item.Batch.class::isInstance).count());
  }

  private static ComparisonRequest request() {
    ComparisonRequest.Builder request = ComparisonRequest.builder().partition("foo-0");
    for (int broker = 1; broker <= 3; broker++) {
      request.broker(sample.resolve("kafka" + broker));
    }
    return request.brokersByNodeId(true).build();
  }

  private static long producerId() {
    return Comparison.run(request(), Progress.NONE)
        .partitions()
        .get(0)
        .findings()
        .get(0)
        .producerId();
  }

  private static Path segment(String partition, String suffix) {
    return logDir.resolve(partition).resolve(SEGMENT + suffix);
  }

  private static void expectRecord(
      String partition, boolean isControl, Predicate<RecordCursor> isDecoded) throws Exception {
    try (ReadOnlyFile file = ReadOnlyFile.open(segment(partition, ".log"))) {
      SegmentCursor spans = new SegmentCursor();
      RecordCursor records = new RecordCursor();
      spans.openUnnamed(file);
      while (spans.next() == SpanKind.BATCH && records.open(spans.array(), spans.at())) {
        if (spans.isControl() == isControl && records.next() && isDecoded.test(records)) {
          return;
        }
      }
    }
    throw new AssertionError("no record of " + partition + " was decoded");
  }

  private static void expect(Object expected, Object actual) {
    if (!expected.equals(actual)) {
      throw new AssertionError("expected " + expected + ", but got " + actual);
    }
  }
}
