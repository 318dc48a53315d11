package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Effort;

/** Compaction excuses a difference between replicas only while the topic is compacted. */
class UnevenCompactionLawTest {
  private static final int LIVES = Effort.of(10, 60);

  @Test
  void theNamedReplicasHaveEveryRecordThatAnotherOneLacks() {
    for (int seed = 0; seed < LIVES; seed++) {
      String life = life(new Random(seed));
      assertEquals(List.of(), report(life).findings(), life);

      Aftermath aftermath = History.history(life).replay();
      PartitionReport report = report(life + " | policy delete");
      Set<Long> anywhere = new HashSet<>();
      aftermath.replicas().forEach(replica -> anywhere.addAll(offsets(replica)));
      Set<Long> named = new HashSet<>();
      for (ReplicaState replica : aftermath.replicas()) {
        String name = "kafka" + replica.nodeId();
        if (report.findings().stream().anyMatch(finding -> name.equals(finding.replica()))) {
          named.addAll(offsets(replica));
        }
        assertEquals(anywhere.size() - offsets(replica).size(), lackedBy(name, report), life);
      }
      assertEquals(report.findings().isEmpty() ? Set.of() : anywhere, named, life);
      report.findings().forEach(each -> assertEquals(FindingKind.UNEVEN_COMPACTION, each.kind()));
    }
  }

  /** Each replica's cleaner runs at its own times, and nobody misses a tombstone. */
  private static String life(Random random) {
    StringBuilder life = new StringBuilder("a=0");
    for (int round = random.nextInt(1, 5); round > 0; round--) {
      life.append(" | b=").append(round);
      for (int record = random.nextInt(2, 7); record > 0; record--) {
        life.append(random.nextBoolean() ? " | " : " ")
            .append("k" + random.nextInt(4) + "=" + (random.nextInt(6) == 0 ? "-" : record));
      }
      life.append(" | roll | fullpass ").append(random.nextInt(1, 4));
    }
    return life.append(" | z=0").toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "k=1 | k=2 | k=3 | roll | pass 1 2 | policy delete; kafka3 has 2 records that kafka1 and kafka2 lack",
        "k=1 k=2 | roll | pass 1 | policy delete; kafka2 and kafka3 have 1 record that kafka1 lacks",
        "p1: begin k=1 commit | k=2 | roll | pass 1 2 | policy delete; kafka3 has 1 record that kafka1 and kafka2 lack",
        // No consumer with read_committed gets these records from any replica.
        "p1: begin k=1 abort | j=1 | roll | pass 1 | policy delete; ''",
        "k=1 k=2 | roll | pass 1 | policy compact,delete; ''",
        "k=1 k=2 | roll | pass 1 2 3 | policy delete; ''",
        "policy delete | k=1 | roll | k=2 | old 2 1 | away 3 | k=3; ''"
      })
  void onlyRecordsThatConsumersGetAreCounted(String history, String difference) {
    assertEquals(
        difference,
        report(history).findings().stream()
            .map(finding -> finding.reasoning().get(0).statement())
            .collect(Collectors.joining()));
  }

  @Test
  void anUnknownPolicyIsNoAlarm() {
    assertEquals(
        List.of(), ComparedHistory.report("k=1 k=2 | roll | pass 1 | policy delete").findings());
  }

  private static PartitionReport report(String text) {
    History history = History.history(text);
    return ComparedHistory.report(history.replay(), NotedHistory.noted(history));
  }

  private static Set<Long> offsets(ReplicaState replica) {
    return replica.records().stream().map(ModelRecord::offset).collect(Collectors.toSet());
  }

  private static int lackedBy(String replica, PartitionReport report) {
    return report.findings().stream()
        .map(Finding::effects)
        .flatMap(List::stream)
        .filter(effect -> effect.replicas().contains(replica))
        .mapToInt(effect -> Integer.parseInt(effect.statement().replaceAll("\\D", "")))
        .sum();
  }
}
