package org.logdiff.analysis.replica.key;

import java.util.Arrays;

/**
 * Keys of one stripe with their states, on the heap and small enough for the processor's cache:
 * rows one after another, and an index to find them by hash (open addressing). One thread's, used
 * again for each stripe.
 */
final class KeyRows {
  private static final int HASH_WORDS = 2;

  private final int states;
  private final int rowWords;
  private long[] rows = {};

  /** Where the rows end. */
  private int end;

  /** Where a key's row begins, plus one; 0 for none. A power of two of places. */
  private int[] index = {};

  private int indexMask;

  KeyRows(int states) {
    this.states = states;
    rowWords = HASH_WORDS + states;
  }

  /**
   * Takes the keys that are added in some notes, and of all notes what they say of these.
   *
   * @param length of the notes, in words
   * @param added how many notes add a key
   */
  void sumUp(long[] notes, int length, int added, KeyNotes.StatesOfMet statesOfMet) {
    clear(added);
    for (int at = 0; at < length && added > 0; at += KeyChange.WORDS) {
      if (KeyChange.isAdded(notes[at + KeyChange.WHAT])) {
        add(notes[at], notes[at + 1]);
      }
    }
    for (int at = 0; at < length && added > 0; at += KeyChange.WORDS) {
      long what = notes[at + KeyChange.WHAT];
      int row = what == KeyChange.ADDED ? -1 : index[slotOf(notes[at], notes[at + 1])] - 1;
      if (row >= 0) {
        long state = notes[at + KeyChange.STATE];
        long mask =
            KeyChange.isMet(what)
                ? statesOfMet.mask(KeyChange.replicas(what), KeyState.offset(state))
                : what;
        raise(row + HASH_WORDS, mask, state);
      }
    }
  }

  private void clear(int most) {
    int places = Integer.highestOneBit(Math.max(8, most)) << 2;
    if (index.length < places) {
      index = new int[places];
    } else {
      Arrays.fill(index, 0, places, 0);
    }
    indexMask = places - 1;
    if (rows.length < most * rowWords) {
      rows = new long[most * rowWords + most * rowWords / 4];
    } else {
      Arrays.fill(rows, 0, end, KeyState.NONE);
    }
    end = 0;
  }

  private void add(long high, long low) {
    int slot = slotOf(high, low);
    if (index[slot] == 0) {
      index[slot] = end + 1;
      rows[end] = high;
      rows[end + 1] = low;
      end += rowWords;
    }
  }

  /** Where the key is in the index, or belongs. */
  private int slotOf(long high, long low) {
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

  void forEach(KeyTable.Visitor visitor) {
    long[] row = new long[states];
    for (int at = 0; at < end; at += rowWords) {
      for (int i = 0; i < states; i++) {
        row[i] = rows[at + HASH_WORDS + i];
      }
      visitor.key(new KeyHash(rows[at], rows[at + 1]), row);
    }
  }
}
