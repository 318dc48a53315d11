package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.check.start.CheckedLog;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/** The check of the logs that a broker will serve, for {@code start}. */
public final class RecordsToServe {
  private RecordsToServe() {}

  public static Map<Path, CheckedLog> check(
      EvidenceView view,
      List<Path> logDirs,
      List<ReplicaSource> logs,
      ClusterMetadataLog metadata,
      GivenConfig config,
      BrokerNames names,
      Progress progress) {
    CheckRequest request = CheckRequest.builder().config(config).build();
    Coordinator coordinator =
        new Coordinator(view, logDirs, names, new BrokerCopies(view, logDirs, () -> metadata));
    List<ReplicaJob> jobs =
        logs.stream()
            .map(source -> new CheckTarget(source, Optional.empty()))
            .map(target ->
                new ReplicaJob(
                    view, target, request, coordinator, metadata, Optional.empty(), progress))
            .toList();
    progress.planned(ReplicaJob.STEP, () -> logs.stream().mapToLong(RecordsToServe::bytes).sum());
    WorkThreads.workOff(jobs, request.threads(), ReplicaJob::run);
    Map<Path, CheckedLog> checked = new HashMap<>();
    for (ReplicaJob job : jobs) {
      checked.put(
          job.source().directory(),
          new CheckedLog(
              job.checked().map(CheckedPartition::findings).orElse(List.of()),
              job.checked()
                  .filter(log -> log.replica() != null)
                  .map(CheckedPartition::notExamined)
                  .orElse(List.of()),
              openTransactions(job.source(), coordinator, metadata, config),
              coordinator.contradictionIn(job.source()),
              job.failures()));
    }
    return checked;
  }

  /** A producer writes again as soon as a leader is back, and its next marker cannot be undone. */
  private static List<NotExamined> openTransactions(
      ReplicaSource log, Coordinator coordinator, ClusterMetadataLog metadata, GivenConfig config) {
    List<NotExamined> notes = new ArrayList<>(coordinator.undecidedIn(log));
    if (coordinator.hasOpenTransaction(log) && LeaderHistory.maySkipMarkers(metadata)) {
      Placement placement = Placement.of(log.partition(), metadata, config);
      // The metadata log of a killed broker still has that broker as the leader.
      if (placement.isOffline()
          || log.logDir().nodeId().map(List::of).equals(Optional.of(placement.isr()))) {
        notes.add(
            new NotExamined(
                    log.name(),
                    Shown.partition(log.partition()),
                    "it has an open transaction and no leader, so Kafka 4.3 and 4.4 may have skipped the marker (KAFKA-20734); keep the producers stopped until logdiff txns shows no skipped marker after the start",
                    false)
                .withCause(NotExamined.Cause.MARKER_MAY_BE_SKIPPED));
      }
    }
    return notes;
  }

  private static long bytes(ReplicaSource log) {
    try {
      return PartitionDirectory.list(log.view(), log.directory()).stream()
          .flatMap(listing -> listing.segments().stream())
          .mapToLong(segment -> segment.log().sizeBytes())
          .sum();
    } catch (IOException e) {
      return 0; // its job reports the cause
    }
  }
}
