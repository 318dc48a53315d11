package org.logdiff.samples.generate;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/** The indexes of the active segments, which tell a running broker from a stopped one. */
public enum ActiveIndexes {
  /** Cut to their entries, as after a clean stop. */
  TRIMMED,
  /** Preallocated, as on the disk of a running broker. */
  SPARSE,
  /** As in a copy of a running broker that has written out the zeros. */
  FILLED;

  /** The default of {@code segment.index.bytes}. */
  private static final int INDEX_BYTES = 10 << 20;

  static ActiveIndexes named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** Extends the indexes of a partition's last segment, unless they stay trimmed. */
  void applyTo(Path partition) throws IOException {
    if (this != TRIMMED) {
      preallocate(last(partition, ".index"), 8);
      preallocate(last(partition, ".timeindex"), 12);
    }
  }

  private static Path last(Path partition, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(partition)) {
      return files
          .filter(file -> file.toString().endsWith(suffix))
          .max(Path::compareTo)
          .orElseThrow();
    }
  }

  private void preallocate(Path index, int entryBytes) throws IOException {
    int sizeBytes = INDEX_BYTES / entryBytes * entryBytes;
    try (RandomAccessFile file = new RandomAccessFile(index.toFile(), "rw")) {
      if (this == FILLED) {
        file.seek(file.length());
        file.write(new byte[sizeBytes - (int) file.length()]);
      }
      file.setLength(sizeBytes);
    }
  }
}
