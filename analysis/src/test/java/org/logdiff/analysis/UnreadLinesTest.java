package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.brokerlog.CollectedLines;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.format.TopicPartition;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** A line that cannot be read makes its fact unknown, and does not leave the old value proven. */
class UnreadLinesTest {
  private static final TopicPartition FOO = new TopicPartition("foo", 0);
  private static final String LOWERING = "Processing override .*delete.retention.ms -> 1000\\)";

  /** Broker 2 misses an ABORT in an outage that only the lowered retention makes too long. */
  private static final String LOWERED =
      """
      replicas 2 | brokers 3 | retention 86400000 | j=1 | wait 3600000 | retention 1000 | wait 60000
      [k=1 z=1] | p1: begin k=- | kill 2 | p1: abort | p1: begin f=1 commit | f=7 | clean 1 | wait 1800000 | back 2
      f=2 | clean | kill 1 | f=3 | wait 172800000 | back 1 | f=5 | clean
      """;

  private static final String OUTAGE =
      "replicas 2 | brokers 3 | k=1 j=1 | kill 2 | k=- a=1 | clean 1 | back 2 | b=1";

  @Test
  @Tag(Effort.SLOW)
  void inNoLifeDoUnknownWordsMislead() {
    Tally tally = new Tally();
    LongStream.range(0, 30)
        .forEach(seed -> tally.add(seed, RealLife.of(seed), Knowledge.LOGS_IN_UNKNOWN_WORDS));

    assertEquals(Map.of(), tally.counts());
  }

  @Test
  void theOldRetentionWouldClearTheWrongReplica() {
    RealLife life = life(LOWERED);

    assertEquals(List.of("kafka1"), new HarmCheck(life.aftermath()).sound());
    assertEquals(
        List.of("kafka2"), Trust.of(compare(life, text -> text.replaceAll(LOWERING, ""))).right());
  }

  @Test
  void aChangeThatCmakHasMadeIsRead() {
    PartitionReport report =
        compare(
            life(LOWERED),
            text ->
                text.replaceAll(
                    LOWERING,
                    "Processing override for entityType: topics, entity: foo with config: {delete.retention.ms=1000}"));

    assertEquals(List.of(), Trust.of(report).right());
    assertFalse(coverage(report).contains("could not be read"), coverage(report));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Applying delete.retention.ms=1000 to foo.",
        "Reloaded the settings of foo (kafka.server.ZkConfigManager)",
        "Reconfigured the log of foo-0 (kafka.server.TopicConfigHandler)",
        "Processing override for entityPath: topics/foo with config: HashMap(cleanup.policy -> compact, del",
        "Processing override for entityPath: topics/foo with config: [hidden]",
        "Processing override for entityPath: topics/foo with config: {\"delete.retention.ms\":\"1000\"}",
        "Updating topic foo with new configuration : delete.retention.ms -> 1s"
      })
  void aChangeInOtherWordsLeavesTheRetentionUnknown(String message) {
    PartitionReport report = compare(life(LOWERED), text -> text.replaceAll(LOWERING, message));

    assertEquals(List.of(), Trust.of(report).right());
    assertTrue(
        coverage(report).matches(".*do not show delete.retention.ms after kafka./server.log.*"),
        coverage(report));
  }

  @Test
  void aBrokersRetentionBecomesUnknownToo() {
    RealLife life = life(OUTAGE);
    PartitionReport report =
        compare(
            life,
            text ->
                text.replaceAll(
                    "ISR updated to .*",
                    "$0\nINFO Set log.cleaner.delete.retention.ms to 5 (kafka.server.DynamicBrokerConfig)"));

    assertTrue(coverage(report).contains("do not show delete.retention.ms"), coverage(report));
  }

  @Test
  void anUnreadChangeOfTheIsrIsAGap() {
    RealLife life = life(OUTAGE);
    String early =
        coverage(compare(life, text -> text.replace("ISR updated to 1 ", "The ISR is now 1 ")));
    String late =
        coverage(compare(life, text -> text.replace("ISR updated to 1,2", "The ISR is now 1,2")));

    assertTrue(
        late.matches(".*lack the changes from .*, because that line could not be read.*"), late);
    assertTrue(early.contains("lack changes between"), early);
    assertFalse(early.contains("could not be read"), early);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"message\":\"Reloaded foo with hunter2\",\"logger_name\":\"kafka.server.ZkConfigManager\"}",
        "{\"log\":\"INFO Reloaded foo with hunter2 (kafka.server.ZkConfigManager)\\n\"}",
        "INFO kafka.server.ZkConfigManager - Reloaded foo: {\"secret\":\"hunter2\"}"
      })
  void aSlimCopyKeepsThatALineWasUnreadAndNothingOfIt(String line) throws IOException {
    BrokerLogs logs =
        WrittenLogs.read(
            Map.of(
                "all",
                line + "\n[Partition foo-0 broker=1] ISR updated to 1,2 and version updated to 3"));
    String kept = new String(CollectedLines.of(logs, FOO::equals), StandardCharsets.UTF_8);

    assertFalse(kept.contains("hunter2"), kept);
    assertEquals(1, unread(WrittenLogs.read(Map.of("kept", kept))).size(), kept);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.8.2", "3.9.1", "4.4.0"})
  void realBrokersLogNothingThatCountsAsUnread(String release) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all =
        Files.list(Samples.directory().resolveSibling("broker-logs/" + release + "/logs"))) {
      for (Path file : all.toList()) {
        files.put(file.getFileName().toString(), Files.readString(file));
      }
    }

    assertEquals(List.of(), unread(WrittenLogs.read(files)));
  }

  private static List<String> unread(BrokerLogs logs) throws IOException {
    List<LogLine> lines = new ArrayList<>();
    logs.forEach(FOO::equals, lines::add);
    assertFalse(lines.isEmpty());
    return lines.stream().filter(line -> line.message().isUnread()).map(LogLine::place).toList();
  }

  private static String coverage(PartitionReport report) {
    return report.background().premises().brokerLogs();
  }

  private static RealLife life(String history) {
    return new RealLife(History.history(history), 0);
  }

  private static PartitionReport compare(RealLife life, UnaryOperator<String> edit) {
    Map<String, String> logs = new TreeMap<>(life.textLogs(Knowledge.BROKER_LOGS));
    logs.replaceAll((file, text) -> edit.apply(text));
    return life.compare(
            Knowledge.BROKER_LOGS, GivenConfig.NONE.withBrokerLogs(WrittenLogs.read(logs)))
        .partitions()
        .get(0);
  }
}
