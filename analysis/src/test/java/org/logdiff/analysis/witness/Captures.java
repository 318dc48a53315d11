package org.logdiff.analysis.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Cases captured from real brokers that lie in the directory that a system property names. */
final class Captures {
  private static final String CORPUS_PROPERTY = "logdiff.corpus";

  private Captures() {}

  /** The archive of a case; empty if it is not on this machine. */
  static Optional<Path> archive(String name) {
    return Optional.ofNullable(System.getProperty(CORPUS_PROPERTY))
        .map(corpus -> Path.of(corpus, name + ".tar.gz"))
        .filter(Files::exists);
  }

  /** Unpacks a case; gives its directory. */
  static Path unpack(Path archive, Path target) throws IOException, InterruptedException {
    Process tar =
        new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", target.toString())
            .inheritIO()
            .start();
    if (tar.waitFor() != 0) {
      throw new IOException("cannot unpack " + archive);
    }
    try (Stream<Path> entries = Files.list(target)) {
      return entries.filter(Files::isDirectory).findFirst().orElseThrow();
    }
  }

  /** The log dirs of the three brokers of a case. */
  static List<Path> brokers(Path directory) {
    return IntStream.rangeClosed(1, 3).mapToObj(n -> directory.resolve("kafka" + n)).toList();
  }

  /** The times of the lines of a timeline, in TRUTH.md, that contain a text; milliseconds. */
  static List<Long> times(Path directory, String text) {
    try (Stream<String> lines = Files.lines(directory.resolve("TRUTH.md"))) {
      List<Long> times = new ArrayList<>();
      lines
          .filter(line -> line.matches("\\d{13} .*") && line.contains(text))
          .forEach(line -> times.add(Long.parseLong(line.substring(0, 13))));
      return times;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
