package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.format.disk.MacFiles;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Listings skip the AppleDouble files of macOS, but a broker does not. They are one hazard of the
 * log dir, so that the start of each log is still replayed.
 */
final class MacFileHazard {
  /**
   * The endings of the names in which {@link BrokerFiles} and {@link RaftStart} expect an offset.
   */
  private static final Pattern FATAL =
      Pattern.compile(".*\\.(log|index|timeindex|txnindex|snapshot|swap|cleaned|checkpoint)");

  private MacFileHazard() {}

  static Optional<Hazard> in(LogDirectory logDir) {
    for (PartitionDirectoryName name : logDir.partitions()) {
      try {
        logDir.partition(name);
      } catch (IOException e) {
        continue; // whoever loads that log reports the failure
      }
    }
    return inListedPartitions(logDir);
  }

  /** Looks only at the partition directories that this run has listed already. */
  static Optional<Hazard> inListedPartitions(LogDirectory logDir) {
    MacFiles skipped = logDir.view().macFiles();
    List<Path> files =
        logDir.partitions().stream()
            .flatMap(name -> skipped.in(logDir.path().resolve(name.name())).stream())
            .toList();
    return files.stream().anyMatch(file -> FATAL.matcher(file.getFileName().toString()).matches())
        ? Optional.of(
            new Hazard(
                Hazard.Cause.MAC_FILES,
                logDir.path(),
                "its partition directories have macOS metadata files (._NAME), which Kafka takes for its own. A copy through a Mac leaves them, so the broker's disk may have none"))
        : Optional.empty();
  }
}
