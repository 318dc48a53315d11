package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads an unpacked capture of the corpus. */
final class Captures {
  private Captures() {}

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
