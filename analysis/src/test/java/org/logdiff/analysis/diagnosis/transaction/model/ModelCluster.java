package org.logdiff.analysis.diagnosis.transaction.model;

import static org.logdiff.format.internal.TransactionStatus.COMPLETE_ABORT;
import static org.logdiff.format.internal.TransactionStatus.COMPLETE_COMMIT;
import static org.logdiff.format.internal.TransactionStatus.EMPTY;
import static org.logdiff.format.internal.TransactionStatus.ONGOING;
import static org.logdiff.format.internal.TransactionStatus.PREPARE_ABORT;
import static org.logdiff.format.internal.TransactionStatus.PREPARE_COMMIT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Batch;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Kind;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Transaction;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Three brokers with transaction coordinators, and producers that live a random life. It follows
 * {@code TransactionCoordinator} of Kafka 3.9.1 and 4.4.0, and uses none of logdiff's judgements.
 */
final class ModelCluster {
  static final List<Integer> BROKERS = List.of(1, 2, 3);
  static final long MINUTE = 60_000;
  static final long HOUR = 60 * MINUTE;

  /** A record of the metadata log: the leader and the ISR of a partition from then on. */
  record Change(long at, ModelLog log, int leader, int leaderEpoch, List<Integer> isr) {}

  /** A transactional id, as its coordinator has it. */
  private static final class Id {
    final String name;
    final ModelLog log;
    final int timeoutMs;
    final boolean speaksProtocol2;

    /** How its application sets timestamps. */
    final long eventTimeShiftMs;

    final Set<ModelLog> partitions = new LinkedHashSet<>();
    final List<ModelLog> awaitingMarker = new ArrayList<>();

    /** Null if the id does not exist. */
    TransactionStatus status;

    Transaction transaction;
    long producerId = -1;
    int epoch;
    int version;
    long startMs = -1;
    long updatedAt;
    long updateMs;

    /** The epoch at which an instance of the producer last wrote. */
    int clientEpoch;

    boolean isFenced;

    Id(String name, ModelLog log, int timeoutMs, boolean speaksProtocol2, long eventTimeShiftMs) {
      this.name = name;
      this.log = log;
      this.timeoutMs = timeoutMs;
      this.speaksProtocol2 = speaksProtocol2;
      this.eventTimeShiftMs = eventTimeShiftMs;
    }
  }

  final Random random;
  final int transactionVersion;
  final List<ModelLog> data = new ArrayList<>();
  final List<ModelLog> states = new ArrayList<>();
  final List<Change> changes = new ArrayList<>();

  /** When each stopped broker stopped. */
  final Map<Integer, Long> stoppedAt = new HashMap<>();

  final List<String> story = new ArrayList<>();
  long now = 1_700_000_000_000L;

  /** By node id; 0 is the controller's, and 4 that of the host on which logdiff runs. */
  private final long[] clockErrorMs = new long[5];

  private final List<Id> ids = new ArrayList<>();
  private long nextProducerId = 100;

  /** The data whose marker a coordinator has skipped. */
  final Set<Batch> skipped = new HashSet<>();

  /** As Kafka 4.3 and 4.4 do, for a partition without a leader (KAFKA-20734). */
  final boolean skipsMarkers;

  private final boolean losesLeaders;

  /**
   * @param losesLeaders whether also replicated partitions are at times without a leader
   */
  ModelCluster(Random random, boolean losesLeaders, boolean skipsMarkers) {
    this.losesLeaders = losesLeaders;
    this.skipsMarkers = skipsMarkers;
    this.random = random;
    transactionVersion = random.nextInt(3);
    int mostErrorMs = pick(List.of(0, 0, 300, 20_000));
    for (int node = 0; node < clockErrorMs.length; node++) {
      clockErrorMs[node] = random.nextInt(2 * mostErrorMs + 1) - mostErrorMs;
    }
    story.add("transaction.version " + transactionVersion + ", clocks off by " + mostErrorMs);
    for (int i = 0; i < 2; i++) {
      data.add(create("foo", i));
    }
    for (int i = 0; i < 3; i++) {
      states.add(create("__transaction_state", i));
    }
    for (int i = 0; i < 3; i++) {
      ModelLog state = pick(states);
      ids.add(
          new Id(
              nameIn(state, "id-" + i),
              state,
              (int) (long) pick(List.of(MINUTE, 15 * MINUTE, 2 * HOUR)),
              transactionVersion == 2 && random.nextBoolean(),
              pick(List.of(0L, 0L, -90_000L, -10 * MINUTE, -24 * HOUR, 24 * HOUR))));
    }
  }

