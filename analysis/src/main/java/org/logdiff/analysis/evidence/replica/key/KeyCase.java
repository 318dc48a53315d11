package org.logdiff.analysis.evidence.replica.key;

/**
 * The rows of table 5.1 (docs/internals/semantics.md): what the final states of one key on several
 * replicas mean for one of them. P is the replica that is spoken about, Q another one. Records of
 * transactions count as their outcome says, or as a reading takes it (row "unproven outcome").
 *
 * <p>Healthy rows are those that give no judgement: "same record", "expired tombstone", and
 * "superseded by aborted data", which {@link KeyJudge.Excuse} excuses.
 */
public enum KeyCase {
  /** A value@o on P, tombstone@t on Q, t above o, P's log covers t: P never received t. */
  TOMBSTONE_ELSEWHERE,
  /**
   * A value@o on P, nothing on Q or only an older tombstone, Q's log covers o: by the last-value
   * law, a tombstone above o that P lacks. Where it can only have been past P's log end, it is
   * {@link #TOMBSTONE_NOT_FETCHED}: gone before P has caught up.
   */
  KEY_GONE_ELSEWHERE,
  /**
   * A value@o on P, tombstone@t on Q at or past P's log end, and a replica past t that lacks it: if
   * that one leads when P returns, P never receives t.
   */
  TOMBSTONE_NOT_FETCHED,
  /**
   * A value@o on P; Q, which covers o, has only an older value; nobody shows the key deleted: Q
   * lost the value.
   */
  OLDER_VALUE,
  /**
   * Another row would apply, but damage on a replica that matters could hide the record in
   * question.
   */
  HIDDEN_BY_DAMAGE
}
