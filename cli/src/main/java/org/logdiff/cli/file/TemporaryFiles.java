package org.logdiff.cli.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Files and directories that are removed if the program ends before their owner has done so, as by
 * Ctrl-C or SIGTERM.
 */
public final class TemporaryFiles {
  /** Other threads go on writing while the program ends. */
  private static final int TRIES = 20;

  private static final Set<Path> LEFT = new HashSet<>();
  private static boolean isHooked;
  private static boolean isEnding;

  private TemporaryFiles() {}

  /** Makes a file or a directory. */
  @FunctionalInterface
  public interface Maker {
    Path make() throws IOException;
  }

  /** Has one made, unless the program is ending. */
  public static synchronized Path made(Maker maker) throws IOException {
    try {
      if (!isHooked) {
        Runtime.getRuntime()
            .addShutdownHook(new Thread(TemporaryFiles::removeAll, "remove temporary files"));
        isHooked = true;
      }
    } catch (IllegalStateException e) {
      isEnding = true;
    }
    if (isEnding) {
      throw new IOException("interrupted");
    }
    Path path = maker.make();
    LEFT.add(path);
    return path;
  }

  /** Removes one with all that is in it, if it is still there. */
  public static synchronized void remove(Path path) {
    LEFT.remove(path);
    for (int i = 0; i < TRIES && Files.exists(path, LinkOption.NOFOLLOW_LINKS); i++) {
      try (Stream<Path> all = Files.walk(path)) {
        for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(each);
        }
      } catch (IOException | UncheckedIOException e) {
        continue; // something came or went meanwhile
      }
    }
  }

  private static synchronized void removeAll() {
    isEnding = true;
    List.copyOf(LEFT).forEach(TemporaryFiles::remove);
  }
}
