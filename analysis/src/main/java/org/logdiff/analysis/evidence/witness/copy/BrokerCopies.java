package org.logdiff.analysis.evidence.witness.copy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Reason;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.StatedBrokers;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Decides what the copy of each given broker is, for all commands. A broker is examined at the
 * first question about it. Serves several threads.
 */
public final class BrokerCopies {

  private final EvidenceView view;
  private final Supplier<ClusterMetadataLog> metadata;
  private final Map<Integer, List<LogDirectory>> logDirs = new TreeMap<>();
  private final Map<Integer, MetadataLogEnd> ends = new ConcurrentHashMap<>();
  private final Map<Integer, BrokerCopy> byHeartbeats = new ConcurrentHashMap<>();
  private final Map<Path, LogDir> read = new ConcurrentHashMap<>();
  private final Map<Integer, Boolean> isWriting = new ConcurrentHashMap<>();
  private final Map<Integer, Boolean> isRestarted = new ConcurrentHashMap<>();

  /**
   * @param given the log dirs of the brokers and controllers of one cluster
   * @param metadata the latest copy among them, read for any topics
   */
  public BrokerCopies(
      EvidenceView view, Collection<Path> given, Supplier<ClusterMetadataLog> metadata) {
    this.view = view;
    this.metadata = metadata;
    for (Path path : given) {
      try {
        LogDirectory listing = LogDirectory.listExisting(view, path);
        listing
            .nodeId()
            .ifPresent(id -> logDirs.computeIfAbsent(id, any -> new ArrayList<>()).add(listing));
      } catch (IOException e) {
        continue; // whoever reads that log dir says why
      }
    }
  }

  /**
   * The source with all that is known of its copy. The replica that is opened from it knows that
   * too.
   */
  public ReplicaSource settled(ReplicaSource source) {
    LogDir logDir = source.logDir();
    BrokerCopy copy =
        logDir.nodeId().map(node -> of(node, logDir.copy().reason())).orElse(logDir.copy());
    try {
      if (logDir.stoppedCleanly().isPresent() && !copy.wasSeenRunning()) {
        DirectoryEntry file = view.describe(logDir.path().resolve(CleanShutdownMarker.FILE_NAME));
        if ((file != null) != logDir.stoppedCleanly().get()) {
          copy = copy.with(Reason.READ_IN_PLACE);
        } else if (file != null && !isStated(false) && RestartSigns.areIn(source, file)) {
          copy = copy.with(Reason.RESTARTED);
        }
      }
    } catch (IOException e) {
      return source; // whoever reads the replica says why
    }
    return new ReplicaSource(
        source.name(), logDir.with(copy), source.directory(), source.partition());
  }

  /** A broker has stopped cleanly only if each of its log dirs with data shows that. */
  public BrokerCopy of(int nodeId) {
    BrokerCopy copy =
        of(
            nodeId,
            logDirsOf(nodeId).stream()
                .map(each -> BrokerCopy.of(each).reason())
                .filter(each -> each != Reason.NO_LOG_DIR)
                .min(Comparator.comparing(Reason.CLEAN_SHUTDOWN_FILE::equals))
                .orElse(Reason.NO_LOG_DIR));
    // The metadata log shows the start that reconciles that answer with a clean shutdown file.
    return copy.wasStoppedCleanly() && copy.runsAgain() && isStated(true)
        ? copy.with(Reason.STATED_RUNNING)
        : copy;
  }

  /**
   * Whether all nodes stopped together, if some brokers are down. A controller fences a dead broker
   * within seconds, so metadata logs that still have a crashed broker as unfenced ended with its
   * crash.
   */
  public boolean isWhollyDownWith(Collection<Integer> down) {
    return down.stream()
            .anyMatch(node ->
                metadata.get().isActive(node)
                    && !of(node).wasStoppedCleanly()
                    && !of(node).wasRunning())
        && nodeIds().stream().filter(node -> metadataEndOf(node).offset() >= 0).count() > 1
        && nodeIds().stream().map(this::of).noneMatch(BrokerCopy::wasSeenRunning);
  }

