package org.logdiff.repair.writer;

import static org.logdiff.repair.writer.Leaders.REJECTED;
import static org.logdiff.repair.writer.Leaders.UNACKNOWLEDGED;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.cluster.Clients;
import org.logdiff.repair.writer.Leaders.Sent;

/** Sends records within a topic's size limit. Each producer is created when it is first needed. */
final class Producers {
  /** A large value may have been within max.message.bytes only with the codec of its producer. */
  private static final List<String> CODECS = List.of("gzip", "zstd", "lz4", "snappy", "none");

  private record Kind(String codec, int batchBytes) {}

  private final Clients clients;
  private final Function<Map<String, Object>, Producer<byte[], byte[]>> newProducer;
  private final Map<Kind, Producer<byte[], byte[]>> producers = new HashMap<>();

  Producers(Clients clients, Function<Map<String, Object>, Producer<byte[], byte[]>> newProducer) {
    this.clients = clients;
    this.newProducer = newProducer;
  }

  /**
   * The producer fills a batch by its guess of the compressed size, so it gets no more at a time
   * than fits without compression. A large record goes alone.
   */
  Sent send(TopicPartition partition, TopicRules topic, List<Message> messages) throws IOException {
    List<Long> offsets = new ArrayList<>();
    Optional<String> failure = Optional.empty();
    while (offsets.size() < messages.size() && failure.isEmpty()) {
      int end = offsets.size() + 1;
      long bytes = TopicRules.bytesOf(messages.get(end - 1));
      for (; end < messages.size(); end++) {
        bytes += TopicRules.bytesOf(messages.get(end));
        if (bytes > topic.batchBytes()) {
          break;
        }
      }
      Sent sent = sendWithAnyCodec(partition, topic, messages.subList(offsets.size(), end));
      offsets.addAll(sent.offsets());
      failure = sent.failure();
    }
    if (failure.isEmpty() && offsets.contains(REJECTED)) {
      failure = Optional.of(tooLarge(messages.get(offsets.indexOf(REJECTED)), topic));
    }
    offsets.addAll(Collections.nCopies(messages.size() - offsets.size(), REJECTED));
    return new Sent(offsets, failure);
  }

  private static String tooLarge(Message message, TopicRules topic) {
    return "%s is too large with every codec. Raise the topic's max.message.bytes from %s to %s, or have the application send it"
        .formatted(
            name(message),
            topic.maxMessageBytes(),
            Math.max(TopicRules.bytesOf(message) * 11 / 10 + 1024, topic.maxMessageBytes() + 1L));
  }

  private static String name(Message message) {
    return message.key() == null ? "a record without a key" : "the record of key " + message.key();
  }

  private Sent sendWithAnyCodec(TopicPartition partition, TopicRules topic, List<Message> messages)
      throws IOException {
    String usualCodec = clients.setting("compression.type").orElse(CODECS.getFirst());
    Sent first = send(partition, messages, new Kind(usualCodec, topic.batchBytes()));
    List<Long> offsets = new ArrayList<>(first.offsets());
    Optional<String> failure = first.failure();
    for (int i = 0; i < messages.size(); i++) {
      for (String codec : CODECS) {
        if (offsets.get(i) == REJECTED && failure.isEmpty() && !codec.equals(usualCodec)) {
          Sent again =
              send(partition, List.of(messages.get(i)), new Kind(codec, topic.batchBytes()));
          offsets.set(i, again.offsets().getFirst());
          failure = again.failure();
        }
      }
    }
    return new Sent(offsets, failure);
  }

  /** A record that is too large is {@link Leaders#REJECTED}, and is no failure. */
  private Sent send(TopicPartition partition, List<Message> messages, Kind kind)
      throws IOException {
    Producer<byte[], byte[]> producer =
        producers.computeIfAbsent(
            kind, _ -> clients.create(settings -> newProducer.apply(settings(settings, kind))));
    List<Future<RecordMetadata>> answers = new ArrayList<>();
    AtomicReference<String> failure = new AtomicReference<>();
    for (int i = 0; i < messages.size() && failure.get() == null; i++) {
      Message message = messages.get(i);
      try {
        answers.add(
            producer.send(
                record(partition, message),
                (_, problem) -> {
                  if (note(problem, message, failure)) {
                    producer.close(Duration.ZERO); // later records must not overtake this one
                  }
                }));
      } catch (KafkaException | IllegalStateException e) {
        note(e, message, failure);
      }
    }
    producer.flush();
    List<Long> offsets = new ArrayList<>(Collections.nCopies(messages.size(), REJECTED));
    for (int i = 0; i < answers.size(); i++) {
      try {
        offsets.set(i, answers.get(i).get().offset());
      } catch (ExecutionException e) {
        offsets.set(i, e.getCause() instanceof RecordTooLargeException ? REJECTED : UNACKNOWLEDGED);
        note(e.getCause(), messages.get(i), failure);
      } catch (InterruptedException e) {
        throw KafkaLeaders.interrupted();
      }
    }
    if (failure.get() != null) {
      producers.remove(kind).close(Duration.ZERO);
    }
    return new Sent(offsets, Optional.ofNullable(failure.get()));
  }

  private static ProducerRecord<byte[], byte[]> record(TopicPartition partition, Message message) {
    return new ProducerRecord<>(
        partition.topic(),
        partition.partition(),
        message.timestampMs(),
        message.key() == null ? null : Escaped.bytes(message.key()),
        message.value(),
        message.headers());
  }

  /** Returns whether this is the first failure. */
  private static boolean note(Throwable problem, Message message, AtomicReference<String> failure) {
    return problem != null
        && !(problem instanceof RecordTooLargeException)
        && failure.compareAndSet(null, name(message) + " has failed with " + problem);
  }

  private Map<String, Object> settings(Map<String, Object> settings, Kind kind) {
    settings.put("acks", "all");
    // A duplicate of a record would be taken for a producer's.
    if (clients.setting("enable.idempotence").orElse("").equalsIgnoreCase("false")) {
      settings.put("retries", "0");
    } else {
      settings.put("enable.idempotence", "true");
      settings.remove("retries");
    }
    settings.put("max.in.flight.requests.per.connection", "1");
    settings.put("compression.type", kind.codec());
    settings.put("batch.size", Integer.toString(kind.batchBytes()));
    // The client applies these two before it compresses. Only the topic's limit is to count.
    settings.put("max.request.size", Integer.toString(Integer.MAX_VALUE));
    settings.put("buffer.memory", Integer.toString(Integer.MAX_VALUE));
    settings.put(
        "client.id",
        settings.get("client.id") + (producers.isEmpty() ? "" : "-" + producers.size()));
    settings.putIfAbsent("linger.ms", "50");
    return settings;
  }

  void close() {
    producers.values().forEach(Producer::close);
  }
}
