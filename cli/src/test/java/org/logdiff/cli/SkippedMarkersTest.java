package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/**
 * The sample in which Kafka 4.4.0 has skipped five markers. {@code SkippedMarkerTrial} runs its
 * plan.
 */
class SkippedMarkersTest {
  private static final Sample SAMPLE = Samples.named("skipped-markers");
  private static final String ID = "marker-lost-on-all-replicas";
  private static final String METADATA = "__cluster_metadata-0";
  private static final String STATE = "__transaction_state-0";
  private static final String SEGMENT = "00000000000000000000.log";

  private static final Path LOGS = SAMPLE.directory().resolve("stages/logs");

  @TempDir Path folder;

  private static Object[] words(String command, List<Path> brokers, Object... options) {
    return Stream.<List<?>>of(List.of(command), brokers, List.of(options))
        .flatMap(List::stream)
        .toArray();
  }

  private static String text(String command, List<Path> brokers, Object... options) {
    TestConsole test = new TestConsole();
    Program.run(
        test.console,
        Stream.of(words(command, brokers, options)).map(Object::toString).toArray(String[]::new));
    return (test.out() + test.err()).replaceAll("\\s+", " ");
  }

  private static void assertSays(String text, String... phrases) {
    for (String phrase : phrases) {
      assertTrue(text.contains(phrase), () -> phrase + " is not in: " + text);
    }
  }

  private static List<String> ids(String command, List<Path> brokers, String partition)
      throws IOException {
    return JsonRun.of(words(command, brokers, "-p", partition)).findValues("findings").stream()
        .flatMap(JsonNode::valueStream)
        .filter(JsonNode::isObject)
        .map(each -> each.path("id").asString())
        .distinct()
        .toList();
  }

  private List<Path> without(String paths) throws IOException {
    List<Path> brokers = SAMPLE.copyTo(folder.resolve("copy")).brokers();
    for (Path broker : brokers) {
      Omissions.remove(broker, paths);
    }
    return brokers;
  }

  @Test
  @Tag(Effort.SLOW)
  void allCommandsNameTheMarkerItsCauseAndItsEffectFromOneReplicaOrAll() {
    Map<String, String> effects =
        Map.of(
            "foo-0", "COMMIT at offset 5 gives consumers the aborted records at offsets 2-3",
            "foo-1", "next COMMIT would expose the aborted records at offsets 2-3",
            "foo-2", "next ABORT would hide the committed records at offsets 2-3",
            "foo-3", "COMMIT at offset 5 gives consumers the aborted records at offsets 2-3",
            "table-0", "ABORT at offset 5 hides the committed records at offsets 2-3");
    for (String command : List.of("compare", "check", "txns")) {
      for (List<Path> brokers : List.of(SAMPLE.brokers(), SAMPLE.brokers().subList(0, 1))) {
        effects.forEach((partition, effect) -> {
          String text = text(command, brokers, "-p", partition);
          assertSays(text, effect, "(KAFKA-20734), because the partition had no leader from");
          assertFalse(
              text.matches(
                  ".*(late-transactional|hanging-transaction|Rebuild |cannot have missed).*"),
              text);
        });
      }
    }
    assertSays(
        text("compare", SAMPLE.brokers(), "-p", "foo-0", "-k"),
        "foo-0: INCONSISTENT",
        "the ABORT marker of transaction \"payments\"",
        "\"order-2\" and \"order-3\"");
    assertSays(
        text("txns", SAMPLE.brokers(), "--transactional-id", "payments"),
        "all replicas lack 1 transaction marker");
  }

  /** That replica may be behind a leader on which a later marker has ended the transaction. */
  @Test
  void oneReplicaShowsOnlyThatItsOwnConsumersAreStuck() {
    assertSays(
        text("check", SAMPLE.brokers().subList(1, 2), "-p", "foo-1"),
        "If broker 2 (kafka2) is the leader, read_committed consumers are stuck.",
        "On broker 2, the last stable offset is stuck");
    for (String command : List.of("check", "compare")) {
      assertSays(
          text(command, SAMPLE.brokers(), "-p", "foo-1"),
          "Whichever broker leads, read_committed consumers are stuck.");
    }
  }

  @Test
  void theComparisonThatTxnsOffersNamesItsTopics() {
    assertSays(text("txns", SAMPLE.brokers()), " -t foo ", " -t table ");
  }

