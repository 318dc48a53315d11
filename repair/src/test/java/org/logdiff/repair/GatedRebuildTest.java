package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.repair.Host.Run;
import org.logdiff.repair.ModelCluster.Answer;
import org.logdiff.samples.Effort;

/** The rebuilds of broker 2 whose keys no answer can decide, or whose backup fails. */
@Tag(Effort.SLOW)
class GatedRebuildTest {
  private static final String FETCH = "logdiff collect";

  @TempDir Path directory;
  private MockIncident incident;
  private Host tools;

  @BeforeEach
  void writeRecords() throws Exception {
    incident = new MockIncident(directory);
    tools = incident.tools;
    List.of("a", "b", "c").forEach(key -> incident.produce(key, "value"));
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  @Test
  void aValueThatOnlyADamagedReplicaHadCanBePutBack() throws Exception {
    keepValueOnBroker2();
    incident.log.damage(2, 1);
    incident.compare("--away=2", "--no-unclean-election");
    execute("yes\n").ends(0, "broker 2 is saved in", "cannot list every key").never("to approve");
    assertPutBack();
  }

  @Test
  void aSourceThatWasDamagedSinceThePlanIsNotCopied() throws Exception {
    planForDamage();
    incident.log.damage(1, 0);
    execute("approve\n").ends(1, "broker 1 has the finding damaged-batch", "The new plan is in");
    assertFalse(isRebuilt());
  }

  @Test
  void aWaitingYesDropsNoReplicaAfterAFailedBackup() throws Exception {
    planForDamage();
    incident.cluster.refusals.put(FETCH, Answer.failed("No space left on device"));
    execute("yes\n".repeat(9)).ends(1, "No space left", "no replica is rebuilt without a backup");
    execute("approve\n").ends(1, "no replica is rebuilt without a backup");
    assertFalse(isRebuilt());
    incident.cluster.refusals.clear();
    execute("").ends(0, "is carried out");
    assertTrue(isRebuilt());
  }

  @Test
  void aBackupThatWasCutShortSinceIsMadeAgainWithoutAQuestion() throws Exception {
    planForDamage();
    incident.cluster.events.put(
        1, () -> incident.cluster.refusals.put("log-dirs 2", Answer.failed("Timed out")));
    execute("").ends(1).never("backup-2");
    incident.cluster.refusals.clear();
    Files.writeString(file(".*/broker-2/foo-0/.*log"), "");
    execute("")
        .ends(0, "broker 2 is saved in " + tools.folder().resolve("backup-2"))
        .never("Type ");
  }

  @Test
  void withoutABackupOfTheReplicaTheKeysAreSavedFromTheEvidence() throws Exception {
    keepValueOnBroker2();
    planFrom(collect());
    failToFetchBroker2();
    execute("yes\nyes\n").ends(0, "values in which it differed are saved", "your statement");
    incident.cluster.logdiff = incident::logdiff;
    assertPutBack();
  }

  @Test
  void theKeysOfAStoppedBrokerAreSavedBeforeItsDirectoryIsMoved() throws Exception {
    keepValueOnBroker2();
    incident.log.setIsr(1, 3);
    Path copies = collect();
    FetchedCopies.stopCleanly(copies.resolve("broker-2"), incident.log.endOffset());
    planFrom(copies);
    failToFetchBroker2();
    incident.cluster.stopped.add(2);
    incident.cluster.topic("foo").isr.remove(2);
    execute("yes\nyes\n").ends(1, "keep the directory", "Is broker 2 stopped?").never("to approve");
    assertTrue(Files.readString(file(".*/rebuild.*jsonl")).contains("precious"));
  }

  /** The plan's sources have missed an ABORT since, and serve a value that was never committed. */
  @Test
  void aBackupThatContradictsThePlanGetsANewPlan() throws Exception {
    planForDamage();
    incident.log.reassign(List.of(1, 3));
    incident.log.reassign(List.of(1, 2, 3));
    incident.log.appendInTransaction(7, "ghost", "aborted");
    incident.log.appendMarker(7, false, 2);
    incident.log.appendInTransaction(7, "order", "paid");
    incident.log.appendMarker(7, true);
    execute("approve\n").ends(1, "the plan is out of date", "Rebuild foo-0 on brokers 1 and 3");
    assertFalse(isRebuilt());
  }

  private void failToFetchBroker2() {
    incident.cluster.logdiff =
        words -> {
          if (!words.getFirst().equals("collect") || isRebuilt()) {
            return incident.logdiff(words);
          }
          incident.logdiff(words);
          Path copies = Path.of(words.get(words.indexOf("--to") + 1));
          assertDoesNotThrow(() -> PathUtils.deleteDirectory(copies.resolve("broker-2")));
          return Answer.failed("Timed out");
        };
  }

  private void keepValueOnBroker2() {
    incident.append("only-here", "precious", 2);
    incident.log.skipOffset();
    incident.produce("last", "value");
  }

  private void planForDamage() {
    incident.log.damage(2, 1);
    incident.compare();
  }

  private Path collect() {
    Path copies = directory.resolve("the copies");
    incident.logdiff(List.of("collect", "--whole", "--bootstrap-server", SERVER, "--to=" + copies));
    return copies;
  }

  private void planFrom(Path copies) {
    incident.logdiff(
        List.of(
            copies.toString(),
            "--away=2",
            "--no-unclean-election",
            "--plan-script=" + tools.file("script")));
  }

  private void assertPutBack() throws Exception {
    assertFalse(incident.servedBy(2).contains("only-here"));
    assertTrue(Files.readString(file(".*/rebuild.*csv")).contains("only-here"));
    String saved = file(".*/rebuild.*jsonl").toString();
    tools
        .run("script", "", "--execute", "--write-keys", saved, "--put-back", "only-here", SERVER)
        .ends(0);
    assertEquals("precious", incident.cluster.leaders.store("foo").get("only-here"));
  }

  private Path file(String pattern) throws IOException {
    try (Stream<Path> files = Files.walk(tools.file(""))) {
      return files.filter(each -> each.toString().matches(pattern)).findFirst().orElseThrow();
    }
  }

  private boolean isRebuilt() {
    return incident.cluster.changes.contains("reassign 1,3");
  }

  private Run execute(String typed) throws Exception {
    return tools.run("script", typed, "--execute", SERVER);
  }
}
