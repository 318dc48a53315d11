package org.logdiff.analysis.model;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The files that {@link ReplicaWriter} writes, made in memory: Kafka's classes write to a disk
 * only, which costs a campaign more than its comparisons. {@code ReplicaBytesTest} holds both to
 * the same bytes.
 */
public final class ReplicaBytes {

  private static final int INDEX_INTERVAL_BYTES = 4096;
  private static final int ABORTED_BYTES = 34;
  private static final int PRODUCER_BYTES = 46;
  private static final int SNAPSHOT_CHECKED_FROM = 6;

  private final SortedMap<String, byte[]> files = new TreeMap<>();

  private final String topic;
  private final String directory;

  private ReplicaBytes(String topic, String directory) {
    this.topic = topic;
    this.directory = directory;
  }

  /** By their paths within the log dir. */
  public static SortedMap<String, byte[]> of(ReplicaState replica) {
    return of(replica, ReplicaWriter.PARTITION.topic());
  }

  /** The same for partition 0 of another topic. */
  public static SortedMap<String, byte[]> of(ReplicaState replica, String topic) {
    ReplicaBytes bytes = new ReplicaBytes(topic, topic + "-0/");
    bytes.partition(replica, replica.leaderEpochs());
    bytes.text(
        bytes.directory + "partition.metadata", "version: 0\ntopic_id: " + ReplicaWriter.TOPIC_ID);
    bytes.logDir(replica);
    return bytes.files;
  }

  /**
   * The directory of a running broker that has appended these batches, by the names of its files.
   *
   * @param batches also those below the log start offset, which the producers' state depends on
   */
  public static SortedMap<String, byte[]> ofAppended(
      List<ModelBatch> batches,
      Collection<Long> segmentBases,
      long logStartOffset,
      Map<Integer, Long> leaderEpochs) {
    ModelReplica replica = new ModelReplica(0, Integer.MAX_VALUE);
    for (ModelBatch batch : batches) {
      replica.append(batch);
      if (segmentBases.contains(batch.nextOffset())) {
        replica.roll();
      }
    }
    replica.advanceLogStart(logStartOffset);
    replica.leave(Event.Absence.KILL);
    ReplicaBytes bytes = new ReplicaBytes("", "");
    bytes.partition(replica.state(), leaderEpochs);
    return bytes.files;
  }

  private void partition(ReplicaState replica, Map<Integer, Long> leaderEpochs) {
    SegmentState active = replica.segments().getLast();
    for (SegmentState segment : replica.segments()) {
      segment(segment, segment.baseOffset() == active.baseOffset() && !replica.cleanlyStopped());
    }
    replica.snapshots().forEach(this::snapshot);
    checkpoint(
        directory + "leader-epoch-checkpoint",
        leaderEpochs.entrySet().stream().map(ReplicaBytes::line).toList());
  }

  private static String line(Map.Entry<Integer, Long> epoch) {
    return epoch.getKey() + " " + epoch.getValue();
  }

  private void segment(SegmentState segment, boolean isPreallocated) {
    long base = segment.baseOffset();
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    ByteBuffer offsets =
        ByteBuffer.allocate(ReplicaWriter.OFFSET_INDEX_ENTRY_BYTES * segment.batches().size());
    ByteBuffer times =
        ByteBuffer.allocate(ReplicaWriter.TIME_INDEX_ENTRY_BYTES * segment.batches().size());
    int indexedPosition = 0;
    long indexedMs = -1;
    long latestMs = -1;
    long latestOffset = base;
    for (ModelBatch batch : segment.batches()) {
      if (batch.header().maxTimestampMs() > latestMs) {
        latestMs = batch.header().maxTimestampMs();
        latestOffset = batch.lastOffset();
      }
      if (log.size() - indexedPosition > INDEX_INTERVAL_BYTES) {
        indexedPosition = log.size();
        offsets.putInt((int) (batch.lastOffset() - base)).putInt(indexedPosition);
        if (latestMs > indexedMs) {
          indexedMs = latestMs;
          times.putLong(latestMs).putInt((int) (latestOffset - base));
        }
      }
      log.writeBytes(batch.encoded());
    }
    if (latestMs > indexedMs) {
      times.putLong(latestMs).putInt((int) (latestOffset - base));
    }
    files.put(name(base, "log"), log.toByteArray());
    files.put(
        name(base, "index"),
        index(offsets, ReplicaWriter.OFFSET_INDEX_ENTRY_BYTES, isPreallocated));
    files.put(
        name(base, "timeindex"),
        index(times, ReplicaWriter.TIME_INDEX_ENTRY_BYTES, isPreallocated));
    if (!segment.abortedTransactions().isEmpty()) {
      files.put(name(base, "txnindex"), transactionIndex(segment.abortedTransactions()));
    }
  }

