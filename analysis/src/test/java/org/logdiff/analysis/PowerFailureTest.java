package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.report.Verdict;

/** A leader that has lost its unflushed records is elected again, with the ELR and without it. */
class PowerFailureTest {
  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void theRecordsThatItLacksAreNotCalledUncommitted(int release) {
    History history = History.history("brokers " + release + " | k=1 j=1 y=8 | power 2 | x=9");
    PartitionReport report =
        ComparedHistory.report(
            history.replay(),
            logDirs -> {
              NotedHistory.noted(history).apply(logDirs);
              for (Path logDir : logDirs) {
                Files.writeString(
                    logDir.resolve("replication-offset-checkpoint"), "0\n1\nfoo 0 2\n");
              }
            });
    assertEquals(
        List.of("conflicting-record on kafka2 at 2", "conflicting-record on kafka3 at 2"),
        ComparedHistory.findings(report));
  }

  /** The log ends at offset 5, so the leader loses nothing. */
  @Test
  void aRestartOfAllBrokersCastsNoDoubtOnAnEarlierMissedTombstone() {
    History history =
        History.history(
            "brokers 4 | p1: begin t=1 commit | k=1 | away 2 | k=- | f=1 | clean | back 2 | power 5 | back 2 3 | g=1");
    assertEquals(
        List.of("kafka1", "kafka3"),
        Trust.of(new RealLife(history, 0).compare(Knowledge.METADATA).partitions().get(0)).right());
  }

  /** Offset 1 held the truncated marker, and then a record that compaction has removed. */
  @Test
  void aGapInTheNewLeaderEpochDoesNotMakeATruncatedMarkerAMissedOne() {
    String steps =
        "brokers 4 | p1: begin k=1 commit | wait 5000 | power 1 | back 2 3 | x=1 | p1: begin x=2 commit | f=1 | clean";
    History history = History.history(steps);
    assertEquals(
        Set.of(FindingKind.LAST_KNOWN_LEADER_ELECTED, FindingKind.HARMLESS_MARKER_LOSS),
        new RealLife(history, 0)
            .compare(Knowledge.METADATA).partitions().get(0).findings().stream()
                .map(Finding::kind)
                .collect(Collectors.toSet()));
    assertEquals(
        List.of(FindingKind.HARMLESS_MARKER_LOSS),
        new WrittenCase("history: " + steps)
            .compare().partitions().get(0).findings().stream().map(Finding::kind).toList());
  }

  /** Offset 1 held data, but could have held a marker that a further replica has compacted away. */
  @ParameterizedTest
  @CsvSource({"metadata log,CONSISTENT", "nothing,UNDETERMINED"})
  void aGapInTheOldLeaderEpochBlamesNoReplicaForAHarmlessLoss(String given, Verdict verdict) {
    PartitionReport report =
        new WrittenCase(
                "history: brokers 4 | p1: begin k=1 x=1 commit | wait 5000 | power 2 | back 2 3 | p1: begin x=2 commit | f=1 | clean\ngiven: "
                    + given)
            .compare()
            .partitions()
            .get(0);
    assertEquals(verdict, report.verdict());
    assertEquals(List.of(), Trust.of(report).wrong());
  }

  @Test
  void aSkippedLeaderEpochIsEnoughToSuspectATruncatedTombstone() {
    PartitionReport report =
        new WrittenCase(
                "history: brokers 4 | j=1 | k=1 | k=- | f=1 | clean 2 3 | power 2 | back 2 3 | g=1 | h=1 | i=1 | l=1 | clean")
            .compare()
            .partitions()
            .get(0);
    assertEquals(Verdict.INCONSISTENT, report.verdict());
    assertEquals(List.of(), Trust.of(report).right());
  }

