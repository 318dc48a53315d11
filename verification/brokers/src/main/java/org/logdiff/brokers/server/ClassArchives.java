package org.logdiff.brokers.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Class data sharing for brokers and tools, most of whose start is the loading of classes. The
 * first JVM of a kind writes an archive when it ends, and all later ones use it.
 */
public final class ClassArchives {
  private final Path directory;
  private final Set<String> beingWritten = new HashSet<>();

  /**
   * @param directory null if there are too few starts for an archive to pay
   */
  public ClassArchives(Path directory) throws IOException {
    this.directory = directory == null ? null : Files.createDirectories(directory);
  }

  /** The options for a JVM that only uses an archive. */
  public synchronized List<String> using(String kind) {
    return directory != null && Files.exists(archive(kind))
        ? List.of("-Xlog:disable", "-XX:SharedArchiveFile=" + archive(kind))
        : List.of();
  }

  /** The options for a JVM that writes the archive if there is none; call {@link #ended} later. */
  public synchronized List<String> usingOrWriting(String kind) {
    return directory != null && !Files.exists(archive(kind)) && beingWritten.add(kind)
        ? List.of("-Xlog:disable", "-XX:ArchiveClassesAtExit=" + unfinished(kind))
        : using(kind);
  }

  /** To be called when a JVM with these options has ended. */
  public synchronized void ended(String kind, List<String> options) throws IOException {
    if (directory != null && options.contains("-XX:ArchiveClassesAtExit=" + unfinished(kind))) {
      beingWritten.remove(kind);
      if (Files.exists(unfinished(kind))) {
        Files.move(unfinished(kind), archive(kind), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /** The environment in which logdiff's launcher does likewise. */
  public Map<String, String> forLogdiff() {
    return directory == null
        ? Map.of("LOGDIFF_ARCHIVE", "off")
        : Map.of("LOGDIFF_ARCHIVE", "now", "XDG_CACHE_HOME", directory.toString());
  }

  private Path archive(String kind) {
    return directory.resolve(kind + ".jsa");
  }

  private Path unfinished(String kind) {
    return directory.resolve(kind + ".unfinished");
  }
}
