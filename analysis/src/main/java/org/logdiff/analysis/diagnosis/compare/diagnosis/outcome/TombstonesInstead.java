package org.logdiff.analysis.diagnosis.compare.diagnosis.outcome;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeRule;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.key.KeyCase;

/**
 * The transaction was committed, and the replica missed the tombstones of its keys. Under the older
 * protocol a lost ABORT explains such values with fewer faults. But one outage loses any number of
 * tombstones, and only the markers of the transactions that were open when it began.
 *
 * <p><b>In the files:</b> the one replica that has the data has lost tombstones under either
 * outcome, or the lost ABORTs would take several outages. If several replicas have the data, lost
 * tombstones do not suffice: values that most replicas have would then suggest a missing segment on
 * the correct one.
 *
 * <p><b>Ruled out</b> if the transaction was open when the replica stopped, and several of its
 * values are gone from the others; or if a COMMIT makes another replica wrong.
 *
 * <pre>
 * history: t=1 u=1 | p1: protocol 1 | p1: begin j=1 k=1 | kill 2 | j=- k=- t=- | p1: a=1 commit
 * history: clean | back 2
 *
 * offset   0      1      2      3      4      5      6      7      8
 * kafka1   .      u=1    .      .      .      .      .      a=1    COMMIT
 * kafka2   t=1    u=1    j=1    k=1    .      .      .      a=1    COMMIT
 * kafka3   .      u=1    .      .      .      .      .      a=1    COMMIT
 *
 * finding: lost-tombstone on kafka2
 *   cause: lost-tombstone (away)
 *   cause: lost-abort-marker (away)
 * finding: lost-tombstone on kafka2
 * verdict: kafka1 correct, kafka2 wrong, kafka3 correct
 * </pre>
 */
record TombstonesInstead(OutcomeEvidence evidence) implements OutcomeRule.Objection {
  /**
   * That so many values of one transaction, and all that are left, were deleted is a coincidence.
   */
  private static final int SEVERAL_VALUES = 3;

  @Override
  public List<TransactionPart> against(List<Decision> decisions) {
    List<TransactionPart> aborted =
        decisions.stream().filter(evidence::isAbortedByCountAlone).map(Decision::part).toList();
    int withLostTombstone = aborted.isEmpty() ? 0 : replicasWithLostTombstone();
    return aborted.stream()
        .collect(Collectors.groupingBy(TransactionPart::holders))
        .entrySet()
        .stream()
        .flatMap(group -> {
          List<TransactionPart> weak = group.getValue().stream().filter(this::isWeak).toList();
          return (Integer.bitCount(group.getKey()) == 1
                      && (group.getKey() & withLostTombstone) != 0)
                  || takeSeveralAbsences(weak, group.getValue())
              ? weak.stream()
              : Stream.empty();
        })
        .toList();
  }

  /** As a mask: those that keep a deleted value even with all these transactions aborted. */
  private int replicasWithLostTombstone() {
    return evidence.details().keys().stream()
        .flatMap(key -> key.judge(evidence.assumed()).stream())
        .filter(each ->
            each.row() == KeyCase.TOMBSTONE_ELSEWHERE || each.row() == KeyCase.KEY_GONE_ELSEWHERE)
        .mapToInt(each -> 1 << each.replica())
        .reduce(0, (a, b) -> a | b);
  }

  /** Whether one of some transactions had ended before the last of all began. */
  private boolean takeSeveralAbsences(List<TransactionPart> some, List<TransactionPart> all) {
    long lastBegin = all.get(all.size() - 1).firstOffset();
    return some.stream()
        .anyMatch(part ->
            evidence
                    .transactions()
                    .endOf(part)
                    .map(TransactionEnd::offset)
                    .orElse(part.nextOffset())
                < lastBegin);
  }

  /** Whether tombstones that its holders missed explain a part's values about as well. */
  private boolean isWeak(TransactionPart part) {
    List<Difference> differences = evidence.differencesIfCommitted(part).toList();
    return differences.stream().allMatch(each -> (part.holders() & 1 << each.holder()) != 0)
        && (!evidence.wasOpenAtAStop(part)
            || differences.stream().map(Difference::offset).distinct().count() < SEVERAL_VALUES);
  }
}
