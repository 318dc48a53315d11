package org.logdiff.live.state;

import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/**
 * Tells the planner which open transactions had a marker in an earlier run. Once every replica was
 * copied from one that lost a COMMIT marker, and the transactional id has expired, the cluster
 * shows only a hanging transaction, and an abort would hide committed records.
 */
public final class StoredOutcomes {
  private StoredOutcomes() {}

  /** The same for {@code txns}. An outcome that the coordinator's log gives as COMMIT stays. */
  public static Outlook addedTo(Outlook outlook, TopicPartition partition, ClusterState state) {
    OpenData data = outlook.data();
    List<StoredFindings> stored =
        state.of(partition).stream()
            .filter(each -> each.presence() != PartitionState.Presence.DELETED)
            .flatMap(each -> each.verdict().findings().stream())
            .filter(
                each -> each.symptoms().stuck().stream().anyMatch(stuck -> isAbout(data, stuck)))
            .toList();
    if (Boolean.TRUE.equals(outlook.isCommitted())
        || stored.stream().allMatch(each -> each.lack() == Lack.ABORT)) {
      return outlook;
    }
    // One marker will end all open data of the producer, so all of that data must be known.
    return outlook.withLostMarker(
        outlook.isCommitted() == null
            && stored.stream().allMatch(each -> each.lack() == Lack.COMMIT)
            && stored.stream()
                .flatMap(each -> each.symptoms().stuck().stream())
                .anyMatch(each -> isAbout(data, each) && data.lastOffset() <= each.lastOffset()));
  }

  private static boolean isAbout(OpenData data, Symptoms.Transaction transaction) {
    return data.producerId() == transaction.producerId()
        && data.firstOffset() <= transaction.lastOffset();
  }

  /** The partitions in which a replica has lost a marker, so that it serves wrong outcomes. */
  public static List<TopicPartition> withLostMarkers(ClusterState state) {
    return state.partitions.entrySet().stream()
        .filter(each -> each.getValue().presence() != PartitionState.Presence.DELETED)
        .filter(each ->
            each.getValue().verdict().errors().stream().anyMatch(error -> error.lack().isMarker()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** A finding that {@code --known} mutes counts too, because muting it changes no outcome. */
  static ComparisonReport addedTo(ComparisonReport report, ClusterState state) {
    return new ComparisonReport(
        report.verdict(),
        report.partitions().stream().map(each -> addedTo(each, state)).toList(),
        report.failures(),
        report.notExamined(),
        report.otherReplicasNotCompared(),
        report.ofStarts(),
        report.otherMissingNodeIds());
  }

  private static PartitionReport addedTo(PartitionReport report, ClusterState state) {
    return state
        .of(new TopicPartition(report.topic(), report.number()))
        .map(known -> new StoredMarkers(known.verdict().findings()).addedTo(report))
        .orElse(report);
  }
}
