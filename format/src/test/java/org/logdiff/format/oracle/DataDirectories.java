package org.logdiff.format.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.samples.Samples;

/**
 * Cases captured from real brokers: directories that hold the log dirs of a cluster's brokers and
 * Kafka's own dumps of them.
 */
final class DataDirectories {
  private DataDirectories() {}

  /** The directories of the samples. */
  static List<Path> captured() throws IOException {
    return directoriesIn(Samples.directory());
  }

  /** The log dirs of the brokers of a case. */
  static List<Path> logDirs(Path captured) throws IOException {
    List<Path> logDirs = new ArrayList<>();
    for (Path directory : directoriesIn(captured)) {
      if (Files.exists(directory.resolve("meta.properties"))) {
        logDirs.add(directory);
      }
    }
    return logDirs;
  }

  private static List<Path> directoriesIn(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(Files::isDirectory).sorted().toList();
    }
  }
}
