package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Writer;

/**
 * The histories of the trial {@code misleading-replicas}. An instance plays one of them, and knows
 * what its producers were told. Each history ends by checking its damage through consumers.
 */
final class MisleadingHistories {
  static final TopicPartition PARTITION = new TopicPartition("customers", 0);

  /** The cleaner's offset map then holds 180 keys. */
  static final Map<String, String> SMALL_OFFSET_MAP =
      Map.of(
          "log.cleaner.dedupe.buffer.size", "2097152",
          "log.cleaner.io.buffer.load.factor", "0.002065");

  static final List<String> LAGS = List.of("max.compaction.lag.ms", "min.compaction.lag.ms");

  private static final String PAUSED_LAG_MS = "99999999999999";
  private static final String SEGMENT_BYTES = "internal.segment.bytes";
  private static final int KEYS = 600;
  private static final int BATCH_RECORDS = 10;
  private static final long SHORT_RETENTION_MS = 1500;
  private static final long LONGER_THAN_RESTART_MS = 60_000;

  private final Stage stage;
  private long deleteHorizonMs;
  private final Map<String, String> truth = new TreeMap<>();

  MisleadingHistories(Stage stage) {
    this.stage = stage;
  }

  /** The value of each key that exists. */
  Map<String, String> truth() {
    return truth;
  }

  /** Broker 2 misses 17 tombstones, and broker 3 loses a segment, whose neighbours are merged. */
  void lostSegment() throws Exception {
    begin(List.of(2, 3), SHORT_RETENTION_MS);
    stopAndAwait(2, 3);
    delete(IntStream.range(0, 17).map(each -> 5 + 33 * each));
    // Compaction leaves enough empty offsets for a tombstone of each key of the lost segment.
    for (int round = 0; round < 6; round++) {
      writeBusyKeys();
    }
    CleanerPasses.await(stage.bootstrapServers());
    startAndAwait(2, 2, 3);
    stopAndAwait(3, 2);
    Path segment = segments(3).get(1);
    String base = segment.getFileName().toString().replace(".log", ".");
    for (Path file : DataFiles.list(segment.getParent())) {
      if (file.getFileName().toString().startsWith(base)) {
        Files.delete(file);
      }
    }
    startAndAwait(3, 2, 3);
    stage.setTopic(PARTITION.topic(), SEGMENT_BYTES, "65536");
    goOn();
    expect(17, wrongKeys(2).size(), "the deleted keys on broker 2");
    expect(true, wrongKeys(3).size() > 50, "whether broker 3 lacks many keys");
    lead(2);
  }

  /** Broker 2 has a harmless outage, and the first segment of broker 3 is cut to no bytes. */
  void emptiedSegment() throws Exception {
    begin(List.of(2, 3), SHORT_RETENTION_MS);
    stopAndAwait(2, 3);
    goOn();
    startAndAwait(2, 2, 3);
    stopAndAwait(3, 2);
    Files.write(segments(3).get(0), new byte[0]);
    startAndAwait(3, 2, 3);
    goOn();
    goOn();
    expect(true, wrongKeys(3).size() > 50, "whether broker 3 lacks many keys");
    expect(List.of(), wrongKeys(2), "the wrong keys of broker 2");
  }

  /**
   * Brokers 1 and 2 meet KAFKA-21410. Their offset map fills up behind an ABORT marker, so the next
   * pass takes the producer's committed tombstones for aborted, and keeps the values ({@code
   * Cleaner.buildOffsetMap}). Broker 3 fetches the log after the aborted records are gone.
   */
  void cleanerBug() throws Exception {
    begin(Cluster.BROKERS, LONGER_THAN_RESTART_MS);
    stage.setTopic(PARTITION.topic(), SEGMENT_BYTES, "1048576");
    stopAndAwait(3, 1, 2);
    deleteBehindAbort();
    compact(1, 2);
    startAndAwait(3, 1, 2, 3);
    compact(1, 2, 3);
    Thread.sleep(LONGER_THAN_RESTART_MS);
    compact(1, 2, 3);
    expect(List.of(), wrongKeys(3), "the wrong keys of broker 3");
    expect(40, wrongKeys(2).size(), "the deleted keys on broker 2");
    expect(40, wrongKeys(1).size(), "the deleted keys on broker 1");
  }