  /**
   * Whether a replica came to a running broker, or went to another of its log dirs, at about the
   * time of the copy. The copy can then have that replica twice, or not at all.
   */
  public boolean hasMovedDuringCopy(TopicPartition partition, int nodeId) {
    BrokerCopy copy = of(nodeId);
    long sinceMs = metadataEndOf(nodeId).timestampMs() - BrokerCopy.ONE_COPYING_MS;
    List<PartitionEvent> events =
        metadata.get().partition(partition).map(PartitionHistory::events).orElse(List.of());
    return copy.mayStillRun()
        && sinceMs > 0
        && IntStream.range(1, events.size())
            .filter(i ->
                events.get(i).timestampMs() > sinceMs && events.get(i).replicas().contains(nodeId))
            .anyMatch(i ->
                !events.get(i - 1).replicas().contains(nodeId)
                    || events
                        .get(i - 1)
                        .directoryOf(nodeId)
                        .filter(old -> !events.get(i).directoryOf(nodeId).equals(Optional.of(old)))
                        .isPresent());
  }

  /** The given brokers and controllers. */
  public Set<Integer> nodeIds() {
    return Collections.unmodifiableSet(logDirs.keySet());
  }

  /** The given brokers that have such a directory. */
  public List<Integer> nodesWith(Predicate<PartitionDirectoryName> directory) {
    return nodeIds().stream()
        .filter(node ->
            logDirsOf(node).stream()
                .anyMatch(each -> each.partitions().stream().anyMatch(directory)))
        .toList();
  }

  /** The directories in use of a partition, on all given brokers. They have no names. */
  public List<ReplicaSource> sourcesOf(TopicPartition partition) {
    PartitionDirectoryName name = PartitionDirectoryName.parse(partition.toString()).orElseThrow();
    return logDirs.values().stream()
        .flatMap(List::stream)
        .filter(listing -> Collections.binarySearch(listing.partitions(), name) >= 0)
        .map(listing ->
            settled(
                new ReplicaSource(
                    "", filesOf(listing), listing.path().resolve(partition.toString()), partition)))
        .toList();
  }

  private List<LogDirectory> logDirsOf(int nodeId) {
    return logDirs.getOrDefault(nodeId, List.of());
  }

  private BrokerCopy of(int nodeId, Reason byOwnFiles) {
    if (byOwnFiles == Reason.FETCHED) {
      return BrokerCopy.because(byOwnFiles);
    }
    BrokerCopy copy = byHeartbeats(nodeId);
    if (byOwnFiles == Reason.CLEAN_SHUTDOWN_FILE
        && !isStated(false)
        && isRestarted.computeIfAbsent(nodeId, this::hasCheckpointOfNextRun)) {
      return copy.with(Reason.RESTARTED);
    }
    if (byOwnFiles != Reason.NO_SIGN) {
      return copy.with(byOwnFiles);
    }
    if (isWriting.computeIfAbsent(nodeId, this::watch)) {
      return copy.with(Reason.READ_IN_PLACE);
    }
    if (copy.reason() == Reason.FENCED) {
      return copy;
    }
    // A running broker's files can be restored from a backup, and are then like those after a
    // crash.
    if (isStated(false)) {
      return copy.with(Reason.STATED_DOWN);
    }
    if (isStated(true)) {
      return copy.with(Reason.STATED_RUNNING);
    }
    return !copy.wasRunning() && isCopiedNext(nodeId, copy) ? copy.with(Reason.COPIED_NEXT) : copy;
  }

