package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;

/**
 * Whether a replica lacks a transaction's value and keeps an older value of the same key, which a
 * COMMIT would have superseded. The weakest comes first.
 */
public enum OlderRecord {
  NONE,
  /** The replica may also have missed both the value and a later tombstone. */
  SUGGESTS_ABORT,
  PROVES_ABORT;

  OlderRecord orStronger(OlderRecord other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /**
   * @param key on which the replicas agree if the part was aborted
   */
  static OlderRecord of(
      OutcomeEvidence evidence,
      KeyEvaluation key,
      TransactionPart part,
      List<KeyJudgement> underCommit) {
    OlderRecord older = NONE;
    for (KeyJudgement judgement : underCommit) {
      KeyRecord record = key.history.at(judgement.offset());
      boolean isOfPart = record != null && part.equals(key.partOf(record));
      if (judgement.row() == KeyCase.OLDER_VALUE
          && isOfPart
          && (part.holders() & 1 << judgement.replica()) == 0) {
        older =
            older.orStronger(
                mayBeLateCopy(evidence, judgement.replica(), part, record)
                    ? SUGGESTS_ABORT
                    : PROVES_ABORT);
      }
    }
    return older;
  }

  /**
   * Whether a replica may have copied a log from which a record was gone, superseded by a tombstone
   * that is gone too: there is a place for that tombstone, beside the marker's.
   */
  private static boolean mayBeLateCopy(
      OutcomeEvidence evidence, int replica, TransactionPart part, KeyRecord record) {
    long needed = evidence.transactions().endOf(part).isPresent() ? 1 : 2;
    return evidence.details().unseen().missingAbove(record.offset(), replica) >= needed
        && !evidence.details().outages().isInSync(replica, record.offset());
  }
}
