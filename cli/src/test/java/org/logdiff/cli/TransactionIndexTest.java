package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.logdiff.cli.WholeOutageTest.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.WholeOutageTest.Printed;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Broker 2 lacks the entry of the ABORT at offset 266, which ends a tombstone of the key k6 at
 * offset 263. The log ends at offset 268.
 */
class TransactionIndexTest {
  private static final String ACTIVE = "foo-0/00000000000000000242";
  private static final long LAST_WRITE_MS = 1_796_077_424_655L;
  private static final String FINDING = "error: transaction-index-missing-entry on broker 2";
  private static final String EXCUSED = "the .txnindex entry of the ABORT at offset 266";

  @TempDir Path folder;
  private Sample sample;
  private Path broker;

  @BeforeEach
  void cutLastEntry() throws IOException {
    sample = Samples.named("healthy-transactions-tv2").copyTo(folder);
    broker = sample.broker("kafka2");
    Path index = broker.resolve(ACTIVE + ".txnindex");
    byte[] entries = Files.readAllBytes(index);
    Files.write(index, Arrays.copyOf(entries, entries.length - TransactionIndex.ENTRY_SIZE_BYTES));
  }

  @Test
  void everyCommandSaysThatAbortedRecordsAreServed() {
    onAll("compare", "-p", "foo-0")
        .assertIs(1, FINDING, "get aborted records", "Rebuild foo-0 on broker 2");
    onAll("check", "-p", "foo-0").assertIs(1, FINDING);
    onAll("txns", "-p", "foo-0").assertIs(2, "transaction index contradicts its markers");
    onAll("key k6", "-p", "foo-0")
        .assertIs(1, "serves the aborted tombstone at offset 263", "The replicas differ");
  }

  @Test
  void aSlimCopyShowsItToo() {
    Stream<Path> copies =
        sample.brokers().stream()
            .map(logDir -> {
              Path copy = folder.resolve("slim-" + logDir.getFileName() + ".tar.zst");
              run("collect", logDir, "-p", "foo-0", "--out", copy);
              return copy;
            });
    run(Stream.concat(copies, Stream.of("-p", "foo-0")).toArray()).assertIs(1, FINDING);
  }

  @Test
  void aCopyOfARunningBrokerMayHaveReadTheIndexFirst() throws IOException {
    copiedWhileRunning(LAST_WRITE_MS - 600);
    Files.delete(broker.resolve("foo-0/00000000000000000268.snapshot"));
    onRunning("compare").assertIs(3, EXCUSED);
    onRunning("check").assertIs(3, EXCUSED);
    assertFalse(onAll("key k6", "-p", "foo-0").text().contains("serves the aborted"));
  }

  @Test
  void aMarkerAboveTheHighWatermarkIsOnlyNamed() throws IOException {
    Path checkpoint = broker.resolve("replication-offset-checkpoint");
    Files.writeString(checkpoint, Files.readString(checkpoint).replace("foo 0 268", "foo 0 266"));
    copiedWhileRunning(LAST_WRITE_MS - 600);
    Files.delete(broker.resolve("foo-0/00000000000000000268.snapshot"));
    onRunning("compare").assertIs(0, EXCUSED);
    run("check", broker, "-p", "foo-0", "--brokers-were", "running").assertIs(0, EXCUSED);
  }

  @Test
  void butNotIfItHasALaterSnapshot() throws IOException {
    copiedWhileRunning(LAST_WRITE_MS - 600);
    onRunning("compare").assertIs(1, FINDING);
  }

  @Test
  void norIfTheIndexIsNewerThanTheLog() throws IOException {
    copiedWhileRunning(LAST_WRITE_MS + 5000);
    Files.delete(broker.resolve("foo-0/00000000000000000268.snapshot"));
    onRunning("compare").assertIs(1, FINDING);
  }

  @Test
  void copiesWithoutAnyIndexBlameNobody() throws IOException {
    for (Path file : filesBelow(sample.directory())) {
      if (file.toString().endsWith(".txnindex")) {
        Files.delete(file);
      }
    }
    Printed printed = onAll("compare", "-p", "foo-0");
    assertFalse(printed.text().contains("transaction-index-missing-entry"), printed.text());
    printed.assertIs(3, "no copy has a .txnindex file");
  }

  @Test
  void aCopyWithAbortsAndWithoutIndexesIsNamed() throws IOException {
    for (Path file : filesBelow(broker)) {
      if (file.toString().endsWith("index")) {
        Files.delete(file);
      }
    }
    Printed printed = onAll("compare", "-p", "foo-0");
    printed.assertIs(0, "Left out: the transaction index");
  }

  private void copiedWhileRunning(long indexMs) throws IOException {
    Files.delete(broker.resolve(".kafka_cleanshutdown"));
    for (Path file : filesBelow(broker)) {
      Files.setLastModifiedTime(file, FileTime.fromMillis(LAST_WRITE_MS));
    }
    Files.setLastModifiedTime(broker.resolve(ACTIVE + ".txnindex"), FileTime.fromMillis(indexMs));
  }

  private static List<Path> filesBelow(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  /** The metadata logs would show that the broker has stopped. */
  private Printed onRunning(String command) throws IOException {
    for (Path logDir : sample.brokers()) {
      Path metadata = logDir.resolve("__cluster_metadata-0");
      if (Files.exists(metadata)) {
        Files.move(metadata, folder.resolve("metadata-" + logDir.getFileName()));
      }
    }
    return onAll(command, "-p", "foo-0", "--brokers-were", "running", "--verbose");
  }

  private Printed onAll(String command, Object... options) {
    return run(
        Stream.of(Stream.of(command.split(" ")), sample.brokers().stream(), Stream.of(options))
            .flatMap(words -> words)
            .toArray());
  }
}