  @Test
  void theAnswerAboutAKeyDoesNotTakeTheServedOutcomeForTheTrueOne() {
    for (List<Path> brokers : List.of(SAMPLE.brokers(), SAMPLE.brokers().subList(0, 1))) {
      String hidden = key("order-2", brokers);
      assertSays(
          hidden,
          "was committed",
          "All replicas lack the COMMIT marker",
          "Follow the plan of the comparison");
      assertFalse(hidden.contains("was aborted"), hidden);
      assertFalse(key("order-4", brokers).contains("marker"));
    }
  }

  private static String key(String key, List<Path> brokers) {
    return text("key", List.of(), words(key, brokers, "-t", "table"));
  }

  @Test
  void thePlanWritesTheMarkersOfOpenTransactionsAndSavesTheOtherRecords() throws IOException {
    JsonNode plan = JsonRun.of(words("compare", SAMPLE.brokers())).path("plan");
    assertEquals(
        List.of(
            "save-open-records",
            "hold-producer",
            "save-wrong-outcomes",
            "keep-committed-transaction",
            "keep-uncommitted-tail",
            "abort-transaction",
            "commit-transaction",
            "correct-wrong-outcomes"),
        plan.findValues("actions").stream()
            .flatMap(JsonNode::valueStream)
            .map(each -> each.path("type").asString())
            .toList());
    assertSays(text("compare", SAMPLE.brokers(), "--plan"), "This concerns foo-1 and foo-2.");
    assertSays(
        plan.toString(),
        "abort --topic foo --partition 1 --start-offset 2",
        " foo 2 2",
        "--transaction table-0:4:2..3");
  }

  @Test
  void withoutTheMetadataLogOnlyTheTextLogsShowTheCause() throws IOException {
    List<Path> brokers = without(METADATA + "|.*/leader-epoch-checkpoint");
    assertSays(
        text("compare", brokers),
        "INCONSISTENT in 5 of",
        "Either the coordinator skipped the marker",
        "Abort the transaction, only if it is open on all replicas",
        "That discards its records in foo-1");
    assertSays(
        text("compare", brokers, "-p", "foo-0", "-v", "--broker-logs", LOGS),
        "as its broker has logged");
  }

  /**
   * The edit removes the only batch after the outage, so that the followers know no later leader
   * epoch. With the original checkpoints, the copies merely look older than the marker.
   */
  @Test
  void followersThatLackTheMarkerOfACompletedTransactionNeedTheLeader() throws IOException {
    List<Path> followers =
        without(
                METADATA
                    + "|\\.kafka_cleanshutdown|recovery-point-offset-checkpoint|foo-1/(.*index|.*5\\.snapshot|leader-epoch-checkpoint)")
            .subList(0, 2);
    for (Path follower : followers) {
      keepBatches(follower.resolve("foo-1"), offset -> offset < 4);
    }
    String question = "whether the leader has the marker of producer 1's transaction at offset 2";
    assertFalse(text("compare", followers, "-p", "foo-1").contains(question));

    for (Path follower : followers) {
      Path checkpoint = follower.resolve("replication-offset-checkpoint");
      Files.writeString(checkpoint, Files.readString(checkpoint).replace("foo 1 5", "foo 1 4"));
    }
    assertSays(text("compare", followers, "-p", "foo-1"), "foo-1: undetermined", question);
  }

  @Test
  void withoutTheCoordinatorsLogTheOutcomeIsUnknownAndNoMarkerIsWritten() throws IOException {
    List<Path> brokers = without(STATE);
    String text = text("compare", brokers, "-t", "foo");
    assertSays(
        text, "COMMIT or ABORT marker of producer 0", "may be the wrong type", "probably skipped");
    assertFalse(text.matches(".*(Abort the open|Write the lost).*"), text);
  }

  @Test
  void thePartitionAloneDistinguishesTheLossFromLateData() throws IOException {
    List<Path> brokers = without(STATE + "|" + METADATA);
    assertEquals(List.of(ID), ids("check", brokers, "foo-0"));
    assertEquals(List.of(ID), ids("compare", brokers, "table-0"));
  }

