package org.logdiff.live.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds names that would overwrite each other in a scratch directory. {@code orders} and {@code
 * Orders} are two topics, but a disk of macOS or Windows usually ignores case. Threads may share
 * it.
 */
public final class CaseClashes {
  private final boolean ignoresCase;
  private final Map<String, String> byLowerCase = new ConcurrentHashMap<>();

  /**
   * @param directory exists, and is or lies in one of logdiff's temporary directories
   */
  public CaseClashes(Path directory) {
    ignoresCase = ignoresCase(directory);
  }

  private static boolean ignoresCase(Path directory) {
    for (Path at = directory.toAbsolutePath(); at.getParent() != null; at = at.getParent()) {
      String name = at.getFileName().toString();
      String upperCase = name.toUpperCase(Locale.ROOT);
      if (!upperCase.equals(name)) {
        return Files.exists(at.resolveSibling(upperCase));
      }
    }
    return false;
  }

  /**
   * Reserves a relative path and its parents, before anything is written there.
   *
   * @return a clause with both names, if the disk takes one of them for an earlier name
   */
  public Optional<String> claim(Path relative) {
    for (int count = 1; ignoresCase && count <= relative.getNameCount(); count++) {
      String name = relative.subpath(0, count).toString();
      String earlier = byLowerCase.putIfAbsent(name.toLowerCase(Locale.ROOT), name);
      if (earlier != null && !earlier.equals(name)) {
        return Optional.of(
            earlier + " and " + name + " differ only in case, which this disk ignores");
      }
    }
    return Optional.empty();
  }
}
