package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ApplicationAction;
import org.logdiff.analysis.advice.plan.AskedEntries;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;

/** Which keys are saved, which replicas are rebuilt, and who is asked (semantics.md, 5.9). */
class KeyRepairTest {
  private static final String RESTARTS =
      " | away 2 | back 2 | away 1 | back 1 | away 3 | back 3 | f=5 | clean";
  private static final String DELETED = deletedOn(2, "k=1", "k=-");

  /** Broker 2 is stuck before "new". Only that key differs in the logs. */
  private static final String STUCK =
      "replicas 3 | brokers 4 | p1: begin new=1 | kill 2 | p1: abort | p1: forgotten | f=1 | wait 90000000 | expire | clean | back 2 | behind=1 | f=2 | clean"
          + RESTARTS;

  private static final long DAY_MS = 86_400_000;

  private static String deletedOn(int broker, String writes, String deletes) {
    return "replicas 3 | brokers 4 | %s | leader 2 | meanwhile | f=1 | cut %d | %s | f=3 | clean | back %2$d | f=4 | clean"
            .formatted(writes, broker, deletes)
        + RESTARTS;
  }

  @Test
  void keysAloneAreRepairedByARebuildAndWrittenOnlyAtTheEnd() {
    Assessment partition = assess(life(DELETED));
    assertEquals(partition.lacking(), partition.keyRepair().orElseThrow().rebuilt());
    List<ActionType> types = types(partition);
    assertTrue(types.contains(ClusterAction.DECIDE_KEYS));
    assertFalse(types.contains(ClusterAction.WRITE_KEYS));
    assertEquals(ClusterAction.WRITE_FOR_CONSUMERS, types.get(types.size() - 1));
  }

  @Test
  void aCommittedTransactionalRecordIsSavedWithItsValue() {
    RealLife life = life(deletedOn(2, "p1: begin k=one commit", "k=-"));
    DisputedKey key = life.savedKeys(assess(life)).get(0);
    assertEquals(
        Optional.of(Bytes.ofUtf8("one")), key.replicas().get(1).committed().flatMap(Record::value));
    assertEquals(Optional.of(new DisputedKey.Proposal(-1, false)), key.proposal());
  }

  @Test
  void anOpenRecordIsSavedButNoKeyThatOnlyLiesBehindIt() {
    RealLife life = life(STUCK);
    Assessment partition = assess(life);
    List<DisputedKey> saved = life.savedKeys(partition);
    assertEquals(List.of("new"), saved.stream().map(key -> key.key().bytes().toString()).toList());
    assertEquals(Optional.empty(), saved.get(0).replicas().get(1).committed());
    assertEquals(
        Optional.of(Bytes.ofUtf8("1")),
        saved.get(0).replicas().get(1).open().flatMap(Record::value));
    assertTrue(types(partition).contains(ClusterAction.REBUILD_BY_REASSIGNMENT));
  }

  @Test
  void aValueThatOnlyAnAbortedRecordReplacedIsNotOutdated() {
    RealLife life =
        life(
            "brokers 4 | k=1 | p1: begin k=- | kill 2 | p1: abort | f=2 | clean | back 2 | p1: begin f=3 commit | f=4 | roll 2 | fullpass 2");
    DisputedKey key = life.savedKeys(assess(life)).get(0);
    assertFalse(key.replicas().get(0).isOutdated());
    assertEquals(0, key.proposal().orElseThrow().valueOffset());
  }

  /** Of the keys that are written again, m was never deleted, and a had only an aborted value. */
  @ParameterizedTest
  @CsvSource({
    "k=5 m=2 a=2, k",
    "p2: begin k=5 abort, ''",
    "k=5 k=-, ''",
    "m=2 | f=7 | clean 1 3 | f=8, ''"
  })
  void keysAreNamedThatWereWrittenOnTopOfADeletedValue(String later, String named) {
    Assessment partition =
        assess(
            life(
                "brokers 4 | k=1 j=1 m=1 | p1: begin a=1 abort | away 2 | k=- j=- | f=1 | clean 1 3 | back 2 | leader 2 | "
                    + later));
    assertEquals(
        named,
        partition.disputes().downstream().rewrittenKeys().stream()
            .map(key -> key.bytes().toString())
            .collect(Collectors.joining(" ")));
    assertEquals(
        !named.isEmpty(), types(partition).contains(ApplicationAction.CHECK_REWRITTEN_KEYS));
  }

  /** Key g is written again while only correct replicas have led. */
  @ParameterizedTest
  @CsvSource({"METADATA, [k], []", "NO_METADATA, [], '[g, k]'"})
  void aRewrittenKeyIsNamedOnlyIfTheWrongReplicaCanHaveLedBefore(
      Knowledge knowledge, String afterLeading, String unsure) {
    RealLife life =
        life(
            "brokers 4 | k=1 j=1 g=1 | away 2 | k=- j=- g=- | f=1 | clean 1 3 | back 2 | leader 3 | g=2 | leader 2 | k=2");
    Downstream.Rewritten found =
        life.compare(knowledge)
            .partitions()
            .get(0)
            .background()
            .differingKeys()
            .disputes()
            .downstream()
            .rewritten();
    assertEquals(
        afterLeading, found.afterLeading().stream().map(KeyEvidence::bytes).toList().toString());
    assertEquals(unsure, found.unsure().stream().map(KeyEvidence::bytes).toList().toString());
  }

