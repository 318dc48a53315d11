package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedHistory;
import org.logdiff.analysis.evidence.brokerlog.LogMessage;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * The lines of real brokers, from {@code tools/drill DIR broker-logs}, against the controller's
 * metadata log and against the model.
 */
class BrokerLogsOracleTest {
  private static final TopicPartition FOO = new TopicPartition("foo", 0);

  private static Path sample(String release) {
    return Samples.directory().resolveSibling("broker-logs").resolve(release);
  }

  private static Map<String, String> files(String release) throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (String name : List.of("kafka1.log", "kafka2.log", "kafka3.log")) {
      files.put(name, Files.readString(sample(release).resolve("logs").resolve(name)));
    }
    return files;
  }

  private static PartitionReport compare(String release, Map<String, String> files) {
    return ComparedHistory.compare(
            Stream.of("kafka1", "kafka2", "kafka3").map(sample(release)::resolve).toList(),
            OperatorStatement.NONE,
            GivenConfig.NONE.withBrokerLogs(WrittenLogs.read(files)))
        .partitions()
        .get(0);
  }

  @Test
  void theLinesGiveTheLeadersAndIsrsOfTheMetadataLog() throws Exception {
    List<PartitionEvent> noted =
        ClusterMetadataLog.read(
                new EvidenceView(), List.of(sample("4.4.0").resolve("kafka100")), Set.of("foo"))
            .topic("foo")
            .orElseThrow()
            .partitions()
            .get(0)
            .events();
    List<PartitionEvent> logged =
        LoggedHistory.of(WrittenLogs.read(files("4.4.0")), FOO, null, List.of(), List.of())
            .orElseThrow()
            .events();
    assertEquals(
        noted.stream().map(BrokerLogsOracleTest::text).toList(),
        logged.stream().map(BrokerLogsOracleTest::text).toList());
  }

  private static String text(PartitionEvent event) {
    return "%d/%d: leader %d, ISR %s of %s"
        .formatted(
            event.leaderEpoch(),
            event.partitionEpoch(),
            event.leader(),
            new TreeSet<>(event.isr()),
            new TreeSet<>(event.replicas()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.8.2", "3.9.1", "4.4.0"})
  void theLogsDecideAFaultThatAReassignmentHasCopied(String release) throws IOException {
    assertEquals(List.of(), Trust.of(compare(release, Map.of())).right());
    PartitionReport report = compare(release, files(release));
    assertEquals(List.of("kafka1"), Trust.of(report).right());
    assertEquals(List.of("kafka2", "kafka3"), Trust.of(report).wrong());
    assertTrue(report.background().premises().brokerLogs().contains("without a gap"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.8.2", "3.9.1", "4.4.0"})
  @Tag(Effort.SLOW)
  void noMissingLinesMakeAWrongReplicaCorrect(String release) throws IOException {
    Map<String, String> whole = files(release);
    for (int seed = 0; seed < Integer.getInteger("logdiff.holes", 25); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Map<String, String> holed = new TreeMap<>();
      whole.forEach((name, text) -> {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int from = random.nextInt(lines.size());
        lines
            .subList(
                random.nextInt(3) == 0 ? 0 : from,
                random.nextInt(3) == 0 ? lines.size() : random.nextInt(from, lines.size()))
            .clear();
        holed.put(name, String.join("\n", lines));
      });
      PartitionReport report = compare(release, holed);
      assertFalse(
          report.background().premises().brokerLogs().contains("nothing could explain"),
          "seed " + seed);
      List<String> correct = Trust.of(report).right();
      assertTrue(List.of("kafka1").containsAll(correct), "seed " + seed + ": " + correct);
    }
  }

  @Test
  void theLogsOfAnotherClusterAreNotUsed() throws IOException {
    PartitionReport report = compare("3.9.1", files("4.4.0"));
    assertEquals(List.of(), Trust.of(report).right());
    assertTrue(report.background().premises().brokerLogs().startsWith("were not used, because"));
  }

  @Test
  void theLinesOfADeletedTopicOfTheSameNameAreLeftOut() throws IOException {
    Map<String, String> files = files("3.9.1");
    files("3.9.1")
        .forEach((name, text) ->
            files.put(
                "old-" + name,
                text.replaceAll("(?m)^\\d{4}", "2020")
                    .replaceAll("Some\\([\\w-]{22}\\)", "Some(" + "x".repeat(22) + ")")
                    .replace("ISR [1,3]", "ISR [1,2]")));
    assertEquals(List.of("kafka1"), Trust.of(compare("3.9.1", files)).right());
  }

  /** Each kind of line that the model writes occurs on real brokers, with the same fields. */
  @ParameterizedTest
  @CsvSource({"4, 4.4.0", "3, 3.9.1"})
  void theModelLogsAnOutageAsRealBrokersDo(int brokers, String release) throws IOException {
    Witnessed life =
        History.history(
                "brokers " + brokers + " | k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2 | leader 2")
            .witness();
    Set<String> real = kinds(files(release).values().stream().flatMap(String::lines));
    Set<String> written = kinds(new WrittenLogs(life, 0).messages().stream());
    real.addAll(
        kinds(
            Stream.of(
                Files.readString(sample(release).resolveSibling("settings-" + release + ".log")))));
    assertTrue(real.containsAll(written), () -> written + " are not all among " + real);
    assertTrue(written.size() >= 6, written::toString);
  }

  /** A line's pattern, who has logged it, and the fields that logdiff reads. */
  private static Set<String> kinds(Stream<String> lines) {
    return lines
        .flatMap(line -> LogMessage.in(line).stream())
        .map(message ->
            message.pattern()
                + " "
                + message.node().isPresent()
                + Stream.of(
                        "leaderEpoch",
                        "partitionEpoch",
                        "leader",
                        "isr",
                        "replicas",
                        "offset",
                        "highWatermark")
                    .filter(field -> message.text(field).isPresent())
                    .toList())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The parts that the samples lack, as the sources of these releases write them. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "[Broker id=1] Leader foo-0 with topic id Some(haC4SNNhSFqUQ9hAaDb3Cg) starts at leader epoch 2 from offset 6 with partition epoch 3, high watermark 6, ISR [1,3], adding replicas [] and removing replicas []. Previous leader epoch was 1.",
        "[Broker id=1] Leader foo-0 with topic id None starts at leader epoch 2 from offset 6 with partition epoch 3, high watermark 6, ISR [3,1], adding replicas [] and removing replicas [] (under-min-isr). Previous leader epoch was 1.",
        "[Broker id=3] Skipped the become-follower state change for foo-0 with topic id Some(haC4SNNhSFqUQ9hAaDb3Cg) and partition state LeaderAndIsrPartitionState(topicName='foo', partitionIndex=0, controllerEpoch=-1, leader=1, leaderEpoch=2, isr=[1, 3], partitionEpoch=3, replicas=[1, 2, 3], addingReplicas=[], removingReplicas=[], isNew=false, leaderRecoveryState=0) since it is already a follower with leader epoch 2.",
        "[Partition foo-0 broker=1] ISR updated to 1,3 (under-min-isr) and version updated to 3",
        "[Partition foo-0 broker=1] ISR updated to 1,3 and version updated to [3]"
      })
  void theLinesOfOtherReleasesAreRecognised(String line) {
    LogMessage message = LogMessage.in(line).orElseThrow();
    assertEquals(Optional.of(List.of(1, 3)), message.nodes("isr"));
    assertEquals(OptionalInt.of(3), message.integer("partitionEpoch"));
  }

  @Test
  void anUncleanElectionIsReportedWithItsLine() {
    RealLife life =
        new RealLife(
            History.history(
                "brokers 4 | k=1 | kill 3 | k=2 | clean 1 2 | unclean 3 | j=1 | back 1 | back 2"),
            0);
    PartitionReport report = life.compare(Knowledge.BROKER_LOGS).partitions().get(0);
    Finding election =
        report.findings().stream()
            .filter(finding -> finding.kind() == FindingKind.UNCLEAN_ELECTION)
            .findFirst()
            .orElseThrow();
    FindingDetail.Citation cited = election.detail().citations().get(0);
    String line =
        life.textLogs(Knowledge.BROKER_LOGS)
            .get(cited.file())
            .lines()
            .toList()
            .get((int) cited.line() - 1);
    assertTrue(line.contains("[Broker id=3]") && line.contains("RECOVERING"), line);
  }
}
