package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.WatchedCluster.Run;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/**
 * Random lives of a cluster with the scheduled runs, and with runs by hand. The model knows which
 * replicas have a deleted value or an aborted record without its marker, and nothing of the state
 * file. These laws hold:
 *
 * <ul>
 *   <li>While a loss that any run has found remains, the metrics of no run are green. That includes
 *       the log that a stopped broker has kept at a reassignment.
 *   <li>The loss of the permissions on a topic ends no warning about an outage or a stuck
 *       transaction.
 *   <li>Once the losses of a partition are repaired, one comparison of it ends its findings. A
 *       stuck transaction that only an observation has seen can need {@code --known}, because
 *       nothing tells how it should have ended.
 * </ul>
 *
 * {@code -Dlogdiff.lives=N} runs more lives, from the seed {@code -Dlogdiff.seed}.
 */
@Tag(Effort.SLOW)
class AlarmLawTest {
  private static final int EVENTS = 60;
  private static final List<Integer> BROKERS = List.of(1, 2, 3);
  private static final List<String> TOPICS = List.of("orders", "users");

  private static final List<String> WARNINGS =
      List.of("logdiff_risk_outages.*due", "logdiff_risk_stuck_transactions");

  @TempDir Path folder;
  private final Map<String, Integer> checked = new TreeMap<>();

  /**
   * A value whose tombstone or ABORT marker is gone from all replicas.
   *
   * @param broker that has missed the tombstone or marker
   * @param producerId of the aborted transaction; null for a deleted value
   */
  private record Loss(
      ProtocolMock.Partition log,
      String topic,
      String key,
      long offset,
      Long producerId,
      int broker) {
    String kind() {
      return producerId == null ? "tombstone" : "marker";
    }

    long holders() {
      return log.replicas().stream().filter(node -> log.has(node, offset)).count();
    }

    boolean isOnUnassignedBroker() {
      return !log.replicas().contains(broker) && log.has(broker, offset);
    }
  }

  @Test
  void aFoundLossKeepsAllMetricsRedUntilItIsRepaired() throws IOException {
    long first = Long.getLong("logdiff.seed", 0);
    for (long seed = first;
        seed < first + Integer.getInteger("logdiff.lives", Effort.of(4, 100));
        seed++) {
      try (WatchedCluster cluster =
          new WatchedCluster(Files.createDirectory(folder.resolve("life-" + seed)), 1)) {
        Life life = new Life(cluster, seed);
        if (seed % 4 < 2) { // a few lives may not come to that by chance
          life.beginWithSpreadLoss(seed % 4 == 1);
        }
        if (seed % 4 == 2) {
          life.beginWithLossOnStoppedBroker();
        }
        if (seed % 4 == 3) {
          life.beginWithLostPermissions();
        }
        life.live();
      }
    }
    System.out.println("Runs that were checked: " + checked);
    assertTrue(checked.containsKey("with a loss on an unassigned broker"), checked::toString);
    assertTrue(checked.keySet().containsAll(WARNINGS), checked::toString);
    for (String kind : List.of("tombstone", "marker")) {
      assertTrue(
          checked.containsKey("with a lost " + kind + " on all replicas"), checked::toString);
    }
  }

  private final class Life {
    private final WatchedCluster cluster;
    private final Random random;
    private final List<String> events = new ArrayList<>();
    private final Map<String, ProtocolMock.Topic> topics = new TreeMap<>();
    private final List<Loss> losses = new ArrayList<>();
    private final Set<Loss> found = new HashSet<>();
    private final Set<Loss> stuck = new HashSet<>();
    private final Set<String> hidden = new HashSet<>();
    private boolean isBrokerDown;

    Life(WatchedCluster cluster, long seed) {
      this.cluster = cluster;
      random = new Random(seed * 7919);
      events.add("seed " + seed);
      TOPICS.forEach(this::create);
    }

    void beginWithSpreadLoss(boolean isOfMarker) throws IOException {
      lose("orders", isOfMarker);
      compare();
      spread(losses.get(0));
      compare();
    }

    void beginWithLossOnStoppedBroker() throws IOException {
      lose("orders", false);
      compare();
      takeFromStoppedBroker(losses.get(0));
    }

