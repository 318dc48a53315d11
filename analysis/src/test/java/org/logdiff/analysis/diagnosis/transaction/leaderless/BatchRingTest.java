package org.logdiff.analysis.diagnosis.transaction.leaderless;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;

class BatchRingTest {
  @Test
  void theLastBatchesComeBackAndDroppedOnesCountAsAGap() {
    Random random = new Random(1);
    BatchRing ring = new BatchRing(11);
    List<ProducerBatch> expected = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      assertEquals(expected, ring.toList());
      ProducerBatch batch =
          new ProducerBatch(
              ProducerBatch.Type.values()[random.nextInt(4)],
              (short) random.nextInt(),
              random.nextLong(),
              random.nextLong(),
              random.nextLong(),
              random.nextLong(),
              random.nextInt(),
              random.nextInt(),
              random.nextBoolean(),
              random.nextBoolean());
      ring.add(batch);
      expected.add(batch);
      if (expected.size() > 11) {
        expected.remove(0);
        expected.set(0, expected.get(0).afterGap());
      }
    }
  }
}
