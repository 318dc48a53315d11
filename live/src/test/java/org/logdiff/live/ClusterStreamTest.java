package org.logdiff.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.RiskAssessment;
import org.logdiff.analysis.RiskRequest;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Compares a model cluster part by part, and holds the result against that of a whole fetch. */
@Tag(Effort.SLOW)
class ClusterStreamTest {
  private static final long PLENTY_BYTES = 1L << 30;
  private static final int STATE_PARTITIONS = 7;
  private static final String LARGE_VALUE = "v".repeat(50_000);

  @TempDir Path folder;
  private ModelBrokers brokers = new ModelBrokers();
  private ComparisonRequest request = requestFor(List.of());
  private PartitionSelection selection = PartitionSelection.ALL;
  private boolean withCoordinators = true;
  private long roomBytes = PLENTY_BYTES;
  private int partitionsInPart = 1;
  private FetchSchedule schedule = FetchSchedule.ALL;
  private OnDemand onDemand = OnDemand.NOTHING;
  private ClusterStream stream;
  private final AtomicLong mostBytesOnDisk = new AtomicLong();

  private static ComparisonRequest requestFor(List<List<Path>> directories) {
    return ComparisonRequest.builder()
        .brokers(directories)
        .threads(1)
        .memoryBytes(32 << 20)
        .listedFindings(1000)
        .build();
  }

  private static TopicPartition named(String name) {
    return TopicPartition.parse(name).orElseThrow();
  }

  /** Three equal replicas; "-" is a tombstone, and "*" a value of 50 kB. */
  private void write(String partition, String... records) {
    for (int node = 1; node <= 3; node++) {
      ModelReplica replica = brokers.add(named(partition), node, new ModelReplica());
      for (String record : records) {
        String[] parts = record.split("=", -1);
        replica.write(parts[0], parts[1].equals("-") ? null : parts[1].replace("*", LARGE_VALUE));
      }
    }
  }

  private ModelReplica on(String partition, int node) {
    return brokers.replicas.get(named(partition)).get(node);
  }

  private void loseTombstone(String partition, int loser) {
    write(partition, "a=1", "b=1", "a=-", "c=1");
    for (int node = 1; node <= 3; node++) {
      on(partition, node).clean(node == loser ? new long[] {2} : new long[] {0, 2});
    }
  }

  private ClusterFetch newFetch() throws IOException {
    Path directory = folder.resolve("fetched");
    EvidenceDirectory.delete(directory);
    return new ClusterFetch(
        EvidenceView.shared(),
        brokers,
        Optional.empty(),
        new FetchPlan(
            selection,
            partition -> true,
            (partition, node, leader) -> request.directories().isEmpty() || node != 2,
            withCoordinators,
            bytes -> {}),
        Files.createDirectory(directory),
        new ScratchSpace(used -> 2 * roomBytes - used, ScratchSpace.Rule.TEMPORARY),
        FetchProgress.NONE);
  }

  private ComparisonReport whole() throws IOException {
    ClusterFetch fetch = newFetch();
    fetch.run();
    Confirmation.run(EvidenceView.shared(), fetch, request);
    return Comparison.run(fetch.addedTo(request), Progress.NONE);
  }

  private ComparisonReport streamed() throws IOException {
    stream =
        new ClusterStream(EvidenceView.shared(), newFetch(), schedule, onDemand, partitionsInPart);
    return new StreamedComparison<>(
            stream, Comparison.inParts(EvidenceView.shared().newRun(), request, Progress.NONE))
        .run(report -> {
          mostBytesOnDisk.accumulateAndGet(bytesOnDisk(), Math::max);
          return false;
        })
        .report();
  }

