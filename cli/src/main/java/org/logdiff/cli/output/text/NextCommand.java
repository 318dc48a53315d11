package org.logdiff.cli.output.text;

import java.util.Optional;

/** The command that answers what a reader asks next, after a comparison. */
final class NextCommand {
  private NextCommand() {}

  /** A sentence; empty if no other command knows more. */
  static Optional<String> after(PlacedFinding gravest) {
    return Optional.ofNullable(
        switch (gravest.finding().kind()) {
          case LOST_TOMBSTONE, DISPUTED_VALUE ->
              "Tip: --keys - lists the affected keys; logdiff key KEY DIR... traces one.";
          case LOST_ABORT_MARKER, LOST_COMMIT_MARKER, LOST_END_MARKER ->
              "Tip: --keys - lists the affected keys, and logdiff txns DIR the transactions.";
          case OPEN_ON_ALL_REPLICAS, LATE_TRANSACTIONAL_DATA ->
              "Tip: logdiff txns DIR -p " + gravest.partition() + " lists transactions.";
          case TOMBSTONE_AT_RISK,
              MARKER_AT_RISK,
              TOMBSTONE_GONE_BEFORE_CATCH_UP,
              MARKER_GONE_BEFORE_CATCH_UP ->
              "Tip: logdiff risk DIR... shows what else compaction is about to remove.";
          case START_LOSES_RECORDS,
              BROKER_DOES_NOT_START,
              LOG_DIR_GOES_OFFLINE,
              ONLY_COPY,
              POSSIBLY_COMMITTED_TAIL ->
              "Tip: logdiff start DIR simulates the whole start, and starts nothing.";
          case DAMAGED_BATCH, MISSING_SEGMENT ->
              "Tip: logdiff check DIR verifies the broker's other files.";
          default -> null;
        });
  }
}
