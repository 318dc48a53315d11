package org.logdiff.analysis.compare.evidence;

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
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * The suspicious keys that a transaction's outcome matters to, so that it need not be tried on all.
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
      if (mayHideRecord(part, replica)) {
        numbers.addAll(lacking.computeIfAbsent(replica, this::lackedBy));
      }
    }
    return numbers.stream().map(keys::get).toList();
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

  private boolean mayHideRecord(TransactionPart part, int replica) {
    return taken.isOpenQuestion(replica, part) && taken.hidesRecord(part, replica, -1);
  }

  /** First those that no transaction of their own can explain. */
  private List<Integer> lackedBy(int replica) {
    return IntStream.range(0, keys.size())
        .filter(i -> keys.get(i).lacksValue(replica))
        .boxed()
        .sorted(Comparator.comparing(i -> !keys.get(i).unprovenParts().isEmpty()))
        .limit(Math.max(FEWEST_TRIED, PAIRS_TRIED / taken.openQuestions()))
        .toList();
  }
}
