package org.logdiff.brokers.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.tools.ToolProvider;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.ClientProcess;
import org.logdiff.brokers.stage.ReplicaView;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Flink's exactly-once sink commits several transactions to all replicas. While broker 2 is down it
 * deletes all keys of some of them, so that the other replicas keep no record of these
 * transactions. They look aborted then, but broker 2 has only missed the tombstones.
 */
final class LostUnderFlink implements Scenario {
  private static final List<TopicPartition> SINKS =
      List.of(Stage.FOO_0, new TopicPartition("bar", 0));
  private static final int CHECKPOINTS = 8;
  private static final List<List<String>> DELETIONS =
      List.of(List.of("a2", "b2", "a3"), List.of("b3", "a5", "b5"), List.of("a7"));
  private static final long WAIT_MS = 600_000;
  private static final long FILLER_PAUSE_MS = 800;

  private final Variant variant = new Variant(0, true, true, false);

  /** By partition and key: the offset of the latest record that the job has written. */
  private final Map<TopicPartition, Map<String, Long>> written = new HashMap<>();

  private final List<String> deleted = DELETIONS.stream().flatMap(List::stream).toList();

  @Override
  public String name() {
    return "lost-under-flink";
  }

  @Override
  public String title() {
    return "broker 2 lost tombstones that Flink's exactly-once sink wrote, and no marker that it needs";
  }

  @Override
  public ClusterSettings settings() {
    return variant.remembering().forApplications();
  }

  @Override
  public void play(Stage stage) throws Exception {
    stage.createFoo();
    stage.createTopic("bar", 1, Stage.compacted());
    try (ClientProcess job = start(stage)) {
      for (int i = 1; i <= CHECKPOINTS; i++) {
        // The batch of the hot key is compacted away, which leaves a gap before the COMMIT.
        commit(stage, job, List.of("a" + i + "=first", "b" + i + "=first", "PAUSE", "hot=" + i));
        if (i == CHECKPOINTS / 2) {
          fail(stage, job);
        }
      }
      cleanUntil(
          stage,
          "the aborted record is gone, and the hot key is left once",
          log -> count(log, "ghost") == 0 && count(log, "hot") == 1,
          Cluster.BROKERS);
      for (TopicPartition partition : SINKS) {
        stage.awaitReplicated(partition, 1, 2, 3);
      }
      Map<TopicPartition, Map<String, Long>> values = new HashMap<>();
      written.forEach((partition, offsets) -> values.put(partition, Map.copyOf(offsets)));

      variant.takeBroker2Away(stage);
      for (List<String> keys : DELETIONS) {
        commit(stage, job, keys);
      }
      commit(stage, job, List.of("hot=while away"));
      cleanUntil(
          stage,
          "neither a value nor a tombstone of the deleted keys is left",
          log -> deleted.stream().allMatch(key -> count(log, key) == 0),
          List.of(1, 3));

      variant.bringBroker2Back(stage);
      stage.awaitIsr(SINKS.get(1), 1, 2, 3);
      commit(stage, job, List.of("hot=back"));
      cleanUntil(stage, "the hot key is left once", log -> count(log, "hot") == 1, Cluster.BROKERS);
      tell(stage.truth(), values);
    }
    stage.truth().event("SIGKILL Flink, which has no records in an open transaction");
  }

