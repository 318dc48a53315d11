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
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** What salvage needs, refuses and says. SalvageOracleTest has Kafka load what it writes. */
class SalvageCommandTest {
  private static final String FIRST = "00000000000000000000";
  private static final String NEW_ID = "c0qhth5BTCiYb1kfZt6KVw";

  @TempDir Path temporary;
  private Path out;
  private int runs;

  /** A transaction at offset 9 whose COMMIT at 10, the end of its segment, is zeros. */
  private Path withoutCommit() throws IOException {
    Path logDir = copy("hanging-on-all").broker("kafka1");
    new Mutation.ZeroRange("foo-0/00000000000000000005.log", 391, 78).apply(logDir);
    return logDir;
  }

  @Test
  void aLostMarkerIsTakenFromTheCoordinatorsLog() throws IOException {
    says(
        salvage(0, withoutCommit()),
        "Wrote the COMMIT marker of producer 1001 at offset 10: the transaction coordinator's log");
    assertEquals("1 2 4 5 8 9 11 ", served(out));
  }

  @Test
  void withoutProofOnlyTheOperatorDecides() throws IOException {
    Path alone =
        Files.move(
            withoutCommit().resolve("foo-0"),
            Files.createDirectory(temporary.resolve("alone")).resolve("foo-0"));
    says(salvage(2, alone), "--outcome 9=commit, 9=abort or 9=open");
    assertFalse(Files.exists(out));

    says(salvage(0, alone, "--outcome", "9=commit"), "you gave it with --outcome");
    assertEquals("1 2 4 5 8 9 11 ", served(out));
    says(
        salvage(0, alone, "--outcome", "9=abort", "--outcome", "4=commit"),
        "--outcome for offset 4: no transaction that begins there needed it");
    assertEquals("1 2 4 5 8 11 ", served(out));
    says(salvage(1, alone, "--outcome", "9=open"), "A transaction is still open at offset 9");
  }

  @Test
  void aTopicThatWasCreatedAgainGetsItsIdAndLeaderEpochZero() throws IOException {
    Path logDir = Samples.named("unclean-election").broker("kafka2");
    assertTrue(leaderEpochs(logDir.resolve("foo-0")).stream().anyMatch(epoch -> epoch > 0));
    says(salvage(0, logDir, "--topic-id", NEW_ID), "Set the leader epoch of");
    assertEquals(List.of(0), leaderEpochs(out).stream().distinct().toList());
    assertEquals(
        List.of("0", "1", "0 0"), Files.readAllLines(out.resolve("leader-epoch-checkpoint")));
    says(Files.readString(out.resolve("partition.metadata")), NEW_ID);
    assertEquals(served(logDir), served(out));
  }

  @Test
  void noCoordinatorEndsATransactionOfATopicThatWasCreatedAgain() {
    Path logDir = Samples.named("hanging-on-all").broker("kafka1");
    says(salvage(2, logDir, "--topic-id", NEW_ID), "--outcome 6=commit or 6=abort");
    says(
        salvage(0, logDir, "--topic-id", NEW_ID, "--outcome", "6=abort"),
        "Wrote the ABORT marker of producer 0 at offset 12");
  }

  @Test
  void aStrayDirectoryGetsTheIdThatTheClusterHas() throws IOException {
    Path logDir = Path.of("samples", "usage", "kafka1");
    Path stray = logDir.resolve("misplaced-0.08c9be0ca1224be3bfb0c8916d16b3e6-stray");
    says(salvage(0, stray), "20 records salvaged");
    for (Path original :
        List.of(logDir.resolve("misplaced-0/partition.metadata"), stray.resolve(FIRST + ".log"))) {
      assertEquals(-1, Files.mismatch(original, out.resolve(original.getFileName())));
    }
  }

  @Test
  void anErrorInTheNewDirectoryDoesNotNameItsTemporaryFolder() {
    String report = salvage(1, Samples.named("last-surviving-marker").broker("kafka2"));
    says(report, "the new directory missed the transaction marker");
    assertFalse(report.contains(".tmp"), report);
  }

  @Test
  void whatAllReplicasHaveLostIsReplacedOnAll() throws IOException {
    Sample sample = copy("not-compacted");
    List<Path> brokers = sample.brokers();
    for (Path broker : brokers) {
      new Mutation.FlipBit("foo-0/" + FIRST + ".log", 8 * 65).apply(broker);
    }
    says(salvage(1, brokers.get(0)), "Brokers 2 and 3 also had foo-0");
    String steps =
        salvage(
            1, brokers.get(0), "--beside", brokers.get(1).toString(), brokers.get(2).toString());
    says(steps, "Stop broker 1 (kafka1), broker 2 and broker 3, and replace foo-0");
    assertFalse(steps.contains("also had"), steps);
    says(
        salvage(1, brokers.get(0), "--keep-stopped", "--beside", brokers.get(1).toString()),
        "Start the brokers that are stopped, but none that the plan keeps stopped");
  }

