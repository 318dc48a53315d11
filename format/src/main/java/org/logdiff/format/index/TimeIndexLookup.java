package org.logdiff.format.index;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.format.disk.EvidenceView;

/**
 * Looks up timestamps in a time index without reading it as a whole. As {@link OffsetIndexLookup}:
 * made for speed, a hint, empty where content contradicts itself on the way of a search.
 *
 * <p>May be used by several threads.
 */
public final class TimeIndexLookup implements Closeable {
  private final IndexSearch<TimeIndexEntry> search;

  private TimeIndexLookup(EvidenceView view, Path path) throws IOException {
    search = new IndexSearch<>(view, path, EntryFormat.TIME);
  }

  /**
   * Opens an index.
   *
   * @throws IOException if it does not exist or cannot be read
   */
  public static TimeIndexLookup open(EvidenceView view, Path path) throws IOException {
    return new TimeIndexLookup(view, path);
  }

  /** Slots after the last entry, all zero in an intact file. */
  public int preallocatedCount() {
    return search.slots().preallocated();
  }

  /** The last entry; of a closed segment it has the largest timestamp. */
  public Optional<TimeIndexEntry> last() throws IOException {
    int count = search.slots().used();
    return count == 0 ? Optional.empty() : search.entry(count - 1);
  }

  /**
   * The last entry below a timestamp: no record up to its offset is as late. Empty if there is
   * none, or if the entries met are not in order.
   */
  public Optional<TimeIndexEntry> lastBelow(long timestamp) throws IOException {
    return search.last(entry -> entry.timestamp() < timestamp);
  }

  @Override
  public void close() throws IOException {
    search.close();
  }
}
