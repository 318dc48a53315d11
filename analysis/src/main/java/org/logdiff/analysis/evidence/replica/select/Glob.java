package org.logdiff.analysis.evidence.replica.select;

import java.util.regex.Pattern;

/** A pattern for names: {@code *} stands for any characters, {@code ?} for one. */
public final class Glob {
  private Glob() {}

  public static Pattern pattern(String glob) {
    StringBuilder regex = new StringBuilder();
    for (char c : glob.toCharArray()) {
      regex.append(
          switch (c) {
            case '*' -> ".*";
            case '?' -> ".";
            default -> Pattern.quote(String.valueOf(c));
          });
    }
    return Pattern.compile(regex.toString(), Pattern.DOTALL);
  }
}
