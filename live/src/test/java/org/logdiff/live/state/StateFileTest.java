package org.logdiff.live.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.live.state.Sightings.ALL;
import static org.logdiff.live.state.Sightings.CLUSTER;
import static org.logdiff.live.state.Sightings.DAY_MS;
import static org.logdiff.live.state.Sightings.at;
import static org.logdiff.live.state.Sightings.foo;
import static org.logdiff.live.state.Sightings.healthy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;

class StateFileTest {
  private static final int UPDATES = 15;

  @TempDir Path folder;
  private Path path;
  private StateFile file;
  private byte[] version1;

  /** The stored file must never change: users have such files. */
  @BeforeEach
  void copyVersion1() throws IOException {
    path = folder.resolve("orders.state");
    file = new StateFile(path);
    try (InputStream in = StateFileTest.class.getResourceAsStream("version-1.state")) {
      version1 = in.readAllBytes();
    }
    Files.write(path, version1);
  }

  @Test
  void aFileOfVersion1IsReadAndWrittenAgainAsItWas() throws IOException {
    ClusterState state = file.update(CLUSTER, unchanged -> {});

    assertEquals(Map.of("topics=foo partitions=", 9000L), state.unfinishedRuns);
    assertEquals(
        new PartitionState(
            new ObservedHistory(
                "topic-id",
                List.of(
                    new ObservedPeriod(1000, 5000, 60, 2, 3, ALL, ALL, DAY_MS, false, 17, false),
                    new ObservedPeriod(
                        6000, 7000, 50, 1, 4, ALL, List.of(1, 3), -1, true, -1, true)),
                2000),
            new StoredVerdict(
                8000,
                7500,
                7900,
                Verdict.INCONSISTENT,
                List.of(
                    new StoredVerdict.StoredFindings(
                        "lost-tombstone",
                        Severity.ERROR,
                        "broker-2",
                        2,
                        "ff",
                        List.of("aa", "bb"),
                        7800))),
            Optional.of(List.of(new PartitionState.OpenSince(7, 12, 6500)))),
        state.of(foo(0)).orElseThrow());
    assertEquals(StoredVerdict.NONE, state.of(foo(1)).orElseThrow().verdict());
    assertEquals(Optional.empty(), state.of(foo(1)).orElseThrow().openTransactions());
    assertArrayEquals(version1, Files.readAllBytes(path));
  }

  @Test
  void everyChangedByteAndEveryCutIsRefused() throws IOException {
    for (int i = 0; i < version1.length; i++) {
      byte[] changed = version1.clone();
      changed[i] ^= 1;
      for (byte[] damaged : List.of(changed, Arrays.copyOf(version1, i))) {
        Files.write(path, damaged);
        assertRefused(CLUSTER, "move it away");
        assertArrayEquals(damaged, Files.readAllBytes(path));
      }
    }
  }

  @Test
  void anotherClusterAndALaterVersionAreRefused() throws IOException {
    assertRefused(
        "cluster-b", "belongs to cluster cluster-a, but the brokers are of cluster cluster-b");
    Files.writeString(
        path,
        new String(version1, StandardCharsets.UTF_8).replace("\"version\":1", "\"version\":2"));
    assertRefused(CLUSTER, "has version 2");
  }

  private void assertRefused(String clusterId, String text) {
    String message =
        assertThrows(IOException.class, () -> file.update(clusterId, state -> {})).getMessage();
    assertTrue(message.contains(text), message);
  }

  @Test
  void aLinkStaysOnlyTheOwnerMayReadAndTheRestOfAKilledRunIsRemoved() throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r-----"));
    Path rest = Files.writeString(folder.resolve("orders.state.tmp"), "{\"format\":");
    Path link = Files.createSymbolicLink(folder.resolve("link"), path);

    new StateFile(link).update(CLUSTER, state -> state.add(at(10_000, healthy(5))));

    assertTrue(Files.isSymbolicLink(link) && Files.notExists(rest));
    assertTrue(file.read(CLUSTER).of(foo(5)).isPresent());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
  }

  @Test
  void processesThatMeetLoseNoChange() throws Exception {
    Files.delete(path);
    List<Process> others = new ArrayList<>();
    for (int first : List.of(0, UPDATES)) {
      others.add(
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  OtherRun.class.getName(),
                  path.toString(),
                  Integer.toString(first))
              .redirectErrorStream(true)
              .start());
    }
    for (Process other : others) {
      String said = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, other.waitFor(), said);
    }
    assertEquals(2 * UPDATES, file.read(CLUSTER).partitions.size());
  }

  /** Adds partitions one by one, and is slow between reading and writing. */
  static final class OtherRun {
    private OtherRun() {}

    public static void main(String[] arguments) throws IOException {
      for (int i = 0; i < UPDATES; i++) {
        int number = Integer.parseInt(arguments[1]) + i;
        new StateFile(Path.of(arguments[0]))
            .update(
                CLUSTER,
                state -> {
                  LockSupport.parkNanos(30_000_000);
                  state.add(at(1000, healthy(number)));
                });
      }
    }
  }

  @Test
  void aProbableFindingStaysProbable() throws IOException {
    file.update(
        CLUSTER,
        state ->
            state.partitions.computeIfPresent(
                foo(0),
                (name, own) -> own.with(own.verdict().withEach(each -> each.withProbable(true)))));
    assertTrue(
        new StateFile(path)
            .update(CLUSTER, unchanged -> {})
            .of(foo(0))
            .orElseThrow()
            .verdict()
            .findings()
            .get(0)
            .isProbable());
  }
}
