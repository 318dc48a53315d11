package org.logdiff.analysis.diagnosis.transaction.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.transaction.model.TransactionLife.Count;
import org.logdiff.samples.Effort;

/**
 * The commands state no false outcome, plan no wrong marker, and overlook no joined records, at any
 * commit rate and any skew. The other answers, such as that a copy is newer than a marker, assume
 * clocks that are less than 45 seconds apart.
 */
class BusyProducersLawTest {
  private static final Set<Count> AT_ANY_SKEW =
      Set.of(
          Count.WRONG_CONSISTENT_WITH_JOINED,
          Count.WRONG_WAITING_FOR_JOINED,
          Count.WRONG_OUTCOME,
          Count.WRONG_ABORT,
          Count.WRONG_COMMIT);

  @TempDir Path work;

  /**
   * Joined records of an offline coordinator, a skipped COMMIT before the data of a later producer
   * epoch, and a coordinator's clock that is minutes ahead: in copies, and with an election between
   * the fetches. In the last history, only the producer epochs show that records are joined.
   */
  @ParameterizedTest
  @ValueSource(ints = {194, 339, 356, 599, 818})
  void recordsOfATransactionAreNeitherAbortedNorCalledLateData(int seed) throws IOException {
    TransactionLife life = TransactionLife.ofBusyProducers(seed, work);
    assertTrue(Collections.disjoint(life.wrongs(), AT_ANY_SKEW), life.story());
    assertFalse(life.wrongs().contains(Count.WRONG_LATE_DATA), life.story());
  }

  @Test
  void statedOutcomesAreThoseThatTheProducersWereTold() throws IOException {
    long first = Long.getLong("logdiff.seed", 0);
    Map<Long, List<Count>> wrongs = new TreeMap<>();
    Map<Count, Integer> totals = new EnumMap<>(Count.class);
    for (long seed = first;
        seed < first + Integer.getInteger("logdiff.histories", Effort.of(64, 1000));
        seed++) {
      TransactionLife life = TransactionLife.ofBusyProducers(seed, work.resolve("seed" + seed));
      if (life.wrongs().stream()
          .anyMatch(each -> life.hasCloseClocks() || AT_ANY_SKEW.contains(each))) {
        wrongs.put(seed, life.wrongs());
        System.out.println("seed " + seed + "\n" + life.story());
      }
      life.counts().forEach((count, times) -> totals.merge(count, times, Integer::sum));
    }
    System.out.println(totals);
    assertEquals(Map.of(), wrongs);
    assertTrue(
        totals.getOrDefault(Count.LOSS_MOST_LIKELY, 0) < totals.get(Count.LOSS_PROVEN) / 3,
        totals.toString());
    assertTrue(
        totals.get(Count.SKIPPED_AND_OPEN_NAMED) > totals.get(Count.SKIPPED_AND_OPEN) / 2,
        totals.toString());
  }
}
