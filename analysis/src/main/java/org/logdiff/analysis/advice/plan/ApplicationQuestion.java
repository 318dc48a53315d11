package org.logdiff.analysis.advice.plan;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;

/**
 * The one question to an application's team: may its framework's topics keep what the sources have?
 * Nobody can look up their keys, so the reasons come from the rest of the cluster.
 *
 * @param provenIn the partitions in which the brokers to be rebuilt are proven wrong
 * @param inputTopics those inputs of the application whose keys are decided one by one
 * @param doubts each with the partitions that show it
 */
public record ApplicationQuestion(
    Application application,
    List<String> provenIn,
    List<String> inputTopics,
    Map<Doubt, List<String>> doubts) {
  /** A sign that the rebuilt brokers' missed records do not explain everything. */
  public enum Doubt {
    UNCLEAN_ELECTION,
    NO_REPLICA_IS_LIKELY_RIGHT,
    SOURCE_IS_WRONG_ELSEWHERE,
    /** One witness stands against the others, and no finding favours it. */
    NO_MAJORITY
  }

  /** Whether the plan proposes the answer yes. */
  public boolean isProposed() {
    return doubts.isEmpty();
  }

  /**
   * @param actions each for one partition
   * @param all every partition of the run
   */
  static Map<Application, ApplicationQuestion> in(List<Action> actions, List<Assessment> all) {
    List<Assessment> withFindings =
        all.stream().filter(each -> !each.allFindings().isEmpty()).toList();
    Map<Application, ApplicationQuestion> questions = new HashMap<>();
    actions.stream()
        .filter(action -> action.type() == ClusterAction.ASK_ABOUT_APPLICATIONS)
        .flatMap(action -> action.assessments().stream())
        .collect(Collectors.groupingBy(each -> each.application().orElseThrow()))
        .forEach(
            (application, own) -> questions.put(application, of(application, own, withFindings)));
    return questions;
  }

  private static ApplicationQuestion of(
      Application application, List<Assessment> own, List<Assessment> all) {
    Set<String> sources = brokers(own, Assessment::sources);
    Set<String> rebuilt = brokers(own, Assessment::wrong);
    List<String> provenIn =
        names(
            all,
            each ->
                !each.provenSources().isEmpty()
                    && !each.restsOnStatement()
                    && !each.disputes().keys().isEmpty()
                    && each.names(ReplicaState.WRONG).containsAll(rebuilt));
    Map<Doubt, List<String>> doubts = new EnumMap<>(Doubt.class);
    doubts.put(Doubt.UNCLEAN_ELECTION, names(all, Assessment::wasTruncatedByElection));
    doubts.put(
        Doubt.NO_REPLICA_IS_LIKELY_RIGHT,
        names(
            all,
            each ->
                KeyRepair.showsLostValues(each)
                    || each.keyRepair()
                        .filter(repair -> !repair.areSourcesLikelyRight())
                        .isPresent()));
    doubts.put(
        Doubt.SOURCE_IS_WRONG_ELSEWHERE,
        names(
            all,
            each -> each.wrong().stream().map(AssessedReplica::name).anyMatch(sources::contains)));
    doubts.put(
        Doubt.NO_MAJORITY,
        names(
            own,
            each ->
                provenIn.isEmpty()
                    && (each.sources().size() == 1 || each.silence().isDueToCopy())
                    && each.lacking().isEmpty()));
    doubts.values().removeIf(List::isEmpty);
    List<String> inputs =
        all.stream()
            .filter(each ->
                each.mayBeWritten()
                    && each.keyRepair().isPresent()
                    && !each.disputes().keys().isEmpty())
            .filter(
                each -> each.disputes().downstream().streamsReaders().contains(application.name()))
            .map(Assessment::topic)
            .distinct()
            .toList();
    return new ApplicationQuestion(application, provenIn, inputs, doubts);
  }

  private static Set<String> brokers(
      List<Assessment> partitions, Function<Assessment, List<AssessedReplica>> role) {
    return partitions.stream()
        .flatMap(each -> role.apply(each).stream())
        .map(AssessedReplica::name)
        .collect(Collectors.toSet());
  }

  private static List<String> names(List<Assessment> partitions, Predicate<Assessment> which) {
    return partitions.stream().filter(which).map(Assessment::partition).toList();
  }
}
