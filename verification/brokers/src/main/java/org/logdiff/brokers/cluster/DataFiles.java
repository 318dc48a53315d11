package org.logdiff.brokers.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.brokers.server.Server;
import org.logdiff.samples.DirectoryFingerprint;

/** Lists, hashes and deletes the files of brokers. */
public final class DataFiles {
  private DataFiles() {}

  /** SHA-256 by broker and file name of every {@code .log} file. */
  public static Map<String, String> digests(Collection<Server> brokers, Set<String> topics)
      throws IOException {
    Map<String, String> digests = new TreeMap<>();
    for (Server broker : brokers) {
      for (Path partition : partitions(broker.home(), topics)) {
        for (Path file : list(partition)) {
          if (file.toString().endsWith(".log")) {
            digests.put(
                broker.home().getParent().relativize(file).toString(),
                DirectoryFingerprint.sha256(file));
          }
        }
      }
    }
    return digests;
  }

  /** The partition directories of these topics in a log dir, sorted. */
  public static List<Path> partitions(Path logDirectory, Set<String> topics) throws IOException {
    return list(logDirectory).stream()
        .filter(Files::isDirectory)
        .filter(path -> topics.contains(path.getFileName().toString().replaceAll("-\\d+$", "")))
        .toList();
  }

  /** The entries of a directory, sorted. */
  public static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    } catch (UncheckedIOException e) {
      throw new NoSuchFileException(e.getMessage());
    }
  }

  /** Deletes a directory with all that is in it, if it exists. */
  public static void delete(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> walk = Files.walk(directory)) {
      for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
