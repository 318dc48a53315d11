package org.logdiff.analysis.diagnosis.compare.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.ComparedHistory;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Planned;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.internal.MetadataBody;

/**
 * Broker 1 has died with a record at 2 that broker 3, the next leader, lacks. Each row of {@link
 * TailFate}.
 */
class TailJudgeTest {
  private static final ReplicaState NEW_LEADER =
      History.history("k=1 j=1 | leader 3 | x=9").replay().replica(3);

  /**
   * Changes: the ISR after each fencing; those behind ! have not reached broker 1. At +, broker 3
   * restarts.
   */
  @ParameterizedTest
  @CsvSource({
    // high watermark, broker 2 has the tail, changes, min.insync.replicas, metadata.version, row
    "3, false, 12 1 !, 1, 30, BELOW_HIGH_WATERMARK",
    "2, false, !, 1, 30, CLEAN_ELECTIONS",
    "2, false, 12 1 !, 1, 30, ALONE_IN_ISR",
    // A power failure can have cost broker 2, or the restarted broker 3, what it had acknowledged.
    "2, false, 12 ! 1, 1, 30, ISR_UNKNOWN",
    "2, true, ! 12 1 +, 1, 30, LEADER_CRASHED",
    "2, true, ! 13 1 +, 2, 30, LEADER_CRASHED",
    "2, true, ! 12 1, 1, 30, MEMBER_LACKS_IT",
    "2, false, 13 1 ! +, 2, 30, ISR_TOO_SMALL",
    "2, true, 12 ! 1, 2, 30, ALL_MEMBERS_HOLD_IT",
    "2, false, 13 1 !, 2, 30, ISR_TOO_SMALL",
    "2, false, 13 1 !, 2, 14, ISR_UNKNOWN",
    // What 1 and 2 had committed together is in the tail, however small the ISR became.
    "2, true, 12 1 !, 2, 30, ISR_UNKNOWN",
    "2, false, 12 1 !, , 30, ISR_UNKNOWN"
  })
  void byTheMetadata(
      int highWatermark,
      boolean isOnSecond,
      String changes,
      String minIsr,
      int version,
      TailFate fate) {
    assertFate(
        fate,
        ComparedHistory.report(
            replicas(isOnSecond),
            logDirs -> {
              store(logDirs, highWatermark);
              new Controller(minIsr, version).write(changes, logDirs);
            }));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 4000, ELECTION_UNKNOWN",
    "0, 60000, HIGH_WATERMARK_STORED_LATER",
    "3600000, 3660000, ELECTION_UNKNOWN"
  })
  void byTheTimesOfFilesIfCopyingHasKeptThem(
      long logLaterMs, long checkpointLaterMs, TailFate fate) {
    Aftermath replicas = replicas(false);
    assertFate(
        fate,
        ComparedHistory.report(
            replicas,
            logDirs -> {
              store(logDirs, 2);
              Files.setLastModifiedTime(
                  logDirs.get(0).resolve("foo-0/00000000000000000000.log"),
                  FileTime.fromMillis(replicas.nowMs() + logLaterMs));
              Files.setLastModifiedTime(
                  logDirs.get(0).resolve("replication-offset-checkpoint"),
                  FileTime.fromMillis(replicas.nowMs() + checkpointLaterMs));
            }));
  }

  @ParameterizedTest
  @CsvSource({
    // the tail, high watermark, --no-unclean-election, row, verdict
    "y=8, 2, false, ELECTION_UNKNOWN, UNDETERMINED",
    "y=8, 2, true, STATED_CLEAN, CONSISTENT",
    "y=8, 3, true, BELOW_HIGH_WATERMARK, INCONSISTENT",
    "p1: begin y=8 commit, 2, false, TRANSACTION_COMMITTED, INCONSISTENT",
    "p1: begin y=8 commit, 2, true, TRANSACTION_COMMITTED, INCONSISTENT",
    "p1: begin y=8 abort, 2, false, ELECTION_UNKNOWN, UNDETERMINED"
  })
  void withoutMetadata(
      String tail,
      int highWatermark,
      boolean isStated,
      TailFate fate,
      Verdict verdict,
      @TempDir Path directory)
      throws IOException {
    Aftermath old = History.history("k=1 j=1 | kill 2 | " + tail).replay();
    List<Path> logDirs =
        ReplicaWriter.write(
            new Aftermath(
                List.of(old.replica(1), old.replica(2), NEW_LEADER),
                old.truth(),
                List.of(),
                old.nowMs()),
            directory);
    store(logDirs, highWatermark);
    ComparisonRequest.Builder request = ComparisonRequest.builder().memoryBytes(1 << 20);
    logDirs.forEach(request::broker);
    PartitionReport report =
        Comparison.run(
                request.build().withStatement(new OperatorStatement(isStated, Optional.empty())),
                Progress.NONE)
            .partitions()
            .get(0);
    assertFate(fate, report);
    assertEquals(verdict, report.verdict());
    assertEquals(
        verdict != Verdict.CONSISTENT,
        Remedies.urgent(Planned.of(report).result().plan()).startsWith("do not start kafka1"));
    Finding finding = report.findings().get(0);
    assertEquals(
        verdict == Verdict.UNDETERMINED,
        String.join(" ", Planned.of(report).remedyOf(finding)).contains("--no-unclean-election"));
    assertEquals(
        isStated && verdict == Verdict.CONSISTENT,
        ComparedHistory.words(finding).contains("--no-unclean-election"));
    assertEquals(
        isStated && verdict == Verdict.INCONSISTENT,
        !report.background().premises().contradictions().isEmpty());
  }

  @Test
  void eachHolderIsNamed() {
    assertEquals(
        List.of("possibly-committed-tail on kafka1 at 2", "possibly-committed-tail on kafka2 at 2"),
        ComparedHistory.findings(
            ComparedHistory.report(replicas(true), logDirs -> store(logDirs, 2))));
  }

  private static void assertFate(TailFate fate, PartitionReport report) {
    Finding finding = report.findings().get(0);
    assertEquals("5.4 row " + fate.row(), finding.reasoning().get(1).rule());
    assertEquals(
        fate.committed() == TailFate.Committed.NO
            ? FindingKind.DIVERGED_TAIL
            : fate == TailFate.ELECTION_UNKNOWN
                ? FindingKind.POSSIBLY_COMMITTED_TAIL
                : FindingKind.CONFLICTING_RECORD,
        finding.kind());
    assertEquals(fate.committed() == TailFate.Committed.PERHAPS ? 2 : 0, finding.readings().size());
  }

  private static Aftermath replicas(boolean isOnSecond) {
    Aftermath old = History.history(isOnSecond ? "k=1 j=1 y=8" : "k=1 j=1 | kill 2 | y=8").replay();
    return new Aftermath(
        List.of(old.replica(1), old.replica(2), NEW_LEADER), old.truth(), List.of(), old.nowMs());
  }

  private static void store(List<Path> logDirs, int highWatermark) throws IOException {
    Files.writeString(
        logDirs.get(0).resolve("replication-offset-checkpoint"),
        "0\n1\nfoo 0 " + highWatermark + "\n");
    Files.writeString(logDirs.get(1).resolve("replication-offset-checkpoint"), "0\n1\nfoo 0 2\n");
  }

  private static final class Controller {
    private final InternalLog log = new InternalLog();
    private final List<Integer> isr = new ArrayList<>(List.of(1, 2, 3));
    private long offset;
    private long nowMs = 1000;

    Controller(String minIsr, int version) {
      RegisterBrokerRecord leader = new RegisterBrokerRecord().setBrokerId(1);
      leader
          .features()
          .add(
              new RegisterBrokerRecord.BrokerFeature()
                  .setName("metadata.version")
                  .setMaxSupportedVersion((short) version));
      add(leader);
      add(new TopicRecord().setName("foo").setTopicId(ReplicaWriter.TOPIC_ID));
      add(
          new ConfigRecord()
              .setResourceType(MetadataBody.Config.TOPIC)
              .setResourceName("foo")
              .setName("min.insync.replicas")
              .setValue(minIsr));
      add(
          new PartitionRecord()
              .setTopicId(ReplicaWriter.TOPIC_ID)
              .setPartitionId(0)
              .setReplicas(isr)
              .setIsr(isr)
              .setLeader(1)
              .setLeaderEpoch(0));
    }

    void write(String changes, List<Path> logDirs) {
      for (String change : changes.split(" ")) {
        nowMs += 1000;
        if (change.equals("!")) {
          log.writeTo(logDirs.get(0), "__cluster_metadata-0");
          continue;
        }
        if (change.equals("+")) {
          add(new RegisterBrokerRecord().setBrokerId(3));
          continue;
        }
        Integer fenced =
            isr.stream()
                .filter(node -> !change.contains(node.toString()))
                .findFirst()
                .orElseThrow();
        isr.remove(fenced);
        add(change().setIsr(isr));
        add(new BrokerRegistrationChangeRecord().setBrokerId(fenced).setFenced((byte) 1));
      }
      add(
          change()
              .setLeader(3)
              .setIsr(List.of(3))
              .setLeaderRecoveryState((byte) (isr.contains(3) ? -1 : 1)));
      log.writeTo(logDirs.get(2), "__cluster_metadata-0");
    }

    private static PartitionChangeRecord change() {
      return new PartitionChangeRecord().setTopicId(ReplicaWriter.TOPIC_ID).setPartitionId(0);
    }

    private void add(ApiMessage record) {
      log.metadata(offset++, nowMs, record, 0);
    }
  }
}
