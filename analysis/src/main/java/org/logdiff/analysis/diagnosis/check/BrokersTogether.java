package org.logdiff.analysis.diagnosis.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.diagnosis.check.start.CheckedLog;
import org.logdiff.analysis.diagnosis.invariant.MisplacedGroups;
import org.logdiff.analysis.diagnosis.invariant.StoppedBrokers;
import org.logdiff.analysis.diagnosis.transaction.survey.CompletedTransactions;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.GroupPlacement;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * The invariants that the check of one replica cannot see, for the given brokers of one cluster.
 */
public final class BrokersTogether {
  private final EvidenceView view;
  private final CheckRequest request;
  private final BrokerNames names;
  private final Map<Path, String> namesByLogDir = new LinkedHashMap<>();
  private final List<ReplicaJob> replicas = new ArrayList<>();
  private final List<CheckTargets.Broker> brokers;
  private final List<ClusterMetadataLog> ownMetadata;
  private final BrokerCopies copies;

  /**
   * @param ownMetadata each broker's own copy
   */
  public BrokersTogether(
      EvidenceView view,
      CheckRequest request,
      BrokerNames names,
      List<CheckTargets.Broker> brokers,
      List<ClusterMetadataLog> ownMetadata) {
    this.view = view;
    this.request = request;
    this.names = names;
    this.brokers = brokers;
    this.ownMetadata = ownMetadata;
    brokers.forEach(broker ->
        broker.paths().forEach(logDir -> namesByLogDir.putIfAbsent(logDir, broker.name())));
    ClusterMetadataLog latest =
        Collections.max(ownMetadata, Comparator.comparingLong(ClusterMetadataLog::endOffset));
    copies = new BrokerCopies(view, logDirs(), () -> latest);
  }

  public boolean has(CheckTargets.Broker broker) {
    return brokers.contains(broker);
  }

  public CheckTargets.Broker first() {
    return brokers.get(0);
  }

  public ClusterMetadataLog metadataOf(CheckTargets.Broker broker) {
    return ownMetadata.get(brokers.indexOf(broker));
  }

  public BrokerCopies copies() {
    return copies;
  }

  public void add(List<ReplicaJob> jobs) {
    replicas.addAll(jobs);
  }

  /** Gives each finding to the first replica of its partition of {@code __consumer_offsets}. */
  public void addMisplacedGroups() {
    List<ReplicaJob> ofGroups =
        replicas.stream()
            .filter(job -> job.source().partition().topic().equals(GroupPlacement.TOPIC))
            .filter(job -> job.isWholeAndSound() && job.source().logDir().slim().isEmpty())
            .toList();
    if (ofGroups.isEmpty() || request.level() == CheckLevel.QUICK) {
      return;
    }
    Map<String, List<Finding>> misplaced =
        MisplacedGroups.in(
            view, namesByLogDir, metadataOf(Set.of(GroupPlacement.TOPIC)), request.config());
    for (ReplicaJob job : ofGroups) {
      Optional.ofNullable(misplaced.remove(job.source().partition().toString()))
          .ifPresent(job::addFindings);
    }
  }

  private ClusterMetadataLog metadataOf(Set<String> topics) {
    return ownMetadata.size() == 1
        ? ownMetadata.get(0)
        : ClusterMetadataLog.read(view, logDirs(), topics, request.config().isMigrating());
  }

  /** A partition for which the check has found a fault needs no second witness. */
  public List<NotExamined> notes() {
    Set<TopicPartition> sound = new TreeSet<>();
    replicas.forEach(job -> sound.add(job.source().partition()));
    replicas.stream()
        .filter(job -> !job.isWholeAndSound())
        .forEach(job -> sound.remove(job.source().partition()));
    boolean isAlone = ownMetadata.size() == 1;
    ClusterMetadataLog metadata =
        metadataOf(sound.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
    StoppedBrokers stopped = new StoppedBrokers(view, namesByLogDir, metadata, copies);
    List<NotExamined> notes = new ArrayList<>();
    for (TopicPartition partition : sound) {
      (isAlone ? stopped.ofPlacement(partition) : stopped.violationsIn(partition))
          .forEach(each -> notes.add(each.contradiction().openNote(each.replica())));
    }
    if (!isAlone) {
      notes.addAll(againstCoordinators(metadata));
    }
    return notes;
  }

  private List<Path> logDirs() {
    return List.copyOf(namesByLogDir.keySet());
  }

  /** The coordinator of a transaction may be on another broker. This reads the log once more. */
  private List<NotExamined> againstCoordinators(ClusterMetadataLog metadata) {
    List<ReplicaSource> open =
        replicas.stream()
            .filter(job ->
                job.isWholeAndSound() && hasOpenTransaction(job.checked().orElseThrow().replica()))
            .map(ReplicaJob::source)
            .filter(source -> CompletedTransactions.appliesTo(source, metadata))
            .toList();
    Map<Path, CheckedLog> checked =
        RecordsToServe.check(
            view, logDirs(), open, metadata, request.config(), names, Progress.NONE);
    return open.stream()
        .flatMap(source ->
            checked
                .get(source.directory())
                .contradiction()
                .map(each -> each.openNote(source.name()))
                .stream())
        .toList();
  }

  private static boolean hasOpenTransaction(ReplicaSummary replica) {
    return replica.lastStableOffset() != null
        && replica.lastStableOffset() < replica.logEndOffset();
  }
}
