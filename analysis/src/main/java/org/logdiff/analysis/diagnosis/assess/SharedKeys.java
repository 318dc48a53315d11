package org.logdiff.analysis.diagnosis.assess;

import java.util.BitSet;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.bulk.Block;
import org.logdiff.format.Bytes;

/**
 * Of the keys that several transactions with a lost marker wrote to a partition, those of one
 * transaction. The keys are only numbered, which suffices to count the distinct keys of any set of
 * those transactions.
 *
 * @param steps from each number to the next, as varints
 */
public record SharedKeys(int count, Bytes steps) {
  public static final SharedKeys NONE = of(IntStream.empty());

  /**
   * @param numbers ascending
   */
  public static SharedKeys of(IntStream numbers) {
    Block steps = new Block();
    int count = 0;
    int last = 0;
    for (PrimitiveIterator.OfInt each = numbers.iterator(); each.hasNext(); count++) {
      int number = each.nextInt();
      steps.putLong(number - last);
      last = number;
    }
    return new SharedKeys(count, Bytes.copyOf(steps.drain()));
  }

  void addTo(BitSet numbers) {
    Block in = new Block(steps.toArray());
    for (int i = 0, number = 0; i < count; i++) {
      number += in.getInt();
      numbers.set(number);
    }
  }
}
