package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.finding;
import static org.logdiff.analysis.diagnosis.assess.StatedPartition.orBlaming;
import static org.logdiff.analysis.report.FindingKind.HANGING_TRANSACTION;
import static org.logdiff.analysis.report.FindingKind.LOST_ABORT_MARKER;
import static org.logdiff.analysis.report.FindingKind.LOST_COMMIT_MARKER;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.StatedPartition;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.format.TopicPartition;

/** The checks refuse the destructive steps that only a faulty planner would make. */
class ProofCheckTest {
  private static final Origin DELETED =
      new Origin(
          Replacement.Topic.DELETED, true, true, false, List.of(), Map.of(), false, List.of());
  private static final RescueStep SAVE =
      new RescueStep.SaveDeletedTopic("foo", List.of(), List.of());

  @Test
  void onlyAnAbandonedTransactionThatCannotBeCommittedIsAborted() {
    ActionType abort = ClusterAction.ABORT_TRANSACTION;
    require(abort, 0, open(it -> it.open.isAbandoned = true));
    assertRefused(() -> require(abort, 0, open()));
    assertRefused(() ->
        require(
            abort,
            0,
            open(it -> {
              it.open.isAbandoned = true;
              it.open.isCommitted = true;
            })));
    assertRefused(() ->
        require(
            abort,
            0,
            open(it -> {
              it.open.isAbandoned = true;
              it.open.mayBeCommitted = true;
            })));
  }

  @Test
  void aLikelyCommitIsNotWritten() {
    FindingBuilder likely =
        finding(LOST_COMMIT_MARKER, "k2")
            .producerId(7L)
            .detail(FindingDetail.of(it -> it.marker.isOutcomeOnlyLikely = true));
    assertRefused(() -> require(ClusterAction.COMMIT_TRANSACTION, 0, open(), likely));
  }

  @Test
  void aCommitNeedsACommitOfTheSameProducer() {
    ActionType commit = ClusterAction.COMMIT_TRANSACTION;
    require(commit, 0, open(it -> it.open.isCommitted = true));
    require(commit, 0, open(), finding(LOST_COMMIT_MARKER, "k2").producerId(7L));
    assertRefused(
        () -> require(commit, 0, open(), finding(LOST_COMMIT_MARKER, "k2").producerId(8L)));
  }

  @Test
  void theSourceOfAKeyRepairIsNotRebuilt() {
    FindingBuilder doubted = orBlaming("k1", finding(LOST_ABORT_MARKER, "k2"));
    require(ClusterAction.REBUILD_ON_DISK, 1, doubted);
    assertRefused(() -> require(ClusterAction.REBUILD_ON_DISK, 0, doubted));
  }

  @Test
  void noFileIsReplacedWithoutAFinding() {
    assertRefused(() -> require(FileAction.SALVAGE, 0));
  }

  @Test
  void noRecordExpiresByAnAssumedSetting() throws InvalidConfigException {
    assertFalse(NeededFact.RECORDS_HAVE_EXPIRED.accepts(retention()));
    assertTrue(NeededFact.RECORDS_HAVE_EXPIRED.accepts(retention("retention.ms=1")));
  }

  @Test
  void noRecordIsProducedToAnInternalTopic() {
    check(produce("foo"));
    assertRefused(() -> check(produce("__consumer_offsets")));
  }

  @Test
  void aDeletedTopicIsSavedBeforeItIsCreatedAgain() {
    RescueStep create = new RescueStep.CreateTopic("foo", DELETED, Map.of());
    check(SAVE, create);
    assertRefused(() -> check(create, SAVE));
  }

  @Test
  void theOtherBrokersOfASalvageStartOnlyAfterASimulation() {
    check(leaveStopped(1, List.of()));
    check(leaveStopped(2, RescuePlanner.start(Nodes.STOPPED)));
    assertRefused(() -> check(leaveStopped(2, List.of(Operation.Type.START.of(Nodes.STOPPED)))));
  }

  private static ConfigValue retention(String... given) throws InvalidConfigException {
    return TopicConfiguration.of(GivenConfig.of(List.of(given)))
        .last(Optional.empty())
        .value(ConfigKey.RETENTION_MS);
  }

  private static FindingBuilder open() {
    return open(it -> {});
  }

  private static FindingBuilder open(Consumer<FindingDetail.Draft> facts) {
    return finding(HANGING_TRANSACTION, null).producerId(7L).detail(FindingDetail.of(facts));
  }

  /** Checks a step for the first of these findings, with all preconditions. */
  private static void require(ActionType type, int replica, FindingBuilder... findings) {
    Assessment partition = new StatedPartition(findings).assess();
    ProofCheck.require(
        type,
        new Target(
            partition,
            partition.replicas().get(replica),
            partition.findings().stream().limit(1).toList(),
            List.of(),
            List.of(),
            List.of(Precondition.values())));
  }

  private static RescueStep produce(String topic) {
    ExportedFile file =
        new ExportedFile(
            Path.of("records"),
            Optional.of(new TopicPartition(topic, 0)),
            DELETED,
            List.of(),
            1,
            1,
            true);
    return new RescueStep.OfExport(
        RescueStep.ExportAction.PRODUCE_RECORDS,
        List.of(file),
        ExportedFile.Producer.KCAT,
        List.of());
  }

  private static RescueStep leaveStopped(int brokers, List<Operation> operations) {
    List<Replacement.Copy> copies =
        IntStream.rangeClosed(1, brokers)
            .mapToObj(node -> new Replacement.Copy(new Broker("k" + node, node), 0))
            .toList();
    return new RescueStep.OfSalvage(
        RescueStep.SalvageAction.LEAVE_STOPPED,
        new Replacement(
            new TopicPartition("foo", 0),
            Path.of("salvaged"),
            1,
            DELETED,
            true,
            copies,
            Optional.empty(),
            List.of(),
            false,
            Optional.empty(),
            List.of(),
            ClusterIsrs.UNKNOWN),
        operations);
  }

  private static void check(RescueStep... steps) {
    RescueProofCheck.checked(List.of(steps));
  }

  private static void assertRefused(Runnable step) {
    assertThrows(IllegalStateException.class, step::run);
  }
}
