package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.ReplicaChoice;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Where the replica is that somebody wants records from: in a log dir, in a directory of any name,
 * in one that the broker has set aside, or in a segment by itself.
 *
 * @param logDirs of its broker, as far as they were given
 * @param isSetAside whether its broker has renamed it, to delete it or as a stray
 */
record FoundReplica(
    ReplicaSource source, List<Path> logDirs, Optional<Integer> nodeId, boolean isSetAside) {

  /** For what has no name; nothing is looked up by it. */
  static final TopicPartition NAMELESS = new TopicPartition("", -1);

  static FoundReplica inUse(ReplicaSource source, List<Path> logDirs) {
    return new FoundReplica(source, logDirs, nodeIdOf(source.logDir().meta()), false);
  }

  /**
   * @param directories log dirs of one broker, a partition directory or a segment
   * @param failures takes why nothing is found
   */
  static Optional<FoundReplica> find(
      EvidenceView view,
      List<Path> directories,
      Optional<String> partition,
      BrokerNames names,
      List<NotExamined> notes,
      List<String> failures)
      throws IOException {
    Optional<FoundReplica> renamed =
        directories.size() == 1
            ? renamed(view, directories.get(0), partition, names)
            : Optional.empty();
    if (renamed.isPresent()) {
      return renamed;
    }
    List<String> refusals = new ArrayList<>();
    Optional<ReplicaChoice> choice =
        ReplicaChoice.of(view, directories, partition, names, notes, refusals);
    List<List<Path>> brokers = Intake.of(view, List.of(directories)).brokers();
    List<Path> paths = brokers.size() == 1 ? brokers.get(0) : List.of();
    Optional<TopicPartition> named = partition.flatMap(TopicPartition::parse);
    if (choice.isPresent()) {
      failures.addAll(refusals);
      return Optional.of(inUse(choice.get().source(), choice.get().logDirs()));
    }
    List<Path> candidates = named.isPresent() ? setAside(view, paths, named.get()) : List.of();
    if (candidates.size() == 1) {
      return find(view, candidates, partition, names, notes, failures);
    }
    if (candidates.size() > 1) {
      failures.add(
          named.get()
              + " is there more than once; give one of "
              + Words.and(candidates.stream().map(Path::toString).toList()));
      return Optional.empty();
    }
    Optional<FoundReplica> unnamed =
        paths.size() == 1 ? unnamed(view, paths.get(0), named, names) : Optional.empty();
    if (unnamed.isEmpty()) {
      failures.addAll(refusals);
    }
    return unnamed;
  }

  /**
   * A log dir's checkpoints say nothing of a directory that was set aside, but of its successor.
   */
  static Optional<FoundReplica> renamed(
      EvidenceView view, Path directory, Optional<String> partition, BrokerNames names)
      throws IOException {
    Optional<TopicPartition> held =
        nameOf(directory)
            .filter(name -> name.state() != PartitionDirectoryName.State.CURRENT)
            .map(PartitionDirectoryName::partition)
            .filter(named -> partition.map(named.toString()::equals).orElse(true));
    if (held.isEmpty() || view.describe(directory) == null) {
      return Optional.empty();
    }
    SlimCopies.of(view).admit(directory);
    Path parent = directory.toAbsolutePath().normalize().getParent();
    Path file = parent.resolve(MetaProperties.FILE_NAME);
    Optional<MetaProperties> meta =
        view.describe(file) == null ? Optional.empty() : MetaProperties.read(view, file).value();
    String name = names.ofOne(view, List.of(directory), String.valueOf(parent.getFileName()));
    return Optional.of(
        new FoundReplica(
            new ReplicaSource(name, LogDir.unknown(view, directory), directory, held.get()),
            meta.isPresent() ? List.of(parent) : List.of(),
            nodeIdOf(meta),
            true));
  }

  private static Optional<Integer> nodeIdOf(Optional<MetaProperties> meta) {
    return meta.flatMap(properties -> properties.nodeId().stream().boxed().findFirst());
  }

  private static List<Path> setAside(
      EvidenceView view, List<Path> logDirs, TopicPartition partition) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path logDir : logDirs) {
      DirectoryEntry entry = view.describe(logDir);
      if (entry != null && entry.isDirectory()) {
        LogDirectory.list(view, logDir).stream()
            .flatMap(listing -> listing.partitions().stream())
            .filter(name -> name.partition().equals(partition))
            .filter(name -> name.state() != PartitionDirectoryName.State.CURRENT)
            .forEach(name -> found.add(logDir.resolve(name.name())));
      }
    }
    return found;
  }

  /** A file, or a directory of segments whose name is no partition's. */
  private static Optional<FoundReplica> unnamed(
      EvidenceView view, Path path, Optional<TopicPartition> named, BrokerNames names)
      throws IOException {
    DirectoryEntry entry = view.describe(path);
    if (entry == null) {
      return Optional.empty();
    }
    Optional<TopicPartition> partition = named;
    if (!entry.isDirectory()) {
      Path parent = path.toAbsolutePath().normalize().getParent();
      SlimCopies.of(view).admit(parent);
      partition = named.or(() -> nameOf(parent).map(PartitionDirectoryName::partition));
    } else if (nameOf(path).isPresent()
        || PartitionDirectory.list(view, path)
            .filter(files ->
                !files.segments().isEmpty() || !LooseSegments.onlyDeletedIn(files).isEmpty())
            .isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new FoundReplica(
            new ReplicaSource(
                entry.isDirectory() ? names.ofDirectory(path.toString()) : path.toString(),
                LogDir.unknown(view, path),
                path,
                partition.orElse(NAMELESS)),
            List.of(),
            Optional.empty(),
            false));
  }

  static Optional<PartitionDirectoryName> nameOf(Path directory) {
    return Optional.ofNullable(directory.toAbsolutePath().normalize().getFileName())
        .flatMap(name -> PartitionDirectoryName.parse(name.toString()));
  }
}
