package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/** Finds paths that are one file or one directory ({@link Invariant#DISTINCT_FILES}). */
public final class LinkedFiles {

  private LinkedFiles() {}

  /**
   * For each directory that is an earlier one under another path, the contradiction with that one.
   * A path that is only repeated is a slip in the command, and is not reported here.
   */
  public static List<Contradiction> amongDirectories(EvidenceView view, List<Path> directories) {
    List<Contradiction> found = new ArrayList<>();
    for (int i = 1; i < directories.size(); i++) {
      Path later = directories.get(i);
      directories.subList(0, i).stream()
          .filter(earlier -> isOneDirectory(view, earlier, later))
          .findFirst()
          .ifPresent(earlier ->
              found.add(
                  new Contradiction(
                      Invariant.DISTINCT_FILES,
                      later,
                      earlier,
                      Shown.path(earlier)
                          + " and "
                          + Shown.path(later)
                          + " are one directory, by a link or a second mount",
                      false)));
    }
    return found;
  }

  /** The same for a broker's log dirs, or else for the directories of each partition in them. */
  public static List<Contradiction> amongLogDirs(EvidenceView view, List<LogDirectory> logDirs) {
    List<Contradiction> found =
        amongDirectories(view, logDirs.stream().map(LogDirectory::path).toList());
    if (!found.isEmpty()) {
      return found;
    }
    Map<String, List<Path>> byName = new TreeMap<>();
    for (LogDirectory logDir : logDirs) {
      logDir
          .partitions()
          .forEach(name ->
              byName
                  .computeIfAbsent(name.name(), any -> new ArrayList<>())
                  .add(logDir.path().resolve(name.name())));
    }
    return byName.values().stream()
        .flatMap(paths -> amongDirectories(view, paths).stream())
        .toList();
  }

  static Contradiction sharedByBrokers(Path directory, Path other) {
    return new Contradiction(
        Invariant.DISTINCT_FILES,
        directory,
        other,
        "they are one directory, by a link or a second mount, so two brokers would write to the same files",
        false);
  }

  private static boolean isOneDirectory(EvidenceView view, Path one, Path other) {
    try {
      return !one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize())
          && view.isSame(one, other);
    } catch (IOException e) {
      return false; // UnreadFiles reports it
    }
  }

  /**
   * By the name of its directory, each active segment of a broker that shares a file with another
   * active segment. Closed segments are never written, so they may be shared.
   *
   * @param beside the log dirs of other brokers, which may be on the same host
   */
  public static Map<String, Contradiction> amongActiveSegments(
      List<LogDirectory> own, List<LogDirectory> beside) {
    Map<String, List<Path>> byFile = new HashMap<>();
    own.forEach(logDir -> addActiveFiles(logDir, byFile));
    beside.forEach(logDir -> addActiveFiles(logDir, byFile));
    Map<String, Contradiction> found = new TreeMap<>();
    for (List<Path> same : byFile.values()) {
      for (Path path : same.size() > 1 ? same : List.<Path>of()) {
        Path directory = path.getParent();
        Path other = same.get(same.get(0).equals(path) ? 1 : 0);
        LogDirectory holder =
            own.stream().filter(logDir -> path.startsWith(logDir.path())).findFirst().orElse(null);
        if (holder != null && isOneDirectory(holder.view(), directory, other.getParent())) {
          // Within one broker, the start fails, and reports that.
          if (own.stream().noneMatch(logDir -> other.startsWith(logDir.path()))) {
            found.put(
                directory.getFileName().toString(), sharedByBrokers(directory, other.getParent()));
          }
        } else if (holder != null) {
          found.merge(
              directory.getFileName().toString(),
              new Contradiction(
                  Invariant.DISTINCT_FILES,
                  path,
                  other,
                  "they are links to one file, so a write to either active segment changes both",
                  false),
              (one, another) -> one.doubted().toString().endsWith(".log") ? one : another);
        }
      }
    }
    return found;
  }

  private static void addActiveFiles(LogDirectory logDir, Map<String, List<Path>> byFile) {
    for (PartitionDirectoryName name : logDir.partitions()) {
      List<SegmentFiles> segments;
      try {
        segments =
            name.state() == PartitionDirectoryName.State.CURRENT
                ? logDir.partition(name).map(PartitionDirectory::segments).orElse(List.of())
                : List.of();
      } catch (IOException e) {
        continue; // UnreadFiles reports it
      }
      if (!segments.isEmpty()) {
        SegmentFiles active = segments.get(segments.size() - 1);
        Stream.of(
                Optional.of(active.log()),
                active.offsetIndex(),
                active.timeIndex(),
                active.transactionIndex())
            .flatMap(Optional::stream)
            // Not every file system identifies its files.
            .filter(file -> !List.of("", "null").contains(file.entry().fileKey()))
            .forEach(file ->
                byFile
                    .computeIfAbsent(file.entry().fileKey(), any -> new ArrayList<>(1))
                    .add(file.path()));
      }
    }
  }
}
