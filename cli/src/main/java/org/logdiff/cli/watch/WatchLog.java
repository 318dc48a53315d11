package org.logdiff.cli.watch;

import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.console.Console;

/** What {@code watch} prints: each entry with its time, and a run's report below its entry. */
record WatchLog(Console console) {
  void say(String sentence) {
    say(sentence, "");
  }

  void say(String sentence, String report) {
    console.out().println(console.printable().text(now() + " " + sentence));
    report
        .lines()
        .forEach(line ->
            console.out().println(line.isEmpty() ? "" : "  " + console.printable().text(line)));
    console.out().flush();
  }

  void complain(String clause) {
    console.complain(now() + ": " + clause);
  }

  private static String now() {
    return Times.readable(System.currentTimeMillis());
  }
}
