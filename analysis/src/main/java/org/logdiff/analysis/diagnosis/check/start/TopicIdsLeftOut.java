package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * A broker can lose one {@code partition.metadata} (KAFKA-16814). If none of its directories has
 * the file, not even that of the metadata log, it is the way of copying that has left it out.
 */
public final class TopicIdsLeftOut {
  /** This is asked for each partition of a broker. */
  private static final int MOST_ASKED = 20;

  private TopicIdsLeftOut() {}

  public static boolean explains(EvidenceView view, Hazard hazard) {
    if (hazard.cause() != Hazard.Cause.NO_TOPIC_ID) {
      return false;
    }
    Path logDir = hazard.path().toAbsolutePath().getParent().getParent();
    try {
      List<PartitionDirectoryName> names =
          LogDirectory.list(view, logDir).map(LogDirectory::partitions).orElse(List.of());
      for (PartitionDirectoryName name : names.stream().limit(MOST_ASKED).toList()) {
        Path file = logDir.resolve(name.name()).resolve(PartitionMetadata.FILE_NAME);
        if (view.describe(file) != null) {
          return false;
        }
      }
      return names.size() > 1;
    } catch (IOException e) {
      return false; // then the finding stands
    }
  }

  static NotExamined note(String replica) {
    return new NotExamined(
        replica,
        PartitionMetadata.FILE_NAME,
        "missing in all directories of this broker, so probably it was not copied; copy it too. If the broker lacks it as well, run logdiff start before you start it",
        true);
  }
}
