package org.logdiff.analysis;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * An eventful life whose answer is known to be wrong, and does not fail a campaign. Each is
 * explained in known-faults.txt, and {@code ExpectedFailureTest} checks that it still fails.
 *
 * @param kind as in {@link Tally#failures}
 */
record ExpectedFailure(long seed, String kind, Set<Knowledge> knowledges) {
  static final List<ExpectedFailure> ALL =
      List.of(
          new ExpectedFailure(
              -274,
              "BLAMES_SOUND_FIRST: lost-tombstone",
              EnumSet.of(
                  Knowledge.NO_METADATA,
                  Knowledge.SUGGESTIONS,
                  Knowledge.LOGS_WITH_HOLES,
                  Knowledge.SERVER_LOGS)));

  /** Takes this failure out of a tally. Returns whether the tally had it. */
  boolean removeFrom(Knowledge knowledge, Tally tally) {
    List<Long> seeds = tally.failures.get(kind);
    if (seeds == null || !knowledges.contains(knowledge) || !seeds.removeAll(List.of(seed))) {
      return false;
    }
    tally.failures.values().removeIf(List::isEmpty);
    return true;
  }
}
