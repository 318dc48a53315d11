package org.logdiff.cli.option;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.NearestNames;

/** Finds the word of a list that somebody has meant. */
public final class NearMiss {
  private NearMiss() {}

  /** The word itself, in any case, or its plural. */
  public static Optional<String> exactly(String typed, List<String> words) {
    return words.stream()
        .filter(word -> typed.equalsIgnoreCase(word) || typed.equalsIgnoreCase(word + "s"))
        .findFirst();
  }

  /** Says that a word is none of the list, and suggests the nearest. */
  public static String refusal(String typed, List<String> words) {
    return "'%s' is not one of %s%s"
        .formatted(
            typed,
            String.join(", ", words),
            of(typed, words).map(near -> "; did you mean " + near + "?").orElse(""));
  }

  /** The only word that a mistyped or shortened one can mean. */
  public static Optional<String> of(String typed, List<String> words) {
    String plain = typed.toLowerCase(Locale.ROOT).replaceAll("[ _]", "-");
    List<String> near =
        words.stream()
            .filter(word ->
                word.startsWith(plain)
                    || (plain.startsWith(word) && plain.length() <= word.length() + 3)
                    || NearestNames.distance(word, plain) <= (word.length() > 6 ? 2 : 1))
            .toList();
    return words.contains(plain)
        ? Optional.of(plain)
        : near.size() == 1 ? Optional.of(near.get(0)) : Optional.empty();
  }
}
