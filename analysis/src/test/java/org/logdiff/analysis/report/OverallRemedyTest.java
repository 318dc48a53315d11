package org.logdiff.analysis.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.Planned;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.advice.plan.words.ReplicaWords;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.ReportedSettings;
import org.logdiff.format.Bytes;

/** Which replica tells the truth, and what is to be done, by what was found. */
class OverallRemedyTest {
  private static final String REPAIR = "keep move pause save rebuild compare resume restore";

  @ParameterizedTest
  @CsvSource({
    // what was found, who tells the truth, the first word of each action's type
    "LOST_TOMBSTONE k2, k1 k3, " + REPAIR,
    "LOST_ABORT_MARKER k2, k1 k3, " + REPAIR,
    "LOST_END_MARKER k1, k2 k3, " + REPAIR,
    "LOST_TOMBSTONE k2; LOST_COMMIT_MARKER k3, k1, keep move pause save rebuild rebuild compare resume restore",
    "TOMBSTONE_GONE_BEFORE_CATCH_UP k3, k1 k2, keep keep pause save rebuild compare resume",
    "TOMBSTONE_AT_RISK k3, k1 k2, keep keep pause save rebuild compare resume",
    "DAMAGED_BATCH k2, k1 k3, keep move pause save rebuild compare resume restore check",
    "UNEXPLAINED_LOSS k2, k1 k3, keep move save rebuild compare restore",
    "LOST_TOMBSTONE k1; LOST_TOMBSTONE k2; LOST_TOMBSTONE k3, '', keep pause save write compare resume",
    "LOST_TOMBSTONE k1; LOST_TOMBSTONE k2; UNEXPLAINED_LOSS k3, '', keep pause save choose choose compare resume",
    "CONFLICTING_RECORD k2, '', keep save export start compare",
    "DISPUTED_VALUE -, '', keep save choose choose compare",
    "LOST_END_MARKER -, '', keep pause save choose choose compare resume"
  })
  void byWhatWasFound(String found, String truthful, String actions) {
    assertEquals(
        truthful == null ? "" : truthful, String.join(" ", Planned.truthful(partition(found))));
    assertEquals(
        actions,
        String.join(" ", types(partition(found)).stream().map(id -> id.split("-")[0]).toList()));
  }

  private static List<String> types(PartitionReport partition) {
    return Planner.resultOf(PartitionFacts.of(partition)).plan().actions().stream()
        .map(action -> action.type().id())
        .toList();
  }

  private static List<String> titles(PartitionReport partition) {
    return Planned.of(partition).result().plan().steps().stream()
        .flatMap(step ->
            Stream.concat(
                step.inOrder().stream().map(each -> Remedies.title(each, false)),
                step.alternatives().stream().map(each -> Remedies.title(each, true))))
        .toList();
  }

  /** The last command of the action whose title begins so. */
  private static String command(PartitionReport partition, String title) {
    List<String> commands = Planned.of(partition).commands(title);
    return commands.get(commands.size() - 1);
  }

  /** Nobody is rebuilt from one that is at fault by another reading, and no such key is deleted. */
  @Test
  void aReadingThatBlamesAnotherTakesTheSourcesAway() {
    Finding disputed =
        finding(FindingKind.LOST_TOMBSTONE, "k2")
            .withCauses(
                List.of(
                    new Reading(FindingKind.LOST_TOMBSTONE, List.of()),
                    new Reading(FindingKind.UNEXPLAINED_LOSS, "k1", List.of())));
    PartitionReport partition =
        partition(
            "foo-3",
            List.of(replica(1, 20, 20), replica(2, 20, 20), replica(3, 20, 20)),
            List.of(disputed));
    assertEquals(List.of(), Planned.truthful(partition));
    assertTrue(types(partition).contains("choose-values"));
    assertTrue(
        titles(partition).stream()
            .noneMatch(title -> title.matches("(Or r|R)ebuild .*|(Or w|W)rite .*")));
    assertEquals(List.of(), Planned.assessmentOf(partition).deletedKeys());
  }

  @ParameterizedTest
  @EnumSource(
      value = FindingKind.class,
      names = {"DIVERGED_TAIL", "TORN_TAIL", "STALLED_CLEANER", "LINGERING_TOMBSTONES"})
  void nothingToHeal(FindingKind kind) {
    assertFalse(Planned.asksWhoIsCorrect(partition(kind + " k2")));
  }

  /** An ABORT would go to the correct replicas too. */
  @ParameterizedTest
  @EnumSource
  void aLostMarkerIsNeverRepairedByAnAbort(TouchedTransaction.Outcome outcome) {
    PartitionReport lost = partition("LOST_COMMIT_MARKER k2");
    PartitionReport partition =
        new PartitionReport(
            lost.partition(),
            lost.topicId(),
            lost.verdict(),
            lost.replicas(),
            lost.findings(),
            0,
            0,
            lost.compared(),
            lost.notExamined(),
            lost.evidence(),
            transactions(outcome),
            null,
            lost.background());
    assertFalse(Planned.of(partition).text().contains("kafka-transactions.sh"));
  }

