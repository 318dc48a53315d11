package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.WholeOutageTest.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.WholeOutageTest.Printed;
import org.logdiff.samples.Corpus;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/**
 * The same short logs are a loss after a power failure, and nothing in a copy of running brokers.
 */
class RunningBrokersTest {
  private static final String FITS_BOTH =
      "The files fit both a power failure and a copy of running brokers";
  private static final String LOST = "Committed records are missing on all compared replicas";
  private static final String CHECKPOINT = "replication-offset-checkpoint";

  @TempDir Path folder;
  private EditedCluster cluster;

  @BeforeEach
  void copy() throws IOException {
    cluster = new EditedCluster(folder.resolve("cluster"));
  }

  private EditedCluster withShortLogs() throws IOException {
    return cluster.inSync(0).inSync(1).cut(1, 0).cut(2, 0).cut(3, 0).copiedNow(1, 2, 3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"compare", "check"})
  void filesThatFitBothGetAQuestion(String command) throws IOException {
    withShortLogs();
    Printed asked = onAll(command);
    asked.assertIs(3, FITS_BOTH, "--brokers-were running");
    assertFalse(asked.text().contains(LOST) || asked.text().contains("certain"), asked.text());
    onAll(command, "--brokers-were", "running").assertIs(0);
    onAll(command, "--brokers-were", "down").assertIs(3);
  }

  @Test
  void aPartitionWithoutALeaderDoesNotProveThatAllBrokersAreStopped() throws IOException {
    List<Path> brokers =
        Samples.named("lost-tombstone").copyTo(folder.resolve("offline")).brokers();
    Path copy = brokers.getFirst().getParent();
    run("compare", copy, "-p", "foo-0").assertIs(1, "All brokers are stopped.");

    Files.delete(brokers.get(2).resolve(".kafka_cleanshutdown"));
    for (Path broker : brokers) {
      EditedCluster.append(
          broker.resolve("__cluster_metadata-0/00000000000000000000.log"),
          new BrokerRegistrationChangeRecord().setBrokerId(3).setFenced((byte) -1));
    }
    String text = run("compare", copy, "-p", "foo-0", "--verbose").text();
    assertTrue(text.contains("no leader") && !text.contains("All brokers are stopped"), text);
  }

  @Test
  void txnsAsksTheSameQuestion() throws IOException {
    List<Path> brokers =
        Samples.named("healthy-transactions-tv2").copyTo(folder.resolve("transactions")).brokers();
    for (Path broker : brokers) {
      Files.delete(broker.resolve(".kafka_cleanshutdown"));
    }
    Path copy = brokers.getFirst().getParent();
    Path checkpoint = brokers.get(1).resolve(CHECKPOINT);
    Files.writeString(checkpoint, Files.readString(checkpoint).replace("foo 0 268", "foo 0 270"));

    run("txns", copy).assertIs(3, "--brokers-were running");
    run("txns", copy, "--brokers-were", "running").assertIs(0);
  }

  @ParameterizedTest
  @CsvSource({"30,0", "12,3"})
  void aBrokerThatTheControllerDoesNotFenceWasRunning(int seconds, int status) throws IOException {
    withShortLogs().idleFor(seconds).copiedNow(1);
    onAll("compare").assertIs(status);
    onAll("check").assertIs(status);
  }

  @Test
  void aMetadataLogThatAPowerFailureHasShortenedProvesNothing() throws IOException {
    withShortLogs().idleFor(30).copiedNow(1);
    shift(cluster.broker(2).resolve(CHECKPOINT), 27);
    shift(cluster.broker(3).resolve(CHECKPOINT), 27);
    onAll("compare").assertIs(3, FITS_BOTH);
  }

  @Test
  void anEarlierCopyOfOneRunningBrokerHidesNoPowerFailure() throws IOException {
    withShortLogs().idleFor(120).copiedNow(1, 2);
    onAll("compare").assertIs(3, FITS_BOTH);
  }

  @Test
  void startSpeaksOfAnUncleanShutdownOnlyIfThereWasOne() throws IOException {
    cluster.inSync(0).inSync(1);
    Printed unknown = run("start", cluster.broker(1));
    assertFalse(unknown.text().contains("unclean"), unknown.text());
    run("start", cluster.broker(1), "--brokers-were", "down")
        .assertIs(0, "There was an unclean shutdown.");
  }

