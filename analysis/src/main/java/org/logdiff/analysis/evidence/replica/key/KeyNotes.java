package org.logdiff.analysis.evidence.replica.key;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;

/**
 * A {@link KeyNote} for each record, written one after another off the heap, so that the latest
 * records of keys can be found without reading the logs again. The notes are summed up stripe by
 * stripe. The keys of a stripe fit into the processor's cache, while a {@link KeyTable} is waited
 * for with each record.
 *
 * <p>If the notes take more than a part of the budget, the keys of the lacked records go into the
 * table, and the notes are thrown away, as are all further ones.
 */
public final class KeyNotes {
  /**
   * The part of the budget for notes: what {@link PagePool} leaves to keys whatever others reserve.
   * While notes are moved, the table must have room for their keys.
   */
  private static final int BUDGET_PART = 4;

  private final KeyTable table;
  private final PagePool pool;
  private final int pageWords;
  private final NotedBatches batches;

  /** By number; null while the system is asked for one. Under the lock of this. */
  private final List<ByteBuffer> pages = new ArrayList<>();

  /** Those with room that nobody writes to: no more than there are threads. Under the same lock. */
  private final Deque<Page> partlyFilled = new ArrayDeque<>();

  /** By stripe, under its lock. */
  private final Blocks[] blocks;

  private final AtomicBoolean isKept = new AtomicBoolean(true);

  /**
   * @param table empty, of the same pool
   */
  public KeyNotes(KeyTable table, PagePool pool) {
    this.table = table;
    this.pool = pool;
    batches = new NotedBatches(pool);
    pageWords = pool.pageBytes() / Long.BYTES / KeyNote.WORDS * KeyNote.WORDS;
    blocks = new Blocks[table.stripeCount()];
    Arrays.setAll(blocks, i -> new Blocks());
  }

  /** One that a thread writes to, alone. */
  private static final class Page {
    private final int number;
    private final LongBuffer words;

    Page(int number, ByteBuffer bytes) {
      this.number = number;
      this.words = bytes.asLongBuffer();
    }
  }

  /** Where the notes of one stripe are: page, first word, count of words for each block. */
  private static final class Blocks {
    private static final int FIELDS = 3;

    private int[] fields = {};
    private int count;

    private int added;

    void add(int page, int at, int length) {
      if (count * FIELDS == fields.length) {
        fields = Arrays.copyOf(fields, Math.max(4, 2 * count) * FIELDS);
      }
      fields[count * FIELDS] = page;
      fields[count * FIELDS + 1] = at;
      fields[count * FIELDS + 2] = length;
      count++;
    }
  }

  KeyTable table() {
    return table;
  }

  /** Whether everything that was said is here; else the table has the touched keys. */
  public boolean isKept() {
    return isKept.get();
  }

  /** Forgets everything, and begins anew. */
  public void restart() {
    close();
    isKept.set(true);
  }

  /** Gives the memory back. */
  public void close() {
    isKept.set(false);
    if (!pages.isEmpty()) {
      Arrays.setAll(blocks, i -> new Blocks());
    }
    pages.stream().filter(Objects::nonNull).forEach(pool::release);
    pages.clear();
    partlyFilled.clear();
    batches.close();
  }

  /** Whether so many records, and so many transactional batches, would fit. */
  public boolean wouldHold(double records, double transactionalBatches) {
    return records * KeyNote.WORDS * Long.BYTES + transactionalBatches * NotedBatches.BATCH_BYTES
        <= (double) pool.budgetBytes() / BUDGET_PART;
  }

  /** Returns the number of a new transactional batch. */
  int addBatch(long producerId, long baseOffset, long lastOffset) {
    int number = batches.add(producerId, baseOffset, lastOffset);
    if (!wouldHold(0, number)) {
      giveUp();
    }
    return number;
  }

  /** Leaves the keys to the table. Not under the lock of a stripe. */
  void giveUp() {
    if (isKept() && isKept.compareAndSet(true, false)) {
      moveToTable();
    }
  }

  /** See {@link KeyUpdates.Taker}. */
  void take(int stripe, long[] changes, int from, int to) {
    boolean isLast = false;
    table.stripe(stripe).lock().lock();
    try {
      if (isKept() && write(stripe, changes, from, to)) {
        return;
      }
      isLast = isKept.compareAndSet(true, false);
      addTouched(stripe, changes, from, to);
    } finally {
      table.stripe(stripe).lock().unlock();
    }
    if (isLast) {
      moveToTable();
    }
  }

