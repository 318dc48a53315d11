package org.logdiff.cli.output.text;

import java.util.Optional;
import org.logdiff.analysis.assess.KindTable;

/** The command that answers what a reader asks next, after a comparison. */
final class NextCommand {
  private NextCommand() {}

  /** A sentence; empty if no other command knows more. */
  static Optional<String> after(PlacedFinding gravest) {
    return Optional.ofNullable(
        switch (KindTable.of(gravest.finding()).followUp()) {
          case KEYS -> "Tip: --keys - lists the affected keys; logdiff key KEY DIR... traces one.";
          case KEYS_AND_TRANSACTIONS ->
              "Tip: --keys - lists the affected keys, and logdiff txns DIR the transactions.";
          case TRANSACTIONS ->
              "Tip: logdiff txns DIR -p " + gravest.partition() + " lists transactions.";
          case RISK -> "Tip: logdiff risk DIR... shows what else compaction is about to remove.";
          case START -> "Tip: logdiff start DIR simulates the whole start, and starts nothing.";
          case CHECK -> "Tip: logdiff check DIR verifies the broker's other files.";
          case NONE -> null;
        });
  }
}
