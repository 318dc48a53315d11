package org.logdiff.analysis.collect;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds transactional ids in the sentences of findings. */
public final class TransactionalIds {
  /** What {@code CoordinatorOutcome} writes; the id may hold anything. */
  private static final Pattern ID =
      Pattern.compile("(?<=\\(transactional id ).*(?=\\)(, decided|$))", Pattern.DOTALL);

  private TransactionalIds() {}

  public static String replaced(String sentence, UnaryOperator<String> replacement) {
    return ID.matcher(sentence)
        .replaceAll(found -> Matcher.quoteReplacement(replacement.apply(found.group())));
  }
}
