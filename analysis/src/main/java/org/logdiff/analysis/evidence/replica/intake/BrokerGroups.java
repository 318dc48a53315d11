package org.logdiff.analysis.evidence.replica.intake;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

/** Tells which of the log dirs found in one argument are of one broker. */
final class BrokerGroups {
  private final EvidenceView view;
  private final List<Path> argument;
  private final boolean isOnlyOne;

  /**
   * @param isOnlyOne whether nothing else was given, so that it must hold all brokers
   */
  BrokerGroups(EvidenceView view, List<Path> argument, boolean isOnlyOne) {
    this.view = view;
    this.argument = argument;
    this.isOnlyOne = isOnlyOne;
  }

  /** By node id; those that do not say it, by the folder they lie in. */
  List<List<BrokerDirectory>> of(List<BrokerDirectory> places) {
    Map<String, List<BrokerDirectory>> groups = new LinkedHashMap<>();
    for (BrokerDirectory place : places) {
      groups.computeIfAbsent(key(place), k -> new ArrayList<>()).add(place);
    }
    List<List<BrokerDirectory>> brokers = new ArrayList<>();
    groups.values().forEach(group -> brokers.addAll(apart(view, group)));
    return brokers;
  }

  private String key(BrokerDirectory place) {
    Optional<String> node = nodeOf(view, place);
    if (node.isPresent()) {
      return node.get();
    }
    for (Path given : argument) {
      if (place.path().startsWith(given) && !place.path().equals(given)) {
        return isOnlyOne ? given.resolve(given.relativize(place.path()).getName(0)) + "" : "";
      }
    }
    return "";
  }

  private static Optional<String> nodeOf(EvidenceView view, BrokerDirectory place) {
    return place.kind() == BrokerDirectory.Kind.LOG_DIR
        ? SameNode.nodeOf(view, List.of(place.path()))
        : Optional.empty();
  }

  /** One broker has a partition once: directories that share some are of different ones. */
  private static List<List<BrokerDirectory>> apart(EvidenceView view, List<BrokerDirectory> group) {
    if (group.size() == 1 || nodeOf(view, group.get(0)).isPresent()) {
      return List.of(group);
    }
    Set<String> held = new HashSet<>();
    for (BrokerDirectory place : group) {
      for (String partition : partitions(view, place)) {
        if (!held.add(partition)) {
          return group.stream().map(List::of).toList();
        }
      }
    }
    return List.of(group);
  }

  private static List<String> partitions(EvidenceView view, BrokerDirectory place) {
    if (place.kind() != BrokerDirectory.Kind.LOG_DIR) {
      // Under whatever names: a folder of single directories is a collection.
      return List.of("partition");
    }
    try {
      return LogDirectory.list(view, place.path()).stream()
          .flatMap(listing -> listing.partitions().stream())
          .map(Object::toString)
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }
}
