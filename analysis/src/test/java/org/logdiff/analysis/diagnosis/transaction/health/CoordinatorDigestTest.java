package org.logdiff.analysis.diagnosis.transaction.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.format.internal.TransactionLogRecord;

class CoordinatorDigestTest {
  private static final byte ONGOING = 1;
  private static final byte PREPARE_ABORT = 3;
  private static final byte COMPLETE_ABORT = 5;
  private static final long PRODUCER_ID = 7;

  @Test
  void aProducerInTwoPartitionsKeepsTheAbortsOfBoth() {
    CoordinatorDigest one = new CoordinatorDigest();
    one.accept(state(COMPLETE_ABORT, 2, 1_000, 1_900));
    CoordinatorDigest other = new CoordinatorDigest();
    other.accept(state(ONGOING, 1, 1_000, 1_000));
    other.accept(state(PREPARE_ABORT, 2, 1_000, 1_100));
    other.accept(state(PREPARE_ABORT, 9, 50_000, 50_100));

    one.add(other);

    assertEquals(1_100, one.causeOf(PRODUCER_ID, 1, 2_000).orElseThrow().decidedMs());
    assertEquals(50_100, one.causeOf(PRODUCER_ID, 8, 50_200).orElseThrow().decidedMs());
    assertEquals(1, one.protocol2From(PRODUCER_ID));
  }

  private static TransactionLogRecord.State state(
      byte status, int epoch, long startMs, long writtenMs) {
    return new TransactionLogRecord.State(
        "app",
        (short) 1,
        PRODUCER_ID,
        -1,
        -1,
        (short) epoch,
        (short) -1,
        60_000,
        status,
        List.of(),
        writtenMs,
        startMs,
        (short) 2,
        List.of());
  }
}
