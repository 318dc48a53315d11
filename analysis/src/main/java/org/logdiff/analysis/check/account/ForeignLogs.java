package org.logdiff.analysis.check.account;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.replica.LogDir;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.ReplicaOpener;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.replica.SmallFiles;
import org.logdiff.analysis.replica.walk.BatchLocator;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Finds directories that hold the log of another partition of the same topic. All partitions of a
 * topic have the same topic id, so neither the broker nor {@code partition.metadata} notices such a
 * copy. Threads may share it.
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>a</td><td>another replica of the partition has the same batches</td><td>its own log</td></tr>
 * <tr><td>b</td><td>another partition has the same batches, and more speaks for that partition</td><td>a copy</td></tr>
 * <tr><td>c</td><td>another partition has the same batches, and as much speaks for either</td><td>in doubt</td></tr>
 * <tr><td>d</td><td>its leader epochs contradict the metadata log</td><td>in doubt</td></tr>
 * </table>
 */
public final class ForeignLogs {
  private final List<Path> logDirs;
  private final ClusterMetadataLog metadata;
  private final LeadershipClaims leaders;
  private final Map<String, List<Log>> byTopic = new HashMap<>();
  private final Map<String, Map<ByteBuffer, List<Log>>> byFirstBatch = new HashMap<>();
  private boolean isListed;

  /**
   * @param original the partition whose log it is; empty unless that is proven
   */
  public record Suspicion(String why, Optional<TopicPartition> original) {}

  private record Log(TopicPartition partition, Path directory) {}

  /** What the other evidence says for a directory's being in its own place, the worst first. */
  private enum Standing {
    CONTRADICTED,
    UNKNOWN,
    CONFIRMED
  }

  /**
   * @param logDirs of all brokers that were given
   */
  public ForeignLogs(Collection<Path> logDirs, ClusterMetadataLog metadata) {
    this.logDirs = logDirs.stream().map(ForeignLogs::normal).distinct().toList();
    this.metadata = metadata;
    leaders = new LeadershipClaims(metadata);
  }

  LeadershipClaims leaders() {
    return leaders;
  }