    /** Broker 1 is the bootstrap server, but a stopped broker of the mock still answers as one. */
    private void takeFromStoppedBroker(Loss loss) throws IOException {
      List<Integer> before = loss.log.replicas();
      if (isBrokerDown || before.size() < 2 || !before.contains(loss.broker)) {
        return;
      }
      events.add("stop %d, and take %s from it".formatted(loss.broker, loss.topic));
      isBrokerDown = true;
      cluster.brokers.stop(loss.broker);
      loss.log.reassign(before.stream().filter(node -> node != loss.broker).toList());
      compare();
      observe();
      if (random.nextBoolean()) {
        events.add("give it back");
        loss.log.reassign(before);
      }
    }

    void live() throws IOException {
      for (int i = 0; i < EVENTS; i++) {
        next(TOPICS.get(random.nextInt(TOPICS.size())));
      }
      restore();
      topics.values().forEach(each -> each.settings().put("cleanup.policy", "compact"));
      TOPICS.forEach(topic -> assign(topic, BROKERS));
      List.copyOf(losses).forEach(this::mend);
      String known =
          "--known="
              + Files.write(cluster.state.resolveSibling("known"), unproven(compare(), ".*"));
      Run last = compare(known);
      assertEquals(0, last.gauge("logdiff_exit_status"), () -> describe(last));
      Run after = observe(known);
      assertEquals(0, after.gauge("logdiff_risk_exit_status"), () -> describe(after));
    }

    private void next(String topic) throws IOException {
      ProtocolMock.Partition log = logOf(topic);
      switch (random.nextInt(26)) {
        case 0, 1, 2 -> lose(topic, random.nextBoolean());
        case 3 -> toggleOutage();
        case 4, 5 -> reassign(topic);
        case 6 -> copyToAll(topic, any(log.replicas()));
        case 7 -> rebuild(topic);
        case 8 -> losses.stream().filter(each -> each.log == log).findFirst().ifPresent(this::mend);
        case 9 -> toggleHidden(topic);
        case 10 -> changeSettings(topics.get(topic).settings(), topic);
        case 11 -> idle();
        case 12 -> {
          if (random.nextInt(3) == 0) {
            create(topic);
          }
        }
        case 13, 14 -> compare();
        case 15 -> compare("--budget=" + (1 + random.nextInt(6)) + "k");
        case 16 -> compare("--partition=" + topic + "-0");
        case 17 -> compare((random.nextBoolean() ? "--topic=" : "--exclude-topic=") + topic);
        case 18 -> observe();
        case 19 -> observe("--topic=" + topic);
        case 20 -> riskWithRecords(topic);
        case 21 -> losses.stream().filter(stuck::contains).findFirst().ifPresent(this::commit);
        case 22 ->
            losses.stream()
                .filter(each -> each.holders() > 0)
                .reduce((first, last) -> last)
                .ifPresent(this::spread);
        case 23, 24 -> {
          if (!losses.isEmpty()) {
            takeFromStoppedBroker(any(losses));
          }
        }
        default -> restore();
      }
    }

    private ProtocolMock.Partition logOf(String topic) {
      return topics.get(topic).partitions().get(0);
    }

    private <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    /** In place of an earlier topic of that name, with all its losses. */
    private void create(String topic) {
      restore();
      events.add("create " + topic);
      topics.put(topic, cluster.brokers.createTopic(topic, 1));
      logOf(topic).append("kept", "v".repeat(500));
      losses.removeIf(each -> each.topic.equals(topic));
    }

    /**
     * A follower misses a tombstone or a marker, in an outage that a run may or may not observe.
     */
    private void lose(String topic, boolean isOfMarker) throws IOException {
      ProtocolMock.Partition log = logOf(topic);
      if (isBrokerDown || log.replicas().size() < 2) {
        return;
      }
      int node = any(log.replicas());
      Long producerId = isOfMarker ? Long.valueOf(events.size()) : null;
      Loss loss = new Loss(log, topic, "key-" + events.size(), log.endOffset(), producerId, node);
      events.add(
          "broker "
              + node
              + " misses the %s of %s at offset %d of %s"
                  .formatted(loss.kind(), loss.key, loss.offset, topic));
      if (producerId == null) {
        log.append(loss.key, "deleted", node);
      } else {
        log.appendInTransaction(producerId, loss.key, "aborted", node);
        stuck.add(loss);
      }
      cluster.brokers.stop(node);
      if (random.nextBoolean()) {
        observe();
      }
      cluster.idleFor(Duration.ofDays(2));
      log.skipOffset();
      log.append("later-" + events.size(), "1");
      cluster.brokers.startAll();
      losses.add(loss);
      switch (random.nextInt(4)) {
        case 0, 1 -> compare();
        case 2 -> observe();
        default -> events.add("no run sees it");
      }
    }

