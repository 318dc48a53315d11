package org.logdiff.cli.output.redact;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectoryName;

/** The directories of a run, which a redacted report calls {@code directory-1} and so on. */
final class NumberedDirectories {
  private final Set<Path> numbered = new HashSet<>();
  private final Map<Path, String> names = new ConcurrentHashMap<>();
  private final Set<Path> logDirs = ConcurrentHashMap.newKeySet();

  /** Numbers the given paths, and then the log dirs that they contain. */
  void add(EvidenceView view, List<List<Path>> given) {
    List<Path> paths = given.stream().flatMap(List::stream).toList();
    if (numbered.containsAll(paths)) {
      return;
    }
    List<Path> found = Intake.directoriesIn(view, given);
    for (Path path : Stream.concat(paths.stream(), found.stream()).toList()) {
      if (numbered.add(path)) {
        Path logDir = logDir(view, path);
        for (Path each : List.of(logDir, absolute(SlimCopies.of(view).originalOf(logDir)))) {
          names.putIfAbsent(each, "directory-" + numbered.size());
          if (found.contains(path)) {
            logDirs.add(each);
          }
        }
      }
    }
  }

  /** This and the following methods take {@link #absolute} paths. */
  Optional<String> nameOf(Path path) {
    return Optional.ofNullable(names.get(path));
  }

  boolean holds(Path path) {
    return ancestors(path).anyMatch(names::containsKey);
  }

  boolean isInLogDir(Path path) {
    return ancestors(path).anyMatch(logDirs::contains);
  }

  boolean isAboveOne(Path path) {
    return names.keySet().stream().anyMatch(each -> each.startsWith(path));
  }

  private static Stream<Path> ancestors(Path path) {
    return Stream.iterate(path.getParent(), Objects::nonNull, Path::getParent);
  }

  static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /** The parent of a partition directory. A host's folder can have such a name too: kafka-0. */
  static Path logDir(EvidenceView view, Path given) {
    Path path = absolute(given);
    boolean isPartition =
        path.getParent() != null
            && PartitionDirectoryName.parse(path.getFileName().toString()).isPresent()
            && listing(view, path).stream()
                .flatMap(listed -> listed.entries().stream())
                .anyMatch(entry ->
                    LogFileName.parse(entry.name()).kind() != LogFileName.Kind.UNRECOGNISED);
    return isPartition ? path.getParent() : path;
  }

  static Optional<LogDirectory> listing(EvidenceView view, Path path) {
    try {
      return LogDirectory.list(view, path);
    } catch (IOException e) {
      return Optional.empty(); // the command reports it when it reads the directory
    }
  }
}
