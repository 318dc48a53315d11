package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.words.Words;

/**
 * Which replicas are correct in the partitions that have a loss.
 *
 * @param partitions how many there are
 * @param without the partitions in which no replica is known to be correct
 * @param everywhere the brokers that are correct in all other partitions
 * @param areOnlyOnes whether no other broker is correct in any partition
 * @param isAssumed whether "correct" is only the most likely answer
 * @param unproven the partitions whose correct replicas merely lack a record
 */
public record CorrectReplicas(
    int partitions,
    List<String> without,
    List<String> everywhere,
    boolean areOnlyOnes,
    boolean isAssumed,
    List<String> unproven) {
  private static final String MOST_LIKELY = "Most likely, ";

  public static CorrectReplicas in(List<Assessment> partitions) {
    List<String> correct = names(partitions, ReplicaState.CORRECT);
    List<String> everywhere =
        correct.stream()
            .filter(name ->
                partitions.stream()
                    .allMatch(
                        each -> each.correct().isEmpty() || each.correctNames().contains(name)))
            .toList();
    return new CorrectReplicas(
        partitions.size(),
        where(partitions, each -> each.correct().isEmpty()),
        everywhere,
        everywhere.equals(correct),
        partitions.stream().anyMatch(Assessment::isCorrectOnlyMostLikely),
        where(partitions, each -> each.restsOnSilence(each.correct())));
  }

  private static List<String> where(List<Assessment> partitions, Predicate<Assessment> which) {
    return partitions.stream().filter(which).map(Assessment::partition).toList();
  }

  /** The brokers that have a state in any of the partitions, in the order of their names. */
  static List<String> names(List<Assessment> partitions, ReplicaState state) {
    return partitions.stream()
        .flatMap(each -> each.replicas(state).stream())
        .map(AssessedReplica::name)
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether each partition has a correct replica. */
  public boolean exist() {
    return partitions > 0 && without.isEmpty();
  }

  /** A clause that goes on after a comma, if such replicas {@link #exist}. */
  public String clause() {
    return everywhere.isEmpty()
        ? "each partition has a correct replica"
        : "%s correct%s"
            .formatted(
                Phrases.are(everywhere),
                !areOnlyOnes ? " in all of them" : partitions > 1 ? " in these partitions" : "");
  }

  /** With a space before it; empty if the files prove the {@link #clause}. */
  public String lackOfProof() {
    return unproven.isEmpty()
        ? ""
        : unproven.size() == partitions
            ? " No file proves that."
            : " No file proves that in %s.".formatted(Phrases.partitions(unproven));
  }

  /**
   * Who is wrong and who is correct, with one "most likely" if both rest on an assumption.
   *
   * @param wrong a clause
   */
  String after(String wrong, boolean isWrongAssumed, Suspects suspects) {
    if (isWrongAssumed && isAssumed && exist()) {
      return MOST_LIKELY + wrong + ", and " + clause() + "." + lackOfProof();
    }
    return Phrases.joined((isWrongAssumed ? MOST_LIKELY : "") + wrong + ".", sentences(suspects));
  }

  /**
   * The brokers that may be wrong although no finding blames them.
   *
   * @param areInstead whether the blamed broker may be correct
   */
  record Suspects(List<String> names, boolean areInstead) {
    static Suspects beside(String blamed, boolean isOnlyProbable, List<Assessment> partitions) {
      List<String> names =
          new ArrayList<>(CorrectReplicas.names(partitions, ReplicaState.NOT_RULED_OUT));
      names.remove(blamed);
      names.removeAll(CorrectReplicas.names(partitions, ReplicaState.WRONG));
      names.removeAll(CorrectReplicas.names(partitions, ReplicaState.PROBABLY_WRONG));
      return new Suspects(names, isOnlyProbable);
    }

    private String sentence() {
      if (names.isEmpty()) {
        return "No replica is known to be correct.";
      }
      return areInstead
          ? "It is less likely, but possible, that %s wrong instead.".formatted(Phrases.are(names))
          : "No replica is known to be correct: %s may be wrong too.".formatted(Words.and(names));
    }
  }

  /** Empty if no partition was compared. */
  String sentences(Suspects suspects) {
    if (partitions == 0) {
      return "";
    } else if (without.size() == partitions) {
      return suspects.sentence() + lackOfProof();
    } else if (without.isEmpty()) {
      // The name of a directory keeps its case.
      return (isAssumed || everywhere.isEmpty() ? begun(clause()) : clause()) + "." + lackOfProof();
    }
    String others =
        partitions - without.size() == 1 ? "the other partition" : "the other partitions";
    return "No replica is known to be correct in %s. %s.%s"
        .formatted(
            Phrases.partitions(without),
            begun(
                everywhere.isEmpty()
                    ? "each of %s has a correct replica".formatted(others)
                    : "in %s, %s correct".formatted(others, Phrases.are(everywhere))),
            lackOfProof());
  }

  private String begun(String clause) {
    return isAssumed ? MOST_LIKELY + clause : Words.capital(clause);
  }
}
