package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;

/** A step that stops a broker names the partitions that then refuse writes, and no others. */
class PlannedStopsTest {
  private static final String LOSS = "brokers 4 | k=1 | away 2 | k=- | f=1 | clean | back 2 | g=1";

  @ParameterizedTest
  @CsvSource({
    "h=1, 2, false",
    "h=1, 3, true",
    "away 3, 1, false",
    "away 3, 2, true",
    "away 2, 3, false"
  })
  void aRebuildOnTheDiskNamesThePartition(String last, int minIsr, boolean isHarmed)
      throws InvalidConfigException {
    RealLife life = new RealLife(History.history(LOSS + " | " + last), 1);
    try (MemoryDirectory directory =
            new MemoryDirectory(life.files(Knowledge.METADATA), life.aftermath().nowMs());
        EvidenceView view = EvidenceView.shared().newRun()) {
      List<List<Path>> brokers = life.logDirs(directory.path()).stream().map(List::of).toList();
      Result<ComparisonReport> compared =
          Comparison.result(
              view,
              ComparisonRequest.builder()
                  .brokers(brokers)
                  .topic("foo")
                  .threads(1)
                  .memoryBytes(64L << 20)
                  .listedFindings(100)
                  .build(),
              Progress.NONE);

      Action rebuild =
          new GivenCluster(
                  view,
                  brokers,
                  GivenConfig.of(List.of("min.insync.replicas=" + minIsr)),
                  false,
                  BrokerNames.STORED,
                  life.aftermath().nowMs())
              .complete(compared, Set.of(), Progress.NONE).plan().actionsAndAlternatives().stream()
                  .filter(each -> each.type() == ClusterAction.REBUILD_ON_DISK)
                  .findFirst()
                  .orElseThrow();

      String text = PlanWords.of(rebuild).instructions().toString();
      assertEquals(isHarmed, text.contains("foo-0 will be below min.insync.replicas"), text);
      assertTrue(text.contains("--at-min-isr-partitions"), text);
      assertEquals(isHarmed, PlanWords.of(rebuild).title().contains("foo-0 will refuse acks=all"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5.2", "3.6.2", "3.9.1", "4.0.2", "4.4.0"})
  void theNewestSnapshotLeadsToTheStateOfTheWholeLog(String release) {
    List<Path> logDir = List.of(Samples.directory().resolveSibling("metadata").resolve(release));
    ClusterMetadataLog whole =
        ClusterMetadataLog.readMatching(EvidenceView.shared(), logDir, any -> true, false);

    ClusterMetadataLog latest = ClusterMetadataLog.readLatest(EvidenceView.shared(), logDir, false);

    assertTrue(latest.isReadToTheEnd());
    assertEquals(whole.endOffset(), latest.endOffset());
    assertEquals(isrsIn(whole), isrsIn(latest));
    assertFalse(isrsIn(latest).isEmpty());
  }

  private static Map<String, List<Integer>> isrsIn(ClusterMetadataLog metadata) {
    Map<String, List<Integer>> isrs = new TreeMap<>();
    metadata.topics().stream()
        .filter(topic -> topic.removed().isEmpty())
        .forEach(topic ->
            topic
                .partitions()
                .forEach((number, history) ->
                    isrs.put(topic.name() + "-" + number, history.last().isr())));
    return isrs;
  }

  @Test
  void theMetadataLogNamesTheControllers() {
    assertEquals(
        1,
        ClusterIsrs.read(
                EvidenceView.shared(),
                List.of(List.of(Samples.directory().resolveSibling("metadata").resolve("4.4.0"))),
                GivenConfig.NONE)
            .controllers()
            .size());
  }

  @Test
  void onlyTheSecondOfThreeCombinedNodesTakesTheMajority() {
    List<ClusterIsrs.Isr> isrs = List.of(new ClusterIsrs.Isr("foo", 0, List.of(1, 3, 4), 2));
    ClusterIsrs allUp = new ClusterIsrs(isrs, Set.of(1, 2, 3), List.of());
    ClusterIsrs oneDown = new ClusterIsrs(isrs, Set.of(1, 2, 3), List.of(2));

    assertFalse(allUp.losesQuorumByStopOf(List.of(3)));
    assertTrue(allUp.losesQuorumByStopOf(List.of(2, 3)));
    assertTrue(oneDown.losesQuorumByStopOf(List.of(3)));
    assertFalse(oneDown.losesQuorumByStopOf(List.of(2, 4)));
  }
}
