package org.logdiff.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.format.disk.EvidenceView;

/** Generated log dirs: {@code kafka1}, {@code kafka2} and so on. */
record Replicas(Path directory) {

  Path broker(int number) {
    return directory.resolve("kafka" + number);
  }

  /** The segments of a broker, in order. */
  List<Path> logs(int broker) throws IOException {
    try (Stream<Path> files = Files.walk(broker(broker))) {
      return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
  }

  /** The largest segment of a broker. */
  Path largestLog(int broker) throws IOException {
    Path largest = null;
    for (Path log : logs(broker)) {
      largest = largest == null || Files.size(log) > Files.size(largest) ? log : largest;
    }
    return largest;
  }

  /** The key of the last data record of a replica. The generator's keys are text. */
  static String latestKey(Path replica) {
    return new LogSteps(new EvidenceView(), replica, () -> true)
        .record(Long.MAX_VALUE, true, RecordKind.DATA)
        .flatMap(entry -> ((Item.LogRecord) entry.item()).record().key())
        .orElseThrow()
        .toString();
  }

  /** All log dirs, in order. */
  List<Path> brokers() {
    return IntStream.iterate(1, n -> Files.exists(broker(n)), n -> n + 1)
        .mapToObj(this::broker)
        .toList();
  }

  /** The segments of all brokers. */
  List<Path> logs() throws IOException {
    List<Path> logs = new ArrayList<>();
    for (int broker = 1; broker <= brokers().size(); broker++) {
      logs.addAll(logs(broker));
    }
    return logs;
  }

  long bytes() throws IOException {
    return bytes(logs());
  }

  static long bytes(List<Path> logs) throws IOException {
    long bytes = 0;
    for (Path log : logs) {
      bytes += Files.size(log);
    }
    return bytes;
  }

  static String joined(List<Path> paths, String separator) {
    return paths.stream().map(Path::toString).collect(Collectors.joining(separator));
  }

  /** Evicts these logs, and no other files, from the page cache. Dirty pages would stay. */
  void evict() throws IOException, InterruptedException {
    String script =
        "for log; do sync \"$log\" && dd if=\"$log\" iflag=nocache count=0 status=none || exit; done";
    ProcessBuilder find =
        new ProcessBuilder(
            "find",
            directory.toString(),
            "-name",
            "*.log",
            "-exec",
            "sh",
            "-c",
            script,
            "sh",
            "{}",
            "+");
    if (find.inheritIO().start().waitFor() != 0) {
      throw new IOException(directory + ": the logs could not be evicted from the page cache");
    }
  }

  void delete() throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
