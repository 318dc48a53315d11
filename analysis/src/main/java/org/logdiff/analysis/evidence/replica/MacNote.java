package org.logdiff.analysis.evidence.replica;

import java.util.Optional;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.MacFiles;
import org.logdiff.format.layout.PartitionDirectory;

/** The one note about the AppleDouble files in the given folders. */
public final class MacNote {
  public static final NotExamined NOTE =
      new NotExamined(
          null,
          "macOS metadata files (._NAME)",
          "they contain no Kafka data",
          false,
          true,
          NotExamined.Cause.LEFT_OUT_INPUT);

  private MacNote() {}

  /**
   * The intake lists no partition directory of a log dir, so it misses files that are only there.
   */
  static Optional<NotExamined> ofPartition(PartitionDirectory directory) {
    MacFiles skipped = directory.view().macFiles();
    return !skipped.in(directory.path()).isEmpty()
            && skipped.in(directory.path().resolve("..")).isEmpty()
        ? Optional.of(NOTE)
        : Optional.empty();
  }
}
