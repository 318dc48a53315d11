package org.logdiff.analysis.advice.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Decides which of the partition directories that some findings name are moved, kept or exported.
 */
public record Directories(List<Finding> findings) {
  /** The directories that a finding is about. */
  public static List<Path> of(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    Stream<Path> paths =
        hazard == null
            ? finding.exhibits().stream().map(Exhibit::file)
            : hazard.cause() == Hazard.Cause.DUPLICATE_DIRECTORY
                ? hazard.details().stream().map(Path::of)
                : Stream.of(hazard.path());
    return paths
        .map(path -> path.endsWith(PartitionMetadata.FILE_NAME) ? path.getParent() : path)
        .distinct()
        .toList();
  }

  /** The id to write into a directory that has none. Another id means another topic's records. */
  public static Optional<String> topicIdToWrite(Finding finding) {
    return Optional.ofNullable(finding.detail().hazard())
        .filter(hazard -> hazard.cause() != Hazard.Cause.OTHER_TOPIC_ID)
        .map(Hazard::topicId);
  }

  /** The copies of partitions that a broker has twice, except the one that was in use last. */
  public List<Path> olderDuplicates() {
    return findings.stream()
        .filter(Directories::isLastUseKnown)
        .flatMap(finding -> of(finding).stream().skip(1))
        .toList();
  }

  /** For each partition, the copies of which the files do not show which was in use last. */
  public List<List<Path>> undecidedDuplicates() {
    return findings.stream()
        .filter(finding -> !isLastUseKnown(finding))
        .map(Directories::of)
        .toList();
  }

  private static boolean isLastUseKnown(Finding finding) {
    return finding.detail().files().wasFirstUsedLast();
  }

  /** The -future directories whose source is gone, and which may be the last copy of records. */
  public List<String> futuresToExport() {
    return findings.stream()
        .flatMap(finding -> Stream.ofNullable(finding.detail().hazard()))
        .filter(hazard -> hazard.cause() == Hazard.Cause.SOURCE_OF_MOVE_IS_GONE)
        .flatMap(hazard -> hazard.details().stream())
        .toList();
  }

  /** The topics of the unserved directories, without those that Kafka creates by itself. */
  public List<String> topicsToCreate() {
    return findings.stream()
        .flatMap(Directories::unserved)
        .map(name -> name.partition().topic())
        .filter(topic -> !topic.startsWith("__"))
        .distinct()
        .sorted()
        .toList();
  }

  /** A start keeps all unserved directories except those that end in -delete. */
  public List<Finding> keptByStart() {
    return findings.stream().filter(finding -> !isErasedByStart(finding)).toList();
  }

  /** Whether an earlier step has had to move some directories out of the log dir. */
  public boolean areSomeSaved() {
    return findings.stream().anyMatch(Directories::isErasedByStart);
  }

  private static boolean isErasedByStart(Finding finding) {
    return unserved(finding).anyMatch(name -> name.state() == PartitionDirectoryName.State.DELETE);
  }

  private static Stream<PartitionDirectoryName> unserved(Finding finding) {
    return Stream.ofNullable(finding.detail().hazard())
        .flatMap(hazard -> hazard.directories().stream())
        .flatMap(name -> PartitionDirectoryName.parse(name).stream());
  }
}
