package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.compare.summary.PartitionSummary.Fact;

/** Puts the assessed states of a partition's replicas into words, the gravest state first. */
final class ReplicaFacts {
  private ReplicaFacts() {}

  static List<Fact> of(Assessment assessment) {
    List<Fact> facts = new ArrayList<>();
    Set<String> named = new HashSet<>();
    for (ReplicaState state : ReplicaState.values()) {
      // A replica can be in several states. A minor state is left out if a graver one is named.
      boolean isMinor =
          state.compareTo(ReplicaState.PROBABLY_WRONG) >= 0 && state != ReplicaState.CORRECT;
      List<String> names =
          assessment.names(state).stream()
              .filter(name -> !isMinor || !named.contains(name))
              .toList();
      named.addAll(names);
      if (!names.isEmpty()) {
        boolean isInDoubt = assessment.onlyMostLikely().containsAll(names);
        facts.add(new Fact(label(state), (isInDoubt ? "most likely " : "") + Words.and(names)));
      }
    }
    if (assessment.correct().isEmpty()) {
      facts.add(
          new Fact(
              label(ReplicaState.CORRECT),
              assessment.isContradictory()
                  ? "not known; the replicas contradict each other, or either side may be at fault"
                  : "no replica is known to be correct"));
    }
    return facts;
  }

  private static String label(ReplicaState state) {
    return switch (state) {
      case ONLY_COPY -> "Has the only copy of some records";
      case UNSAFE_TO_START -> "Not safe to start";
      case WRONG -> "Wrong";
      case PROBABLY_WRONG -> "Probably wrong";
      case COPY_INCOMPLETE -> "Perhaps not copied completely";
      case AT_RISK -> "May diverge when it catches up";
      case NOT_RULED_OUT -> "A fault is not ruled out";
      case DIVERGED_TAIL -> "Ends in uncommitted records";
      case IN_DOUBT -> "In doubt";
      case NOT_COMPARED -> "Not compared";
      case BEHIND -> "Too far behind to judge";
      case CORRECT -> "Correct";
    };
  }
}
