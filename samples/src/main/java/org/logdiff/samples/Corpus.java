package org.logdiff.samples;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The captures in {@code samples/corpus}. They are archives, because Git would keep neither their
 * modification times nor the holes in their preallocated indexes.
 */
public final class Corpus {
  private static final String SUFFIX = ".tar.gz";

  private Corpus() {}

  /** Unpacks all captures below {@code target}, and returns their directories, sorted by name. */
  public static List<Path> unpackAll(Path target) throws IOException {
    List<Path> captures = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory())) {
      for (String file : entries.map(entry -> entry.getFileName().toString()).sorted().toList()) {
        if (file.endsWith(SUFFIX)) {
          captures.add(unpack(file.substring(0, file.length() - SUFFIX.length()), target));
        }
      }
    }
    return captures;
  }

  /** Unpacks one capture below {@code target}, and returns its directory. */
  public static Path unpack(String name, Path target) throws IOException {
    return unpack(directory(), name, target);
  }

  /** The same for an archive in another folder. */
  public static Path unpack(Path folder, String name, Path target) throws IOException {
    Path archive = folder.resolve(name + SUFFIX);
    Path parent = Files.createTempDirectory(target, "corpus");
    Process tar =
        new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", parent.toString())
            .redirectErrorStream(true)
            .start();
    String complaints = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (tar.waitFor() != 0) {
        throw new IOException("cannot unpack " + archive + ": " + complaints.strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
    return parent.resolve(name);
  }

  private static Path directory() {
    return Samples.directory().resolveSibling("corpus");
  }
}
