package org.logdiff.brokers.trial;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.logdiff.brokers.application.Load;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.server.Server;

/**
 * Fetches and compares again and again, while a healthy cluster is written to, cleans, deletes by
 * retention, restarts its brokers, moves replicas and elects leaders. No outage is long enough to
 * lose anything, so every finding is a false alarm. That holds while a broker restarts within the
 * three minutes of delete.retention.ms; on an overloaded machine, compare the disks too.
 *
 * <pre>FetchUnderLoad EMPTY_DIRECTORY MINUTES</pre>
 */
public final class FetchUnderLoad {
  private static final long PAUSE_MS = 15_000;
  private static final int MOVES_BETWEEN_RESTARTS = 10;
  private static final int UNDETERMINED = 3;
  private static final double SLOW_BYTES_PER_SECOND = 25_000;

  private final Path work;
  private final Cluster cluster;
  private final Instant end;
  private final Map<String, Integer> counts = Collections.synchronizedMap(new TreeMap<>());
  private int alarms;

  private FetchUnderLoad(Path work, Cluster cluster, Instant end) {
    this.work = work;
    this.cluster = cluster;
    this.end = end;
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    int status = 2;
    try (Cluster cluster =
        new Cluster(
            work,
            ClusterSettings.standard()
                .forApplications()
                .with("broker.heartbeat.interval.ms", "2000")
                .with("log.cleaner.backoff.ms", "2000")
                .with("log.retention.check.interval.ms", "2000"))) {
      cluster.formatAndStart();
      Map<String, Object> client = Map.of("bootstrap.servers", cluster.bootstrapServers());
      try (Admin admin = Admin.create(client)) {
        Instant end = Instant.now().plus(Duration.ofMinutes(Long.parseLong(arguments[1])));
        Load.start(admin, client, end);
        status = new FetchUnderLoad(work, cluster, end).run(admin);
      } catch (Exception e) {
        e.printStackTrace();
      }
    }
    System.exit(status);
  }

  private int run(Admin admin) throws Exception {
    Files.writeString(work.resolve("slow.properties"), "client.id=slow\n");
    admin
        .alterClientQuotas(
            List.of(
                new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "slow")),
                    List.of(
                        new ClientQuotaAlteration.Op(
                            "consumer_byte_rate", SLOW_BYTES_PER_SECOND)))))
        .all()
        .get();
    FutureTask<Void> changes =
        new FutureTask<>(() -> {
          change(admin);
          return null;
        });
    new Thread(changes).start();
    for (int round = 1; Instant.now().isBefore(end) && !changes.isDone(); round++) {
      Thread.sleep(PAUSE_MS);
      compare(round);
    }
    changes.get();
    System.out.println(counts + ", " + alarms + " false alarms");
    return alarms == 0 ? 0 : 1;
  }

  private void change(Admin admin) throws Exception {
    Random random = new Random(1);
    for (int move = 1; Instant.now().isBefore(end); move++) {
      Thread.sleep(PAUSE_MS);
      try {
        commit(admin);
        if (move % MOVES_BETWEEN_RESTARTS == 0 && Load.isInSync(admin)) {
          restart(cluster.brokers().get(move / MOVES_BETWEEN_RESTARTS % 3), random.nextBoolean());
        } else {
          // Every replica that is taken away comes back before the next restart.
          reassign(admin, random, move % MOVES_BETWEEN_RESTARTS < MOVES_BETWEEN_RESTARTS - 2);
        }
      } catch (ExecutionException e) {
        System.out.println("not changed: " + e.getCause());
      }
    }
  }

  /** As a group does that is always at the end. */
  private static void commit(Admin admin) throws Exception {
    TopicPartition read = new TopicPartition("transactional", 0);
    long offset =
        admin.listOffsets(Map.of(read, OffsetSpec.latest())).partitionResult(read).get().offset();
    admin
        .alterConsumerGroupOffsets("reader", Map.of(read, new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  private void restart(Server broker, boolean isKilled) throws Exception {
    if (isKilled) {
      broker.kill();
    } else {
      broker.stop();
    }
    broker.start();
    counts.merge("restarts", 1, Integer::sum);
  }

  private void reassign(Admin admin, Random random, boolean mayShrink) throws Exception {
    Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
    for (String topic : Load.TOPICS) {
      for (int partition = 0; partition < 2; partition++) {
        List<Integer> replicas = new ArrayList<>(Cluster.BROKERS);
        Collections.shuffle(replicas, random);
        moves.put(
            new TopicPartition(topic, partition),
            Optional.of(
                new NewPartitionReassignment(
                    replicas.subList(0, mayShrink && random.nextInt(4) == 0 ? 2 : 3))));
      }
    }
    admin.alterPartitionReassignments(moves).all().get();
    admin.electLeaders(ElectionType.PREFERRED, moves.keySet()).partitions().get();
    counts.merge("reassignments", moves.size(), Integer::sum);
  }

  private void compare(int round) throws Exception {
    String name = "run-" + round;
    List<String> fetch =
        new ArrayList<>(List.of("--bootstrap-server", cluster.bootstrapServers(), "--topic", "*"));
    if (round % 3 == 0) {
      // So slow that leaders, assignments and segments change while it reads.
      fetch.addAll(List.of("--command-config", "slow.properties"));
    }
    if (round % 5 == 0) {
      fetch.addAll(List.of("--bootstrap-controller", cluster.controllerAddress()));
    }
    List<String> arguments = fetch;
    if (round % 4 == 0) {
      fetch.addAll(0, List.of("collect", "--to", name));
      LogdiffRun.of(work, name + "-collect", "", fetch);
      arguments = new ArrayList<>(List.of(name));
    }
    arguments.addAll(List.of("--json", name + ".json"));
    LogdiffRun run = LogdiffRun.of(work, name, "", arguments);
    counts.merge("runs with status " + run.status(), 1, Integer::sum);
    boolean isAlarm =
        !run.findings().isEmpty() || (run.status() != 0 && run.status() != UNDETERMINED);
    alarms += isAlarm ? 1 : 0;
    if (run.status() != 0 || isAlarm) {
      System.out.println(name + ": status " + run.status() + " " + run.findings());
    } else if (Files.exists(work.resolve(name))) {
      DataFiles.delete(work.resolve(name));
    }
  }
}
