package org.logdiff.analysis.evidence.replica.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.privacy.Shown;

/** Describes an entry of a log dir that no broker puts there. */
final class LogDirLeftover {
  /** Made by the file system, for root alone. */
  static final String LOST_AND_FOUND = "lost+found";

  private LogDirLeftover() {}

  /**
   * @param held the partitions that the log dir has in use
   */
  static GivenEntry of(EvidenceView view, DirectoryEntry entry, Set<TopicPartition> held) {
    Optional<TopicPartition> partition = AlteredNames.proper(entry.name());
    if (entry.isBrokenLink()) {
      return GivenEntry.notUsed(entry.path(), "a broken symbolic link", true);
    }
    if (partition.isPresent()) {
      return GivenEntry.notUsed(entry.path(), "expected a partition directory, found a file", true);
    }
    if (!entry.isDirectory()) {
      return file(entry, held);
    }
    if (entry.name().equals(LOST_AND_FOUND)) {
      return GivenEntry.notUsed(entry.path(), "", false);
    }
    try {
      List<String> inside = new ArrayList<>();
      for (DirectoryEntry child : view.list(entry.path())) {
        if (child.isDirectory()
            && AlteredNames.proper(child.name()).filter(held::contains).isEmpty()
            && PlaceFinder.holdsLogs(view.list(child.path()))) {
          inside.add(child.name());
        }
      }
      return inside.isEmpty()
          ? GivenEntry.notUsed(entry.path(), "not a directory that a broker creates", false)
          : GivenEntry.notUsed(
              entry.path(),
              "contains "
                  + String.join(", ", inside.stream().map(Shown::fileName).toList())
                  + "; to examine that too, pass it as an argument",
              true);
    } catch (IOException e) {
      return GivenEntry.notUsed(entry.path(), "permission denied", true);
    }
  }

  private static GivenEntry file(DirectoryEntry entry, Set<TopicPartition> held) {
    if (LogFileName.parse(entry.name()).kind() == LogFileName.Kind.LOG) {
      return GivenEntry.notUsed(
          entry.path(),
          "a segment outside any partition directory; move a partition's segments into a"
              + " directory named after it, such as foo-0",
          true);
    }
    if (!PlaceFinder.isNamedArchive(entry.name())) {
      return GivenEntry.notUsed(entry.path(), "not a file that a broker creates", false);
    }
    Set<TopicPartition> names = AlteredNames.in(entry.name());
    boolean isKnown = names.stream().anyMatch(held::contains);
    return GivenEntry.notUsed(
        entry.path(),
        isKnown
            ? "an archive of a partition whose directory is next to it"
            : "an archive; to examine that too, pass it as an argument",
        !isKnown);
  }
}
