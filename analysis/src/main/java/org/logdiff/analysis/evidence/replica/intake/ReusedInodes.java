package org.logdiff.analysis.evidence.replica.intake;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * A running broker replaces its checkpoints, and a new file can get the old one's inode. GNU tar
 * then stores the new file as a hard link, so that the copy gives it the checkpoint's content.
 */
final class ReusedInodes {
  private ReusedInodes() {}

  /**
   * Why a log dir cannot be trusted, if one of the files at its top is also another of its files.
   */
  static Optional<String> in(LogDirectory logDir) throws IOException {
    Map<Object, Path> linked = new HashMap<>();
    for (DirectoryEntry file : logDir.brokerFiles()) {
      // After a clean shutdown, two checkpoints are equal, and may have been linked to save space.
      boolean mayBeReplaced =
          !logDir.stoppedCleanly().orElse(false)
              || file.name().equals(CleanShutdownMarker.FILE_NAME);
      if (mayBeReplaced
          && !file.isDirectory()
          && file.sizeBytes() > 0
          && file.fileKey() != null
          && logDir.view().hasSeveralNames(file.path())) {
        linked.put(file.fileKey(), file.path());
      }
    }
    if (linked.isEmpty()) {
      return Optional.empty();
    }
    for (DirectoryEntry entry : logDir.entries()) {
      for (DirectoryEntry file :
          entry.isDirectory() ? logDir.view().list(entry.path()) : List.of(entry)) {
        Path other = linked.getOrDefault(file.fileKey(), file.path());
        if (!other.equals(file.path())) {
          return Optional.of(
              Shown.path(file.path())
                  + " is a hard link to "
                  + Shown.path(other)
                  + ". tar does that by mistake while a broker runs; copy this log dir again with tar --hard-dereference");
        }
      }
    }
    return Optional.empty();
  }
}
