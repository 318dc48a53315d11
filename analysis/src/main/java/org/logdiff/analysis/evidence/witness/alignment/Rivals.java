package org.logdiff.analysis.evidence.witness.alignment;

import java.time.Instant;
import java.util.List;

/**
 * The transactions that would give some data the opposite outcome, if the alignment were off by a
 * few places. An entry that Kafka writes and the rules do not know has that effect.
 */
public final class Rivals {
  private static final int PLACES = 8;

  private Rivals() {}

  /** Empty if the match has no outcome, or has it from the producer epoch alone. */
  public static List<LoggedTransaction> of(
      Match match, List<LoggedTransaction> sequence, short dataEpoch) {
    if (match.isByEpoch() || match.isCommit().isEmpty()) {
      return List.of();
    }
    List<LoggedTransaction> owners = match.owners();
    Boolean opposite = !match.isCommit().get();
    return sequence
        .subList(
            Math.max(0, positionOf(owners.get(0), sequence) - PLACES),
            Math.min(
                sequence.size(), positionOf(owners.get(owners.size() - 1), sequence) + PLACES + 1))
        .stream()
        .filter(each ->
            opposite.equals(each.isCommit())
                && each.lowestEpoch() <= dataEpoch
                && dataEpoch <= each.highestEpoch())
        .toList();
  }

  /** A binary search by the index, which passes over the places of missing entries. */
  static int positionOf(LoggedTransaction logged, List<LoggedTransaction> sequence) {
    int low = 0;
    for (int high = sequence.size() - 1; low < high; ) {
      int middle = (low + high) >>> 1;
      int before = middle;
      while (before > 0 && !sequence.get(before).hasEntries()) {
        before--;
      }
      if (sequence.get(before).index() >= logged.index()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** As in {@code a transaction that was committed at ...}. */
  public static String inWords(LoggedTransaction rival) {
    return "a transaction that was "
        + (rival.isCommit() ? "committed" : "aborted")
        + " at "
        + Instant.ofEpochMilli(rival.decidedMs());
  }
}
