package org.logdiff.format.index;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;

/**
 * Binary search in an index file, by positional reads. {@link OffsetIndexLookup} tells what an
 * answer is worth.
 */
final class IndexSearch<E> implements Closeable {
  /** About as many as a page of memory holds: to read them all takes no longer than to read one. */
  static final int PAGE_ENTRIES = 512;

  private final ReadOnlyFile file;
  private final EntryFormat<E> format;
  private final EntrySlots slots;

  /**
   * The entries that lead a search to its page. All searches share them: at most two for a page.
   */
  private final Map<Integer, E> signposts = new ConcurrentHashMap<>();

  IndexSearch(EvidenceView view, Path path, EntryFormat<E> format) throws IOException {
    this.format = format;
    file = view.open(path);
    try {
      slots = findSlots();
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  EntrySlots slots() {
    return slots;
  }

  /** Empty if the file has become shorter meanwhile. */
  Optional<E> entry(int i) throws IOException {
    return at(entries(Objects.checkIndex(i, slots.used()), 1), 0);
  }

  /** In one read; fewer if there are no more, or if the file has become shorter meanwhile. */
  List<E> entries(int from, int most) throws IOException {
    byte[] bytes = read(from, Math.min(most, slots.used() - from));
    return new StoredEntries<>(format, bytes, bytes.length / format.sizeBytes());
  }

  /**
   * The last entry that is low enough. Empty if there is none, or if the entries met are not in
   * order.
   */
  Optional<E> last(Predicate<E> isLowEnough) throws IOException {
    int low = 0;
    int high = slots.used();
    E below = null;
    E above = null;
    int first = 0;
    List<E> page = null;
    while (low < high) {
      if (page == null && high - low <= PAGE_ENTRIES) {
        first = low;
        page = entries(low, high - low);
      }
      int middle = (low + high) >>> 1;
      Optional<E> read = page == null ? signpost(middle) : at(page, middle - first);
      if (read.isEmpty() || !isBetween(below, read.get(), above)) {
        return Optional.empty();
      }
      if (isLowEnough.test(read.get())) {
        below = read.get();
        low = middle + 1;
      } else {
        above = read.get();
        high = middle;
      }
    }
    return Optional.ofNullable(below);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private Optional<E> signpost(int i) throws IOException {
    if (!signposts.containsKey(i)) {
      entry(i).ifPresent(entry -> signposts.put(i, entry));
    }
    return Optional.ofNullable(signposts.get(i));
  }

  private EntrySlots findSlots() throws IOException {
    // Kafka maps index files, so they are below 2 GiB; what is larger is none.
    int count =
        file.sizeBytes() > Integer.MAX_VALUE ? 0 : (int) (file.sizeBytes() / format.sizeBytes());
    int size = format.sizeBytes();
    int low = 0;
    int high = count;
    int first = 0;
    byte[] page = null;
    while (low < high) {
      if (page == null && high - low <= PAGE_ENTRIES) {
        first = low;
        page = Arrays.copyOf(read(low, high - low), (high - low) * size);
      }
      int middle = (low + high) >>> 1;
      int at = (middle - first) * size;
      byte[] slot = page == null ? read(middle, 1) : Arrays.copyOfRange(page, at, at + size);
      if (EntrySlots.of(slot, size).used() > 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return new EntrySlots(low, count - low);
  }

  private byte[] read(int from, int count) throws IOException {
    byte[] bytes = new byte[count * format.sizeBytes()];
    int read = file.read(bytes, 0, bytes.length, (long) from * format.sizeBytes());
    return read == bytes.length ? bytes : Arrays.copyOf(bytes, Math.max(0, read));
  }

  private Optional<E> at(List<E> entries, int i) {
    return i < entries.size() ? Optional.of(entries.get(i)) : Optional.empty();
  }

  private boolean isBetween(E below, E entry, E above) {
    return format.isValid(entry)
        && (below == null || format.ascends(below, entry))
        && (above == null || format.ascends(entry, above));
  }
}
