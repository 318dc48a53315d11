package org.logdiff.analysis.diagnosis.assess;

import java.util.function.Consumer;

/**
 * What is known of a missing marker and of its transaction. The type of a marker is {@link
 * Lack#NONE} if it is unknown, or does not apply.
 *
 * @param servedAs the later marker that the finding's replica has taken for the missing one
 * @param replacedBy the producer's next marker, if every replica has taken it for the missing one
 * @param lackedByAll the marker that all replicas lack
 * @param needed the marker that a replica has yet to fetch, if its type is proven
 * @param isOutcomeOnlyLikely only timestamps or a count of faults give the marker its type, so none
 *     is written by hand
 * @param mayBeLostWithoutLeader every replica lacks it, and the partition may have had no leader
 *     when it was due
 * @param needsCoordinatorLog the partition of {@code __transaction_state} that has the producer may
 *     not be given
 * @param isTransactionGone the replica's cleaner has removed the transaction's records
 * @param beginsBelowLogStart the transaction's first record is below the log start offset
 * @param endsBelowLogStart so is its last record
 * @param doKeysFitOthers other such transactions fit the same keys, and nothing shows which of them
 *     deleted which key
 * @param hidesOnlyObsoleteRecords no other replica serves the committed records that the replica
 *     hides
 * @param isCompleteBeforeOutages the replica was still in the ISR when the transaction was complete
 */
public record MarkerFacts(
    Lack servedAs,
    Lack replacedBy,
    Lack lackedByAll,
    Lack needed,
    boolean isOutcomeOnlyLikely,
    boolean mayBeLostWithoutLeader,
    boolean needsCoordinatorLog,
    boolean isTransactionGone,
    boolean beginsBelowLogStart,
    boolean endsBelowLogStart,
    boolean doKeysFitOthers,
    boolean hidesOnlyObsoleteRecords,
    boolean isCompleteBeforeOutages) {
  static final MarkerFacts NONE =
      new MarkerFacts(
          Lack.NONE, Lack.NONE, Lack.NONE, Lack.NONE, false, false, false, false, false, false,
          false, false, false);

  /** The components of a copy, for {@link FindingDetail#with(Consumer)}. */
  public final class Draft {
    public Lack servedAs = MarkerFacts.this.servedAs;
    public Lack replacedBy = MarkerFacts.this.replacedBy;
    public Lack lackedByAll = MarkerFacts.this.lackedByAll;
    public Lack needed = MarkerFacts.this.needed;
    public boolean isOutcomeOnlyLikely = MarkerFacts.this.isOutcomeOnlyLikely;
    public boolean mayBeLostWithoutLeader = MarkerFacts.this.mayBeLostWithoutLeader;
    public boolean needsCoordinatorLog = MarkerFacts.this.needsCoordinatorLog;
    public boolean isTransactionGone = MarkerFacts.this.isTransactionGone;
    public boolean beginsBelowLogStart = MarkerFacts.this.beginsBelowLogStart;
    public boolean endsBelowLogStart = MarkerFacts.this.endsBelowLogStart;
    public boolean doKeysFitOthers = MarkerFacts.this.doKeysFitOthers;
    public boolean hidesOnlyObsoleteRecords = MarkerFacts.this.hidesOnlyObsoleteRecords;
    public boolean isCompleteBeforeOutages = MarkerFacts.this.isCompleteBeforeOutages;

    private Draft() {}

    MarkerFacts build() {
      return new MarkerFacts(
          servedAs,
          replacedBy,
          lackedByAll,
          needed,
          isOutcomeOnlyLikely,
          mayBeLostWithoutLeader,
          needsCoordinatorLog,
          isTransactionGone,
          beginsBelowLogStart,
          endsBelowLogStart,
          doKeysFitOthers,
          hidesOnlyObsoleteRecords,
          isCompleteBeforeOutages);
    }
  }

  Draft draft() {
    return new Draft();
  }
}
