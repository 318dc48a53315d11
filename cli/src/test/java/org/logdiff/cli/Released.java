package org.logdiff.cli;

import com.github.luben.zstd.ZstdInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The files that earlier releases have written. {@code tools/record-release} makes the archives.
 */
public final class Released {
  private static Path unpacked;

  private Released() {}

  /** Has a folder for each archive. All tests share it, so copy a file before you change it. */
  public static synchronized Path folder() throws IOException {
    if (unpacked == null) {
      Path folder = Files.createTempDirectory("logdiff-released");
      folder.toFile().deleteOnExit();
      try (Stream<Path> archives = Files.list(Golden.RESOURCES.resolve("released"))) {
        for (Path archive : archives.toList()) {
          unpack(archive, folder.resolve(archive.getFileName().toString().replace(".tar.zst", "")));
        }
      }
      unpacked = folder;
    }
    return unpacked;
  }

  /** A file or folder of one release, as in {@code 2677fddb/cluster.state}. */
  public static Path file(String name) throws IOException {
    return folder().resolve(name);
  }

  private static void unpack(Path archive, Path into) throws IOException {
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new ZstdInputStream(Files.newInputStream(archive)))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Path path = into.resolve(entry.getName()).normalize();
        if (entry.isDirectory()) {
          Files.createDirectory(path);
        } else {
          Files.copy(tar, path);
        }
        path.toFile().deleteOnExit();
      }
    }
  }

  /** The files of all releases that match. An early release lacks what came with a later one. */
  public static List<Path> all(String glob) throws IOException {
    Path folder = folder();
    PathMatcher matcher = folder.getFileSystem().getPathMatcher("glob:????????/" + glob);
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> matcher.matches(folder.relativize(file))).sorted().toList();
    }
  }
}