    private void toggleOutage() {
      isBrokerDown = !isBrokerDown;
      int node = 2 + random.nextInt(2);
      events.add(isBrokerDown ? "stop " + node : "start");
      if (isBrokerDown) {
        cluster.brokers.stop(node);
      } else {
        cluster.brokers.startAll();
      }
    }

    private void reassign(String topic) {
      List<Integer> nodes = new ArrayList<>(BROKERS);
      Collections.shuffle(nodes, random);
      assign(topic, nodes.subList(0, any(List.of(1, 2, 3, 3))));
    }

    private void spread(Loss loss) {
      copyToAll(
          loss.topic,
          any(
              loss.log.replicas().stream()
                  .filter(node -> loss.log.has(node, loss.offset))
                  .toList()));
    }

    private void copyToAll(String topic, int node) {
      assign(topic, List.of(node));
      assign(topic, BROKERS);
      if (!isBrokerDown) {
        logOf(topic).elect(any(BROKERS));
      }
    }

    private void assign(String topic, List<Integer> nodes) {
      if (!isBrokerDown) {
        events.add("reassign " + topic + " to " + nodes);
        logOf(topic).reassign(nodes);
      }
    }

    /** As the repair script does it, between two observations. */
    private void rebuild(String topic) throws IOException {
      ProtocolMock.Partition log = logOf(topic);
      List<Integer> all = log.replicas();
      List<Integer> correct =
          all.stream()
              .filter(node ->
                  losses.stream().noneMatch(each -> each.log == log && log.has(node, each.offset)))
              .toList();
      if (!isBrokerDown && !correct.isEmpty() && !hidden.contains(topic)) {
        assign(topic, correct);
        assign(topic, all);
        log.elect(any(all));
        Run run = compare("--partition=" + topic + "-0");
        assertEquals(unproven(run, topic).size(), run.gauge(errorsOf(topic)), () -> describe(run));
        checked.merge("after a rebuild", 1, Integer::sum);
      }
    }

    /** The producer's next transaction commits the aborted record where the marker is missing. */
    private void commit(Loss loss) {
      events.add("producer " + loss.producerId + " commits");
      loss.log.appendInTransaction(loss.producerId, "next-" + events.size(), "1");
      loss.log.appendMarker(loss.producerId, true);
      stuck.remove(loss);
    }

    /**
     * By a new value or a tombstone, which a cleaner may or may not have reached. A lost marker is
     * only mended once a cleaner has removed the record.
     */
    private void mend(Loss loss) {
      events.add("mend " + loss.key);
      if (stuck.remove(loss)) {
        loss.log.appendMarker(loss.producerId, false);
      }
      loss.log.append(loss.key, random.nextBoolean() ? null : "new");
      if (random.nextBoolean() || loss.producerId != null) {
        loss.log.replicas().forEach(node -> loss.log.remove(node, loss.offset));
      }
      losses.remove(loss);
    }

    void beginWithLostPermissions() throws IOException {
      lose("orders", true);
      observe();
      toggleOutage();
      observe();
      cluster.idleFor(Duration.ofDays(2));
      for (String topic : TOPICS) {
        toggleHidden(topic);
      }
    }

    private void toggleHidden(String topic) throws IOException {
      Run before = observe();
      boolean isHidden = hidden.add(topic) || !hidden.remove(topic);
      events.add((isHidden ? "hide " : "show ") + topic);
      cluster.brokers.setHidden(topic, isHidden);
      if (isHidden) {
        Run after = observe();
        for (String warning : WARNINGS) {
          assertTrue(after.gauge(warning) >= before.gauge(warning), () -> describe(after));
          if (before.gauge(warning) > 0) {
            checked.merge(warning, 1, Integer::sum);
          }
        }
      }
    }