  private boolean hasCheckpointOfNextRun(int nodeId) {
    try {
      for (LogDirectory listing : logDirsOf(nodeId)) {
        if (RestartSigns.areInCheckpoints(listing, () -> filesOf(listing))) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      return false; // the report lists the files that could not be read
    }
  }

  private boolean isStated(boolean wereRunning) {
    return StatedBrokers.of(view).wereRunning().equals(Optional.of(wereRunning));
  }

  /**
   * No metadata log is later than the last copies, so those go by the copies before them. After a
   * power failure, the files of several brokers end together.
   */
  private boolean isCopiedNext(int nodeId, BrokerCopy copy) {
    List<BrokerCopy> others =
        nodeIds().stream()
            .filter(each -> each != nodeId)
            .map(this::byHeartbeats)
            .filter(BrokerCopy::hasFileTimes)
            .toList();
    return copy.hasFileTimes()
        && copy.isActive()
        && !copy.hasStartedSince()
        && others.stream()
            .noneMatch(other ->
                !other.wasRunning()
                    && Math.abs(other.untilMs() - copy.untilMs()) < FileWatch.CHECKPOINT_MS)
        && others.stream()
                .filter(other ->
                    other.wasRunning()
                        && other.untilMs() <= copy.untilMs()
                        && copy.fromMs() < other.untilMs() + BrokerCopy.ONE_COPYING_MS)
                .count()
            >= 2;
  }

  private boolean watch(int nodeId) {
    try {
      return FileWatch.seesWrites(view, logDirsOf(nodeId));
    } catch (IOException e) {
      return false; // the report lists the files that could not be read
    }
  }

  private BrokerCopy byHeartbeats(int nodeId) {
    ClusterMetadataLog latest = metadata.get();
    return byHeartbeats.computeIfAbsent(
        nodeId,
        any -> {
          long checkpointMs =
              logDirsOf(nodeId).stream()
                  .flatMap(each -> FileWatch.checkpointIn(each).stream())
                  .mapToLong(DirectoryEntry::lastModifiedMs)
                  .max()
                  .orElse(-1);
          return new Heartbeats(
                  nodeId,
                  metadataEndOf(nodeId),
                  checkpointMs,
                  latest,
                  isReportedDown(nodeId, checkpointMs))
              .copy();
        });
  }

  /**
   * A dead broker's own metadata log has it as unfenced for ever, but fetched replicas come with
   * their ISRs.
   */
  private boolean isReportedDown(int nodeId, long sinceMs) {
    List<FetchManifest.Partition> assigned =
        fetchManifests()
            .flatMap(manifest -> manifest.partitions().values().stream())
            .filter(each -> each.describedAtMs() > sinceMs && each.replicas().contains(nodeId))
            .toList();
    return !assigned.isEmpty()
        && assigned.stream().noneMatch(each -> each.leader() >= 0 && each.isr().contains(nodeId));
  }

  /** Of those brokers that were fetched from a running cluster. */
  public Stream<FetchManifest> fetchManifests() {
    return logDirs.values().stream()
        .flatMap(List::stream)
        .filter(listing -> FetchManifest.isIn(view, listing.path()))
        .flatMap(listing -> filesOf(listing).fetched().stream());
  }

  private LogDir filesOf(LogDirectory listing) {
    return read.computeIfAbsent(listing.path(), path -> LogDir.readQuietly(listing));
  }

  /** Where the broker's own metadata log ends, which shows what it knew when it was copied. */
  public MetadataLogEnd metadataEndOf(int nodeId) {
    return ends.computeIfAbsent(
        nodeId,
        any ->
            logDirsOf(nodeId).stream()
                .map(this::metadataEndIn)
                .max(Comparator.comparingLong(MetadataLogEnd::offset))
                .orElse(MetadataLogEnd.NONE));
  }

  private MetadataLogEnd metadataEndIn(LogDirectory logDir) {
    try {
      return MetadataLogEnd.in(view, logDir.path());
    } catch (IOException e) {
      return MetadataLogEnd.NONE; // whoever reads the metadata log says why
    }
  }

  /**
   * When a replica's broker was copied, if the replica was in the ISR then, or when it stopped as
   * the last leader; otherwise -1.
   */
  public long inSyncUntilMs(Replica replica, TopicPartition partition, ClusterMetadataLog ofTopic) {
    Optional<PartitionHistory> history = ofTopic.partition(partition);
    // A checkpoint beyond the log end shows that the partition was copied before other files were.
    if (history.isEmpty()
        || replica.nodeId().isEmpty()
        || replica.highWatermark().orElse(0) > replica.logEndOffset()) {
      return -1;
    }
    int nodeId = replica.nodeId().get();
    long copiedMs = metadataEndOf(nodeId).timestampMs();
    long untilMs = -1;
    boolean isLeader = false;
    for (PartitionEvent event : history.get().events()) {
      if (event.timestampMs() > copiedMs) {
        continue;
      }
      if (event.isr().contains(nodeId)) {
        untilMs = copiedMs;
      } else if (event.leader() < 0 && isLeader) {
        untilMs = event.timestampMs(); // with ELRs, the last leader leaves the ISR when it stops
      } else if (event.leader() >= 0 || untilMs == copiedMs) {
        untilMs = -1;
      }
      isLeader = event.leader() == nodeId;
    }
    return untilMs;
  }
}
