package org.logdiff.analysis.evidence.replica.request;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.analysis.evidence.replica.BrokerId;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * Gives each broker of a command its {@link BrokerId}, and gives the renderers the names for an id.
 * The stored name, such as {@code kafka2}, comes from {@link DirectoryNames}. JSON, metrics and
 * {@code --away} use the stored name.
 *
 * <p>A command makes one instance, and passes it to the analysis and to the renderers. The analysis
 * adds each broker when it first opens the broker's directories. The methods take and return ids as
 * a report holds them.
 */
public final class BrokerNames {
  /**
   * Knows no node id, and remembers nothing. It is the default of the library, whose reports have
   * the stored names.
   */
  public static final BrokerNames STORED = new BrokerNames(false, null);

  private final boolean hidesDirectories;

  /** Null unless every broker gets this name. */
  private final String fixedName;

  private final Map<BrokerId, Named> nodes = new ConcurrentHashMap<>();

  /** Each finding of the JSON names some twenty brokers. */
  private final Map<String, BrokerId> parsed = new ConcurrentHashMap<>();

  /** By absolute path, the id that each given directory got first. */
  private final Map<Path, String> idsByDirectory = new ConcurrentHashMap<>();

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

  private BrokerNames(boolean hidesDirectories, String fixedName) {
    this.hidesDirectories = hidesDirectories;
    this.fixedName = fixedName;
  }

  /** For a check of one directory whose own name would mean nothing to the reader. */
  public static BrokerNames fixed(String name) {
    return new BrokerNames(false, name);
  }

  /**
   * Identifies brokers by their node ids.
   *
   * @param hidesDirectories whether a directory's name must not be shown, as it may name a host
   */
  public static BrokerNames byNodeId(boolean hidesDirectories) {
    return new BrokerNames(hidesDirectories, null);
  }

  /** The stored name of a broker; any other text is returned as it is. */
  public String stored(String id) {
    if (id == null) {
      return null;
    }
    BrokerId broker = this == STORED ? BrokerId.of(id) : parsed.computeIfAbsent(id, BrokerId::of);
    return broker instanceof BrokerId.Directory directory
        ? directory.name()
        : Optional.ofNullable(nodes.get(broker)).map(Named::stored).orElse(id);
  }

  /** A value of {@code --away} that can only mean this broker. */
  public String asOption(String id) {
    if (BrokerId.of(id) instanceof BrokerId.Node node && isByNodeId(id)) {
      String name = stored(id);
      return new BrokerId.Directory(name).readsLikeNodeId() ? "" + node.nodeId() : name;
    }
    return id;
  }

  /** How many brokers have been opened so far. Controllers count only if there is no broker. */
  public int count() {
    List<BrokerId> all = idsByDirectory.values().stream().distinct().map(BrokerId::of).toList();
    long brokers =
        all.stream().filter(id -> !(id instanceof BrokerId.Node node) || node.isBroker()).count();
    return brokers == 0 ? all.size() : (int) brokers;
  }

  /** Whether an id is the node id of a given broker. */
  public boolean isByNodeId(String id) {
    return named(id).isPresent();
  }

  /** The directories of a broker in short; empty if they are hidden, or say no more than the id. */
  public Optional<String> directories(String id) {
    return named(id)
        .map(Named::shown)
        .filter(
            shown -> !hidesDirectories && !shown.equals(id) && !shown.equals(id.replace(' ', '-')))
        .map(shown -> new BrokerId.Directory(shown).text());
  }

  private Optional<Named> named(String id) {
    return Optional.ofNullable(nodes.get(BrokerId.of(id)));
  }

  /** The id of the broker whose directories hold a file, if that id is a node id. */
  public Optional<String> holding(Path file) {
    Path absolute = DirectoryNames.absolute(file);
    return nodes.entrySet().stream()
        .filter(each -> each.getValue().logDirs().stream().anyMatch(absolute::startsWith))
        .map(each -> each.getKey().text())
        .findFirst();
  }

  /** The id of the broker that a log dir belongs to. */
  public String ofLogDir(Path logDir) {
    Path absolute = DirectoryNames.absolute(logDir);
    return holding(absolute)
        .orElseGet(() ->
            idsByDirectory.getOrDefault(
                absolute, ofDirectory(Shown.broker(String.valueOf(absolute.getFileName())))));
  }

  /** The id of a broker that only its directory identifies. */
  public String ofDirectory(String stored) {
    return this == STORED ? stored : new BrokerId.Directory(stored).text();
  }

  /**
   * The id of one broker that is opened by itself. If another broker has that id, as when both log
   * dirs are called {@code data}, the path identifies this one.
   */
  public String ofOne(EvidenceView view, List<Path> directories, String stored) {
    Path first = DirectoryNames.absolute(directories.get(0));
    boolean isTaken =
        idsByDirectory.entrySet().stream()
            .anyMatch(other ->
                other.getValue().equals(ofDirectory(Shown.broker(stored)))
                    && !logDir(view, other.getKey()).equals(logDir(view, first)));
    return of(
            view,
            List.of(directories),
            List.of(Shown.broker(isTaken ? directories.get(0).toString() : stored)))
        .get(0);
  }

  /**
   * The id of each broker. Its directory identifies a broker if its node id is not known, or if
   * other directories have the same node id, as a copy or a broker of another cluster has.
   */
  List<String> of(EvidenceView view, List<List<Path>> brokers, List<String> stored) {
    if (fixedName != null) {
      return Collections.nCopies(brokers.size(), fixedName);
    }
    List<String> result = new ArrayList<>(stored);
    result.replaceAll(this::ofDirectory);
    if (this == STORED) {
      return result;
    }
    List<OptionalInt> ids =
        brokers.stream().map(own -> NodeNames.nodeId(view, own.get(0))).toList();
    for (int i = 0; i < brokers.size(); i++) {
      if (ids.get(i).isPresent() && Collections.frequency(ids, ids.get(i)) == 1) {
        List<Path> own = brokers.get(i).stream().map(DirectoryNames::absolute).toList();
        int nodeId = ids.get(i).getAsInt();
        BrokerId id =
            new BrokerId.Node(
                nodeId, !own.stream().allMatch(directory -> hasOnlyMetadata(view, directory)));
        Named named = Named.of(view, hidesDirectories ? "node-" + nodeId : stored.get(i), own);
        Named first = nodes.computeIfAbsent(id, none -> named);
        if (!Collections.disjoint(first.logDirs(), named.logDirs())) {
          result.set(i, id.text());
        }
      }
      for (Path directory : brokers.get(i)) {
        idsByDirectory.putIfAbsent(DirectoryNames.absolute(directory), result.get(i));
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
