package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Basis;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;

/** Both outcomes of one transaction, tried on its keys. */
public record OutcomeInquiry(
    TransactionPart part, Trial ifCommitted, Trial ifAborted, OlderRecord olderRecord) {
  /**
   * @param ofKeys of all keys of the partition, as far as they have happened already
   * @param ofMarkers the markers of this transaction that would be lost
   * @param atWorst of the transaction's keys, if no replica makes up for anything by fetching
   */
  public record Trial(Faults ofKeys, Faults ofMarkers, Faults atWorst) {
    public Faults faults() {
      return ofKeys.plus(ofMarkers);
    }

    private Trial plus(Faults ofOtherKeys) {
      return new Trial(ofKeys.plus(ofOtherKeys), ofMarkers, atWorst);
    }

    private Trial plus(
        KeyFaults counter,
        KeyEvaluation key,
        AssumedOutcomes tried,
        List<KeyJudgement> judgements) {
      return new Trial(
          ofKeys.plus(counter.of(key, tried, judgements)),
          ofMarkers,
          atWorst.plus(counter.atWorst(key, judgements)));
    }
  }

  /** Counts the faults of the given keys only. */
  static OutcomeInquiry of(
      TransactionPart part, OutcomeEvidence evidence, KeyFaults counter, List<KeyEvaluation> keys) {
    AssumedOutcomes committed = evidence.assumed().with(part, true);
    AssumedOutcomes aborted = evidence.assumed().with(part, false);
    Trial ifCommitted = new Trial(Faults.NONE, evidence.lostMarkers(part, true), Faults.NONE);
    Trial ifAborted = new Trial(Faults.NONE, evidence.lostMarkers(part, false), Faults.NONE);
    OlderRecord older = OlderRecord.NONE;
    for (KeyEvaluation key : keys) {
      List<KeyJudgement> underCommit = key.judge(committed);
      List<KeyJudgement> underAbort = key.judge(aborted);
      ifCommitted = ifCommitted.plus(counter, key, committed, underCommit);
      ifAborted = ifAborted.plus(counter, key, aborted, underAbort);
      if (underAbort.isEmpty() && key.unprovenParts().contains(part)) {
        older = older.orStronger(OlderRecord.of(evidence, key, part, underCommit));
      }
    }
    return new OutcomeInquiry(part, ifCommitted, ifAborted, older);
  }

  OutcomeInquiry plus(Faults ofOtherKeys) {
    return new OutcomeInquiry(
        part, ifCommitted.plus(ofOtherKeys), ifAborted.plus(ofOtherKeys), olderRecord);
  }

  public Trial trialOf(boolean isCommit) {
    return isCommit ? ifCommitted : ifAborted;
  }

  /** For a record that a cleaner can only have removed as aborted. */
  public Decision abortedBy(boolean keepsOlderValue) {
    return new Decision(
        part,
        false,
        Basis.KEYS,
        keepsOlderValue ? OlderRecord.SUGGESTS_ABORT : OlderRecord.NONE,
        ifCommitted.faults().plus(Faults.LOST_VALUE),
        ifAborted.faults());
  }

  public Decision decided(boolean isCommit, Basis basis) {
    return new Decision(
        part,
        isCommit,
        basis,
        isCommit ? OlderRecord.NONE : olderRecord,
        ifCommitted.faults(),
        ifAborted.faults());
  }
}
