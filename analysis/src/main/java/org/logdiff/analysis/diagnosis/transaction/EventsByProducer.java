package org.logdiff.analysis.diagnosis.transaction;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.replica.key.PagePool;

/**
 * An index of an {@link EventTable}: the events of each producer, by offset. It takes four bytes
 * off the heap for each event, and twelve on it for each producer. Producers are numbered by
 * ascending id, and events by the producer and then by offset: such a number is a place.
 */
public final class EventsByProducer implements AutoCloseable {
  /** Not the replicas of an event, but that it is left out. */
  static final int LEFT_OUT = -1;

  private final EventTable events;
  private final long[] producerIds;

  /** Where each producer's events begin among the places, and where the last one's end. */
  private final int[] starts;

  /** By place: the event's number in the table. */
  private final PagedInts numbers;

  /** Null if all are plain. */
  private final ToIntFunction<ProducerEvent> counting;

  /** Those that count as they are. */
  private final EventTable.Numbers plain;

  /**
   * @param events must stay as they are until this is closed
   */
  public EventsByProducer(EventTable events, PagePool memory) {
    this.events = events;
    counting = null;
    plain = new EventTable.Numbers(0, events.size());
    ProducerCounts counts = new ProducerCounts();
    for (int i = 0; i < events.size(); i++) {
      counts.add(events.producerId(i));
    }
    producerIds = counts.ids();
    starts = new int[producerIds.length + 1];
    for (int p = 0; p < producerIds.length; p++) {
      starts[p + 1] = starts[p] + counts.of(producerIds[p]);
    }
    numbers = new PagedInts(events.size(), memory);
    int[] next = starts.clone();
    for (int i = 0; i < events.size(); i++) {
      numbers.set(next[numberOf(events.producerId(i))]++, i);
    }
    for (int p = 0; p < producerIds.length && !events.isAscending(); p++) {
      sort(starts[p], starts[p + 1]);
    }
  }

  private void sort(int from, int to) {
    int[] sorted = IntStream.range(from, to).map(numbers::get).toArray();
    OffsetOrder.sort(sorted, 0, sorted.length, events::firstOffset);
    for (int i = 0; i < sorted.length; i++) {
      numbers.set(from + i, sorted[i]);
    }
  }

  /**
   * Some of the events of another one, which may be closed afterwards.
   *
   * @param counting the replicas on which an event counts, as a mask, or {@link #LEFT_OUT}
   * @param plain those that it leaves as they are
   */
  EventsByProducer(
      EventsByProducer all,
      ToIntFunction<ProducerEvent> counting,
      EventTable.Numbers plain,
      PagePool memory) {
    this.events = all.events;
    this.plain = plain;
    this.counting = counting;
    numbers = new PagedInts(events.size(), memory);
    long[] ids = new long[all.producerCount()];
    int[] begins = new int[ids.length + 1];
    int producers = 0;
    for (int p = 0; p < ids.length; p++) {
      int end = keep(all, p, begins[producers]);
      if (end > begins[producers]) {
        ids[producers++] = all.producerIds[p];
        begins[producers] = end;
      }
    }
    producerIds = Arrays.copyOf(ids, producers);
    starts = Arrays.copyOf(begins, producers + 1);
  }

  /** Puts a producer's events that count from a place on, and gives the place after them. */
  private int keep(EventsByProducer all, int producer, int from) {
    int to = from;
    for (int place = all.starts[producer]; place < all.starts[producer + 1]; place++) {
      int number = all.numbers.get(place);
      if (plain.contains(number) || counting.applyAsInt(events.get(number)) != LEFT_OUT) {
        numbers.set(to++, number);
      }
    }
    return to;
  }

  /** What this is an index of. */
  EventTable table() {
    return events;
  }

  /** The events of all producers together. */
  public List<ProducerEvent> byOffset() {
    return events;
  }

  int producerCount() {
    return producerIds.length;
  }

  long producerId(int number) {
    return producerIds[number];
  }

  /** Negative if there is no event of the producer. */
  int numberOf(long producerId) {
    return Arrays.binarySearch(producerIds, producerId);
  }

  /** Place of a producer's first event; for one above the last number, the number of places. */
  int startOf(int number) {
    return starts[number];
  }

  /** Number of the producer whose event is at a place. */
  int producerAt(int place) {
    int found = Arrays.binarySearch(starts, place);
    return found >= 0 ? found : -found - 2;
  }

  /** Number in the table of the event at a place. */
  int numberAt(int place) {
    return numbers.get(place);
  }

