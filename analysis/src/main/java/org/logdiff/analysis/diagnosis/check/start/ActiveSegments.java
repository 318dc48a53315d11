package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * The last segment of each log, as it was listed before the simulation loaded that log. The loaded
 * end is the one end by which a log is judged, so whoever reads the log later must know whether a
 * broker has appended to it since. Threads may share it.
 */
final class ActiveSegments {
  private final EvidenceView view;
  private final Map<Path, Optional<DirectoryEntry>> listed = new ConcurrentHashMap<>();

  ActiveSegments(EvidenceView view) {
    this.view = view;
  }

  /** The first listing of a directory counts. */
  void note(Path directory, PartitionDirectory listing) {
    listed.putIfAbsent(directory, lastIn(listing));
  }

  /** Whether the log has been written to or rolled since it was listed. */
  boolean hasChanged(Path directory) throws IOException {
    return !PartitionDirectory.listAgain(view, directory)
        .flatMap(ActiveSegments::lastIn)
        .equals(listed.get(directory));
  }

  private static Optional<DirectoryEntry> lastIn(PartitionDirectory listing) {
    return listing.segments().isEmpty()
        ? Optional.empty()
        : Optional.of(listing.segments().getLast().log().entry());
  }
}
