package org.logdiff.analysis.evidence.words;

import java.util.Collection;
import java.util.List;

/** Names as they stand in sentences. */
public final class Words {
  private Words() {}

  public static String and(Collection<String> names) {
    return joined(List.copyOf(names), " and ");
  }

  public static String or(Collection<String> names) {
    return joined(List.copyOf(names), " or ");
  }

  private static String joined(List<String> names, String beforeLast) {
    int last = names.size() - 1;
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last)) + beforeLast + names.get(last);
  }

  /** As in {@code a, b, c and 7 more}. */
  public static String some(List<String> words, int most) {
    return words.size() <= most + 1
        ? and(words)
        : String.join(", ", words.subList(0, most)) + " and " + (words.size() - most) + " more";
  }

  /** With a capital first letter. */
  public static String capital(String words) {
    return words.isEmpty() ? words : Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }
}
