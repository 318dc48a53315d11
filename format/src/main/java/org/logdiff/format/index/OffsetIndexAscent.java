package org.logdiff.format.index;

import java.io.IOException;
import java.util.List;

/**
 * Finds the last entry at or below positions of the log that grow from question to question, and so
 * reads the index once, from front to back. As with {@link OffsetIndexLookup} an answer is a hint
 * where a batch may start. Not for use by several threads.
 */
public final class OffsetIndexAscent {
  private final OffsetIndexLookup index;
  private List<OffsetIndexEntry> entries = List.of();
  private int at;
  private int nextRead;
  private long floor = -1;

  public OffsetIndexAscent(OffsetIndexLookup index) {
    this.index = index;
  }

  /**
   * Position of the last entry at or below a position of the log; -1 if there is none. A position
   * below the answer before costs a search.
   */
  public long floor(long position) throws IOException {
    if (position < floor) {
      return index.floorByPosition(position).map(OffsetIndexEntry::position).orElse(-1);
    }
    while (at < entries.size() || readNext()) {
      long next = entries.get(at).position();
      if (next > position) {
        break;
      }
      floor = next;
      at++;
    }
    return floor;
  }

  private boolean readNext() throws IOException {
    entries = index.entries(nextRead, IndexSearch.PAGE_ENTRIES);
    nextRead += entries.size();
    at = 0;
    return !entries.isEmpty();
  }
}
