package org.logdiff.analysis.diagnosis.transaction.survey;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.CommittedOffsets;
import org.logdiff.analysis.evidence.witness.GroupLogs;
import org.logdiff.analysis.evidence.witness.GroupPlacement;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;

/** Finds the consumer groups whose committed offsets do not lie beyond a last stable offset. */
final class WaitingGroups {
  private WaitingGroups() {}

  /**
   * @param logDirs the brokers' names by log dir
   * @param notes takes what cannot be read
   */
  static List<BlockedPartition> addedTo(
      EvidenceView view,
      List<BlockedPartition> blocked,
      Map<Path, String> logDirs,
      List<NotExamined> notes) {
    if (blocked.isEmpty()) {
      return blocked;
    }
    GroupLogs logs = new GroupLogs(view, logDirs, notes);
    if (logs.isEmpty()) {
      return blocked;
    }
    GroupPlacement placement =
        new GroupPlacement(
            view,
            logDirs.keySet(),
            ClusterMetadataLog.read(
                view, List.copyOf(logDirs.keySet()), Set.of(GroupPlacement.TOPIC)),
            List.of());
    Set<String> names =
        blocked.stream().map(BlockedPartition::partition).collect(Collectors.toSet());
    CommittedOffsets committed =
        new CommittedOffsets(
            logs, partition -> names.contains(partition.toString()), placement::isMisplaced);
    return blocked.stream()
        .map(each -> each.with(groups(each, committed.in(each.partition()))))
        .toList();
  }

  /** Markers and aborted records can lie between a group's offset and the last stable offset. */
  private static List<BlockedPartition.Group> groups(
      BlockedPartition blocked, List<CommittedOffsets.Commit> commits) {
    long deliveredUpTo = blocked.open().get(0).data().deliveredUpTo();
    return commits.stream()
        .filter(each -> each.offset() <= blocked.lastStableOffset())
        .map(each ->
            new BlockedPartition.Group(
                each.group(), each.offset(), each.atMs(), each.offset() >= deliveredUpTo))
        .toList();
  }
}
