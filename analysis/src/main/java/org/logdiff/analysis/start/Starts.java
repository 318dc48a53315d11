package org.logdiff.analysis.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.intake.Intake;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.request.DirectoryNames;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SmallFile;

/** Finds the brokers of a request, and replays the start of each. */
public final class Starts {
  private final StartRequest request;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();

  public Starts(StartRequest request) {
    this.request = request;
  }

  /**
   * Bad input is in the report's failures, never an exception.
   *
   * @param comparison of all brokers; asked only if there are several
   */
  public StartReport replay(Supplier<ComparisonReport> comparison) {
    List<StartReport.StartedBroker> started = new ArrayList<>();
    try {
      List<List<LogDirectory>> brokers = listed(request.brokers());
      List<List<LogDirectory>> all =
          Stream.concat(brokers.stream(), listed(request.beside()).stream()).toList();
      List<LogDirectory> logDirs = all.stream().flatMap(List::stream).toList();
      Map<TopicPartition, Long> committed = committed(logDirs);
      ClusterMetadataLog metadata = metadata(logDirs, committed.keySet());
      List<PartitionReport> compared =
          all.size() > 1 && failures.isEmpty() ? partitions(comparison.get()) : List.of();
      List<String> names =
          DirectoryNames.ofBrokers(
              all.stream().map(own -> own.stream().map(LogDirectory::path).toList()).toList());
      for (int i = 0; i < brokers.size(); i++) {
        noteWhatIsNotThere(names.get(i), brokers.get(i), all.size());
        BrokerStart start = new BrokerStart(names.get(i), brokers.get(i), request, metadata, notes);
        started.add(start.replay(committed, asFollower(compared, start.nodeId())));
      }
    } catch (IOException e) {
      failures.add(Unreadable.why(e));
    }
    return new StartReport(request.atMs(), started, failures, notes);
  }

  private List<List<LogDirectory>> listed(List<List<Path>> given) throws IOException {
    Intake intake = Intake.of(given);
    notes.addAll(intake.notes());
    failures.addAll(intake.failures());
    List<List<LogDirectory>> brokers = new ArrayList<>();
    for (List<Path> paths : intake.brokers()) {
      List<LogDirectory> own = new ArrayList<>();
      for (Path path : paths) {
        DirectoryEntry entry = ReadOnlyFile.describe(path);
        Optional<LogDirectory> listing =
            entry != null && entry.isDirectory() ? LogDirectory.list(path) : Optional.empty();
        listing
            .filter(logDir -> !logDir.brokerFiles().isEmpty())
            .ifPresentOrElse(
                own::add,
                () ->
                    failures.add(
                        path
                            + (entry == null
                                ? ": does not exist"
                                : ": is no whole log dir; give the directory that has meta.properties and the checkpoints")));
      }
      if (own.size() == paths.size()) {
        brokers.add(own);
      }
    }
    return brokers;
  }

  private static Map<TopicPartition, Long> committed(List<LogDirectory> logDirs)
      throws IOException {
    Map<TopicPartition, Long> committed = new HashMap<>();
    for (LogDirectory logDir : logDirs) {
      SmallFile<OffsetCheckpoint> stored =
          logDir.offsetCheckpoint(OffsetCheckpoint.Kind.HIGH_WATERMARK);
      stored
          .value()
          .filter(checkpoint -> stored.damages().isEmpty())
          .ifPresent(
              checkpoint ->
                  checkpoint
                      .offsets()
                      .forEach(
                          (partition, offset) -> committed.merge(partition, offset, Math::max)));
    }
    return committed;
  }

  private ClusterMetadataLog metadata(List<LogDirectory> logDirs, Set<TopicPartition> stored) {
    Stream<TopicPartition> held =
        logDirs.stream()
            .flatMap(logDir -> logDir.partitions().stream())
            .map(PartitionDirectoryName::partition);
    ClusterMetadataLog metadata =
        ClusterMetadataLog.read(
            logDirs.stream().map(LogDirectory::path).toList(),
            Stream.concat(held, stored.stream())
                .map(TopicPartition::topic)
                .collect(Collectors.toSet()));
    notes.addAll(metadata.notes());
    return metadata;
  }

  private List<PartitionReport> partitions(ComparisonReport report) {
    failures.addAll(report.failures());
    return report.partitions();
  }

  private void noteWhatIsNotThere(String name, List<LogDirectory> own, int brokersGiven) {
    if (own.stream()
        .allMatch(
            logDir ->
                logDir
                    .partitions(new TopicPartition(PartitionStart.METADATA_TOPIC, 0))
                    .isEmpty())) {
      notes.add(
          new NotExamined(
              name,
              "__cluster_metadata-0",
              "not in these log dirs; if metadata.log.dir is another directory, give it too, joined by a comma. A broker fetches a missing metadata log anew, but a single controller has lost all topics with it",
              false));
    }
    if (brokersGiven == 1) {
      notes.add(
          new NotExamined(
              name,
              "what it truncates when it follows a leader",
              "that takes the other brokers' log dirs: --beside DIR...",
              false));
    }
  }

  /** What the comparison says that it loses, or never gets, when it returns. */
  private List<Finding> asFollower(List<PartitionReport> compared, Optional<Integer> nodeId) {
    Set<FindingKind> kinds =
        EnumSet.of(
            FindingKind.CONFLICTING_RECORD,
            FindingKind.DIVERGED_TAIL,
            FindingKind.POSSIBLY_COMMITTED_TAIL,
            FindingKind.ONLY_COPY,
            FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP,
            FindingKind.MARKER_GONE_BEFORE_CATCH_UP);
    List<Finding> findings = new ArrayList<>();
    for (PartitionReport partition : compared) {
      List<String> own =
          partition.replicas().stream()
              .filter(replica -> nodeId.equals(Optional.ofNullable(replica.nodeId())))
              .map(ReplicaSummary::name)
              .toList();
      partition.findings().stream()
          .filter(
              finding ->
                  kinds.contains(finding.kind())
                      && !own.isEmpty()
                      && (finding.replica() == null || own.contains(finding.replica())))
          .map(finding -> finding.withSummary(partition.partition() + ": " + finding.summary()))
          .forEach(findings::add);
    }
    if (findings.stream().anyMatch(f -> f.kind() == FindingKind.POSSIBLY_COMMITTED_TAIL)) {
      notes.add(
          new NotExamined(
              null,
              "whether the records that it truncates were committed",
              "the files do not show how the later leader was elected",
              true));
    }
    return findings;
  }
}
