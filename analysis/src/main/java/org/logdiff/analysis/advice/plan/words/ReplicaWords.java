package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.words.Words;

/** Says which replicas of a partition are wrong and which are correct. */
public record ReplicaWords(Assessment assessment) {
  /** Which replicas are correct, and why. */
  public String inWords() {
    if (!assessment.names(ReplicaState.ONLY_COPY).isEmpty()) {
      return "Some records are only on "
          + Words.and(assessment.names(ReplicaState.ONLY_COPY))
          + ". No replica has everything, so none is called correct.";
    }
    if (assessment.isContradictory()) {
      return "These files do not show which replica is correct: they contradict each other, or either side may be at fault.";
    }
    if (!assessment.names(ReplicaState.NOT_RULED_OUT).isEmpty()) {
      return "No replica is called correct: a fault of "
          + Words.and(assessment.names(ReplicaState.NOT_RULED_OUT))
          + " is not ruled out.";
    }
    if (assessment.correctNames().isEmpty()) {
      return "No replica is known to be correct: each lacks something, is about to, ends too early, or could not be examined whole.";
    }
    boolean isOne = assessment.correctNames().size() == 1;
    long end = farthest(assessment.correct());
    long logEndOffset =
        farthest(
            assessment.replicas().stream()
                .filter(replica -> !replica.is(ReplicaState.DIVERGED_TAIL))
                .toList());
    return (assessment.isCorrectOnlyMostLikely() ? "Most likely, " : "")
        + Words.and(assessment.correctNames())
        + (isOne ? " is" : " are")
        + " correct"
        + (end >= 0 && end < logEndOffset
            ? " up to " + end + ", where " + (isOne ? "its log ends" : "their logs end")
            : "")
        + "; compaction explains everything "
        + (isOne ? "it lacks." : "they lack.")
        + sentence(
            lacking(),
            lacking().size() == 1 ? " is not: see the findings." : " are not: see the findings.")
        + sentence(
            assessment.names(ReplicaState.COPY_INCOMPLETE), " may not have been copied whole.")
        + sentence(assessment.names(ReplicaState.AT_RISK), " may not get all that it has missed.")
        + assessment.replicas(ReplicaState.BEHIND).stream()
            .map(replica ->
                " " + replica.name() + " ends earlier, at " + replica.logEndOffset() + ".")
            .collect(Collectors.joining());
  }

  private static String sentence(List<String> replicas, String rest) {
    return replicas.isEmpty() ? "" : " " + Words.and(replicas) + rest;
  }

  private static long farthest(List<AssessedReplica> replicas) {
    return replicas.stream()
        .map(AssessedReplica::logEndOffset)
        .filter(Objects::nonNull)
        .reduce(-1L, Math::max);
  }

  private List<String> lacking() {
    return assessment.lacking().stream().map(AssessedReplica::name).sorted().toList();
  }
}
