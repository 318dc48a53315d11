package org.logdiff.analysis.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/**
 * The replicas of {@code foo-0}, which Kafka's own log and cleaner write. A subclass lets faults
 * happen to them. The truth is what the producers have committed.
 */
public abstract class KafkaPartition {
  public static final long DELETE_RETENTION_MS = 86_400_000;
  static final long HOUR_MS = 3_600_000;
  static final int SEGMENT_BYTES = 1500;

  /**
   * What a read_committed consumer makes of a replica.
   *
   * @param records by key in a compacted topic, and otherwise by offset: the offset of the value
   * @param aborted the offsets of the aborted records that it gets
   * @param isStuck whether it cannot reach the log end
   */
  public record Served(Map<Long, Long> records, Set<Long> aborted, boolean isStuck) {}

  /**
   * @param keys how many keys the ordinary traffic writes
   */
  record Shape(
      int replicas,
      boolean isCompacted,
      boolean hasTombstones,
      int keys,
      boolean hasTransactions) {}

  record Written(long key, boolean isTombstone) {}

  final class Producer {
    final long id = nextProducerId++;
    final short transactionVersion = (short) random.nextInt(1, 3);
    final List<Long> open = new ArrayList<>();
    short epoch;
    int sequence;
  }

  final SplittableRandom random;
  private final FixedTime time = new FixedTime(Cluster.START_MS);
  final List<KafkaReplica> replicas = new ArrayList<>();
  final ControllerLog controller = new ControllerLog(HashMap::new);
  final List<Producer> producers = new ArrayList<>();
  private final TreeMap<Long, Written> written = new TreeMap<>();
  private final Set<Long> aborted = new TreeSet<>();
  private final Map<Integer, Served> served = new TreeMap<>();
  private final Map<String, byte[]> files = new HashMap<>();
  private final boolean isCompacted;
  private final boolean hasTombstones;
  final int keys;
  private final Path parent;
  private KafkaReplica leader;
  private int leaderEpoch;
  private long nextProducerId = 1000;

  KafkaPartition(SplittableRandom random, Path parent, Shape shape) {
    this.random = random;
    this.parent = parent;
    isCompacted = shape.isCompacted();
    hasTombstones = shape.hasTombstones();
    keys = shape.keys();
    for (int node = 1; node <= shape.replicas(); node++) {
      replicas.add(new KafkaReplica(node, parent, config(SEGMENT_BYTES), time));
    }
    for (int p = 0; p < 3 && shape.hasTransactions(); p++) {
      producers.add(new Producer());
    }
  }

  final LogConfig config(int segmentBytes) {
    return new LogConfig(
        Map.of(
            "cleanup.policy",
            policy(),
            "delete.retention.ms",
            "" + DELETE_RETENTION_MS,
            "min.cleanable.dirty.ratio",
            "0",
            "segment.ms",
            "" + Long.MAX_VALUE,
            "internal.segment.bytes",
            "" + segmentBytes,
            "segment.index.bytes",
            "1024",
            "index.interval.bytes",
            "300"));
  }

  /** What happens between the first start of the brokers and their last stop. */
  interface Events {
    void happen() throws IOException, GeneralSecurityException;
  }

  /** Returns false if Kafka cannot load, follow, clean or read the log after those events. */
  boolean liveThrough(Events events) throws IOException, GeneralSecurityException {
    try {
      for (KafkaReplica replica : replicas) {
        replica.start();
        controller.start(replica.nodeId, nowMs());
        controller.unfence(replica.nodeId, nowMs());
      }
      leader = replicas.get(0);
      notePartition();
      events.happen();
      endTransactions();
      pass(1000);
      for (KafkaReplica replica : replicas) {
        served.put(
            replica.nodeId,
            served(replica.consume().stream().map(Record::offset).toList(), replica.isStuck()));
      }
    } catch (KafkaException | IllegalArgumentException e) {
      // TransactionIndex.append throws the latter.
      return false;
    } finally {
      for (KafkaReplica replica : replicas) {
        replica.close();
      }
    }
    readFiles();
    return true;
  }

  void rounds(int count) throws IOException, GeneralSecurityException {
    for (int round = 0; round < count; round++) {
      boolean isOneAway = running().size() < replicas.size();
      traffic(random.nextInt(20, 50));
      endTransactions();
      for (KafkaReplica replica : running()) {
        if (isCompacted && (isOneAway || random.nextInt(4) > 0)) {
          replica.clean();
        }
      }
      pass(!isOneAway && random.nextBoolean() ? HOUR_MS : DELETE_RETENTION_MS + HOUR_MS);
    }
  }

  void traffic(int steps) throws IOException {
    for (int step = 0; step < steps; step++) {
      pass(1000);
      int p = random.nextInt(producers.size() + 1);
      Producer producer = p < producers.size() ? producers.get(p) : null;
      if (producer != null && !producer.open.isEmpty() && random.nextBoolean()) {
        end(producer, random.nextInt(3) > 0);
      } else {
        append(
            producer,
            Stream.generate(() ->
                    new Written(random.nextInt(keys), hasTombstones && random.nextInt(8) == 0))
                .limit(random.nextInt(1, 4))
                .toList());
      }
    }
  }

