package org.logdiff.analysis.diagnosis.transaction.sibling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.MarkerCertainty;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/** A healthy producer of the older protocol writes to partitions whose leaders' clocks differ. */
class TraceGroupsTest {
  private static final int TRANSACTIONS = 60;
  private static final int SEEDS = 40;

  private final List<LoggedTransaction> sequence = new ArrayList<>();
  private final List<Trace> traces = new ArrayList<>();

  @Test
  void theCoordinatorsLogPutsThePartsTogetherAtAnySkew() {
    for (int seed = 0; seed < SEEDS; seed++) {
      write(new Random(seed), false, TRANSACTIONS);
      List<WholeTransaction> all = grouped(sequence);
      assertEquals(TRANSACTIONS, all.size(), "seed " + seed);
      assertTrue(
          all.stream().allMatch(each -> each.isByOrder() && each.parts().size() == 3),
          "seed " + seed);
      all.forEach(this::assertTrueToProducer);
    }
  }

  @Test
  @Tag(Effort.SLOW)
  void pastTheLimitOfWorkOnlyTheLatestPartsAreJoinedByOrder() {
    write(new Random(1), false, 6000);
    List<WholeTransaction> all = grouped(sequence);
    all.forEach(this::assertTrueToProducer);
    Set<Long> joined =
        all.stream()
            .filter(WholeTransaction::isByOrder)
            .map(each -> each.parts().get(0).data().first() / 3)
            .collect(Collectors.toSet());
    assertTrue(joined.contains(5999L));
    assertFalse(joined.contains(0L));
  }

  @Test
  @Tag(Effort.SLOW)
  void timestampsGiveNoDataAnOutcomeAfterCompaction() {
    for (int seed = 0; seed < SEEDS; seed++) {
      write(new Random(seed), true, TRANSACTIONS);
      grouped(sequence).forEach(this::assertTrueToProducer);
      grouped(
              TransactionCoordinatorLog.readAll(EvidenceView.shared(), List.of(), 1)
                  .sequenceOf(1, traces.get(0).partition()))
          .forEach(this::assertTrueToProducer);
    }
  }

  @Test
  void markersThatOneTransactionLostInSeveralPartitionsCountOnce() {
    write(new Random(1), false, TRANSACTIONS);
    Lack lack = sequence.get(TRANSACTIONS - 1).isCommit() ? Lack.COMMIT : Lack.ABORT;
    List<LostMarker> lost = new ArrayList<>();
    for (int last = TRANSACTIONS - 1; last < traces.size(); last += TRANSACTIONS) {
      Trace ended = traces.get(last);
      traces.set(last, new Trace(ended.partition(), ended.broker(), ended.data(), null, false));
      lost.add(
          new LostMarker(
              ended.partition().toString(),
              ended.broker(),
              FindingKind.MARKER_LOST_ON_ALL_REPLICAS,
              lack,
              MarkerCertainty.onAllReplicas(lack, false),
              1L,
              null,
              ended.data().offsets(),
              null,
              "",
              "",
              "",
              Verdict.INCONSISTENT));
    }
    List<WholeTransaction> all =
        new TraceGroups(1, lost, partition -> sequence, -1).of(traces, Integer.MAX_VALUE);

    assertEquals(TRANSACTIONS, all.size());
    assertEquals(1, all.stream().filter(WholeTransaction::holdsInPart).count());
  }

  private List<WholeTransaction> grouped(List<LoggedTransaction> logged) {
    return new TraceGroups(1, List.of(), partition -> logged, -1).of(traces, Integer.MAX_VALUE);
  }

  private void assertTrueToProducer(WholeTransaction whole) {
    assertFalse(whole.holdsInPart(), whole::toString);
    Set<Integer> numbers =
        whole.parts().stream()
            .map(part -> (int) part.data().first() / 3)
            .collect(Collectors.toSet());
    assertTrue(!whole.isByOrder() || numbers.size() == 1, whole::toString);
    numbers.forEach(number ->
        assertEquals(sequence.get(number).isCommit(), whole.outcome() == Outcome.COMMITTED));
  }

  /** Each transaction takes three offsets of each partition. */
  private void write(Random random, boolean isCompacted, int count) {
    sequence.clear();
    traces.clear();
    long ms = 1_000_000;
    for (int index = 0; index < count; index++) {
      long beforeMs = ms;
      ms += 80 + random.nextInt(60);
      sequence.add(
          new LoggedTransaction(
              LoggedTransaction.Kind.REGISTERED,
              index,
              random.nextInt(3) > 0,
              0,
              0,
              0,
              LoggedTransaction.Protocol.OLDER,
              new LoggedTransaction.Times(
                  beforeMs,
                  beforeMs + 20,
                  new LoggedTransaction.Time(0, ms),
                  new LoggedTransaction.Time(0, ms + 10),
                  true,
                  ms - beforeMs)));
    }
    for (int partition = 0; partition < 3; partition++) {
      long skewMs = random.nextInt(8000) - 4000;
      for (LoggedTransaction each : sequence) {
        long offset = 3L * each.index();
        long sentMs = each.times().startMs();
        boolean hasGap = isCompacted && random.nextBoolean();
        traces.add(
            new Trace(
                new TopicPartition("foo", partition),
                "kafka1",
                new Trace.Data(
                    (short) 0,
                    new OffsetRange(offset, offset + (hasGap ? 0 : 1)),
                    sentMs,
                    sentMs,
                    new Trace.Place(0, -1, false),
                    0),
                new Trace.Marker(
                    each.isCommit(),
                    (short) 0,
                    offset + 2,
                    each.decidedMs() + 5 + skewMs,
                    null,
                    new Trace.Place(0, 0, hasGap)),
                !hasGap));
      }
    }
  }
}
