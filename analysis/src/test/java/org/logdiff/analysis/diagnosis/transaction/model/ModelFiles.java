package org.logdiff.analysis.diagnosis.transaction.model;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.coordinator.transaction.TransactionLog;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Batch;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Kind;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.View;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.model.BatchHeader;
import org.logdiff.analysis.model.Codec;
import org.logdiff.analysis.model.EndMarker;
import org.logdiff.analysis.model.ModelBatch;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.ReplicaBytes;
import org.logdiff.analysis.model.SegmentState;
import org.logdiff.format.internal.TransactionLogRecord;

/** Writes what the model's brokers have at this moment, with Kafka's own classes. */
record ModelFiles(ModelCluster cluster, Path root, boolean isCompacted) {
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String CLUSTER_ID = "afnsffthQmKv3uQLiOjwqA";

  /** The node whose clock logdiff's fetches go by. */
  private static final int OWN_HOST = 4;

  ModelFiles(ModelCluster cluster, Path root) {
    this(cluster, root, false);
  }

  static String keyOf(Batch batch) {
    return "k" + batch.at() % 5;
  }

  static String valueOf(Batch batch) {
    return "v" + batch.at();
  }

  Path logDir(int node) throws IOException {
    Path logDir = root.resolve("kafka" + node);
    if (!Files.exists(logDir)) {
      Files.createDirectories(logDir);
      Files.writeString(
          logDir.resolve("meta.properties"),
          "version=1\nnode.id=" + node + "\ncluster.id=" + CLUSTER_ID + "\n");
    }
    return logDir;
  }

  /** Copies a replica's directory. */
  View copy(int node, ModelLog log) throws IOException {
    View view = log.viewOf(node);
    Path directory = Files.createDirectories(logDir(node).resolve(log.name.toString()));
    for (Map.Entry<String, byte[]> file :
        ReplicaBytes.ofAppended(
                batchesOf(view, 0), view.segmentBases(), view.startOffset(), view.leaderEpochs())
            .entrySet()) {
      Files.write(directory.resolve(file.getKey()), file.getValue());
    }
    return view;
  }

  private List<ModelBatch> batchesOf(View view, long fromOffset) {
    return view.batches().stream()
        .filter(batch -> batch.offset() >= fromOffset)
        .map(this::written)
        .toList();
  }

  private ModelBatch written(Batch batch) {
    BatchHeader header =
        new BatchHeader(
            batch.offset(),
            batch.offset(),
            batch.leaderEpoch(),
            batch.producerId(),
            (short) batch.epoch(),
            batch.kind() == Kind.DATA ? 0 : BatchHeader.NO_SEQUENCE,
            batch.kind() == Kind.DATA || batch.isMarker(),
            batch.isMarker(),
            Codec.NONE,
            batch.timestampMs(),
            OptionalLong.empty());
    return switch (batch.kind()) {
      case STATE -> ModelBatch.encodedAs(header, bytesOfState(batch));
      case PLAIN, DATA ->
          ModelBatch.data(
              header,
              List.of(
                  new ModelRecord(
                      batch.offset(),
                      batch.timestampMs(),
                      isCompacted ? keyOf(batch) : null,
                      valueOf(batch))));
      case COMMIT ->
          ModelBatch.marker(header, new EndMarker(Outcome.COMMIT, batch.coordinatorEpoch()));
      case ABORT ->
          ModelBatch.marker(header, new EndMarker(Outcome.ABORT, batch.coordinatorEpoch()));
    };
  }

  private static byte[] bytesOfState(Batch batch) {
    InternalLog log =
        batch.state() instanceof TransactionLogRecord.State state
            ? new InternalLog().state(batch.offset(), batch.timestampMs(), state)
            : new InternalLog()
                .record(
                    batch.offset(),
                    batch.timestampMs(),
                    TransactionLog.keyToBytes(ModelCluster.idOf(batch)),
                    null);
    byte[] bytes = log.bytes();
    // The partition leader epoch lies outside the checksum.
    ByteBuffer.wrap(bytes).putInt(12, batch.leaderEpoch());
    return bytes;
  }

