package org.logdiff.analysis.evidence.fetched;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * What a broker reported about its replica. It lies beside the fetched batches, in place of the
 * checkpoints and snapshots that the protocol does not give.
 *
 * @param localStartOffset where the fetch began; above the log start with tiered storage
 * @param highWatermark where the fetch ended
 * @param logEndOffset on the broker, when the fetch had ended
 * @param wasInIsr both before and after the fetch
 * @param hasAllAborted whether the {@code .txnindex} files have every entry that the broker
 *     reported, apart from those whose ABORT can lie beyond the fetched batches
 * @param producers null if the broker does not report them (before Kafka 2.8)
 * @param logBytes of all {@code .log} files, as they were fetched
 * @param earlier null if the leader was not asked
 * @param logEndOffsetAtStart on the broker, before the fetch; null in the files of earlier releases
 */
public record FetchedReplica(
    int version,
    long readFromMs,
    long readUntilMs,
    long logStartOffset,
    long localStartOffset,
    long highWatermark,
    long lastStableOffset,
    long logEndOffset,
    long logBytes,
    boolean wasInIsr,
    boolean hasAllAborted,
    List<Epoch> leaderEpochs,
    List<Producer> producers,
    EarlierHighWatermark earlier,
    Long logEndOffsetAtStart) {
  public static final String FILE_NAME = "logdiff-replica.json";

  public FetchedReplica {
    leaderEpochs = List.copyOf(leaderEpochs);
    producers = producers == null ? null : List.copyOf(producers);
  }

  /** The leader's high watermark before {@code __transaction_state} was fetched. */
  public record EarlierHighWatermark(long offset, long answeredMs) {
    /**
     * For a log that may have other records at those offsets by now. No record is then known to be
     * older.
     */
    public EarlierHighWatermark outdated() {
      return new EarlierHighWatermark(-1, answeredMs);
    }
  }

  /** An entry of the replica's leader epoch cache. */
  public record Epoch(int epoch, long startOffset) {}

  /**
   * As DescribeProducers reports it.
   *
   * @param currentTxnStartOffset -1 if no transaction is open
   */
  public record Producer(
      long producerId,
      int producerEpoch,
      int lastSequence,
      long lastTimestampMs,
      int coordinatorEpoch,
      long currentTxnStartOffset) {}

  /** Whether a partition directory was fetched from a broker, and is not the broker's own. */
  public static boolean isIn(EvidenceView view, Path directory) {
    return FetchManifest.exists(view, directory.resolve(FILE_NAME));
  }

  /** The same, by a listing. */
  public static boolean isIn(PartitionDirectory directory) {
    return directory.unrecognised().stream().anyMatch(entry -> entry.name().equals(FILE_NAME));
  }

  /** Empty if the directory is a broker's own. */
  public static Optional<FetchedReplica> in(PartitionDirectory directory) throws IOException {
    for (DirectoryEntry entry : directory.unrecognised()) {
      if (entry.name().equals(FILE_NAME)) {
        return Optional.of(ManifestJson.read(directory.view(), entry.path(), FetchedReplica.class));
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the broker has not served all records that it had. They may be committed: a new
   * leader's high watermark can be behind its predecessor's, and stays so below min.insync.replicas
   * ({@code Partition.maybeIncrementLeaderHW}; seen on Kafka 4.4.0).
   */
  public boolean lacksTail() {
    return logEndOffsetAtStart != null && highWatermark < logEndOffsetAtStart;
  }

  public byte[] toJson() throws IOException {
    return ManifestJson.write(this);
  }
}
