package org.logdiff.analysis.replica.key;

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
import java.util.function.LongConsumer;
import org.logdiff.analysis.replica.walk.WorkThreads;

/**
 * What passes over the logs have to say of keys, written down one after another off the heap and
 * summed up at the end, stripe by stripe. The keys of a stripe fit into the processor's cache; a
 * {@link KeyTable} is waited for with each record. And what is noted here of a record in the first
 * pass need not be read again in the second.
 *
 * <p>This takes {@link KeyChange#WORDS} words for each record. If that is more than a part of the
 * budget, the touched keys go into the table, the notes are thrown away, and all further ones too.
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
    pageWords = pool.pageBytes() / Long.BYTES / KeyChange.WORDS * KeyChange.WORDS;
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
    private int words;
    private int added;

    void add(int page, int at, int length) {
      if (count * FIELDS == fields.length) {
        fields = Arrays.copyOf(fields, Math.max(4, 2 * count) * FIELDS);
      }
      fields[count * FIELDS] = page;
      fields[count * FIELDS + 1] = at;
      fields[count * FIELDS + 2] = length;
      count++;
      words += length;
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
    Arrays.setAll(blocks, i -> new Blocks());
    pages.stream().filter(Objects::nonNull).forEach(pool::release);
    pages.clear();
    partlyFilled.clear();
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
    for (int at = from + KeyChange.WHAT; at < to; at += KeyChange.WORDS) {
      blocks[stripe].added += KeyChange.isAdded(changes[at]) ? 1 : 0;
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
    long bytes = (pages.size() + 1L) * pool.pageBytes();
    return bytes <= pool.budgetBytes() / BUDGET_PART && pool.leftBytes() > pool.budgetBytes() / 2;
  }

  /** By one thread, while the others go on. */
  private void moveToTable() {
    long[] notes = {};
    for (int stripe = 0; stripe < blocks.length; stripe++) {
      table.stripe(stripe).lock().lock();
      try {
        notes = read(stripe, notes);
        addTouched(stripe, notes, 0, blocks[stripe].words);
      } finally {
        table.stripe(stripe).lock().unlock();
      }
    }
    close();
  }

  private void addTouched(int stripe, long[] changes, int from, int to) {
    for (int at = from; at < to; at += KeyChange.WORDS) {
      if (KeyChange.isAdded(changes[at + KeyChange.WHAT])) {
        table.stripe(stripe).add(changes[at], changes[at + 1]);
      }
    }
  }

  /** The notes of a stripe, in the array given or a larger one. */
  private long[] read(int stripe, long[] into) {
    Blocks all = blocks[stripe];
    long[] notes = into.length < all.words ? new long[all.words + all.words / 4] : into;
    int to = 0;
    for (int i = 0; i < all.count * Blocks.FIELDS; i += Blocks.FIELDS) {
      LongBuffer page = page(all.fields[i]).asLongBuffer();
      page.get(all.fields[i + 1], notes, to, all.fields[i + 2]);
      to += all.fields[i + 2];
    }
    return notes;
  }

  private synchronized ByteBuffer page(int number) {
    return pages.get(number);
  }

  /** Keys that were added; one that was several times counts as often. */
  public long added() {
    return Arrays.stream(blocks).mapToLong(all -> all.added).sum();
  }

  /** Tells the first word of each added key's hash. Not while other threads write. */
  void forEachAdded(LongConsumer visitor) {
    long[] notes = {};
    for (int stripe = 0; stripe < blocks.length; stripe++) {
      notes = read(stripe, notes);
      for (int at = 0; at < blocks[stripe].words; at += KeyChange.WORDS) {
        if (KeyChange.isAdded(notes[at + KeyChange.WHAT])) {
          visitor.accept(notes[at]);
        }
      }
    }
  }

  /** Which states a record raises that was met. */
  public interface StatesOfMet {
    /** A mask as {@link KeyUpdates#raise} takes. */
    long mask(int replicas, long offset);
  }

  /**
   * Tells all keys that were added, and their states, each to one of several visitors, which work
   * side by side. Not while other threads write.
   *
   * @param states of each key
   * @throws IOException if this thread is interrupted
   */
  public void forEach(
      int states, StatesOfMet statesOfMet, List<? extends KeyTable.Visitor> visitors)
      throws IOException {
    int each = visitors.size();
    WorkThreads.share(
        each,
        each,
        v -> {
          KeyRows rows = new KeyRows(states);
          long[] notes = {};
          for (int stripe = v; stripe < blocks.length; stripe += each) {
            notes = read(stripe, notes);
            rows.sumUp(notes, blocks[stripe].words, blocks[stripe].added, statesOfMet);
            rows.forEach(visitors.get(v));
          }
        });
  }
}