  /** The restarts erase the traces of the truncation. */
  @Test
  void replicasThatHaveRemovedAbortedRecordsAreNotBlamedForThat() {
    PartitionReport report =
        new WrittenCase(
                "history: brokers 4 | p1: begin j=1 commit | p1: begin k=1 | kill 1 | p1: abort | f=1 | clean | unclean 1 | back 2 3 | p1: begin f=2 commit | g=1 | g=2 | away 2 | back 2 | away 3 | back 3 | away 1 | back 1 | h=1 | clean")
            .compare()
            .partitions()
            .get(0);
    assertEquals(List.of(), Trust.of(report).wrong(), ComparedHistory.findings(report)::toString);
    assertEquals(
        List.of(List.of("kafka1")),
        report.findings().stream()
            .filter(each -> each.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS)
            .map(each -> each.effects().get(0).replicas())
            .toList());
  }

  @ParameterizedTest
  @CsvSource({"3,0", "4,1"})
  void onlyTheElrLeavesATraceOnceAllHaveTruncated(int release, int traces) {
    History history =
        History.history("brokers " + release + " | k=1 j=1 y=8 | power 2 | x=9 | back 2 | back 3");
    assertEquals(
        Collections.nCopies(traces, FindingKind.LAST_KNOWN_LEADER_ELECTED),
        ComparedHistory.report(history.replay(), NotedHistory.noted(history)).findings().stream()
            .map(Finding::kind)
            .toList());
  }

  /** Only a replica that is not given can have compacted the marker away. */
  @ParameterizedTest
  @CsvSource({
    "kafka./.*,false,CONSISTENT",
    "kafka[12]/.*,false,UNDETERMINED",
    "kafka./(?!__cluster).*,true,CONSISTENT",
    "kafka[12]/(?!__cluster).*,true,UNDETERMINED"
  })
  void aHarmlessLossIsConsistentOnlyWithAllAssignedReplicas(
      String paths, boolean isDescribed, Verdict verdict) {
    RealLife life =
        new RealLife(
            History.history(
                "brokers 4 | p1: begin k=1 x=1 commit | wait 5000 | power 2 | back 2 3 | p1: begin x=2 commit | f=1 | clean"),
            0);
    GivenConfig config = isDescribed ? new WithdrawalCheck(life).description() : GivenConfig.NONE;

    assertEquals(
        verdict,
        life.compareOnly(path -> path.matches(paths), config).partitions().get(0).verdict());
  }

  /**
   * No batch follows the election, so the followers' logs know nothing of it. Those that are not
   * back in the ISR, or whose checkpoint is older than the transaction's end or newer than the log,
   * may merely lack the leader's last batch.
   */
  @ParameterizedTest
  @CsvSource({
    "commit | wait 5000 | power 1 | back 2 3,1,100,true",
    "commit | wait 5000 | power 1 | back 2 3,1,1,false",
    "commit | wait 5000 | power 1 | back 2 3,2,100,false",
    "| cut 2 3 | p1: commit | wait 5000 | power 2,1,100,false"
  })
  void idleFollowersInTheIsrShowThatTheMarkerIsLost(
      String end, long highWatermark, long ofCoordinator, boolean isLost) {
    RealLife life =
        new RealLife(History.history("brokers 4 | p1: begin k=1 " + end + " | wait 5000"), 0);
    Map<String, byte[]> files = life.files(Knowledge.METADATA);
    long entries = Math.min(ofCoordinator, life.witnessed().coordinatorNotes().get(2).size());
    byte[] checkpoint =
        "0\n2\nfoo 0 %d\n__transaction_state 0 %d\n"
            .formatted(highWatermark, entries)
            .getBytes(StandardCharsets.UTF_8);
    files.replaceAll(
        (path, bytes) -> path.endsWith("replication-offset-checkpoint") ? checkpoint : bytes);

    try (MemoryDirectory directory = new MemoryDirectory(files, life.aftermath().nowMs())) {
      PartitionReport report = ComparedHistory.report(life.logDirs(directory.path()).subList(1, 3));

      assertEquals(
          isLost,
          report.findings().stream()
              .anyMatch(each -> each.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS),
          ComparedHistory.findings(report)::toString);
    }
  }
}
