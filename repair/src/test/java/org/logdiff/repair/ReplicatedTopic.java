package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;

/**
 * A topic of one partition, whose logs in a {@link ProtocolMock} follow its leader, replicas and
 * ISR in a {@link ModelCluster}. It knows what the producers were told.
 */
final class ReplicatedTopic {
  private static final long PRODUCER_ID = 7;

  final String name;
  final ModelCluster.Topic state;
  final ProtocolMock.Partition log;

  /** The acknowledged values that exist, by key, or by offset if the topic is not compacted. */
  final NavigableMap<String, String> truth = new TreeMap<>();

  /** The keys that only some replicas had when the plan was made. */
  final List<String> disputed = new ArrayList<>();

  private final Set<String> committedKeys = new HashSet<>();
  private final ModelCluster cluster;
  private final Map<String, String> servedSettings;
  private final boolean isCompacted;
  private int values;

  ReplicatedTopic(
      String name, Site site, Site.Fault fault, ModelCluster cluster, ProtocolMock mock) {
    this.name = name;
    this.cluster = cluster;
    isCompacted = fault != Site.Fault.LOST_MARKER;
    state = cluster.topic(name);
    state.id = new Uuid(1, name.hashCode()).toString();
    state.replicas = site.replicas();
    state.isr.retainAll(site.replicas());
    state.leader = site.replicas().getFirst();
    state.settings.put("cleanup.policy", isCompacted ? "compact" : "delete");
    state.settings.put("min.insync.replicas", Integer.toString(site.minInSyncReplicas()));
    ProtocolMock.Topic served = mock.createTopic(name, 1, state.id);
    servedSettings = served.settings();
    log = served.partitions().getFirst();
    log.reassign(site.replicas());
  }

  void writeHistory(Site.Fault fault, Random random) {
    produceNewKeys(20);
    switch (fault) {
      case MISSED_TOMBSTONES -> missTombstones();
      case LOST_VALUES -> loseValues(Disturbance.oneOf(state.replicas, random));
      case TOMBSTONES_AND_VALUES -> {
        missTombstones();
        Lists.except(state.replicas, List.of(Site.ODD_BROKER)).forEach(this::loseValues);
      }
      case LOST_MARKER -> loseMarker(random.nextBoolean());
    }
    produceNewKeys(40);
    // A cleaner has something to remove, and the last value of a key is not its only one.
    List.of("key-8", "key-12").forEach(key -> produce(key, newValue()));
    if (isCompacted) {
      produce("key-7", null);
    }
    produceNewKeys(1);
  }

  private void missTombstones() {
    for (int i = 0; i < 4; i++) {
      log.append(newDisputedKey(), newValue(), Site.ODD_BROKER);
    }
    // The tombstones were here, and the other replicas have compacted them away.
    IntStream.range(0, 4).forEach(_ -> log.skipOffset());
    produceNewKeys(2);
  }

  private void loseValues(int broker) {
    for (int i = 0; i < 3; i++) {
      produce(newDisputedKey(), newValue());
      log.remove(broker, log.endOffset() - 1);
    }
    produceNewKeys(2);
  }

  private String newDisputedKey() {
    disputed.add("disputed-" + disputed.size());
    return disputed.getLast();
  }

  private void loseMarker(boolean isCommit) {
    appendTransaction(isCommit);
    log.remove(Site.ODD_BROKER, log.endOffset() - 1);
    if (!isCommit) {
      appendTransaction(true); // On broker 2, this commits the aborted record too.
    }
  }

  private void appendTransaction(boolean isCommit) {
    String value = newValue();
    if (isCommit) {
      acknowledge("order", value);
    }
    log.appendInTransaction(PRODUCER_ID, "order", value);
    log.appendMarker(PRODUCER_ID, isCommit);
  }

  /** No value is part of another one, so a search of the backups can find it. */
  String newValue() {
    return "value-%s-of-%s".formatted(values++, name);
  }

  void produceNewKeys(int count) {
    for (int i = 0; i < count; i++) {
      produce("key-" + values, newValue());
    }
  }

  /** As a producer with {@code acks=all}, whose record is refused if the ISR is too small. */
  void produce(String key, String value) {
    if (state.hasLeader()
        && state.isr.size() >= Integer.parseInt(state.settings.get("min.insync.replicas"))) {
      acknowledge(key, value);
      log.append(key, value);
    }
  }

