package org.logdiff.analysis.evidence.words;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Text as one word for a POSIX shell. */
public final class PosixShell {
  private static final Pattern PLAIN = Pattern.compile("[\\w./,:@+=-]+");

  private PosixShell() {}

  public static String word(String text) {
    return PLAIN.matcher(text).matches() ? text : quoted(text);
  }

  /** In single quotes, whether it needs them or not. */
  public static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  /** A path that no command takes for an option. */
  public static String path(String path) {
    return word(path.startsWith("-") ? "./" + path : path);
  }

  public static String path(Path path) {
    return path(path.toString());
  }
}
