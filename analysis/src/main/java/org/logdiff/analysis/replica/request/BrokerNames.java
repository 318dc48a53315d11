package org.logdiff.analysis.replica.request;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Gives each broker one name for a whole command, such as {@code broker 2}. A broker also has a
 * stored name, such as {@code kafka2}, which comes from {@link DirectoryNames}. JSON, metrics and
 * {@code --away} use the stored name, and so does the library, through {@link #STORED}.
 *
 * <p>A command makes one instance, and passes it to the analysis and to the renderers. The analysis
 * adds each broker when it first opens the broker's directories.
 */
public final class BrokerNames {
  /** Finds the names in a text. */
  public static final Pattern NAME = Pattern.compile("(?<![\\w./-])(broker|node) \\d+(?![\\w/-])");

  /** Calls every broker by its stored name, and remembers nothing. */
  public static final BrokerNames STORED = new BrokerNames(false);

  private final boolean hidesDirectories;
  private final Map<String, Named> byName = new ConcurrentHashMap<>();

  /**
   * @param logDirs absolute
   * @param shown the directories in short
   */
  private record Named(String stored, List<Path> logDirs, String shown) {
    static Named of(EvidenceView view, String stored, List<Path> directories) {
      List<Path> logDirs =
          directories.stream()
              .map(directory -> BrokerNames.logDir(view, directory))
              .distinct()
              .toList();
      boolean isNamedAfterLogDirs =
          logDirs.equals(directories) && (logDirs.size() == 1 || !stored.startsWith("node-"));
      return new Named(
          stored,
          logDirs,
          isNamedAfterLogDirs ? stored : String.join(", ", DirectoryNames.of(logDirs)));
    }
  }

  private BrokerNames(boolean hidesDirectories) {
    this.hidesDirectories = hidesDirectories;
  }

  /**
   * Calls brokers by their node ids.
   *
   * @param hidesDirectories whether a directory's name must not be shown, as it may name a host
   */
  public static BrokerNames byNodeId(boolean hidesDirectories) {
    return new BrokerNames(hidesDirectories);
  }

  /** The stored name of a broker; any other text is returned as it is. */
  public String stored(String name) {
    Named named = name == null ? null : byName.get(name);
    return named == null ? name : named.stored();
  }

  /** Whether a name is one that this instance has made from a node id. */
  public boolean isByNodeId(String name) {
    return byName.containsKey(name);
  }

  /**
   * The directories of a broker in short; empty if they are hidden, or say no more than the name.
   */
  public Optional<String> directories(String name) {
    if (!isByNodeId(name) || hidesDirectories) {
      return Optional.empty();
    }
    return Optional.of(byName.get(name).shown())
        .filter(directories -> !directories.equals(name.replace(' ', '-')));
  }

  /** The name of the broker whose directories hold a file, if that broker has been named. */
  public Optional<String> holding(Path file) {
    Path absolute = DirectoryNames.absolute(file);
    return byName.entrySet().stream()
        .filter(each -> each.getValue().logDirs().stream().anyMatch(absolute::startsWith))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** The name of one broker that is opened by itself. */
  public String ofOne(EvidenceView view, List<Path> directories, String stored) {
    return of(view, List.of(directories), List.of(stored)).get(0);
  }

  /**
   * The name of each broker. A broker keeps its stored name if its node id is not known, or if
   * other directories have the same id, as a copy or a broker of another cluster has.
   */
  List<String> of(EvidenceView view, List<List<Path>> brokers, List<String> stored) {
    if (this == STORED) {
      return stored;
    }
    List<OptionalInt> ids =
        brokers.stream().map(own -> NodeNames.nodeId(view, own.get(0))).toList();
    List<String> result = new ArrayList<>(stored);
    for (int i = 0; i < brokers.size(); i++) {
      if (ids.get(i).isPresent() && Collections.frequency(ids, ids.get(i)) == 1) {
        List<Path> own = brokers.get(i).stream().map(DirectoryNames::absolute).toList();
        int id = ids.get(i).getAsInt();
        String name =
            (own.stream().allMatch(directory -> hasOnlyMetadata(view, directory))
                    ? "node "
                    : "broker ")
                + id;
        Named named = Named.of(view, hidesDirectories ? "node-" + id : stored.get(i), own);
        Named first = byName.computeIfAbsent(name, none -> named);
        if (!Collections.disjoint(first.logDirs(), named.logDirs())) {
          result.set(i, name);
        }
      }
    }
    return result;
  }

  /** The directory itself, or the parent of a partition directory. */
  private static Path logDir(EvidenceView view, Path directory) {
    boolean isPartition =
        directory.getParent() != null
            && PartitionDirectoryName.parse(directory.getFileName().toString()).isPresent()
            && !BrokerReader.isLogDir(view, directory);
    return isPartition ? directory.getParent() : directory;
  }

  /** Such a directory may be that of a controller, which is not a broker. */
  private static boolean hasOnlyMetadata(EvidenceView view, Path directory) {
    try {
      Path logDir = logDir(view, directory);
      return view.describe(logDir.resolve("recovery-point-offset-checkpoint")) == null
          && LogDirectory.list(view, logDir).stream()
              .flatMap(listing -> listing.partitions().stream())
              .map(each -> each.partition().topic())
              .toList()
              .equals(List.of("__cluster_metadata"));
    } catch (IOException e) {
      return false; // reading the directory reports the reason
    }
  }
}