  private static Path normal(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /**
   * @throws IOException if the replica cannot be read
   */
  public Optional<Suspicion> of(TopicPartition partition, Replica replica) throws IOException {
    Log own = new Log(partition, normal(replica.directory()));
    if (replica.fetched().isPresent() || !own.directory().endsWith(partition.toString())) {
      return Optional.empty();
    }
    for (Log twin : candidates(own)) {
      try (Replica other = open(twin).orElse(null)) {
        if (other == null || !shareLastBatch(replica, other)) {
          continue;
        }
        Standing ours = standing(own, replica);
        Standing theirs = standing(twin, other);
        if (ours == Standing.CONFIRMED || ours.compareTo(theirs) > 0) {
          return Optional.empty();
        }
        String same =
            "its batches are byte for byte those of %s in %s"
                .formatted(twin.partition(), twin.directory().getParent().getFileName());
        return Optional.of(
            ours == theirs
                ? new Suspicion(same + ", so one is probably a copy of the other", Optional.empty())
                : new Suspicion(
                    same + contradiction(own, replica).map(why -> ", and " + why).orElse(""),
                    Optional.of(twin.partition())));
      }
    }
    Optional<String> why = leaders.whyOfOtherLeaders(replica, historyOf(own));
    return why.isEmpty() || standing(own, replica) == Standing.CONFIRMED
        ? Optional.empty()
        : Optional.of(new Suspicion(why.get(), Optional.empty()));
  }

  /** A producer that sends every record to all partitions makes more than two logs alike. */
  private List<Log> candidates(Log own) {
    List<Log> alike =
        firstBatchOf(own.directory())
            .map(first -> alikeIn(own.partition().topic(), first))
            .orElse(List.of())
            .stream()
            .filter(log -> !log.partition().equals(own.partition()))
            .toList();
    return alike.stream().map(Log::partition).distinct().count() == 1 ? alike : List.of();
  }

  private synchronized List<Log> alikeIn(String topic, ByteBuffer firstBatch) {
    if (!byFirstBatch.containsKey(topic)) {
      Map<ByteBuffer, List<Log>> logs = new HashMap<>();
      for (Log log : logsOf(topic)) {
        firstBatchOf(log.directory())
            .ifPresent(first -> logs.computeIfAbsent(first, any -> new ArrayList<>()).add(log));
      }
      byFirstBatch.put(topic, logs);
    }
    return byFirstBatch.get(topic).getOrDefault(firstBatch, List.of());
  }

  /** Whoever examines a log dir reports why it cannot be read. */
  private synchronized List<Log> logsOf(String topic) {
    for (Path logDir : isListed ? List.<Path>of() : logDirs) {
      try {
        LogDirectory.list(logDir).stream()
            .flatMap(listing -> listing.partitions().stream())
            .filter(name -> name.state() == PartitionDirectoryName.State.CURRENT)
            .forEach(
                name ->
                    byTopic
                        .computeIfAbsent(name.partition().topic(), any -> new ArrayList<>())
                        .add(new Log(name.partition(), logDir.resolve(name.name()))));
      } catch (IOException e) {
        continue;
      }
    }
    isListed = true;
    return byTopic.getOrDefault(topic, List.of());
  }

  /** The header of the first batch, which has its offset and its checksum. */
  private static Optional<ByteBuffer> firstBatchOf(Path directory) {
    try {
      Optional<SegmentFiles> first =
          PartitionDirectory.list(directory).stream()
              .flatMap(listing -> listing.segments().stream())
              .filter(segment -> segment.log().sizeBytes() >= RecordBatchHeader.SIZE_BYTES)
              .findFirst();
      if (first.isEmpty()) {
        return Optional.empty();
      }
      byte[] header = new byte[RecordBatchHeader.SIZE_BYTES];
      try (ReadOnlyFile file = ReadOnlyFile.open(first.get().log().path())) {
        file.readFully(header, 0, header.length, 0);
      }
      return Optional.of(ByteBuffer.wrap(header));
    } catch (IOException e) {
      return Optional.empty(); // whoever examines that directory reports it
    }
  }

  private static Optional<Replica> open(Log log) {
    try {
      Optional<LogDirectory> listing = LogDirectory.list(log.directory().getParent());
      return listing.isEmpty()
          ? Optional.empty()
          : ReplicaOpener.openLean(
              new ReplicaSource(
                  "",
                  LogDir.read(
                      listing.get(), new SmallFiles("", new ArrayList<>(), new ArrayList<>())),
                  log.directory(),
                  log.partition()),
              new ArrayList<>(),
              new ArrayList<>());
    } catch (IOException e) {
      return Optional.empty(); // whoever examines that directory reports it
    }
  }

  /** Whether the longer log has the last batch of the shorter one, and that is not its only one. */
  private static boolean shareLastBatch(Replica one, Replica other) throws IOException {
    long last = Math.min(one.logEndOffset(), other.logEndOffset()) - 1;
    Optional<RecordBatchHeader> batch = headerAt(one, last);
    return batch.filter(header -> header.baseOffset() > one.logStartOffset()).isPresent()
        && batch.equals(headerAt(other, last));
  }

  private static Optional<RecordBatchHeader> headerAt(Replica replica, long offset)
      throws IOException {
    return replica.covers(offset)
        ? new BatchLocator().holding(replica, offset).map(BatchLocator.Located::header)
        : Optional.empty();
  }

  private Standing standing(Log log, Replica replica) throws IOException {
    boolean isContradicted = false;
    for (Log sibling : logsOf(log.partition().topic())) {
      if (!sibling.partition().equals(log.partition()) || sibling.equals(log)) {
        continue;
      }
      try (Replica other = open(sibling).orElse(null)) {
        if (other != null && shareLastBatch(replica, other)) {
          return Standing.CONFIRMED;
        }
        isContradicted |= other != null && other.sizeBytes() > 0;
      }
    }
    return isContradicted || contradiction(log, replica).isPresent()
        ? Standing.CONTRADICTED
        : Standing.UNKNOWN;
  }

  /** A clean shutdown stores the log end offset as the recovery point. */
  private Optional<String> contradiction(Log log, Replica replica) throws IOException {
    long closedAt = replica.lastStop().recoveryPoint().orElse(replica.logEndOffset());
    return replica.lastStop().wasClean().orElse(false) && closedAt != replica.logEndOffset()
        ? Optional.of(
            "it ends at offset %d, although the broker closed this log at %d"
                .formatted(replica.logEndOffset(), closedAt))
        : leaders.whyOfOtherLeaders(replica, historyOf(log));
  }

  private List<PartitionEvent> historyOf(Log log) throws IOException {
    return PartitionEvidence.historyOf(
        metadata,
        log.partition(),
        BrokerAccount.topicIdOf(PartitionDirectory.list(log.directory())));
  }
}
