package org.logdiff.cli.txns;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.transaction.survey.OtherBrokers;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyRequest;
import org.logdiff.analysis.diagnosis.transaction.survey.TransactionSurvey;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;
import org.logdiff.live.ClusterFetch;
import org.logdiff.live.ClusterStream;
import org.logdiff.live.ClusterTransactions;
import org.logdiff.live.FetchPlan;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.FollowerTransactions;
import picocli.CommandLine;

/** Fetches from a running cluster what {@code txns} needs. */
public final class TransactionFetch implements AutoCloseable {
  private final EvidenceView view;
  private final ClusterTransactions.Answer answer;
  private final FollowerTransactions followers;
  private final OptionalInt broker;
  private final Optional<FetchedEvidence> evidence;

  private TransactionFetch(
      EvidenceView view,
      ClusterTransactions.Answer answer,
      FollowerTransactions followers,
      OptionalInt broker,
      Optional<FetchedEvidence> evidence) {
    this.followers = followers;
    this.broker = broker;
    this.view = view;
    this.answer = answer;
    this.evidence = evidence;
  }

  /**
   * @param broker empty for the leaders, and for all replicas of a partition in which a transaction
   *     is stuck on only some of them
   * @param isOfOne whether one replica is listed, which is then one with the stuck transaction
   * @param isOnlyOpen whether only the partitions are fetched that have an open transaction
   */
  public static TransactionFetch of(
      Console console,
      CommandLine command,
      ClusterOptions cluster,
      PartitionSelection selection,
      OptionalInt broker,
      boolean isOnlyOpen,
      boolean isOfOne)
      throws IOException {
    ClusterTransactions.Answer answer =
        ClusterTransactions.ask(
            cluster.brokers(command), Optional.of(selection).filter(each -> isOnlyOpen), broker);
    FollowerTransactions followers =
        broker.isEmpty()
            ? FollowerTransactions.ask(cluster.brokers(command), selection)
            : FollowerTransactions.NOT_ASKED;
    if (isOnlyOpen && answer.held().isEmpty() && followers.stuckOn().isEmpty()) {
      return new TransactionFetch(console.view(), answer, followers, broker, Optional.empty());
    }
    // Without a selection only compacted topics would be fetched.
    FetchPlan all =
        FetchedEvidence.planOne(
            console.view(),
            selection.takesAll() ? new PartitionSelection(List.of(), List.of("*")) : selection,
            broker,
            cluster.wantsCoordinators());
    // As a coordinator's log, __transaction_state is fetched from all its replicas.
    Predicate<TopicPartition> isWanted =
        isOnlyOpen
            ? partition ->
                answer.held().contains(partition) || followers.stuckOn().containsKey(partition)
            : partition ->
                !partition.topic().equals("__transaction_state")
                    || selection.partitions().contains(partition.toString());
    FetchPlan.Replicas replicas =
        (partition, node, leader) -> {
          Set<Integer> stuckOn = followers.stuckOn().get(partition);
          if (stuckOn == null || (isOfOne && followers.isOnLeader().contains(partition))) {
            return all.replicas().takes(partition, node, leader);
          }
          return !isOfOne || node == stuckOn.iterator().next();
        };
    FetchPlan plan =
        new FetchPlan(all.selection(), isWanted, replicas, all.withCoordinators(), all.pace());
    FetchedEvidence evidence = FetchedEvidence.of(console, command, cluster, plan);
    evidence.fetch().postponeTransactionState();
    return new TransactionFetch(console.view(), answer, followers, broker, Optional.of(evidence));
  }

  /**
   * Prints the answer of {@code --estimate}, and gives the exit status.
   *
   * @param isWhole whether all replicas would be on the disk at once
   */
  public int printEstimate(Console console, boolean isWhole) throws IOException {
    if (evidence.isEmpty()) {
      console
          .out()
          .println("Nothing would be fetched: no broker has reported an open transaction.");
      return (answer.unanswered().isEmpty() && answer.unmatched().isEmpty()
              ? ExitStatus.CLEAN
              : ExitStatus.UNDETERMINED)
          .code();
    }
    FetchedEvidence fetched = evidence.get();
    return fetched.print(
        isWhole ? fetched.fetch().estimate() : fetched.stream(FetchSchedule.ALL).estimate());
  }

