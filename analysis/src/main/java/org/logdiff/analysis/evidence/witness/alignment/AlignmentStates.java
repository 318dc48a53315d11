package org.logdiff.analysis.evidence.witness.alignment;

import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Finds all alignments that some {@link AlignmentRules} allow, in one pass forward and one back.
 * After each batch, the producer is either before a transaction or inside one. So each batch takes
 * two bits for each transaction, however many alignments there are.
 */
final class AlignmentStates {
  private final AlignmentRules rules;

  /** By the index of a batch, the transactions that can be the next to begin after that batch. */
  private final BitSet[] before;

  /** Likewise those that can be open. */
  private final BitSet[] inside;

  AlignmentStates(AlignmentRules rules) {
    this.rules = rules;
    int count = rules.batches.size();
    before = new BitSet[count];
    inside = new BitSet[count];
    for (int index = 0; index < count; index++) {
      advance(index);
    }
    for (int index = count - 1; index > 0; index--) {
      dropDeadEndsBefore(index);
    }
  }

  boolean isEmpty() {
    return before[0].isEmpty() && inside[0].isEmpty();
  }

  BitSet before(int index) {
    return before[index];
  }

  BitSet inside(int index) {
    return inside[index];
  }

  private void advance(int index) {
    before[index] = new BitSet();
    inside[index] = new BitSet();
    BitSet next = nextToBegin(index);
    next.stream()
        .filter(position -> rules.mayLieBefore(index, position))
        .forEach(before[index]::set);
    if (index > 0) {
      inside[index - 1].stream()
          .filter(position -> rules.mayStayOpen(index, position))
          .forEach(next::set);
    }
    IntStream owners = next.stream().filter(position -> rules.mayBelongTo(index, position));
    if (rules.batches.get(index).isData()) {
      owners.forEach(inside[index]::set);
    } else {
      owners.map(this::successor).forEach(before[index]::set);
    }
  }

  /** The transactions that can be the next to begin when a batch arrives. */
  private BitSet nextToBegin(int index) {
    BitSet next = index == 0 ? BitSet.valueOf(new long[] {1}) : (BitSet) before[index - 1].clone();
    if (index > 0 && rules.mayLackMarkersBefore(index)) {
      inside[index - 1].stream().map(this::successor).forEach(next::set);
    }
    int highest = rules.highestPosition(index);
    for (int position = next.nextSetBit(0);
        0 <= position && position < highest;
        position = next.nextSetBit(position + 1)) {
      if (rules.mayLeaveNothingBefore(index, position)) {
        next.set(position + 1);
      }
    }
    return next;
  }

  /** A position without entries stands for any number of transactions. */
  private int successor(int position) {
    return rules.sequence.get(position).hasEntries() ? position + 1 : position;
  }

  private void dropDeadEndsBefore(int index) {
    BitSet useful = new BitSet();
    BitSet next = nextToBegin(index);
    next.stream()
        .filter(position ->
            isOwner(index, position)
                || (before[index].get(position) && rules.mayLieBefore(index, position)))
        .forEach(useful::set);
    boolean mayLackMarkers = rules.mayLackMarkersBefore(index);

    for (int position = useful.length() - 1;
        position > 0;
        position = useful.previousSetBit(position - 1)) {
      if (next.get(position - 1) && rules.mayLeaveNothingBefore(index, position - 1)) {
        useful.set(position - 1);
      }
    }
    BitSet open = new BitSet();
    inside[index - 1].stream()
        .filter(position ->
            goesOnTo(index, position) || (mayLackMarkers && useful.get(successor(position))))
        .forEach(open::set);
    inside[index - 1] = open;
    before[index - 1].and(useful);
  }

  private boolean isOwner(int index, int position) {
    return rules.mayBelongTo(index, position)
        && (rules.batches.get(index).isData()
            ? inside[index].get(position)
            : before[index].get(successor(position)));
  }

  /** Whether a transaction that is open before a batch can have that batch too. */
  boolean goesOnTo(int index, int position) {
    return rules.mayStayOpen(index, position) && isOwner(index, position);
  }
}
