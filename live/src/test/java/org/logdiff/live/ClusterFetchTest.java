package org.logdiff.live;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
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
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.command.export.Export;
import org.logdiff.analysis.command.export.ExportReport;
import org.logdiff.analysis.command.export.ExportRequest;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Fetches from a model cluster that changes between two requests, and judges the result. */
@Tag(Effort.SLOW)
class ClusterFetchTest {
  private static final TopicPartition FOO = new TopicPartition("foo", 0);

  @TempDir Path folder;
  private ModelBrokers brokers = new ModelBrokers();
  private ClusterFetch fetch;

  /** Three equal replicas; "-" is a tombstone. */
  private void write(String... records) {
    for (int node = 1; node <= 3; node++) {
      ModelReplica replica = brokers.replicas.getOrDefault(FOO, Map.of()).get(node);
      replica = replica == null ? brokers.add(FOO, node, new ModelReplica()) : replica;
      for (String record : records) {
        String[] parts = record.split("=", -1);
        replica.write(parts[0], parts[1].equals("-") ? null : parts[1]);
      }
    }
  }

  private ModelReplica on(int node) {
    return brokers.replicas.get(FOO).get(node);
  }

  /** Once, just before a broker is asked for an offset. */
  private void when(int node, long offset, Runnable change) {
    AtomicBoolean isDone = new AtomicBoolean();
    brokers.beforeFetch =
        (asked, at) -> {
          if (asked == node && at == offset && !isDone.getAndSet(true)) {
            change.run();
          }
        };
  }

  private static ComparisonRequest request(List<List<Path>> directories) {
    return ComparisonRequest.builder()
        .brokers(directories)
        .threads(1)
        .memoryBytes(32 << 20)
        .listedFindings(1000)
        .build();
  }

  private ComparisonReport compare() throws IOException {
    return Comparison.run(fetch.addedTo(request(List.of())), Progress.NONE);
  }

  private ComparisonReport firstRead() throws IOException {
    return firstRead(PartitionSelection.ALL);
  }

  private ComparisonReport firstRead(PartitionSelection selection) throws IOException {
    FetchPlan plan =
        new FetchPlan(selection, partition -> true, FetchPlan.Replicas.ALL, true, bytes -> {});
    fetch =
        new ClusterFetch(
            EvidenceView.shared(),
            brokers,
            Optional.empty(),
            plan,
            folder,
            ScratchSpace.of(folder, ScratchSpace.Rule.TEMPORARY),
            FetchProgress.NONE);
    fetch.run();
    return compare();
  }

  private ComparisonReport confirmed(ComparisonReport first) throws IOException {
    Confirmation.run(fetch, first, partitions -> compare());
    return compare();
  }

  @Test
  void topicsThatDifferOnlyInCaseAreRefusedOnADiskThatIgnoresCase() throws IOException {
    write("a=1");
    brokers.add(new TopicPartition("Foo", 0), 1, new ModelReplica()).write("b", "2");
    folder = Files.createDirectory(folder.resolve("scratch"));
    Files.createSymbolicLink(folder.resolveSibling("SCRATCH"), folder);
    String refusal = assertThrows(IOException.class, this::firstRead).getMessage();
    assertTrue(
        refusal.matches(".*(foo-0 and Foo-0|Foo-0 and foo-0) differ only in case.*"), refusal);
  }

  @Test
  void nothingIsFetchedFromAnotherClusterThanThatOfTheLogDirs() {
    write("a=1");
    FetchPlan plan =
        new FetchPlan(PartitionSelection.ALL, any -> true, FetchPlan.Replicas.ALL, true, any -> {});
    PartitionLister lister =
        new PartitionLister(brokers, plan.inCluster(Set.of("other")), new Omissions(false));
    assertEquals(
        "--bootstrap-server leads to cluster model, but the log dirs belong to cluster other. Nothing was fetched; check the address",
        assertThrows(IOException.class, () -> lister.list(true, any -> false)).getMessage());
  }

