package org.logdiff.analysis.evidence.replica;

import java.nio.file.Path;
import org.logdiff.format.layout.LogFileName;

/** Where the files of a segment lie: beside its log, with the same suffix if it is a swap. */
public final class SegmentPath {
  private SegmentPath() {}

  public static Path of(Segment segment, LogFileName.Kind kind) {
    Path log = segment.log().path();
    String suffix =
        LogFileName.parse(log.getFileName().toString())
            .leftover()
            .map(leftover -> leftover.suffix())
            .orElse("");
    return log.resolveSibling(LogFileName.of(kind, segment.baseOffset()) + suffix);
  }
}
