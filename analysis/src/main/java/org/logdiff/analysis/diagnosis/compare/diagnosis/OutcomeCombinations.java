package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * Where several transactions meet in a key, another outcome of one alone may explain nothing. So
 * all combinations are tried. That of the replicas' own markers stays, unless another takes fewer
 * faults; of several such, the one that contradicts the fewest markers.
 */
record OutcomeCombinations(OutcomeEvidence evidence, KeyFaults keyFaults) {
  AssumedOutcomes best(List<TransactionPart> parts) {
    AssumedOutcomes best = evidence.assumed();
    Faults fewest = evidence.faults(best, parts);
    if (fewest.areNone()) {
      return best;
    }
    int fewestContradicted = 0;
    Faults[] ofKeys = keyFaultsOfEachOutcome(parts);
    for (int bits = 0; bits < 1 << parts.size(); bits++) {
      int contradicted = 0;
      Faults faults = ofKeys[bits];
      for (int i = 0; i < parts.size(); i++) {
        boolean isCommit = (bits & 1 << i) != 0;
        contradicted += evidence.transactions().contradicting(parts.get(i), isCommit);
        faults = faults.plus(evidence.lostMarkers(parts.get(i), isCommit));
      }
      if (faults.areFewerThan(fewest)
          || (!fewest.areFewerThan(faults) && contradicted < fewestContradicted)) {
        fewest = faults;
        fewestContradicted = contradicted;
        best = outcomesOf(parts, bits);
      }
    }
    return best;
  }

  /**
   * @param bits bit i is set if part i was committed
   */
  private AssumedOutcomes outcomesOf(List<TransactionPart> parts, int bits) {
    AssumedOutcomes tried = evidence.assumed();
    for (int i = 0; i < parts.size(); i++) {
      tried = tried.with(parts.get(i), (bits & 1 << i) != 0);
    }
    return tried;
  }

  /**
   * By the bits of {@link #outcomesOf}. A key is judged only for the outcomes that can matter to
   * it.
   */
  private Faults[] keyFaultsOfEachOutcome(List<TransactionPart> parts) {
    Faults[] faults = new Faults[1 << parts.size()];
    Arrays.fill(faults, Faults.NONE);
    Faults[] ofKey = new Faults[faults.length];
    List<AssumedOutcomes> combinations =
        IntStream.range(0, faults.length).mapToObj(bits -> outcomesOf(parts, bits)).toList();
    int hiding = maskOf(parts, evidence.details().keysOfParts()::mayHideRecord);
    for (KeyEvaluation key : evidence.keysToAsk(parts)) {
      int mattering = hiding | maskOf(parts, key.unprovenParts()::contains);
      for (int bits = 0; bits < faults.length; bits++) {
        if ((bits & ~mattering) == 0) {
          ofKey[bits] =
              keyFaults.of(key, combinations.get(bits), key.judge(combinations.get(bits)));
        }
        faults[bits] = faults[bits].plus(ofKey[bits & mattering]);
      }
    }
    return faults;
  }

  private static int maskOf(List<TransactionPart> parts, Predicate<TransactionPart> isSet) {
    return IntStream.range(0, parts.size())
        .filter(i -> isSet.test(parts.get(i)))
        .map(i -> 1 << i)
        .sum();
  }
}
