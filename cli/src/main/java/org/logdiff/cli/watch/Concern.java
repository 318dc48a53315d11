package org.logdiff.cli.watch;

import java.util.List;
import org.logdiff.cli.risk.ShownStep;

/**
 * One thing that the status page has to say about the present.
 *
 * @param headline a sentence that follows the word of the level, so it is not capitalised
 * @param facts paragraphs
 * @param actions what to do, in order; empty only if all is well
 */
record Concern(Level level, String headline, List<String> facts, List<ShownStep> actions) {

  /** The gravest first. The names are the values of the label of {@code logdiff_watch_status}. */
  enum Level {
    WRONG("INCONSISTENT"),
    AT_RISK("AT RISK"),
    BLIND("NOT WATCHING"),
    UNDETERMINED("UNDETERMINED"),
    HEALTHY("OK");

    private final String word;

    Level(String word) {
      this.word = word;
    }
  }

  String sentence() {
    return level.word + ": " + headline;
  }
}
