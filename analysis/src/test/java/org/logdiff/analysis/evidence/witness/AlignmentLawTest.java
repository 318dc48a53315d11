package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.leaderless.RecentBatches;
import org.logdiff.analysis.evidence.witness.alignment.LeaderChanges;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Time;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.evidence.witness.alignment.TransactionAlignment;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.samples.Effort;

/** No outcome on which all alignments agree is false, at any commit rate and any skew. */
class AlignmentLawTest {
  private static final int LIVES =
      Integer.getInteger("logdiff.alignments", Effort.of(4000, 100_000));
  private static final long FIRST_SEED = Long.getLong("logdiff.seed", 0);

  @Test
  void provenOutcomesAreThoseThatTheProducerWasTold() {
    Set<Long> wrong = new TreeSet<>();
    int[] skipped = new int[2];
    int[] proven = new int[2];
    int vetoed = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + LIVES; seed++) {
      BusyProducer producer = new BusyProducer(seed);
      for (Map.Entry<BusyProducer.Written, Match> each : producer.matches().entrySet()) {
        BusyProducer.Written truth = each.getKey();
        Match match = each.getValue();
        if (match.owners().isEmpty()
            || match.isCommit().equals(Optional.of(!truth.isCommit()))
            || (producer.isWhole && truth.hasMarker() && !match.mayLastToEnd())) {
          wrong.add(seed);
        }
        if (!truth.hasMarker()) {
          vetoed += match.isVetoed() ? 1 : 0;
          skipped[producer.isWhole ? 0 : 1]++;
          proven[producer.isWhole ? 0 : 1] += match.isCommit().isPresent() ? 1 : 0;
        }
      }
    }
    String counts =
        "outcomes of skipped markers: %d of %d proven in whole logs, and %d of %d in cut or compacted ones; %d vetoed"
            .formatted(proven[0], skipped[0], proven[1], skipped[1], vetoed);
    System.out.println(counts);
    assertEquals(Set.of(), wrong);
    assertTrue(vetoed < 0.02 * (proven[0] + proven[1]), counts);
    assertTrue(proven[0] > 0.8 * skipped[0] && proven[1] > 0.3 * skipped[1], counts);
  }

  @Test
  void neighboursProveOnlyTrueOutcomesOfMarkersThatCompactionHasRemoved() {
    int asked = 0;
    int proven = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + LIVES / 2; seed++) {
      for (var each : new BusyProducer(seed).outcomesAmongNeighbours().entrySet()) {
        asked++;
        if (each.getValue().isPresent()) {
          proven++;
          assertEquals(each.getKey().isCommit(), each.getValue().get().isCommit(), "seed " + seed);
        }
      }
    }
    String counts = "outcomes of removed markers: %d of %d proven".formatted(proven, asked);
    System.out.println(counts);
    assertTrue(proven > 0.3 * asked, counts);
  }

  @Test
  void aGapHeldAllThatCertainlyVanishedThereAndOnlyWhatPerhapsDid() {
    int vanished = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + LIVES / 4; seed++) {
      for (BusyProducer.Vanished gap : new BusyProducer(seed).vanished()) {
        vanished += gap.certain().size();
        assertTrue(gap.truly().containsAll(gap.certain()), "too many in seed " + seed);
        assertTrue(gap.possible().containsAll(gap.truly()), "too few in seed " + seed + ": " + gap);
      }
    }
    assertTrue(vanished > 0);
  }

  @Test
  void theMarkerBeforeAGapIsNotThatOfATransactionWhoseSkipIsLogged() {
    List<LoggedTransaction> sequence =
        IntStream.range(0, 3)
            .mapToObj(index ->
                new LoggedTransaction(
                    LoggedTransaction.Kind.REGISTERED,
                    index,
                    index < 2,
                    0,
                    0,
                    0,
                    LoggedTransaction.Protocol.OLDER,
                    new LoggedTransaction.Times(
                        0, 0, Time.EARLIEST, Time.LATEST, true, Long.MAX_VALUE)))
            .toList();
    TransactionAlignment alignment =
        new TransactionAlignment(
            sequence,
            List.of(
                new ProducerBatch(
                    ProducerBatch.Type.COMMIT, (short) 0, 5, 5, 0, 0, 0, -1, true, true),
                new ProducerBatch(
                    ProducerBatch.Type.ABORT, (short) 0, 9, 9, 0, 0, 2, -1, true, true)),
            LeaderChanges.UNKNOWN,
            -1);

    assertEquals(List.of(), alignment.vanishedAt(7, each -> false));
    assertEquals(sequence.subList(1, 2), alignment.vanishedAt(7, each -> each.index() == 1));
  }

  /**
   * The work is counted in reads of the coordinator's sequence. Equal intervals are the worst case.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 60})
  @Tag(Effort.LONG)
  void aMillionTransactionsTakeLinearWork(int jitterMs) {
    int count = jitterMs == 0 ? 100_000 : 1_000_000;
    long ofTenth = readsToAlign(count / 10, jitterMs);
    assertTrue(readsToAlign(count, jitterMs) < 12 * ofTenth);
  }

  /** All transactions are committed, except the last but one, whose marker is skipped. */
  private static long readsToAlign(int count, int jitterMs) {
    int[] delaysMs = new Random(1).ints(count, 0, jitterMs + 1).toArray();
    long[] reads = {0};
    List<LoggedTransaction> sequence =
        new AbstractList<>() {
          @Override
          public int size() {
            return count;
          }

          @Override
          public LoggedTransaction get(int index) {
            reads[0]++;
            long ms = 100L * index + delaysMs[index];
            return new LoggedTransaction(
                LoggedTransaction.Kind.REGISTERED,
                index,
                index != count - 2,
                0,
                0,
                0,
                LoggedTransaction.Protocol.OLDER,
                new LoggedTransaction.Times(
                    ms - 30, ms - 20, new Time(0, ms), new Time(0, ms + 10), true, 30));
          }
        };
    RecentBatches recent = new RecentBatches((after, before) -> false);
    long last = 2L * (count - 2);
    for (int offset = 0; offset <= last; offset++) {
      long ms = 100L * (offset / 2) + delaysMs[offset / 2] + 8005;
      recent.add(
          new ProducerEvent(
              1,
              offset % 2 == 0 ? ProducerEvent.Kind.DATA : ProducerEvent.Kind.COMMIT,
              1,
              (short) 0,
              offset,
              offset,
              ms,
              0,
              1),
          0);
    }
    List<ProducerBatch> batches = recent.finish();
    assertTrue(batches.size() < 200);
    Match match =
        new TransactionAlignment(sequence, batches, LeaderChanges.UNKNOWN, last)
            .of(new OffsetRange(last, last), () -> false);
    assertEquals(jitterMs == 0 ? Optional.empty() : Optional.of(false), match.isCommit());
    return reads[0];
  }
}
