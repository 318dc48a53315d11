package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.words.Words;

/** What the operator checks before an action, as a sentence. */
final class PreconditionWords {
  private PreconditionWords() {}

  static String of(Precondition precondition, Subject subject) {
    Predicate<Target> hasIt = target -> target.preconditions().contains(precondition);
    String clause = clause(precondition, subject);
    return subject.targets().stream().allMatch(hasIt)
        ? "Check that " + clause + "."
        : "For " + subject.partitions(hasIt) + ", check that " + clause + ".";
  }

  /** Three checks are one sentence, unless a comma or a semicolon would blur their boundaries. */
  static List<String> sentences(List<Precondition> preconditions, Subject subject) {
    List<String> clauses =
        preconditions.stream()
            .filter(each ->
                subject.targets().stream()
                    .allMatch(target -> target.preconditions().contains(each)))
            .map(each -> clause(each, subject))
            .filter(clause -> !clause.contains(",") && !clause.contains(";"))
            .toList();
    return preconditions.size() == 3 && clauses.size() == 3
        ? List.of("Check that %s, %s, and %s.".formatted(clauses.toArray()))
        : preconditions.stream().map(each -> of(each, subject)).toList();
  }

  static String clause(Precondition precondition, Subject subject) {
    String broker = subject.broker();
    return switch (precondition) {
      case SAME_TOPIC_ID ->
          subject.topicNames().size() == 1
                  && subject.targets().get(0).assessment().topicId() != null
              ? "the TopicId is " + subject.targets().get(0).assessment().topicId()
              : "this is the cluster of the evidence, and that no topic was created again since";
      case REPLICAS_AS_LISTED ->
          "the replicas, in any order, are "
              + (subject.targets().stream().anyMatch(PreconditionWords::isPartlyKnown)
                  ? "at least "
                  : "just ")
              + subject.ofEach(PreconditionWords::ids);
      case NEW_LEADER_IN_ISR ->
          "the ISR has " + subject.ofEach(target -> any(target.leaders().candidates()));
      case ALL_REPLICAS_IN_ISR -> "all replicas are in the ISR";
      case COPIES_SAVED -> "the copies are saved";
      case FAULT_CONFIRMED -> "the fault is on the broker, and not only in the copy";
      case SOURCE_COMPARED -> "the comparison has found nothing against the leader's replica";
      case SOURCE_LEADS ->
          "the leader is "
              + subject.ofEach(
                  target -> target.sources().isEmpty() ? "another broker" : any(target.sources()));
      case MIN_ISR_HOLDS ->
          "the ISR has at least min.insync.replicas"
              + minIsr(subject)
              + " members without "
              + broker;
      case BROKER_RUNS ->
          broker
              + " is running"
              + (subject.has(Provision.BROKER_MAY_BE_STOPPED)
                  ? " (if it is stopped, check it with logdiff start before you start it; the answer NOT SAFE is expected for "
                      + subject.partitions()
                      + ", so only another fault forbids the start)"
                  : "");
      case DIRECTORY_DROPPED ->
          broker + " no longer has " + subject.one("the directory", "any of the directories");
      case BROKER_STOPPED -> broker + " is stopped";
      case START_SIMULATED ->
          (subject.action().isForUnplannedStart()
                  ? "a broker runs, or that logdiff start, on all log dirs of all brokers"
                  : "logdiff start, on all log dirs of " + broker)
              + ", reports nothing that this plan does not deal with";
      case NOT_IN_ISR_OR_ELR -> broker + " has left both the ISR and the ELR";
      case WRITERS_STOPPED -> "the applications that write these keys are stopped";
      case KEYS_NOT_WRITTEN_SINCE -> "none of the keys was written since the evidence was taken";
      case OPEN_ON_ALL_REPLICAS -> "the transaction is open on all replicas";
      case LISTED_AS_HANGING -> "the running cluster still shows the transaction as hanging";
      case QUORUM_RUNS_WITHOUT_NODE ->
          broker + " is an observer, or that a majority of the voters runs without it";
      case RECORDS_NOT_NEEDED ->
          "the teams that use "
              + subject.topics()
              + " no longer need the records that go, and that all consumers have read them";
      case DISPUTED_VALUES_SAVED -> "the file of the saved keys is complete";
      case ASKED_KEYS_DELETED -> "none of the named groups and transactional ids is in use";
      case KEYS_DECIDED -> "every saved key is decided";
      case SOURCE_HAS_DECIDED_KEYS -> "the leader has every saved key as it was decided";
      case NO_DAMAGED_BATCH -> "logdiff check finds no damaged batch";
      case COMPARISON_CLEAN ->
          subject.action().assessments().stream().allMatch(Assessment::hasOneReplica)
              ? "logdiff check finds no damage"
              : "a new comparison finds nothing";
      case OUTCOME_CONFIRMED ->
          "the application's team confirms that consumers get the right records";
    };
  }

  private static boolean isPartlyKnown(Target target) {
    return !target.leaders().knownReplicas().equals(target.leaders().assigned());
  }

  private static String ids(Target target) {
    List<Integer> assigned = target.leaders().knownReplicas();
    return assigned.isEmpty()
        ? "those that you write into the file"
        : assigned.stream().sorted().map(Object::toString).collect(Collectors.joining(","));
  }

  private static String any(List<AssessedReplica> replicas) {
    return Words.or(replicas.stream().map(replica -> Subject.withId(replica.broker())).toList());
  }

  private static String minIsr(Subject subject) {
    List<Integer> counts =
        subject.targets().stream()
            .map(target -> target.assessment().minInSyncReplicas().orElse(0))
            .distinct()
            .toList();
    return counts.size() == 1 && counts.get(0) > 0 ? " (" + counts.get(0) + ")" : "";
  }
}
