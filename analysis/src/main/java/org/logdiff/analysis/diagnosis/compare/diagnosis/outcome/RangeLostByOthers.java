package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Basis;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;
import org.logdiff.analysis.diagnosis.compare.diagnosis.RangeLosses;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * The transaction was committed, and the replica without its data has lost a range of its log. That
 * is one fault, however many keys it has cost.
 *
 * <p><b>In the files:</b> the replica also lacks a value from outside the transaction, and one lost
 * range explains all that it lacks ({@link RangeLosses}). Or a replica has the data, and one lost
 * range after the data explains several missing values.
 *
 * <p><b>Ruled out</b> if only the transaction's values are missing, as after an ABORT, or if the
 * loss of that range is ruled out. A replica that certainly lacks the marker needs a fault under
 * both outcomes, so a range that others have lost would be a second one.
 *
 * <pre>
 * history: replicas 2 | p1: protocol 1 | j=1 k=1 | roll | b=1 | p1: begin j=2 k=2 | x=1
 * history: p1: a=1 commit | roll | kill 2 | loses 2 1 | back 2 | x=2 | clean
 *
 * offset   0      1      2      3      4      5      6      7      8
 * kafka1   .      .      b=1    j=2    k=2    .      a=1    COMMIT x=2
 * kafka2   j=1    k=1    .      .      .      .      .      .      x=2
 *
 * finding: unexplained-loss on kafka2
 * finding: disputed-value
 *   cause: unexplained-loss on kafka2 (lost-segment)
 *   cause: lost-abort-marker on kafka1 (away)
 * verdict: kafka1 not-ruled-out, kafka2 wrong
 * </pre>
 */
record RangeLostByOthers(OutcomeEvidence evidence) implements OutcomeRule.Objection {

  @Override
  public List<TransactionPart> against(List<Decision> decisions) {
    List<TransactionPart> parts =
        decisions.stream()
            .filter(each -> each.basis() == Basis.KEYS && !each.isCommit())
            .map(Decision::part)
            .filter(evidence::ownIsCommit)
            .toList();
    try {
      return parts.isEmpty() ? parts : lostAmong(parts);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<TransactionPart> lostAmong(List<TransactionPart> parts) throws IOException {
    RangeLosses losses = new RangeLosses(evidence.partition());
    for (Difference other : evidence.differences()) {
      losses.addHolder(other);
      if (other.judgement().tombstoneOffset() < 0) {
        losses.addLosers(other, any -> false);
      }
    }
    List<TransactionPart> lost = new ArrayList<>();
    Set<List<Long>> beginnings = new HashSet<>();
    // The parts before a lost one can belong to its transaction, and have ended with it.
    for (int i = parts.size() - 1; i >= 0; i--) {
      TransactionPart part = parts.get(i);
      if (beginnings.contains(List.of(part.producerId(), part.nextOffset()))
          || (!evidence.isCertainlyLost(part) && isLost(part, losses))
          || isFollowedByLostRange(part)) {
        beginnings.add(List.of(part.producerId(), part.firstOffset()));
        lost.add(part);
      }
    }
    return lost;
  }

  /** The ABORT was chosen because it would explain the values that one lost range explains too. */
  private boolean isFollowedByLostRange(TransactionPart part) throws IOException {
    List<Difference> later = evidence.laterDifferencesIfCommitted(part);
    RangeLosses losses = new RangeLosses(evidence.partition());
    for (Difference each : later) {
      losses.addHolder(each);
      losses.addLosers(each, any -> false);
    }
    for (Difference each : later) {
      if (losses.of(each).filter(loss -> loss.any().keys() > 1).isPresent()) {
        return true;
      }
    }
    return false;
  }

  private boolean isLost(TransactionPart part, RangeLosses losses) throws IOException {
    for (Difference own : evidence.differencesIfCommitted(part).toList()) {
      if (part.equals(own.key().partOf(own.value())) && losses.of(own).isPresent()) {
        return true;
      }
    }
    return false;
  }
}