  /** A name that Kafka's {@code TransactionStateManager.partitionFor} maps to a partition. */
  private String nameIn(ModelLog state, String prefix) {
    return Stream.of("a", "b", "c", "d", "e", "f")
        .map(prefix::concat)
        .filter(name -> Utils.abs(name.hashCode()) % states.size() == state.name.partition())
        .findFirst()
        .orElseThrow();
  }

  private ModelLog create(String topic, int number) {
    int first = random.nextInt(3);
    List<Integer> replicas =
        Stream.of(0, 1, 2)
            .limit(random.nextInt(3) == 0 ? 1 : 3)
            .map(i -> (first + i) % 3 + 1)
            .toList();
    ModelLog log = new ModelLog(new TopicPartition(topic, number), replicas);
    changes.add(new Change(now, log, log.leader, 0, replicas));
    return log;
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  long clockOf(int node) {
    return clockOf(node, now);
  }

  long clockOf(int node, long at) {
    return at + clockErrorMs[node];
  }

  List<ModelLog> logs() {
    return Stream.concat(data.stream(), states.stream()).toList();
  }

  ModelLog log(String partition) {
    return logs().stream()
        .filter(log -> log.name.toString().equals(partition))
        .findAny()
        .orElseThrow();
  }

  void live(int events) {
    for (int i = 0; i < events; i++) {
      event();
    }
  }

  /**
   * The producers commit at a steady rate while a partition loses its leader. The transaction after
   * the skipped marker may add that partition, write nothing, and be aborted.
   */
  void commitThroughOutages() {
    int mostErrorMs = pick(List.of(0, 4000, 600_000));
    Arrays.setAll(clockErrorMs, node -> random.nextInt(2 * mostErrorMs + 1) - mostErrorMs);
    long periodMs = pick(List.of(0L, 100L, 300L, 30_000L));
    tell("a commit every " + periodMs + " ms, clocks off by " + mostErrorMs);
    ModelLog log = data.get(0);
    for (int outages = 1 + random.nextInt(2); outages > 0; outages--) {
      for (int rounds = random.nextInt(25); rounds > 0; rounds--) {
        ids.forEach(id -> send(id, log));
        pass(periodMs);
        endAll();
      }
      ids.forEach(id -> send(id, log));
      takeOffline(log);
      endAll();
      for (Id id : ids) {
        if (random.nextBoolean()) {
          register(id, log);
          decide(id, false, random.nextBoolean());
        }
      }
      pass(pick(List.of(5_000L, 3 * MINUTE)));
      elect(log);
    }
  }

  private void endAll() {
    for (Id id : ids) {
      decide(id, random.nextInt(4) > 0, false);
      writeMarkers(id);
    }
  }

  private void event() {
    now += 5 + random.nextInt(300);
    Id id = pick(ids);
    int die = random.nextInt(100);
    if (losesLeaders && die >= 55 && die < 60) {
      loseLeader(pick(data), id);
    } else if (die < 32) {
      send(id, pick(data));
    } else if (die < 52) {
      if (id.status == ONGOING && id.log.isOnline()) {
        decide(id, random.nextInt(3) > 0, false);
      }
    } else if (die < 60) {
      writeLate(id, pick(data));
    } else if (die < 64) {
      restart(id);
    } else if (die < 70) {
      writePlain(pick(data), id.eventTimeShiftMs);
    } else if (die < 80) {
      pass(pick(List.of(5_000L, MINUTE, 3 * MINUTE, 20 * MINUTE, 3 * HOUR)));
    } else if (die < 83) {
      stop(pick(BROKERS));
    } else if (die < 90) {
      start(pick(BROKERS));
    } else if (die < 93) {
      expire(id);
    } else if (die < 95) {
      compact(pick(states));
    } else if (die < 98) {
      deleteRecords(pick(data));
    } else {
      ModelLog log = pick(data);
      log.segmentBases.add(log.endOffset);
    }
    if (random.nextInt(4) > 0) {
      ids.forEach(this::writeMarkers);
    }
  }

  private void tell(String event) {
    story.add((now - changes.get(0).at()) + " " + event);
  }

  private void write(Id id, TransactionStatus status) {
    now += 2 + random.nextInt(20);
    id.status = status;
    id.updatedAt = now;
    long ms = clockOf(id.log.leader);
    // The coordinator prepares the Complete entry before it sends the markers.
    id.updateMs = status.isComplete() ? id.updateMs : ms;
    tell(id.name + " (" + id.producerId + ") " + status + " epoch " + id.epoch);
    id.log.append(
        now,
        ms,
        Kind.STATE,
        -1,
        -1,
        null,
        new TransactionLogRecord.State(
            id.name,
            (short) Math.min(1, transactionVersion),
            id.producerId,
            -1,
            -1,
            (short) id.epoch,
            (short) -1,
            id.timeoutMs,
            (byte) status.id(),
            id.partitions.stream().map(log -> log.name).toList(),
            id.updateMs,
            status == EMPTY ? -1 : id.startMs,
            (short) id.version,
            List.of()));
  }

  /** InitProducerId. It aborts a running transaction, and has to be repeated then. */
  private void restart(Id id) {
    if (!id.log.isOnline() || (id.status != null && id.status.isPrepare())) {
      return;
    }
    if (id.status == ONGOING) {
      decide(id, false, true);
      return;
    }
    id.epoch = id.status == null ? 0 : id.epoch + 1;
    id.producerId = id.status == null ? nextProducerId++ : id.producerId;
    id.isFenced = false;
    id.clientEpoch = id.epoch;
    write(id, EMPTY);
  }

  private void send(Id id, ModelLog log) {
    if (id.status == null || id.isFenced) {
      restart(id);
    }
    if (id.status == null || id.isFenced || id.status.isPrepare() || !log.isOnline()) {
      return;
    }
    if (!id.partitions.contains(log)) {
      if (!id.log.isOnline()) {
        return;
      }
      register(id, log);
    }
    id.clientEpoch = id.epoch;
    appendData(id, log, id.transaction);
  }

  private void register(Id id, ModelLog log) {
    if (id.status != ONGOING) {
      id.transaction = new Transaction(now);
      id.startMs = clockOf(id.log.leader);
    }
    id.partitions.add(log);
    id.version = id.speaksProtocol2 ? 2 : 0;
    write(id, ONGOING);
  }

  private void appendData(Id id, ModelLog log, Transaction transaction) {
    now += 2;
    tell(log.name + "@" + log.endOffset + (transaction == null ? " LATE " : " data ") + id.name);
    log.append(
        now,
        now + id.eventTimeShiftMs,
        Kind.DATA,
        id.producerId,
        id.clientEpoch,
        transaction,
        null);
  }

  /** Without verification, a leader takes data that no transaction has registered (KIP-890). */
  private void writeLate(Id id, ModelLog log) {
    boolean isRegistered =
        id.status == ONGOING ? id.partitions.contains(log) : id.awaitingMarker.contains(log);
    if (!id.speaksProtocol2
        && id.producerId >= 0
        && !isRegistered
        && log.accepts(id.producerId, id.clientEpoch)) {
      appendData(id, log, null);
    }
  }

  private void writePlain(ModelLog log, long shiftMs) {
    if (log.isOnline()) {
      log.append(now, now + shiftMs, Kind.PLAIN, -1, -1, null, null);
    }
  }

  private void decide(Id id, boolean isCommit, boolean isByCoordinator) {
    id.transaction.isCommit = isCommit;
    id.isFenced = isByCoordinator;
    id.epoch += isByCoordinator || id.speaksProtocol2 ? 1 : 0;
    id.version = isByCoordinator && transactionVersion == 2 ? 2 : id.version;
    id.awaitingMarker.addAll(id.partitions);
    write(id, isCommit ? PREPARE_COMMIT : PREPARE_ABORT);
  }

  private void writeMarkers(Id id) {
    if (id.status == null || !id.status.isPrepare() || !id.log.isOnline()) {
      return;
    }
    boolean isCommit = id.status == PREPARE_COMMIT;
    for (ModelLog log : List.copyOf(id.awaitingMarker)) {
      if (log.isOnline()) {
        appendMarker(log, id.producerId, id.epoch, id.log.leaderEpoch, isCommit);
        id.awaitingMarker.remove(log);
      } else if (skipsMarkers) {
        tell("the marker of " + id.name + " for " + log.name + " is SKIPPED");
        log.batches.stream()
            .filter(batch -> batch.transaction() == id.transaction)
            .forEach(skipped::add);
        id.awaitingMarker.remove(log);
      }
    }
    if (id.awaitingMarker.isEmpty()) {
      id.partitions.clear();
      write(id, isCommit ? COMPLETE_COMMIT : COMPLETE_ABORT);
    }
  }

  private void appendMarker(
      ModelLog log, long producerId, int epoch, int coordinatorEpoch, boolean isCommit) {
    now += 2 + random.nextInt(20);
    Kind kind = isCommit ? Kind.COMMIT : Kind.ABORT;
    tell(log.name + "@" + log.endOffset + " " + kind + " " + producerId);
    log.appendMarker(now, clockOf(log.leader), kind, producerId, epoch, coordinatorEpoch);
  }

  /** Coordinators write their markers at once, and abort each transaction at its timeout. */
  void pass(long ms) {
    long until = now + ms;
    ids.forEach(this::writeMarkers);
    while (true) {
      Id next = null;
      for (Id id : ids) {
        if (id.status == ONGOING
            && id.log.isOnline()
            && dueAt(id) <= until
            && (next == null || dueAt(id) < dueAt(next))) {
          next = id;
        }
      }
      if (next == null) {
        break;
      }
      now = Math.max(now, dueAt(next));
      decide(next, false, true);
      writeMarkers(next);
    }
    now = Math.max(now, until);
  }

  private static long dueAt(Id id) {
    return id.transaction.beganAt + id.timeoutMs + 5_000;
  }

  private void expire(Id id) {
    if (id.status != null
        && (id.status == EMPTY || id.status.isComplete())
        && id.log.isOnline()
        && now - id.updatedAt > HOUR) {
      tell(id.name + " expires");
      id.status = null;
      id.log.append(
          now,
          clockOf(id.log.leader),
          Kind.STATE,
          -1,
          -1,
          null,
          new TransactionLogRecord.Tombstone(id.name));
    }
  }

  /** A cleaner leaves the active segment alone, which has the last minute here. */
  private void compact(ModelLog log) {
    Map<String, Long> latest = new HashMap<>();
    log.batches.stream()
        .filter(batch -> batch.at() < now - MINUTE)
        .forEach(batch -> latest.put(idOf(batch), batch.offset()));
    tell(log.name + " is compacted");
    log.batches.removeIf(batch -> batch.offset() < latest.getOrDefault(idOf(batch), -1L));
  }

  static String idOf(Batch batch) {
    return batch.state() instanceof TransactionLogRecord.State state
        ? state.transactionalId()
        : ((TransactionLogRecord.Tombstone) batch.state()).transactionalId();
  }

  private void deleteRecords(ModelLog log) {
    if (log.isOnline() && log.endOffset > log.startOffset) {
      // Retention deletes whole segments.
      log.startOffset =
          random.nextBoolean() && log.segmentBases.last() > log.startOffset
              ? log.segmentBases.last()
              : log.startOffset + 1 + random.nextInt((int) (log.endOffset - log.startOffset));
      log.segmentBases.headSet(log.segmentBases.floor(log.startOffset)).clear();
      tell(log.name + " starts at " + log.startOffset + ", segments " + log.segmentBases);
    }
  }

  /** One broker at a time is down, so that no election is unclean. */
  void stop(int node) {
    if (stoppedAt.isEmpty()) {
      tell("broker " + node + " stops");
      stoppedAt.put(node, now++);
      for (ModelLog log : logs()) {
        if (log.replicas.contains(node)) {
          log.stopped.put(node, log.view());
          elect(log);
        }
      }
    }
  }

  /** The coordinators are back before the partition's only eligible leader is. */
  private void loseLeader(ModelLog log, Id ending) {
    if (log.isOnline()) {
      takeOffline(log);
      pass(pick(List.of(5_000L, 3 * MINUTE)));
      if (ending.status == ONGOING && ending.log.isOnline()) {
        decide(ending, random.nextBoolean(), false);
      }
      pass(pick(List.of(5_000L, 3 * MINUTE)));
      tell(log.name + " has a leader");
      elect(log);
      pass(0);
    }
  }

  private void takeOffline(ModelLog log) {
    tell(log.name + " loses its leader");
    changes.add(new Change(now, log, -1, ++log.leaderEpoch, List.of(log.leader)));
    log.leader = -1;
  }

  void start(int node) {
    if (stoppedAt.remove(node) != null) {
      tell("broker " + node + " starts");
      logs().stream().filter(log -> log.stopped.remove(node) != null).forEach(this::elect);
      pass(0);
    }
  }

  private void elect(ModelLog log) {
    List<Integer> running = log.running();
    int leader = running.isEmpty() ? -1 : running.get(0);
    if (leader != log.leader) {
      log.leader = leader;
      log.leaderEpoch++;
      if (leader >= 0) {
        log.leaderEpochs.values().remove(log.endOffset);
        log.leaderEpochs.put(log.leaderEpoch, log.endOffset);
      }
    }
    changes.add(
        new Change(now, log, leader, log.leaderEpoch, running.isEmpty() ? log.replicas : running));
  }

  /** Whether a coordinator still has to write a marker of a producer to a partition. */
  boolean owesMarker(ModelLog log, long producerId) {
    return currentIn(log, producerId).isPresent();
  }

  /** The transaction whose marker is the next one of a producer in a partition. */
  Optional<Transaction> currentIn(ModelLog log, long producerId) {
    return ids.stream()
        .filter(id ->
            id.producerId == producerId
                && (id.status == ONGOING ? id.partitions : id.awaitingMarker).contains(log))
        .map(id -> id.transaction)
        .findFirst();
  }

  /**
   * As {@code kafka-transactions.sh abort --start-offset} and logdiff-repair commit, which fail if
   * nothing is open there.
   */
  void endByHand(ModelLog log, long startOffset, boolean isCommit) {
    log.view()
        .open()
        .forEach((producerId, batches) -> {
          if (batches.get(0).offset() == startOffset && log.isOnline()) {
            tell("the operator writes a marker");
            int coordinatorEpoch =
                log.batches.stream()
                    .filter(each -> each.producerId() == producerId)
                    .mapToInt(Batch::coordinatorEpoch)
                    .reduce(0, Math::max);
            appendMarker(
                log,
                producerId,
                batches.get(batches.size() - 1).epoch(),
                coordinatorEpoch,
                isCommit);
          }
        });
  }

  /** The operator stops an application, so that its coordinator aborts what it runs. */
  void stopProducer(long producerId) {
    ids.stream()
        .filter(id -> id.producerId == producerId && id.status == ONGOING && id.log.isOnline())
        .forEach(id -> decide(id, false, true));
  }

  /** All brokers are back, and each application commits what it runs. */
  void settle() {
    BROKERS.forEach(this::start);
    ids.stream().filter(id -> id.status == ONGOING).forEach(id -> decide(id, true, false));
    pass(0);
  }
}