  @Test
  void aLaterMarkerOfTheSameTypeIsNoError() throws IOException {
    List<Path> brokers = withLaterCommit();
    assertEquals(List.of("harmless-marker-loss"), ids("check", brokers, "table-0"));
    assertSays(text("compare", brokers, "-p", "table-0"), "table-0: consistent");
  }

  /**
   * The edit ends broker 1's log before the later marker, and then gives broker 1 the newest leader
   * epoch.
   */
  @ParameterizedTest
  @CsvSource({"4, true", "5, true", "4, false", "5, false"})
  @Tag(Effort.SLOW)
  void aFollowerThatWillFetchTheLaterMarkerIsNotStuck(int logEndOffset, boolean isHarmless)
      throws IOException {
    List<Path> brokers =
        isHarmless ? withLaterCommit() : SAMPLE.copyTo(folder.resolve("copy")).brokers();
    Path behind = brokers.get(0);
    Omissions.remove(
        behind, "\\.kafka_cleanshutdown|re.*-offset-checkpoint|table-0/(.*index|.*6\\.snapshot)");
    keepBatches(behind.resolve("table-0"), offset -> offset < logEndOffset);
    Path epochs = behind.resolve("table-0/leader-epoch-checkpoint");
    List<String> entries =
        new ArrayList<>(Files.readAllLines(epochs).subList(2, logEndOffset == 4 ? 3 : 4));
    writeEpochs(epochs, entries);
    String stuck = "next ABORT would hide";
    for (String command : List.of("check", "txns")) {
      assertSays(text(command, List.of(behind), "-p", "table-0"), stuck);
      String text = text(command, brokers, "-p", "table-0");
      assertFalse(text.contains(stuck) || text.contains("Waiting does not help"), text);
      assertEquals(!isHarmless, text.contains("ABORT at offset 5 hides"), text);
    }
    entries.add("99 " + logEndOffset);
    writeEpochs(epochs, entries);
    assertSays(text("check", brokers, "-p", "table-0", "-v"), stuck);
  }

  private static void writeEpochs(Path checkpoint, List<String> entries) throws IOException {
    Files.writeString(
        checkpoint, "0\n" + entries.size() + "\n" + String.join("\n", entries) + "\n");
  }

  /**
   * Retention has cut the leader epochs too, so that only a producer snapshot shows the
   * transaction.
   */
  @Test
  void aStuckSingleReplicaIsNotPassedOverAfterItsRecordsAreDeleted() throws IOException {
    List<Path> one = without(METADATA).subList(0, 1);
    for (String partition : List.of("foo-1", "foo-2")) {
      retainFrom(one, partition, 4);
      String snapshot = partition + "/00000000000000000005.snapshot";
      Files.copy(SAMPLE.brokers().get(0).resolve(snapshot), one.get(0).resolve(snapshot));
      String text = text("compare", one, "-p", partition);
      assertTrue(
          text.matches(
              partition + ": (undetermined|INCONSISTENT).*consumers (get nothing|are stuck).*"),
          text);
    }
  }

  /** The edit ends both logs while the older client's next transaction is running. */
  @Test
  void aRunningTransactionDoesNotHideTheSkipBeforeIt() throws IOException {
    List<Path> brokers =
        without(
            METADATA
                + "|\\.kafka_cleanshutdown|re.*-offset-checkpoint|(foo-3|"
                + STATE
                + ")/(.*index|.*snapshot|leader-epoch-checkpoint)");
    for (Path broker : brokers) {
      keepBatches(broker.resolve("foo-3"), offset -> offset < 5);
      keepBatches(broker.resolve(STATE), offset -> offset < 39);
    }
    assertSays(
        text("compare", brokers, "-p", "foo-3", "--broker-logs", LOGS),
        "foo-3: undetermined",
        "producer 3 for offsets 2-4",
        "also the ABORT at a timeout");
  }

  /** The edit leaves the first transaction of foo-0, and removes its COMMIT on broker 1. */
  @Test
  void aLeaderThatWasElectedWithoutAMarkerIsNotMerelyBehind() throws IOException {
    List<Path> brokers =
        without(METADATA + "|" + STATE + "|re.*-offset-checkpoint|foo-0/(.*index|.*snapshot)");
    for (Path broker : brokers) {
      keepBatches(broker.resolve("foo-0"), offset -> offset < (broker.endsWith("kafka1") ? 1 : 2));
      writeEpochs(broker.resolve("foo-0/leader-epoch-checkpoint"), List.of("0 0"));
    }
    assertSays(text("txns", brokers, "-p", "foo-0"), "No transaction is open");
    writeEpochs(brokers.get(0).resolve("foo-0/leader-epoch-checkpoint"), List.of("0 0", "1 1"));
    assertSays(
        text("txns", brokers, "-p", "foo-0"), "hold back the last stable offset", "Compare foo-0");
  }