  @Test
  void aRunningTransactionCountsAsWrittenSince() {
    Assessment partition = assess(life(DELETED + " | p9: begin k=2 | f=6"));
    assertEquals(
        partition.facts().replicas().get(0).lastStableOffset(), partition.disputes().endOffset());
    assertEquals(Set.of(), partition.disputes().stuck());
  }

  /** The finding lasts until compaction resumes, which waits for the last comparison. */
  @Test
  void theLastComparisonAcceptsTheLostMarkerOfTheSourceOnEveryReplica() {
    String loss =
        " | p%1$d: begin k%1$d=1 | cut %1$d | p%1$d: abort | f=1 | clean | back %1$d | p%1$d: begin j%1$d=1 commit | f=2";
    Assessment partition =
        assess(life("replicas 2 | brokers 4" + loss.formatted(2) + loss.formatted(1)));
    String source = partition.keyRepair().orElseThrow().sources().get(0).name();
    List<String> accepted =
        Planner.resultOf(partition.facts()).actions().stream()
            .filter(action -> action.type() == ClusterAction.COMPARE)
            .flatMap(action -> action.targets().get(0).replacedMarkers().stream())
            .toList();
    assertEquals(2, accepted.size());
    assertEquals(
        List.of(source),
        partition.findings().stream()
            .filter(each -> accepted.contains(each.fingerprint()))
            .map(Finding::replica)
            .toList());
  }

