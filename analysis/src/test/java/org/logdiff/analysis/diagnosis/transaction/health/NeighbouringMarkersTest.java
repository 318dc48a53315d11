package org.logdiff.analysis.diagnosis.transaction.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent.Kind;

class NeighbouringMarkersTest {
  private static ProducerEvent event(long offset, Kind kind) {
    return new ProducerEvent(1, kind, offset, (short) 0, offset, offset, 1000 + offset, -1, 1);
  }

  @Test
  void theAnswersDoNotDependOnEarlierQuestions() {
    Random random = new Random(1);
    for (int log = 0; log < 100; log++) {
      List<ProducerEvent> events =
          LongStream.range(0, 30)
              .filter(_ -> random.nextBoolean())
              .mapToObj(offset -> event(offset, random.nextInt(4) == 0 ? Kind.COMMIT : Kind.DATA))
              .toList();
      List<ProducerEvent> ends = events.stream().filter(each -> each.kind().isEnd()).toList();
      NeighbouringMarkers markers = new NeighbouringMarkers(events, ends::contains);
      for (long offset : random.longs(40, 0, 31).toArray()) {
        assertEquals(
            ends.stream()
                .filter(end -> end.firstOffset() < offset)
                .mapToLong(ProducerEvent::lastTimestamp)
                .max()
                .orElse(-1),
            markers.beforeMs(offset));
        assertEquals(
            ends.stream()
                .filter(end -> end.firstOffset() > offset)
                .mapToLong(ProducerEvent::lastTimestamp)
                .min()
                .orElse(-1),
            markers.afterMs(offset));
      }
    }
  }

  @Test
  void theBatchesOfManyOpenTransactionsAreSearchedOnce() {
    List<ProducerEvent> events =
        LongStream.range(0, 10_000).mapToObj(offset -> event(offset, Kind.DATA)).toList();
    AtomicLong searched = new AtomicLong();
    NeighbouringMarkers markers =
        new NeighbouringMarkers(
            events,
            _ -> {
              searched.incrementAndGet();
              return false;
            });

    for (ProducerEvent open : events) {
      assertEquals(-1, markers.beforeMs(open.firstOffset()));
      assertEquals(-1, markers.afterMs(open.lastOffset()));
    }

    assertTrue(searched.get() <= events.size(), searched + " batches");
  }
}