  @Test
  void checkNamesTheDamagedOffsetAndSalvageWithoutAnotherReplica() throws IOException {
    Path logDir = Files.createDirectory(temporary.resolve("kafka1"));
    Path sample = Path.of("samples", "usage", "kafka1");
    try (Stream<Path> files = Files.walk(sample)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, logDir.resolve(sample.relativize(file).toString()));
      }
    }
    // Its first batches have 155 bytes each.
    new Mutation.FlipBit("events-0/" + FIRST + ".log", 8 * (3 * 155 + 100)).apply(logDir);
    TestConsole console = TestConsole.pipe();
    Program.run(console.console, "check", logDir.toString(), "-p", "events-0", "--plan");
    says(console.out(), "at offset 3.");
    says(console.out(), "consumers can go on at offset 4");
    says(console.out(), "logdiff salvage");
    assertFalse(console.out().contains("Rebuild"), console::out);

    // The plan starts the broker after all its repairs, so the steps of its salvage command must
    // not.
    says(console.out(), "--keep-stopped");
    says(console.out(), "Start broker 1");
    TestConsole salvage = TestConsole.pipe();
    Program.run(
        salvage.console,
        "salvage",
        logDir.toString(),
        "-p",
        "events-0",
        "--keep-stopped",
        "--out",
        temporary.resolve("salvaged/events-0").toString());
    says(salvage.out(), "Leave broker 1 stopped");
    assertFalse(salvage.out().contains("Start "), salvage::out);
  }

  /** It reads so slowly that it is killed while it writes. */
  @Test
  @Tag(Effort.SLOW)
  void aRunThatIsKilledLeavesNothingThatLooksWhole() throws Exception {
    Path replica = Files.createDirectory(temporary.resolve("events-0"));
    try (OutputStream log = Files.newOutputStream(replica.resolve(FIRST + ".log"))) {
      for (long offset = 0; offset < 20; offset++) {
        SimpleRecord record = new SimpleRecord(1, new byte[100_000]);
        log.write(
            Utils.toArray(MemoryRecords.withRecords(offset, Compression.NONE, 0, record).buffer()));
      }
    }
    out = temporary.resolve("salvaged/events-0");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "salvage",
                replica.toString(),
                "--out",
                out.toString(),
                "--io-nice",
                "1M")
            .redirectErrorStream(true)
            .redirectOutput(temporary.resolve("said").toFile())
            .start();
    try {
      while (process.isAlive() && written(out.getParent()).isEmpty()) {
        Thread.sleep(10);
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
    List<Path> left = written(out.getParent());
    assertFalse(left.isEmpty(), Files.readString(temporary.resolve("said")));
    assertTrue(
        left.stream().allMatch(file -> file.toString().contains("/.logdiff-")), left::toString);
    assertEquals(
        0,
        Program.run(
            TestConsole.pipe().console, "salvage", replica.toString(), "--out", out.toString()));
  }

  private static List<Path> written(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".log")).toList();
    }
  }

  private Sample copy(String sample) throws IOException {
    return Samples.named(sample).copyTo(temporary.resolve(sample));
  }

  /** Into a new {@link #out}. */
  private String salvage(int status, Path directory, String... options) {
    out = temporary.resolve("salvaged" + runs++).resolve("foo-0");
    List<String> words =
        new ArrayList<>(List.of("salvage", directory.toString(), "--out", out.toString()));
    words.addAll(directory.toString().endsWith("-stray") ? List.of() : List.of("-p", "foo-0"));
    words.addAll(List.of(options));
    TestConsole console = TestConsole.pipe();
    assertEquals(
        status,
        Program.run(console.console, words.toArray(String[]::new)),
        () -> console.out() + console.err());
    return console.out() + console.err();
  }

  /** The committed offsets. */
  private static String served(Path directory) {
    TestConsole console = TestConsole.pipe();
    Program.run(
        console.console, "export", directory.toString(), "-p", "foo-0", "--skip-open", "-f", "%o ");
    return console.out();
  }

  /** Of the batches, by Kafka's own reader, which also verifies them. */
  private static List<Integer> leaderEpochs(Path replica) throws IOException {
    List<Integer> epochs = new ArrayList<>();
    for (Path file : written(replica)) {
      MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)))
          .batches()
          .forEach(batch -> {
            batch.ensureValid();
            epochs.add(batch.partitionLeaderEpoch());
          });
    }
    return epochs;
  }

  private static void says(String text, String words) {
    assertTrue(text.contains(words), () -> words + " is not in " + text);
  }
}
