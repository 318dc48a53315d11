package org.logdiff.analysis.evidence.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class LeaderEpochsTest {
  private static final LeaderEpochs EPOCHS =
      new LeaderEpochs(
          List.of(
              new LeaderEpochs.Entry(0, 3),
              new LeaderEpochs.Entry(2, 10),
              new LeaderEpochs.Entry(5, 10_000_000_000L)));

  @Test
  void anEpochHoldsFromItsStartToTheNext() {
    assertEquals(OptionalInt.empty(), EPOCHS.epochAt(2));
    assertEquals(OptionalInt.of(0), EPOCHS.epochAt(3));
    assertEquals(OptionalInt.of(0), EPOCHS.epochAt(9));
    assertEquals(OptionalInt.of(2), EPOCHS.epochAt(10));
    assertEquals(OptionalInt.of(2), EPOCHS.epochAt(9_999_999_999L));
    assertEquals(OptionalInt.of(5), EPOCHS.epochAt(10_000_000_000L));
    assertEquals(OptionalInt.of(5), EPOCHS.epochAt(Long.MAX_VALUE));
  }

  /** Entries below a log start are dropped, which a crash can put back. */
  @Test
  void belowTheFirstEntryNoLaterEpochCanBe() {
    LeaderEpochs cut = new LeaderEpochs(List.of(new LeaderEpochs.Entry(2, 10)));
    assertTrue(cut.allows(1, 3));
    assertTrue(cut.allows(2, 3));
    assertFalse(cut.allows(3, 3));
    assertFalse(cut.allows(1, 10));
    assertTrue(cut.allows(2, 11));
    assertFalse(LeaderEpochs.NONE.allows(0, 0));
  }

  @Test
  void theLatestIsTheLastEntry() {
    assertEquals(OptionalInt.of(5), EPOCHS.latest());
    assertEquals(OptionalInt.empty(), LeaderEpochs.NONE.latest());
    assertEquals(OptionalInt.empty(), LeaderEpochs.NONE.epochAt(0));
  }

  @Test
  void ofTwoEpochsThatStartAtOneOffsetTheLaterHolds() {
    LeaderEpochs epochs =
        new LeaderEpochs(List.of(new LeaderEpochs.Entry(1, 4), new LeaderEpochs.Entry(2, 4)));
    assertEquals(OptionalInt.of(2), epochs.epochAt(4));
  }
}
