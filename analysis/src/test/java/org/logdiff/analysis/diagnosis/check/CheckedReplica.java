package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.logdiff.analysis.diagnosis.check.core.CheckContext;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.ReplicaWalk;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.walk.SpareThreads;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

/** The transaction checks on one partition of a log dir, as a test asks for them. */
public final class CheckedReplica {
  private CheckedReplica() {}

  static List<Finding> findings(Path logDirPath, String partition) {
    return findings(
        logDirPath,
        partition,
        (findings, name) -> {
          Coordinator coordinator =
              new Coordinator(
                  EvidenceView.shared(),
                  List.of(logDirPath),
                  BrokerNames.STORED,
                  new BrokerCopies(
                      EvidenceView.shared(),
                      List.of(logDirPath),
                      () ->
                          ClusterMetadataLog.read(
                              EvidenceView.shared(), List.of(logDirPath), Set.of())));
          return TransactionChecks.of(
              findings,
              (open, replay) ->
                  coordinator.judge(
                      new ReplicaSource(
                          "",
                          LogDir.unknown(EvidenceView.shared(), logDirPath),
                          logDirPath.resolve(partition),
                          name),
                      findings.context().replica(),
                      ClusterMetadataLog.read(
                          EvidenceView.shared(), List.of(logDirPath), Set.of(name.topic())),
                      open,
                      replay));
        });
  }

  /** What some checks find. */
  static List<Finding> findings(
      Path logDirPath,
      String partition,
      BiFunction<ReplicaFindings, TopicPartition, List<ReplicaCheck>> checks) {
    try {
      TopicPartition name = TopicPartition.parse(partition).orElseThrow();
      List<NotExamined> notes = new ArrayList<>();
      List<String> failures = new ArrayList<>();
      LogDir logDir =
          LogDir.read(
              LogDirectory.list(logDirPath).orElseThrow(), new SmallFiles("test", notes, failures));
      ReplicaSource source =
          new ReplicaSource(
              logDirPath.getFileName().toString(), logDir, logDirPath.resolve(partition), name);
      try (Replica replica = ReplicaOpener.open(source, notes, failures).orElseThrow()) {
        ReplicaFindings findings =
            new ReplicaFindings(CheckContext.of(replica, partition, null, Set.of()), Optional::of);
        new ReplicaWalk(replica, checks.apply(findings, name), true, SpareThreads.none())
            .tell(bytes -> {});
        return findings.listed();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** As in {@code lost-end-marker on kafka2 at 5 of producer 1000}. */
  public static List<String> texts(Path logDirPath, String partition) {
    return findings(logDirPath, partition).stream().map(CheckedReplica::text).sorted().toList();
  }

  static String text(Finding finding) {
    return finding.kind().id()
        + (finding.offset() == null
            ? " in " + finding.candidateOffsets()
            : " at " + finding.offset())
        + (finding.producerId() == null ? "" : " of producer " + finding.producerId());
  }
}
