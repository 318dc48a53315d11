package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.samples.Samples;

/** What the screen says if all replicas of a compacted topic start at the sample's last segment. */
class LostBeginningTest {
  private static final long START = 686;
  private static final long END = 690;
  private static final String LAST_SEGMENT = "%020d.log".formatted(START);
  private static final String NO_FIRST_OFFSET = "No replica of foo-0 starts at offset 0";

  @TempDir Path folder;
  private Path sample;
  private final List<Path> replicas = new ArrayList<>();

  @BeforeEach
  void keepTheLastSegment() throws IOException {
    sample = Samples.named("healthy").brokers().get(0).resolve("foo-0");
    for (int id = 1; id <= 3; id++) {
      Path replica = Files.createDirectories(folder.resolve("kafka" + id).resolve("foo-0"));
      Files.copy(sample.resolve(LAST_SEGMENT), replica.resolve(LAST_SEGMENT));
      Files.writeString(replica.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
      replicas.add(replica);
    }
  }

  @Test
  void theFilesThatAFollowerHasJustDeletedAreNamed() throws IOException {
    String hint = "Keep the .log.deleted files that kafka2 has from that range";
    Files.copy(sample.resolve(LAST_SEGMENT), replicas.get(0).resolve(LAST_SEGMENT + ".deleted"));
    assertFalse(screen(1, "compact").contains(".log.deleted"));

    String first = "%020d.log".formatted(0);
    Files.copy(sample.resolve(first), replicas.get(1).resolve(first + ".deleted"));
    String screen = screen(1, "compact");
    assertTrue(screen.contains(hint), screen);
  }

  @Test
  void theLossBeginsBelowTheFirstEpochThatAFetchShows() throws IOException {
    markAsFetched(100);
    String screen = screen(1, "compact");
    assertTrue(screen.contains("All replicas lack offsets 0-685"), screen);
  }

  @Test
  void aFetchWithoutASignOfTheLossNamesTheMissingBeginning() throws IOException {
    markAsFetched(START);
    String screen = screen(0, "compact");
    assertTrue(screen.contains(NO_FIRST_OFFSET), screen);
    assertFalse(screen(0, "compact,delete").contains(NO_FIRST_OFFSET));
  }

  @Test
  void aStartLosesNothingThatAllReplicasLackAlready() throws IOException {
    List<Path> brokers = Samples.named("healthy").copyTo(folder.resolve("whole")).brokers();
    String[] start = {
      "start", brokers.get(0).toString(),
      "--beside", brokers.get(1).toString(),
      "--beside", brokers.get(2).toString()
    };
    for (Path broker : brokers) {
      removeFirstSegments(broker.resolve("foo-0"));
      String screen = run(1, start);
      boolean isLostOnAll = broker.equals(brokers.get(2));
      assertEquals(isLostOnAll, screen.contains("segment-lost-on-all-replicas"), screen);
      assertEquals(!isLostOnAll, screen.contains("start-loses-records"), screen);
      assertEquals(!isLostOnAll, screen.contains("DO NOT START"), screen);
      assertEquals(
          isLostOnAll, screen.contains("DAMAGED in foo-0. The start itself does no harm."), screen);
    }
  }

  private static void removeFirstSegments(Path replica) throws IOException {
    try (Stream<Path> files = Files.list(replica)) {
      for (Path file : files.toList()) {
        if (LogFileName.parse(file.getFileName().toString()).offset().orElse(START) < START) {
          Files.delete(file);
        }
      }
    }
  }

  private void markAsFetched(long epochStartOffset) throws IOException {
    for (Path replica : replicas) {
      Path log = replica.resolve(LAST_SEGMENT);
      long nowMs = Files.getLastModifiedTime(log).toMillis();
      FetchedReplica manifest =
          new FetchedReplica(
              FetchManifest.VERSION,
              nowMs,
              nowMs,
              START,
              START,
              END,
              END,
              END,
              Files.size(log),
              true,
              true,
              List.of(new FetchedReplica.Epoch(0, epochStartOffset)),
              List.of(),
              null,
              END);
      Files.write(replica.resolve(FetchedReplica.FILE_NAME), manifest.toJson());
      Files.delete(replica.resolve("leader-epoch-checkpoint"));
    }
  }

  private String screen(int status, String policy) {
    return run(
        status,
        Stream.concat(
                replicas.stream().map(replica -> replica.getParent().toString()),
                Stream.of("--config", "cleanup.policy=" + policy))
            .toArray(String[]::new));
  }

  private static String run(int status, String... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(status, Program.run(test.console, arguments), () -> test.out() + test.err());
    return test.out().replaceAll("\\s+", " ");
  }
}
