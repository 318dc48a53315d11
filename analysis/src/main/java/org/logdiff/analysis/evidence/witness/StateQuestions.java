package org.logdiff.analysis.evidence.witness;

import java.util.Set;

/**
 * The questions that the given partitions of {@code __transaction_state} have left open, and that
 * another partition could answer.
 *
 * @param unknownProducers the producer ids that were asked for and have no entry
 * @param concernAllProducers whether an answer rests on what no producer at all has done
 */
public record StateQuestions(Set<Long> unknownProducers, boolean concernAllProducers) {
  public static final StateQuestions NONE = new StateQuestions(Set.of(), false);

  public StateQuestions {
    unknownProducers = Set.copyOf(unknownProducers);
  }
}
