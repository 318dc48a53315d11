package org.logdiff.format.disk;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * macOS keeps the attributes of a file in an AppleDouble file, {@code ._NAME}, wherever it cannot
 * store them otherwise. An instance remembers those that the listings of one run have skipped.
 * Threads may share it.
 */
public final class MacFiles {
  /** Where the Finder puts them in a zip archive. */
  public static final String FINDER_FOLDER = "__MACOSX";

  public static final int MAGIC_BYTES = 4;

  /** RFC 1740. */
  private static final byte[] MAGIC = {0, 5, 0x16, 7};

  private final Map<Path, List<Path>> byDirectory = new ConcurrentHashMap<>();

  public static boolean isName(String name) {
    return name.startsWith("._");
  }

  public static boolean isMagic(byte[] start) {
    return Arrays.equals(start, MAGIC);
  }

  /** Notes the files that the latest listing of a directory has skipped. */
  public void put(Path directory, List<Path> skipped) {
    if (!skipped.isEmpty()) {
      byDirectory.put(keyOf(directory), List.copyOf(skipped));
    } else if (!isEmpty()) {
      byDirectory.remove(keyOf(directory));
    }
  }

  /** Empty also if the directory has not been listed. */
  public List<Path> in(Path directory) {
    return isEmpty() ? List.of() : byDirectory.getOrDefault(keyOf(directory), List.of());
  }

  public boolean isEmpty() {
    return byDirectory.isEmpty();
  }

  private static Path keyOf(Path directory) {
    return directory.toAbsolutePath().normalize();
  }
}
