package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.Shop;
import org.logdiff.brokers.application.Store;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.server.Server;

/** One comparison and one run of its script, beside the producers and a consumer with a store. */
final class ProductionRepair {
  private static final String[] QUESTIONS = {"Type ", Running.OFFER};

  private final ProductionCluster production;
  private final Cluster cluster;
  private final Shop shop;
  private final Path directory;
  private final Owner owner;
  private final KafkaTools tools;

  ProductionRepair(ProductionCluster production, Path directory, Owner owner) throws IOException {
    this.production = production;
    this.directory = directory;
    this.owner = owner;
    cluster = production.cluster;
    shop = production.shop;
    tools = new KafkaTools(directory.resolve("bin"), cluster.release(), cluster.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    tools.set("COLUMNS", "80");
  }

  void run() throws Exception {
    Map<String, Object> settings = settings();
    try (Store store = newStore();
        Store right = newStore()) {
      TrimmedMetadata.await(cluster);
      production.live(1);
      check("Before, the replicas have", WrongData.inReplicas(production), false);
      check("Before, the store has", WrongData.inStore(store, shop), false);
      Set<TopicPartition> stuck = stuckPartitions();
      right.beginRight(shop, production.control);
      repairBesideTraffic(List.of(store, right));
      System.out.println("After the script, the store has " + WrongData.inStore(store, shop));
      WrongData harm = WrongData.inStore(right, shop);
      System.out.println("After the script, the store that was right has " + harm);
      // At a stuck LSO, it can miss the application's own tombstones before the leadership moves.
      HarmJudge.expectNoHarm("after the script", Set.of(), harm.keysButExtraIn(stuck));
      refillAsPlanned(store);
      check("After the plan, the store has", WrongData.inStore(store, shop), true);
    }
    expect(settings, settings(), "the settings and the replica lists");
    check("After the plan, the replicas have", WrongData.inReplicas(production), true);
    tools.start(comparison()).ends(0, "");
    CleanerPasses.await(cluster.bootstrapServers());
    readFromEachReplica();
  }

  /** No producer has a transaction open meanwhile. */
  private Set<TopicPartition> stuckPartitions() throws Exception {
    Set<TopicPartition> stuck = new HashSet<>();
    for (TopicPartition partition : shop.truth().keySet()) {
      if (production.control.latestOffset(partition, "read_committed")
          < production.control.latestOffset(partition, "read_uncommitted")) {
        stuck.add(partition);
      }
    }
    return stuck;
  }

  /** A send that fails ends the trial. */
  private void repairBesideTraffic(List<Store> stores) throws Exception {
    AtomicBoolean isOver = new AtomicBoolean();
    FutureTask<Void> traffic =
        new FutureTask<>(() -> {
          while (!isOver.get()) {
            production.live(1);
            for (Store store : stores) {
              store.catchUp();
            }
          }
          return null;
        });
    int sentBefore = shop.recordsSent();
    new Thread(traffic).start();
    try {
      tools.start(comparison() + " --plan-script plan.sh --json report.json").ends(1, "");
      Running script = tools.start("bash plan.sh --execute");
      for (String said = script.until(QUESTIONS); said != null; said = script.until(QUESTIONS)) {
        script.type(owner.answer(said));
      }
      script.ends(0, "The plan is carried out");
    } finally {
      isOver.set(true);
      traffic.get();
    }
    System.out.println("Meanwhile, " + (shop.recordsSent() - sentBefore) + " sends succeeded.");
  }

  private String comparison() {
    return cluster.brokers().stream()
        .map(Server::name)
        .collect(Collectors.joining(" ", "\"$LOGDIFF\" ", ""));
  }

  /** The plan's step for consumers that were stuck. */
  private void refillAsPlanned(Store store) throws IOException {
    List<String> named =
        new ObjectMapper()
            .readTree(directory.resolve("report.json").toFile())
            .at("/plan/steps")
            .valueStream()
            .flatMap(step -> step.path("actions").valueStream())
            .filter(action -> action.path("type").asText().equals("restore-stuck-consumers"))
            .flatMap(action -> action.findValuesAsText("partition").stream())
            .toList();
    shop.truth().keySet().stream()
        .filter(each -> named.contains(each.toString()))
        .forEach(store::restore);
  }

  /** Each replica leads once, and serves a new consumer. */
  private void readFromEachReplica() throws Exception {
    int most =
        production.control.partitions().values().stream()
            .mapToInt(each -> each.replicas().size())
            .max()
            .orElseThrow();
    for (int turn = 1; turn <= most; turn++) {
      for (TopicPartition partition : shop.truth().keySet()) {
        List<Integer> replicas = new ArrayList<>(production.control.replicas(partition));
        Collections.rotate(replicas, 1);
        production.control.assign(partition, replicas);
      }
      production.electPreferredLeaders();
      try (Store store = newStore()) {
        check(
            "With leader " + turn + " of " + most + ", a new store has",
            WrongData.inStore(store, shop),
            true);
      }
    }
  }

  private Store newStore() {
    return new Store(cluster.bootstrapServers(), shop.truth().keySet());
  }

  private Map<String, Object> settings() throws Exception {
    Map<String, Object> settings = new TreeMap<>();
    for (TopicPartition partition : production.control.partitions().keySet()) {
      settings.put(partition.toString(), production.control.replicas(partition));
      settings.put(partition.topic(), production.control.topicConfig(partition.topic()));
    }
    return settings;
  }

  private static void check(String what, WrongData wrong, boolean shouldBeRight) {
    System.out.println(what + " " + wrong);
    expect(shouldBeRight, wrong.isEmpty(), what + " the model's data");
  }
}
