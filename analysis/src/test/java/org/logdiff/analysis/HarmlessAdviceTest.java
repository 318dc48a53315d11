package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.format.internal.MetadataBody;

/** Lives of a cluster after which a wrong answer would cost good data. */
class HarmlessAdviceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        // The new leader has written nothing yet; the old one's cleaner has gone by its tail.
        "k=1 | kill 2 3 | k=2 | roll 1 | pass 1 | unclean 3; conflicting-record on kafka1 at 1",
        // The old leader is back, without the value and without what had superseded it.
        "k=1 | kill 2 3 | k=2 | roll 1 | pass 1 | unclean 3 | j=1 | back 1 2; unexplained-loss on kafka1 at 0, unclean-election on null at []",
        // A tombstone after the election is lost like any other.
        "k=1 | kill 3 | unclean 3 | back 1 2 | kill 2 | k=- | j=1 | clean 1 3 | back 2; lost-tombstone on kafka2 at 1, unclean-election on null at []",
        // Beyond the parting one offset has two keys.
        "cut 1 | j=1 | unclean 1 | k=- | k=- | back 3 | roll 1 | fullpass 1; conflicting-record on kafka2 at 0",
        "policy delete | k=1 j=1 | kill 3 | roll | old 1 2 | policy compact; only-copy on kafka3 at 0",
        "policy delete | k=1 j=1 | kill 3 | roll | old 1 2; ''",
        "p1: begin | p1: k=1 | wait 1000000 | j=1; open-on-all-replicas on null at 0",
        "p1: begin | p1: k=1 | wait 60000 | j=1; ''",
        "p3: begin | p3: k=1 | roll 1 | kill 2 3 | p3: abort | p2: begin | p2: k=- | roll 1 | fullpass 1 | lacks 1 1; missing-segment on kafka1 at 1",
        "k=1 | roll | k=- a=1 | roll | b=1 | lacks 2 1; missing-segment on kafka2 at 1"
      })
  void isToldAsItWas(String history, String found) {
    assertEquals(found, String.join(", ", ComparedHistory.findings(report(history))));
  }

  @Test
  void aKnownFindingStillSpeaksAgainstItsReplica() {
    PartitionReport report =
        report(
            "k=1 j=1 | kill 2 | k=- | clean 1 3 | a=1 | back 2 | kill 3 | j=- | clean 1 2 | b=1 | back 3");
    assertEquals(
        List.of("kafka1"),
        Planned.truthful(report.without(Set.of(report.findings().get(0).fingerprint()))));
  }

  @Test
  void sinceIsTheAbsenceInWhichItWasLost() {
    String absence = "kill 2 | wait 90000 | back 2 | wait 1000";
    PartitionReport report =
        report(
            absence + " | k=1 | kill 2 | k=- | a=1 | clean 1 3 | back 2 | wait 1000 | " + absence);
    TimelineEntry since = Planned.assessmentOf(report).since().orElseThrow();
    assertEquals(5, (since.untilMs() - since.fromMs()) / 1000);
  }

  @Test
  void whatTheTopicHadBeforeThePauseIsRestored() {
    InternalLog metadata =
        new InternalLog()
            .metadata(0, 1, new TopicRecord().setName("foo").setTopicId(ReplicaWriter.TOPIC_ID), 0);
    int offset = 1;
    for (String setting : List.of("min=5000", "min=99999999999999", "max=99999999999999")) {
      metadata.metadata(
          offset++,
          1,
          new ConfigRecord()
              .setResourceType(MetadataBody.Config.TOPIC)
              .setResourceName("foo")
              .setName(setting.substring(0, 3) + ".compaction.lag.ms")
              .setValue(setting.substring(4)),
          0);
    }
    String command =
        Planned.of(
                ComparedHistory.report(
                    History.history("k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2").replay(),
                    logDirs -> metadata.writeTo(logDirs.get(0), "__cluster_metadata-0")))
            .commands("Resume")
            .get(0);
    assertTrue(
        command.endsWith(
            "--add-config min.compaction.lag.ms=5000 --delete-config max.compaction.lag.ms"),
        command);
  }

  /** The same files; only the metadata tells whether the replica was away or was read earlier. */
  @ParameterizedTest
  @CsvSource({"k=1 | k=-, NOT_AT_RISK", "k=1 | cut 2 | k=-, AT_RISK"})
  void oneThatWasReadEarlierIsNotBehind(
      String noted, PartitionRisk.Answer answer, @TempDir Path folder) throws IOException {
    Aftermath files = History.history("k=1 | cut 2 | k=-").replay();
    List<Path> logDirs = ReplicaWriter.write(files, folder);
    NotedHistory.noted(History.history(noted)).apply(logDirs);
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(logDirs.stream().map(List::of).toList())
            .partition("foo-0")
            .threads(1)
            .memoryBytes(1 << 20)
            .listedFindings(10)
            .build();
    assertEquals(
        answer,
        RiskAssessment.run(new RiskRequest(request, files.nowMs(), GivenConfig.NONE), Progress.NONE)
            .answer());
  }

  private static PartitionReport report(String text) {
    History history = History.history(text);
    return ComparedHistory.report(history.replay(), NotedHistory.noted(history));
  }

  @Test
  void aBatchSentAgainToTheNextLeaderIsNoDamage() {
    PartitionReport report =
        ComparedHistory.report(
            History.history("k=1 | roll | j=1").replay(),
            logDirs -> {
              Files.writeString(
                  logDirs.get(0).resolve("replication-offset-checkpoint"), "0\n1\nfoo 0 1\n");
              for (Path logDir : logDirs.subList(1, 3)) {
                Path log = logDir.resolve("foo-0/00000000000000000001.log");
                Files.write(
                    log,
                    ByteBuffer.wrap(Files.readAllBytes(log))
                        .putInt(Long.BYTES + Integer.BYTES, 1)
                        .array());
                Files.writeString(
                    log.resolveSibling("leader-epoch-checkpoint"), "0\n2\n0 0\n1 1\n");
              }
            });
    assertEquals(List.of("diverged-tail on kafka1 at 1"), ComparedHistory.findings(report));
  }
}
