package org.logdiff.analysis.evidence.replica.intake;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;

/**
 * Resolves a path that a user gives. It may be one that a report has printed, for a file that is
 * really in an archive or compressed.
 */
final class GivenPath {
  private GivenPath() {}

  /** The path under which it is found now; as it is if there is nothing. */
  static Path shown(EvidenceView view, Path path) throws IOException {
    Path absolute = path.toAbsolutePath().normalize();
    Path parent = absolute.getParent();
    if (parent == null) {
      return path;
    }
    DirectoryEntry itself = view.describe(path);
    if (itself != null) {
      if (!itself.isDirectory() && view.describe(parent) != null) {
        view.list(parent); // a compressed segment is shown under its own name from now on
        return view.standInFor(absolute)
            .map(found -> path.resolveSibling(found.shown().getFileName()))
            .orElse(path);
      }
      return path;
    }
    Path existing = parent;
    while (existing != null && view.describe(existing) == null) {
      existing = existing.getParent();
    }
    if (existing != null) {
      DirectoryEntry around = view.describe(existing);
      if (around.isDirectory()) {
        view.list(existing);
      } else {
        view.unpack(existing, existing);
      }
    }
    return path;
  }
}
