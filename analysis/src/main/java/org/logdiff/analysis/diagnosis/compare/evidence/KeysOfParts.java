package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;

/**
 * Finds the suspicious keys that depend on a transaction's outcome, so that an outcome need not be
 * tried on all keys.
 */
public final class KeysOfParts {
  /**
   * A transaction with a gap can have superseded any key that its replica lacks. So that the work
   * does not grow with keys times transactions, about so many of these pairs are tried, and at
   * least {@link #FEWEST_TRIED} for each.
   */
  private static final int PAIRS_TRIED = 20_000;

  private static final int FEWEST_TRIED = 4;

  private final List<KeyEvaluation> keys;
  private final TakenForCommitted taken;
  private final LongTable written;
  private final Map<Integer, List<Integer>> lacking = new HashMap<>();

  /**
   * @param written the {@link #index} of the keys
   */
  KeysOfParts(List<KeyEvaluation> keys, LongTable written, TakenForCommitted taken) {
    this.keys = keys;
    this.written = written;
    this.taken = taken;
  }

  /**
   * A sorted table of each part's first offset and producer, and the index of a key in that part.
   */
  static LongTable index(List<KeyEvaluation> keys, PagePool memory) {
    LongTable written = new LongTable(memory, 3);
    for (int i = 0; i < keys.size(); i++) {
      int number = i;
      KeyEvaluation key = keys.get(i);
      key.history.records().stream()
          .map(key::partOf)
          .filter(Objects::nonNull)
          .distinct()
          .forEach(part -> written.addRow(part.firstOffset(), part.producerId(), number));
    }
    written.sort();
    return written;
  }

  private List<Integer> indexesIn(TransactionPart part) {
    List<Integer> indexes = new ArrayList<>();
    for (int row = written.firstAtOrAbove(part.firstOffset());
        row < written.size() && written.get(row, 0) == part.firstOffset();
        row++) {
      if (written.get(row, 1) == part.producerId()) {
        indexes.add(written.getInt(row, 2));
      }
    }
    return indexes;
  }

  /** Those with a record in it. */
  public List<KeyEvaluation> writtenIn(TransactionPart part) {
    return LazyList.map(indexesIn(part), keys::get);
  }

  /** Also those whose values it can have superseded with records that nobody has any more. */
  public List<KeyEvaluation> touchedBy(TransactionPart part) {
    SortedSet<Integer> numbers = new TreeSet<>(indexesIn(part));
    for (int rest = part.holders(); rest != 0; rest &= rest - 1) {
      int replica = Integer.numberOfTrailingZeros(rest);
      if (mayHideRecord(part, replica)) {
        numbers.addAll(lacking.computeIfAbsent(replica, this::lackedBy));
      }
    }
    return LazyList.map(List.copyOf(numbers), keys::get);
  }

  /**
   * Of some parts, in the order of their offsets: for each key those whose outcome can matter to
   * it.
   */
  public Function<KeyEvaluation, List<TransactionPart>> among(
      List<TransactionPart> parts, int replicas) {
    Map<TransactionPart, Integer> order = new HashMap<>();
    parts.forEach(part -> order.put(part, order.size()));
    int most = Math.max(FEWEST_TRIED, PAIRS_TRIED / Math.max(1, keys.size()));
    // The latest parts can have superseded every value that an earlier one can.
    List<List<TransactionPart>> hiding =
        IntStream.range(0, replicas)
            .mapToObj(r -> parts.stream().filter(part -> mayHideRecord(part, r)).toList())
            .map(all -> all.subList(Math.max(0, all.size() - most), all.size()))
            .toList();
    return key ->
        Stream.concat(
                key.unprovenParts().stream().filter(order::containsKey),
                IntStream.range(0, replicas)
                    .filter(r -> !hiding.get(r).isEmpty() && key.lacksValue(r))
                    .mapToObj(hiding::get)
                    .flatMap(List::stream))
            .distinct()
            .sorted(Comparator.comparing(order::get))
            .toList();
  }

  /** Whether a part's outcome can matter to keys of which it has no record left. */
  public boolean mayHideRecord(TransactionPart part) {
    return IntStream.range(0, Integer.SIZE).anyMatch(replica -> mayHideRecord(part, replica));
  }

  private boolean mayHideRecord(TransactionPart part, int replica) {
    return taken.isOpenQuestion(replica, part) && taken.hidesRecord(part, replica, -1);
  }

  /** First those that no transaction of their own can explain. */
  private List<Integer> lackedBy(int replica) {
    return Stream.of(true, false)
        .flatMap(hasNone ->
            IntStream.range(0, keys.size())
                .filter(i ->
                    keys.get(i).unprovenParts().isEmpty() == hasNone
                        && keys.get(i).lacksValue(replica))
                .boxed())
        .limit(Math.max(FEWEST_TRIED, PAIRS_TRIED / taken.openQuestions()))
        .toList();
  }
}