  /** Copies a broker's checkpoints. */
  void copyCheckpoints(int node) throws IOException {
    checkpoint(node, "replication-offset-checkpoint", View::endOffset);
    checkpoint(node, "log-start-offset-checkpoint", View::startOffset);
  }

  private void checkpoint(int node, String name, ToLongFunction<View> offset) throws IOException {
    List<String> lines =
        cluster.logs().stream()
            .filter(log -> log.replicas.contains(node))
            .map(log ->
                log.name.topic()
                    + " "
                    + log.name.partition()
                    + " "
                    + offset.applyAsLong(log.viewOf(node)))
            .toList();
    Path file = logDir(node).resolve(name);
    Files.writeString(file, ReplicaBytes.checkpointText(lines));
    Files.setLastModifiedTime(file, FileTime.fromMillis(cluster.now));
  }

  /** Copies a broker's metadata log, to which the controller adds a NoOpRecord now and then. */
  void copyMetadata(int node) throws IOException {
    long until = cluster.stoppedAt.getOrDefault(node, cluster.now);
    InternalLog log = new InternalLog();
    Set<Object> known = new HashSet<>();
    long offset = 0;
    for (int broker : ModelCluster.BROKERS) {
      RegisterBrokerRecord registration =
          new RegisterBrokerRecord().setBrokerId(broker).setFenced(false);
      // The levels of Kafka 4.4 and 4.2.
      registration
          .features()
          .add(
              new RegisterBrokerRecord.BrokerFeature()
                  .setName("metadata.version")
                  .setMaxSupportedVersion((short) (cluster.skipsMarkers ? 33 : 29)));
      log.metadata(offset++, cluster.clockOf(0, cluster.changes.get(0).at()), registration, 0);
    }
    for (ModelCluster.Change change : cluster.changes) {
      if (change.at() > until) {
        break;
      }
      String topic = change.log().name.topic();
      Uuid topicId = new Uuid(7, topic.length());
      long ms = cluster.clockOf(0, change.at());
      if (known.add(topic)) {
        log.metadata(offset++, ms, new TopicRecord().setName(topic).setTopicId(topicId), 0);
        log.metadata(
            offset++,
            ms,
            new ConfigRecord()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(topic)
                .setName(MIN_ISR)
                .setValue("1"),
            0);
        if (isCompacted && topic.equals("foo")) {
          log.metadata(
              offset++,
              ms,
              new ConfigRecord()
                  .setResourceType(ConfigResource.Type.TOPIC.id())
                  .setResourceName(topic)
                  .setName("cleanup.policy")
                  .setValue("compact,delete"),
              0);
        }
      }
      log.metadata(
          offset++,
          ms,
          known.add(change.log())
              ? new PartitionRecord()
                  .setTopicId(topicId)
                  .setPartitionId(change.log().name.partition())
                  .setReplicas(change.log().replicas)
                  .setIsr(change.isr())
                  .setLeader(change.leader())
                  .setLeaderEpoch(0)
              : changeOf(change, topicId),
          0);
    }
    // A later copy is longer, as a real one is.
    for (long minutes = (until - cluster.changes.get(0).at()) / ModelCluster.MINUTE, i = 0;
        i <= Math.min(20, Long.SIZE - Long.numberOfLeadingZeros(minutes));
        i++) {
      log.metadata(offset++, cluster.clockOf(0, until), new NoOpRecord(), 0);
    }
    log.writeTo(logDir(node), "__cluster_metadata-0");
  }