  /**
   * Surveys the cluster part by part.
   *
   * @param request without directories
   */
  public SurveyReport survey(SurveyRequest request) throws IOException {
    if (evidence.isEmpty()) {
      return completed(SurveyReport.EMPTY);
    }
    ClusterStream stream = evidence.get().stream(FetchSchedule.ALL);
    TransactionSurvey survey = new TransactionSurvey(view, request);
    return evidence
        .get()
        .showing(() -> {
          while (!stream.next().isEmpty()) {
            survey.read(
                directories().stream().map(List::of).toList(), stream.fetch().progress()::advanced);
            if (survey.hasOpenTransactions()) {
              stream.fetchSiblings();
            }
          }
          if (survey.needsCoordinators()) {
            stream.fetch().fetchTransactionState();
          }
          return completed(survey.report(otherBrokers()));
        });
  }

  /** Fetches the selected partitions and then the coordinators' logs, and keeps them. */
  public OtherBrokers fetchAll() throws IOException {
    FetchedEvidence fetched = evidence.orElseThrow();
    return fetched.showing(() -> {
      fetched.fetch().run();
      fetched.fetch().fetchTransactionState();
      return otherBrokers();
    });
  }

  private OtherBrokers otherBrokers() throws IOException {
    ClusterFetch fetch = evidence.orElseThrow().fetch();
    Map<String, Optional<List<FetchedReplica.Producer>>> answers = new HashMap<>();
    return new OtherBrokers(
        directories(),
        statePartitions(),
        (partition, node) ->
            answers.computeIfAbsent(
                partition + " " + node, key -> fetch.producersNow(partition, node)));
  }

  /** Null if the brokers report none. */
  public String clusterId() {
    return answer.clusterId();
  }

  /** Empty if nothing has to be fetched. */
  public Optional<FetchedEvidence> evidence() {
    return evidence;
  }

  /** One directory for each broker. */
  public List<Path> directories() throws IOException {
    return evidence.isEmpty() ? List.of() : evidence.get().fetch().directories();
  }

  /** How many partitions {@code __transaction_state} has; empty if the cluster did not say. */
  public OptionalInt statePartitions() {
    return answer.statePartitions() == 0
        ? OptionalInt.empty()
        : OptionalInt.of(answer.statePartitions());
  }

  FollowerTransactions followers() {
    return followers;
  }

  /** A follower can have a transaction stuck that the leader has ended. */
  private List<NotExamined> replicasNotAsked() {
    List<NotExamined> notes = new ArrayList<>();
    broker.ifPresent(node ->
        notes.add(
            new NotExamined(
                null,
                "the replicas on other brokers",
                "--broker asks only broker " + node,
                false)));
    followers
        .unanswered()
        .forEach((reason, partitions) -> {
          List<TopicPartition> own =
              partitions.stream().filter(each -> !answer.unanswered().containsKey(each)).toList();
          if (!own.isEmpty()) {
            notes.add(
                new NotExamined(
                    null,
                    "the followers' open transactions in " + names(own),
                    reason.why(),
                    !reason.isUnsupported()));
          }
        });
    if (!followers.outOfSync().isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "some replicas of " + names(followers.outOfSync()),
              "they are out of the ISR, and were not asked",
              false));
    }
    return notes;
  }

  private static String names(List<TopicPartition> partitions) {
    return Words.some(partitions.stream().map(Shown::partition).toList(), 3);
  }

  /** A report with the partitions that were only asked, and with those that did not answer. */
  private SurveyReport completed(SurveyReport report) {
    List<NotExamined> notes = replicasNotAsked();
    answer
        .unanswered()
        .forEach((partition, why) ->
            notes.add(
                new NotExamined(
                    null,
                    Shown.partition(partition),
                    Shown.foreign(
                        why,
                        "its leader did not answer; run logdiff without --redact for the reason"),
                    true)));
    if (evidence.isEmpty()) {
      answer
          .unmatched()
          .forEach(name ->
              notes.add(
                  new NotExamined(
                      null,
                      Shown.topic(name),
                      "it does not exist, or this client may not describe it",
                      true)));
      if (answer.asked() == 0 && notes.isEmpty()) {
        notes.add(
            new NotExamined(
                null, "the cluster", "no partition was found that this client may describe", true));
      }
    }
    evidence.stream()
        .flatMap(each -> each.fetch().shownNotes().stream())
        .forEach(note ->
            notes.add(new NotExamined(null, note.what(), note.why(), note.leavesVerdictOpen())));
    return report.ofCluster(answer.asked(), notes);
  }

  @Override
  public void close() {
    evidence.ifPresent(FetchedEvidence::close);
  }
}
