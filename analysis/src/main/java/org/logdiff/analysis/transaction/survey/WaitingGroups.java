package org.logdiff.analysis.transaction.survey;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.GroupLogs;
import org.logdiff.analysis.witness.GroupPosition;
import org.logdiff.analysis.witness.group.GroupPlacement;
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
    Map<String, Map<String, GroupPosition>> latest = new HashMap<>();
    Map<String, Consumer<GroupPosition>> sinks = new HashMap<>();
    for (BlockedPartition each : blocked) {
      Map<String, GroupPosition> byGroup =
          latest.computeIfAbsent(each.partition(), none -> new TreeMap<>());
      sinks.put(
          each.partition(),
          position -> {
            if (!placement.isMisplaced(position)) {
              byGroup.put(position.group(), position);
            }
          });
    }
    logs.read(sinks);
    return blocked.stream()
        .map(each -> each.with(groups(each, latest.get(each.partition()).values())))
        .toList();
  }

  /** Markers and aborted records can lie between a group's offset and the last stable offset. */
  private static List<BlockedPartition.Group> groups(
      BlockedPartition blocked, Collection<GroupPosition> positions) {
    long deliveredUpTo = blocked.open().get(0).data().deliveredUpTo();
    return positions.stream()
        .filter(each -> each.offset() >= 0 && each.offset() <= blocked.lastStableOffset())
        .map(
            each ->
                new BlockedPartition.Group(
                    each.group(), each.offset(), each.atMs(), each.offset() >= deliveredUpTo))
        .toList();
  }
}
