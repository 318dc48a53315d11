package org.logdiff.analysis.diagnosis.transaction;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.replica.key.PagePool;

/**
 * Where each transaction of a ledger is, by number, and what is asked of it most: 23 bytes each, in
 * pages off the heap. Filled by one thread; may then be read by several.
 */
final class TransactionTable implements AutoCloseable {
  private static final Outcomes.Outcome[] OUTCOMES = Outcomes.Outcome.values();

  private static final int FIRST_OFFSET = 0;
  private static final int LAST_OFFSET = FIRST_OFFSET + Long.BYTES;
  private static final int PLACE = LAST_OFFSET + Long.BYTES;

  /** One more than the number of the outcome; 0 for none. */
  private static final int NOTED = PLACE + Integer.BYTES;

  /** The replicas that have its data, if it ended plainly; else 0. */
  private static final int PLAIN_HOLDERS = NOTED + 1;

  private static final int ENTRY_BYTES = PLAIN_HOLDERS + Short.BYTES;

  private final PagePool pool;
  private final int perPage;
  private final List<ByteBuffer> pages = new ArrayList<>();
  private int size;

  TransactionTable(PagePool pool) {
    this.pool = pool;
    perPage = pool.pageBytes() / ENTRY_BYTES;
  }

  /**
   * @param place of its first event
   */
  void add(long firstOffset, int place) {
    if (size == pages.size() * perPage) {
      pages.add(pool.reserve());
    }
    int number = size++;
    page(number).putLong(at(number) + FIRST_OFFSET, firstOffset);
    page(number).putInt(at(number) + PLACE, place);
  }

  /** Keeps an outcome that holds for all of a transaction's data. */
  void note(int number, long lastOffset, Outcomes.Outcome outcome) {
    page(number).putLong(at(number) + LAST_OFFSET, lastOffset);
    page(number).put(at(number) + NOTED, (byte) (outcome.ordinal() + 1));
  }

  /** Keeps that a transaction ended plainly, and who has its data. */
  void notePlain(int number, long lastOffset, Outcomes.Outcome outcome, int holders) {
    note(number, lastOffset, outcome);
    page(number).putShort(at(number) + PLAIN_HOLDERS, (short) holders);
  }

  /** The replicas that have data of a transaction that ended plainly; 0 for any other. */
  int plainHolders(int number) {
    return page(number).getShort(at(number) + PLAIN_HOLDERS);
  }

  /** Of a transaction whose outcome is noted. */
  long lastOffset(int number) {
    return page(number).getLong(at(number) + LAST_OFFSET);
  }

  /** The outcome noted of a transaction, if it has data up to an offset; else null. */
  Outcomes.Outcome noted(int number, long offset) {
    int noted = page(number).get(at(number) + NOTED);
    return noted == 0 || lastOffset(number) < offset ? null : OUTCOMES[noted - 1];
  }

  long firstOffset(int number) {
    return page(number).getLong(at(number) + FIRST_OFFSET);
  }

  int place(int number) {
    return page(number).getInt(at(number) + PLACE);
  }

  int size() {
    return size;
  }

  private ByteBuffer page(int number) {
    return pages.get(number / perPage);
  }

  private int at(int number) {
    return number % perPage * ENTRY_BYTES;
  }

  @Override
  public void close() {
    pages.forEach(pool::release);
    pages.clear();
    size = 0;
  }
}