  private static byte[] index(ByteBuffer entries, int entryBytes, boolean isPreallocated) {
    return Arrays.copyOf(
        entries.array(),
        isPreallocated ? ReplicaWriter.INDEX_BYTES / entryBytes * entryBytes : entries.position());
  }

  private static byte[] transactionIndex(List<AbortedTransaction> aborted) {
    ByteBuffer index = ByteBuffer.allocate(ABORTED_BYTES * aborted.size());
    for (AbortedTransaction each : aborted) {
      index.putShort((short) 0).putLong(each.producerId()).putLong(each.firstOffset());
      index.putLong(each.lastOffset()).putLong(each.lastStableOffset());
    }
    return index.array();
  }

  private void snapshot(long offset, List<ProducerEntry> producers) {
    ByteBuffer bytes =
        ByteBuffer.allocate(
            SNAPSHOT_CHECKED_FROM + Integer.BYTES + PRODUCER_BYTES * producers.size());
    bytes.putShort((short) 1).putInt(0).putInt(producers.size());
    for (ProducerEntry each : producers) {
      bytes.putLong(each.producerId()).putShort(each.producerEpoch()).putInt(each.lastSequence());
      bytes
          .putLong(each.lastDataOffset())
          .putInt(each.offsetDelta())
          .putLong(each.lastTimestampMs());
      bytes.putInt(each.coordinatorEpoch()).putLong(each.currentTxnFirstOffset().orElse(-1));
    }
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), SNAPSHOT_CHECKED_FROM, bytes.capacity() - SNAPSHOT_CHECKED_FROM);
    files.put(name(offset, "snapshot"), bytes.putInt(Short.BYTES, (int) crc.getValue()).array());
  }

  private void logDir(ReplicaState replica) {
    text(
        "meta.properties",
        "cluster.id="
            + LogDirWriter.CLUSTER_ID
            + "\ndirectory.id="
            + ReplicaWriter.directoryId(replica.nodeId(), 0)
            + "\nnode.id="
            + replica.nodeId()
            + "\nversion=1\n");
    checkpoint("replication-offset-checkpoint", entry(replica.logEndOffset()));
    checkpoint("recovery-point-offset-checkpoint", entry(LogDirWriter.recoveryPoint(replica)));
    boolean startsWithinSegment = replica.logStartOffset() > replica.segments().get(0).baseOffset();
    checkpoint(
        "log-start-offset-checkpoint",
        startsWithinSegment ? entry(replica.logStartOffset()) : List.of());
    text("cleaner-offset-checkpoint", "");
    replica.cleanerCheckpoint().ifPresent(at -> checkpoint("cleaner-offset-checkpoint", entry(at)));
    if (replica.cleanlyStopped()) {
      text(
          ".kafka_cleanshutdown",
          "{\"version\":0,\"brokerEpoch\":" + LogDirWriter.BROKER_EPOCH + "}");
    }
  }

  private List<String> entry(long offset) {
    return List.of(topic + " 0 " + offset);
  }

  private void checkpoint(String name, List<String> lines) {
    text(name, checkpointText(lines));
  }

  public static String checkpointText(List<String> lines) {
    StringBuilder text = new StringBuilder("0\n" + lines.size() + "\n");
    lines.forEach(line -> text.append(line).append('\n'));
    return text.toString();
  }

  private void text(String name, String text) {
    files.put(name, text.getBytes(StandardCharsets.UTF_8));
  }

  private String name(long offset, String suffix) {
    String digits = Long.toString(offset);
    return directory + "0".repeat(20 - digits.length()) + digits + "." + suffix;
  }
}
