package org.logdiff.analysis.diagnosis.compare.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.diagnosis.compare.coverage.PartitionCoverage;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.TransactionUse;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.invariant.LogWitnesses;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.health.LostOnAllFindings;
import org.logdiff.analysis.diagnosis.transaction.health.OpenDataNotes;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPass;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPassResult;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.ReplicaSummaries;
import org.logdiff.analysis.evidence.replica.request.GivenBrokers;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/**
 * Examines a partition of which only one replica was given. That replica is enough to show a marker
 * that all replicas lack. Its log is read only if it has had transactions and a time without a
 * leader, or if a transaction is open below its log start.
 */
public record SingleReplica(ReplicaSource source, Witnesses witnesses) {

  /**
   * Empty unless the replica shows or suggests such an error. Other faults are left to {@code
   * check}.
   */
  public Optional<PartitionDraft> examine(GivenBrokers given) {
    return examine(given, (draft, replica) -> {});
  }

  /**
   * For a fetched replica in which {@link #examine} has found nothing. Once the cleaner has removed
   * the records, only the metadata log shows that their marker was skipped.
   */
  public Optional<NotExamined> doubtWithoutMetadata() {
    TopicPartition partition = source.partition();
    if (source.logDir().fetched().isEmpty()
        || witnesses.latestTopic(partition).isPresent()
        || witnesses.transactionUseIn(partition) != TransactionUse.IN_PARTITION) {
      return Optional.empty();
    }
    return Optional.of(
        new NotExamined(
            null,
            Shown.partition(partition),
            "transactions write to its only replica, which can lose a marker while its broker is down. Only the metadata log shows such a time: add --bootstrap-controller",
            true));
  }

  /** Adds to the draft what needs the opened replica. */
  interface Completion {
    void addTo(PartitionDraft draft, Replica replica) throws IOException;
  }

  Optional<PartitionDraft> examine(GivenBrokers given, Completion completion) {
    List<NotExamined> notes = new ArrayList<>();
    try {
      Optional<Replica> opened = ReplicaOpener.open(source, notes, new ArrayList<>());
      if (opened.isEmpty()) {
        return Optional.empty();
      }
      try (Replica replica = opened.get().untilNextStart()) {
        LeaderHistory history = witnesses.leaderHistoryOf(source.partition(), List.of(source));
        Optional<PartitionDraft> draft =
            mayLackMarker(replica, history) || isOpenBelowLogStart(replica)
                ? examine(replica, history, given, notes)
                : Optional.empty();
        if (draft.isPresent()) {
          completion.addTo(draft.get(), replica);
        }
        return draft;
      }
    } catch (IOException e) {
      return Optional.empty(); // the report already says that the partition was not compared
    }
  }

  /** The leader epochs of deleted records are gone too, so no outage can be ruled out. */
  private static boolean isOpenBelowLogStart(Replica replica) {
    return InheritedTransactions.of(replica).oldest().orElse(Long.MAX_VALUE)
        < replica.logStartOffset();
  }

  private static Stream<NotExamined> doubtsAbout(
      Outlook outlook, String partition, Replica replica) {
    boolean isUnexplained =
        outlook.lostOnAll().isEmpty() && outlook.data().firstOffset() < replica.logStartOffset();
    return Stream.concat(
        Stream.of(outlook)
            .filter(any -> isUnexplained)
            .map(OpenDataNotes::belowLogStart)
            .filter(NotExamined::leavesVerdictOpen),
        OpenDataNotes.mayHaveLostMarker(partition, outlook).stream());
  }

  private boolean mayLackMarker(Replica replica, LeaderHistory history) {
    return InternalTopic.of(source.partition().topic()).stream()
            .allMatch(InternalTopic.CONSUMER_OFFSETS::equals)
        && history.mayHaveLostMarker(replica)
        && (replica.snapshots().isEmpty()
            || !history.skips().isEmpty()
            || replica.snapshots().stream()
                .flatMap(snapshot -> snapshot.state().producerEntries().stream())
                .anyMatch(entry -> entry.hasOpenTransaction() || entry.coordinatorEpoch() >= 0)
            || witnesses.transactionUseIn(source.partition()) == TransactionUse.IN_PARTITION);
  }

  private Optional<PartitionDraft> examine(
      Replica replica, LeaderHistory history, GivenBrokers given, List<NotExamined> notes)
      throws IOException {
    TopicPartition partition = source.partition();
    List<Replica> one = List.of(replica);
    TransactionPassResult facts =
        TransactionPass.over(replica, history.showsSkips(), bytes -> {}).finish(-1, partition);
    List<NotExamined> questions = new ArrayList<>();
    List<LostOnAll> losses =
        witnesses.lostOnAll(
            partition, List.of(source), one, any -> facts.interrupted(), questions::add);
    if (losses.isEmpty() && questions.isEmpty() && facts.open().isEmpty()) {
      return Optional.empty();
    }
    List<Outlook> open =
        facts.open().stream()
            .map(data ->
                witnesses
                    .outlooksOf(partition, List.of(source))
                    .of(one, facts.age().lastWriteMs(), data, losses)
                    .outlook())
            .toList();
    String topicId =
        LogWitnesses.topicIdOf(PartitionDirectory.list(source.view(), source.directory()))
            .map(Object::toString)
            .orElse(null);
    List<Finding> findings =
        new LostOnAllFindings(partition.toString(), topicId, one).of(losses, open);
    losses.forEach(each -> each.question(partition.toString()).ifPresent(questions::add));
    questions.addAll(LostOnAllFindings.unconfirmed(partition.toString(), losses, open));
    open.stream()
        .flatMap(each -> doubtsAbout(each, partition.toString(), replica))
        .forEach(questions::add);
    open.forEach(
        each -> OpenDataNotes.joined(partition.toString(), each, losses).ifPresent(questions::add));
    if (questions.isEmpty()
        && findings.stream().noneMatch(each -> each.kind().severity() == Severity.ERROR)) {
      return Optional.empty();
    }
    notes.addAll(questions);
    long stableOffset = open.isEmpty() ? replica.logEndOffset() : open.get(0).data().stableOffset();
    PartitionDraft draft =
        new PartitionDraft(
            partition.toString(),
            topicId,
            List.of(ReplicaSummaries.of(replica, stableOffset, 0, null)),
            null,
            TouchedTransactions.NONE);
    ClusterWord cluster = witnesses.clusterOf(partition, topicId, List.of(source));
    draft.setFindings(findings);
    draft.setCoverage(
        PartitionCoverage.of(
            partition, cluster, one, given, witnesses.copies(), OperatorStatement.NONE, notes));
    draft.setCluster(
        source.logDir().meta().flatMap(MetaProperties::clusterId).orElse(null),
        cluster.placement(partition),
        List.of());
    notes.add(
        new NotExamined(
            null,
            "other faults",
            "one replica cannot be compared; logdiff check verifies its files",
            true));
    draft.addNotes(notes);
    return Optional.of(draft);
  }
}
