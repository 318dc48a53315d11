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
import java.util.Optional;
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
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/**
 * Three replicas of {@code foo-0} that Kafka's own log and cleaner have written. One of them has
 * had one fault, and the partition has lived on. The truth is what the producers have committed.
 */
public final class OneFault {
  public static final long DELETE_RETENTION_MS = 86_400_000;
  private static final long HOUR_MS = 3_600_000;

  /** What a broker misses in an outage that is longer than delete.retention.ms. */
  public enum Race {
    TOMBSTONE,
    ABORT,
    COMMIT
  }

  /**
   * What a read_committed consumer makes of a replica.
   *
   * @param records by key in a compacted topic, and otherwise by offset: the offset of the value
   * @param aborted the offsets of the aborted records that it gets
   * @param isStuck whether it cannot reach the log end
   */
  public record Served(Map<Long, Long> records, Set<Long> aborted, boolean isStuck) {}

  private record Written(long key, boolean isTombstone) {}

  private final class Producer {
    final long id = nextProducerId++;
    final short transactionVersion = (short) random.nextInt(1, 3);
    final List<Long> open = new ArrayList<>();
    short epoch;
    int sequence;
  }

  private final SplittableRandom random;
  private final FixedTime time = new FixedTime(Cluster.START_MS);
  private final List<KafkaReplica> replicas = new ArrayList<>();
  private final ControllerLog controller = new ControllerLog(HashMap::new);
  private final List<Producer> producers = new ArrayList<>();
  private final TreeMap<Long, Written> written = new TreeMap<>();
  private final Set<Long> aborted = new TreeSet<>();
  private final Map<Integer, Served> served = new TreeMap<>();
  private final Map<String, byte[]> files = new HashMap<>();
  private final boolean isCompacted;
  private final boolean hasTombstones;
  private final int keys;
  private final KafkaReplica faulty;
  private KafkaReplica leader;
  private int leaderEpoch;
  private long nextProducerId = 1000;

  private OneFault(SplittableRandom random, Path parent, boolean isRace, boolean hasTransactions) {
    this.random = random;
    isCompacted = isRace || random.nextInt(4) > 0;
    hasTombstones = isCompacted && random.nextBoolean();
    keys = random.nextBoolean() ? 12 : 150;
    LogConfig config =
        new LogConfig(
            Map.of(
                "cleanup.policy", policy(),
                "delete.retention.ms", "" + DELETE_RETENTION_MS,
                "min.cleanable.dirty.ratio", "0",
                "segment.ms", "" + Long.MAX_VALUE,
                "internal.segment.bytes", "1500",
                "segment.index.bytes", "1024",
                "index.interval.bytes", "300"));
    for (int node = 1; node <= 3; node++) {
      replicas.add(new KafkaReplica(node, parent, config, time));
    }
    faulty = replicas.get(random.nextInt(3));
    for (int p = 0; p < 3 && hasTransactions; p++) {
      producers.add(new Producer());
    }
  }

  interface Mishap {
    void happenTo(OneFault cluster) throws IOException, GeneralSecurityException;
  }

  /** Empty if Kafka cannot load, follow, clean or read the log after that fault. */
  public static Optional<OneFault> of(FileFault fault, FileFault.Place place, long seed) {
    return live(seed, false, !fault.isOfSegment(), cluster -> cluster.suffer(fault, place));
  }

  void suffer(FileFault fault, FileFault.Place place) throws IOException {
    stop(faulty);
    fault.strike(faulty.directory(), place, random);
    start(faulty);
  }

  public static Optional<OneFault> of(Race race, long seed) {
    return live(seed, true, race != Race.TOMBSTONE, cluster -> cluster.miss(race));
  }

  public static Optional<OneFault> healthy(long seed) {
    return live(seed, false, false, cluster -> {});
  }

  static Optional<OneFault> live(
      long seed, boolean isRace, boolean needsTransactions, Mishap mishap) {
    SplittableRandom random = new SplittableRandom(seed);
    try (RamDirectory directory = new RamDirectory()) {
      OneFault cluster =
          new OneFault(random, directory.path(), isRace, needsTransactions || random.nextBoolean());
      try {
        cluster.live(mishap);
      } catch (KafkaException
          | IllegalArgumentException e) { // the latter is TransactionIndex.append's

        return Optional.empty();
      } finally {
        for (KafkaReplica replica : cluster.replicas) {
          replica.close();
        }
      }
      cluster.readFiles(directory.path());
      return Optional.of(cluster);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("seed " + seed, e);
    }
  }

