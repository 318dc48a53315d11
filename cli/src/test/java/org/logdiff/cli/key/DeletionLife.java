package org.logdiff.cli.key;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.zip.CRC32;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.util.KafkaScheduler;

/**
 * Applications that write keys and delete them, each in one of the ways that can go wrong, while
 * the cleaners of two brokers compact at random times. It uses nothing of the product.
 */
final class DeletionLife implements AutoCloseable {
  static final String TOPIC = "users";
  private static final int BROKERS = 2;
  private static final int KEYS = 16;
  private static final byte[] VALUE = "v".getBytes(UTF_8);

  /** What the application does after it has written the key's value. */
  enum Deed {
    KEEPS,
    DELETES,
    DELETES_IN_TRANSACTION,
    DELETES_AFTER_PARTITIONS_WERE_ADDED,
    DELETES_WITH_OTHER_PARTITIONER,
    DELETES_WITH_OTHER_SCHEMA_ID,
    DELETES_WITHOUT_SCHEMA_ID,
    DELETES_WITH_FIELDS_IN_OTHER_ORDER,
    DELETES_AND_ABORTS,
    DELETES_AND_STAYS_OPEN,
    DELETES_AND_WRITES_AGAIN,
    DELETES_AND_WRITES_AGAIN_AFTER_PARTITIONS_WERE_ADDED,
    DELETES_AND_ABORTS_A_NEW_VALUE,
    KEEPS_IT_IN_TWO_PARTITIONS_AND_DELETES_ONE,
    MOVES_IT_TO_OTHER_BYTES,
    DELETES_A_KEY_OF_ANOTHER_TYPE,
    WRITES_EMPTY_VALUE,
    WRITES_TEXT_NULL
  }

  /** Where a record went. */
  record Place(int partition, long offset, long producerId) {}

  /** A key and what happened to it. */
  static final class Key {
    final Deed deed;
    final String typed;
    final byte[] bytes;
    Place value;
    Place tombstone;

    /** A further value. */
    Place later;

    Key(Deed deed, String typed, byte[] bytes) {
      this.deed = deed;
      this.typed = typed;
      this.bytes = bytes;
    }
  }

  final List<Key> keys = new ArrayList<>();
  final List<Path> logDirs = new ArrayList<>();
  private final List<List<KafkaReplica>> partitions = new ArrayList<>();
  private final KafkaScheduler scheduler = new KafkaScheduler(1);
  private final SplittableRandom random;
  private final int partitionsBefore;
  private final int compactionPercent;
  private long clockMs = 1_780_000_000_000L;
  private long nextProducerId = 1000;

  DeletionLife(Path folder, long seed) throws Exception {
    random = new SplittableRandom(seed);
    scheduler.startup();
    partitionsBefore = 1 + random.nextInt(3);
    compactionPercent = List.of(0, 10, 40).get(random.nextInt(3));
    long deleteRetentionMs = random.nextBoolean() ? 0 : 86_400_000;
    for (int node = 1; node <= BROKERS; node++) {
      Path logDir = Files.createDirectories(folder.resolve("kafka" + node));
      Files.writeString(
          logDir.resolve("meta.properties"),
          "version=1\ncluster.id=O3IgtqWmTB2ivtQPBCpRkw\nnode.id=" + node + "\n");
      logDirs.add(logDir);
    }
    for (int count = partitionsBefore + 1 + random.nextInt(2); partitions.size() < count; ) {
      TopicPartition partition = new TopicPartition(TOPIC, partitions.size());
      List<KafkaReplica> replicas = new ArrayList<>();
      for (Path logDir : logDirs) {
        replicas.add(new KafkaReplica(logDir, partition, deleteRetentionMs, scheduler));
      }
      partitions.add(replicas);
    }
    registerSchemas();
    for (int i = 0; i < KEYS; i++) {
      keys.add(key(Deed.values()[random.nextInt(Deed.values().length)], "user-" + i));
    }
    for (Key key : keys) {
      boolean isOld = key.deed.name().endsWith("PARTITIONS_WERE_ADDED");
      key.value =
          send(murmur2(key.bytes, isOld ? partitionsBefore : partitions.size()), key.bytes, VALUE);
    }
    for (Key key : keys) {
      act(key);
      if (random.nextInt(100) < compactionPercent) {
        List<KafkaReplica> replicas = partitions.get(random.nextInt(partitions.size()));
        for (KafkaReplica replica : replicas) {
          if (random.nextInt(4) > 0) {
            replica.compact();
          }
        }
      }
    }
    for (int round = compactionPercent / 20; round > 0; round--) {
      for (int partition = 0; partition < partitions.size(); partition++) {
        send(partition, ("tick-" + partition).getBytes(UTF_8), VALUE);
        for (KafkaReplica replica : partitions.get(partition)) {
          replica.compact();
        }
      }
    }
  }

