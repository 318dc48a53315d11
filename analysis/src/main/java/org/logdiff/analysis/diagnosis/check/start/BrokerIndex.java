package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexEntry;

/**
 * An offset index as a broker uses it: every slot of the file counts, zeros too, and nothing is
 * checked. Source: {@code AbstractIndex}, {@code OffsetIndex}, Kafka 4.4.0.
 */
final class BrokerIndex {
  private static final int ENTRY_BYTES = 8;
  private static final int WARM_ENTRIES = 8192 / ENTRY_BYTES;

  private final EvidenceView view;
  private final Path file;
  private final List<OffsetIndexEntry> built = new ArrayList<>();
  private final int slots;

  /**
   * @param file null for an empty one, to be built
   */
  BrokerIndex(EvidenceView view, DirectoryEntry file) {
    this.view = view;
    this.file = file == null ? null : file.path();
    slots = file == null ? 0 : (int) (file.sizeBytes() / ENTRY_BYTES);
  }

  /** Whether it took the entry; Kafka throws InvalidOffsetException if offsets do not ascend. */
  boolean append(int relativeOffset, long position) throws IOException {
    return (built.isEmpty() || relativeOffset > lastRelativeOffset())
        && built.add(new OffsetIndexEntry(relativeOffset, (int) position));
  }

  int lastRelativeOffset() throws IOException {
    return count() == 0 ? 0 : entry(count() - 1).relativeOffset();
  }

  /**
   * Where the search for an offset begins. The way of the search matters where entries are out of
   * order.
   */
  int positionOf(long relativeOffset) throws IOException {
    if (count() == 0) {
      return 0;
    }
    int firstWarm = Math.max(0, count() - 1 - WARM_ENTRIES);
    boolean isWarm = entry(firstWarm).relativeOffset() < relativeOffset;
    if (!isWarm && entry(0).relativeOffset() > relativeOffset) {
      return 0;
    }
    int low = isWarm ? firstWarm : 0;
    int high = isWarm ? count() - 1 : firstWarm;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      int found = entry(middle).relativeOffset();
      low = found > relativeOffset ? low : middle;
      high = found < relativeOffset ? high : Math.max(low, middle - 1);
    }
    return Math.max(0, entry(low).position());
  }

  private int count() {
    return slots + built.size();
  }

  private OffsetIndexEntry entry(int slot) throws IOException {
    if (file == null) {
      return built.get(slot);
    }
    ByteBuffer bytes = slot(view, file, slot, ENTRY_BYTES);
    return new OffsetIndexEntry(bytes.getInt(), bytes.getInt());
  }

  /** Of any index; zeros if a running broker has trimmed the file meanwhile. */
  static ByteBuffer slot(EvidenceView view, Path index, long slot, int entryBytes)
      throws IOException {
    try (ReadOnlyFile opened = view.open(index)) {
      byte[] bytes = new byte[entryBytes];
      opened.read(bytes, 0, entryBytes, slot * entryBytes);
      return ByteBuffer.wrap(bytes);
    }
  }
}