  @Test
  void twoWrongReplicasAreRepairedByWriting() {
    RealLife life =
        life(
            "replicas 2 | brokers 4 | k=1 j=1 | leader 2 | meanwhile | f=1 | cut 2 | k=- | f=2 | clean | back 2 | f=3 | cut 1 | j=- | f=4 | clean | back 1 | f=5 | clean | away 2 | back 2 | away 1 | back 1 | f=6 | clean");
    assertEquals(List.of(), assess(life).keyRepair().orElseThrow().rebuilt());
    assertEquals(Optional.empty(), assess(life).extraValues());
    assertEquals(1, OneRunCampaign.of(any -> life, 3, 1).repairedShare());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "DAMAGED_BATCH",
        "CONFLICTING_RECORD",
        "POSSIBLY_COMMITTED_TAIL",
        "DIVERGED_TAIL",
        "MISSING_SEGMENT",
        "UNEXPLAINED_LOSS",
        "UNEVEN_COMPACTION"
      })
  void keysDoNotRepairALogThatDiffersInMore(FindingKind kind) {
    Finding other = new FindingBuilder(kind, "1", "kafka2", "").at(0).build();
    assertNoKeyRepair(assess(life(DELETED)).facts().withFindings(List.of(other)));
  }

  @Test
  void keysDoNotRepairALogWithUnreadableRecords() {
    PartitionReport report = report(life(DELETED));
    DifferingKeys keys = report.background().differingKeys();
    assertNoKeyRepair(
        PartitionFacts.of(
            report.withBackground(
                report
                    .background()
                    .withDifferingKeys(
                        new DifferingKeys(keys.listed(), 0, true, keys.disputes())))));
  }

  @Test
  void keysDoNotRepairAPartitionWithAMutedLoss() {
    Finding muted =
        new FindingBuilder(FindingKind.LOST_ABORT_MARKER, "1", "kafka2", "").at(0).build();
    assertNoKeyRepair(
        assess(life(DELETED))
            .facts()
            .withFindings(List.of(muted))
            .without(Set.of(muted.fingerprint())));
  }

  @Test
  void afterAnUncleanElectionACorrectReplicaProvesNoKey() {
    RealLife life =
        life("replicas 3 | brokers 4 | k=1 | away 2 | k=- | f=1 | clean | back 2 | leader 2");
    Finding election =
        new FindingBuilder(FindingKind.UNCLEAN_ELECTION, "1", null, "").at(0).build();
    Assessment partition =
        Assessment.of(
            PartitionFacts.of(life.compare(Knowledge.METADATA).partitions().get(0))
                .withFindings(List.of(election)));
    assertFalse(partition.mayHaveServedWrongKeys());
    assertFalse(life.savedKeys(partition).get(0).proposal().orElseThrow().isProven());
  }

  private static void assertNoKeyRepair(PartitionFacts facts) {
    assertEquals(Optional.empty(), Assessment.of(facts).keyRepair());
    assertEquals(Optional.empty(), Assessment.of(facts).extraValues());
  }

  @ParameterizedTest
  @CsvSource({"'', false", "| leader 2 | leader 1, true"})
  void afterAProvenLossTheKeysAreOfferedIfTheWrongReplicaHasLed(String later, boolean isOffered) {
    RealLife life =
        life("replicas 3 | brokers 4 | k=1 | away 2 | k=- | f=1 | clean | back 2 | f=2 " + later);
    Assessment partition =
        Assessment.of(PartitionFacts.of(life.compare(Knowledge.METADATA).partitions().get(0)));
    assertTrue(types(partition).contains(ClusterAction.REBUILD_BY_REASSIGNMENT));
    assertEquals(isOffered, types(partition).contains(ClusterAction.WRITE_FOR_CONSUMERS));
    assertEquals(
        Optional.of(new DisputedKey.Proposal(-1, true)),
        life.savedKeys(partition).get(0).proposal());
  }

  @ParameterizedTest
  @CsvSource({
    // the entry, other records, its age in days, the coordinator, a setting, the question
    "offset/job/0, '', 8, 1, , ",
    "offset/job/0, '', 6, 1, , group job",
    "offset/job/0, '', 8, 2, , group job",
    "offset/job/0, '', 8, -1, , group job",
    "offset/job/0, group/job=+1, 8, 1, , group job",
    "offset/job/0, '', 8, 1, offsets.retention.minutes=20000, group job",
    "txn/job, '', 8, 1, , ",
    "txn/job, '', 6, 1, , transactional id job"
  })
  void anInternalTopicIsRebuiltUnaskedOnlyForExpiredEntriesThatTheCoordinatorLacks(
      String entry, String others, int days, int coordinator, String setting, String question)
      throws InvalidConfigException {
    String history =
        (deletedOn(2, entry + "=1 " + others, entry + "=-") + " | wait " + days * DAY_MS + " | f=9")
            .replace("f=", entry.replace("job", "service") + "=");
    PartitionReport report =
        life(history)
            .compare(Knowledge.NO_METADATA, GivenConfig.of(Stream.ofNullable(setting).toList()))
            .partitions()
            .get(0);
    List<Integer> nodes = List.of(1, 2, 3);
    Placement placement =
        coordinator < 0
            ? Placement.UNKNOWN
            : new Placement(
                nodes, nodes, List.of(), coordinator, null, null, Set.copyOf(nodes), Map.of());
    PartitionResult result =
        Planner.resultOf(
            PartitionFacts.of(report.withBackground(report.background().withPlacement(placement))));

    assertTrue(result.assessment().keyRepair().isPresent());
    assertEquals(
        Stream.ofNullable(question).toList(),
        result.plan().actions().stream()
            .flatMap(AskedEntries::of)
            .map(name -> name.text(NamedText.Name::value))
            .toList());
    assertTrue(types(result.assessment()).contains(ClusterAction.REBUILD_BY_REASSIGNMENT));
    assertFalse(types(result.assessment()).contains(ClusterAction.WRITE_KEYS));
    assertEquals(
        question == null,
        result.plan().steps().stream()
            .map(PlanWords::title)
            .anyMatch(title ->
                title.matches(
                    ".*assuming (offsets.retention.minutes|transactional.id.expiration.ms)=.*")));
  }

  /** The odd partition comes last, after more partitions than the sample has keys. */
  @ParameterizedTest
  @MethodSource("oddPartitions")
  void theSampleHasAKeyOfEachTopicBrokerAndCause(String odd, String history) {
    PartitionFacts usual = assess(life(DELETED)).facts();
    List<PartitionResult> partitions = new ArrayList<>();
    IntStream.range(0, 5).forEach(number -> partitions.add(named("foo-" + number, usual)));
    partitions.add(named(odd, assess(life(history)).facts()));
    List<String> asked =
        Planner.of(partitions).actionsAndAlternatives().stream()
            .flatMap(action -> AskedKeys.of(action).stream())
            .map(key -> key.partition().partition())
            .toList();
    assertTrue(asked.contains(odd), asked::toString);
  }

  static Stream<Arguments> oddPartitions() {
    return Stream.of(
        Arguments.of("bar-0", DELETED), Arguments.of("foo-9", deletedOn(3, "k=1", "k=-")));
  }

  @Test
  void noSampleStandsForAKeyThatOnlyOneReplicaLacks() {
    assertTrue(assess(life(DELETED)).extraValues().isPresent());
    assertTrue(assess(life(RepairsTest.VALUE_LOST_TO_ABORTED_TOMBSTONE)).extraValues().isEmpty());
  }

  private static PartitionResult named(String name, PartitionFacts facts) {
    return Planner.resultOf(
        new PartitionFacts(
            name,
            facts.topicId(),
            facts.replicas(),
            facts.placement(),
            facts.findings(),
            facts.knownFindings(),
            facts.verdict(),
            facts.comparison(),
            facts.command(),
            facts.copies()));
  }

  private static List<ActionType> types(Assessment partition) {
    return Planner.resultOf(partition.facts()).plan().actions().stream().map(Action::type).toList();
  }

  private static Assessment assess(RealLife life) {
    return Assessment.of(PartitionFacts.of(report(life)));
  }

  private static PartitionReport report(RealLife life) {
    return life.compare(Knowledge.NO_METADATA).partitions().stream()
        .filter(each -> !each.findings().isEmpty())
        .findFirst()
        .orElseThrow();
  }

  /** With this seed, there is no trimmed metadata log. */
  private static RealLife life(String history) {
    return new RealLife(History.history(history), 3);
  }
}