  /** Whether any replica still has a record. */
  boolean has(Place place) {
    return partitions.get(place.partition()).stream()
        .anyMatch(replica -> replica.offsets().contains(place.offset()));
  }

  boolean isStable(Place place) {
    return place.offset() < partitions.get(place.partition()).get(0).lastStableOffset();
  }

  private static Key key(Deed deed, String name) {
    return switch (deed) {
      case DELETES_WITH_OTHER_SCHEMA_ID, DELETES_WITHOUT_SCHEMA_ID ->
          new Key(deed, name, avro(1, name));
      case DELETES_A_KEY_OF_ANOTHER_TYPE ->
          new Key(deed, "{\"id\":\"" + name + "\"}", avro(3, name));
      case DELETES_WITH_FIELDS_IN_OTHER_ORDER, MOVES_IT_TO_OTHER_BYTES -> {
        String json = "{\"region\":\"eu\",\"id\":\"" + name + "\"}";
        yield new Key(deed, json, json.getBytes(UTF_8));
      }
      default -> new Key(deed, name, name.getBytes(UTF_8));
    };
  }

  private void act(Key key) throws IOException {
    int partition = murmur2(key.bytes, partitions.size());
    switch (key.deed) {
      case KEEPS -> {}
      case DELETES, DELETES_AFTER_PARTITIONS_WERE_ADDED -> delete(key, key.bytes);
      case DELETES_IN_TRANSACTION ->
          key.tombstone = transact(partition, key.bytes, null, ControlRecordType.COMMIT);
      case DELETES_WITH_OTHER_PARTITIONER -> {
        CRC32 crc = new CRC32();
        crc.update(key.bytes);
        key.tombstone = send((int) (crc.getValue() % partitions.size()), key.bytes, null);
      }
      case DELETES_WITH_OTHER_SCHEMA_ID -> delete(key, avro(2, key.typed));
      case DELETES_WITHOUT_SCHEMA_ID ->
          delete(
              key,
              random.nextBoolean()
                  ? key.typed.getBytes(UTF_8)
                  : Arrays.copyOfRange(key.bytes, 5, key.bytes.length));
      case DELETES_WITH_FIELDS_IN_OTHER_ORDER -> delete(key, reordered(key));
      case MOVES_IT_TO_OTHER_BYTES -> {
        byte[] old = reordered(key);
        key.later = send(murmur2(old, partitions.size()), old, VALUE);
        key.value = send(partition, key.bytes, VALUE);
        delete(key, old);
      }
      case DELETES_A_KEY_OF_ANOTHER_TYPE ->
          delete(key, ByteBuffer.wrap(key.bytes.clone()).putInt(1, 4).array());
      case DELETES_AND_ABORTS ->
          key.tombstone = transact(partition, key.bytes, null, ControlRecordType.ABORT);
      case DELETES_AND_STAYS_OPEN -> key.tombstone = transact(partition, key.bytes, null, null);
      case DELETES_AND_WRITES_AGAIN, DELETES_AND_WRITES_AGAIN_AFTER_PARTITIONS_WERE_ADDED -> {
        delete(key, key.bytes);
        key.later = transact(partition, key.bytes, VALUE, ControlRecordType.COMMIT);
      }
      case DELETES_AND_ABORTS_A_NEW_VALUE -> {
        delete(key, key.bytes);
        key.later = transact(partition, key.bytes, VALUE, ControlRecordType.ABORT);
      }
      case KEEPS_IT_IN_TWO_PARTITIONS_AND_DELETES_ONE -> {
        int other = (partition + 1) % partitions.size();
        long id = nextProducerId++;
        key.later = sendAs(id, 0, other, key.bytes, VALUE);
        key.value = sendAs(id, 0, partition, key.bytes, VALUE);
        key.tombstone = sendAs(id, 1, other, key.bytes, null);
      }
      case WRITES_EMPTY_VALUE -> key.later = send(partition, key.bytes, new byte[0]);
      case WRITES_TEXT_NULL -> key.later = send(partition, key.bytes, "null".getBytes(UTF_8));
    }
  }