  private void live(Mishap mishap) throws IOException, GeneralSecurityException {
    for (KafkaReplica replica : replicas) {
      replica.start();
      controller.start(replica.nodeId, nowMs());
      controller.unfence(replica.nodeId, nowMs());
    }
    leader = replicas.get(0);
    notePartition();
    rounds(random.nextInt(1, 3));
    if (random.nextBoolean()) {
      // An outage that costs nothing gives the diagnosis another replica to suspect.
      KafkaReplica other = replicas.get((faulty.nodeId + random.nextInt(2)) % 3);
      endTransactions();
      stop(other);
      pass(random.nextInt(1, 100) * HOUR_MS);
      start(other);
    }
    traffic(random.nextInt(10, 60));
    mishap.happenTo(this);
    rounds(random.nextInt(4));
    endTransactions();
    pass(1000);
    for (KafkaReplica replica : replicas) {
      served.put(
          replica.nodeId,
          served(
              replica.consume(), replica.log().lastStableOffset() < replica.log().logEndOffset()));
    }
  }

  private void miss(Race race) throws IOException, GeneralSecurityException {
    endTransactions();
    // No other write touches this key.
    append(race == Race.TOMBSTONE ? null : producers.get(0), List.of(new Written(keys, false)));
    stop(faulty);
    if (race == Race.TOMBSTONE) {
      append(null, List.of(new Written(keys, true)));
    } else {
      end(producers.get(0), race == Race.COMMIT);
    }
    rounds(4);
    start(faulty);
  }

  private void rounds(int count) throws IOException, GeneralSecurityException {
    for (int round = 0; round < count; round++) {
      traffic(random.nextInt(20, 50));
      endTransactions();
      for (KafkaReplica replica : running()) {
        if (isCompacted && (!faulty.isRunning() || random.nextInt(4) > 0)) {
          replica.clean();
        }
      }
      pass(faulty.isRunning() && random.nextBoolean() ? HOUR_MS : DELETE_RETENTION_MS + HOUR_MS);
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
            Stream.generate(
                    () ->
                        new Written(random.nextInt(keys), hasTombstones && random.nextInt(8) == 0))
                .limit(random.nextInt(1, 4))
                .toList());
      }
    }
  }

  /**
   * @param producer null for one without transactions
   */
  private void append(Producer producer, List<Written> batch) throws IOException {
    SimpleRecord[] records = new SimpleRecord[batch.size()];
    for (int i = 0; i < records.length; i++) {
      long offset = leader.log().logEndOffset() + i;
      written.put(offset, batch.get(i));
      records[i] =
          new SimpleRecord(
              nowMs(),
              ("key-" + batch.get(i).key()).getBytes(UTF_8),
              batch.get(i).isTombstone() ? null : ("value-" + offset).getBytes(UTF_8));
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

  private void endTransactions() throws IOException {
    for (Producer producer : producers) {
      if (!producer.open.isEmpty()) {
        end(producer, random.nextBoolean());
      }
    }
  }

  private void end(Producer producer, boolean commits) throws IOException {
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

  private void replicate() throws IOException {
    for (KafkaReplica replica : running()) {
      replica.follow(leader, leaderEpoch);
    }
  }

  private void stop(KafkaReplica replica) throws IOException {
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

  private void start(KafkaReplica replica) throws IOException {
    replica.start();
    controller.start(replica.nodeId, nowMs());
    controller.unfence(replica.nodeId, nowMs());
    replicate();
    pass(1000);
    notePartition();
  }

  private void notePartition() {
    controller.partition(
        nowMs(), leader.nodeId, List.of(1, 2, 3), running().stream().map(r -> r.nodeId).toList());
  }

  List<KafkaReplica> running() {
    return replicas.stream().filter(KafkaReplica::isRunning).toList();
  }

  private void pass(long ms) {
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
  private void readFiles(Path parent) throws IOException {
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

  public List<ControllerNote> controllerNotes() {
    return controller.notes();
  }

  public String policy() {
    return isCompacted ? "compact" : "delete";
  }

  public long nowMs() {
    return time.milliseconds();
  }

  public int faultyNodeId() {
    return faulty.nodeId;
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
