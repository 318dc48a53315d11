package org.logdiff.analysis.diagnosis.transaction;

/**
 * The rows of table 5.2 (docs/internals/semantics.md): what the missing end of a transaction means
 * for a replica Q that has data of it. The rows "no data left" and "open on all" are healthy and
 * give no loss.
 */
public enum MarkerCase {
  /** A full marker at m on P; Q covers m, lacks it, and still has a batch of that transaction. */
  MARKER_ELSEWHERE,
  /**
   * A gravestone at m, and no full marker anywhere; Q has a batch of that transaction (the
   * empty-marker law).
   */
  ONLY_EMPTY_BATCH,
  /** Nobody has an end, and a replica has removed data of the transaction: it had ended. */
  DATA_REMOVED,
  /** Nobody has an end, and the producer continues at a higher epoch, behind a gap. */
  EPOCH_RAISED,
  /**
   * Q's transaction index says that an ABORT ended a transaction which began earlier than another
   * replica's index says for the same ABORT, and Q still has the data from there: to the other
   * replica that data had ended before. A gap must be there to hide that end, and no replica
   * without the data may have the early entry, and the other must not have begun its leader epoch
   * above the data, or a late follower has only copied a half-cleaned abort.
   */
  INDEXES_DIFFER,
  /** The marker lies past Q's log end, and a replica past it lacks it. */
  AT_RISK,
  /** The marker lay past Q's log end; nobody has it any more, or only gravestones are left. */
  GONE_BEFORE_CATCH_UP,
  /** Damage could hide the marker. */
  HIDDEN_BY_DAMAGE
}
