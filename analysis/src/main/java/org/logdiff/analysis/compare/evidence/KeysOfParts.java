package org.logdiff.analysis.compare.evidence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * The suspicious keys that a transaction's outcome matters to, so that it need not be tried on all.
 */
public final class KeysOfParts {
  private final List<KeyEvaluation> keys;
  private final TakenForCommitted taken;
  private final Map<TransactionPart, List<Integer>> written = new HashMap<>();
  private final Map<Integer, List<Integer>> lacking = new HashMap<>();

  KeysOfParts(List<KeyEvaluation> keys, TakenForCommitted taken) {
    this.keys = keys;
    this.taken = taken;
    for (int i = 0; i < keys.size(); i++) {
      int number = i;
      keys.get(i).history.records().stream()
          .map(keys.get(i)::partOf)
          .filter(Objects::nonNull)
          .distinct()
          .forEach(part -> written.computeIfAbsent(part, any -> new ArrayList<>()).add(number));
    }
  }

  /** Those with a record in it. */
  public List<KeyEvaluation> writtenIn(TransactionPart part) {
    return written.getOrDefault(part, List.of()).stream().map(keys::get).toList();
  }

  /** Also those whose values it can have superseded with records that nobody has any more. */
  public List<KeyEvaluation> touchedBy(TransactionPart part) {
    SortedSet<Integer> numbers = new TreeSet<>(written.getOrDefault(part, List.of()));
    for (int rest = part.holders(); rest != 0; rest &= rest - 1) {
      int replica = Integer.numberOfTrailingZeros(rest);
      if (taken.isOpenQuestion(replica, part) && taken.hidesRecord(part, replica, -1)) {
        numbers.addAll(
            lacking.computeIfAbsent(
                replica,
                r ->
                    IntStream.range(0, keys.size())
                        .filter(i -> keys.get(i).lacksValue(r))
                        .boxed()
                        .toList()));
      }
    }
    return numbers.stream().map(keys::get).toList();
  }
}
