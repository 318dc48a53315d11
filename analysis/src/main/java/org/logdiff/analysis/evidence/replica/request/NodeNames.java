package org.logdiff.analysis.evidence.replica.request;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

/** Names for directories that tell nothing of where they are: as in {@code node-1}. */
final class NodeNames {
  private NodeNames() {}

  /** One name per directory; by its place among them if it does not say whose it is. */
  static List<String> of(EvidenceView view, List<Path> directories) {
    List<String> names = new ArrayList<>();
    for (Path directory : directories) {
      names.add(of(view, directory).orElse("directory-" + (names.size() + 1)));
    }
    return names;
  }

  /** Empty if it does not say whose it is. */
  static Optional<String> of(EvidenceView view, Path directory) {
    return nodeId(view, directory).stream().mapToObj(id -> "node-" + id).findFirst();
  }

  static OptionalInt nodeId(EvidenceView view, Path directory) {
    try {
      return LogDirectory.nodeIdOf(view, directory);
    } catch (IOException e) {
      return OptionalInt.empty(); // is told when it is read
    }
  }
}
