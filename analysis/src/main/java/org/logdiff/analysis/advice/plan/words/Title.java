package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.Words;

/**
 * The title of a step, in its parts. A view with room for one line shows the main clause there, and
 * each other part as a sentence below it.
 */
record Title(Part condition, String main, Part tail, Part effects) {
  /** The same words as they stand in the whole title, and as a sentence of their own. */
  record Part(String inTitle, String sentence) {
    private static final Part NONE = new Part("", "");

    private static Part of(String inTitle, String clause) {
      return new Part(inTitle, Words.capital(clause) + ". ");
    }
  }

  /** The main clause begins with a capital letter, even if a condition will precede it. */
  static Title of(String main) {
    return new Title(Part.NONE, main, Part.NONE, Part.NONE);
  }

  /** Not for a step that destroys data, whose condition must stay in the line. */
  Title onlyIf(String clause) {
    return new Title(
        Part.of("If " + clause + ", ", "Do this only if " + clause), main, tail, effects);
  }

  /** Not for a step that destroys data, whose condition must stay in the line. */
  Title unless(String clause) {
    return new Title(
        Part.of("Unless " + clause + ", ", "Skip this step if " + clause), main, tail, effects);
  }

  /**
   * Adds words after the main clause.
   *
   * @param joint what precedes them in the whole title
   * @param lead what precedes them in a sentence of their own; can be empty
   */
  Title tail(String joint, String lead, String words) {
    return new Title(condition, main, Part.of(joint + words, lead + words), effects);
  }

  Title tailIf(boolean applies, String joint, String lead, String words) {
    return applies ? tail(joint, lead, words) : this;
  }

  /** Adds what the step frees and costs, as in "frees 2 MiB". The list can be empty. */
  Title effects(List<String> clauses) {
    return clauses.isEmpty()
        ? this
        : new Title(
            condition,
            main,
            tail,
            Part.of(
                " (" + String.join("; ", clauses) + ")", "This " + String.join(", and ", clauses)));
  }

  String whole() {
    return (condition.equals(Part.NONE) ? main : condition.inTitle + PlanWords.asClause(main))
        + tail.inTitle
        + effects.inTitle;
  }

  /** Empty if the main clause is the whole title. */
  Optional<Advice.ShortTitle> inShort() {
    String below = (tail.sentence + condition.sentence + effects.sentence).strip();
    return below.isEmpty() ? Optional.empty() : Optional.of(new Advice.ShortTitle(main, below));
  }
}
