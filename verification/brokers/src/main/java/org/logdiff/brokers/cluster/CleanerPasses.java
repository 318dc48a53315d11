package org.logdiff.brokers.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.server.Server;

/**
 * Lets {@code delete.retention.ms} and two passes of every cleaner go by after a repair. A replica
 * can be right at once, and get deleted keys back when its tombstones expire.
 */
public final class CleanerPasses {
  /** Segments are rolled by tombstones of this key, which change no consumer's state. */
  private static final String KEY = "filler-of-cleaner-passes";

  private static final long RETENTION_MS = 1000;
  private static final long SEGMENT_MS = 200;
  private static final Map<String, String> QUICK =
      Map.of(
          "delete.retention.ms",
          Long.toString(RETENTION_MS),
          "segment.ms",
          Long.toString(SEGMENT_MS),
          "min.cleanable.dirty.ratio",
          "0",
          "min.compaction.lag.ms",
          "0");

  /** The log dirs of each partition's replicas on the running brokers. */
  private final Map<TopicPartition, List<Path>> logDirs;

  private final KafkaProducer<String, String> producer;

  private CleanerPasses(
      Map<TopicPartition, List<Path>> logDirs, KafkaProducer<String, String> producer) {
    this.logDirs = logDirs;
    this.producer = producer;
  }

  /**
   * Waits for the passes over all compacted topics but Kafka's own, to which no client may write.
   * The topics' settings end as they were.
   */
  public static void await(String bootstrapServers) throws Exception {
    await(bootstrapServers, any -> true);
  }

  /** The same for some topics, while others still wait for their repair. */
  public static void await(String bootstrapServers, Predicate<String> isRepaired) throws Exception {
    Control control = new Control(bootstrapServers);
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", bootstrapServers, "enable.idempotence", false),
            new StringSerializer(),
            new StringSerializer())) {
      Map<TopicPartition, List<Path>> logDirs = control.logDirs();
      logDirs
          .keySet()
          .removeIf(each -> each.topic().startsWith("__") || !isRepaired.test(each.topic()));
      Map<String, Map<String, String>> settings = new TreeMap<>();
      for (String topic :
          logDirs.keySet().stream().map(TopicPartition::topic).distinct().toList()) {
        Map<String, String> own = control.topicConfig(topic);
        if (own.getOrDefault("cleanup.policy", "").contains("compact")) {
          settings.put(topic, own);
          Map<String, String> quick = new HashMap<>(own);
          quick.putAll(QUICK);
          control.replaceTopicConfig(topic, quick);
        }
      }
      logDirs.keySet().removeIf(partition -> !settings.containsKey(partition.topic()));
      for (TopicPartition each : List.copyOf(logDirs.keySet())) {
        long highWatermark = control.latestOffset(each, "read_uncommitted");
        if (control.latestOffset(each, "read_committed") < highWatermark) {
          logDirs.remove(each); // no cleaner passes an open transaction
        }
      }
      new CleanerPasses(logDirs, producer).awaitBoth();
      for (Map.Entry<String, Map<String, String>> topic : settings.entrySet()) {
        control.replaceTopicConfig(topic.getKey(), topic.getValue());
        Waiting.until(
            "the settings of " + topic.getKey() + " are restored",
            Server.WAIT_MS,
            () -> control.topicConfig(topic.getKey()).equals(topic.getValue()));
      }
    } finally {
      control.close();
    }
  }

  private void awaitBoth() throws Exception {
    Map<TopicPartition, Long> cleanedTo = awaitPass();
    Thread.sleep(RETENTION_MS);
    awaitPass();
    for (Map.Entry<TopicPartition, List<Path>> partition : logDirs.entrySet()) {
      for (Path logDir : partition.getValue()) {
        requireNoDeletedValue(
            logDir.resolve(partition.getKey().toString()), cleanedTo.get(partition.getKey()));
      }
    }
  }

  /** Returns an offset of each partition that was written in this call, and has been compacted. */
  private Map<TopicPartition, Long> awaitPass() throws Exception {
    Map<TopicPartition, Long> written = write(logDirs.keySet());
    Set<TopicPartition> waiting = new HashSet<>(written.keySet());
    try {
      Waiting.until(
          "a pass of every cleaner",
          Server.WAIT_MS,
          () -> {
            Thread.sleep(SEGMENT_MS);
            for (TopicPartition partition : write(waiting).keySet()) {
              if (isCleanedBeyond(partition, written.get(partition))) {
                waiting.remove(partition);
              }
            }
            return waiting.isEmpty();
          });
    } catch (IllegalStateException e) {
      throw new IllegalStateException(e.getMessage() + " over " + waiting, e);
    }
    return written;
  }

  private Map<TopicPartition, Long> write(Collection<TopicPartition> partitions) throws Exception {
    List<Future<RecordMetadata>> sent = new ArrayList<>();
    for (TopicPartition each : partitions) {
      sent.add(producer.send(new ProducerRecord<>(each.topic(), each.partition(), KEY, null)));
    }
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (Future<RecordMetadata> each : sent) {
      RecordMetadata written = each.get();
      offsets.put(new TopicPartition(written.topic(), written.partition()), written.offset());
    }
    return offsets;
  }

  private boolean isCleanedBeyond(TopicPartition partition, long offset) throws IOException {
    String entry = partition.topic() + " " + partition.partition() + " ";
    for (Path logDir : logDirs.get(partition)) {
      if (Files.readAllLines(logDir.resolve("cleaner-offset-checkpoint")).stream()
          .filter(line -> line.startsWith(entry))
          .noneMatch(line -> Long.parseLong(line.substring(entry.length())) > offset)) {
        return false;
      }
    }
    return true;
  }

  /**
   * A tombstone that an earlier pass has given a distant delete horizon cannot be waited out. If
   * its value is still in the compacted log, the key will be back at that horizon.
   */
  private static void requireNoDeletedValue(Path directory, long cleanedTo) throws Exception {
    Map<String, Long> tombstones = new HashMap<>();
    Set<String> kept = new HashSet<>();
    forEachRecord(
        directory,
        record -> {
          if (!record.hasValue() && record.offset() < cleanedTo) {
            tombstones.put(text(record.key()), record.offset());
          }
        });
    forEachRecord(
        directory,
        record -> {
          String key = text(record.key());
          if (record.hasValue() && record.offset() < tombstones.getOrDefault(key, -1L)) {
            kept.add(key);
          }
        });
    if (!kept.isEmpty()) {
      throw new IllegalStateException(
          "%d deleted keys come back in %s: the cleaner has passed their tombstones, and kept their values"
              .formatted(kept.size(), directory));
    }
  }

  /** Begins again if the cleaner replaces a segment. A {@link ReplicaLog} could be too large. */
  private static void forEachRecord(Path directory, Consumer<Record> visitor) throws Exception {
    Waiting.until(
        directory + " is read",
        Server.WAIT_MS,
        () -> {
          List<Path> segments = ReplicaLog.segments(directory);
          for (Path segment : segments) {
            try (FileRecords records = FileRecords.open(segment.toFile(), false)) {
              for (RecordBatch batch : records.batches()) {
                if (!batch.isControlBatch()) {
                  batch.forEach(visitor);
                }
              }
            } catch (NoSuchFileException e) {
              return false;
            }
          }
          return segments.equals(ReplicaLog.segments(directory));
        });
  }

  private static String text(ByteBuffer key) {
    return key == null ? null : StandardCharsets.ISO_8859_1.decode(key).toString();
  }
}
