package org.logdiff.analysis.replica.request;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Gives each broker one name for a whole command, such as {@code broker 2}. A broker also has a
 * stored name, such as {@code kafka2}, which comes from {@link DirectoryNames}. JSON, metrics and
 * {@code --away} use the stored name, and so does the library outside {@link #during}.
 *
 * <p>The names belong to the thread that runs the command, because one command opens the same
 * directories through several released requests, which have no field for them.
 */
public final class BrokerNames {
  /** Finds the names in a text. */
  public static final Pattern NAME = Pattern.compile("(?<![\\w./-])(broker|node) \\d+(?![\\w/-])");

  private static final ThreadLocal<BrokerNames> OF_COMMAND = new ThreadLocal<>();

  private final boolean hidesDirectories;
  private final Map<String, Named> byName = new HashMap<>();

  /**
   * @param logDirs absolute
   * @param shown the directories in short
   */
  private record Named(String stored, List<Path> logDirs, String shown) {
    static Named of(String stored, List<Path> directories) {
      List<Path> logDirs = directories.stream().map(BrokerNames::logDir).distinct().toList();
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
   * Runs a command in which brokers are named by their node ids.
   *
   * @param hidesDirectories whether a directory's name must not be shown, as it may name a host
   */
  public static int during(boolean hidesDirectories, IntSupplier command) {
    OF_COMMAND.set(new BrokerNames(hidesDirectories));
    try {
      return command.getAsInt();
    } finally {
      OF_COMMAND.remove();
    }
  }

  /** The stored name of a broker; any other text is returned as it is. */
  public static String stored(String name) {
    BrokerNames names = OF_COMMAND.get();
    Named named = names == null ? null : names.byName.get(name);
    return named == null ? name : named.stored();
  }

  /** Whether a name is one that {@link #during} has given. */
  public static boolean isByNodeId(String name) {
    BrokerNames names = OF_COMMAND.get();
    return names != null && names.byName.containsKey(name);
  }

  /**
   * The directories of a broker in short; empty if they are hidden, or say no more than the name.
   */
  public static Optional<String> directories(String name) {
    BrokerNames names = OF_COMMAND.get();
    if (!isByNodeId(name) || names.hidesDirectories) {
      return Optional.empty();
    }
    return Optional.of(names.byName.get(name).shown())
        .filter(directories -> !directories.equals(name.replace(' ', '-')));
  }

  /** The name of the broker whose directories hold a file, if that broker has been named. */
  public static Optional<String> holding(Path file) {
    BrokerNames names = OF_COMMAND.get();
    Path absolute = DirectoryNames.absolute(file);
    return Stream.ofNullable(names)
        .flatMap(all -> all.byName.entrySet().stream())
        .filter(each -> each.getValue().logDirs().stream().anyMatch(absolute::startsWith))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** The name of one broker that is opened by itself. */
  public static String ofOne(List<Path> directories, String stored) {
    return of(List.of(directories), List.of(stored)).get(0);
  }

  /**
   * The name of each broker. A broker keeps its stored name if its node id is not known, or if
   * other directories have the same id, as a copy or a broker of another cluster has.
   */
  static List<String> of(List<List<Path>> brokers, List<String> stored) {
    BrokerNames names = OF_COMMAND.get();
    if (names == null) {
      return stored;
    }
    List<OptionalInt> ids = brokers.stream().map(own -> NodeNames.nodeId(own.get(0))).toList();
    List<String> result = new ArrayList<>(stored);
    for (int i = 0; i < brokers.size(); i++) {
      if (ids.get(i).isPresent() && Collections.frequency(ids, ids.get(i)) == 1) {
        List<Path> own = brokers.get(i).stream().map(DirectoryNames::absolute).toList();
        int id = ids.get(i).getAsInt();
        String name =
            (own.stream().allMatch(BrokerNames::hasOnlyMetadata) ? "node " : "broker ") + id;
        Named named = Named.of(names.hidesDirectories ? "node-" + id : stored.get(i), own);
        Named first = names.byName.computeIfAbsent(name, none -> named);
        if (!Collections.disjoint(first.logDirs(), named.logDirs())) {
          result.set(i, name);
        }
      }
    }
    return result;
  }

  /** The directory itself, or the parent of a partition directory. */
  private static Path logDir(Path directory) {
    boolean isPartition =
        directory.getParent() != null
            && PartitionDirectoryName.parse(directory.getFileName().toString()).isPresent()
            && !BrokerReader.isLogDir(directory);
    return isPartition ? directory.getParent() : directory;
  }

  /** Such a directory may be that of a controller, which is not a broker. */
  private static boolean hasOnlyMetadata(Path directory) {
    try {
      Path logDir = logDir(directory);
      return ReadOnlyFile.describe(logDir.resolve("recovery-point-offset-checkpoint")) == null
          && LogDirectory.list(logDir).stream()
              .flatMap(listing -> listing.partitions().stream())
              .map(each -> each.partition().topic())
              .toList()
              .equals(List.of("__cluster_metadata"));
    } catch (IOException e) {
      return false; // reading the directory reports the reason
    }
  }
}