  @Test
  void theControllerIsAskedForTheMetadataLogOfTheBrokersCluster() throws IOException {
    write("a=1");
    ModelBrokers controllers =
        new ModelBrokers() {
          @Override
          public MetadataRecords fetchMetadata(String wantedId, long offset, int lastEpoch)
              throws Refusal {
            throw new Refusal(Refusal.Kind.OTHER, "is not of cluster " + wantedId);
          }
        };
    fetch =
        new ClusterFetch(
            EvidenceView.shared(),
            brokers,
            Optional.of(controllers),
            new FetchPlan(
                PartitionSelection.ALL, any -> true, FetchPlan.Replicas.ALL, false, any -> {}),
            folder,
            ScratchSpace.of(folder, ScratchSpace.Rule.TEMPORARY),
            FetchProgress.NONE);
    fetch.run();
    assertTrue(fetch.notes().toString().contains("is not of cluster model"));
  }

  @Test
  void aTopicThatIsDeletedDuringTheFetchIsNamedAsGone() throws IOException {
    write("a=1", "b=2", "c=3");
    brokers.add(new TopicPartition("bar", 0), 1, new ModelReplica()).write("a", "1");
    when(1, 2, () -> brokers.replicas.remove(FOO));
    firstRead();
    assertEquals(Map.of("foo", "it was deleted while it was read"), fetch.goneTopics());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTopicThatIsCreatedAgainDuringTheFetchIsNamedAsGone(boolean hasIds) throws IOException {
    write("a=1", "b=2", "c=3");
    if (hasIds) {
      brokers.topicIds.put("foo", "c0qhth5BTCiYb1kfZt6KVw");
    }
    when(
        1,
        2,
        () -> {
          for (int node = 1; node <= 3; node++) {
            ModelReplica created = new ModelReplica();
            created.write("new", "1");
            brokers.add(FOO, node, created);
          }
          brokers.topicIds.replace("foo", "d0qhth5BTCiYb1kfZt6KVw");
        });
    firstRead();
    assertEquals(Set.of("foo"), fetch.goneTopics().keySet());
    assertTrue(fetch.goneTopics().get("foo").contains("created again"));
  }

  @ParameterizedTest
  @CsvSource({
    "compact, 1000, 2, INCONSISTENT",
    "delete, -1, 2, INCONSISTENT",
    "delete, 1000, 2, CONSISTENT",
    "delete, -1, 1, CONSISTENT"
  })
  void aFollowerMayStartAboveItsLeaderOnlyByRetention(
      String policy, String retentionMs, int shortNode, Verdict verdict) throws IOException {
    write("a=1", "b=2", "c=3");
    brokers.settings.put(
        "foo",
        new FetchManifest.Settings(
            Map.of("cleanup.policy", policy),
            Map.of("retention.ms", retentionMs, "retention.bytes", "-1")));
    on(shortNode).logStartOffset = 2;

    assertEquals(
        verdict, confirmed(firstRead(new PartitionSelection(List.of(), List.of("foo")))).verdict());
  }

  @Test
  void aTopicThatIsOnlyWrittenToIsNotGone() throws IOException {
    write("a=1", "b=2", "c=3");
    when(1, 2, () -> write("d=4"));
    firstRead();
    assertEquals(Map.of(), fetch.goneTopics());
  }

  private static void assertUndetermined(ComparisonReport report, String words) {
    assertEquals(List.of(), report.failures());
    assertEquals(Verdict.UNDETERMINED, report.verdict());
    List<String> reasons =
        Stream.concat(
                report.notExamined().stream(),
                report.partitions().stream().flatMap(each -> each.notExamined().stream()))
            .filter(NotExamined::leavesVerdictOpen)
            .map(NotExamined::why)
            .toList();
    assertTrue(reasons.stream().anyMatch(why -> why.contains(words)), reasons::toString);
  }

  @Test
  void recordsThatAreCleanedAheadOfTheReaderAreNoLoss() throws IOException {
    write("a=1", "b=1", "c=1", "d=1");
    when(
        3,
        1,
        () -> {
          write("b=2", "c=2");
          on(3).clean(1, 2);
        });
    assertEquals(Verdict.CONSISTENT, firstRead().verdict());
  }

  @Test
  void aTombstoneThatExpiresDuringTheReadIsNoLoss() throws IOException {
    write("a=1", "b=1", "a=-", "c=1");
    on(1).clean(0, 2);
    on(2).clean(0, 2);
    when(3, 1, () -> on(3).clean(0, 2));
    ComparisonReport first = firstRead();
    assertEquals(Verdict.INCONSISTENT, first.verdict());
    assertEquals(Verdict.CONSISTENT, confirmed(first).verdict());
  }

  @Test
  void aLostTombstoneIsConfirmed() throws IOException {
    write("a=1", "b=1", "a=-", "c=1");
    on(1).clean(0, 2);
    on(2).clean(0, 2);
    on(3).clean(2);
    assertEquals(Set.of(3), blamed(confirmed(firstRead())));
  }

  @Test
  void aRaceInEveryReadLeavesTheVerdictOpen() throws IOException {
    write("a=1", "b=1", "c=1", "x=1", "y=1", "a=-", "b=-", "c=-", "z=1");
    on(1).clean(0, 1, 2, 5, 6, 7);
    on(2).clean(0, 1, 2, 5, 6, 7);
    AtomicInteger reads = new AtomicInteger();
    brokers.beforeFetch =
        (node, offset) -> {
          if (node == 3 && offset == 4) {
            int key = reads.getAndIncrement();
            on(3).clean(key, 5 + key);
          }
        };
    assertUndetermined(confirmed(firstRead()), "pause compaction");
  }

  @Test
  void retentionThatPassesTheReaderStartsItAgain() throws IOException {
    write("a=1", "b=1", "c=1", "d=1");
    when(
        2,
        1,
        () -> {
          on(2).clean(0, 1, 2);
          on(2).logStartOffset = 3;
        });
    assertEquals(Verdict.CONSISTENT, firstRead().verdict());
  }

  @Test
  void aReassignmentDuringTheReadIsFollowed() throws IOException {
    write("a=1", "b=1", "c=1");
    when(2, 1, () -> brokers.add(FOO, 4, brokers.replicas.get(FOO).remove(2)));
    ComparisonReport report = firstRead();
    assertEquals(Verdict.CONSISTENT, report.verdict());
    assertEquals(
        List.of(1, 3, 4),
        report.partitions().get(0).replicas().stream().map(each -> each.nodeId()).toList());
  }

  @Test
  void aBrokerThatGoesDownIsNamed() throws IOException {
    write("a=1", "b=1", "c=1");
    when(2, 1, () -> brokers.addresses.remove(2));
    assertUndetermined(firstRead(), "broker 2 is down");
  }

  @Test
  void aServiceThatAnswersForFollowersFromOneLogIsNotCompared() throws IOException {
    brokers =
        new ModelBrokers() {
          @Override
          public boolean answersAsLeader(int node, Partition partition) {
            return true;
          }
        };
    write("a=1");
    assertUndetermined(firstRead(), "a proxy or not Apache Kafka");
  }

  @Test
  void brokersWithOneAddressAreNotCompared() throws IOException {
    write("a=1");
    brokers.addresses.put(3, brokers.addresses.get(2));
    assertUndetermined(firstRead(), "the same address");
  }

  @Test
  void aServiceThatDoesNotServeFollowersIsNamed() throws IOException {
    write("a=1");
    brokers.beforeFetch =
        (node, offset) -> {
          if (node != 1) {
            throw new Refusal(Refusal.Kind.NOT_SERVED, "answered NOT_LEADER_OR_FOLLOWER");
          }
        };
    assertUndetermined(firstRead(), "does not serve followers");
  }

  @Test
  void aLogThatGrowsFasterThanItIsReadEndsTheRead() throws IOException {
    write("a=1");
    brokers.beforeFetch =
        (node, offset) ->
            Stream.of("x", "y").filter(key -> node == 2).forEach(key -> on(2).write(key, "1"));
    assertUndetermined(firstRead(), "faster than it can be read");
  }

  @Test
  void aRefusalNamesTheAcl() {
    write("a=1");
    brokers.forbidden.add("foo");
    String message = assertThrows(IOException.class, this::firstRead).getMessage();
    assertTrue(message.contains("--operation Read --topic foo"), message);
  }

  @Test
  void theBrokersSettingsReachTheReport() throws IOException {
    write("a=1");
    brokers.settings.put(
        "foo",
        new FetchManifest.Settings(
            Map.of("cleanup.policy", "compact"), Map.of("delete.retention.ms", "5")));
    Set<String> settings =
        firstRead().partitions().get(0).evidence().get(0).configuration().stream()
            .map(each -> each.name() + "=" + each.value())
            .collect(Collectors.toSet());
    assertTrue(
        settings.containsAll(Set.of("cleanup.policy=compact", "delete.retention.ms=5")),
        settings::toString);
  }

  @Test
  void aFetchedFileThatWasCutIsNoLossOfItsBroker() throws IOException {
    write("a=1", "b=1");
    firstRead();
    Files.write(folder.resolve("broker-2/foo-0/00000000000000000000.log"), new byte[0]);
    ComparisonReport report = compare();
    assertEquals(Set.of(), blamed(report));
    assertTrue(report.failures().toString().contains("is not as it was fetched"));
  }

  @Test
  void aPasswordIsNotQuoted() {
    for (String login : List.of("x.Login required password=\"hunter\" two;", "x.Login hunter")) {
      ClientSettings settings =
          new ClientSettings(
              List.of("127.0.0.1:9"),
              Map.of(
                  "security.protocol",
                  "SASL_PLAINTEXT",
                  "sasl.mechanism",
                  "PLAIN",
                  "sasl.jaas.config",
                  login),
              List.of());
      String message = assertThrows(IOException.class, () -> new KafkaWire(settings)).getMessage();
      assertTrue(message.contains("sasl.jaas.config"), message);
      assertFalse(message.contains("hunter") || message.contains("two"), message);
    }
  }

  /**
   * {@code LoginProblems} and {@code Certificates} read Kafka's settings and exceptions, which
   * cannot send a request.
   */
  @Test
  void oneClassUsesKafkasClient() {
    JavaClasses live =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("org.logdiff.live");
    noClasses()
        .that()
        .haveNameNotMatching(
            ".*\\.(KafkaWire|KafkaBulkWire|KafkaConnection|LoginProblems|Certificates)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.kafka..")
        .check(live);
    noClasses()
        .that()
        .haveNameMatching(".*\\.(LoginProblems|Certificates)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("org\\.apache\\.kafka\\.(?!common\\.(config|errors)\\.).*")
        .check(live);
  }

  /** In each sample, a transaction was open at elections that may have been an outage. */
  @ParameterizedTest
  @ValueSource(strings = {"hanging-on-all", "skipped-markers"})
  void anOfflineCoordinatorIsNamedWithoutTheMetadataLog(String name) throws IOException {
    List<List<Path>> logDirs = Samples.named(name).brokers().stream().map(List::of).toList();
    brokers = ModelBrokers.of(logDirs, Comparison.run(request(logDirs), Progress.NONE));
    brokers.replicas.keySet().removeIf(partition -> partition.topic().startsWith("__"));
    List<String> partitions = brokers.replicas.keySet().stream().map(String::valueOf).toList();
    brokers.add(new TopicPartition("__transaction_state", 0), 9, new ModelReplica());
    brokers.addresses.remove(9);
    List<PartitionReport> blocked =
        firstRead(new PartitionSelection(partitions, List.of())).partitions().stream()
            .filter(each ->
                each.replicas().stream()
                    .allMatch(replica -> replica.lastStableOffset() < replica.logEndOffset()))
            .toList();
    assertTrue(blocked.toString().contains("__transaction_state-0 is offline"));
    assertEquals(
        List.of(),
        blocked.stream()
            .filter(each -> each.verdict() == Verdict.CONSISTENT)
            .map(PartitionReport::partition)
            .toList());
  }

  @Test
  void aCoordinatorBelowMinIsrIsNamedWithoutTheMetadataLog() throws IOException {
    List<List<Path>> logDirs =
        Samples.named("hanging-on-all").brokers().stream().map(List::of).toList();
    brokers = ModelBrokers.of(logDirs, Comparison.run(request(logDirs), Progress.NONE));
    String topic = "__transaction_state";
    for (TopicPartition partition : brokers.replicas.keySet()) {
      if (partition.topic().equals(topic)) {
        brokers.add(partition, 4, new ModelReplica());
      }
    }
    brokers.addresses.remove(4);
    brokers.settings.put(
        topic, new FetchManifest.Settings(Map.of("min.insync.replicas", "4"), Map.of()));
    Plan plan =
        Comparison.resultOf(
                EvidenceView.shared(),
                firstRead(new PartitionSelection(List.of("foo-0"), List.of())))
            .plan();
    String steps = plan.actions().stream().map(PlanWords::of).toList().toString();
    assertTrue(steps.contains("Bring broker 4 back into the ISR of " + topic), steps);
  }

  /** A running broker has truncated its diverged tail, so those samples cannot be served. */
  static Stream<Sample> samples() {
    return Samples.all().stream()
        .filter(
            sample -> sample.brokers().size() > 1 && !sample.name().matches(".*(-tail|unclean).*"));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void whatTheProtocolGivesBlamesNoSoundReplicaAndHidesNoLoss(Sample sample) throws IOException {
    List<List<Path>> logDirs = sample.brokers().stream().map(List::of).toList();
    ComparisonReport onDisks = Comparison.run(request(logDirs), Progress.NONE);
    brokers = ModelBrokers.of(logDirs, onDisks);
    // Read on the topic alone is the least that anybody has.
    if (sample.name().hashCode() % 2 == 0 && !sample.name().contains("group")) {
      brokers.replicas.keySet().removeIf(partition -> partition.topic().startsWith("__"));
    }
    ComparisonReport fetched = firstRead();
    assertEquals(List.of(), fetched.failures());
    assertTrue(blamed(onDisks).containsAll(blamed(fetched)), () -> "blamed: " + blamed(fetched));
    assertEquals(onDisks.verdict() == Verdict.CONSISTENT, fetched.verdict() == Verdict.CONSISTENT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "healthy-transactions-tv0",
        "lost-abort-marker-tv2-killed",
        "stuck-lso-tv2-killed"
      })
  void aWholeCopyIsExportedAsConsumersGotIt(String name) throws IOException {
    Sample sample = Samples.named(name);
    List<List<Path>> logDirs = sample.brokers().stream().map(List::of).toList();
    brokers = ModelBrokers.of(logDirs, Comparison.run(request(logDirs), Progress.NONE));
    firstRead();
    for (int node = 1; node <= 3; node++) {
      List<String> offsets = new ArrayList<>();
      ExportRequest request =
          new ExportRequest(
              fetch.addedTo(request(List.of())).directories().get(node - 1),
              Optional.of("foo-0"),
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
      try (Export export =
          Export.open(EvidenceView.shared(), request, Progress.NONE, new ArrayList<>())
              .orElseThrow()) {
        ExportReport report =
            export.run(
                (batch, record) -> {
                  offsets.add(Long.toString(record.offset()));
                  return null;
                },
                1);
        assertFalse(report.hasLoss() || report.toString().contains("damaged"), report::toString);
      }
      assertEquals(
          Files.readAllLines(sample.consumed("kafka" + node, "read_committed")).stream()
              .map(line -> line.split("\t", 2)[0])
              .toList(),
          offsets);
    }
  }

  /**
   * The sample is set back to before an older client's transaction that follows its skipped ABORT.
   */
  @ParameterizedTest
  @CsvSource({"nothing, true", "election, false", "newer record, false", "only followers, false"})
  void aMarkerIsPlannedOnlyForRecordsThatAreOlderThanTheCoordinatorsLog(
      String event, boolean isPlanned) throws IOException {
    List<List<Path>> logDirs =
        Samples.named("skipped-markers").brokers().stream().map(List::of).toList();
    brokers = ModelBrokers.of(logDirs, Comparison.run(request(logDirs), Progress.NONE));
    TopicPartition stuck = new TopicPartition("foo", 3);
    brokers
        .replicas
        .keySet()
        .removeIf(each -> !each.equals(stuck) && !each.topic().startsWith("__"));
    Collection<ModelReplica> own = brokers.replicas.get(stuck).values();
    long nextBeganMs = own.iterator().next().timestampAt(4);
    brokers
        .replicas
        .values()
        .forEach(all -> all.values().forEach(each -> each.setBackTo(nextBeganMs)));
    own.forEach(each -> each.firstUnstableOffset = 2);
    switch (event) {
      case "election" ->
          when(
              1,
              0,
              () ->
                  own.forEach(each -> {
                    each.leaderEpoch = 99;
                    each.write("k", "1");
                  }));
      case "newer record" -> {
        own.forEach(each -> each.highWatermark = 3);
        when(1, 0, () -> own.forEach(each -> each.highWatermark = 4));
      }
      case "only followers" ->
          brokers.beforeFetch =
              (node, offset) -> {
                // Only the coordinator's log is that long.
                if (node == 1 && offset > 4) {
                  throw new Refusal(Refusal.Kind.OTHER, "has failed");
                }
              };
      default -> {}
    }
    Plan plan = Comparison.resultOf(EvidenceView.shared(), firstRead()).plan();
    assertEquals(
        isPlanned,
        plan.actions().stream().anyMatch(each -> each.type() == ClusterAction.ABORT_TRANSACTION),
        plan.actions()::toString);
  }

  /** Serves one partition of a healthy sample, and returns the entries of its index. */
  private List<AbortedTxn> serveAborts() throws IOException {
    List<List<Path>> logDirs =
        Samples.named("healthy-transactions-tv0").brokers().stream().map(List::of).toList();
    brokers = ModelBrokers.of(logDirs, Comparison.run(request(logDirs), Progress.NONE));
    brokers.replicas.keySet().retainAll(Set.of(FOO));
    return List.copyOf(on(2).aborted);
  }

  private static Set<FindingKind> kinds(ComparisonReport report) {
    return report.partitions().get(0).findings().stream()
        .map(each -> each.kind())
        .collect(Collectors.toSet());
  }

  /** A follower has the last ABORT and its entry, and does not know yet that it is committed. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFetchThatEndsInsideAnAbortedTransactionKeepsTheOtherEntries(boolean isEntryLost)
      throws IOException {
    List<AbortedTxn> entries = serveAborts();
    AbortedTxn last = entries.get(entries.size() - 1);
    for (int node = 1; node <= 3; node++) {
      on(node).highWatermark = last.lastOffset();
      on(node).firstUnstableOffset = last.firstOffset();
      on(node).listsToLogEnd = true;
    }
    when(
        1,
        0,
        () -> {
          on(1).highWatermark = on(1).logEndOffset();
          on(1).firstUnstableOffset = Long.MAX_VALUE;
        });
    if (isEntryLost) {
      on(2).aborted.retainAll(List.of(last));
    }
    ComparisonReport report = firstRead(new PartitionSelection(List.of(), List.of("foo")));
    assertEquals(isEntryLost ? Set.of(2) : Set.of(), blamed(report));
    assertEquals(isEntryLost, kinds(report).contains(FindingKind.TRANSACTION_INDEX_MISSING_ENTRY));
    assertEquals(isEntryLost ? Verdict.INCONSISTENT : Verdict.CONSISTENT, report.verdict());
    assertFalse(
        report.partitions().get(0).background().coverage().unknown().stream()
            .anyMatch(each -> each.words().equals("transaction indexes")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEntryWhoseAbortCannotComeLeavesTheVerdictOpenAndHidesNoOtherFault(boolean isEntryLost)
      throws IOException {
    List<AbortedTxn> entries = serveAborts();
    AbortedTxn first = entries.get(0);
    if (isEntryLost) {
      on(2).aborted.retainAll(List.of(entries.get(entries.size() - 1)));
    }
    on(2).aborted.add(new AbortedTxn(first.version(), 987_654, 0, first.lastOffset(), 0));
    ComparisonReport report = firstRead(new PartitionSelection(List.of(), List.of("foo")));
    assertEquals(isEntryLost ? Set.of(2) : Set.of(), blamed(report));
    assertEquals(isEntryLost ? Verdict.INCONSISTENT : Verdict.UNDETERMINED, report.verdict());
    assertTrue(
        report.partitions().get(0).notExamined().stream()
            .anyMatch(note -> note.leavesVerdictOpen() && note.why().contains("ABORT marker")));
  }

  /** The broker's own index is intact, whichever marker its log has lost. */
  @Test
  void aLostAbortMarkerIsNotCalledADamagedIndex() throws IOException {
    List<AbortedTxn> entries = serveAborts();
    AbortedTxn lost =
        entries.stream()
            .filter(one ->
                entries.stream()
                    .anyMatch(later ->
                        later.producerId() == one.producerId()
                            && later.lastOffset() > one.lastOffset()))
            .findFirst()
            .orElseThrow();
    on(2).clean(lost.lastOffset());
    ComparisonReport report = firstRead(new PartitionSelection(List.of(), List.of("foo")));
    List<NotExamined> notes = report.partitions().get(0).notExamined();
    assertFalse(notes.toString().contains(".txnindex"), notes::toString);
    assertTrue(notes.toString().contains("whose ABORT marker was not fetched"), notes::toString);
    assertTrue(report.verdict() != Verdict.CONSISTENT);
  }

  @ParameterizedTest
  @CsvSource({"delete, true", "compact, false"})
  void aGapOnAllReplicasIsNamedUnlessTheTopicIsCompacted(String policy, boolean isNamed)
      throws IOException {
    write("a=1", "b=2", "b=3", "c=4");
    brokers.settings.put(
        "foo", new FetchManifest.Settings(Map.of(), Map.of("cleanup.policy", policy)));
    brokers.replicas.get(FOO).values().forEach(replica -> replica.clean(1));
    ComparisonReport report = firstRead(new PartitionSelection(List.of(), List.of("foo")));
    assertEquals(Verdict.CONSISTENT, report.verdict());
    assertEquals(
        isNamed ? List.of("offset 1") : List.of(),
        report.partitions().get(0).notExamined().stream()
            .filter(note -> note.has(NotExamined.Cause.FAULT_FITS_TOO))
            .map(NotExamined::what)
            .toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withTheMetadataLogAGapInATopicThatWasNeverCompactedIsALoss(boolean isLost)
      throws IOException {
    List<Path> disks = Samples.named("not-compacted").brokers();
    List<List<Path>> logDirs = disks.stream().map(List::of).toList();
    brokers = ModelBrokers.of(logDirs, Comparison.run(request(logDirs), Progress.NONE));
    brokers.replicas.keySet().retainAll(Set.of(FOO));
    brokers.settings.put(
        "foo", new FetchManifest.Settings(Map.of(), Map.of("cleanup.policy", "delete")));
    long second = on(1).batches.higherKey(on(1).batches.firstKey());
    if (isLost) {
      brokers.replicas.get(FOO).values().forEach(replica -> replica.clean(second));
    }
    firstRead(new PartitionSelection(List.of(), List.of("foo")));
    Path metadata = Files.createDirectory(folder.resolve("broker-1/__cluster_metadata-0"));
    try (Stream<Path> files = Files.list(disks.get(0).resolve("__cluster_metadata-0"))) {
      for (Path file : files.toList()) {
        Files.copy(file, metadata.resolve(file.getFileName()));
      }
    }
    ComparisonReport report = compare();
    assertEquals(
        isLost ? Set.of(FindingKind.SEGMENT_LOST_ON_ALL_REPLICAS) : Set.of(), kinds(report));
    assertEquals(!isLost, report.verdict() == Verdict.CONSISTENT);
  }

  @Test
  void onlyAnEntryThatNoMarkerHasPassedCanEndBeyondTheCopy() {
    RebuiltTransactionIndex aborted = new RebuiltTransactionIndex();
    aborted.reported(List.of(new Brokers.Aborted(7, 0)));
    aborted.data(7, 0, true);
    assertTrue(aborted.isComplete(1, 2));
    assertFalse(aborted.isComplete(1, 1));
    aborted.marker(7, 1, false);
    assertFalse(aborted.isComplete(2, 3));
    assertTrue(aborted.marker(7, 2, true).isPresent());
    assertTrue(aborted.isComplete(3, 3));
  }

  /** The nodes with an error. */
  private static Set<Integer> blamed(ComparisonReport report) {
    return report.partitions().stream()
        .flatMap(partition ->
            partition.replicas().stream()
                .filter(replica ->
                    partition.findings().stream()
                        .anyMatch(f ->
                            f.severity() == Severity.ERROR && replica.name().equals(f.replica())))
                .map(replica -> replica.nodeId()))
        .collect(Collectors.toSet());
  }
}
