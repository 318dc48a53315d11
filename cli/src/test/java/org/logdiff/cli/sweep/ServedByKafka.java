package org.logdiff.cli.sweep;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** What a read_committed consumer gets from a partition directory that Kafka's own log loads. */
final class ServedByKafka {
  /** Less than a segment, so that fetches go through the indexes. */
  private static final int FETCH_BYTES = 500;

  private static final BrokerTopicStats STATS = new BrokerTopicStats();

  /** A record; key and value are null if it has none. */
  record Served(String key, String value) {}

  private ServedByKafka() {}

  /**
   * By offset, as far as the consumer gets before a fetch fails.
   *
   * @param scratch where the copy is made that Kafka opens
   */
  static SortedMap<Long, Served> of(Path directory, Path scratch) throws IOException {
    Path copy = scratch.resolve(directory.getFileName());
    Mishap.replaceFiles(copy, directory);
    SortedMap<Long, Served> served = new TreeMap<>();
    try (UnifiedLog log =
        UnifiedLog.create(
            copy.toFile(),
            new LogConfig(Map.of("segment.index.bytes", "8192")),
            checkpointed(directory, "log-start-offset-checkpoint"),
            checkpointed(directory, "recovery-point-offset-checkpoint"),
            new KafkaScheduler(1), // never started, so it runs no task
            STATS,
            Time.SYSTEM,
            Integer.MAX_VALUE,
            new ProducerStateManagerConfig(Integer.MAX_VALUE, false),
            Integer.MAX_VALUE,
            new LogDirFailureChannel(1),
            Files.exists(directory.resolveSibling(".kafka_cleanshutdown")),
            Optional.<Uuid>empty())) {
      log.updateHighWatermark(log.logEndOffset());
      long next = log.logStartOffset();
      for (long before = -1; before < next && next < log.lastStableOffset(); ) {
        before = next;
        next =
            consume(log.read(next, FETCH_BYTES, FetchIsolation.TXN_COMMITTED, true), next, served);
      }
    } catch (RuntimeException | IOException e) {
      return served;
    }
    return served;
  }

  private static long checkpointed(Path directory, String name) throws IOException {
    Path file = directory.resolveSibling(name);
    String prefix = directory.getFileName().toString().replaceFirst("-(\\d+)$", " $1 ");
    return !Files.exists(file)
        ? 0
        : Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
            .filter(line -> line.startsWith(prefix))
            .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
            .findFirst()
            .orElse(0);
  }

  /** As {@code CompletedFetch} does it. Returns the offset of the next fetch. */
  private static long consume(FetchDataInfo fetch, long from, Map<Long, Served> served) {
    List<AbortedTransaction> pending = new ArrayList<>(fetch.abortedTransactions.orElse(List.of()));
    pending.sort(Comparator.comparingLong(AbortedTransaction::firstOffset));
    Set<Long> aborted = new HashSet<>();
    long next = from;
    for (RecordBatch batch : fetch.records.batches()) {
      batch.ensureValid();
      while (!pending.isEmpty() && pending.get(0).firstOffset() <= batch.lastOffset()) {
        aborted.add(pending.remove(0).producerId());
      }
      boolean isAborted = batch.isTransactional() && aborted.contains(batch.producerId());
      for (Record record : batch) {
        if (batch.isControlBatch()) {
          if (ControlRecordType.parse(record.key()) == ControlRecordType.ABORT) {
            aborted.remove(batch.producerId());
          }
        } else if (!isAborted && record.offset() >= next) {
          served.put(record.offset(), new Served(text(record.key()), text(record.value())));
        }
      }
      next = Math.max(next, batch.nextOffset());
    }
    return next;
  }

  private static String text(ByteBuffer bytes) {
    return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes).toString();
  }
}
