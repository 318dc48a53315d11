package org.logdiff.analysis.evidence.witness.alignment;

import java.util.List;

/**
 * Keeps the work of many alignments bounded. Each alignment may read the coordinator's whole
 * sequence for each of its batches, and a log can raise a question about every transaction. For one
 * thread.
 *
 * <p>That allows a few transactions of a partition if the coordinator's log has 60,000 of that
 * producer, and more than a thousand if it has 100.
 */
public final class AlignmentBudget {
  /** A few seconds at worst. */
  private long pairsLeft = 100_000_000;

  public boolean isSpent() {
    return pairsLeft <= 0;
  }

  public void spend(List<ProducerBatch> batches, List<LoggedTransaction> sequence) {
    pairsLeft -= (long) batches.size() * (batches.size() + sequence.size());
  }
}
