package org.logdiff.cli.output.text;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens long keys so that a reader can still recognise them. Keys of one topic often share a
 * long beginning, such as a schema, so each keeps its end and the places at which it differs from
 * the others.
 */
final class Abbreviations {
  private static final String CUT = "...";
  private static final int KEPT_BEFORE_DIFFERENCE = 14;

  /** Enough for a UUID. */
  private static final int KEPT_FROM_DIFFERENCE = 38;

  /** A character, or the escape that stands for one. */
  private static final Pattern CHARACTER =
      Pattern.compile("\\\\x\\p{XDigit}{2}|\\\\u\\p{XDigit}{4}|\\\\?.", Pattern.DOTALL);

  private Abbreviations() {}

  /**
   * @param others the texts that are shown nearby; the result differs from that of each of them
   * @param longest the number of characters to keep at the beginning and the end together
   */
  static String of(String text, List<String> others, int longest) {
    String own = cut(text, others, longest);
    return others.stream()
            .anyMatch(other -> !other.equals(text) && cut(other, others, longest).equals(own))
        ? text
        : own;
  }

  private static String cut(String text, List<String> others, int longest) {
    if (text.length() <= longest + CUT.length()) {
      return text;
    }
    BitSet kept = new BitSet();
    kept.set(0, longest / 4);
    kept.set(text.length() - (longest - longest / 4), text.length());
    for (String other : others) {
      int at = Arrays.mismatch(text.toCharArray(), other.toCharArray());
      if (at >= 0) {
        kept.set(Math.max(0, at - KEPT_BEFORE_DIFFERENCE), at + KEPT_FROM_DIFFERENCE);
      }
    }
    StringBuilder shown = new StringBuilder();
    int end = 0;
    for (Matcher character = CHARACTER.matcher(text); character.find(); ) {
      if (kept.get(character.start())) {
        shown
            .append(
                character.start() - end > CUT.length()
                    ? CUT
                    : text.substring(end, character.start()))
            .append(character.group());
        end = character.end();
      }
    }
    return shown.toString();
  }
}