  private static byte[] reordered(Key key) {
    return key.typed.replaceAll("\\{(.*),(.*)}", "{$2, $1}").getBytes(UTF_8);
  }

  private void delete(Key key, byte[] bytes) throws IOException {
    key.tombstone = send(murmur2(bytes, partitions.size()), bytes, null);
  }

  private Place send(int partition, byte[] key, byte[] value) throws IOException {
    SimpleRecord record = new SimpleRecord(clockMs += 1000, key, value);
    return append(partition, -1, at -> MemoryRecords.withRecords(at, Compression.NONE, 0, record));
  }

  private Place sendAs(long id, int sequence, int partition, byte[] key, byte[] value)
      throws IOException {
    SimpleRecord record = new SimpleRecord(clockMs += 1000, key, value);
    return append(
        partition,
        id,
        at ->
            MemoryRecords.withIdempotentRecords(
                at, Compression.NONE, id, (short) 0, sequence, 0, record));
  }

  /**
   * @param end null for a transaction that stays open
   */
  private Place transact(int partition, byte[] key, byte[] value, ControlRecordType end)
      throws IOException {
    long id = nextProducerId++;
    short epoch = 0;
    SimpleRecord record = new SimpleRecord(clockMs += 1000, key, value);
    Place place =
        append(
            partition,
            id,
            at ->
                MemoryRecords.withTransactionalRecords(
                    at, Compression.NONE, id, epoch, 0, 0, record));
    if (end != null) {
      EndTransactionMarker marker = new EndTransactionMarker(end, 0);
      append(
          partition,
          id,
          at -> MemoryRecords.withEndTransactionMarker(at, clockMs, 0, id, epoch, marker));
    }
    return place;
  }

  private Place append(int partition, long producerId, LongFunction<MemoryRecords> batch)
      throws IOException {
    long offset = partitions.get(partition).get(0).endOffset();
    for (KafkaReplica replica : partitions.get(partition)) {
      replica.append(batch.apply(offset));
    }
    return new Place(partition, offset, producerId);
  }

  /**
   * Two versions of the key's schema that encode a key alike, and two record types with equal
   * fields, as Confluent's registry stores them.
   */
  private void registerSchemas() throws IOException {
    try (KafkaReplica schemas =
        new KafkaReplica(logDirs.get(0), new TopicPartition("_schemas", 0), 0, scheduler)) {
      for (int id = 1; id <= 4; id++) {
        String subject = "\"subject\":\"" + TOPIC + "-key\",\"version\":" + id;
        String schema =
            (id <= 2
                    ? "{'type':'string','connect.version':" + id + "}"
                    : "{'type':'record','name':'Key"
                        + id
                        + "','fields':[{'name':'id','type':'string'}]}")
                .replace("'", "\\\"");
        schemas.append(
            MemoryRecords.withRecords(
                schemas.endOffset(),
                Compression.NONE,
                0,
                new SimpleRecord(
                    clockMs,
                    ("{\"keytype\":\"SCHEMA\"," + subject + ",\"magic\":1}").getBytes(UTF_8),
                    "{%s,\"id\":%d,\"schema\":\"%s\",\"deleted\":false}"
                        .formatted(subject, id, schema)
                        .getBytes(UTF_8))));
      }
    }
  }

  private static byte[] avro(int schemaId, String text) {
    return ByteBuffer.allocate(6 + text.length())
        .put((byte) 0)
        .putInt(schemaId)
        .put((byte) (2 * text.length()))
        .put(text.getBytes(UTF_8))
        .array();
  }

  private static int murmur2(byte[] key, int partitions) {
    return BuiltInPartitioner.partitionForKey(key, partitions);
  }

  @Override
  public void close() {
    partitions.forEach(replicas -> replicas.forEach(KafkaReplica::close));
    try {
      scheduler.shutdown();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
