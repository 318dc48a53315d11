package org.logdiff.analysis.diagnosis.check.start;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.invariant.LinkedFiles;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.intake.SameNode;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Several directories of one partition in the log dirs that were given for one broker.
 *
 * @param copies the one that was in use last comes first
 * @param areOfSeveralNodes whether the {@code meta.properties} of their log dirs name different
 *     nodes. Each directory may then be the good replica of its own broker
 */
public record DuplicateDirectories(List<PartitionCopy> copies, boolean areOfSeveralNodes) {
  /** Empty also for two names of one directory, because moving either away would remove both. */
  public static Optional<DuplicateDirectories> among(
      EvidenceView view, TopicPartition partition, List<Path> directories) {
    if (directories.size() < 2 || !LinkedFiles.amongDirectories(view, directories).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new DuplicateDirectories(
            PartitionCopy.latestFirst(
                directories.stream().map(path -> PartitionCopy.of(view, path, partition)).toList()),
            SameNode.nameSeveralNodes(
                view, directories.stream().map(path -> path.resolveSibling("")).toList())));
  }

  public String whichCounts() {
    return areOfSeveralNodes
        ? "their log dirs belong to different nodes"
        : PartitionCopy.whichCounts(copies);
  }

  /** Adds the facts on which the plan depends. */
  public FindingDetail addedTo(FindingDetail detail) {
    return detail.with(it -> {
      it.files.areOfSeveralNodes = areOfSeveralNodes;
      it.files.wasFirstUsedLast = !areOfSeveralNodes && PartitionCopy.usedLast(copies).isPresent();
    });
  }
}
