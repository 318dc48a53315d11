package org.logdiff.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** What the figures were measured on. */
final class Machine {
  private Machine() {}

  static String words() throws IOException {
    String cpu =
        Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
            .filter(line -> line.startsWith("model name"))
            .map(line -> line.substring(line.indexOf(':') + 1).strip())
            .findFirst()
            .orElse("unknown processor");
    long memoryKib =
        Files.readAllLines(Path.of("/proc/meminfo")).stream()
            .filter(line -> line.startsWith("MemTotal:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
            .findFirst()
            .orElse(0);
    return String.format(
        Locale.ROOT,
        "Machine: %d cores (%s), %.0f GiB of memory, %s, Java %s.",
        Runtime.getRuntime().availableProcessors(),
        cpu,
        memoryKib / (double) (1 << 20),
        System.getProperty("os.name"),
        System.getProperty("java.runtime.version"));
  }

  /** When it is, and how many processes want a processor. */
  static String load() throws IOException {
    String load = Files.readString(Path.of("/proc/loadavg")).split(" ")[0];
    String now =
        ZonedDateTime.now(ZoneOffset.UTC).format(DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm"));
    return "Begun at " + now + " UTC, load " + load + ".";
  }
}
