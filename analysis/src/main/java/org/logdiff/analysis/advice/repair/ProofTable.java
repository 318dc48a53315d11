package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.format.batch.Record;

/** One round of a {@link RepairProof}: a row off the heap for each key in a part of the keys. */
final class ProofTable implements AutoCloseable {
  /** The columns have the source's last record, and what the present replica makes of the key. */
  private static final int OFFSET = 0;

  private static final int DIGEST = 1;
  private static final int SERVED = 2;
  private static final int COLUMNS = 3;

  /** The columns and the key's hash, and up to four slots of the index. */
  private static final int ROW_BYTES = (COLUMNS + 2 + 4) * Long.BYTES;

  private static final int FIRST_CAPACITY = 1 << 10;
  private static final int MOST_ROWS = 1 << 29;
  private static final long NO_RECORD = 0;
  private static final long RIGHT = 1;
  private static final long WRONG = 2;

  private final BackupRecords records;
  private final Part part;
  private final PagePool pool;
  private final long mostRows;
  private final LongTable rows;
  private final BitSet failed = new BitSet();
  private final BitSet expired = new BitSet();
  private final Map<Integer, Long> failures = new TreeMap<>();
  private KeyIndex index;
  private int capacity = FIRST_CAPACITY;
  private boolean isFull;

  /** The keys whose hashes have these bits. */
  record Part(long mask, long bits) {
    static final Part ALL = new Part(0, 0);

    List<Part> halves() {
      return List.of(new Part(2 * mask + 1, bits), new Part(2 * mask + 1, bits + mask + 1));
    }

    boolean has(KeyHash key) {
      return (key.high() & mask) == bits;
    }
  }

  /** The counts of all rounds. */
  static final class Tally {
    final Map<Integer, Long> failures = new TreeMap<>();
    long proven;
    long expired;
  }

  ProofTable(BackupRecords records, Part part, PagePool pool, long memoryBytes) {
    this.records = records;
    this.part = part;
    this.pool = pool;
    mostRows = Math.clamp(memoryBytes / ROW_BYTES, FIRST_CAPACITY, MOST_ROWS);
    rows = new LongTable(pool, COLUMNS);
    index = new KeyIndex(pool, capacity);
  }

  /** Returns false if the keys do not fit. */
  boolean compare(List<Integer> brokers) throws IOException {
    records.readBackup(record -> {
      int row = rowOf(record);
      if (row >= 0) {
        rows.set(row, OFFSET, record.offset());
        rows.set(row, DIGEST, records.digestOf(record));
      }
    });
    for (int i = 0; i < brokers.size() && !isFull; i++) {
      compare(brokers.get(i));
    }
    return !isFull;
  }

  private void compare(int broker) throws IOException {
    records.readPresent(
        broker,
        (record, isNewer) -> {
          int row = rowOf(record);
          if (row >= 0) {
            boolean isRight = isNewer || records.digestOf(record) == rows.get(row, DIGEST);
            rows.set(row, SERVED, isRight ? RIGHT : WRONG);
          }
        });
    long firstOffset = records.firstOffsetOn(broker);
    for (int row = 0; row < rows.size(); row++) {
      boolean isLacked = rows.get(row, SERVED) == NO_RECORD && rows.get(row, DIGEST) != 0;
      if (isLacked && rows.get(row, OFFSET) < firstOffset) {
        expired.set(row);
      } else if (isLacked || rows.get(row, SERVED) == WRONG) {
        failed.set(row);
        failures.merge(broker, 1L, Long::sum);
      }
      rows.set(row, SERVED, NO_RECORD);
    }
  }

  /** Adds a row for a new key. Negative for a key of another part, and once the table is full. */
  private int rowOf(Record record) {
    KeyHash key = records.nameOf(record);
    if (isFull || !part.has(key)) {
      return -1;
    }
    int row = index.numberOf(key);
    if (row >= 0) {
      return row;
    }
    isFull = rows.size() == mostRows;
    if (isFull) {
      return -1;
    }
    if (rows.size() == capacity) {
      grow();
    }
    index.add(key);
    return rows.add(1);
  }

  private void grow() {
    capacity = (int) Math.min(2L * capacity, mostRows);
    try (KeyIndex smaller = index) {
      index = new KeyIndex(pool, capacity);
      for (int row = 0; row < rows.size(); row++) {
        index.add(smaller.hashOf(row));
      }
    }
  }

  /** The table has only hashes, so the logs are read again for the keys that have failed. */
  void report(Tally tally, RepairProof.Failures into) throws IOException {
    for (int row = 0; row < rows.size(); row++) {
      if (rows.get(row, DIGEST) != 0 && !failed.get(row)) {
        tally.proven += expired.get(row) ? 0 : 1;
        tally.expired += expired.get(row) ? 1 : 0;
      }
    }
    failures.forEach((broker, count) -> tally.failures.merge(broker, count, Long::sum));
    if (!failed.isEmpty()) {
      records.readBackup(record -> name(record, true, into));
    }
    for (int broker : failures.keySet()) {
      if (!failed.isEmpty()) {
        records.readPresent(broker, (record, _) -> name(record, false, into));
      }
    }
  }

  private void name(Record record, boolean isInBackup, RepairProof.Failures into) {
    int row = index.numberOf(records.nameOf(record));
    if (row >= 0
        && failed.get(row)
        && (!isInBackup
            || (rows.get(row, OFFSET) == record.offset() && rows.get(row, DIGEST) != 0))) {
      failed.clear(row);
      into.accept(record, isInBackup);
    }
  }

  @Override
  public void close() {
    rows.close();
    index.close();
  }
}
