package org.logdiff.cli.text;

import java.util.Optional;

/** The command that answers what a reader asks next, after a comparison. */
final class NextCommand {
  private NextCommand() {}

  /** A sentence; empty if no other command knows more. */
  static Optional<String> after(PlacedFinding gravest) {
    return Optional.ofNullable(
        switch (gravest.finding().kind()) {
          case LOST_TOMBSTONE, DISPUTED_VALUE ->
              "To list the keys, add --keys FILE. For one key's history, run logdiff key.";
          case LOST_ABORT_MARKER,
              LOST_COMMIT_MARKER,
              LOST_END_MARKER,
              OPEN_ON_ALL_REPLICAS,
              LATE_TRANSACTIONAL_DATA ->
              "To see the transactions, run logdiff txns DIR -p " + gravest.partition();
          case TOMBSTONE_AT_RISK,
              MARKER_AT_RISK,
              TOMBSTONE_GONE_BEFORE_CATCH_UP,
              MARKER_GONE_BEFORE_CATCH_UP ->
              "To see what else compaction is about to remove, run logdiff risk.";
          case START_LOSES_RECORDS,
              BROKER_DOES_NOT_START,
              LOG_DIR_GOES_OFFLINE,
              ONLY_COPY,
              POSSIBLY_COMMITTED_TAIL ->
              "To simulate the broker's whole start, run logdiff start.";
          case DAMAGED_BATCH, MISSING_SEGMENT ->
              "To verify the broker's other files, run logdiff check.";
          default -> null;
        });
  }
}
