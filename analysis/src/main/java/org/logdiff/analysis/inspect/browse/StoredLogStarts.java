package org.logdiff.analysis.inspect.browse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.EvidenceView;

/** Finds the log start offset of a segment's partition, and reads each checkpoint once. */
public final class StoredLogStarts {
  private final EvidenceView view;
  private final Map<Path, Optional<OffsetCheckpoint>> checkpoints = new HashMap<>();
  private Path lastSegment;
  private OptionalLong ofLastSegment;

  public StoredLogStarts(EvidenceView view) {
    this.view = view;
  }

  /** Empty if no checkpoint beside the partition's directory has an entry for it. */
  public OptionalLong ofSegment(Path segment) {
    if (!segment.equals(lastSegment)) {
      lastSegment = segment;
      ofLastSegment = lookUp(segment);
    }
    return ofLastSegment;
  }

  private OptionalLong lookUp(Path segment) {
    Path directory = segment.toAbsolutePath().normalize().getParent();
    return TopicPartition.parse(String.valueOf(directory.getFileName()))
        .map(partition ->
            LogDir.entry(
                checkpoints.computeIfAbsent(
                    directory.resolveSibling(OffsetCheckpoint.Kind.LOG_START.fileName()),
                    this::read),
                partition))
        .orElse(OptionalLong.empty());
  }

  private Optional<OffsetCheckpoint> read(Path file) {
    try {
      return view.describe(file) == null
          ? Optional.empty()
          : OffsetCheckpoint.read(view, file).value();
    } catch (IOException e) {
      return Optional.empty(); // the view has recorded the failure, and the run reports it
    }
  }
}
