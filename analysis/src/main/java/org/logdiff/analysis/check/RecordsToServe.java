package org.logdiff.analysis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.start.Examination;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.LogDir;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.replica.walk.WorkThreads;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/** The check of the logs that a broker will serve, for {@code start}. */
final class RecordsToServe {
  private RecordsToServe() {}

  static Map<Path, Examination.CheckedLog> check(
      EvidenceView view,
      List<Path> logDirs,
      List<ReplicaSource> logs,
      ClusterMetadataLog metadata,
      GivenConfig config,
      BrokerNames names,
      Progress progress) {
    CheckRequest request = CheckRequest.builder().config(config).build();
    Coordinator coordinator = new Coordinator(view, logDirs, names);
    List<ReplicaJob> jobs =
        logs.stream()
            .map(
                source ->
                    new CheckTarget(
                        source,
                        new StoredOffsets(
                            source.logDir().path(),
                            LogDir.entry(source.logDir().logStartOffsets(), source.partition()),
                            source.logDir().isInUse()),
                        Optional.empty()))
            .map(
                target ->
                    new ReplicaJob(
                        view, target, request, coordinator, metadata, Optional.empty(), progress))
            .toList();
    progress.planned(ReplicaJob.STEP, () -> logs.stream().mapToLong(RecordsToServe::bytes).sum());
    WorkThreads.workOff(jobs, request.threads(), ReplicaJob::run);
    Map<Path, Examination.CheckedLog> checked = new HashMap<>();
    for (ReplicaJob job : jobs) {
      checked.put(
          job.source().directory(),
          new Examination.CheckedLog(
              job.checked().map(CheckedPartition::findings).orElse(List.of()),
              job.checked()
                  .filter(log -> log.replica() != null)
                  .map(CheckedPartition::notExamined)
                  .orElse(List.of()),
              coordinator.undecidedIn(job.source()),
              coordinator.contradictionIn(job.source()),
              job.failures()));
    }
    return checked;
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