  /** The edit turns the last marker of table-0 into a COMMIT. */
  private List<Path> withLaterCommit() throws IOException {
    List<Path> brokers = without("table-0/.*txnindex");
    for (Path broker : brokers) {
      Path segment = broker.resolve("table-0").resolve(SEGMENT);
      byte[] log = Files.readAllBytes(segment);
      int marker = log.length - 78;
      log[marker + RecordBatchHeader.SIZE_BYTES + 8] = 1;
      CRC32C crc = new CRC32C();
      crc.update(
          log,
          marker + RecordBatchHeader.ATTRIBUTES_POSITION,
          78 - RecordBatchHeader.ATTRIBUTES_POSITION);
      Files.write(
          segment,
          ByteBuffer.wrap(log)
              .putInt(marker + RecordBatchHeader.CRC_POSITION, (int) crc.getValue())
              .array());
    }
    return brokers;
  }

  /** The edit removes the aborted batch at offset 4 everywhere, and offsets 2 and 3 on broker 1. */
  @Test
  void compactionBlamesNoReplica() throws IOException {
    List<Path> brokers = without("table-0/.*\\.(time)?index");
    for (Path broker : brokers) {
      keepBatches(
          broker.resolve("table-0"),
          offset -> offset > 4 || offset < (broker.endsWith("kafka1") ? 2 : 4));
    }
    assertEquals(List.of(ID), ids("compare", brokers, "table-0"));
  }

  /** The older client's first transaction was committed, and its second one aborted. */
  @Test
  void theFirstDataThatIsLeftNeedNotBeOfTheFirstTransaction() throws IOException {
    List<Path> brokers = without("foo-3/.*\\.(time)?index");
    for (Path broker : brokers) {
      keepBatches(broker.resolve("foo-3"), offset -> offset >= 2);
    }
    assertTrue(ids("compare", brokers, "foo-3").contains(ID));
  }

  /**
   * The edit removes what the cleaner takes for aborted: the committed offsets 2 and 3, and offset
   * 4.
   */
  @Test
  void aSkippedCommitIsReportedAfterItsRecordsAreCompactedAway() throws IOException {
    List<Path> brokers = without("table-0/.*\\.(time)?index");
    for (Path broker : brokers) {
      keepBatches(broker.resolve("table-0"), offset -> offset < 2 || offset > 4);
    }
    for (String command : List.of("compare", "check", "txns")) {
      assertSays(
          text(command, brokers, "-p", "table-0"),
          "whether table-0 lost a transaction marker of producer 4",
          "--broker-logs");
    }
    assertSays(
        text(
            "compare",
            brokers,
            "-p",
            "table-0",
            "--plan",
            "--broker-logs",
            LOGS,
            "--report",
            folder.resolve("page.html"),
            "--incident",
            folder.resolve("incident.json"),
            "--keys",
            folder.resolve("keys")),
        "table-0: INCONSISTENT",
        "the COMMIT marker of transaction \"accounts\"",
        "hid its records within offsets 2-3",
        "gone from the log by now, unless an operator has written the marker",
        "check whether their consumers lack records");
  }

  /** The edit is a DeleteRecords up to offset 4, which releases no consumer. */
  @Test
  void aSkippedMarkerIsPlannedAfterItsRecordsAreDeleted() throws IOException {
    List<Path> brokers = without("log-start-offset-checkpoint");
    for (Path broker : brokers) {
      Files.writeString(broker.resolve("log-start-offset-checkpoint"), "0\n2\nfoo 1 4\nfoo 2 4\n");
    }
    for (String command : List.of("compare", "check", "txns")) {
      assertSays(text(command, brokers, "-p", "foo-2"), "Write the lost COMMIT marker in foo-2");
    }
    assertSays(text("compare", brokers, "-p", "foo-1", "--plan"), "--transaction foo-1:");
  }

