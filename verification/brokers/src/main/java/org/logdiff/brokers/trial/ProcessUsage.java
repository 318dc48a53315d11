package org.logdiff.brokers.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What a process holds at one moment, as Linux reports it. Its children do not count. */
record ProcessUsage(long atMs, long residentKib, long threads, long openFiles, long processorMs) {
  static ProcessUsage of(Process process) throws IOException {
    Path directory = Path.of("/proc", Long.toString(process.pid()));
    List<String> status = Files.readAllLines(directory.resolve("status"));
    try (Stream<Path> files = Files.list(directory.resolve("fd"))) {
      return new ProcessUsage(
          System.currentTimeMillis(),
          field(status, "VmRSS:"),
          field(status, "Threads:"),
          files.count(),
          process.info().totalCpuDuration().map(Duration::toMillis).orElseThrow());
    }
  }

  private static long field(List<String> status, String name) {
    return status.stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElseThrow();
  }
}
