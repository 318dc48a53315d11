package org.logdiff.analysis.diagnosis.check;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Marks the findings of a log dir that are only about partitions which were not selected. They are
 * reported, and their repair is left to another run.
 */
public record OtherPartitions(PartitionSelection selection) {
  /** A slim copy has the marks of the selection with which it was collected. */
  public Finding marked(Finding finding) {
    List<PartitionDirectoryName> named =
        namesIn(finding).flatMap(name -> PartitionDirectoryName.parse(name).stream()).toList();
    boolean isOutside =
        finding.severity() != Severity.INFO
            && !named.isEmpty()
            && named.stream().noneMatch(name -> selection.takes(name.partition()));
    return finding.withDetail(it -> it.files.isOutsideQuestion = isOutside);
  }

  /** The name of a log dir, such as kafka-1, can look like that of a partition. */
  private static Stream<String> namesIn(Finding finding) {
    Hazard hazard = finding.detail().hazard();
    Stream<Path> files = finding.exhibits().stream().map(Exhibit::file);
    if (finding.kind() == FindingKind.TOPIC_ID_MISMATCH) {
      return files.map(file -> nameOf(file.getParent()));
    }
    if (finding.kind() == FindingKind.DUPLICATE_PARTITION_DIRECTORY) {
      return files.map(OtherPartitions::nameOf);
    }
    if (hazard == null) {
      return Stream.empty();
    }
    return switch (hazard.cause()) {
      case STRAY_HOLDS_RECORDS, DELETE_DIRECTORY_HOLDS_RECORDS -> Stream.of(nameOf(hazard.path()));
      default -> hazard.directories().stream();
    };
  }

  private static String nameOf(Path path) {
    return path.getFileName().toString();
  }
}
