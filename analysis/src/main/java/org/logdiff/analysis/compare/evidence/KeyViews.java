package org.logdiff.analysis.compare.evidence;

/**
 * The states that the sieve keeps of a key. A view is one state for each replica: the latest record
 * of the key among certain records.
 *
 * <ol>
 *   <li>The records that count for certain, whatever the replica's own log says.
 *   <li>If there are transactions: also those of transactions without a proven outcome.
 *   <li>If there are transactions: those that count by the replica's own markers.
 *   <li>If a transaction is open on all replicas: the records of view 3 that {@code read_committed}
 *       consumers get until it ends.
 * </ol>
 *
 * @param stableEnd the highest last stable offset; {@code MAX_VALUE} if no record lies beyond it
 */
record KeyViews(int replicas, boolean hasTransactions, long stableEnd) {
  /** The states of a key in all views. */
  int states() {
    return (hasTransactions ? (stableEnd == Long.MAX_VALUE ? 3 : 4) : 1) * replicas;
  }

  /** The states that are raised by a record which counts on some replicas in every view. */
  long inAll(int counting, long offset) {
    return hasTransactions ? mask(counting, counting, counting, offset) : counting;
  }

  /** The states that a record raises, given the replicas on which it counts in the first views. */
  long mask(int certain, int asCommitted, int byOwnMarkers, long offset) {
    long stable = stableEnd != Long.MAX_VALUE && offset < stableEnd ? byOwnMarkers : 0;
    return certain
        | (long) asCommitted << replicas
        | (long) byOwnMarkers << 2 * replicas
        | stable << 3 * replicas;
  }
}
