package org.logdiff.analysis.diagnosis.compare.evidence;

/**
 * Whether the records were committed that a replica has beyond the offset where a later leader's
 * log parts from it: the rows of docs/internals/semantics.md, 5.4.
 */
public enum TailFate {
  /** Its stored high watermark, or its cleaner's checkpoint, lies above the parting. */
  BELOW_HIGH_WATERMARK(1, Committed.YES),
  /** All elections since were clean. */
  CLEAN_ELECTIONS(2, Committed.NO),
  /** It led alone in the ISR, knew that, and min.insync.replicas was 1. */
  ALONE_IN_ISR(3, Committed.YES),
  /** Another member of the ISR lacks the tail. */
  MEMBER_LACKS_IT(4, Committed.NO),
  /** All members of the ISR hold it, and they were enough. */
  ALL_MEMBERS_HOLD_IT(5, Committed.YES),
  /** The ISR was below min.insync.replicas ever since the new leader had left it. */
  ISR_TOO_SMALL(6, Committed.NO),
  /** The election was unclean, and not enough is known of the ISR before it. */
  ISR_UNKNOWN(7, Committed.PERHAPS),
  /** No metadata tells, and a stored high watermark is only a lower bound. */
  ELECTION_UNKNOWN(8, Committed.PERHAPS),
  /** No metadata tells, but the high watermark was stored well after the tail was written. */
  HIGH_WATERMARK_STORED_LATER(9, Committed.NO),
  /** It has a transaction's data and then its COMMIT. */
  TRANSACTION_COMMITTED(10, Committed.YES),
  /** No metadata tells, and the operator states that there was no unclean election. */
  STATED_CLEAN(11, Committed.NO),
  /** The later leader was elected after a crash, in which it may have lost the tail. */
  LEADER_CRASHED(12, Committed.PERHAPS),
  /** The later leader has the same batches at the same offsets, because they were sent again. */
  SENT_AGAIN(13, Committed.NO);

  /** What a row proves. */
  public enum Committed {
    YES,
    NO,
    PERHAPS
  }

  private final int row;
  private final Committed committed;

  TailFate(int row, Committed committed) {
    this.row = row;
    this.committed = committed;
  }

  public int row() {
    return row;
  }

  public Committed committed() {
    return committed;
  }
}