  /** The edit is a DeleteRecords up to an offset, which leaves the batches in their segment. */
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6})
  @Tag(Effort.SLOW)
  void deleteRecordsChangesNeitherTheLossNorItsFingerprint(int logStartOffset, @TempDir Path saved)
      throws IOException {
    List<Path> brokers = without("log-start-offset-checkpoint");
    for (Path broker : brokers) {
      Files.writeString(
          broker.resolve("log-start-offset-checkpoint"),
          "0\n3\nfoo 0 %1$d\nfoo 3 %1$d\ntable 0 %1$d\n".formatted(logStartOffset));
    }
    for (String partition : List.of("foo-0", "foo-3", "table-0")) {
      assertEquals(
          fingerprints(SAMPLE.brokers(), "-p", partition), fingerprints(brokers, "-p", partition));
    }
    for (String command : List.of("compare", "check", "txns")) {
      for (List<Path> given : List.of(brokers, brokers.subList(0, 1))) {
        String text = text(command, given, "-p", "foo-3");
        assertSays(text, "the aborted records at offsets 2-3");
        assertEquals(logStartOffset > 3, text.contains("now below the log start offset"), text);
        assertFalse(logStartOffset > 3 && text.contains("consumers get aborted"), text);
      }
    }
    String export = "table-0:4:2..3";
    assertSays(
        JsonRun.of(words("compare", brokers, "-p", "table-0")).path("plan").toString(), export);
    text("export", brokers.subList(0, 1), "--transaction", export, "--out", saved + "/");
    assertSays(Files.readString(saved.resolve("table-0.4-2.jsonl")), "order-2", "order-3");
  }

  /** Retention leaves the producer's next data, only its next marker, or nothing. */
  @ParameterizedTest
  @ValueSource(ints = {4, 5, 6})
  @Tag(Effort.SLOW)
  void aSkipIsReportedAfterRetentionHasDeletedItsSegment(int logStartOffset) throws IOException {
    List<Path> brokers = SAMPLE.copyTo(folder.resolve("copy")).brokers();
    for (String partition : List.of("foo-0", "foo-3", "table-0")) {
      retainFrom(brokers, partition, logStartOffset);
      for (String command : List.of("compare", "check", "txns")) {
        for (List<Path> given : List.of(brokers, brokers.subList(0, 1))) {
          assertSays(
              text(command, given, "-p", partition),
              "whether " + partition + " lost a transaction marker of producer");
        }
      }
    }
    for (Path broker : brokers) {
      Omissions.remove(broker, METADATA);
    }
    assertSays(text("compare", brokers, "-p", "table-0"), "table-0: consistent");
    for (List<Path> given : List.of(brokers, brokers.subList(0, 1))) {
      assertSays(
          text("compare", given, "-p", "table-0", "--broker-logs", LOGS),
          "table-0: INCONSISTENT",
          "the COMMIT marker of transaction \"accounts\"",
          "gone from the log by now, unless an operator has written the marker",
          "check whether their consumers lack records");
    }
  }

  /**
   * Only the producer snapshots show the transaction, and a start has deleted those of some
   * brokers.
   */
  @Test
  void aReplicaThatHasForgottenTheTransactionIsNotCalledCorrect() throws IOException {
    List<Path> brokers = SAMPLE.copyTo(folder.resolve("copy")).brokers();
    retainFrom(brokers, "foo-2", 4);
    assertSays(
        text("compare", brokers, "-p", "foo-2"),
        "foo-2: undetermined",
        "hidden until they were deleted");
    String snapshot = "foo-2/00000000000000000005.snapshot";
    Files.copy(SAMPLE.brokers().get(1).resolve(snapshot), brokers.get(1).resolve(snapshot));
    assertEquals(List.of(ID), ids("compare", brokers, "foo-2"));
  }

  /**
   * The edit removes offset 2, and makes offset 3 a batch that the producer retried at the next
   * leader.
   */
  @Test
  void aRetriedBatchShowsTheLossAfterBothLogsAreCompacted() throws IOException {
    List<Path> brokers = without(STATE + "|foo-0/(.*index|.*snapshot|leader-epoch-checkpoint)");
    for (Path broker : brokers) {
      keepBatches(broker.resolve("foo-0"), offset -> offset != 2);
      Path segment = broker.resolve("foo-0").resolve(SEGMENT);
      ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(segment));
      int at = 0;
      while (log.getLong(at) < 3) {
        at += RecordBatchHeader.read(log.array(), at).sizeBytes();
      }
      int next = at + RecordBatchHeader.read(log.array(), at).sizeBytes();
      log.putInt(
          at + Long.BYTES + Integer.BYTES,
          RecordBatchHeader.read(log.array(), next).partitionLeaderEpoch());
      Files.write(segment, log.array());
    }
    for (String command : List.of("compare", "check", "txns")) {
      assertSays(text(command, brokers, "-p", "foo-0"), "gives consumers the record at offset 3");
    }
    for (Path broker : brokers) {
      Omissions.remove(broker, METADATA);
    }
    assertSays(
        text("compare", brokers, "-p", "foo-0"), "foo-0: undetermined", "producer 0 for offset 3");
  }

  @Test
  void aKnownLossStaysKnownWhileRetentionGoesOn() throws IOException {
    List<Set<String>> nights = new ArrayList<>();
    for (int logStartOffset : List.of(6, 900)) {
      List<Path> brokers = SAMPLE.copyTo(folder.resolve("from-" + logStartOffset)).brokers();
      retainFrom(brokers, "table-0", logStartOffset);
      nights.add(fingerprints(brokers, "-p", "table-0", "--broker-logs", LOGS));
    }
    assertEquals(1, nights.get(0).size());
    assertEquals(nights.get(0), nights.get(1));
  }

  @Test
  void aLoggedSkipOfWhichNothingElseIsLeftIsNotCalledConsistent() throws IOException {
    List<Path> brokers = without(STATE);
    retainFrom(brokers, "table-0", 6);
    String question = "which transaction lost its marker in table-0";
    assertSays(
        text("compare", brokers, "-p", "table-0", "-v", "--broker-logs", LOGS),
        "table-0: INCONSISTENT",
        question);
    assertFalse(
        text("compare", SAMPLE.brokers(), "-p", "table-0", "-v", "--broker-logs", LOGS)
            .contains(question));
  }

  private static Set<String> fingerprints(List<Path> brokers, Object... options)
      throws IOException {
    // The sample's topic has no retention, so the tests' own moves of its log start are a finding.
    Set<String> fingerprints = new HashSet<>();
    for (JsonNode each :
        JsonRun.of(words("compare", brokers, options)).at("/partitions/0/findings")) {
      if (!each.get("id").asString().equals("segment-lost-on-all-replicas")) {
        fingerprints.add(each.get("fingerprint").asString());
      }
    }
    return fingerprints;
  }

  /** Leaves one segment that begins at an offset after the outage. */
  private static void retainFrom(List<Path> brokers, String partition, int logStartOffset)
      throws IOException {
    for (Path broker : brokers) {
      Path directory = broker.resolve(partition);
      Omissions.remove(
          broker,
          partition
              + "/.*(\\.index|timeindex|snapshot"
              + (logStartOffset > 4 ? "|txnindex)" : ")"));
      keepBatches(directory, offset -> offset >= logStartOffset);
      for (String suffix : List.of(".log", ".txnindex")) {
        Path file = directory.resolve(SEGMENT.replace(".log", suffix));
        if (Files.exists(file)) {
          Files.move(file, directory.resolve("%020d".formatted(logStartOffset) + suffix));
        }
      }
      Path epochs = directory.resolve("leader-epoch-checkpoint");
      String epoch =
          Files.readAllLines(epochs).stream()
              .filter(line -> line.endsWith(" 4"))
              .findFirst()
              .orElseThrow();
      Files.writeString(epochs, "0\n1\n" + epoch.replace(" 4", " " + logStartOffset) + "\n");
    }
  }

  @Test
  void theRecordsAreSavedBeforeAnAbort() {
    String plan = text("compare", SAMPLE.brokers(), "-p", "foo-1", "--plan");
    assertTrue(
        plan.matches(".*logdiff export .*--transaction foo-1:\\d+:2 .* abort .*--start-offset 2.*"),
        plan);
  }

  private static void keepBatches(Path partition, LongPredicate byBaseOffset) throws IOException {
    Path segment = partition.resolve(SEGMENT);
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(segment));
    try (OutputStream kept = Files.newOutputStream(segment)) {
      for (int at = 0, size; at < log.limit(); at += size) {
        size = RecordBatchHeader.read(log.array(), at).sizeBytes();
        if (byBaseOffset.test(log.getLong(at))) {
          kept.write(log.array(), at, size);
        }
      }
    }
  }

  @Test
  void aCopyFromBeforeTheEndOfTheTransactionsHasNoLoss() {
    assertSays(
        text("compare", List.of(stopped(1), stopped(2), stopped(3), stopped(100))),
        "Verdict: consistent");
  }

  @Test
  void startWarnsUnlessTheOnlyEligibleLeaderComesFirst() throws IOException {
    JsonNode warned =
        JsonRun.of("start", stopped(2), "--beside", stopped(1), stopped(3), stopped(100));
    assertEquals("undetermined", warned.path("answer").asString());
    assertSays(
        warned.toString(), "start-skips-marker", "Bring up broker 3 before any other broker");
    assertEquals(
        "safe",
        JsonRun.of("start", stopped(3), "--beside", stopped(1), stopped(2), stopped(100))
            .path("answer")
            .asString());
  }

  @Test
  void startSaysToStopTheProducersOfPartitionsWithoutALeader() {
    assertSays(
        text("start", List.of(stopped(3)), "--beside", stopped(1), stopped(2), stopped(100)),
        "no fault was found",
        "With Kafka 4.3 or 4.4, stop the transactional producers of foo");
  }

  @Test
  void theBrokersBesideAreNotTakenForRunningIfNobodyHasFencedTheStartingOne() throws IOException {
    Path copies = SAMPLE.copyTo(folder.resolve("copy")).directory().resolve("stages/all-stopped");
    List<Path> nodes = Stream.of(1, 2, 3, 100).map(id -> copies.resolve("kafka" + id)).toList();
    for (Path node : nodes) {
      // The first shutdown is at offset 146. Only broker 3 can then lead foo-0.
      Path log = node.resolve("__cluster_metadata-0/00000000000000000000.log");
      Files.write(log, EditedCluster.before(log, batch -> batch.lastOffset() >= 146));
      EditedCluster.append(
          log,
          new PartitionChangeRecord()
              .setTopicId(Uuid.fromString("MHZ6BlSXT2uabA2yPncGiw"))
              .setPartitionId(0)
              .setLeader(3)
              .setIsr(List.of(3)));
      Files.deleteIfExists(node.resolve(".kafka_cleanshutdown"));
      try (Stream<Path> files = Files.list(log.getParent())) {
        for (Path file :
            files.filter(each -> each.toString().matches(".*(index|snapshot)")).toList()) {
          Files.delete(file);
        }
      }
    }
    String all = text("start", nodes);
    String one =
        text(
            "start",
            nodes.subList(0, 1),
            "--beside",
            nodes.get(1).toString(),
            nodes.get(2).toString());
    assertSays(all, "start-skips-marker");
    assertSays(one, "start-skips-marker");
  }

  @Test
  void noOrderBeginsWithABrokerThatMustNotStart() throws IOException {
    Path copies = SAMPLE.copyTo(folder.resolve("copy")).directory().resolve("stages/all-stopped");
    Files.delete(copies.resolve("kafka3/foo-0/partition.metadata"));
    assertSays(text("start", List.of(copies)), "DO NOT START", "no order of starts is sure");
  }

  @Test
  void twoTransactionsOfOneEpochAreToldApart() {
    assertSays(
        text("txns", SAMPLE.brokers(), "--transactional-id", "legacy"),
        "In foo-3, the lost marker belongs after offset 3.");
  }

  @Test
  void anExportOfTheComparedTableWarns() {
    assertSays(
        text("export", SAMPLE.brokers(), "-p", "table-0"),
        "all replicas lack a transaction's marker");
  }

  @Test
  void aLossThatHasHappenedForbidsNoStart() {
    assertSays(
        text(
            "start",
            SAMPLE.brokers().subList(0, 1),
            "--beside",
            SAMPLE.broker("kafka2"),
            SAMPLE.broker("kafka3")),
        "The start itself does no harm");
  }

  private static Path stopped(int node) {
    return SAMPLE.directory().resolve("stages/all-stopped/kafka" + node);
  }
}
