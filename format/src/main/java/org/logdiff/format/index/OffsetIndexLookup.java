package org.logdiff.format.index;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.disk.EvidenceView;

/**
 * Looks up offsets in an offset index without reading it as a whole: binary search with positional
 * reads, about 11 of 8 bytes and one of a page for an index of 10 MiB. For layout, order and
 * preallocation see {@link OffsetIndex}.
 *
 * <p>The start of the preallocated tail is found by binary search too, taking the file for entries
 * followed by zeros. It is right for every file that a broker writes; {@link OffsetIndex} looks at
 * every byte.
 *
 * <p>Made for speed, not for judging: where content contradicts itself on the way of a search, the
 * answer is empty, and the caller reads the log from its start. Damage elsewhere in the file goes
 * unnoticed. An answer is a hint where a batch may start; what is there is for the scan to say.
 *
 * <p>May be used by several threads.
 */
public final class OffsetIndexLookup implements Closeable {
  private final IndexSearch<OffsetIndexEntry> search;

  private OffsetIndexLookup(EvidenceView view, Path path) throws IOException {
    search = new IndexSearch<>(view, path, EntryFormat.OFFSET);
  }

  /**
   * Opens an index.
   *
   * @throws IOException if it does not exist or cannot be read
   */
  public static OffsetIndexLookup open(EvidenceView view, Path path) throws IOException {
    return new OffsetIndexLookup(view, path);
  }

  /** Entries in use. */
  public int entryCount() {
    return search.slots().used();
  }

  /** Slots after the last entry, all zero in an intact file. */
  public int preallocatedCount() {
    return search.slots().preallocated();
  }

  /**
   * An entry as stored; empty if the file has become shorter meanwhile.
   *
   * @param i 0 to {@link #entryCount()} - 1
   */
  public Optional<OffsetIndexEntry> entry(int i) throws IOException {
    return search.entry(i);
  }

  /**
   * Entries in a row as stored, in one read; fewer if there are no more, or if the file has become
   * shorter meanwhile.
   *
   * @param from 0 to {@link #entryCount()}
   */
  public List<OffsetIndexEntry> entries(int from, int most) throws IOException {
    return new ArrayList<>(search.entries(from, most));
  }

  /**
   * The last entry at or below a relative offset. Empty if there is none, or if the entries met are
   * not in order.
   */
  public Optional<OffsetIndexEntry> floor(int relativeOffset) throws IOException {
    return search.last(entry -> entry.relativeOffset() <= relativeOffset);
  }

  /**
   * The last entry at or below a position of the log. Empty if there is none, or if the entries met
   * are not in order.
   */
  public Optional<OffsetIndexEntry> floorByPosition(long position) throws IOException {
    return search.last(entry -> entry.position() <= position);
  }

  @Override
  public void close() throws IOException {
    search.close();
  }
}