  @Test
  void postponedCoordinatorsAreReadAfterTheData() throws IOException {
    write("foo-0", "a=1");
    write("__transaction_state-0", "id=1");
    selection = new PartitionSelection(List.of("foo-0"), List.of());
    ClusterFetch fetch = newFetch();
    fetch.postponeTransactionState();
    stream = new ClusterStream(EvidenceView.shared(), fetch, schedule, onDemand, partitionsInPart);
    assertEquals(List.of(named("foo-0")), stream.next());
    assertEquals(List.of(), stream.next());
    assertEquals(Set.of(named("foo-0")), brokers.fetchedBytes.keySet());
    fetch.fetchTransactionState();
    assertEquals(List.of(1, 2, 3), fetch.copies().nodesOf(named("__transaction_state-0")));
  }

  private long bytesOnDisk() {
    try (Stream<Path> files = Files.walk(folder.resolve("fetched"))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** All that a report says, but for the times of the fetch. */
  private static List<String> answers(ComparisonReport report) {
    List<String> answers = new ArrayList<>();
    Remedies remedies =
        new Remedies(Comparison.resultOf(EvidenceView.shared(), report).partitions());
    answers.add(report.verdict() + " " + report.failures() + report.replicasNotCompared());
    report.notExamined().stream().map(Object::toString).sorted().forEach(answers::add);
    for (PartitionReport partition : report.partitions()) {
      answers.add(partition.partition() + " " + partition.verdict() + partition.notExamined());
      answers.add(partition.background().premises() + " " + partition.background().readers());
      for (Finding finding : partition.findings()) {
        answers.add(
            Stream.of(
                    finding.fingerprint(),
                    finding.confidence(),
                    finding.summary(),
                    finding.reasoning(),
                    finding.exhibits(),
                    remedies.of(finding))
                .map(Object::toString)
                .collect(Collectors.joining("\n")));
      }
    }
    return answers;
  }

  private static Map<String, Verdict> verdicts(ComparisonReport report) {
    return report.partitions().stream()
        .collect(Collectors.toMap(PartitionReport::partition, PartitionReport::verdict));
  }

  private void serve(Sample sample) throws IOException {
    List<List<Path>> logDirs = sample.brokers().stream().map(List::of).toList();
    brokers = ModelBrokers.of(logDirs, Comparison.run(requestFor(logDirs), Progress.NONE));
    brokers.responseBytes = 1 << 16;
  }

  /** A running broker has truncated its diverged tail, so those samples cannot be served. */
  static Stream<Sample> samples() {
    return Samples.all().stream()
        .filter(
            sample -> sample.brokers().size() > 1 && !sample.name().matches(".*(-tail|unclean).*"))
        .filter(sample ->
            Effort.isThorough()
                || sample
                    .name()
                    .matches(
                        "lost-abort-marker-read-tv2-killed|lost-group-offsets|lost-in-streams-changelog"));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void partsGiveTheAnswersOfAWholeFetch(Sample sample) throws IOException {
    serve(sample);
    assertEquals(answers(whole()), answers(streamed()));
    brokers.replicas.keySet().removeIf(partition -> partition.topic().startsWith("__"));
    brokers.reportsSizes = false;
    assertEquals(answers(whole()), answers(streamed()));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void evidenceOnDemandChangesNoAnswer(Sample sample) throws IOException {
    serve(sample);
    brokers.extraListedBytes = partition -> partition.topic().startsWith("__") ? 10 << 20 : 0;
    onDemand = OnDemand.ALL;
    selection =
        new PartitionSelection(
            List.of(),
            brokers.replicas.keySet().stream()
                .map(TopicPartition::topic)
                .filter(topic -> !topic.startsWith("__"))
                .distinct()
                .toList());

    assertEquals(answers(whole()), answers(streamed()));
  }

  /** Moves the sample's only coordinator to the place of "payments" among several partitions. */
  private void spreadCoordinators() {
    Map<Integer, ModelReplica> own = brokers.replicas.remove(state(0));

    for (int number = 0; number < STATE_PARTITIONS; number++) {
      for (int node : own.keySet()) {
        brokers.add(state(number), node, new ModelReplica());
      }
    }
    brokers.replicas.put(state(InternalTopic.partitionFor("payments", STATE_PARTITIONS)), own);
    brokers.extraListedBytes = partition -> partition.topic().startsWith("__") ? 1 << 20 : 0;
    onDemand = OnDemand.ALL;
  }

  private static TopicPartition state(int number) {
    return new TopicPartition("__transaction_state", number);
  }

  private long statePartitionsOnDisk() {
    return IntStream.range(0, STATE_PARTITIONS)
        .filter(number -> !stream.fetch().copies().nodesOf(state(number)).isEmpty())
        .count();
  }

  /** The producer of table-0 hashes to another partition than the one that has its entries. */
  @ParameterizedTest
  @CsvSource({
    "skipped-markers, foo-0, 1",
    "skipped-markers, table-0, 7",
    "lost-abort-marker-read-tv2-killed, foo-0, 1"
  })
  void aSuspectNeedsOnlyItsOwnCoordinator(String sample, String partition, int fetched)
      throws IOException {
    serve(Samples.named(sample));
    spreadCoordinators();
    selection = new PartitionSelection(List.of(partition), List.of());
    ComparisonReport whole = whole();
    assertFalse(whole.partitions().get(0).findings().isEmpty());

    assertEquals(answers(whole), answers(streamed()));
    assertEquals(fetched, statePartitionsOnDisk());
  }

  /**
   * The producer of other-0 has no entry, and bar-0 raises the question whether any has added it.
   */
  @ParameterizedTest
  @CsvSource({"other-0", "bar-0"})
  void theLackOfAnEntryNeedsTheWholeTopic(String partition) throws IOException {
    serve(Samples.named("skipped-markers"));
    Map<Integer, ModelReplica> other = brokers.replicas.get(named("foo-1"));
    Sample sample = Samples.named("lost-abort-marker-read-tv2-killed");
    serve(sample);
    brokers.replicas.put(named("other-0"), other);
    loseTombstone("bar-0", 2);
    spreadCoordinators();
    selection = new PartitionSelection(List.of(partition), List.of());
    List<String> expected = answers(whole());
    stream = new ClusterStream(EvidenceView.shared(), newFetch(), schedule, onDemand);
    stream.next();
    stream.repeatAfter(
        topic -> true,
        Set.copyOf(
            TransactionCoordinatorLog.readAll(EvidenceView.shared(), sample.brokers(), 1)
                .producerIdsOf("payments")));
    assertEquals(1, statePartitionsOnDisk());

    ComparisonReport report =
        new StreamedComparison<>(
                stream, Comparison.inParts(EvidenceView.shared().newRun(), request, Progress.NONE))
            .run(any -> false)
            .report();

    assertEquals(expected, answers(report));
    assertEquals(STATE_PARTITIONS, statePartitionsOnDisk());
  }

  private void askForFooBesideLargeCoordinators() {
    write("__transaction_state-0", "a=*", "b=*", "c=*");
    write("__consumer_offsets-0", "a=*");
    selection = new PartitionSelection(List.of(), List.of("foo"));
    onDemand = OnDemand.ALL;
  }

  @ParameterizedTest
  @CsvSource({
    "ALL, 0, foo-0",
    "ALL, 1, __consumer_offsets-0 foo-0",
    "TRANSACTION_STATE, 0, __consumer_offsets-0 foo-0",
    "NOTHING, 0, __consumer_offsets-0 __transaction_state-0 foo-0"
  })
  void aHealthyPartitionNeedsOnlyTheGroupsAndOnlyAfterAnElection(
      OnDemand allowed, int leaderEpoch, String expected) throws IOException {
    askForFooBesideLargeCoordinators();
    onDemand = allowed;
    write("foo-0", "a=1");
    for (int node = 1; node <= 3; node++) {
      on("foo-0", node).leaderEpoch = leaderEpoch;
      on("foo-0", node).write("b", "1");
    }

    assertEquals(Verdict.CONSISTENT, streamed().verdict());
    assertEquals(
        expected,
        brokers.fetchedBytes.keySet().stream()
            .map(Object::toString)
            .sorted()
            .collect(Collectors.joining(" ")));
  }

  @Test
  void aPartIsFetchedAgainAfterTheEvidenceThatItNeeds() throws IOException {
    askForFooBesideLargeCoordinators();
    write("foo-0", "a=1");
    stream = new ClusterStream(EvidenceView.shared(), newFetch(), schedule, onDemand);
    List<TopicPartition> part = stream.next();

    assertTrue(stream.repeatAfter(topic -> true, Set.of()));
    brokers.fetchedBytes.clear();

    assertEquals(part, stream.next());
    assertFalse(stream.repeatAfter(topic -> true, Set.of()));
    assertEquals(Set.copyOf(part), brokers.fetchedBytes.keySet());
    assertEquals(List.of(1, 2, 3), stream.fetch().copies().nodesOf(named("__transaction_state-0")));
  }

  @Test
  void aTransactionLogThatDoesNotFitMattersOnlyIfItIsNeeded() throws IOException {
    askForFooBesideLargeCoordinators();
    roomBytes = 400_000;
    write("foo-0", "a=1");
    assertEquals(Verdict.CONSISTENT, streamed().verdict());

    loseTombstone("foo-1", 2);
    assertEquals(
        List.of("__transaction_state as evidence"),
        streamed().notExamined().stream()
            .filter(NotExamined::leavesVerdictOpen)
            .map(NotExamined::what)
            .toList());
  }

  @Test
  void siblingsAreFoundInAnyOrderAndOutsideTheBudget() throws IOException {
    serve(Samples.named("lost-abort-marker-read-tv2-killed"));
    brokers.replicas.keySet().removeIf(partition -> partition.topic().startsWith("__"));
    ComparisonReport whole = whole();
    PartitionReport split =
        whole.partitions().stream()
            .filter(each ->
                each.findings().stream().anyMatch(f -> f.kind() == FindingKind.SPLIT_TRANSACTION))
            .findFirst()
            .orElseThrow();
    schedule =
        listing ->
            listing.selected().stream()
                .map(ListedPartition::name)
                .sorted(Comparator.reverseOrder())
                .toList();
    assertEquals(answers(whole), answers(streamed()));
    schedule = listing -> List.of(named(split.partition()));
    assertEquals(
        split.findings().stream().map(Finding::summary).toList(),
        streamed().partitions().get(0).findings().stream().map(Finding::summary).toList());
  }

  @Test
  void onlyAPartitionThatIsFetchedAgainIsComparedAgain() throws IOException {
    write("a-0", "k=1");
    loseTombstone("b-0", 2);
    List<String> expected = answers(whole());
    Queue<String> passes = new ConcurrentLinkedQueue<>();
    Progress progress =
        (step, done, total) -> {
          if (done == total) {
            passes.add(step);
          }
        };
    stream = new ClusterStream(EvidenceView.shared(), newFetch(), schedule, onDemand, 2);
    ComparisonReport report =
        new StreamedComparison<>(
                stream, Comparison.inParts(EvidenceView.shared().newRun(), request, progress))
            .run(any -> false)
            .report();
    assertEquals(expected, answers(report));
    assertEquals(
        List.of("a-0: comparing", "b-0: comparing", "b-0: comparing"),
        passes.stream().filter(step -> step.endsWith(": comparing")).toList());
  }

  @Test
  void partsGiveTheRisksOfAWholeFetch() throws IOException {
    write("a-0", "k=1");
    write("b-0", "k=1", "k=-", "x=1");
    on("b-0", 3).clean(1, 2);
    on("b-0", 3).highWatermark = 1;
    loseTombstone("c-0", 2);
    long atMs = 1_700_000_100_000L;
    ClusterFetch fetch = newFetch();
    fetch.run();
    RiskReport whole =
        RiskAssessment.run(
            new RiskRequest(fetch.addedTo(request), atMs, GivenConfig.NONE, Set.of()),
            Progress.NONE);
    RiskReport streamed =
        new StreamedComparison<>(
                new ClusterStream(EvidenceView.shared(), newFetch(), schedule, onDemand, 1),
                RiskAssessment.inParts(
                    EvidenceView.shared().newRun(),
                    new RiskRequest(request, 0, GivenConfig.NONE, Set.of()),
                    () -> atMs,
                    Progress.NONE))
            .run(report -> false)
            .report();
    assertEquals(1, streamed.partitions().get(1).atRisk().size());
    assertEquals(risks(whole), risks(streamed));
  }

  private static List<String> risks(RiskReport report) {
    return report.partitions().stream()
        .map(each ->
            report.atMs() + each.partition() + each.answer() + each.atRisk() + each.errors().size())
        .toList();
  }

  @Test
  void aStoppedBrokerIsComparedWithEachPart() throws IOException {
    Sample sample = Samples.named("lost-tombstone");
    serve(sample);
    write("other-0", "a=1");
    brokers.addresses.remove(2);
    request = requestFor(List.of(List.of(sample.brokers().get(1))));
    assertEquals(answers(whole()), answers(streamed()));
    assertEquals(Verdict.INCONSISTENT, verdicts(streamed()).get("foo-0"));
    stream.restoreLogEnds();
    assertEquals(
        on("foo-0", 1).logEndOffset(),
        PartitionCopy.of(
                EvidenceView.shared(), folder.resolve("fetched/broker-1/foo-0"), named("foo-0"))
            .logEndOffset());
  }

  @Test
  void aStatementThatALaterPartRefutesIsWithdrawnFromTheEarlierOnes() throws IOException {
    write("foo-0", "b=1", "a=1", "a=-");
    for (int node = 1; node <= 3; node++) {
      on("foo-0", node).leaderEpoch = 1;
      on("foo-0", node).write("c", "1");
      on("foo-0", node).clean(node == 2 ? new long[] {2} : new long[] {1, 2});
    }
    request =
        request.withStatement(
            new OperatorStatement(
                true, Optional.of(List.of(new OperatorStatement.Outage("broker-2")))));
    assertNotEquals(List.of(), streamed().partitions().get(0).background().premises().stated());
    loseTombstone("later-0", 3);
    ComparisonReport report = streamed();
    assertEquals(List.of(), report.partitions().get(0).background().premises().stated());
    assertEquals(answers(whole()), answers(report));
  }

  @Test
  void aNameThatMatchesNothingIsReportedOnce() throws IOException {
    write("a-0", "k=1");
    write("b-0", "k=1");
    selection = new PartitionSelection(List.of("a-0", "b-0", "c-0"), List.of());
    request =
        ComparisonRequest.builder()
            .partitions(selection.partitions())
            .threads(1)
            .memoryBytes(32 << 20)
            .listedFindings(1000)
            .build();
    ComparisonReport report = streamed();
    assertEquals(1, report.failures().size(), report.failures()::toString);
    assertEquals(answers(whole()), answers(report));
  }

  @Test
  void aFindingCountsOnlyIfASecondReadShowsIt() throws IOException {
    write("race-0", "a=1", "b=1", "a=-", "c=1");
    on("race-0", 1).clean(0, 2);
    on("race-0", 2).clean(0, 2);
    loseTombstone("true-0", 3);
    brokers.beforeFetch =
        (node, offset) -> {
          if (node == 3 && offset == 1) {
            on("race-0", 3).clean(0, 2);
          }
        };
    assertEquals(
        Map.of("race-0", Verdict.CONSISTENT, "true-0", Verdict.INCONSISTENT), verdicts(streamed()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theDiskHoldsOnlyItsShareAndALargerPartitionIsNamed(boolean reportsSizes) throws IOException {
    for (int number = 0; number < 8; number++) {
      write("fits-" + number, "a=*", "b=*");
    }
    write("large-0", "a=*", "b=*", "c=*", "d=*", "e=*", "f=*");
    write("small-0", "a=1");
    brokers.reportsSizes = reportsSizes;
    roomBytes = 800_000;
    partitionsInPart = 1000;
    ComparisonReport report = streamed();
    assertEquals(9, Collections.frequency(verdicts(report).values(), Verdict.CONSISTENT));
    assertTrue(mostBytesOnDisk.get() > 0 && mostBytesOnDisk.get() <= roomBytes);
    assertEquals(Verdict.UNDETERMINED, report.verdict());
    List<NotExamined> open =
        report.notExamined().stream().filter(NotExamined::leavesVerdictOpen).toList();
    assertTrue(
        open.toString().matches(".*large-0.*the partition needs.*a larger disk.*"), open::toString);
    assertEquals(1, open.size());
    assertEquals(!reportsSizes, brokers.fetchedBytes.containsKey(named("large-0")));
    assertTrue(bytesOnDisk() < 10_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCoordinatorsTopicThatDoesNotFitIsStillCompared(boolean reportsSizes) throws IOException {
    for (int number = 0; number < 4; number++) {
      write("__consumer_offsets-" + number, "a=*", "b=*");
    }
    write("foo-0", "a=1");
    brokers.reportsSizes = reportsSizes;
    roomBytes = 800_000;
    ComparisonReport report = streamed();
    assertEquals(5, report.partitions().size());
    assertTrue(report.notExamined().toString().contains("__consumer_offsets as evidence"));
    assertTrue(mostBytesOnDisk.get() <= roomBytes);
  }

  @Test
  void aTransactionLogThatDoesNotFitLeavesTheVerdictOpen() throws IOException {
    for (int number = 0; number < 4; number++) {
      write("__transaction_state-" + number, "a=*", "b=*");
    }
    write("foo-0", "a=1");
    roomBytes = 800_000;
    ComparisonReport report = streamed();
    assertEquals(Verdict.UNDETERMINED, report.verdict());
    assertTrue(
        report.notExamined().stream()
            .anyMatch(each ->
                each.leavesVerdictOpen() && each.what().equals("__transaction_state as evidence")));
  }

  @Test
  void aWholeFetchThatDoesNotFitReadsNothing() throws IOException {
    write("large-0", "a=*", "b=*");
    roomBytes = 200_000;
    String message = assertThrows(IOException.class, this::whole).getMessage();
    assertTrue(message.contains("large-0 needs"), message);
    assertEquals(Map.of(), brokers.fetchedBytes);
  }

  @Test
  void theEstimateReadsNoLogAndHasTheBytesOfTheRun() throws IOException {
    write("foo-0", "a=*");
    write("foo-1", "a=*", "b=*");
    write("plain-0", "a=*");
    write("secret-0", "a=1");
    brokers.settings.put(
        "foo", new FetchManifest.Settings(Map.of("cleanup.policy", "compact"), Map.of()));
    brokers.settings.put(
        "plain", new FetchManifest.Settings(Map.of("cleanup.policy", "delete"), Map.of()));
    FetchEstimate estimate =
        new ClusterStream(EvidenceView.shared(), newFetch(), schedule, onDemand).estimate();
    assertEquals(Map.of(), brokers.fetchedBytes);
    assertEquals(9, estimate.replicas());
    assertEquals(named("foo-1"), estimate.largest().orElseThrow().name());
    assertEquals(List.of("secret"), estimate.listing().assumedCompacted());
    streamed();
    assertEquals(
        brokers.fetchedBytes.values().stream().mapToLong(bytes -> bytes).sum(), estimate.bytes());
  }

  @Test
  void nothingIsFetchedIfNoBrokerReportsTheSettings() {
    brokers =
        new ModelBrokers() {
          @Override
          public Map<String, FetchManifest.Settings> settings(int node, Collection<String> topics)
              throws Refusal {
            throw new Refusal(Refusal.Kind.UNREACHABLE, "did not answer");
          }
        };
    write("foo-0", "a=1");
    String message = assertThrows(IOException.class, this::streamed).getMessage();
    assertTrue(message.contains("--topic"), message);
    assertEquals(Map.of(), brokers.fetchedBytes);
  }

  @Test
  void aScheduleGivesTheOrderLearnsEachVerdictAndEndsTheRun() throws IOException {
    write("a-0", "k=1");
    write("b-0", "k=1");
    loseTombstone("c-0", 3);
    List<String> told = new ArrayList<>();
    schedule =
        new FetchSchedule() {
          @Override
          public List<TopicPartition> choose(ClusterListing listing) {
            return List.of(named("c-0"), named("a-0"), named("b-0"));
          }

          @Override
          public OptionalLong leftBytes(long fetchedBytes) {
            return OptionalLong.of(told.size() < 2 ? Long.MAX_VALUE : 0);
          }

          @Override
          public void compared(List<Compared> part) {
            part.forEach(
                each -> told.add(each.partition() + " " + each.report().orElseThrow().verdict()));
          }
        };
    assertEquals(Set.of("a-0", "c-0"), verdicts(streamed()).keySet());
    assertEquals(List.of("c-0 INCONSISTENT", "a-0 CONSISTENT"), told);
    assertFalse(brokers.fetchedBytes.containsKey(named("b-0")));
  }

  @Test
  void anEmptyScheduleFetchesNothingAndDoesNotFail() throws IOException {
    write("foo-0", "k=1");
    write("__consumer_offsets-0", "k=1");
    schedule = listing -> List.of();
    assertEquals(List.of(), streamed().failures());
    assertEquals(Map.of(), brokers.fetchedBytes);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1000})
  void theMetadataThatIsAskedForGrowsLinearly(int partitions) throws IOException {
    for (int number = 0; number < partitions; number++) {
      write("wide-" + number);
    }
    AtomicLong nanos = new AtomicLong();
    TopicDescriptions descriptions = new TopicDescriptions(brokers, nanos::get);
    for (int number = 0; number < partitions; number++) {
      assertTrue(descriptions.recent(named("wide-" + number)).partition().isPresent());
      nanos.addAndGet(5_000_000);
    }
    assertEquals(5L * partitions, brokers.describedPartitions.get());
    brokers.replicas.remove(named("wide-0"));
    assertFalse(descriptions.current(named("wide-0")).partition().isPresent());
  }

  @ParameterizedTest
  @CsvSource({
    "0, 99, 2, true, 8, 10",
    "0, 99, 2, false, 0, 2",
    "3, 5, 99, false, 3, 6",
    "3, 5, 1, true, 5, 6",
    "50, 99, 2, true, 10, 10"
  })
  void aWindowFetchesOnlyItsOffsets(
      long first, long last, long span, boolean isFromEnd, long from, long until)
      throws IOException {
    write("foo-0", Collections.nCopies(10, "k=v").toArray(String[]::new));
    ClusterFetch fetch = newFetch();
    fetch.run(new OffsetWindow(first, last, span, isFromEnd));
    FetchedReplica copy =
        FetchedReplica.in(
                PartitionDirectory.list(fetch.replicasOf(named("foo-0")).get(0)).orElseThrow())
            .orElseThrow();
    assertEquals(from, copy.localStartOffset());
    // All replicas are asked once more, to catch up with the slowest.
    assertEquals(Math.min(10, until + 1), copy.highWatermark());
  }
}
