package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Finds the partition directories that a broker would load. A save runs in outages, so it accepts
 * what a comparison refuses, such as an empty log dir or a partition that a broker has twice.
 */
final class ReplicasToSave {
  private ReplicasToSave() {}

  /**
   * @throws IOException if one of the paths is a slim copy
   */
  static SortedMap<TopicPartition, List<FoundReplica>> in(
      EvidenceView view, List<List<Path>> given, SaveReport report) throws IOException {
    Intake intake = Intake.of(view, given);
    intake.failures().forEach(why -> report.omit(why + "."));
    SortedMap<TopicPartition, List<FoundReplica>> found = new TreeMap<>();
    for (List<Path> broker : intake.brokers()) {
      Set<ReplicaSource> sources = new LinkedHashSet<>();
      for (Path path : broker) {
        if (SlimCopies.of(view).holding(path).isPresent()) {
          throw new IOException(
              path
                  + " is a slim copy, which has no values. Run this command on the broker's own log dirs, or on a copy made by logdiff collect --whole");
        }
        try {
          sources.addAll(sourcesIn(view, path));
        } catch (IOException e) {
          report.omit("Nothing is saved from " + path + ": " + Unreadable.why(e) + ".");
        }
      }
      List<Path> logDirs =
          sources.stream()
              .map(ReplicaSource::logDir)
              .filter(logDir -> logDir.meta().isPresent())
              .map(LogDir::path)
              .distinct()
              .toList();
      for (ReplicaSource source : sources) {
        found
            .computeIfAbsent(source.partition(), none -> new ArrayList<>())
            .add(FoundReplica.inUse(source, logDirs));
      }
    }
    return found;
  }

  static boolean isMetadataLog(TopicPartition partition) {
    return partition.topic().equals("__cluster_metadata");
  }

  private static List<ReplicaSource> sourcesIn(EvidenceView view, Path path) throws IOException {
    DirectoryEntry entry = view.describe(path);
    if (entry == null || !entry.isDirectory()) {
      throw new IOException("there is no such directory");
    }
    LogDirectory listing = LogDirectory.listExisting(view, path);
    if (listing.hasMetaProperties()
        || PartitionDirectory.listExisting(view, path).segments().isEmpty()) {
      LogDir logDir = LogDir.readQuietly(listing);
      return listing.partitions().stream()
          .filter(name -> name.state() == PartitionDirectoryName.State.CURRENT)
          .map(name ->
              new ReplicaSource(
                  path.toString(), logDir, path.resolve(name.name()), name.partition()))
          .toList();
    }
    TopicPartition partition =
        FoundReplica.nameOf(path)
            .orElseThrow(
                () -> new IOException("it is not named like a partition directory, such as foo-0"))
            .partition();
    LogDir parent =
        LogDirectory.list(view, path.toAbsolutePath().normalize().getParent())
            .filter(LogDirectory::hasMetaProperties)
            .map(LogDir::readQuietly)
            .orElseGet(() -> LogDir.unknown(view, path));
    return List.of(new ReplicaSource(path.toString(), parent, path, partition));
  }
}
