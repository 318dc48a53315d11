package org.logdiff.analysis.evidence.replica.intake;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Decides which log dirs are those of one broker, for every command: the ones whose {@code
 * meta.properties} have the same cluster id and node id, in whichever arguments they were given.
 * Two copies of the same log dir, such as backups of two days, are kept apart.
 */
public final class SameNode {
  private SameNode() {}

  /**
   * @param node its cluster id and node id
   */
  private record Identity(String node, Optional<KafkaUuid> directoryId, Set<String> partitions) {
    /**
     * Brokers on ZooKeeper have no directory ids. A partition may be in two log dirs by mistake.
     */
    boolean isCopyOf(Identity other) {
      if (directoryId.isPresent() && other.directoryId.isPresent()) {
        return directoryId.equals(other.directoryId);
      }
      long shared = partitions.stream().filter(other.partitions::contains).count();
      return 2 * shared > Math.max(partitions.size(), other.partitions.size());
    }
  }

  /**
   * Joins each element to the first earlier one of the same node.
   *
   * @param brokers the directories of each argument
   */
  public static List<List<Path>> joined(EvidenceView view, List<List<Path>> brokers) {
    List<List<Path>> joined = new ArrayList<>();
    Map<String, List<Path>> byNode = new HashMap<>();
    for (List<Path> paths : brokers) {
      Optional<String> node = brokers.size() == 1 ? Optional.empty() : nodeOf(view, paths);
      List<Path> earlier = node.map(byNode::get).orElse(null);
      if (earlier != null && !areCopies(view, earlier, paths)) {
        earlier.addAll(paths);
      } else {
        List<Path> own = new ArrayList<>(paths);
        joined.add(own);
        node.ifPresent(id -> byNode.putIfAbsent(id, own));
      }
    }
    return joined.stream().map(List::copyOf).toList();
  }

  /** Whether a log dir of the first list is the same as one of the second, or a copy of it. */
  private static boolean areCopies(EvidenceView view, List<Path> some, List<Path> others) {
    return !copies(view, some, others).isEmpty();
  }

  /** The first such pair; an empty list if there is none. */
  public static List<Path> copies(EvidenceView view, List<Path> some, List<Path> others) {
    Map<Path, Identity> known = new LinkedHashMap<>();
    some.forEach(path -> identityOf(view, path).ifPresent(identity -> known.put(path, identity)));
    for (Path path : others) {
      Identity other = identityOf(view, path).orElse(null);
      for (Map.Entry<Path, Identity> own : known.entrySet()) {
        if (other != null
            && own.getValue().node.equals(other.node)
            && own.getValue().isCopyOf(other)) {
          return List.of(own.getKey(), path);
        }
      }
    }
    return List.of();
  }

  /** Whether the two that look like copies have no partition in common. */
  public static boolean shareOnlyAnId(EvidenceView view, List<Path> some, List<Path> others) {
    List<Set<String>> pair =
        copies(view, some, others).stream()
            .flatMap(path -> identityOf(view, path).stream())
            .map(Identity::partitions)
            .toList();
    return pair.size() == 2 && Collections.disjoint(pair.get(0), pair.get(1));
  }

  /** A log dir without a readable {@code meta.properties} names no node. */
  public static boolean nameSeveralNodes(EvidenceView view, List<Path> logDirs) {
    return logDirs.stream()
            .flatMap(path -> identityOf(view, path).stream())
            .map(Identity::node)
            .distinct()
            .count()
        > 1;
  }

  /** The cluster id and node id; empty unless all are log dirs that name the same ones. */
  static Optional<String> nodeOf(EvidenceView view, List<Path> logDirs) {
    List<Optional<String>> nodes =
        logDirs.stream()
            .map(path -> identityOf(view, path).map(Identity::node))
            .distinct()
            .toList();
    return nodes.size() == 1 ? nodes.get(0) : Optional.empty();
  }

  private static Optional<Identity> identityOf(EvidenceView view, Path logDir) {
    try {
      Optional<LogDirectory> listing = LogDirectory.list(view, logDir);
      Optional<MetaProperties> meta =
          listing.isEmpty() ? Optional.empty() : listing.get().metaProperties().value();
      return meta.filter(own -> own.nodeId().isPresent())
          .map(own ->
              new Identity(
                  own.clusterId().orElse("") + "/" + own.nodeId().getAsInt(),
                  own.directoryId(),
                  listing.get().partitions().stream()
                      .map(PartitionDirectoryName::name)
                      .collect(Collectors.toSet())));
    } catch (IOException e) {
      return Optional.empty(); // the command that reads the log dir reports the error
    }
  }
}