  /** All brokers meet KAFKA-21410, and still have the tombstones. */
  void cleanerBugOnAll() throws Exception {
    begin(Cluster.BROKERS, LONGER_THAN_RESTART_MS);
    stage.setTopic(PARTITION.topic(), SEGMENT_BYTES, "1048576");
    deleteBehindAbort();
    compact(1, 2, 3);
    deleteHorizonMs = System.currentTimeMillis() + LONGER_THAN_RESTART_MS;
    for (int broker : Cluster.BROKERS) {
      expect(true, hasValue(broker, key(40)), "whether broker " + broker + " has a deleted value");
    }
  }

  private void deleteBehindAbort() throws Exception {
    Writer shop = stage.writer("shop", Map.of("transactional.id", "shop"));
    shop.begin("aborted");
    shop.write(PARTITION, List.of(KeyValue.of("ghost", "never committed")));
    shop.abort();
    shop.begin("committed");
    send(shop, IntStream.range(KEYS, KEYS + 260), true);
    send(shop, IntStream.range(40, 80), false);
    shop.commit();
  }

  /** During a pause, the directory of broker 3 is replaced, and its cleaner checkpoint stays. */
  void rebuiltUnderOldCheckpoint(Cluster cluster) throws Exception {
    staleCheckpoint(cluster);
    for (String lag : LAGS) {
      stage.setTopic(PARTITION.topic(), lag, PAUSED_LAG_MS);
    }
    Path directory = stage.directory(PARTITION, 3);
    Files.move(directory, directory.getParent().resolveSibling("moved-away"));
    startAndAwait(3, 1, 2, 3);
    expect(true, hasValue(3, key(11)), "whether broker 3 has fetched a deleted value");
  }

  /** The hardest time for a repair: only the pause keeps the tombstones. */
  void awaitDeleteHorizons() throws Exception {
    Thread.sleep(Math.max(0, deleteHorizonMs - System.currentTimeMillis()));
  }

  /** Two passes, with delete.retention.ms between them. No tombstone may be left then. */
  void outliveTombstones() throws Exception {
    stage.setTopic(PARTITION.topic(), "min.cleanable.dirty.ratio", "0");
    compact(1, 2, 3);
    Thread.sleep(
        Long.parseLong(stage.control().topicConfig(PARTITION.topic()).get("delete.retention.ms")));
    compact(1, 2, 3);
    for (int broker : Cluster.BROKERS) {
      expect(
          0L,
          stage.log(PARTITION, broker).batches().stream()
              .flatMap(batch -> batch.records().stream())
              .filter(entry -> entry.value() == null && !truth.containsKey(entry.key()))
              .filter(entry -> entry.key().startsWith("customer-"))
              .count(),
          "the tombstones on broker " + broker);
    }
  }

  /**
   * Broker 3 misses 5 tombstones, and is the only one that has compacted 7 later deletions. It is
   * stopped in the end, and will start with Kafka's default pause between the cleaner's rounds.
   */
  void staleCheckpoint(Cluster cluster) throws Exception {
    begin(Cluster.BROKERS, SHORT_RETENTION_MS);
    stopAndAwait(3, 1, 2);
    delete(IntStream.range(0, 5).map(each -> 7 + 100 * each));
    CleanerPasses.await(stage.bootstrapServers());
    // The cleaners of brokers 1 and 2 then wait for half of the log to be dirty.
    Map<String, String> settings = stage.control().topicConfig(PARTITION.topic());
    settings.remove("min.cleanable.dirty.ratio");
    stage.control().replaceTopicConfig(PARTITION.topic(), settings);
    delete(IntStream.range(0, 7).map(each -> 11 + 80 * each));
    cluster.node(3).settings.put("log.cleaner.min.cleanable.ratio", "0");
    startAndAwait(3, 1, 2, 3);
    compact(3);
    expect(5, wrongKeys(3).size(), "the deleted keys on broker 3");
    expect(List.of(), wrongKeys(1), "the wrong keys of broker 1");
    expect(
        List.of(true, false),
        List.of(hasValue(1, key(11)), hasValue(3, key(11))),
        "whether brokers 1 and 3 still have a value of the later deletions");
    stopAndAwait(3, 1, 2);
    cluster.node(3).settings.put("log.cleaner.backoff.ms", "15000");
  }

