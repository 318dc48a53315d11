package org.logdiff.analysis.diagnosis.compare.reader;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.evidence.ExhibitReader;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.invariant.MisplacedGroups;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.GroupLogs;
import org.logdiff.analysis.evidence.witness.GroupMembers;
import org.logdiff.analysis.evidence.witness.GroupPlacement;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.disk.EvidenceView;

/** Adds the groups to the partitions of a run, with one pass over their logs. */
public final class Readers {
  /**
   * A part of a run reads larger logs of groups only for a finding, because a run can have
   * thousands of parts.
   */
  private static final long ALWAYS_READ_BYTES = 16 << 20;

  private Readers() {}

  /** Adds to the partitions of {@code __consumer_offsets} the groups that now hash elsewhere. */
  public static void addMisplaced(
      List<PartitionDraft> drafts,
      EvidenceView view,
      Map<Path, String> logDirs,
      Supplier<ClusterMetadataLog> metadata,
      GivenConfig config) {
    List<PartitionDraft> ofGroups =
        drafts.stream()
            .filter(draft ->
                !draft.replicas().isEmpty()
                    && draft.topicPartition().topic().equals(GroupPlacement.TOPIC))
            .toList();
    if (!ofGroups.isEmpty()) {
      Map<String, List<Finding>> misplaced =
          MisplacedGroups.in(view, logDirs, metadata.get(), config);
      ofGroups.stream()
          .filter(draft -> misplaced.containsKey(draft.partition()))
          .forEach(draft -> draft.addFindings(misplaced.get(draft.partition())));
    }
  }

  /** Whether {@link #addTo} can add anything to a partition, whatever the groups have committed. */
  public static boolean mayChange(PartitionDraft draft, List<PartitionEvent> events) {
    return !draft.replicas().isEmpty()
        && (!draft.findings().isEmpty() || new AheadOfLog(draft, events).isPossible());
  }

  /**
   * @param events of a partition, by the cluster's metadata
   * @param isPartOfRun whether the run has other partitions too
   */
  public static void addTo(
      List<PartitionDraft> drafts,
      GroupLogs logs,
      Function<PartitionDraft, List<PartitionEvent>> events,
      ExhibitReader exhibits,
      boolean isPartOfRun) {
    if (logs.isEmpty()) {
      return;
    }
    if (isPartOfRun
        && logs.sizeBytes() > ALWAYS_READ_BYTES
        && drafts.stream().allMatch(draft -> draft.findings().isEmpty())) {
      logs.skip(
          "their logs are larger than 16 MiB and are only read when a partition has a finding,"
              + " so a group that committed beyond a log end offset is not detected");
      return;
    }
    GroupMembers members = new GroupMembers();
    Map<String, PartitionReaders> readers = new HashMap<>();
    for (PartitionDraft draft : drafts) {
      if (!draft.replicas().isEmpty()) {
        PartitionReaders ofPartition =
            new PartitionReaders(draft, events.apply(draft), members::of);
        readers.put(draft.partition(), ofPartition);
        readers.put(draft.topicId() + ":" + draft.topicPartition().partition(), ofPartition);
      }
    }
    StreamsGroups streams =
        new StreamsGroups(
            Stream.concat(
                logs.topics().stream(),
                drafts.stream().map(draft -> draft.topicPartition().topic())));
    logs.readByGroup(
        log ->
            (group, partition) -> {
              // The application of a changelog commits in other topics, which need not be compared.
              streams.note(group);
              return readers.get(partition);
            },
        drafts.stream().allMatch(draft -> draft.findings().isEmpty()) ? null : members);
    for (PartitionDraft draft : drafts) {
      if (!draft.replicas().isEmpty()) {
        readers.get(draft.partition()).finish(exhibits);
        if (!draft.findings().isEmpty()) {
          streams.addTo(draft, readers.get(draft.partition()).groups());
        }
      }
    }
  }
}
