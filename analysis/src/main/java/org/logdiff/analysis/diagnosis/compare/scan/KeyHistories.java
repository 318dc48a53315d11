package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.key.KeyBytes;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;

/** The records of all suspicious keys, off the heap. A key has its number in {@link Suspects}. */
public final class KeyHistories implements AutoCloseable {
  /**
   * A key that is written over and over has a long history; only its latest records matter, and
   * each replica's last. Between one and two times so many are kept, and fewer if the keys are
   * many.
   */
  private static final int MOST_PER_KEY = 64;

  private static final int FEWEST_PER_KEY = 4;
  private static final int RECORDS_OF_ALL_KEYS = 50_000 * MOST_PER_KEY;

  /**
   * In a chunk's table the key's number; in {@link #records} the row of the key's previous record.
   */
  private static final int LINK = 0;

  private static final int OFFSET = 1;
  private static final int FLAGS = 2;
  private static final int SEQUENCE_AND_DELTA = 3;
  private static final int PRODUCER_ID = 4;
  private static final int TIMESTAMP = 5;
  private static final int CONTENT_HASH = 6;
  private static final int COLUMNS = 7;

  private static final int LATEST_ROW = 0;
  private static final int COUNT = 1;

  private final Suspects suspects;
  private final PagePool memory;
  private final int keptPerKey;
  private final KeyBytes keyBytes;
  private final LongTable byKey;

  /** Row 0 is unused, and ends each chain of links. */
  private final LongTable records;

  /** Closed with this, since a walk that fails leaves chunks that are never taken. */
  private final Queue<LongTable> ofChunks = new ConcurrentLinkedQueue<>();

  private int freeRow;

  public KeyHistories(Suspects suspects, PagePool memory) {
    this.suspects = suspects;
    this.memory = memory;
    keptPerKey =
        Math.max(
            FEWEST_PER_KEY,
            Math.min(MOST_PER_KEY, RECORDS_OF_ALL_KEYS / Math.max(1, suspects.size())));
    keyBytes = new KeyBytes(memory, suspects.size());
    byKey = new LongTable(memory, 2);
    byKey.add(suspects.size());
    records = new LongTable(memory, COLUMNS);
    records.add(1);
  }

  public Suspects suspects() {
    return suspects;
  }

  /** A table for the records of one chunk. May be called by several threads. */
  LongTable newChunk() {
    LongTable chunk = new LongTable(memory, COLUMNS);
    ofChunks.add(chunk);
    return chunk;
  }

  void add(LongTable chunk, int key, KeyRecord record, RecordCursor cursor) {
    if (record.offset() == suspects.offsetOf(key)) {
      keyBytes.put(key, cursor);
    }
    chunk.addRow(
        key,
        record.offset(),
        (long) record.producerEpoch() << Integer.SIZE
            | record.mask() << 2
            | (record.isTransactional() ? 2 : 0)
            | (record.isTombstone() ? 1 : 0),
        (long) record.sequence() << Integer.SIZE
            | Integer.toUnsignedLong((int) (record.offset() - record.batchBaseOffset())),
        record.producerId(),
        record.timestamp(),
        record.contentHash());
  }

  private KeyRecord read(int row) {
    long offset = records.get(row, OFFSET);
    long flags = records.get(row, FLAGS);
    long inBatch = records.get(row, SEQUENCE_AND_DELTA);
    return new KeyRecord(
        offset,
        (int) flags >>> 2,
        (flags & 1) != 0,
        (flags & 2) != 0,
        offset - (int) inBatch,
        records.get(row, PRODUCER_ID),
        (short) (flags >> Integer.SIZE),
        (int) (inBatch >> Integer.SIZE),
        records.get(row, TIMESTAMP),
        records.get(row, CONTENT_HASH));
  }

  /** Takes the next chunk's records. */
  public void take(DetailScan scan) {
    try (LongTable chunk = scan.records) {
      for (int i = 0; i < chunk.size(); i++) {
        int key = chunk.getInt(i, LINK);
        int row = freeRow == 0 ? records.add(1) : freeRow;
        freeRow = records.getInt(row, LINK);
        records.set(row, LINK, byKey.get(key, LATEST_ROW));
        for (int column = OFFSET; column < COLUMNS; column++) {
          records.set(row, column, chunk.get(i, column));
        }
        byKey.set(key, LATEST_ROW, row);
        int count = byKey.getInt(key, COUNT) + 1;
        byKey.set(key, COUNT, count > 2 * keptPerKey ? dropOldRecords(key) : count);
      }
    }
  }

  /** Returns how many records are left. */
  private int dropOldRecords(int key) {
    int kept = 1;
    int later = byKey.getInt(key, LATEST_ROW);
    for (int row = records.getInt(later, LINK); row != 0; row = records.getInt(later, LINK)) {
      if (kept <= keptPerKey || suspects.isFinal(key, records.get(row, OFFSET))) {
        kept++;
        later = row;
      } else {
        records.set(later, LINK, records.get(row, LINK));
        records.set(row, LINK, freeRow);
        freeRow = row;
      }
    }
    return kept;
  }

  /** By offset. */
  public List<KeyRecord> recordsOf(int key) {
    KeyRecord[] all = new KeyRecord[byKey.getInt(key, COUNT)];
    for (int i = all.length - 1, row = byKey.getInt(key, LATEST_ROW);
        i >= 0;
        i--, row = records.getInt(row, LINK)) {
      all[i] = read(row);
    }
    return Arrays.asList(all);
  }

  public Optional<KeyRecord> lastOf(int key) {
    return byKey.getInt(key, COUNT) == 0
        ? Optional.empty()
        : Optional.of(read(byKey.getInt(key, LATEST_ROW)));
  }

  public long lastOffsetOf(int key) {
    return records.get(byKey.getInt(key, LATEST_ROW), OFFSET);
  }

  public boolean hasBytesOf(int key) {
    return keyBytes.has(key);
  }

  public Bytes bytesOf(int key) {
    return keyBytes.get(key);
  }

  public SuspectKeyHistory of(int key) {
    return new SuspectKeyHistory(key, suspects.hashOf(key), bytesOf(key), recordsOf(key));
  }

  /** The histories in which two records have the same content and timestamp. */
  public Stream<SuspectKeyHistory> withRepeatedContent() {
    return IntStream.range(0, byKey.size()).filter(this::repeatsContent).mapToObj(this::of);
  }

  private boolean repeatsContent(int key) {
    for (int row = byKey.getInt(key, LATEST_ROW); row != 0; row = records.getInt(row, LINK)) {
      long hash = records.get(row, CONTENT_HASH);
      for (int other = records.getInt(row, LINK); other != 0; other = records.getInt(other, LINK)) {
        if (records.get(other, CONTENT_HASH) == hash
            && records.get(other, TIMESTAMP) == records.get(row, TIMESTAMP)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Gives back the memory of all but the keys' bytes. */
  public void releaseRecords() {
    ofChunks.forEach(LongTable::close);
    byKey.close();
    records.close();
  }

  @Override
  public void close() {
    releaseRecords();
    keyBytes.close();
  }
}
