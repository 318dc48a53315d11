package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options with which a comparison writes files, or chooses how much it prints. A printed
 * command must not overwrite those files.
 */
public final class OutputArguments {
  public static final List<String> FILES =
      List.of(
          "--json",
          "--incident",
          "--report",
          "--remedy-script",
          "--metrics",
          "--markdown",
          "--junit",
          "--keys",
          "--deleted-keys",
          "--plan-script",
          "--disputed-keys",
          "--decision-table");

  /** These only shape such a file, and some are refused without it. */
  private static final Set<String> WITH_VALUE = Set.of("--finding", "--run-name", "--max-keys");

  private static final Set<String> FLAGS =
      Set.of(
          "--plan",
          "--verbose",
          "--quiet",
          "--by-partition",
          "--all",
          "--show-values",
          "--manifest");

  /** The short form of --json, perhaps after other short flags, and perhaps with its value. */
  private static final Pattern SHORT_JSON = Pattern.compile("(-[kqv]*)j(.*)", Pattern.DOTALL);

  private OutputArguments() {}

  /** The arguments that are left without those options. */
  public static List<String> without(List<String> arguments) {
    List<String> kept = new ArrayList<>();
    for (Iterator<String> given = arguments.iterator(); given.hasNext(); ) {
      String word = given.next();
      String name = word.split("=", 2)[0];
      Matcher json = SHORT_JSON.matcher(word);
      if (word.equals("--")) {
        kept.add(word);
        given.forEachRemaining(kept::add);
      } else if (json.matches() || FILES.contains(name) || WITH_VALUE.contains(name)) {
        boolean doesValueFollow = json.matches() ? json.group(2).isEmpty() : name.equals(word);
        if (doesValueFollow && given.hasNext()) {
          given.next();
        }
      } else if (word.matches("-[kqv]+")) {
        if (word.contains("k")) {
          kept.add("-k");
        }
      } else if (!FLAGS.contains(name)) {
        kept.add(word);
      }
    }
    return kept;
  }
}
