package org.logdiff.cli.sweep;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Breaks one witness of a healthy sample for each invariant. The answer must not be green, and must
 * name that file. {@code -Dlogdiff.seed} chooses the broker and the offsets.
 */
class InvariantTest {

  private static final String FOO = "foo-0";
  private static final String EPOCHS = "leader-epoch-checkpoint";
  private static final String HIGH_WATERMARKS = "replication-offset-checkpoint";
  private static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
  private static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";

  /** Before any record of the samples expires. */
  private static final String AT = "--at=2026-12-01T00:00:00Z";

  @TempDir Path folder;

  private final Random random = new Random(Long.getLong("logdiff.seed", 1));
  private Sample sample;
  private Path own;
  private String out;
  private int outputs;

  private void take(String name) throws IOException {
    sample = Samples.named(name).copyTo(folder.resolve(name));
    own = sample.brokers().get(random.nextInt(sample.brokers().size()));
  }

  private int run(Object... words) {
    List<String> arguments = new ArrayList<>();
    for (Object word : words) {
      (word instanceof List<?> several ? several : List.of(word))
          .forEach(each -> arguments.add(each.toString()));
    }
    TestConsole console = TestConsole.pipe();
    int status = Program.run(console.console, arguments.toArray(String[]::new));
    out = console.out() + console.err();
    return status;
  }

  private void says(int status, String text, Object... words) {
    assertEquals(status, run(words), () -> out);
    assertTrue(out.contains(text), out);
  }

  private List<Object> beside() {
    return Stream.<Object>concat(
            Stream.of("--beside"), sample.brokers().stream().filter(each -> !each.equals(own)))
        .toList();
  }

  /** The other brokers do not make the violation go away, and the other commands find it too. */
  private void startNames(int status, Invariant invariant, String file) {
    for (List<Object> others : List.of(List.of(), beside())) {
      says(status, own.getFileName() + "/" + file, "start", own, AT, "--verbose", others);
      assertTrue(out.contains("(invariant " + invariant.id() + ")"), out);
    }
    for (String command : List.of("compare", "risk", "check")) {
      assertNotEquals(0, run(command, sample.brokers(), "--verbose"), () -> out);
      assertTrue(out.contains(Path.of(file).getFileName().toString()), out);
    }
    says(3, Path.of(file).getFileName().toString(), "usage", own, beside());
  }

  private List<Object> into() {
    return List.of("--out", folder.resolve("output" + outputs++));
  }

  private static String segment(long baseOffset) {
    return "%020d.log".formatted(baseOffset);
  }