  private static ClientProcess start(Stage stage) throws IOException {
    String jars = System.getProperty("logdiff.kafka-flink");
    if (jars == null) {
      throw new IllegalStateException("no -Dlogdiff.kafka-flink; run tools/capture-samples");
    }
    Path source =
        Path.of("verification/brokers/releases/kafka-flink/UpsertJob.java").toAbsolutePath();
    String classes = Files.createDirectories(stage.aside().resolve("flink")).toString();
    if (ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", jars, "-d", classes, source.toString())
        != 0) {
      throw new IllegalStateException("cannot compile " + source);
    }
    stage.truth().event("start Flink");
    return new ClientProcess(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx384m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Djava.io.tmpdir=" + classes,
            "-cp",
            classes + ":" + jars,
            "UpsertJob",
            stage.bootstrapServers()),
        stage.aside().resolve("flink.out"));
  }

  private void commit(Stage stage, ClientProcess job, List<String> records) throws Exception {
    transact(stage, job, records, "COMMIT");
  }

  private void fail(Stage stage, ClientProcess job) throws Exception {
    transact(stage, job, List.of("ghost=never committed", "FAIL"), "ABORT");
  }

  /** Has the job write records, and waits for the marker of their transaction in both topics. */
  private void transact(Stage stage, ClientProcess job, List<String> records, String outcome)
      throws Exception {
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (TopicPartition partition : SINKS) {
      ends.put(partition, stage.leaderLog(partition).logEndOffset());
    }
    job.ask(records.toArray(String[]::new));
    for (TopicPartition partition : SINKS) {
      long from = ends.get(partition);
      Waiting.until(
          "Flink's records in " + partition,
          WAIT_MS,
          () -> !dataFrom(from, stage.leaderLog(partition)).isEmpty());
      ReplicaLog.Batch first = dataFrom(from, stage.leaderLog(partition)).get(0);
      ReplicaLog.Batch marker =
          stage.awaitMarker(partition, first.producerId(), first.lastOffset());
      if (!outcome.equals(marker.control())) {
        throw new IllegalStateException("expected " + outcome + ", but found " + marker);
      }
      List<ReplicaLog.Batch> data = dataFrom(from, stage.leaderLog(partition));
      Map<String, Long> offsets = written.computeIfAbsent(partition, any -> new HashMap<>());
      for (ReplicaView.Seen seen : stage.readCommitted(partition, 1).withoutFiller()) {
        if (seen.offset() >= from) {
          offsets.put(seen.key(), seen.offset());
          stage
              .truth()
              .produced(
                  new Truth.Produced(
                      partition.toString(),
                      seen.offset(),
                      seen.timestampMs(),
                      seen.key(),
                      seen.value(),
                      "ended at " + marker.baseOffset()));
        }
      }
      stage.truth().event("Flink wrote to " + partition + ": " + data + ", then " + marker);
    }
  }

  private static List<ReplicaLog.Batch> dataFrom(long offset, ReplicaLog log) {
    return log.batches().stream()
        .filter(batch -> batch.baseOffset() >= offset)
        .filter(batch -> batch.transactional() && batch.control() == null)
        .toList();
  }

  private static long count(ReplicaLog log, String key) {
    return log.batches().stream()
        .flatMap(batch -> batch.records().stream())
        .filter(record -> key.equals(record.key()))
        .count();
  }

  private static void cleanUntil(
      Stage stage, String what, Predicate<ReplicaLog> reached, List<Integer> brokers)
      throws Exception {
    for (TopicPartition partition : SINKS) {
      stage.rollQuickly(partition.topic(), true);
    }
    Waiting.until(
        what,
        WAIT_MS,
        () -> {
          Thread.sleep(FILLER_PAUSE_MS);
          boolean isReached = true;
          for (TopicPartition partition : SINKS) {
            stage.fill(partition);
            for (int broker : brokers) {
              isReached &= reached.test(stage.log(partition, broker));
            }
          }
          return isReached;
        });
    for (TopicPartition partition : SINKS) {
      stage.rollQuickly(partition.topic(), false);
    }
    stage.truth().event("brokers " + brokers + ": " + what);
  }

  private void tell(Truth truth, Map<TopicPartition, Map<String, Long>> values) {
    truth.verdict("divergent");
    truth.fact(
        "A Flink 2.2 job writes the same records with two exactly-once sinks: to foo with pooled transactional ids, and to bar with a new id for each checkpoint. The job failed once, and aborted the record of the key ghost when it was restored.");
    truth.fact(
        "All three brokers received the values of the keys a1 to b8, and the COMMITs of their transactions.");
    truth.fact(
        "While broker 2 was down (SIGKILL), the job deleted %s. Brokers 1 and 3 removed the values and the tombstones before broker 2 was back, and so keep no record of the second, third and fifth transaction."
            .formatted(String.join(", ", deleted)));
    truth.fact("Broker 2 has missed no marker of any record that it has.");
    for (TopicPartition partition : SINKS) {
      for (String key : deleted) {
        truth.finding(
            "lost-tombstone",
            2,
            "partition",
            partition.toString(),
            "key",
            key,
            "valueOffset",
            values.get(partition).get(key),
            "offset",
            written.get(partition).get(key));
      }
    }
  }

  @Override
  public void confirm(Truth truth) {
    for (TopicPartition partition : SINKS) {
      for (int broker : Cluster.BROKERS) {
        Expectation view =
            new Expectation(truth.view(partition.toString(), broker, "read_committed"));
        view.nothingOpen().key("ghost", null).key("hot", "back").key("b7", "first");
        deleted.forEach(key -> view.key(key, broker == 2 ? "first" : null));
      }
    }
  }
}
