package org.logdiff.analysis.diagnosis.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

/** What is packed, and made anew when asked for, must be what was put in. */
class EventTableTest {
  private static final int HISTORIES = 200;
  private static final int PRODUCERS = 5;
  private static final int MOST_EVENTS = 300;
  private static final int REPLICAS = 3;

  private final PagePool memory = new PagePool(1);

  @Test
  void givesBackWhatWasPutIn() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      List<ProducerEvent> events = events(new Random(seed));
      try (EventTable table = new EventTable(memory)) {
        table.addAll(events);
        assertEquals(events, new ArrayList<>(table));
      }
    }
  }

  @Test
  void tablesThatAreTakenOverAreAsOneThatWasFilledAlone() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      Random random = new Random(seed);
      List<ProducerEvent> events = events(random);
      if (random.nextBoolean()) {
        events.add(random.nextInt(events.size()), events.remove(random.nextInt(events.size())));
      }
      try (EventTable alone = new EventTable(memory);
          EventTable joined = new EventTable(memory)) {
        alone.addAll(events);
        for (int from = 0; from < events.size(); ) {
          int to = Math.min(events.size(), from + random.nextInt(100));
          try (EventTable piece = new EventTable(memory)) {
            piece.addAll(events.subList(from, to));
            joined.takeOver(piece);
            assertEquals(0, piece.size());
          }
          from = to;
        }
        assertEquals(events, new ArrayList<>(joined));
        for (int i = 0; i < events.size(); i++) {
          assertEquals(events.get(i).producerId(), joined.producerId(i));
          assertEquals(events.get(i).firstOffset(), joined.firstOffset(i));
        }
        assertEquals(alone.isAscending(), joined.isAscending());
        long end = events.get(events.size() / 2).firstOffset();
        assertEquals(alone.surelyWithin(0, end), joined.surelyWithin(0, end));
      }
    }
  }

  @Test
  void keepsFieldsOfEveryWidthAcrossPages() {
    Random random = new Random(1);
    List<ProducerEvent> events = new ArrayList<>();
    for (int i = 0; i < 30_000; i++) {
      int shift = i / 300 % Long.SIZE;
      events.add(
          new ProducerEvent(
              random.nextInt() >> shift,
              ProducerEvent.Kind.DATA,
              random.nextLong() >> shift,
              (short) (random.nextInt() >> shift),
              random.nextLong() >> shift,
              random.nextLong() >> shift,
              random.nextLong() >> shift,
              random.nextInt() >> shift,
              random.nextInt() >> shift));
    }
    for (long budgetBytes : new long[] {1, 1L << 30}) {
      try (EventTable table = new EventTable(new PagePool(budgetBytes))) {
        table.addAll(events);
        assertEquals(events, new ArrayList<>(table));
      }
    }
  }

  @Test
  void tellsProducersApartAlsoWhereDamageHasMovedABatch() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      Random random = new Random(seed);
      List<ProducerEvent> events = events(random);
      events.add(random.nextInt(events.size()), events.remove(random.nextInt(events.size())));
      EventsByProducer byProducer =
          new EventsByProducer(
              indexed(events), EventTableTest::onFirstTwo, new EventTable.Numbers(0, 0), memory);
      for (long id = 0; id <= PRODUCERS; id++) {
        long producerId = id;
        List<ProducerEvent> expected =
            events.stream()
                .filter(event -> event.producerId() == producerId && (event.mask() & 3) != 0)
                .map(event -> event.withMask(event.mask() & 3))
                .sorted(Comparator.comparingLong(ProducerEvent::firstOffset))
                .toList();
        assertEquals(expected, new ArrayList<>(byProducer.of(producerId)));
      }
    }
  }

  @Test
  void namesOnlyEventsWithinSomeOffsets() {
    int named = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      Random random = new Random(seed);
      try (EventTable table = new EventTable(memory)) {
        table.addAll(events(random).stream().filter(ProducerEvent::isOfTransaction).toList());
        long start = (table.isEmpty() ? 0 : table.get(0).firstOffset()) + random.nextInt(20);
        long end = start + random.nextInt(5 * table.size() + 1);
        EventTable.Numbers within = table.surelyWithin(start, end);
        for (int number = within.from(); number < within.to(); number++, named++) {
          assertTrue(
              start <= table.get(number).firstOffset() && table.get(number).lastOffset() < end);
        }
      }
    }
    assertTrue(named > HISTORIES);
  }

  @Test
  void findsEachTransactionByItsData() {
    int found = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      List<ProducerEvent> events = events(new Random(seed));
      long end = events.get(events.size() - 1).lastOffset() + 1;
      TransactionLedger ledger =
          new TransactionLedger(
              indexed(events),
              java.util.Collections.nCopies(
                  REPLICAS, new ReplicaRange(0, end, false, List.of(), false)),
              OffsetRanges.coveringAll(1),
              DeletedBatches.NONE,
              CoordinatorWord.SILENT,
              (producerId, offset) -> Outcomes.Outcome.UNPROVEN,
              memory);
      long before = -1;
      long data = 0;
      for (ProducerTransaction transaction : ledger.transactions()) {
        assertTrue(transaction.firstOffset() > before);
        before = transaction.firstOffset();
        data += transaction.data().size();
        for (TransactionPart part : transaction.parts()) {
          assertEquals(transaction, ledger.transactionOf(part));
          for (DataRange range : part.data()) {
            assertEquals(part, ledger.partOf(part.producerId(), range.lastOffset()).orElseThrow());
            found++;
          }
        }
      }
      assertEquals(
          events.stream().filter(event -> event.kind() == ProducerEvent.Kind.DATA).count(), data);
    }
    assertTrue(found > HISTORIES);
  }

  static EventsByProducer indexed(List<ProducerEvent> events) {
    PagePool memory = new PagePool(1);
    EventTable table = new EventTable(memory);
    table.addAll(events);
    return new EventsByProducer(table, memory);
  }

  /** By offset, with gaps. */
  private static List<ProducerEvent> events(Random random) {
    ProducerEvent.Kind[] kinds = ProducerEvent.Kind.values();
    List<ProducerEvent> events = new ArrayList<>();
    long offset = random.nextLong(1L << 40);
    int count = 2 + random.nextInt(MOST_EVENTS);
    for (int i = 0; i < count; i++) {
      boolean isData = random.nextBoolean();
      int delta = isData ? random.nextInt(10) : 0;
      events.add(
          new ProducerEvent(
              1 + random.nextInt((1 << REPLICAS) - 1),
              isData ? ProducerEvent.Kind.DATA : kinds[random.nextInt(kinds.length)],
              random.nextInt(PRODUCERS),
              (short) random.nextInt(3),
              offset,
              offset + delta,
              random.nextLong(),
              random.nextInt(),
              random.nextInt(delta + 2)));
      offset += delta + 1 + random.nextInt(3);
    }
    return events;
  }

  private static int onFirstTwo(ProducerEvent event) {
    int mask = event.mask() & 3;
    return mask == 0 ? EventsByProducer.LEFT_OUT : mask;
  }
}
