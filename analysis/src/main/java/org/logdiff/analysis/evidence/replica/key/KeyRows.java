package org.logdiff.analysis.evidence.replica.key;

import java.util.Arrays;

/**
 * Keys of one stripe with their states, on the heap and small enough for the processor's cache:
 * rows one after another, and an index to find them by hash (open addressing). One thread's, used
 * again for each stripe.
 */
final class KeyRows {
  private static final int HASH_WORDS = 2;

  private static final int FIRST_ROWS = 4;
  private static final int PLACES_PER_ROW = 4;

  private final RecordViews views;
  private final NotedBatches batches;
  private final int states;
  private final int rowWords;
  private long[] rows;

  /** Where the rows end. */
  private int end;

  /** Where a key's row begins, plus one; 0 for none. A power of two of places. */
  private int[] index = new int[FIRST_ROWS * PLACES_PER_ROW];

  /**
   * @param batches judged by the same views
   */
  KeyRows(RecordViews views, NotedBatches batches) {
    this.views = views;
    this.batches = batches;
    states = views.count();
    rowWords = HASH_WORDS + states;
    rows = new long[FIRST_ROWS * rowWords];
  }

  /** Adds the keys that some notes make wanted ones. */
  void addWanted(long[] notes, int lengthWords) {
    for (int at = 0; at < lengthWords; at += KeyNote.WORDS) {
      if (isWanted(notes[at + KeyNote.AFTER_HASH])) {
        add(notes[at], notes[at + 1]);
      }
    }
  }

  private boolean isWanted(long note) {
    if (views.wantsOnlyLacked()) {
      return KeyNote.isLacked(note);
    }
    long offset = offsetOf(note);
    return views.wantsKey(viewsOf(note, offset), offset);
  }

  /** Raises the states of the keys that were added. */
  void raise(long[] notes, int lengthWords) {
    for (int at = 0; at < lengthWords; at += KeyNote.WORDS) {
      int row = index[slotOf(notes[at], notes[at + 1])] - 1;
      if (row >= 0) {
        long note = notes[at + KeyNote.AFTER_HASH];
        long offset = offsetOf(note);
        raise(
            row + HASH_WORDS,
            viewsOf(note, offset),
            views.state(offset, KeyNote.isTombstone(note), KeyNote.holders(note)));
      }
    }
  }

  private long offsetOf(long note) {
    return KeyNote.isTransactional(note)
        ? batches.baseOffset(KeyNote.batch(note)) + KeyNote.offsetDelta(note)
        : KeyNote.offset(note);
  }

  private long viewsOf(long note, long offset) {
    return views.ofHolders(KeyNote.holders(note), offset)
        & (KeyNote.isTransactional(note)
            ? batches.views(KeyNote.batch(note))
            : views.ofNonTransactional(offset));
  }

  private void add(long high, long low) {
    int slot = slotOf(high, low);
    if (index[slot] == 0) {
      index[slot] = end + 1;
      rows[end] = high;
      rows[end + 1] = low;
      end += rowWords;
      if (end == rows.length) {
        grow();
      }
    }
  }

  private void grow() {
    rows = Arrays.copyOf(rows, 2 * rows.length);
    index = new int[2 * index.length];
    for (int at = 0; at < end; at += rowWords) {
      index[slotOf(rows[at], rows[at + 1])] = at + 1;
    }
  }

  /** Where the key is in the index, or belongs. */
  private int slotOf(long high, long low) {
    int indexMask = index.length - 1;
    int slot = (int) (low >>> Integer.SIZE) & indexMask;
    for (int row = index[slot]; row != 0; row = index[slot]) {
      if (rows[row - 1] == high && rows[row] == low) {
        break;
      }
      slot = slot + 1 & indexMask;
    }
    return slot;
  }

  private void raise(int at, long mask, long state) {
    for (int i = 0; i < states; i++) {
      if ((mask & 1L << i) != 0 && rows[at + i] < state) {
        rows[at + i] = state;
      }
    }
  }

  /** Tells all keys, and forgets them. */
  void drainTo(KeyTable.Visitor visitor) {
    long[] row = new long[states];
    for (int at = 0; at < end; at += rowWords) {
      for (int i = 0; i < states; i++) {
        row[i] = rows[at + HASH_WORDS + i];
      }
      visitor.key(new KeyHash(rows[at], rows[at + 1]), row);
    }
    Arrays.fill(rows, 0, end, KeyState.NONE);
    Arrays.fill(index, 0);
    end = 0;
  }
}
