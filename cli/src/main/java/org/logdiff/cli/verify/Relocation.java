package org.logdiff.cli.verify;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Translates between the paths and replica names of a report and those of the directories as they
 * lie now. The node id says which replica is which.
 */
final class Relocation {
  /** By the text of today, the text of the report. The longest comes first. */
  private final Map<String, String> reported =
      new TreeMap<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.naturalOrder()));

  private final Map<String, String> names = new TreeMap<>();

  /** The texts of today that can only be a log dir, and so must be translated. */
  private final Set<String> logDirs = new HashSet<>();

  private final Set<String> namesOfToday = new HashSet<>();
  private final Set<String> met = new HashSet<>();
  private final Pattern moved;

  Relocation(JsonNode report, JsonNode today) {
    Map<String, List<DocumentNode>> replicas = new HashMap<>();
    for (DocumentNode partition : DocumentNode.root(today).each("partitions")) {
      replicas.put(partition.text("partition"), partition.each("replicas"));
      partition.each("replicas").forEach(replica -> namesOfToday.add(replica.text("name")));
    }
    for (DocumentNode partition : DocumentNode.root(report).each("partitions")) {
      List<DocumentNode> then = partition.each("replicas");
      List<DocumentNode> now = replicas.getOrDefault(partition.text("partition"), List.of());
      for (int i = 0; i < Math.min(then.size(), now.size()); i++) {
        if (then.get(i).text("nodeId").equals(now.get(i).text("nodeId"))) {
          learn(then.get(i), now.get(i));
        }
      }
    }
    moved =
        reported.isEmpty()
            ? null
            : Pattern.compile(
                reported.keySet().stream()
                    .map(text -> Pattern.quote(text) + (text.endsWith("/") ? "" : "(?![\\w-])"))
                    .collect(Collectors.joining("|", "(?<![\\w./-])(?:", ")")));
  }

  private void learn(DocumentNode then, DocumentNode now) {
    String name = then.text("name");
    // A name that another replica has here would shift the blame, so it is never accepted.
    if (!namesOfToday.contains(name) && !names.containsValue(name)) {
      names.putIfAbsent(now.text("name"), name);
      reported.putIfAbsent(now.text("name"), name);
    }
    String from = parent(withSlashes(now.text("directory")));
    String to = parent(withSlashes(then.text("directory")));
    // Only the first replica in a log dir counts, so that the others must agree with it.
    if (from.isEmpty() || !met.add(from) || from.equals(to)) {
      return;
    }
    logDirs.addAll(List.of(from, from + "/"));
    reported.putIfAbsent(from, to);
    reported.putIfAbsent(from + "/", to.isEmpty() ? "" : to + "/");
    // Other log dirs, which have no replica in the report, lie below the same folder.
    while (!to.isEmpty() && !from.isEmpty() && last(from).equals(last(to))) {
      from = parent(from);
      to = parent(to);
    }
    if (!from.isEmpty()) {
      reported.putIfAbsent(from + "/", to.isEmpty() ? "" : to + "/");
    }
  }

  /** The report, or the verification, may have been made on Windows. */
  private static String withSlashes(String text) {
    return text.replace('\\', '/');
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  private static String last(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** By the name that a replica has here, its other name in the report. */
  Map<String, String> names() {
    return names;
  }

  /** Whether a text of the report says the same as one of today. */
  boolean isSame(String ofReport, String ofToday) {
    if (names.containsKey(ofToday)) {
      return ofReport.equals(names.get(ofToday));
    }
    String then = withSlashes(ofReport);
    String now = withSlashes(ofToday);
    if (moved == null || !moved.matcher(now).find()) {
      return then.equals(now);
    }
    Matcher places = moved.matcher(now);
    StringBuilder pattern = new StringBuilder();
    int end = 0;
    while (places.find()) {
      pattern.append(literal(now.substring(end, places.start())));
      String earlier = reported.get(places.group());
      pattern.append("(?:" + literal(earlier));
      if (logDirs.contains(places.group()) && !earlier.startsWith("/")) {
        // The files beside a partition directory have absolute paths, even if it was given without.
        pattern.append("|/(?:.*/)?" + literal(earlier.replaceFirst("^(\\.\\.?(/|$))+", "")));
      }
      pattern.append(logDirs.contains(places.group()) ? ")" : "|" + literal(places.group()) + ")");
      end = places.end();
    }
    return then.replace("'", "").matches(pattern + literal(now.substring(end)));
  }

  /** A command has quotes around a path only if the path needs them. */
  private static String literal(String text) {
    return Pattern.quote(text.replace("'", ""));
  }
}