  /** One that ends earlier may still miss what it has not received yet. */
  @ParameterizedTest
  @CsvSource({
    // log ends, what is missing on k2, who tells the truth, what is said of that
    "20 20 20, 9, k1 k3, 'k1 and k3 are correct; '",
    "20 20 15, 9, k1, 'k1 is correct; | k3 ends earlier, at 15.'",
    "15 20 15, 9, k1 k3, 'k1 and k3 are correct up to 15, where their logs end; '",
    "15 20 14, 9, k1, 'k1 is correct up to 15, where its log ends; '",
    "9 20 0, 9, '', 'No replica is known to be correct: |ends too early'",
  })
  void whoEndsEarlierIsNoSource(String ends, long offset, String truthful, String said) {
    List<ReplicaSummary> replicas = new ArrayList<>();
    for (String end : ends.split(" ")) {
      replicas.add(replica(replicas.size() + 1, 20, Long.parseLong(end)));
    }
    Finding lost =
        new FindingBuilder(FindingKind.LOST_TOMBSTONE, "1", "k2", "")
            .at(offset)
            .key(new KeyEvidence(Bytes.ofUtf8("k")))
            .build();
    PartitionReport partition = partition("foo-3", replicas, List.of(lost));
    String truth = new ReplicaWords(Planned.assessmentOf(partition)).inWords();
    assertEquals(truthful == null ? "" : truthful, String.join(" ", Planned.truthful(partition)));
    for (String part : said.split("\\|")) {
      assertTrue(truth.contains(part), truth);
    }
  }

  /** Brokers refuse a min.compaction.lag.ms above max.compaction.lag.ms. */
  @Test
  void theClockIsStoppedWhateverWasSetAndStartedWithThat() {
    PartitionReport partition = partition("LOST_TOMBSTONE k2");
    assertTrue(
        command(partition, "Pause")
            .endsWith(
                "foo --add-config min.compaction.lag.ms=99999999999999,max.compaction.lag.ms=99999999999999"));
    assertTrue(
        command(partition, "Resume")
            .endsWith("foo --delete-config min.compaction.lag.ms,max.compaction.lag.ms"));
    List<ReplicaEvidence.Setting> settings =
        List.of(
            ReportedSettings.withoutHistory("max.compaction.lag.ms", "60000", "", true),
            ReportedSettings.withoutHistory("min.compaction.lag.ms", "5", "", false),
            ReportedSettings.withoutHistory("cleanup.policy", "compact", "", true));
    PartitionReport known =
        partition.with(
            List.of(new ReplicaEvidence("k1", List.of(), settings, List.of(), null)),
            partition.findings(),
            null);
    assertTrue(
        command(known, "Resume")
            .endsWith(
                "foo --add-config max.compaction.lag.ms=60000 --delete-config min.compaction.lag.ms"));
  }

  private static TouchedTransactions transactions(TouchedTransaction.Outcome outcome) {
    return new TouchedTransactions(
        List.of(
            new TouchedTransaction(
                1000,
                0,
                new OffsetRange(4, 6),
                List.of("k2"),
                outcome,
                null,
                true,
                null,
                List.of("k2")),
            new TouchedTransaction( // ended everywhere
                1001,
                0,
                new OffsetRange(1, 2),
                List.of("k1", "k2", "k3"),
                outcome,
                null,
                true,
                null,
                List.of())),
        0);
  }

  /** Only coordinators may write there. */
  @Test
  void nobodyWritesDeletionsToATopicOfKafka() {
    assertTrue(
        titles(partition("LOST_TOMBSTONE k2")).stream()
            .anyMatch(title -> title.startsWith("Or write")));
    for (String found :
        List.of(
            "LOST_TOMBSTONE k2",
            "LOST_TOMBSTONE k1; LOST_TOMBSTONE k2; LOST_TOMBSTONE k3",
            "DISPUTED_VALUE -")) {
      List<String> titles = titles(partition("__consumer_offsets-3", found));
      assertTrue(
          titles.stream().noneMatch(title -> title.matches("(?i).*write.*")), titles::toString);
    }
  }

  @Test
  void theMetadataLogIsNeverMovedAway() {
    String actions = Planned.of(partition("__cluster_metadata-0", "DAMAGED_BATCH k2")).text();
    assertTrue(actions.contains("kafka-metadata-quorum.sh"), actions);
    assertFalse(actions.contains("mv ") || actions.contains("--topic"), actions);
  }

  private static PartitionReport partition(String found) {
    return partition("foo-3", found);
  }

  /** Of three replicas, the last stable offset of k2 at 4. */
  private static PartitionReport partition(String partition, String found) {
    List<Finding> findings =
        Arrays.stream(found.split("; "))
            .map(each -> each.split(" "))
            .map(
                each -> finding(FindingKind.valueOf(each[0]), each[1].equals("-") ? null : each[1]))
            .toList();
    return partition(
        partition, List.of(replica(1, 20, 20), replica(2, 4, 20), replica(3, 20, 20)), findings);
  }

  private static PartitionReport partition(
      String partition, List<ReplicaSummary> replicas, List<Finding> findings) {
    return new PartitionReport(
        partition,
        null,
        Verdict.INCONSISTENT,
        replicas,
        findings,
        0,
        0,
        new OffsetRange(0, 19),
        List.of(),
        List.of(),
        TouchedTransactions.NONE,
        null,
        PartitionBackground.NONE);
  }

  private static ReplicaSummary replica(int node, long stable, long end) {
    return new ReplicaSummary(
        "k" + node,
        Path.of("k" + node),
        node,
        0L,
        end,
        end,
        stable,
        10L,
        1,
        100,
        0,
        stable < 20 ? new BeyondStable(1, 1, 1) : null,
        null);
  }

  private static Finding finding(FindingKind kind, String replica) {
    return new FindingBuilder(kind, kind + " " + replica, replica, "")
        .among(1L, List.of())
        .key(new KeyEvidence(Bytes.ofUtf8("k")))
        .build();
  }
}
