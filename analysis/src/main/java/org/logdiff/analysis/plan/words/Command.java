package org.logdiff.analysis.plan.words;

import java.util.ArrayList;
import java.util.List;

/**
 * A command line to be pasted into a shell.
 *
 * @param parts quoted already; a line may be broken between two of them, and nowhere else
 */
public record Command(List<String> parts) {
  private static final String CONTINUED = " \\";

  public Command {
    parts = List.copyOf(parts);
  }

  public static Command of(String... parts) {
    return new Command(List.of(parts));
  }

  public Command and(String... further) {
    return and(List.of(further));
  }

  public Command and(List<String> further) {
    List<String> all = new ArrayList<>(parts);
    all.addAll(further);
    return new Command(all);
  }

  /** On one line. */
  public String text() {
    return String.join(" ", parts);
  }

  /** Broken with backslashes, so that the lines fit a width wherever the parts do. */
  public List<String> lines(int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(parts.get(0));
    for (String part : parts.subList(1, parts.size())) {
      if (line.length() + 1L + part.length() + CONTINUED.length() > width) {
        lines.add(line + CONTINUED);
        line = new StringBuilder(" ");
      }
      line.append(' ').append(part);
    }
    lines.add(line.toString());
    return lines;
  }
}
