package org.logdiff.brokers.stage;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The offsets that consumer groups have committed of foo-0, as their coordinator tells them. */
public final class ConsumerGroups implements AutoCloseable {
  /** All groups' offsets, in a cluster set up with one partition for them. */
  public static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);

  /** What {@link #committed} says while an offset waits for the end of its transaction. */
  public static final String WAITS = "waits for the end of a transaction";

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(15);
  private static final short KEY_VERSION = 1;

  private final String bootstrapServers;
  private final Admin admin;

  public ConsumerGroups(String bootstrapServers) {
    this.bootstrapServers = bootstrapServers;
    admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers));
  }

  public void commit(String group, long offset) throws InterruptedException, ExecutionException {
    admin
        .alterConsumerGroupOffsets(group, Map.of(Stage.FOO_0, new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  /** Writes a tombstone for the group's offset. */
  public void delete(String group) throws InterruptedException, ExecutionException {
    admin.deleteConsumerGroupOffsets(group, Set.of(Stage.FOO_0)).all().get();
  }

  /** The offset that a consumer of the group would begin at, {@code none}, or {@link #WAITS}. */
  public String committed(String group) {
    Map<String, Object> config =
        Map.of(
            ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
            bootstrapServers,
            ConsumerConfig.GROUP_ID_CONFIG,
            group,
            ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
            StringDeserializer.class,
            ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
            StringDeserializer.class);
    try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config)) {
      OffsetAndMetadata offset =
          consumer.committed(Set.of(Stage.FOO_0), ANSWER_TIMEOUT).get(Stage.FOO_0);
      return offset == null ? "none" : Long.toString(offset.offset());
    } catch (TimeoutException e) {
      return WAITS;
    }
  }

  /** The record key of a group's offset: {@code OffsetCommitKey}, version 1. */
  public static String key(String group) {
    byte[] name = group.getBytes(StandardCharsets.UTF_8);
    byte[] topic = Stage.FOO_0.topic().getBytes(StandardCharsets.UTF_8);
    ByteBuffer key =
        ByteBuffer.allocate(3 * Short.BYTES + name.length + topic.length + Integer.BYTES);
    key.putShort(KEY_VERSION).putShort((short) name.length).put(name);
    key.putShort((short) topic.length).put(topic).putInt(Stage.FOO_0.partition());
    return new String(key.array(), StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    admin.close();
  }
}