  /**
   * @param producer null for one without transactions
   */
  void append(Producer producer, List<Written> batch) throws IOException {
    SimpleRecord[] records = new SimpleRecord[batch.size()];
    for (int i = 0; i < records.length; i++) {
      long offset = leader.log().logEndOffset() + i;
      written.put(offset, batch.get(i));
      records[i] =
          new SimpleRecord(
              nowMs(),
              keyText(batch.get(i).key()).getBytes(UTF_8),
              batch.get(i).isTombstone() ? null : valueText(offset).getBytes(UTF_8));
      if (producer != null) {
        producer.open.add(offset);
      }
    }
    if (producer == null) {
      leader
          .log()
          .appendAsLeader(MemoryRecords.withRecords(Compression.NONE, records), leaderEpoch);
    } else {
      if (producer.sequence > 0
          && leader.log().producerStateManager().lastEntry(producer.id).isEmpty()) {
        producer.epoch++;
        producer.sequence = 0;
      }
      leader
          .log()
          .appendAsLeader(
              MemoryRecords.withTransactionalRecords(
                  Compression.NONE, producer.id, producer.epoch, producer.sequence, records),
              leaderEpoch);
      producer.sequence += records.length;
    }
    replicate();
  }

  static String keyText(long key) {
    return "key-" + key;
  }

  static String valueText(long offset) {
    return "value-" + offset;
  }

  void endTransactions() throws IOException {
    for (Producer producer : producers) {
      if (!producer.open.isEmpty()) {
        end(producer, random.nextBoolean());
      }
    }
  }

  void end(Producer producer, boolean commits) throws IOException {
    if (producer.transactionVersion == 2) {
      producer.epoch++;
      producer.sequence = 0;
    }
    EndTransactionMarker marker =
        new EndTransactionMarker(commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
    leader
        .log()
        .appendAsLeader(
            MemoryRecords.withEndTransactionMarker(nowMs(), producer.id, producer.epoch, marker),
            leaderEpoch,
            AppendOrigin.COORDINATOR,
            RequestLocal.noCaching(),
            VerificationGuard.SENTINEL,
            producer.transactionVersion);
    if (!commits) {
      aborted.addAll(producer.open);
    }
    producer.open.clear();
    replicate();
  }

  void replicate() throws IOException {
    for (KafkaReplica replica : running()) {
      replica.follow(leader, leaderEpoch);
    }
  }

  void stop(KafkaReplica replica) throws IOException {
    pass(1000);
    replica.close();
    if (leader == replica) {
      leader = running().get(0);
      leaderEpoch++;
    }
    notePartition();
    controller.fence(replica.nodeId, nowMs());
    pass(10_000);
  }

  void start(KafkaReplica replica) throws IOException {
    replica.start();
    controller.start(replica.nodeId, nowMs());
    controller.unfence(replica.nodeId, nowMs());
    replicate();
    pass(1000);
    notePartition();
  }

  void elect(KafkaReplica replica) {
    if (leader != replica) {
      leader = replica;
      leaderEpoch++;
      notePartition();
    }
  }

  void notePartition() {
    controller.partition(
        nowMs(), leader.nodeId, nodeIds(), running().stream().map(r -> r.nodeId).toList());
  }

  List<KafkaReplica> running() {
    return replicas.stream().filter(KafkaReplica::isRunning).toList();
  }

  void pass(long ms) {
    time.sleep(ms);
  }

  private Served served(List<Long> offsets, boolean isStuck) {
    Map<Long, Long> records = new TreeMap<>();
    for (long offset : offsets) {
      Written record = written.get(offset);
      if (record.isTombstone()) {
        records.remove(record.key());
      } else {
        records.put(isCompacted ? record.key() : offset, offset);
      }
    }
    return new Served(
        records, Set.copyOf(offsets.stream().filter(aborted::contains).toList()), isStuck);
  }

  /** Kafka's scheduler would have removed the segments that the cleaner has replaced. */
  private void readFiles() throws IOException {
    try (Stream<Path> tree = Files.walk(parent)) {
      for (Path file : tree.filter(Files::isRegularFile).toList()) {
        if (!file.toString().endsWith(".deleted")) {
          files.put(parent.relativize(file).toString(), Files.readAllBytes(file));
        }
      }
    }
  }

  /** The log dirs {@code kafka1} to {@code kafka3} after a clean stop, by relative path. */
  public Map<String, byte[]> files() {
    return files;
  }

  public List<Integer> nodeIds() {
    return replicas.stream().map(replica -> replica.nodeId).toList();
  }

  public int leaderId() {
    return leader.nodeId;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  public List<ControllerNote> controllerNotes() {
    return controller.notes();
  }

  public final String policy() {
    return isCompacted ? "compact" : "delete";
  }

  public long nowMs() {
    return time.milliseconds();
  }

  /** By node id. */
  public Map<Integer, Served> served() {
    return served;
  }

  /** What every replica should serve. */
  public Served produced() {
    return served(written.keySet().stream().filter(o -> !aborted.contains(o)).toList(), false);
  }
}