  /** The leader epoch rises with each record that names a leader. */
  private PartitionChangeRecord changeOf(ModelCluster.Change change, Uuid topicId) {
    PartitionChangeRecord record =
        new PartitionChangeRecord()
            .setTopicId(topicId)
            .setPartitionId(change.log().name.partition())
            .setIsr(change.isr());
    boolean isNewEpoch =
        cluster.changes.stream()
            .takeWhile(earlier -> !earlier.equals(change))
            .noneMatch(earlier ->
                earlier.log().equals(change.log())
                    && earlier.leaderEpoch() == change.leaderEpoch());
    return isNewEpoch ? record.setLeader(change.leader()) : record;
  }

  /** Fetches a running replica over the protocol. */
  View fetch(int node, ModelLog log) throws IOException {
    return fetch(node, log, null);
  }

  FetchedReplica.EarlierHighWatermark highWatermark(ModelLog log) {
    return new FetchedReplica.EarlierHighWatermark(
        log.view().endOffset(), cluster.clockOf(OWN_HOST));
  }

  View fetch(int node, ModelLog log, FetchedReplica.EarlierHighWatermark earlier)
      throws IOException {
    View view = log.view();
    Path directory = Files.createDirectories(logDir(node).resolve(log.name.toString()));
    Files.write(
        directory.resolve("%020d.log".formatted(view.startOffset())),
        new SegmentState(view.startOffset(), batchesOf(view, view.startOffset()), List.of())
            .logBytes());
    long fromMs = cluster.clockOf(OWN_HOST);
    cluster.now++;
    FetchedReplica manifest =
        new FetchedReplica(
            FetchManifest.VERSION,
            fromMs,
            cluster.clockOf(OWN_HOST),
            view.startOffset(),
            view.startOffset(),
            view.endOffset(),
            view.startOffset(),
            view.endOffset(),
            Files.size(directory.resolve("%020d.log".formatted(view.startOffset()))),
            true,
            false,
            view.leaderEpochs().entrySet().stream()
                .filter(each -> each.getValue() < view.endOffset())
                .map(each -> new FetchedReplica.Epoch(each.getKey(), each.getValue()))
                .toList(),
            producers(log),
            earlier != null && earlier.offset() < view.startOffset() ? earlier.outdated() : earlier,
            view.endOffset());
    Files.write(directory.resolve(FetchedReplica.FILE_NAME), manifest.toJson());
    return view;
  }

  /** As DescribeProducers answers. */
  static List<FetchedReplica.Producer> producers(ModelLog log) {
    return log.view().open().values().stream()
        .map(batches -> {
          Batch last = batches.get(batches.size() - 1);
          return new FetchedReplica.Producer(
              last.producerId(), last.epoch(), 0, last.timestampMs(), 0, batches.get(0).offset());
        })
        .toList();
  }

  /** Completes the directory of a broker from which something may have been fetched. */
  Path describe(int node, List<ModelLog> selected) throws IOException {
    Map<String, FetchManifest.Partition> partitions = new TreeMap<>();
    for (ModelLog log : selected) {
      if (log.replicas.contains(node)) {
        partitions.put(
            log.name.toString(),
            new FetchManifest.Partition(
                cluster.clockOf(OWN_HOST),
                log.leader,
                log.leaderEpoch,
                log.replicas,
                log.running(),
                null,
                Map.of()));
      }
    }
    FetchManifest manifest =
        new FetchManifest(
            FetchManifest.VERSION,
            CLUSTER_ID,
            node,
            cluster.clockOf(OWN_HOST),
            Map.of("metadata.version", 20),
            Map.of("foo", new FetchManifest.Settings(Map.of(MIN_ISR, "1"), Map.of())),
            partitions,
            List.of(),
            null,
            null,
            null,
            List.of());
    Files.write(logDir(node).resolve(FetchManifest.FILE_NAME), manifest.toJson());
    return logDir(node);
  }

  void fetchCoordinators() throws IOException {
    for (ModelLog log : cluster.states) {
      for (int node : log.running()) {
        fetch(node, log);
      }
    }
  }
}