  /** Makes a broker the leader, and returns the keys that a consumer then gets wrongly. */
  List<String> wrongKeys(int broker) throws Exception {
    lead(broker);
    Map<String, String> served = stage.readCommitted(PARTITION, broker).finalState();
    Map<String, String> all = new TreeMap<>(truth);
    all.putAll(served);
    return all.keySet().stream()
        .filter(key -> !all.get(key).equals(truth.get(key)) || !served.containsKey(key))
        .toList();
  }

  private void lead(int broker) throws Exception {
    List<Integer> replicas = new ArrayList<>(stage.control().replicas(PARTITION));
    replicas.sort((one, other) -> Boolean.compare(other == broker, one == broker));
    stage.control().assign(PARTITION, replicas);
    stage.control().elect(PARTITION, broker);
  }

  private void begin(List<Integer> replicas, long retentionMs) throws Exception {
    Map<String, String> settings = new HashMap<>(Stage.compacted());
    settings.remove("segment.bytes");
    settings.put(SEGMENT_BYTES, "8192");
    settings.put("delete.retention.ms", Long.toString(retentionMs));
    stage.control().createTopic(PARTITION.topic(), Map.of(0, replicas), settings);
    stage.awaitIsr(PARTITION, replicas.stream().mapToInt(each -> each).toArray());
    send(stage.writer("plain", Map.of()), IntStream.range(0, KEYS), true);
    compact(replicas.stream().mapToInt(each -> each).toArray());
  }

  private void stopAndAwait(int broker, int... isr) throws Exception {
    stage.stop(broker);
    stage.awaitIsr(PARTITION, isr);
  }

  private void startAndAwait(int broker, int... isr) throws Exception {
    stage.start(broker);
    stage.awaitIsr(PARTITION, isr);
  }

  /** Traffic that deletes nothing, and its compaction. */
  private void goOn() throws Exception {
    writeBusyKeys();
    CleanerPasses.await(stage.bootstrapServers());
  }

  private void writeBusyKeys() throws Exception {
    send(stage.writer("plain", Map.of()), IntStream.range(KEYS - 30, KEYS + 30), true);
  }

  /** Closes the active segment, and waits until these brokers have compacted it. */
  private void compact(int... brokers) throws Exception {
    long end = stage.leaderLog(PARTITION).logEndOffset();
    String entry = PARTITION.topic() + " 0 ";
    stage.rollQuickly(PARTITION.topic(), true);
    for (int broker : brokers) {
      Path file = stage.directory(PARTITION, broker).resolveSibling("cleaner-offset-checkpoint");
      Waiting.until(
          "broker " + broker + " has compacted " + PARTITION + " beyond offset " + end,
          Server.WAIT_MS,
          () -> {
            if (Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(entry))
                .anyMatch(line -> Long.parseLong(line.substring(entry.length())) > end)) {
              return true;
            }
            Thread.sleep(800);
            send(stage.writer("plain", Map.of()), IntStream.of(KEYS - 1), true);
            return false;
          });
    }
    stage.rollQuickly(PARTITION.topic(), false);
  }

  private void delete(IntStream keys) throws Exception {
    send(stage.writer("plain", Map.of()), keys, false);
  }

  private void send(Writer writer, IntStream keys, boolean exist) throws Exception {
    List<KeyValue> records =
        keys.mapToObj(each -> KeyValue.of(key(each), exist ? "address of customer " + each : null))
            .toList();
    for (int from = 0; from < records.size(); from += BATCH_RECORDS) {
      writer.write(
          PARTITION, records.subList(from, Math.min(from + BATCH_RECORDS, records.size())));
    }
    records.forEach(each -> truth.compute(each.key(), (key, earlier) -> each.value()));
  }

  private boolean hasValue(int broker, String key) throws Exception {
    return stage.log(PARTITION, broker).batches().stream()
        .map(ReplicaLog.Batch::records)
        .flatMap(List::stream)
        .anyMatch(entry -> entry.key().equals(key) && entry.value() != null);
  }

  private List<Path> segments(int broker) throws Exception {
    return DataFiles.list(stage.directory(PARTITION, broker)).stream()
        .filter(file -> file.toString().endsWith(".log"))
        .toList();
  }

  private static String key(int number) {
    return "customer-" + number;
  }
}
