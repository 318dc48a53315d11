package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * What one partition makes of each answer that the operator can give. The answers are tried while
 * the partition's replicas are open, and {@link RunAnswers} combines the results of all partitions.
 *
 * @param provenAway the brokers that a true {@code --away} must name
 * @param brokers all that hold a replica, as {@code --away} takes them
 * @param results of the answers that the partition does not contradict; empty if none was tried
 * @param isPostponed whether no answer was tried because the screen does not ask the question
 */
public record TriedAnswers(
    List<String> provenAway,
    boolean showsUncleanElection,
    List<String> brokers,
    Map<Answer, Verdict> results,
    boolean isPostponed) {
  static final TriedAnswers NONE = new TriedAnswers(List.of(), false, List.of(), Map.of(), false);

  /** Every set of brokers is tried, so the work doubles with each. */
  private static final int MOST_BROKERS_IN_DOUBT = 4;

  /**
   * Each answer repeats the diagnosis. Above so many lost markers or transactions of unproven
   * outcome, the question is asked without its possible results, and the answer costs one more run.
   */
  private static final int MOST_TRANSACTIONS = 500;

  /**
   * @param away empty if the answer says nothing about outages
   */
  record Answer(Optional<Set<String>> away, boolean hadNoUncleanElection) {}

  /**
   * @param wrong the names of the replicas that are rebuilt under the answer
   */
  record Verdict(boolean isDecided, List<String> wrong) {}

  /** Judges the partition under a statement. */
  public interface Judge {
    /** Empty if the partition contradicts the statement. */
    Optional<PartitionDraft> under(OperatorStatement statement) throws IOException;
  }

  /**
   * @param transactions how many the diagnosis has judged one by one
   * @param earlier the statement on which the draft rests already
   */
  public static TriedAnswers of(
      int transactions,
      PartitionDraft draft,
      StatementCheck check,
      OperatorStatement earlier,
      Judge judge)
      throws IOException {
    List<String> brokers = draft.replicas().stream().map(TriedAnswers::idOrName).toList();
    Map<Answer, Verdict> results = new LinkedHashMap<>();
    Premises.Question question = draft.premises().question();

    if (question != null && question.awaitsAnswer() && transactions <= MOST_TRANSACTIONS) {
      for (Answer answer : answers(brokers, check, earlier, question)) {
        Optional<List<OperatorStatement.Outage>> outages =
            answer
                .away()
                .map(away -> away.stream().map(OperatorStatement.Outage::new).toList())
                .or(earlier::outages);
        judge
            .under(new OperatorStatement(answer.hadNoUncleanElection(), outages))
            .ifPresent(judged ->
                results.put(
                    answer,
                    new Verdict(
                        !OpenQuestion.isOpen(judged), judged.replicasThatAre(ReplicaState.WRONG))));
      }
    }
    return new TriedAnswers(
        check.brokersAway(), check.showsUncleanElection(), brokers, results, false);
  }

  /** Only what the partition proves, which holds for the answers of the other partitions too. */
  public static TriedAnswers postponed(StatementCheck check) {
    return new TriedAnswers(
        check.brokersAway(), check.showsUncleanElection(), List.of(), Map.of(), true);
  }

  /** With the shorter lists of brokers first. */
  private static List<Answer> answers(
      List<String> brokers,
      StatementCheck check,
      OperatorStatement earlier,
      Premises.Question question) {
    List<String> inDoubt =
        brokers.stream().filter(broker -> !check.brokersAway().contains(broker)).toList();
    List<Set<String>> lists = new ArrayList<>();
    if (earlier.outages().isEmpty() && inDoubt.size() <= MOST_BROKERS_IN_DOUBT) {
      lists.add(Set.copyOf(check.brokersAway()));
      for (String broker : inDoubt) {
        List.copyOf(lists)
            .forEach(some ->
                lists.add(
                    Stream.concat(some.stream(), Stream.of(broker)).collect(Collectors.toSet())));
      }
      lists.sort(Comparator.comparingInt(Set::size));
    }
    List<Answer> answers = new ArrayList<>();
    // If any partition asks about elections, the run shows only answers that rule them out.
    if (!earlier.hadNoUncleanElection()
        && !question.options().contains(RunAnswers.NO_UNCLEAN_ELECTION)) {
      lists.forEach(away -> answers.add(new Answer(Optional.of(away), false)));
    }
    if (!check.showsUncleanElection()) {
      answers.add(new Answer(Optional.empty(), true));
      lists.forEach(away -> answers.add(new Answer(Optional.of(away), true)));
    }
    return answers;
  }

  static String idOrName(ReplicaSummary replica) {
    return replica.nodeId() == null ? replica.name() : replica.nodeId().toString();
  }

  /** Empty if the partition contradicts the answer, which may name other brokers too. */
  Optional<Verdict> under(Answer answer) {
    Optional<Set<String>> own =
        answer
            .away()
            .map(away -> brokers.stream().filter(away::contains).collect(Collectors.toSet()));
    return Optional.ofNullable(results.get(new Answer(own, answer.hadNoUncleanElection())));
  }

  /** The brokers of the shortest list that the partition accepts and that has the given brokers. */
  Optional<Set<String>> shortestListWith(Set<String> away, boolean hadNoUncleanElection) {
    List<String> own = brokers.stream().filter(away::contains).toList();
    return results.keySet().stream()
        .filter(answer -> answer.hadNoUncleanElection() == hadNoUncleanElection)
        .flatMap(answer -> answer.away().stream())
        .filter(list -> list.containsAll(own))
        .findFirst();
  }
}
