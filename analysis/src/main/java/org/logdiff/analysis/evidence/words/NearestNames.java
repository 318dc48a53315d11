package org.logdiff.analysis.evidence.words;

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
        .filter(name ->
            Math.abs(name.length() - typed.length()) <= MOST_TYPOS
                && distance(typed, name) <= MOST_TYPOS)
        .min(Comparator.comparingInt(name -> distance(typed, name)));
  }

  /** How many typos lie between two names: a wrong, extra or missing letter, or two swapped. */
  public static int distance(String a, String b) {
    int[][] edits = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
        }
      }
    }
    return edits[a.length()][b.length()];
  }
}