  @Test
  void theStartOfABrokerThatRunsAgainDependsOnTheFirstStep() throws IOException {
    cluster.shortened(2, 0).copiedNow(2).crashed(2).inSync(0).inSync(1).withIsr(2);
    Files.createFile(cluster.broker(2).resolve(".kafka_cleanshutdown"));
    run("start", cluster.broker(2), "--beside", cluster.broker(1), cluster.broker(3))
        .assertIs(3, "DO NOT START if the brokers are down", "1. Check that Kafka is down");
    run("start", cluster.broker(2), "--beside", cluster.broker(1), "--brokers-were", "running")
        .assertIs(3, "the broker was running");
  }

  @Test
  void aFencingOverrulesTheAnswer() throws IOException {
    withShortLogs().idleFor(9).fenced(2).copiedNow(1);
    onAll("compare", "--brokers-were", "running").assertIs(3, LOST, "the controller has fenced it");
  }

  @Test
  void aLogThatIsNewerThanItsCheckpointOverrulesTheAnswer() throws IOException {
    withShortLogs();
    shift(cluster.broker(2).resolve(CHECKPOINT), -3);
    onAll("compare", "--brokers-were", "running").assertIs(3, LOST);
  }

  @Test
  void aPlanThatAssumesACrashChecksThatFirstAndStopsNoBroker() throws IOException {
    cluster.inSync(0).inSync(1).shortened(2, 0).withHighWatermarksAt36();
    JsonNode steps = JsonRun.of("start", cluster.broker(1).getParent()).at("/plan/steps");
    List<String> types = steps.findValuesAsString("type");
    assertEquals("check-brokers-are-down", types.get(0));
    assertTrue(types.contains("copy-log-tails"), types::toString);
    assertFalse(steps.toString().contains("\"stop\""), steps::toString);
  }

  @Test
  void theStartOfARunningBrokerIsJudgedOnlyAfterARestore() throws IOException {
    withShortLogs().idleFor(30).copiedNow(1);
    run("start", cluster.broker(1).getParent()).assertIs(3, "the broker was running");
    run("start", cluster.broker(1).getParent(), "--brokers-were", "down")
        .assertIs(1, "DO NOT START");
  }

  @Test
  void aStartDuringTheCopyNeedsANewCopy() throws IOException {
    cluster.copiedNow(2);
    shift(cluster.broker(2).resolve("meta.properties"), -60);
    for (String index : List.of("index", "timeindex")) {
      Files.write(cluster.broker(2).resolve("foo-0/00000000000000000036." + index), new byte[2400]);
    }
    run("check", cluster.broker(2), "-p", "foo-0")
        .assertIs(3, "started or stopped during the copy", "add --brokers-were running");
    var answered =
        run("check", cluster.broker(2), "-p", "foo-0", "--brokers-were", "running", "--verbose");
    answered.assertIs(0, "started or stopped during the copy");
    assertFalse(answered.text().contains("add --brokers-were running"), answered.text());
    run("start", cluster.broker(2), "--config", "cleanup.policy=compact,delete")
        .assertIs(3, "too early", "1. Check that Kafka is down");
  }

  @Test
  void aCheckpointOfTheNextRunShowsNoLossInAPartitionThatWasCopiedBeforeTheStart()
      throws IOException {
    cluster.cut(2, 0).copiedNow(2);
    Path broker = cluster.broker(2);
    Path cleanShutdown = broker.resolve(".kafka_cleanshutdown");
    Files.write(cleanShutdown, new byte[0]);
    Files.setLastModifiedTime(
        cleanShutdown,
        Files.getLastModifiedTime(broker.resolve("recovery-point-offset-checkpoint")));
    shift(broker.resolve("meta.properties"), -60);
    shift(broker.resolve(CHECKPOINT), 30);
    Object[] check = {"check", broker, "-p", "foo-0", "--brokers-were", "running"};
    run(check).assertIs(3, "high-watermark-beyond-log-end");

    Files.write(
        broker.resolve("__cluster_metadata-0/00000000000000000000.timeindex"), new byte[2400]);
    run(check).assertIs(0);
    run("check", broker, "-p", "foo-0", "--brokers-were", "down")
        .assertIs(3, "high-watermark-beyond-log-end");
  }

  @Test
  void aLaterCheckpointOfTheCleanerDoesNotProveATailCommitted() throws IOException {
    Path sample =
        Corpus.unpack(
            Samples.directory().resolveSibling("random-transactions"), "marker-in-tail", folder);
    Path formerLeader = sample.resolve("kafka3");
    Files.delete(formerLeader.resolve(".kafka_cleanshutdown"));
    Files.writeString(formerLeader.resolve("cleaner-offset-checkpoint"), "0\n1\nstate 0 5900\n");

    String text =
        run(
                "compare",
                sample.resolve("kafka1"),
                formerLeader,
                "-p",
                "state-0",
                "--brokers-were",
                "running")
            .text();
    assertTrue(text.contains("records that were never committed"), text);
    assertFalse(text.contains("conflicting-record"), text);
  }

