package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.RepairProof;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.cli.collect.ForRepair;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.samples.Effort;

/** All replicas end up equal, and only the backup shows whether they are right. */
@Tag(Effort.SLOW)
class ProofTest {
  private static final List<Integer> ALL = List.of(1, 2, 3);
  private static final long MUCH_BYTES = 1 << 30;

  @TempDir Path directory;
  private MockIncident incident;
  private Host host;
  private final List<String> failures = new ArrayList<>();

  @BeforeEach
  void stage() throws Exception {
    incident = new MockIncident(directory);
    host = incident.tools;
    IntStream.range(100, 120).forEach(key -> incident.produce("" + key, "value"));
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  private void planRebuild() {
    incident.append("7", "deleted", 2);
    incident.log.skipOffset();
    incident.produce("999", "value");
    incident.compare("--away=2", "--no-unclean-election");
  }

  /** Once broker 2 is a replica again. */
  private void afterRebuild(Runnable event) {
    incident.cluster.events.put(3, event);
  }

  private void loseOnAll(long offset) {
    ALL.forEach(broker -> incident.log.remove(broker, offset));
  }

  private boolean isPaused() {
    return incident.cluster.topic("foo").settings.containsKey(CompactionPause.MIN_LAG);
  }

  @Test
  void aKeyThatAllReplicasLoseKeepsThePauseUntilItIsBack() throws IOException {
    planRebuild();
    afterRebuild(() -> List.of(3L, 4L).forEach(this::loseOnAll));

    host.run("script", "", "--execute", SERVER)
        .ends(
            1,
            "does not serve 2 keys",
            "The first are 103, 104",
            "backup/broker-1",
            "logdiff-repair produce")
        .never("Proven");
    assertEquals(
        List.of("103", "104"),
        Files.readAllLines(host.folder().resolve("backup.foo-0.unproven.txt")));

    // The replicas are equal, so a new plan has no steps.
    incident.compare();
    host.run("script", "", "--execute", SERVER).ends(1, "the proof has failed");
    assertTrue(isPaused());

    List.of("103", "104").forEach(key -> incident.produce(key, "value"));
    host.run("script", "", "--execute", SERVER).ends(0, "Proven for 21 keys");
    assertFalse(isPaused());
  }

  @Test
  void aFolderThatWasMovedAwayIsAskedBack() throws IOException {
    planRebuild();
    afterRebuild(() -> loseOnAll(3));
    host.run("script", "", "--execute", SERVER).ends(1, "the proof has failed");
    incident.produce("103", "value");
    Path folder = host.folder();
    Path elsewhere = Files.move(folder, directory.resolve("elsewhere"));

    host.run("script", "", "--execute", SERVER)
        .ends(1, "Put the folder " + folder + " back")
        .never("cannot fetch");

    PathUtils.deleteDirectory(folder);
    Files.move(elsewhere, folder);
    host.run("script", "", "--execute", SERVER).ends(0, "Proven for 21 keys");
  }

  @Test
  void aRecordThatIsLostBehindTheBackupFailsTheProof() {
    planRebuild();
    afterRebuild(() -> {
      incident.produce("500", "value");
      loseOnAll(incident.log.endOffset() - 1);
      incident.produce("501", "value");
    });

    host.run("script", "", "--execute", SERVER)
        .ends(1, "lacks 1 record that was written since the backup");
    host.run("script", "yes\n", "--restore", SERVER).ends(0);
    assertFalse(isPaused());
  }

  @Test
  void whatProducersWriteMeanwhileIsNoFailure() {
    planRebuild();
    afterRebuild(() -> {
      incident.produce("100", null);
      incident.produce("101", "newer");
      incident.produce("7", "created again");
    });

    host.run("script", "", "--execute", SERVER).ends(0, "Proven for 21 keys");
  }

  @Test
  void keysAreWrittenOnlyUnderThePauseAndNeedNoThirdFetch() {
    incident.cluster.topic("foo").leader = 2;
    incident.cluster.afterMove.run();
    planRebuild();
    List<Boolean> pausedAtWrites = new ArrayList<>();
    incident.cluster.leaders.afterAppend =
        incident.cluster.leaders.afterAppend.andThen((_, _) -> pausedAtWrites.add(isPaused()));
    incident.cluster.leaders.skipTo("foo", incident.log.endOffset());

    host.run("script", "write\n", "--execute", SERVER)
        .ends(0, "Every replica serves what was decided");
    assertFalse(isPaused());
    assertEquals(
        2,
        incident.cluster.calls.stream()
            .filter(call -> call.contains("--bootstrap-server") && !call.contains(ForRepair.FROM))
            .count());

    host.run("script", "approve\n", "--execute", "--put-back", "7", SERVER).ends(0);
    assertFalse(isPaused());
    assertEquals(List.of(true, true), pausedAtWrites);
  }

  private Copies fetch(String name) throws IOException {
    Path copies = directory.resolve(name);
    incident.logdiff(
        List.of(
            "collect",
            "--whole",
            ForRepair.READ_ONCE,
            "--bootstrap-server",
            SERVER,
            "--to=" + copies));
    return FreshCopies.in(new EvidenceView(), copies);
  }

  private RepairProof.Result prove(
      Copies backup, Copies present, boolean isCompacted, long memoryBytes) throws IOException {
    failures.clear();
    return new RepairProof(
            backup,
            1,
            present,
            "foo-0",
            new RepairProof.Rules(isCompacted, false, false, memoryBytes))
        .run((record, isInBackup) -> failures.add((isInBackup ? "-" : "+") + record.offset()));
  }

  @Test
  void withoutCompactionEachOffsetCounts() throws IOException {
    incident.produce("100", "newer");
    Copies backup = fetch("backup");
    assertEquals(
        new RepairProof.Result(21, 0, Map.of(), Map.of()),
        prove(backup, backup, false, MUCH_BYTES));

    incident.log.remove(3, 0);
    Copies present = fetch("present");

    assertTrue(prove(backup, present, true, MUCH_BYTES).holds());
    assertEquals(Map.of(3, 1L), prove(backup, present, false, MUCH_BYTES).failures());
    assertEquals(List.of("-0"), failures);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOpenTransactionMayEndAndAnAbortedOneMayNotReturn(boolean isCompacted) throws IOException {
    incident.log.appendInTransaction(8, "ghost", "aborted");
    incident.log.appendMarker(8, false, 1, 3);
    incident.log.appendInTransaction(7, "100", "open");
    Copies backup = fetch("backup");
    incident.log.appendMarker(7, true);
    assertTrue(prove(backup, fetch("committed"), isCompacted, MUCH_BYTES).holds());

    incident.log.appendMarker(8, true);

    assertEquals(Map.of(2, 1L), prove(backup, fetch("wrong"), isCompacted, MUCH_BYTES).failures());
    assertEquals(List.of("+20"), failures);
  }

  @Test
  void keysThatOutgrowTheMemoryAreProvenInRounds() throws IOException {
    IntStream.range(1000, 6000).forEach(key -> incident.append("" + key, "value"));
    Copies backup = fetch("backup");
    LongStream.of(30, 2000, 5000).forEach(offset -> incident.log.remove(2, offset));
    Copies present = fetch("present");

    for (long memoryBytes : List.of(MUCH_BYTES, 1L)) {
      assertEquals(
          new RepairProof.Result(5017, 0, Map.of(2, 3L), Map.of()),
          prove(backup, present, true, memoryBytes));
      assertEquals(List.of("-2000", "-30", "-5000"), failures.stream().sorted().toList());
    }
  }
}
