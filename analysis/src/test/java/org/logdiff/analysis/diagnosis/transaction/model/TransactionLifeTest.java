package org.logdiff.analysis.diagnosis.transaction.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.transaction.model.TransactionLife.Count;
import org.logdiff.samples.Effort;

/** No abort without proof, on random histories. {@code TransactionsCampaign} runs more of them. */
@Tag(Effort.SLOW)
class TransactionLifeTest {
  /** The shares that the test limits mean nothing in fewer lives. */
  private static final int LIVES = 60;

  @TempDir Path work;

  /**
   * Rare histories: late data on a broker that stops before it is asked again, late data under a
   * Prepare while the clocks differ, a beginning that only a snapshot at the log start shows, and a
   * metadata log that is copied long after the partition. In 241, a transaction's marker is the
   * first batch of the log. In the last two, a marker comes between the fetches of a comparison.
   */
  @ParameterizedTest
  @ValueSource(ints = {1011, 1020, 1873, 3055, 241, -26161294, -26161142})
  void rareHistories(int seed) throws IOException {
    TransactionLife life = TransactionLife.of(seed, work);
    assertEquals(List.of(), life.wrongs(), life.story());
  }

  /**
   * Skipped markers: before a leader epoch without records, and before a transaction that still
   * runs. With seed -44, only the newest copy has the later marker.
   */
  @ParameterizedTest
  @CsvSource({
    "-44, SKIPPED_AND_REPLACED_NAMED",
    "-56, MARKER_LOST_ON_ALL_REPLICAS",
    "-200, MARKER_LOST_ON_ALL_REPLICAS"
  })
  void skippedMarkersAreNamedAndNeverAbortedWrongly(int seed, String answer) throws IOException {
    TransactionLife life = TransactionLife.of(seed, work);
    assertEquals(List.of(), life.wrongs(), life.story());
    assertTrue(life.story().contains(answer), life.story());
  }

  /**
   * Open data on both sides of an outage (twice), a copy that ends before the outage, an urgent
   * abort beside an ordinary one, a broker that stops just before the marker while the clocks are
   * 20 seconds apart, and entries that are compacted away (twice).
   */
  @ParameterizedTest
  @ValueSource(ints = {-301, -357, -310, -320, -348, -50, -163})
  void outagesOfOlderClientsMisleadNoPlan(int seed) throws IOException {
    TransactionLife life = TransactionLife.of(seed, work);
    assertEquals(List.of(), life.wrongs(), life.story());
  }

  /**
   * The beginning is deleted (twice), the timestamps are a day ahead, the later marker comes during
   * the run (twice), the earlier entries are compacted away, and only the time of the fetch rules
   * out an earlier transaction.
   */
  @ParameterizedTest
  @ValueSource(ints = {-342, -90, -361, -89, 215, 98, -27010174})
  void nobodyWaitsForJoinedRecords(int seed) throws IOException {
    TransactionLife life = TransactionLife.of(seed, work);
    assertEquals(List.of(), life.wrongs(), life.story());
    assertTrue(life.counts().containsKey(Count.JOINED), life.story());
  }

  /**
   * The files fit a likelier history than the true one, so the answer must name the exception or
   * leave that detail out. A partition is copied long before the metadata log (the first eight).
   * Late data joins a transaction (seven), or is open at a change of leader (five). A marker is
   * skipped between the fetches (three). The clocks are seconds apart (two).
   */
  @ParameterizedTest
  @ValueSource(
      ints = {
        6350, 6572, 7725, 10781, -26160643, -26160884, -27010815, -27010880, -26160015, -26160269,
        -27010631, -27020342, -27020411, -27030028, -27040075, -27010400, -27011099, -27011380,
        -27030410, -26160288, -27010621, -27030612, -27040681, -27030693, -26160350
      })
  void misleadingFilesGetNoAnswerThatIsFalseAsItIsWorded(int seed) throws IOException {
    TransactionLife life = TransactionLife.of(seed, work);
    assertEquals(List.of(), life.wrongs(), life.story());
  }

  @Test
  void answersComeTrueAndPlansDoNoHarm() throws IOException {
    Map<Count, Integer> totals = new EnumMap<>(Count.class);
    for (int seed = 0; seed < LIVES; seed++) {
      TransactionLife life = TransactionLife.of(seed, work.resolve("seed" + seed));
      assertEquals(List.of(), life.wrongs(), "seed " + seed + "\n" + life.story());
      life.counts().forEach((count, times) -> totals.merge(count, times, Integer::sum));
    }
    assertTrue(totals.get(Count.ABORTS_CARRIED_OUT) > LIVES / 4, totals.toString());
    assertTrue(
        totals.getOrDefault(Count.STUCK_MOST_LIKELY, 0) < totals.get(Count.STUCK_PROVEN) / 4,
        totals.toString());
    assertTrue(
        totals.get(Count.HANGING_IN_COPIES_UNDECIDED) < totals.get(Count.HANGING_IN_COPIES) * 0.7,
        totals.toString());
    assertTrue(
        totals.getOrDefault(Count.HEALTHY_IN_CLUSTER_UNDECIDED, 0)
            < totals.get(Count.HEALTHY_IN_CLUSTER) * 0.15,
        totals.toString());
  }
}
