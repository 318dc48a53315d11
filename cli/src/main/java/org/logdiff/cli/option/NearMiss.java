package org.logdiff.cli.option;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jline.utils.Levenshtein;

/**
 * Takes a word that is mistyped, cut short or in another case for the one that it can only mean.
 */
public final class NearMiss {
  private NearMiss() {}

  public static Optional<String> of(String typed, List<String> words) {
    String plain = typed.toLowerCase(Locale.ROOT).replaceAll("[ _]", "-");
    List<String> near =
        words.stream()
            .filter(
                word ->
                    word.startsWith(plain)
                        || Levenshtein.distance(word, plain) <= (word.length() > 6 ? 2 : 1))
            .toList();
    return words.contains(plain)
        ? Optional.of(plain)
        : near.size() == 1 ? Optional.of(near.get(0)) : Optional.empty();
  }
}
