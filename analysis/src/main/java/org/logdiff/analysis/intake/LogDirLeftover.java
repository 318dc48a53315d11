package org.logdiff.analysis.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogFileName;

/** What is said of an entry that no broker puts into its log dir. */
final class LogDirLeftover {
  /** Made by the file system, for root alone. */
  static final String LOST_AND_FOUND = "lost+found";

  private LogDirLeftover() {}

  /**
   * @param held the partitions that the log dir has in use
   */
  static GivenEntry of(DirectoryEntry entry, Set<TopicPartition> held) {
    Optional<TopicPartition> partition = PartitionNames.proper(entry.name());
    if (entry.isBrokenLink()) {
      return GivenEntry.notUsed(entry.path(), "a symbolic link that leads nowhere", true);
    }
    if (partition.isPresent()) {
      return GivenEntry.notUsed(entry.path(), "a file, where a partition directory belongs", true);
    }
    if (!entry.isDirectory()) {
      return file(entry, held);
    }
    if (entry.name().equals(LOST_AND_FOUND)) {
      return GivenEntry.notUsed(entry.path(), "", false);
    }
    try {
      List<String> inside = new ArrayList<>();
      for (DirectoryEntry child : ReadOnlyFile.list(entry.path())) {
        if (child.isDirectory()
            && PartitionNames.proper(child.name()).filter(held::contains).isEmpty()
            && PlaceFinder.holdsLogs(ReadOnlyFile.list(child.path()))) {
          inside.add(child.name());
        }
      }
      return inside.isEmpty()
          ? GivenEntry.notUsed(entry.path(), "no directory that a broker puts there", false)
          : GivenEntry.notUsed(
              entry.path(),
              "holds " + String.join(", ", inside) + "; to look at that too, give it by itself",
              true);
    } catch (IOException e) {
      return GivenEntry.notUsed(entry.path(), "may not be read", true);
    }
  }

  private static GivenEntry file(DirectoryEntry entry, Set<TopicPartition> held) {
    if (LogFileName.parse(entry.name()).kind() == LogFileName.Kind.LOG) {
      return GivenEntry.notUsed(
          entry.path(),
          "a segment beside the partition directories; put those of one partition into a directory"
              + " of its name, as foo-0",
          true);
    }
    if (!PlaceFinder.isNamedArchive(entry.name())) {
      return GivenEntry.notUsed(entry.path(), "no file that a broker puts there", false);
    }
    Set<TopicPartition> names = PartitionNames.in(entry.name());
    boolean isKnown = names.stream().anyMatch(held::contains);
    return GivenEntry.notUsed(
        entry.path(),
        isKnown
            ? "an archive of a partition that lies beside it"
            : "an archive; to look at that too, give it by itself",
        !isKnown);
  }
}