  /** Rewrites the entries of a checkpoint file. */
  private static void edit(Path file, UnaryOperator<Stream<String>> change) throws IOException {
    List<String> entries = change.apply(Files.readAllLines(file).stream().skip(2)).toList();
    Files.write(
        file, Stream.concat(Stream.of("0", "" + entries.size()), entries.stream()).toList());
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.sorted().toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), COPY_ATTRIBUTES);
      }
    }
  }

  private void followPlan() throws Exception {
    for (String command : out.lines().filter(line -> line.strip().startsWith("(cd ")).toList()) {
      ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).inheritIO();
      shell.environment().put("BROKER_LOG_DIR", own.toString());
      shell.environment().put("BACKUP_DIR", folder.toString());
      assertEquals(0, shell.start().waitFor(), command);
    }
  }

  @Test
  void theManualListsEveryInvariant() throws IOException {
    String page =
        Files.readString(Samples.directory().resolve("../../docs/reference/invariants.md"));
    for (Invariant invariant : Invariant.values()) {
      assertTrue(page.contains("| `" + invariant.id() + "` |"), invariant.id());
    }
  }

  @Test
  void aLogHasNoEpochThatTheMetadataLogLacks() throws IOException {
    take("not-compacted");
    Files.writeString(
        own.resolve(FOO).resolve(EPOCHS), "0\n2\n0 0\n" + (9 + random.nextInt(9)) + " 40\n");

    startNames(3, Invariant.LEADER_EPOCHS, FOO + "/" + EPOCHS);
    says(3, FOO + "/" + EPOCHS, "check", own);
  }

  @Test
  void replicasThatAreAsOldAsTheLeaderDoNotConfirmIt() throws IOException {
    take("not-compacted");
    for (Path logDir : sample.brokers()) {
      edit(logDir.resolve(FOO).resolve(EPOCHS), entries -> entries.limit(1));
      Files.delete(logDir.resolve(CLEAN_SHUTDOWN));
    }

    for (Path logDir : sample.brokers()) {
      own = logDir;
      says(3, "kafka1/foo-0 has no epoch after 0", "start", own, AT, beside());
    }
  }

  @Test
  void theLongestMetadataLogCountsWhereverItsSegmentsBegin() {
    Path cluster = Samples.directory().resolveSibling("quorums/3.9/sound-static");
    Path controller = cluster.resolve("controller100");
    assertEquals(
        Optional.of(controller.resolve("__cluster_metadata-0")),
        ClusterMetadataLog.read(
                EvidenceView.shared(), List.of(cluster.resolve("kafka1"), controller), Set.of())
            .directory());
  }

  @Test
  void aControllerHasEveryTopicOfItsBrokers() throws IOException {
    Path cluster = folder.resolve("cluster");
    copy(Samples.directory().resolveSibling("quorums/3.9/sound-static"), cluster);
    Path controller = cluster.resolve("controller100");
    own = cluster.resolve("kafka1");
    assertEquals(0, run("start", controller, "--beside", own), () -> out);
    copy(own.resolve("orders-0"), own.resolve("later-0"));
    Files.writeString(
        own.resolve("later-0/partition.metadata"), "version: 0\ntopic_id: c0qhth5BTCiYb1kfZt6KVw");

    for (String name : List.of(HIGH_WATERMARKS, RECOVERY_POINTS)) {
      edit(own.resolve(name), entries -> Stream.concat(entries, Stream.of("later 0 20")));
    }
    says(3, "kafka1/later-0 disagree", "start", controller, "--beside", own);
    for (String command : List.of("compare", "risk", "check")) {
      says(3, "lacks the topic later", command, controller, own);
    }
    says(3, "lacks the topic later", "usage", own, "--beside", controller);
  }

  @Test
  void oneFileDoesNotProveALossAgainstAllOthers() throws IOException {
    take("not-compacted");
    Path directory = own.resolve(FOO);
    int end = 41 + random.nextInt(100);
    String snapshot = "%020d.snapshot".formatted(end);
    Files.copy(directory.resolve("%020d.snapshot".formatted(40)), directory.resolve(snapshot));

    startNames(3, Invariant.LOG_BOUNDS, FOO + "/" + snapshot);
    says(3, snapshot, "salvage", own, "-p", FOO, into());
    says(0, snapshot, "salvage", own, "-p", FOO, into(), beside());

    Files.delete(directory.resolve(snapshot));
    Files.writeString(
        directory.resolve(EPOCHS),
        "0\n3\n0 0\n1 " + (7 + random.nextInt(20)) + "\n2 " + end + "\n");
    for (List<Object> others : List.of(List.of(), beside())) {
      says(0, FOO + "/" + EPOCHS, "salvage", own, "-p", FOO, into(), others);
      assertFalse(out.contains("Likewise on"), out);
    }
  }

  @Test
  void aHighWatermarkThatAllOtherFilesContradictProvesNoLoss() throws IOException {
    take("not-compacted");
    String entry = "foo 0 " + (41 + random.nextInt(100));
    for (Path logDir : sample.brokers()) {
      own = logDir;
      byte[] before = Files.readAllBytes(own.resolve(HIGH_WATERMARKS));
      edit(
          own.resolve(HIGH_WATERMARKS),
          entries -> entries.map(line -> line.startsWith("foo 0 ") ? entry : line));
      says(3, own.getFileName() + "/" + HIGH_WATERMARKS, "start", own, AT, beside());
      assertFalse(out.contains("would lose") || out.contains("has lost"), out);
      Files.write(own.resolve(HIGH_WATERMARKS), before);
    }
  }

  @Test
  void twoKindsOfFileProveALoss() throws IOException {
    take("not-compacted");
    Files.write(own.resolve(FOO).resolve(segment(36)), new byte[0]);

    says(1, "LOST", "salvage", own, "-p", FOO, into());
  }

  @Test
  void theCheckpointsOfEveryLogDirCountForEveryCommand() throws IOException {
    take("not-compacted");
    Path second = Mishap.addLogDir(own, folder.resolve("second"));
    Files.move(own.resolve(FOO), second.resolve(FOO));
    String both = own + "," + second;
    assertEquals(0, run("start", both, AT), () -> out);
    assertEquals(0, run("check", both, "-p", FOO), () -> out);
    assertEquals(0, run("export", both, "-p", FOO, into()), () -> out);

    for (Path file : Mishap.files(second.resolve(FOO))) {
      if (file.getFileName().toString().matches("0+(36|40)\\..*")) {
        Files.delete(file);
      }
    }
    edit(second.resolve(FOO).resolve(EPOCHS), entries -> entries.limit(1));
    assertTrue(
        run("start", both, AT) != 0 || out.contains("the log has lost offsets 36 to 39"), out);
    says(1, "36-39", "salvage", both, "-p", FOO, into());
    says(1, "36-39", "export", both, "-p", FOO, into());
  }

  @Test
  void anEmptyDiskIsNotTakenForAnotherBroker() throws IOException {
    take("not-compacted");
    Path empty = Files.createDirectory(folder.resolve("replaced"));
    says(0, "No records were lost", "salvage", own, empty, "-p", FOO, into());
    says(0, "replaced: it is empty", "salvage", own + "," + empty, "-p", FOO, into());
    says(0, "taken for a new disk", "salvage", own, empty, "-p", FOO, into(), "--json", "-");
    says(
        2, "not the log dirs of one broker", "salvage", sample.brokers(), empty, "-p", FOO, into());
  }

  @Test
  void deletedRecordsDoNotComeBack() throws IOException {
    take("not-compacted");
    edit(own.resolve("log-start-offset-checkpoint"), entries -> Stream.empty());

    startNames(3, Invariant.LOG_START, "log-start-offset-checkpoint");
    says(3, "was raised to 23", "export", own, "-p", "foo-1", into());
    says(2, "was raised to 23", "txns", own, "-p", "foo-1");
    says(2, "was raised to 23", "txns", sample.brokers(), "--open");

    edit(own.resolve("log-start-offset-checkpoint"), entries -> Stream.of("foo 1 23"));
    assertEquals(0, run("start", own, AT, beside()), () -> out);
  }

  @Test
  void aLogStartOffsetIsNeitherTooLowNorTooHigh() throws IOException {
    take("not-compacted");
    for (int offset : List.of(17 + random.nextInt(3), 27 + random.nextInt(10))) {
      edit(own.resolve("log-start-offset-checkpoint"), entries -> Stream.of("foo 1 " + offset));
      says(3, own.getFileName() + "/log-start-offset-checkpoint and ", "start", own, AT, beside());
      says(
          3,
          offset < 23 ? "was raised to 23" : "foo-1 is 23 by the leader epochs",
          sample.brokers());
    }
  }

  @Test
  void checkHoldsSeveralBrokersAgainstEachOther() throws IOException {
    take("not-compacted");
    int offset = 27 + random.nextInt(10);
    edit(own.resolve("log-start-offset-checkpoint"), entries -> Stream.of("foo 1 " + offset));
    assertEquals(0, run("check", own), () -> out);
    says(3, own.getFileName() + "/log-start-offset-checkpoint", "check", sample.brokers());
  }

  @Test
  void noSingleFileHasALogStartOffsetRaised() throws IOException {
    take("not-compacted");
    own = sample.broker("kafka1");
    edit(
        sample.broker("kafka2").resolve("log-start-offset-checkpoint"),
        entries -> Stream.of("foo 1 " + (27 + random.nextInt(9))));
    assertEquals(0, run("start", own, AT, beside()), () -> out);

    int offset = 7 + random.nextInt(9);
    edit(
        own.resolve(FOO).resolve(EPOCHS),
        entries -> entries.map(line -> line.equals("0 0") ? "0 " + offset : line));
    says(
        3, "only the first says that foo-0 begins at offset " + offset, "start", own, AT, beside());
    assertFalse(out.contains("Restore the log start offset"), out);
  }

  @Test
  void theLastLeadersFilesAreNotOlderThanItsLastRun() throws IOException {
    take("not-compacted");
    own = sample.broker("kafka1");
    Path metadata = own.resolve("__cluster_metadata-0");
    Mishap.replaceFiles(sample.broker("kafka2").resolve(metadata.getFileName()), metadata);
    ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(metadata.resolve(segment(0))));
    long endOffset = 30 + random.nextInt(4);
    int size = 0;
    while (log.getLong(size) < endOffset) {
      size += 12 + log.getInt(size + 8);
    }
    Files.write(metadata.resolve(segment(0)), Arrays.copyOf(log.array(), size));
    says(0, "No records were lost", "salvage", own, "-p", FOO, into(), beside());

    // That file has shown that only the metadata log is old.
    Files.delete(own.resolve(CLEAN_SHUTDOWN));
    says(3, "own __cluster_metadata-0 ends at", "salvage", own, "-p", FOO, into(), beside());
    assertNotEquals(0, run("start", own, AT, "--verbose", beside()));
    assertTrue(out.contains("own __cluster_metadata-0 ends at"), out);
  }

  @Test
  void twoBrokersDoNotShareAPartitionDirectory() throws IOException {
    take("not-compacted");
    Path other =
        sample.brokers().get((sample.brokers().indexOf(own) + 1) % sample.brokers().size());
    Files.move(own.resolve(FOO), folder.resolve(FOO));
    Files.createSymbolicLink(own.resolve(FOO), other.resolve(FOO));
    says(3, "they are one directory", sample.brokers());
    says(3, "replace the link with a copy", "start", own, AT, "--plan", beside());
  }

  @Test
  void anEmptySegmentBeyondTheEndProvesNoLoss() throws IOException {
    take("not-compacted");
    String empty = segment(50 + random.nextInt(500));
    Files.createFile(own.resolve(FOO).resolve(empty));
    says(3, "only the empty " + empty, "start", own, AT);
    says(3, "only the empty " + empty, "salvage", own, "-p", FOO, into(), beside());
    assertFalse(out.contains("LOST") || out.contains("Likewise on"), out);
  }

  @Test
  void aContradictionOnOneBrokerKeepsNoOtherFromStarting() throws IOException {
    take("not-compacted");
    edit(own.resolve("log-start-offset-checkpoint"), entries -> Stream.empty());
    says(3, "was raised to 23", sample.brokers());
    own = sample.brokers().get((sample.brokers().indexOf(own) + 1) % sample.brokers().size());
    assertEquals(0, run("start", own, AT, beside()), () -> out);
  }

  @Test
  void theComparisonAllowsForTheCopyOfARunningBroker() throws IOException {
    take("not-compacted");
    for (String name : List.of(HIGH_WATERMARKS, RECOVERY_POINTS, "log-start-offset-checkpoint")) {
      edit(own.resolve(name), entries -> entries.filter(line -> !line.startsWith("foo 1 ")));
    }
    says(3, "was raised to 23", sample.brokers());
    Files.delete(own.resolve(CLEAN_SHUTDOWN));
    assertEquals(0, run(sample.brokers()), () -> out);
  }

  @Test
  void aLogThatNoCheckpointListsNeedsAnotherWitness() throws IOException {
    take("not-compacted");
    for (String name : List.of(HIGH_WATERMARKS, RECOVERY_POINTS)) {
      edit(own.resolve(name), entries -> entries.filter(line -> !line.startsWith("foo 0 ")));
    }

    says(3, FOO + " and " + own.getFileName() + "/" + RECOVERY_POINTS, "start", own, AT);
    says(3, RECOVERY_POINTS, "salvage", own, "-p", FOO, into());
  }

  @Test
  @Tag(Effort.SLOW)
  void theLastLeaderHasTheMarkerOfEveryCompletedTransaction() throws IOException {
    take("healthy-transactions-tv2");
    for (Path logDir : sample.brokers()) {
      cutBeforeLastMarker(logDir);
    }
    List<String> answers = new ArrayList<>();
    for (Path logDir : sample.brokers()) {
      own = logDir;
      if (run("start", own, AT, "--verbose", beside()) != 0) {
        answers.add(out);
        says(3, "without its marker", "salvage", own, "-p", FOO, into(), beside());
        says(2, "without its marker", "txns", sample.brokers(), "--open");
        says(3, "without its marker", "compare", sample.brokers(), "-p", FOO);
        assertNotEquals(0, run("check", sample.brokers(), "-p", FOO));
        assertTrue(out.contains("without its marker"), out);
        says(3, "without its marker", "export", own, "-p", FOO, into());
      }
    }

    assertEquals(1, answers.size(), answers.toString());
    assertTrue(answers.get(0).contains("(invariant completed-transactions)"), answers.get(0));
    assertTrue(answers.get(0).contains("/foo-0 and "), answers.get(0));
  }

  /** Leaves no other trace of the lost end. */
  private static void cutBeforeLastMarker(Path logDir) throws IOException {
    Path directory = logDir.resolve(FOO);
    Path cut = null;
    int cutAt = 0;
    long marker = 0;
    for (Path file : Mishap.files(directory).stream().sorted().toList()) {
      ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(file));
      for (int at = 0;
          file.toString().endsWith(".log") && at < log.limit();
          at += 12 + log.getInt(at + 8)) {
        if ((log.getShort(at + 21) & 0x20) != 0) {
          cut = file;
          cutAt = at;
          marker = log.getLong(at);
        }
      }
    }
    long end = marker;
    String base = cut.getFileName().toString().substring(0, 20);
    Files.write(cut, Arrays.copyOf(Files.readAllBytes(cut), cutAt));
    for (Path file : Mishap.files(directory)) {
      String name = file.getFileName().toString();
      if (name.startsWith("0")
          && (name.substring(0, 20).compareTo(base) > 0
              || name.matches(base + "\\.(time)?index"))) {
        Files.delete(file);
      }
    }
    Path aborted = directory.resolve(base + ".txnindex");
    if (Files.exists(aborted)) {
      // An entry has 34 bytes, and the offset of its marker begins at the 18th.
      ByteBuffer index = ByteBuffer.wrap(Files.readAllBytes(aborted));
      int kept = 0;
      while (kept < index.limit() && index.getLong(kept + 18) < end) {
        kept += 34;
      }
      Files.write(aborted, Arrays.copyOf(index.array(), kept));
    }
    edit(
        directory.resolve(EPOCHS),
        entries ->
            entries
                .map(line -> line.split(" "))
                .map(entry -> entry[0] + " " + Math.min(end, Long.parseLong(entry[1]))));
    Files.deleteIfExists(logDir.resolve("cleaner-offset-checkpoint"));
    for (String name : List.of(HIGH_WATERMARKS, RECOVERY_POINTS)) {
      edit(
          logDir.resolve(name),
          entries ->
              entries.map(line ->
                  line.startsWith("foo 0 ")
                      ? "foo 0 " + Math.min(end, Long.parseLong(line.substring(6)))
                      : line));
    }
  }

  @Test
  void aGroupIsStoredInThePartitionToWhichItHashes() throws IOException {
    take("healthy");
    for (Path logDir : sample.brokers()) {
      Files.move(
          logDir.resolve("__cluster_metadata-0"), folder.resolve("of-" + logDir.getFileName()));
    }
    int count =
        random.ints(3, 50).filter(each -> "audit".hashCode() % each != 1).findFirst().orElseThrow();
    StringBuilder described =
        new StringBuilder(
            "Topic: __consumer_offsets\tPartitionCount: "
                + count
                + "\tReplicationFactor: 3\tConfigs: \n");
    for (int i = 0; i < count; i++) {
      described.append(
          "\tTopic: __consumer_offsets\tPartition: "
              + i
              + "\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n");
    }
    String config = "--config=" + Files.writeString(folder.resolve("topics.txt"), described);
    String redact = "--redact=" + Files.writeString(folder.resolve("secret"), "s".repeat(32));
    for (List<?> command : List.of(List.of("check", own), sample.brokers())) {
      says(
          0,
          "Group audit has committed offset 7 of foo-0 in __consumer_offsets-1",
          command,
          config,
          "--verbose");
      assertTrue(
          out.lines()
              .anyMatch(line -> line.contains(" foo,0,7 ") && line.contains("--group=audit;")),
          out);
      says(0, "--group=group-", command, config, redact, "--redact-topics", "--json=-");
      assertFalse(out.contains("audit") || out.contains("foo,"), out);
    }
  }

  @Test
  void theFirstScreenHasEveryViolatedInvariant() throws IOException {
    take("not-compacted");
    Path first = Files.createFile(own.resolve(FOO).resolve(segment(40)));
    Files.createLink(own.resolve("foo-1").resolve(segment(40)), first);
    edit(own.resolve("log-start-offset-checkpoint"), entries -> Stream.empty());
    Files.writeString(own.resolve(FOO).resolve(EPOCHS), "0\n2\n0 0\n9 40\n");
    says(3, "links to one file", "start", own, AT);
    assertTrue(out.contains("was raised to 23") && out.contains("has leader epoch 9"), out);
  }

  @Test
  void aLogIsNotOlderThanItsTopic() throws IOException {
    take("not-compacted");
    long earlierMs = (1 + random.nextInt(100)) * 3_600_000L;
    for (Path logDir : sample.brokers()) {
      Path file = logDir.resolve(FOO).resolve(segment(0));
      ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(file));
      log.putShort(21, (short) (log.getShort(21) | 0x08)); // LogAppendTime
      log.putLong(35, log.getLong(35) - earlierMs);
      CRC32C crc = new CRC32C();
      crc.update(log.array(), 21, log.getInt(8) - 9);
      Files.write(file, log.putInt(17, (int) crc.getValue()).array());
    }

    startNames(3, Invariant.TOPIC_AGE, FOO + "/" + segment(0));
    says(3, "but the topic was created at", "export", own, "-p", FOO, into());
  }

  @Test
  void replicasThatShareACopyOfAnotherPartitionDoNotConfirmIt() throws IOException {
    take("not-compacted");
    for (Path logDir : sample.brokers()) {
      Files.move(logDir.resolve("foo-1"), folder.resolve("was-" + logDir.getFileName()));
      copy(logDir.resolve(FOO), logDir.resolve("foo-1"));
    }

    says(3, "foo-1: the log may have another partition's records", "start", own, AT, beside());
  }

  /** The copy's offsets fit before the next segment, which leaves a gap like compaction's. */
  @Test
  void aSegmentOfAnotherTopicIsFoundByItsTimeIndexAndItsOriginal() throws IOException {
    take("healthy-transactions-tv2");
    Path original = own.resolve("__transaction_state-0");
    Files.write(
        own.resolve(FOO).resolve(segment(0)), Files.readAllBytes(original.resolve(segment(0))));

    assertNotEquals(0, run("start", own, AT, "--verbose"), () -> out);
    assertFalse(out.contains("byte for byte those of foo-0"), out);
    for (String command : List.of("export", "salvage")) {
      says(3, "byte for byte those of __transaction_state-0", command, own, "-p", FOO, into());
    }
  }

  @Test
  void anApplicationMayWriteTheSameBatchesToTwoTopics() throws IOException {
    take("not-compacted");
    for (Path logDir : sample.brokers()) {
      copy(logDir.resolve(FOO), logDir.resolve("bar-0"));
    }
    assertEquals(0, run("export", own, "-p", FOO, into()), () -> out);

    Path index = own.resolve(FOO).resolve(segment(0).replace(".log", ".timeindex"));
    ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(index));
    int last = entries.limit() - Long.BYTES - Integer.BYTES;
    Files.write(index, entries.putLong(last, entries.getLong(last) - 1).array());

    says(3, "byte for byte those of bar-0", "export", own, "-p", FOO, into());
    assertEquals(0, run("salvage", own, "-p", FOO, into(), beside()), () -> out);
  }

  @Test
  void aTimeIndexOfAnotherTopicLeavesNoRecordInDoubt() throws IOException {
    take("healthy-transactions-tv2");
    String index = segment(0).replace(".log", ".timeindex");
    Files.write(
        own.resolve(FOO).resolve(index),
        Files.readAllBytes(own.resolve("__transaction_state-0").resolve(index)));

    assertEquals(0, run("export", own, "-p", FOO, into()), () -> out);
  }

  @Test
  void activeSegmentsThatAreOneFileAreSeparatedByThePlan() throws Exception {
    take("not-compacted");
    Path first = Files.createFile(own.resolve(FOO).resolve(segment(40)));
    Files.createLink(own.resolve("foo-1").resolve(segment(40)), first);

    startNames(3, Invariant.DISTINCT_FILES, FOO + "/" + segment(40));
    says(3, "links to one file", "check", own);
    run("start", own, AT, "--plan");
    followPlan();
    assertEquals(0, run("start", own, AT), () -> out);
  }

  @Test
  void nothingIsMovedOutOfADirectoryThatHasTwoNames() throws IOException {
    take("not-compacted");
    Path link = Files.createSymbolicLink(folder.resolve("second"), own);
    Path third = Files.createDirectory(folder.resolve("third"));
    Files.writeString(
        third.resolve("meta.properties"),
        Files.readString(own.resolve("meta.properties"))
            .replaceFirst("directory.id=.*", "directory.id=c0qhth5BTCiYb1kfZt6KVw"));
    Files.createSymbolicLink(third.resolve(FOO), own.resolve(FOO));

    says(3, "are one directory", "usage", own + "," + link);
    for (String command : List.of("start", "check")) {
      for (Path other : List.of(link, third)) {
        says(1, "are one directory", command, own + "," + other, "--plan");
        assertTrue(out.contains("and move nothing"), out);
        assertFalse(
            out.contains("move the other") || out.contains("mv ") || out.contains("directory.id"),
            out);
      }
    }
  }

  @Test
  void nothingIsMovedWhileAnotherNodesDiskIsMounted() throws IOException {
    take("not-compacted");
    Path other =
        sample.brokers().get((sample.brokers().indexOf(own) + 1) % sample.brokers().size());
    Path link = Files.createSymbolicLink(folder.resolve("second"), other);
    for (String command : List.of("start", "check")) {
      says(1, "Mount only its own disks", command, own + "," + link, "--plan");
      assertFalse(out.contains("move the other") || out.contains("mv "), out);
    }
  }

  @Test
  void theOnlyReplicaKeepsItsLogStartOffset() throws IOException {
    Path cluster = folder.resolve("cluster");
    copy(Samples.directory().resolveSibling("quorums/3.9/sound-static"), cluster);
    own = cluster.resolve("kafka1");
    assertEquals(0, run("start", own, AT), () -> out);
    int offset = 1 + random.nextInt(19);
    Files.writeString(
        own.resolve("log-start-offset-checkpoint"), "0\n1\norders 0 " + offset + "\n");
    says(3, "kafka1/log-start-offset-checkpoint and ", "start", own, AT);
    assertTrue(out.contains("would delete the records below offset " + offset), out);
    says(3, "log-start-offset-checkpoint", "export", own, "-p", "orders-0", into());
  }

  @Test
  void anEmptySegmentInsideAnotherIsMovedAwayByThePlan() throws Exception {
    take("not-compacted");
    Path directory = own.resolve(FOO);
    Map<Long, ServedByKafka.Served> before = ServedByKafka.of(directory, folder);
    for (long base : List.of(7L + random.nextInt(8), 37L + random.nextInt(3))) {
      Files.createFile(directory.resolve(segment(base)));

      startNames(1, Invariant.SEGMENT_ORDER, FOO + "/" + segment(base));
      run("start", own, AT, "--plan");
      assertFalse(out.contains("they are lost"), out);
      followPlan();
      assertEquals(0, run("start", own, AT), () -> out);
      assertEquals(before, ServedByKafka.of(directory, folder));
    }
  }

  @Test
  void overlappingSegmentsAreNotCalledCorrupt() throws IOException {
    take("not-compacted");
    Path directory = own.resolve(FOO);
    ByteBuffer first = ByteBuffer.wrap(Files.readAllBytes(directory.resolve(segment(6))));
    int second = 12 + first.getInt(8);
    byte[] next = Files.readAllBytes(directory.resolve(segment(16)));
    String added = segment(first.getLong(second));
    Files.write(
        directory.resolve(added),
        ByteBuffer.allocate(first.limit() - second + next.length)
            .put(first.position(second))
            .put(next)
            .array());

    for (List<?> command : List.of(List.of("check", own), List.of("start", own, AT, beside()))) {
      says(1, added + " overlap", command.toArray());
      assertFalse(out.contains("corrupt") || out.contains("Check the disk"), out);
    }
  }

  @Test
  void aReplicaInTheIsrShowsThatZerosAfterACrashHideNoRecord() throws IOException {
    take("not-compacted");
    own = sample.broker("kafka3");
    Files.delete(own.resolve(CLEAN_SHUTDOWN));
    Files.write(
        own.resolve(FOO).resolve(segment(36)),
        new byte[100 + random.nextInt(5000)],
        StandardOpenOption.APPEND);

    says(3, "how far the log went", "salvage", own, "-p", FOO, into());
    says(0, "No records were lost", "salvage", own, "-p", FOO, into(), beside());
  }

  @Test
  void aSalvagedLogDoesNotSeemToLackASegment() throws IOException {
    take("not-compacted");
    Path damaged = own.resolve(FOO).resolve(segment(List.of(6, 16, 26).get(random.nextInt(3))));
    byte[] bytes = Files.readAllBytes(damaged);
    bytes[bytes.length - 2] ^= 1;
    Files.write(damaged, bytes);
    Path salvaged = folder.resolve("salvaged").resolve(FOO);
    says(1, "LOST", "salvage", own, "-p", FOO, "--out", salvaged);
    Mishap.replaceFiles(own.resolve(FOO), salvaged);
    assertEquals(0, run("start", own, AT), () -> out);
  }

  @Test
  void twoSalvagesOfOnePartitionWriteToDifferentFolders() throws Exception {
    take("not-compacted");
    for (Path logDir : sample.brokers()) {
      Path damaged = logDir.resolve(FOO).resolve(segment(16));
      byte[] bytes = Files.readAllBytes(damaged);
      bytes[bytes.length - 2] ^= 1;
      Files.write(damaged, bytes);
    }
    says(1, "Several replicas are damaged", sample.brokers(), "-p", FOO, "--plan");
    List<String> printed =
        Pattern.compile("logdiff salvage .* --out (.*/foo-0)")
            .matcher(out)
            .results()
            .map(found -> "printf '%s\\n' " + found.group(1))
            .toList();
    assertTrue(printed.size() > 1, out);
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", String.join("\n", printed));
    shell.environment().put("BACKUP_DIR", folder.toString());
    try (BufferedReader folders = shell.start().inputReader()) {
      assertEquals(printed.size(), folders.lines().distinct().count());
    }
  }

  @Test
  void aRecordOfAnotherTopicsSegmentBlamesNoOtherReplica() throws IOException {
    take("healthy");
    new Mishap("healthy", "kafka3", FOO, segment(19), Mishap.Kind.OF_OTHER_PARTITION)
        .happenTo(sample);

    says(1, "only a damaged segment of another replica", sample.brokers(), "-p", FOO);
    assertTrue(out.contains("damaged-batch") && !out.contains("unexplained-loss"), out);
  }

  @Test
  void aSegmentThatAllReplicasLackIsLostAndNoReplicaIsBlamed() throws IOException {
    take("not-compacted");
    for (Path logDir : sample.brokers()) {
      Files.delete(logDir.resolve(FOO).resolve(segment(16)));
    }

    says(1, "lack the segment with offsets 16 to 25", sample.brokers(), "-p", FOO, "--plan");
    assertTrue(out.contains("from a backup") && !out.contains("Rebuild"), out);
  }

  @Test
  void checkBlamesNoOutageForAMarkerThatWasInALostSegment() throws IOException {
    take("healthy-transactions-tv2");
    own = sample.broker("kafka3"); // its cleaner has left the producer snapshots
    Path directory = own.resolve(FOO);
    List<Path> segments =
        Mishap.files(directory).stream().filter(file -> file.toString().endsWith(".log")).toList();
    int named = 0;
    for (Path segment : segments.subList(1, segments.size() - 1)) {
      String base = segment.getFileName().toString().replace(".log", "");
      Path aside = Files.createDirectory(folder.resolve(base));
      for (Path file : Mishap.files(directory)) {
        if (file.getFileName().toString().startsWith(base)) {
          Files.move(file, aside.resolve(file.getFileName()));
        }
      }
      int status = run("check", own, "-p", FOO, "--verbose");
      if (out.contains("a transaction has ended there")) {
        named++;
        assertEquals(3, status, out);
        assertNotEquals(0, run("start", own, AT), () -> out);
      }
      for (Path file : Mishap.files(aside)) {
        Files.move(file, directory.resolve(file.getFileName()));
      }
    }
    assertTrue(named > 0);
  }

  @Test
  void onlyFilesWithOtherRecordsLeaveTheAnswerOpen() throws IOException {
    take("not-compacted");
    Path directory = own.resolve(FOO);
    Path backup = Files.copy(directory.resolve(segment(6)), directory.resolve(segment(6) + ".bak"));
    Files.writeString(directory.resolve(segment(6) + ".txt"), "Dumping " + segment(6) + "\n");
    assertEquals(0, run("start", own, AT), () -> out);

    Files.copy(directory.resolve(segment(16)), backup, REPLACE_EXISTING);
    says(3, segment(6) + ".bak", "start", own, AT);

    Files.move(backup, Files.createDirectory(directory.resolve("restored")).resolve(segment(40)));
    says(3, "restored of foo-0", "start", own, AT);
    Files.move(directory.resolve("restored"), directory.resolve("bar-7"));
    says(3, "the whole directory belongs in a log dir", "start", own, AT);
  }
}