  @ParameterizedTest
  @CsvSource({
    "tv0, log index, truncated between two batches, 'If the fault is confirmed, rebuild'",
    "tv2, log index, truncated between two batches, 'If the fault is confirmed, rebuild'"
  })
  void theComparisonDoubtsAFaultThatAReplacedSegmentExplains(
      String protocol, String oldSuffixes, String fault, String repair) throws IOException {
    List<Path> copies = withOldFirstSegment(protocol, oldSuffixes);
    Path other = copies.get(0);
    Path copy = copies.get(1);

    String ofRunning =
        run("compare", other, copy, "-p", "foo-0", "--brokers-were", "running").text();
    assertTrue(ofRunning.contains(fault + ", unless the log changed while"), ofRunning);
    assertTrue(ofRunning.contains("Check that the fault is on broker 2"), ofRunning);
    // The command check does not find a record that is missing between two segments.
    run("compare", other, copy, "-p", "foo-0", "--brokers-were", "running", "--plan")
        .assertIs(3, "repeat this command on a new copy", repair);
    String ofCrashed = run("compare", other, copy, "-p", "foo-0", "--brokers-were", "down").text();
    assertTrue(ofCrashed.contains(fault), ofCrashed);
    assertFalse(ofCrashed.contains("unless the log changed"), ofCrashed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tv0", "tv2"})
  void aReplacedSegmentWithoutASignGetsOnlyAProbableErrorAndAQuestion(String protocol)
      throws IOException {
    List<Path> copies = withOldFirstSegment(protocol, "log index timeindex txnindex");

    run("compare", copies.get(0), copies.get(1), "-p", "foo-0", "--brokers-were", "running")
        .assertIs(
            1,
            "probably, broker 2 lacks",
            "either the copy is incomplete",
            "which keys should exist");
  }

  /** A whole copy, and one with some files of its first segment from before a pass. */
  private List<Path> withOldFirstSegment(String protocol, String oldSuffixes) throws IOException {
    Path stages =
        Samples.named("cleaned-between-captures-" + protocol).directory().resolve("stages");
    Path copy = withoutMetadataLog(stages.resolve("second-pass-after/kafka2"));
    Files.delete(copy.resolve(".kafka_cleanshutdown"));
    shift(copy.resolve(CHECKPOINT), -60);
    for (String suffix : oldSuffixes.split(" ", -1)) {
      String file = "foo-0/00000000000000000000." + suffix;
      Files.write(
          copy.resolve(file),
          Files.readAllBytes(stages.resolve("second-pass-before/kafka2").resolve(file)));
    }
    return List.of(withoutMetadataLog(stages.resolveSibling("kafka1")), copy);
  }

  @ParameterizedTest
  @CsvSource({"compare,-t,gone", "compare,-p,gone-0", "check,-t,g*", "check,-p,gone-0"})
  void aTopicThatWasJustDeletedIsSavedAtOnce(String command, String option, String name)
      throws IOException {
    Path broker = cluster.broker(1);
    Files.move(broker.resolve("foo-0"), broker.resolve("gone-0." + "a".repeat(32) + "-delete"));

    run(command, broker.getParent(), option, name)
        .assertIs(2, name + ": only -delete directories are left");
  }

  @Test
  void indexesThatAStartHasPreallocatedLoseRecordsOnlyIfTheBrokerIsDown() throws IOException {
    cluster.copiedNow(2).crashed(2).inSync(0).inSync(1).withIsr(2);
    Path broker = cluster.broker(2);
    Files.createFile(broker.resolve(".kafka_cleanshutdown"));
    for (String file : List.of(".kafka_cleanshutdown", "recovery-point-offset-checkpoint")) {
      Files.setLastModifiedTime(
          broker.resolve(file), Files.getLastModifiedTime(broker.resolve(CHECKPOINT)));
    }
    shift(broker.resolve("meta.properties"), -60);
    for (String index : List.of("index", "timeindex")) {
      Files.write(broker.resolve("foo-0/00000000000000000036." + index), new byte[2400]);
    }
    Function<List<String>, Printed> start =
        options ->
            run(
                Stream.concat(
                        Stream.of(
                            "start",
                            broker,
                            "--beside",
                            cluster.broker(1),
                            "--config",
                            "cleanup.policy=compact,delete"),
                        options.stream())
                    .toArray());

    start.apply(List.of()).assertIs(3, "too early", "1. Check that Kafka is down");
    start.apply(List.of("--brokers-were", "down")).assertIs(1, "too early");
    start.apply(List.of("--brokers-were", "running")).assertIs(3, "the broker was running");
  }

  @Test
  void aStartBetweenTheMetadataLogAndItsIndexNeedsANewCopy() throws IOException {
    cluster.copiedNow(2);
    shift(cluster.broker(2).resolve("meta.properties"), -60);
    Files.write(
        cluster.broker(2).resolve("__cluster_metadata-0/00000000000000000000.timeindex"),
        new byte[2400]);

    run("check", cluster.broker(2), "-p", "__cluster_metadata-0")
        .assertIs(3, "started or stopped during the copy");
  }

  /** Broker 3 stopped cleanly with an ABORT at 5872, which the next leader wrote again at 5873. */
  @Test
  void aMarkerInAFormerLeadersTailCastsNoDoubtOnItsCleaner() throws IOException {
    Path sample =
        Corpus.unpack(
            Samples.directory().resolveSibling("random-transactions"), "marker-in-tail", folder);

    run("compare", sample.resolve("kafka1"), sample.resolve("kafka3"), "-p", "state-0")
        .assertIs(0, "diverged-tail");
  }

  @Test
  void aCopyInWhichTarHasLinkedTwoFilesIsRefused() throws IOException {
    cluster.inSync(0).inSync(1);
    Path starts = cluster.broker(3).resolve("log-start-offset-checkpoint");
    Files.delete(starts);
    Files.createLink(starts, cluster.broker(3).resolve(CHECKPOINT));
    Printed compared = onAll("compare");
    compared.assertIs(2, "--hard-dereference");
    assertFalse(compared.text().contains("Rebuild"), compared.text());
  }

  @Test
  void aReplicaThatMovedIsCopiedAgain() throws IOException {
    cluster.inSync(0).inSync(1).assignedTo(1, 2).copiedNow(3).assignedTo(1, 2, 3);
    Omissions.remove(cluster.broker(3), "foo-0");
    onAll("compare").assertIs(3, "moved at about the time of the copy: copy it again");
  }

  @Test
  void checkWarnsOfATruncationAsTheComparisonDoes() {
    run("check", Samples.named("unclean-election").broker("kafka1").getParent(), "-p", "foo-0")
        .assertIs(1, "conflicting-record on broker 1", "1. Do not start");
  }

  @Test
  void collectRecordsThatTheFilesChange() throws IOException {
    withShortLogs();
    run(collect(1, "idle"), collect(2, "idle")).assertIs(3, FITS_BOTH);
    ScheduledExecutorService brokers = Executors.newSingleThreadScheduledExecutor();
    Runnable checkpoint =
        () ->
            Stream.of(1, 2)
                .forEach(node ->
                    cluster
                        .broker(node)
                        .resolve(CHECKPOINT)
                        .toFile()
                        .setLastModified(System.currentTimeMillis()));
    try {
      checkpoint.run();
      brokers.scheduleWithFixedDelay(checkpoint, 0, 20, TimeUnit.MILLISECONDS);
      run(collect(1, "busy"), collect(2, "busy")).assertIs(0);
      // In place, the checkpoint is read first, so a running broker is no excuse.
      onAll("compare").assertIs(3, LOST);
    } finally {
      brokers.shutdownNow();
    }
  }

  /** A sample's metadata log would show that its brokers were stopped. */
  private Path withoutMetadataLog(Path logDir) throws IOException {
    Path copy = folder.resolve(logDir.getFileName());
    try (Stream<Path> all = Files.walk(logDir)) {
      for (Path file : all.map(logDir::relativize).toList()) {
        if (!file.startsWith("__cluster_metadata-0")) {
          Files.copy(logDir.resolve(file), copy.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
    return copy;
  }

  private Path collect(int node, String name) {
    Path archive = folder.resolve(name + node + ".tar.zst");
    run("collect", cluster.broker(node), "-p", "foo-0", "--out", archive).assertIs(0);
    return archive;
  }

  private static void shift(Path file, int seconds) throws IOException {
    Files.setLastModifiedTime(
        file, FileTime.from(Files.getLastModifiedTime(file).toInstant().plusSeconds(seconds)));
  }

  private Printed onAll(String command, String... options) {
    return run(
        Stream.concat(
                Stream.of(command, cluster.broker(1).getParent(), "-p", "foo-0"),
                Stream.of(options))
            .toArray());
  }
}
