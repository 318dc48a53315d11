package org.logdiff.analysis.evidence.replica.request;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Suggests the names that are closest to a mistyped one. */
public final class NearestNames {
  private static final int OFFERED = 3;
  private static final int MOST_TYPOS = 2;

  private NearestNames() {}

  /** The names nearest to a mistyped one, nearest first. */
  public static List<String> to(String wanted, Collection<String> names) {
    return names.stream()
        .sorted(
            Comparator.<String>comparingInt(name -> distance(wanted, name))
                .thenComparing(Comparator.naturalOrder()))
        .limit(OFFERED)
        .toList();
  }

  /** The nearest name, if at most two edits lead to it. */
  public static Optional<String> mistyped(String typed, Collection<String> names) {
    return names.stream()
        .filter(
            name ->
                Math.abs(name.length() - typed.length()) <= MOST_TYPOS
                    && distance(typed, name) <= MOST_TYPOS)
        .min(Comparator.comparingInt(name -> distance(typed, name)));
  }

  /** Levenshtein's distance: single edits from one name to the other. */
  private static int distance(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int substituted = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(substituted, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[b.length()];
  }
}
