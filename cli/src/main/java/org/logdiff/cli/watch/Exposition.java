package org.logdiff.cli.watch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Metrics as logdiff's runs write them, by name. Prometheus refuses a page that describes a metric
 * twice, so the texts of several runs cannot simply be joined.
 */
final class Exposition {
  static final Exposition EMPTY = new Exposition(Map.of());
  private static final String HELP = "# HELP ";

  private final Map<String, String> metrics;

  private Exposition(Map<String, String> metrics) {
    this.metrics = metrics;
  }

  static Exposition of(String text) {
    Map<String, String> metrics = new LinkedHashMap<>();
    for (String metric : text.split("(?m)^(?=" + HELP + ")", -1)) {
      if (metric.startsWith(HELP)) {
        metrics.put(metric.substring(HELP.length()).split("\\s", 2)[0], metric);
      }
    }
    return new Exposition(metrics);
  }

  /** Each metric of the other replaces the one of that name, with all its series. */
  Exposition with(Exposition other) {
    Map<String, String> all = new LinkedHashMap<>(metrics);
    all.putAll(other.metrics);
    return new Exposition(all);
  }

  boolean has(String name) {
    return metrics.containsKey(name);
  }

  /** The lines of a metric's series; none if there is no such metric. */
  List<String> series(String name) {
    return metrics.getOrDefault(name, "").lines().filter(line -> !line.startsWith("#")).toList();
  }

  /** Of the values of a metric that counts something. */
  long sum(String name) {
    return series(name).stream()
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  @Override
  public String toString() {
    return String.join("", metrics.values());
  }
}
