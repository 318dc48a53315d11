package org.logdiff.repair.writer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.logdiff.cli.row.Message;
import org.logdiff.live.ClientSettings;
import org.logdiff.repair.cluster.Clients;

class KafkaLeadersTest {
  private final List<Map<String, Object>> producers = new ArrayList<>();

  /** A record fits only with the codec that is its key. */
  private Leaders.Sent send(Map<String, String> given, String... keys) throws IOException {
    try (Leaders leaders =
        new KafkaLeaders(
            new Clients(new ClientSettings(List.of("127.0.0.1:9092"), given, List.of())),
            Duration.ZERO,
            this::producer)) {
      return leaders.send(
          new TopicPartition("foo", 0),
          Stream.of(keys).map(key -> new Message(key, null, List.of(), 1)).toList());
    }
  }

  private MockProducer<byte[], byte[]> producer(Map<String, Object> settings) {
    producers.add(settings);
    return new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
      @Override
      public synchronized Future<RecordMetadata> send(
          ProducerRecord<byte[], byte[]> record, Callback callback) {
        return new String(record.key(), UTF_8).equals(settings.get("compression.type"))
            ? super.send(record, callback)
            : CompletableFuture.failedFuture(new RecordTooLargeException());
      }
    };
  }

  @Test
  void anApplicationsSettingsDoNotWeakenTheWrite() throws IOException {
    Map<String, String> given = new HashMap<>();
    given.put("acks", "1");
    send(given, "gzip");
    assertEquals("all", producers.get(0).get("acks"));
    assertEquals("true", producers.get(0).get("enable.idempotence"));
    given.put("enable.idempotence", "false");
    send(given, "gzip");
    assertEquals("0", producers.get(1).get("retries"));
  }

  @Test
  void eachCodecIsTriedAndAKeyThatFitsNoneIsNamed() throws IOException {
    Leaders.Sent sent = send(Map.of(), "huge", "zstd", "gzip");
    assertEquals(List.of(Leaders.REJECTED, 0L, 0L), sent.offsets());
    assertTrue(sent.failure().orElseThrow().contains("key huge is too large"));
  }
}