  /** A repair may repeat a committed record for the consumers, but never changes what is true. */
  void append(Message message) {
    if (!isCompacted
        && message.value() != null
        && truth.containsValue(new String(message.value(), UTF_8))) {
      acknowledge(message.key(), new String(message.value(), UTF_8));
    }
    log.append(
        new SimpleRecord(message.timestampMs(), message.key().getBytes(UTF_8), message.value()));
  }

  /** For the record that is appended next. */
  private void acknowledge(String key, String value) {
    truth.compute(entryOf(log.endOffset(), key), (_, _) -> value);
    committedKeys.add(key);
  }

  private String entryOf(long offset, String key) {
    return isCompacted ? key : "offset " + offset;
  }

  boolean exists(String key) {
    return isCompacted ? truth.containsKey(key) : committedKeys.contains(key);
  }

  boolean isCompacted() {
    return isCompacted;
  }

  /** A follower in the ISR has all of the leader's log, and a new one has half of it. */
  void replicate() {
    servedSettings.putAll(state.settings);
    servedSettings.keySet().retainAll(state.settings.keySet());
    if (log.leader() != PartitionState.NO_LEADER && !cluster.stopped.contains(log.leader())) {
      // A reassignment can end with a new leader, which has finished its copy before.
      state.isr.forEach(broker -> log.replicate(broker, log.endOffset()));
    }
    log.setState(state.leader, state.replicas, List.copyOf(state.isr));
    if (state.hasLeader()) {
      for (int broker : state.replicas) {
        if (!cluster.stopped.contains(broker)) {
          log.replicate(broker, log.endOffset() / (state.isr.contains(broker) ? 1 : 2));
        }
      }
      cluster.leaders.replaceLog(name, committedOn(state.leader), log.endOffset());
    }
  }

  /** One pass of a broker's cleaner, which leaves the last record in the active segment. */
  void clean(int broker, boolean removesTombstones) {
    Set<String> laterKeys = new HashSet<>();
    committedOn(broker)
        .headMap(log.endOffset() - 1, false)
        .descendingMap()
        .forEach((offset, message) -> {
          if (!laterKeys.add(message.key()) || (removesTombstones && message.value() == null)) {
            log.remove(broker, offset);
          }
        });
  }

  /** What a consumer with {@code read_committed} would have, in the form of {@link #truth}. */
  Map<String, String> servedBy(int broker) {
    Map<String, String> served = new HashMap<>();
    committedOn(broker)
        .forEach((offset, message) ->
            served.compute(
                entryOf(offset, message.key()),
                (_, _) -> message.value() == null ? null : new String(message.value(), UTF_8)));
    return served;
  }

  boolean hasTruth(int broker) {
    return servedBy(broker).equals(truth);
  }

  boolean isRight() {
    return state.replicas.stream().allMatch(this::hasTruth);
  }

  /** The values on any replica, also behind an open transaction or before a later record. */
  Set<String> storedValues() {
    return state.replicas.stream()
        .flatMap(broker -> log.batches(broker).stream())
        .map(batch -> batch.iterator().next())
        .filter(Record::hasValue)
        .map(record -> Utils.utf8(record.value()))
        .collect(Collectors.toSet());
  }

  long largestSizeInBytes() {
    return state.replicas.stream()
        .mapToLong(broker -> log.batches(broker).stream().mapToLong(RecordBatch::sizeInBytes).sum())
        .max()
        .orElseThrow();
  }

  /** Each batch has one record, and only one producer has transactions. */
  private NavigableMap<Long, Message> committedOn(int broker) {
    NavigableMap<Long, Message> records = new TreeMap<>();
    List<Long> open = new ArrayList<>();
    for (RecordBatch batch : log.batches(broker)) {
      Record record = batch.iterator().next();
      if (batch.isControlBatch()) {
        if (ControlRecordType.parse(record.key()) == ControlRecordType.ABORT) {
          open.forEach(records::remove);
        }
        open.clear();
        continue;
      }
      if (batch.isTransactional()) {
        open.add(record.offset());
      }
      records.put(
          record.offset(),
          new Message(
              Utils.utf8(record.key()),
              Utils.toNullableArray(record.value()),
              List.of(),
              record.timestamp()));
    }
    return open.isEmpty() ? records : records.headMap(open.getFirst(), false);
  }
}
