package org.logdiff.analysis.diagnosis.transaction;

import java.nio.ByteBuffer;

/**
 * Some events that follow each other, as rows of equal length in a page, so that any field of any
 * event is read at once. A field is stored as what it is above its least value among these events,
 * in as few bytes as the largest needs: in none, if it is the same in all.
 */
final class PackedEvents {
  /** More than any row takes, with the bytes that are read and written behind it. */
  static final int MOST_BYTES = 64;

  private static final int MASK = 0;
  private static final int KIND = 1;
  private static final int PRODUCER_ID = 2;
  private static final int PRODUCER_EPOCH = 3;
  private static final int FIRST_OFFSET = 4;
  private static final int LAST_OFFSET_DELTA = 5;
  private static final int LAST_TIMESTAMP = 6;
  private static final int COORDINATOR_EPOCH = 7;
  private static final int RECORDS_COUNT = 8;
  private static final int FIELDS = 9;

  private static final ProducerEvent.Kind[] KINDS = ProducerEvent.Kind.values();

  /** By a count of bytes: their bits. */
  private static final long[] BITS = {
    0, -1L >>> 56, -1L >>> 48, -1L >>> 40, -1L >>> 32, -1L >>> 24, -1L >>> 16, -1L >>> 8, -1L
  };

  private final long[] least = new long[FIELDS];

  /** Where each field begins in a row, and where the last one ends. */
  private final byte[] starts = new byte[FIELDS + 1];

  private final ByteBuffer page;
  private final int at;

  /** Finds room in a page. */
  interface Room {
    /** A page in little-endian order whose position is moved past so many bytes. */
    ByteBuffer of(int bytes);
  }

  /**
   * @param scratch from {@link #scratchFor}
   */
  PackedEvents(ProducerEvent[] events, long[] scratch, Room room) {
    for (int i = 0; i < events.length; i++) {
      spread(events[i], scratch, i * FIELDS);
    }
    for (int field = 0; field < FIELDS; field++) {
      starts[field + 1] = (byte) (starts[field] + measure(field, scratch, events.length));
    }
    int bytes = events.length * starts[FIELDS];
    page = room.of(bytes);
    at = page.position() - bytes;
    for (int i = 0; i < events.length; i++) {
      write(i, scratch);
    }
  }

  static long[] scratchFor(int events) {
    return new long[events * FIELDS];
  }

  private static void spread(ProducerEvent event, long[] values, int from) {
    values[from + MASK] = event.mask();
    values[from + KIND] = event.kind().ordinal();
    values[from + PRODUCER_ID] = event.producerId();
    values[from + PRODUCER_EPOCH] = event.producerEpoch();
    values[from + FIRST_OFFSET] = event.firstOffset();
    values[from + LAST_OFFSET_DELTA] = event.lastOffset() - event.firstOffset();
    values[from + LAST_TIMESTAMP] = event.lastTimestamp();
    values[from + COORDINATOR_EPOCH] = event.coordinatorEpoch();
    values[from + RECORDS_COUNT] = event.recordsCount();
  }

  /** Notes a field's least value, and gives the bytes that it needs. Differences wrap around. */
  private int measure(int field, long[] values, int count) {
    long lowest = Long.MAX_VALUE;
    long highest = Long.MIN_VALUE;
    for (int i = field; i < count * FIELDS; i += FIELDS) {
      lowest = Math.min(lowest, values[i]);
      highest = Math.max(highest, values[i]);
    }
    least[field] = lowest;
    return Long.BYTES - Long.numberOfLeadingZeros(highest - lowest) / Byte.SIZE;
  }

  /** Each field is written with zeros behind it, and the next one over these. */
  private void write(int number, long[] values) {
    int row = row(number);
    for (int field = 0; field < FIELDS; field++) {
      page.putLong(row + starts[field], values[number * FIELDS + field] - least[field]);
    }
  }

  ProducerEvent get(int number) {
    int row = row(number);
    long firstOffset = read(row, FIRST_OFFSET);
    return new ProducerEvent(
        (int) read(row, MASK),
        KINDS[(int) read(row, KIND)],
        read(row, PRODUCER_ID),
        (short) read(row, PRODUCER_EPOCH),
        firstOffset,
        firstOffset + read(row, LAST_OFFSET_DELTA),
        read(row, LAST_TIMESTAMP),
        (int) read(row, COORDINATOR_EPOCH),
        (int) read(row, RECORDS_COUNT));
  }

  long producerId(int number) {
    return read(row(number), PRODUCER_ID);
  }

  long firstOffset(int number) {
    return read(row(number), FIRST_OFFSET);
  }

  private int row(int number) {
    return at + number * starts[FIELDS];
  }

  private long read(int row, int field) {
    int start = starts[field];
    return least[field] + (page.getLong(row + start) & BITS[starts[field + 1] - start]);
  }
}