  /** A view, for one thread; empty for a producer without events. */
  OfProducer of(long producerId) {
    int number = numberOf(producerId);
    return number < 0 ? new OfProducer(0, 0) : new OfProducer(starts[number], starts[number + 1]);
  }

  /** As {@link #of}, for other packages. */
  public List<ProducerEvent> batchesOf(long producerId) {
    return of(producerId);
  }

  /**
   * Tells what a replica has of each producer from its last full marker on, producer by producer.
   * Whatever lies before that marker is closed there.
   */
  void forEachFromLastEnd(int replica, Consumer<ProducerEvent> visitor) {
    for (int p = 0; p < producerIds.length; p++) {
      List<ProducerEvent> ofProducer = new OfProducer(starts[p], starts[p + 1]);
      int from = ofProducer.size() - 1;
      while (from > 0
          && !(ofProducer.get(from).isOn(replica) && ofProducer.get(from).kind().isEnd())) {
        from--;
      }
      for (int i = from; i < ofProducer.size(); i++) {
        if (ofProducer.get(i).isOn(replica)) {
          visitor.accept(ofProducer.get(i));
        }
      }
    }
  }

  /**
   * Visits the transactions that are open at some offsets or at the log end, producer by producer.
   * Each begins with the marker before it and that marker's last data, and ends with its own
   * marker.
   *
   * @param nextOffset gives the lowest of those offsets above an offset, or else the largest long
   */
  public void forEachOpenAt(LongUnaryOperator nextOffset, Consumer<ProducerEvent> visitor) {
    for (int p = 0; p < producerIds.length; p++) {
      OfProducer own = new OfProducer(starts[p], starts[p + 1]);
      int visited = 0;
      for (int i = 0; i < own.size() && producerIds[p] >= 0; i++) {
        i = Math.max(i, own.firstAbove(nextOffset.applyAsLong(own.get(i).firstOffset()) - 1) - 1);
        if (own.isData(i)) {
          int from = i;
          while (from > visited && own.isData(from - 1)) {
            from--;
          }
          while (i < own.size() - 1 && own.isData(i)) {
            i++;
          }
          own.subList(Math.max(visited, from - 2), i + 1).forEach(visitor);
          visited = i + 1;
        }
      }
    }
  }

  /**
   * The producers whose first data at or above one of some ascending offsets has no marker before
   * data of a higher producer epoch.
   */
  public Set<Long> withUnendedEpochFrom(Collection<Long> offsets) {
    Set<Long> found = new HashSet<>();
    for (int p = 0; p < producerIds.length; p++) {
      OfProducer own = new OfProducer(starts[p], starts[p + 1]);
      int next = 0;
      for (long offset : offsets) {
        int first = Math.max(next, own.firstAbove(offset - 1));
        next = first;
        while (next < own.size() && own.isData(next)) {
          next++;
        }
        if (next > first && own.get(first).producerEpoch() < own.get(next - 1).producerEpoch()) {
          found.add(producerIds[p]);
        }
      }
    }
    return found;
  }

  /** Visits all batches of some producers, producer by producer. */
  public void forEachOf(LongPredicate isWanted, Consumer<ProducerEvent> visitor) {
    for (int p = 0; p < producerIds.length; p++) {
      if (producerIds[p] >= 0 && isWanted.test(producerIds[p])) {
        new OfProducer(starts[p], starts[p + 1]).forEach(visitor);
      }
    }
  }

  @Override
  public void close() {
    numbers.close();
  }

  /** The events of a producer. To ask for the same one again costs nothing. */
  final class OfProducer extends AbstractList<ProducerEvent> implements RandomAccess {
    private final int from;
    private final int to;
    private int latestIndex = -1;
    private ProducerEvent latest;

    private OfProducer(int from, int to) {
      this.from = from;
      this.to = to;
    }

    @Override
    public ProducerEvent get(int index) {
      if (index != latestIndex) {
        int number = numbers.get(from + index);
        ProducerEvent event = events.get(number);
        latest = plain.contains(number) ? event : event.withMask(counting.applyAsInt(event));
        latestIndex = index;
      }
      return latest;
    }

    private boolean isData(int index) {
      return get(index).kind() == ProducerEvent.Kind.DATA;
    }

    /** Index of the first that starts above an offset. */
    int firstAbove(long offset) {
      return ProducerEvents.firstAbove(
          size(), i -> events.firstOffset(numbers.get(from + i)), offset);
    }

    @Override
    public int size() {
      return to - from;
    }
  }
}
