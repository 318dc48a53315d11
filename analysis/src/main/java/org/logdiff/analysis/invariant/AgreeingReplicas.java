package org.logdiff.analysis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.assess.Invariant;
import org.logdiff.analysis.replica.LogDir;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.format.layout.LogDirectory;

/**
 * Holds the replicas that a comparison has found consistent against the other files. Only brokers
 * that have shut down cleanly count: any other copy may be that of a running broker, whose files
 * are from different moments. Threads may share it.
 */
public final class AgreeingReplicas {
  private final Map<Path, String> brokersByLogDir;
  private final ClusterMetadataLog metadata;
  private final LeadershipClaims leaders;
  private final Map<Path, Broker> brokers = new HashMap<>();

  private record Broker(List<LogDir> logDirs, boolean isMetadataCurrent) {}

  public AgreeingReplicas(Map<Path, String> brokersByLogDir, ClusterMetadataLog metadata) {
    this.brokersByLogDir = brokersByLogDir;
    this.metadata = metadata;
    leaders = new LeadershipClaims(metadata);
  }

  /**
   * A note for each violation, which leaves the verdict open.
   *
   * @param sources those of the replicas, and perhaps others
   * @param history the partition's leaders and ISRs
   */
  public List<NotExamined> notesOn(
      List<ReplicaSource> sources, List<Replica> replicas, List<PartitionEvent> history)
      throws IOException {
    List<LogWitnesses> logs = new ArrayList<>();
    for (Replica replica : replicas) {
      for (ReplicaSource source : sources) {
        if (source.directory().equals(replica.directory()) && hasShutDown(source.logDir())) {
          Broker broker = brokerOf(source.logDir());
          List<Replica> others = new ArrayList<>(replicas);
          others.removeIf(other -> other == replica || other.fetched().isPresent());
          logs.add(
              new LogWitnesses(
                  source.partition(),
                  replica,
                  broker.logDirs(),
                  metadata,
                  history,
                  broker.isMetadataCurrent(),
                  others));
        }
      }
    }
    List<NotExamined> notes = new ArrayList<>();
    for (LogWitnesses log : logs) {
      for (Contradiction each : log.besideSegments(LogBounds.of(log, List.of()))) {
        notes.add(each.openNote(log.replica().name()));
      }
    }
    for (Contradiction each :
        LinkedFiles.amongDirectories(
            replicas.get(0).view(), replicas.stream().map(Replica::directory).toList())) {
      notes.add(LinkedFiles.sharedByBrokers(each.doubted(), each.witness()).openNote(null));
    }
    // The replicas have the same batches, so one of them stands for all.
    if (!logs.isEmpty() && notes.isEmpty()) {
      againstMetadata(logs.get(0)).ifPresent(each -> notes.add(each.openNote(null)));
    }
    notes.replaceAll(note -> note.withCause(NotExamined.Cause.FILES_DISAGREE));
    return notes;
  }

  private Optional<Contradiction> againstMetadata(LogWitnesses log) throws IOException {
    MetadataAge age = new MetadataAge(log);
    if (!age.isDescribed()) {
      return Optional.empty();
    }
    Optional<String> why = leaders.whyOfOtherLeaders(log.replica(), log.history());
    if (why.isEmpty()
        && log.others().stream().allMatch(other -> other.lastStop().wasClean().orElse(false))) {
      why = leaders.whyAllOlder(log);
    }
    return why.isEmpty()
        ? age.olderThanTopic()
        : Optional.of(
            new Contradiction(
                Invariant.LEADER_EPOCHS,
                log.replica().directory(),
                log.history().get(0).at().sighting().file().getParent(),
                why.get(),
                true));
  }

  private static boolean hasShutDown(LogDir logDir) {
    return logDir.stoppedCleanly().orElse(false) && !logDir.isInUse() && logDir.slim().isEmpty();
  }

  private synchronized Broker brokerOf(LogDir own) throws IOException {
    if (!brokers.containsKey(own.path())) {
      List<LogDir> logDirs = new ArrayList<>(List.of(own));
      for (Path path : brokersByLogDir.keySet()) {
        if (!path.equals(own.path())
            && brokersByLogDir.get(path).equals(brokersByLogDir.get(own.path()))) {
          LogDirectory.list(own.view(), path).map(LogDir::readQuietly).ifPresent(logDirs::add);
        }
      }
      brokers.put(
          own.path(),
          new Broker(
              logDirs,
              LogWitnesses.isCurrent(own.view(), metadata, logDirs, brokersByLogDir.keySet())));
    }
    return brokers.get(own.path());
  }
}
