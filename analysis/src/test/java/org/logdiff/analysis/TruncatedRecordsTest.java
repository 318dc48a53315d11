package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Effort;

/**
 * After a {@link TruncatedHistory}, the new leader has the whole log, but not always the right
 * keys. More histories: {@code -Dlogdiff.truncations=N}.
 */
class TruncatedRecordsTest {
  private static final int COUNT = Integer.getInteger("logdiff.truncations", Effort.of(40, 600));

  /** Compaction has removed an aborted tombstone that a later COMMIT had made visible. */
  private static final long RARE_SEED = 469;

  @ParameterizedTest
  @EnumSource(names = {"METADATA", "NO_METADATA"})
  void noReplicaIsJudgedAgainstWhatTheProducersWereTold(Knowledge knowledge) {
    List<String> problems = new ArrayList<>();
    int differing = 0;
    for (long seed :
        LongStream.concat(LongStream.range(0, COUNT), LongStream.of(RARE_SEED)).toArray()) {
      TruncatedHistory truncated = TruncatedHistory.of(seed);
      RealLife life = new RealLife(truncated.history(), seed);
      Map<String, Set<String>> wrongKeys = new TreeMap<>();
      for (ReplicaState replica : life.aftermath().replicas()) {
        wrongKeys.put("kafka" + replica.nodeId(), truncated.wrongKeys(replica));
      }
      if (Set.copyOf(wrongKeys.values()).size() > 1) {
        differing++;
        PartitionReport report = life.compare(knowledge).partitions().get(0);
        for (String problem : problems(report, wrongKeys, truncated.cutsTransaction())) {
          problems.add(
              "%nseed %d: %s: %s %s"
                  .formatted(seed, problem, ComparedHistory.findings(report), truncated.history()));
        }
      }
    }
    assertEquals(List.of(), problems);
    assertTrue(differing > COUNT / 3);
  }

  /** A wrong key that all replicas share does not count against the correct replica. */
  private static List<String> problems(
      PartitionReport report, Map<String, Set<String>> wrongKeys, boolean doAllLackMarker) {
    List<String> problems = new ArrayList<>();
    if (report.verdict() == Verdict.CONSISTENT) {
      problems.add("the replicas are called consistent");
    }
    for (String correct : Trust.of(report).right()) {
      if (wrongKeys.values().stream()
          .anyMatch(other -> !other.containsAll(wrongKeys.get(correct)))) {
        problems.add(correct + " is called correct");
      }
    }
    Trust.of(report).wrong().stream()
        .filter(wrong -> wrongKeys.get(wrong).isEmpty())
        .filter(wrong -> !(doAllLackMarker && isSaidToLackMarker(report, wrong)))
        .forEach(wrong -> problems.add(wrong + " is called wrong"));
    return problems;
  }

  private static boolean isSaidToLackMarker(PartitionReport report, String replica) {
    return report.findings().stream()
        .anyMatch(each -> replica.equals(each.replica()) && KindTable.of(each).lack().isMarker());
  }
}
