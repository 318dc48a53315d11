package org.logdiff.cli.output.text;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.evidence.words.PosixShell;

/**
 * The command that answers what a reader asks next, after a comparison.
 *
 * @param tip sentences that lead to the command
 */
record NextCommand(String tip, Command command) {
  private static final String KEYS = "--keys - lists the affected keys. ";

  /** Empty if no other command knows more. */
  static Optional<NextCommand> after(PlacedFinding gravest) {
    List<String> partition =
        gravest.partition() == null
            ? List.of()
            : List.of("-p " + PosixShell.word(gravest.partition()));
    return Optional.ofNullable(
        switch (KindTable.of(gravest.finding()).followUp()) {
          case KEYS -> of(KEYS + "This traces one:", "key KEY", List.of());
          case KEYS_AND_TRANSACTIONS ->
              of(KEYS + "This lists the transactions:", "txns", partition);
          case TRANSACTIONS -> of("this lists the transactions:", "txns", partition);
          case RISK -> of("this shows what else compaction is about to remove:", "risk", List.of());
          case START ->
              of("this simulates the whole start, and starts nothing:", "start", List.of());
          case CHECK -> of("this verifies the brokers' other files:", "check", List.of());
          case NONE -> null;
        });
  }

  private static NextCommand of(String tip, String name, List<String> options) {
    return new NextCommand("Tip: " + tip, Command.of("logdiff " + name, Command.DIRS).and(options));
  }
}
