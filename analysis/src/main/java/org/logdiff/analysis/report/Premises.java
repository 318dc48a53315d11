package org.logdiff.analysis.report;

import java.util.List;

/**
 * What the answer for a partition takes from the operator, and what it would still need.
 *
 * @param stated what the operator has stated and the answer rests on, as clauses; empty if the
 *     files decide by themselves
 * @param contradictions how the files contradict the statement, as clauses. It is not used then
 * @param question the one that would decide who is right; null if nothing is open
 */
public record Premises(List<String> stated, List<String> contradictions, Question question) {
  public static final Premises NONE = new Premises(List.of(), List.of(), null);

  public Premises {
    stated = List.copyOf(stated);
    contradictions = List.copyOf(contradictions);
  }

  /**
   * A question for the operator.
   *
   * @param howToFindOut where to look, in sentences
   * @param options of logdiff that take the answer; empty if there is none
   */
  public record Question(String text, List<String> howToFindOut, List<String> options) {
    public Question {
      howToFindOut = List.copyOf(howToFindOut);
      options = List.copyOf(options);
    }
  }

  /** As sentences; empty if nothing was stated, or it made no difference. */
  public String inWords() {
    if (!contradictions.isEmpty()) {
      return "Your statement was not used, since the files contradict it: "
          + String.join("; ", contradictions)
          + ".";
    }
    return stated.isEmpty()
        ? ""
        : "This rests on your statement that " + String.join(", and that ", stated) + ".";
  }
}
