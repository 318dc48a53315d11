package org.logdiff.analysis.report;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.ReplicaState;

/**
 * Which replicas of a partition are wrong and which are right. One is right only if no finding,
 * known ones included, no possible cause of one and no open question speaks against it, and its log
 * goes far enough to tell.
 */
public final class Trust {
  private final Assessment assessment;

  private Trust(Assessment assessment) {
    this.assessment = assessment;
  }

  public static Trust of(PartitionReport partition) {
    return new Trust(Assessment.of(partition));
  }

  /** Whether a finding says that its replica lacks something, which another could give it. */
  public static boolean needsHealing(Finding finding) {
    return KindMeaning.of(finding).isLack();
  }

  /** Whether a finding raises the question who is right. */
  public static boolean isShakenBy(Finding finding) {
    return KindMeaning.asksWhoIsCorrect(finding);
  }

  /** Those that others may be rebuilt from. */
  public List<String> right() {
    return assessment.correct().stream().map(AssessedReplica::name).toList();
  }

  /** Those that lack something, whichever of the possible causes is true. */
  public List<String> wrong() {
    return names(ReplicaState.WRONG);
  }

  /** Those that lack something by the most likely cause. */
  List<String> lacking() {
    return assessment.lacking().stream().map(AssessedReplica::name).sorted().toList();
  }

  List<String> names(ReplicaState state) {
    return assessment.replicas(state).stream().map(AssessedReplica::name).sorted().toList();
  }

  /** Who is right and why, in words. */
  String inWords() {
    if (!names(ReplicaState.ONLY_COPY).isEmpty()) {
      return "Some records are only on "
          + Words.and(names(ReplicaState.ONLY_COPY))
          + ". No replica has everything, so none is called correct.";
    }
    if (assessment.isContradictory()) {
      return "These files do not show which replica is correct: they contradict each other, or either side may be at fault.";
    }
    if (!names(ReplicaState.NOT_RULED_OUT).isEmpty()) {
      return "No replica is called correct: a fault of "
          + Words.and(names(ReplicaState.NOT_RULED_OUT))
          + " is not ruled out.";
    }
    if (right().isEmpty()) {
      return "No replica is known to be correct: each lacks something, is about to, ends too early, or could not be examined whole.";
    }
    boolean isOne = right().size() == 1;
    long end = farthest(assessment.correct());
    long logEndOffset =
        farthest(
            assessment.replicas().stream()
                .filter(replica -> !replica.is(ReplicaState.DIVERGED_TAIL))
                .toList());
    return Words.and(right())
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
        + sentence(names(ReplicaState.COPY_INCOMPLETE), " may not have been copied whole.")
        + sentence(names(ReplicaState.AT_RISK), " may not get all that it has missed.")
        + assessment.replicas(ReplicaState.BEHIND).stream()
            .map(
                replica ->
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
}