    private void changeSettings(Map<String, String> settings, String topic) {
      switch (random.nextInt(4)) {
        case 0 -> settings.put("cleanup.policy", "delete");
        case 1 -> settings.clear(); // the client may no longer read them
        default -> {
          settings.put("cleanup.policy", "compact");
          settings.put("delete.retention.ms", any(List.of("0", "60000", "86400000")));
        }
      }
      events.add(topic + " gets " + settings);
    }

    private void idle() throws IOException {
      Duration time = any(List.of(Duration.ofHours(1), Duration.ofDays(8), Duration.ofDays(100)));
      events.add("no run for " + time);
      cluster.idleFor(time);
    }

    private void restore() {
      events.add("all brokers and permissions are back");
      isBrokerDown = false;
      cluster.brokers.startAll();
      hidden.forEach(topic -> cluster.brokers.setHidden(topic, false));
      hidden.clear();
    }

    private Run compare(String... options) throws IOException {
      Run run = cluster.compare(options);
      noteFound(run);
      check("compare " + String.join(" ", options), run, "logdiff_");
      for (Loss loss : remaining()) {
        assertNotEquals(0, run.gauge(errorsOf(loss.topic)), () -> describe(run));
      }
      return run;
    }

    private Run observe(String... options) throws IOException {
      Run run = cluster.watch(options);
      for (JsonNode each : run.json().path("stuckTransactions")) {
        losses.stream()
            .filter(loss -> Objects.equals(loss.producerId, each.path("producerId").asLong()))
            .forEach(found::add);
      }
      return check("risk --metadata-only " + String.join(" ", options), run, "logdiff_risk_");
    }

    /** The fingerprints of observed stuck transactions whose repair nothing can prove. */
    private List<String> unproven(Run run, String topic) {
      return run.json()
          .at("/state/earlierFindings")
          .valueStream()
          .filter(each -> each.path("partition").asString().matches(topic + "-0"))
          .filter(each -> each.path("id").asString().equals("lost-end-marker"))
          .filter(each -> each.path("doubt").asString().equals("unproven"))
          .map(each -> each.path("fingerprint").asString())
          .toList();
    }

    private void riskWithRecords(String topic) throws IOException {
      Run run = cluster.run(Stream.of("risk", "--state=" + cluster.state, "--topic=" + topic));
      noteFound(run);
      check("risk with the records of " + topic, run, "logdiff_risk_");
    }

    /** The offset of each value that a report says should be gone. */
    private void noteFound(Run run) {
      for (JsonNode partition : run.json().path("partitions")) {
        for (JsonNode finding : partition.findParents("fingerprint")) {
          if (finding.path("id").asString().startsWith("lost-")) {
            losses.stream()
                .filter(each -> partition.path("partition").asString().equals(each.topic + "-0"))
                .filter(each ->
                    finding
                        .path("summary")
                        .asString()
                        .matches(".*offsets? " + each.offset + "\\b.*"))
                .forEach(found::add);
          }
        }
      }
    }

    private List<Loss> remaining() {
      return losses.stream()
          .filter(
              each -> found.contains(each) && (each.holders() > 0 || each.isOnUnassignedBroker()))
          .toList();
    }

    private Run check(String command, Run run, String prefix) {
      events.add(command + " -> " + run.status());
      assertTrue(run.metrics().contains(prefix + "exit_status{"), () -> describe(run));
      assertTrue(!run.err().contains("internal error"), () -> describe(run));
      if (!remaining().isEmpty()) {
        assertNotEquals(0, run.gauge(prefix + "exit_status"), () -> describe(run));
        remaining().stream()
            .map(each ->
                each.kind()
                    + (each.holders() == each.log.replicas().size() ? " on all replicas" : ""))
            .distinct()
            .forEach(what -> checked.merge("with a lost " + what, 1, Integer::sum));
      }
      if (remaining().stream().anyMatch(Loss::isOnUnassignedBroker)) {
        checked.merge("with a loss on an unassigned broker", 1, Integer::sum);
      }
      checked.merge("in all", 1, Integer::sum);
      return run;
    }

    private String errorsOf(String topic) {
      return "logdiff_findings.*topic=\"" + topic + "\".*severity=\"error\"";
    }

    private String describe(Run run) {
      return String.join("\n", events) + "\n" + run.out() + run.err() + run.metrics();
    }
  }
}
