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
   * @param isDeclined whether the operator has said that it cannot be answered
   */
  public record Question(
      String text,
      List<String> howToFindOut,
      List<String> options,
      boolean isDeclined,
      Answer likeliest) {
    public Question {
      howToFindOut = List.copyOf(howToFindOut);
      options = List.copyOf(options);
    }

    /** Without an answer to suggest. */
    public Question(String text, List<String> howToFindOut, List<String> options) {
      this(text, howToFindOut, options, false, Answer.NONE);
    }

    /** Whether options take its answer, and the operator has not said that it cannot be had. */
    public boolean awaitsAnswer() {
      return !options.isEmpty() && !isDeclined;
    }
  }

  /**
   * The answer that the whole run makes likeliest. The operator has yet to confirm it.
   *
   * @param brokersAway as {@code --away} takes them; empty if there are none to suggest
   * @param hadNoUncleanElection whether {@code --no-unclean-election} is suggested
   * @param commandLine the arguments of the run, without any answer; empty if they are not known
   * @param stated the options of the operator's earlier answer that still hold
   * @param mayControllersKnow whether the evidence was fetched without the metadata log
   */
  public record Answer(
      List<String> brokersAway,
      boolean hadNoUncleanElection,
      List<String> commandLine,
      List<String> stated,
      boolean mayControllersKnow) {
    public static final Answer NONE = new Answer(List.of(), false, List.of(), List.of(), false);

    public Answer {
      brokersAway = List.copyOf(brokersAway);
      commandLine = List.copyOf(commandLine);
      stated = List.copyOf(stated);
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
