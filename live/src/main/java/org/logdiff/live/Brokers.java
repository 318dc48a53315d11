package org.logdiff.live;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.TopicPartition;

/** All that is ever asked of a cluster. Serves several threads, and no call waits for ever. */
interface Brokers extends AutoCloseable {
  /** The usual limit of a response to a fetch. */
  int FETCH_BYTES = 2 << 20;

  /**
   * @param addresses by node id, of the brokers that are running
   * @param partitions of the topics that exist and may be described
   */
  record Cluster(String id, Map<Integer, String> addresses, List<Partition> partitions) {}

  /**
   * @param topicId null before Kafka 2.8
   * @param leader -1 if there is none
   */
  record Partition(
      TopicPartition name,
      String topicId,
      int leader,
      int leaderEpoch,
      List<Integer> replicas,
      List<Integer> isr) {}

  /**
   * One response to a fetch.
   *
   * @param batches backed by an array; may end within a batch
   * @param aborted those that overlap the batches, if the fetch was read_committed
   */
  record Records(
      ByteBuffer batches,
      long logStartOffset,
      long lastStableOffset,
      long highWatermark,
      List<Aborted> aborted) {}

  record Aborted(long producerId, long firstOffset) {}

  /** A leader epoch, or the end of a snapshot of the metadata log. */
  record EpochEnd(int epoch, long endOffset) {}

  /**
   * @param snapshot the latest one, if offset 0 or an offset below the log start was asked for
   */
  record MetadataRecords(
      int controllerId,
      ByteBuffer batches,
      long logStartOffset,
      long highWatermark,
      Optional<EpochEnd> snapshot) {}

  record SnapshotPart(ByteBuffer bytes, long totalBytes) {}

  Cluster describeAll() throws Refusal;

  Cluster describe(Collection<String> topics) throws Refusal;

  /** The bytes of a broker's local segments, without the replicas that it does not report. */
  Map<TopicPartition, Long> sizes(int node, Collection<TopicPartition> partitions) throws Refusal;

  Map<String, Integer> features() throws Refusal;

  /** Empty if the cluster does not report them. */
  Optional<List<Integer>> eligibleLeaders(Partition partition) throws Refusal;

  /** Without the topics whose settings may not be read. */
  Map<String, FetchManifest.Settings> settings(int node, Collection<String> topics) throws Refusal;

  /** Whether a broker answers a request that only the leader of that leader epoch may answer. */
  boolean answersAsLeader(int node, Partition partition) throws Refusal;

  /** The first offset on the broker's own disk. */
  long localStartOffset(int node, Partition partition) throws Refusal;

  long logEndOffset(int node, Partition partition) throws Refusal;

  /** Without the partitions that the broker does not lead. */
  Map<TopicPartition, Long> highWatermarks(int leader, Collection<TopicPartition> partitions)
      throws Refusal;

  /**
   * @param maxBytes of the response, which still has at least one whole batch
   */
  Records fetch(int node, Partition partition, long offset, boolean isReadCommitted, int maxBytes)
      throws Refusal;

  /** As OffsetForLeaderEpoch would answer; empty if the broker cannot tell. */
  Optional<EpochEnd> endOfEpoch(int node, Partition partition, int epoch) throws Refusal;

  /** Empty if the broker does not report them. */
  Optional<List<FetchedReplica.Producer>> producers(int node, Partition partition) throws Refusal;

  /**
   * From the active controller; only if this is a connection to the controllers.
   *
   * @param clusterId a controller of another cluster refuses; null if it is unknown
   */
  MetadataRecords fetchMetadata(String clusterId, long offset, int lastEpoch) throws Refusal;

  SnapshotPart fetchSnapshot(EpochEnd snapshot, long position) throws Refusal;

  @Override
  void close();

  /** A broker's rack as last described, which is "" for none; empty if it was never described. */
  Optional<String> rack(int node);
}
