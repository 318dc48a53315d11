package org.logdiff.format.layout;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.format.disk.EvidenceView;

class KeptListingsTest {
  @TempDir Path logDir;

  private final EvidenceView view = LogDirectory.keepingListings(new EvidenceView());
  private Path partition;
  private Path log;
  private Path epochs;
  private Path highWatermarks;

  @BeforeEach
  void writeABrokerThatStoppedAnHourAgo() throws IOException {
    partition = Files.createDirectory(logDir.resolve("foo-0"));
    log = Files.createFile(partition.resolve("00000000000000000000.log"));
    epochs = Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n1\n3 0\n");
    highWatermarks = Files.createFile(logDir.resolve("replication-offset-checkpoint"));
    Files.createFile(logDir.resolve("meta.properties"));
    try (Stream<Path> all = Files.walk(logDir)) {
      for (Path path : all.toList()) {
        setTime(path, -3600);
      }
    }
  }

  private static void setTime(Path path, int secondsFromNow) throws IOException {
    Files.setLastModifiedTime(path, FileTime.from(Instant.now().plusSeconds(secondsFromNow)));
  }

  private PartitionDirectory listed(EvidenceView in) throws IOException {
    LogDirectory listing = LogDirectory.listExisting(in, logDir);
    return listing.partition(listing.partitions().get(0)).orElseThrow();
  }

  /** By the listing, which must agree with what is read. */
  private static long logBytes(PartitionDirectory listing) throws IOException {
    LogFile file = listing.segments().get(0).log();
    assertEquals(file.sizeBytes(), listing.view().readAll(file.path(), 100).length);
    return file.sizeBytes();
  }

  @Test
  void aStoppedBrokerIsListedOnce() throws IOException {
    assertSame(LogDirectory.listExisting(view, logDir), LogDirectory.listExisting(view, logDir));
    assertSame(listed(view), listed(view));
    assertSame(listed(view).leaderEpochs(), listed(view).leaderEpochs());
  }

  @Test
  void onlySmallFilesStayInMemory() throws IOException {
    int largeBytes = KeptListings.SMALL_FILE_BYTES + 1;
    setTime(Files.write(log, new byte[largeBytes]), -3600);
    listed(view);
    for (int round = 0; round < 2; round++) {
      assertArrayEquals(Files.readAllBytes(epochs), view.readAll(epochs, 100));
      assertEquals(largeBytes, view.readAll(log, largeBytes).length);
    }
    assertEquals(Set.of(epochs), view.listings().smallFilesIn(partition).keySet());
  }

  @Test
  void otherViewsKeepNothing() throws IOException {
    PartitionDirectory kept = listed(view);
    EvidenceView next = view.newRun();
    assertNotSame(kept, listed(next));
    PartitionDirectory plain = listed(next);
    assertNotSame(plain, listed(next));
    assertNotSame(plain.leaderEpochs(), plain.leaderEpochs());
    assertEquals(List.of(), listed(view.without(List.of(log))).segments());
  }

  @Test
  void aRunningBrokerIsListedEachTime() throws IOException {
    setTime(highWatermarks, 3600);
    assertEquals(0, logBytes(listed(view)));
    Files.write(log, new byte[7]);
    assertEquals(7, logBytes(listed(view)));
  }

  @Test
  void aFileThatIsStillBeingCopiedIsListedEachTime() throws IOException {
    setTime(log, 3600);
    assertEquals(0, logBytes(listed(view)));
    Files.write(log, new byte[7]);
    assertEquals(7, logBytes(listed(view)));
  }

  @Test
  void aBrokerThatStartsEndsTheUseOfItsListings() throws IOException {
    assertEquals(0, logBytes(listed(view)));
    Files.createFile(logDir.resolve(".lock"));
    Files.write(log, new byte[7]);
    assertEquals(7, logBytes(PartitionDirectory.listExisting(view, partition)));
    assertEquals(3, LogDirectory.listExisting(view, logDir).brokerFiles().size());
  }

  @Test
  void aReplacedFileIsReadAgain() throws IOException {
    assertEquals(1, listed(view).leaderEpochs().value().orElseThrow().entries().size());
    Files.move(
        Files.writeString(partition.resolve("new"), "0\n0\n"),
        epochs,
        StandardCopyOption.REPLACE_EXISTING);
    assertEquals(List.of(), listed(view).leaderEpochs().value().orElseThrow().entries());
  }

  @Test
  void aDirectoryThatWasMovedAwayIsGone() throws IOException {
    listed(view);
    Files.move(partition, logDir.resolve("elsewhere"));
    assertTrue(PartitionDirectory.list(view, partition).isEmpty());
  }

  @Test
  void listingAgainShowsAWriteToAllLaterCallers() throws IOException {
    assertEquals(0, logBytes(listed(view)));
    Files.write(log, new byte[7]);
    assertEquals(7, logBytes(PartitionDirectory.listAgain(view, partition).orElseThrow()));
    assertEquals(7, logBytes(listed(view)));
  }

  @Test
  void aStandInIsSeenAtOnce() throws IOException {
    assertEquals(partition, listed(view).path());
    view.show(partition, logDir.resolve("bar-1"));
    assertEquals(logDir.resolve("bar-1"), listed(view).path());
  }
}
