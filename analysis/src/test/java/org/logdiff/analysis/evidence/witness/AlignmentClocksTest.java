package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.leaderless.RecentBatches;
import org.logdiff.analysis.evidence.witness.alignment.LeaderChanges;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Time;
import org.logdiff.analysis.evidence.witness.alignment.Match;
import org.logdiff.analysis.evidence.witness.alignment.TransactionAlignment;
import org.logdiff.analysis.report.OffsetRange;

/** Coordinators with different clocks, leaders that are cut off, and the veto of the times. */
class AlignmentClocksTest {
  private static final LeaderChanges CUT_OFF =
      new LeaderChanges() {
        @Override
        public boolean hasOutlivedFencing(int epoch) {
          return epoch == 0;
        }
      };

  /** An older client's transactions, whose records have no useful timestamps. */
  private static final class Life {
    final List<LoggedTransaction> sequence = new ArrayList<>();
    final RecentBatches recent;
    final Random random;
    final long leaderAheadMs;
    long nowMs = 1_000_000_000;
    long offset;
    int coordinatorEpoch;
    long coordinatorAheadMs;

    Life(long seed, boolean isLogStartGone) {
      random = new Random(seed * 0x9E3779B97F4A7C15L);
      leaderAheadMs = random.nextBoolean() ? 0 : random.nextInt(16_000) - 8000;
      recent = new RecentBatches((after, before) -> isLogStartGone && after < 0);
    }

    /** Only the coordinator's entries. */
    Life logs(Boolean isCommit) {
      long startMs = nowMs + coordinatorAheadMs;
      nowMs += 100 + random.nextInt(900);
      long endMs = nowMs + coordinatorAheadMs;
      sequence.add(
          new LoggedTransaction(
              LoggedTransaction.Kind.REGISTERED,
              sequence.size(),
              isCommit,
              0,
              0,
              isCommit == null ? -1 : 0,
              LoggedTransaction.Protocol.OLDER,
              new LoggedTransaction.Times(
                  startMs,
                  startMs,
                  new Time(coordinatorEpoch, isCommit == null ? startMs : endMs - 10),
                  new Time(coordinatorEpoch, endMs),
                  isCommit != null,
                  Long.MAX_VALUE)));
      return this;
    }

    Life skips(boolean isCommit) {
      return appends(ProducerEvent.Kind.DATA, -1).logs(isCommit);
    }

    Life ends(boolean isCommit) {
      return skips(isCommit)
          .appends(
              isCommit ? ProducerEvent.Kind.COMMIT : ProducerEvent.Kind.ABORT,
              nowMs - 5 + leaderAheadMs);
    }

    Life commits(int count) {
      IntStream.range(0, count).forEach(any -> ends(true));
      return this;
    }

    Life appends(ProducerEvent.Kind kind, long ms) {
      recent.add(
          new ProducerEvent(
              1, kind, 1, (short) 0, offset, offset, ms, kind.isEnd() ? coordinatorEpoch : -1, 1),
          0);
      offset++;
      return this;
    }

    Match matchAt(long data, LeaderChanges changes) {
      return new TransactionAlignment(sequence, recent.finish(), changes, offset)
          .of(new OffsetRange(data, data), () -> false);
    }
  }

  /** The first transactions have left the partition, so only the markers' intervals count them. */
  @Test
  void eachCoordinatorHasAClockOfItsOwn() {
    for (int seed = 0; seed < 40; seed++) {
      Life life = new Life(seed, true);
      IntStream.range(0, 20).forEach(any -> life.logs(true));
      life.commits(8);
      life.coordinatorEpoch++;
      life.coordinatorAheadMs = seed % 2 == 0 ? 3_600_000 : -3_600_000;
      life.commits(8).skips(false);
      assertEquals(
          Optional.of(false),
          life.matchAt(life.offset - 1, LeaderChanges.UNKNOWN).isCommit(),
          "seed " + seed);
    }
  }

  @Test
  void aTimeOfAnotherCoordinatorDoesNotRuleOutATransaction() {
    Life life = new Life(1, true);
    IntStream.range(0, 20).forEach(any -> life.logs(true));
    life.coordinatorEpoch++;
    // A single marker has no interval, so only its coordinator epoch rules out the earlier commits.
    life.commits(1).skips(false);
    assertEquals(Optional.of(false), life.matchAt(2, LeaderChanges.UNKNOWN).isCommit());
  }

  @Test
  void theLastDataOfALeaderThatWasCutOffCanBeOfSeveralTransactions() {
    Supplier<Life> life = () -> new Life(1, false).commits(3).skips(false).skips(true);
    assertEquals(Optional.of(false), life.get().matchAt(6, LeaderChanges.UNKNOWN).isCommit());
    assertEquals(Optional.empty(), life.get().matchAt(6, CUT_OFF).isCommit());
  }

  @Test
  void aLeaderThatWasCutOffCanWriteTheMarkerAfterASkippedOne() {
    Life life = new Life(1, false).commits(3).skips(true).logs(false);
    life.appends(ProducerEvent.Kind.ABORT, life.nowMs - 5 + life.leaderAheadMs);
    Match match = life.matchAt(6, CUT_OFF);
    assertEquals(List.of(life.sequence.get(3)), match.owners());
    assertFalse(match.mayLastToEnd());
  }

  /** The sequence counts an Ongoing entry whose append has timed out. */
  @Test
  void theTimesAloneStopEveryOutcomeThatAMiscountHasReversed() {
    int reversed = 0;
    for (int seed = 0; seed < 400; seed++) {
      Life life = new Life(seed, false);
      boolean isCommit = life.random.nextBoolean();
      life.commits(1 + life.random.nextInt(20)).logs(null);
      for (int left = 1 + life.random.nextInt(5); left > 0; left--) {
        life.ends(!isCommit);
      }
      Match match = life.skips(isCommit).matchAt(life.offset - 1, LeaderChanges.UNKNOWN);
      reversed +=
          match.owners().stream()
                  .allMatch(each -> Boolean.valueOf(!isCommit).equals(each.isCommit()))
              ? 1
              : 0;
      assertNotEquals(Optional.of(!isCommit), match.isCommit(), "seed " + seed);
    }
    System.out.println("reversed outcomes, all vetoed: " + reversed);
    assertTrue(reversed > 200, "reversed: " + reversed);
  }
}
