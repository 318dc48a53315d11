package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.layout.LogDirectory;

/** Reads each log dir's checkpoint of high watermarks once, since it lists all its partitions. */
final class HighWatermarks {
  private final Map<Path, Optional<OffsetCheckpoint>> byLogDir = new HashMap<>();

  /**
   * Empty if the checkpoint is missing or damaged.
   *
   * @throws IOException if the checkpoint cannot be read
   */
  synchronized Optional<OffsetCheckpoint> of(LogDirectory logDir) throws IOException {
    if (!byLogDir.containsKey(logDir.path())) {
      byLogDir.put(
          logDir.path(), logDir.offsetCheckpoint(OffsetCheckpoint.Kind.HIGH_WATERMARK).value());
    }
    return byLogDir.get(logDir.path());
  }
}