  /** False if there is no room for all of them. */
  private boolean write(int stripe, long[] changes, int from, int to) {
    for (int at = from; at < to; ) {
      Page page = pageWithRoom();
      if (page == null) {
        return false;
      }
      int first = page.words.position();
      int length = Math.min(to - at, pageWords - first);
      page.words.put(changes, at, length);
      blocks[stripe].add(page.number, first, length);
      at += length;
      if (first + length < pageWords) {
        leave(page);
      }
    }
    for (int at = from + KeyNote.AFTER_HASH; at < to; at += KeyNote.WORDS) {
      blocks[stripe].added += KeyNote.isLacked(changes[at]) ? 1 : 0;
    }
    return true;
  }

  /** For the caller alone until it is left; null if there is none. */
  private Page pageWithRoom() {
    int number;
    synchronized (this) {
      if (!partlyFilled.isEmpty()) {
        return partlyFilled.pop();
      }
      if (!hasRoom()) {
        return null;
      }
      number = pages.size();
      pages.add(null);
    }
    // It may take the system long to give one; the others need not wait for that.
    ByteBuffer bytes = pool.reserve();
    synchronized (this) {
      pages.set(number, bytes);
    }
    return new Page(number, bytes);
  }

  private synchronized void leave(Page page) {
    partlyFilled.push(page);
  }

  private boolean hasRoom() {
    long bytes = (pages.size() + 1L) * pool.pageBytes() + batches.sizeBytes();
    return bytes <= pool.budgetBytes() / BUDGET_PART && pool.leftBytes() > pool.budgetBytes() / 2;
  }

  /** By one thread, while the others go on. */
  private void moveToTable() {
    long[] buffer = new long[pageWords];
    for (int stripe = 0; stripe < blocks.length; stripe++) {
      table.stripe(stripe).lock().lock();
      try {
        int number = stripe;
        read(stripe, buffer, length -> addTouched(number, buffer, 0, length));
      } finally {
        table.stripe(stripe).lock().unlock();
      }
    }
    close();
  }

  private void addTouched(int stripe, long[] changes, int from, int to) {
    for (int at = from; at < to; at += KeyNote.WORDS) {
      if (KeyNote.isLacked(changes[at + KeyNote.AFTER_HASH])) {
        table.stripe(stripe).add(changes[at], changes[at + 1]);
      }
    }
  }

  /**
   * Copies the notes of a stripe into a buffer of a page's size, piece by piece. One key can have
   * most of all notes.
   *
   * @param reader is told the length of each piece, in words
   */
  private void read(int stripe, long[] buffer, IntConsumer reader) {
    Blocks all = blocks[stripe];
    int filled = 0;
    for (int i = 0; i < all.count * Blocks.FIELDS; i += Blocks.FIELDS) {
      int length = all.fields[i + 2];
      if (filled + length > buffer.length) {
        reader.accept(filled);
        filled = 0;
      }
      page(all.fields[i]).asLongBuffer().get(all.fields[i + 1], buffer, filled, length);
      filled += length;
    }
    reader.accept(filled);
  }

  private synchronized ByteBuffer page(int number) {
    return pages.get(number);
  }

  /** The number of lacked records, whose keys count as added. */
  public long added() {
    return Arrays.stream(blocks).mapToLong(all -> all.added).sum();
  }

  /** Tells the first word of each added key's hash. Not while other threads write. */
  void forEachAdded(LongConsumer visitor) {
    long[] notes = new long[pageWords];
    for (int stripe = 0; stripe < blocks.length; stripe++) {
      read(
          stripe,
          notes,
          length -> {
            for (int at = 0; at < length; at += KeyNote.WORDS) {
              if (KeyNote.isLacked(notes[at + KeyNote.AFTER_HASH])) {
                visitor.accept(notes[at]);
              }
            }
          });
    }
  }

  /**
   * Tells the wanted keys and their states, each to one of several visitors, which work side by
   * side. Not while other threads write.
   *
   * @throws IOException if this thread is interrupted
   */
  public void forEach(RecordViews views, List<? extends KeyTable.Visitor> visitors)
      throws IOException {
    int each = visitors.size();
    batches.judge(views, each);
    WorkThreads.share(
        each,
        each,
        v -> {
          KeyRows rows = new KeyRows(views, batches);
          long[] notes = new long[pageWords];
          for (int stripe = v; stripe < blocks.length; stripe += each) {
            if ((views.wantsOnlyLacked() ? blocks[stripe].added : blocks[stripe].count) > 0) {
              read(stripe, notes, length -> rows.addWanted(notes, length));
              read(stripe, notes, length -> rows.raise(notes, length));
              rows.drainTo(visitors.get(v));
            }
          }
        });
  }
}
