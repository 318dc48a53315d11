package org.logdiff.analysis.diagnosis.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.transaction.Outcomes.Outcome;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent.Kind;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Confidence;

/**
 * A transaction that the ledger takes out of question is never judged. So to judge it all the same
 * must find nothing, whatever the batches, the gaps, the ranges and the coordinator's word.
 */
class PlainEndsTest {
  private static final int HISTORIES = 2000;
  private static final int BATCHES = 40;
  private static final int REPLICAS = 3;
  private static final int ALL = (1 << REPLICAS) - 1;

  private int plain;
  private int questioned;

  @Test
  void nothingIsLostOrDisputedOfWhatIsNotInQuestion() throws IOException {
    for (int seed = 0; seed < HISTORIES; seed++) {
      check(new Random(seed), "seed " + seed);
    }
    assertTrue(plain > HISTORIES && questioned > HISTORIES, plain + " and " + questioned);
  }

  private void check(Random random, String seed) throws IOException {
    OffsetRanges gaps = OffsetRanges.coveringAll(BATCHES);
    List<ProducerEvent> events = events(random, gaps);
    long end = events.get(events.size() - 1).lastOffset() + 1;
    List<ReplicaRange> ranges = new ArrayList<>();
    for (int r = 0; r < REPLICAS; r++) {
      ranges.add(
          new ReplicaRange(random.nextInt(9), end - random.nextInt(9), false, List.of(), false));
    }
    long[] cleanedTo = random.longs(REPLICAS, 0, end / 2).toArray();
    TransactionLedger ledger =
        new TransactionLedger(
            EventTableTest.indexed(events),
            ranges,
            gaps,
            DeletedBatches.NONE,
            PlainEndsTest::arbitraryDecision,
            (producerId, offset) -> Outcomes.Outcome.UNPROVEN,
            new PagePool(1));
    MarkerJudge judge =
        new MarkerJudge(
            ledger,
            ranges,
            Collections.nCopies(REPLICAS, List.of()),
            Collections.nCopies(REPLICAS, LeaderEpochs.NONE));
    Set<ProducerTransaction> inQuestion = new HashSet<>();
    ledger.forEachInQuestion(1, cleanedTo, (number, transaction) -> inQuestion.add(transaction));
    questioned += inQuestion.size();
    for (ProducerTransaction transaction : ledger.transactions()) {
      if (!inQuestion.contains(transaction)) {
        plain++;
        assertEquals(List.of(), judge.losses(transaction), seed);
        assertEquals(1, transaction.parts().size(), seed);
        checkOutcome(ledger, transaction.parts().get(0), cleanedTo, seed);
      }
    }
  }

  private static void checkOutcome(
      TransactionLedger ledger, TransactionPart part, long[] cleanedTo, String seed) {
    assertEquals(part.outcome(), ledger.noted(part.producerId(), part.lastOffset()), seed);
    assertEquals(null, ledger.noted(part.producerId(), part.lastOffset() + 1), seed);
    for (int r = 0; r < REPLICAS; r++) {
      if ((part.holders() & 1 << r) != 0) {
        boolean isCommit = ledger.decidingOn(r, part).orElseThrow().kind() == Kind.COMMIT;
        assertEquals(isCommit ? Outcome.COMMITTED : Outcome.ABORTED, part.outcome(), seed);
        assertTrue(isCommit || cleanedTo[r] <= part.lastOffset(), seed);
      }
    }
  }

  /** Mostly orderly; now and then a gap, or replicas with different batches at an offset. */
  private static List<ProducerEvent> events(Random random, OffsetRanges gaps) {
    List<ProducerEvent> events = new ArrayList<>();
    short[] epochs = new short[2];
    long offset = 0;
    for (int i = 0; i < BATCHES; i++) {
      int mask = random.nextInt(4) > 0 ? ALL : 1 + random.nextInt(ALL);
      int producer = random.nextInt(epochs.length);
      epochs[producer] += (short) (random.nextInt(5) == 0 ? 1 + random.nextInt(2) : 0);
      ProducerEvent event = event(random, mask, producer, epochs[producer], offset);
      events.add(event);
      if (mask != ALL && random.nextBoolean()) {
        events.add(event(random, ALL & ~mask, producer, epochs[producer], offset));
      }
      offset = event.lastOffset() + 1;
      if (random.nextInt(10) == 0) {
        gaps.add(offset, offset);
        offset++;
      }
    }
    events.sort(
        Comparator.comparingLong(ProducerEvent::firstOffset)
            .thenComparingLong(ProducerEvent::lastOffset)
            .thenComparing(ProducerEvent::kind));
    return events;
  }

  private static ProducerEvent event(
      Random random, int mask, int producer, short epoch, long offset) {
    Kind[] kinds = {
      Kind.DATA, Kind.DATA, Kind.DATA, Kind.DATA, Kind.COMMIT, Kind.ABORT, Kind.GRAVESTONE
    };
    Kind kind = kinds[random.nextInt(kinds.length)];
    int delta = kind == Kind.DATA ? random.nextInt(3) : 0;
    return new ProducerEvent(
        mask, kind, producer, epoch, offset, offset + delta, offset, -1, random.nextInt(delta + 2));
  }

  private static Optional<CoordinatorWord.Decision> arbitraryDecision(
      long producerId, short epoch, long firstMs, long lastMs) {
    return lastMs % 3 == 0
        ? Optional.empty()
        : Optional.of(
            new CoordinatorWord.Decision(
                lastMs % 3 == 1,
                "decided",
                Confidence.values()[(int) (firstMs % Confidence.values().length)],
                List.of(),
                List.of(),
                OptionalLong.empty(),
                OptionalLong.empty()));
  }
}
