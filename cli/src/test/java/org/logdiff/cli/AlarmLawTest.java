package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.brokers.capture.ProtocolMock;
import org.logdiff.cli.WatchedCluster.Run;
import org.logdiff.samples.Effort;

/**
 * Random lives of a cluster with the scheduled runs, and with runs by hand. The model knows which
 * replicas serve a deleted key, and nothing of the state file. Two laws hold:
 *
 * <ul>
 *   <li>While a loss that any run has found remains, the metrics of no run are green.
 *   <li>Once the losses of a partition are repaired, one comparison of it ends its findings.
 * </ul>
 *
 * {@code -Dlogdiff.lives=N} runs more lives, from the seed {@code -Dlogdiff.seed}.
 */
@Tag(Effort.SLOW)
class AlarmLawTest {
  private static final int EVENTS = 60;
  private static final List<Integer> BROKERS = List.of(1, 2, 3);
  private static final List<String> TOPICS = List.of("orders", "users");

  @TempDir Path folder;
  private final Map<String, Integer> checked = new TreeMap<>();

  /** A value whose tombstone is gone from all replicas. */
  private record Loss(ProtocolMock.Partition log, String topic, String key, long offset) {
    long holders() {
      return log.replicas().stream().filter(node -> log.has(node, offset)).count();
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
        new Life(cluster, seed).live();
      }
    }
    System.out.println("Runs that were checked: " + checked);
    assertTrue(checked.containsKey("with a found loss on all replicas"), checked::toString);
  }

  private final class Life {
    private final WatchedCluster cluster;
    private final Random random;
    private final List<String> events = new ArrayList<>();
    private final Map<String, ProtocolMock.Topic> topics = new TreeMap<>();
    private final List<Loss> losses = new ArrayList<>();
    private final Set<Loss> found = new HashSet<>();
    private final Set<String> hidden = new HashSet<>();
    private boolean isBrokerDown;

    Life(WatchedCluster cluster, long seed) {
      this.cluster = cluster;
      random = new Random(seed * 7919);
      events.add("seed " + seed);
      TOPICS.forEach(this::create);
    }

    void live() throws IOException {
      for (int i = 0; i < EVENTS; i++) {
        next(TOPICS.get(random.nextInt(TOPICS.size())));
      }
      restore();
      topics.values().forEach(each -> each.settings().put("cleanup.policy", "compact"));
      TOPICS.forEach(topic -> assign(topic, BROKERS));
      List.copyOf(losses).forEach(this::mend);
      Run last = compare();
      assertEquals(0, last.gauge("logdiff_exit_status"), () -> describe(last));
      Run after = check("risk --metadata-only", cluster.watch(), "logdiff_risk_");
      assertEquals(0, after.gauge("logdiff_risk_exit_status"), () -> describe(after));
    }

    private void next(String topic) throws IOException {
      ProtocolMock.Partition log = logOf(topic);
      switch (random.nextInt(22)) {
        case 0, 1, 2 -> lose(topic);
        case 3 -> toggleOutage();
        case 4, 5 -> reassign(topic);
        case 6 -> copyOneReplicaToAll(topic);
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
        case 18 -> check("risk --metadata-only", cluster.watch(), "logdiff_risk_");
        case 19 -> check("risk -t " + topic, cluster.watch("--topic=" + topic), "logdiff_risk_");
        case 20 -> riskWithRecords(topic);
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

    /** A follower misses a tombstone, in an outage that a run may or may not observe. */
    private void lose(String topic) throws IOException {
      ProtocolMock.Partition log = logOf(topic);
      if (isBrokerDown || log.replicas().size() < 2) {
        return;
      }
      int node = any(log.replicas());
      events.add("broker " + node + " misses a tombstone of " + topic);
      Loss loss = new Loss(log, topic, "key-" + events.size(), log.endOffset());
      log.append(loss.key, "deleted", node);
      cluster.brokers.stop(node);
      if (random.nextBoolean()) {
        check("risk --metadata-only", cluster.watch(), "logdiff_risk_");
      }
      cluster.idleFor(Duration.ofDays(2));
      log.skipOffset();
      log.append("later-" + events.size(), "1");
      cluster.brokers.startAll();
      losses.add(loss);
      if (random.nextInt(3) > 0) {
        compare();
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

    private void copyOneReplicaToAll(String topic) {
      assign(topic, List.of(any(logOf(topic).replicas())));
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
              .filter(
                  node ->
                      losses.stream()
                          .noneMatch(each -> each.log == log && log.has(node, each.offset)))
              .toList();
      if (!isBrokerDown && !correct.isEmpty() && !hidden.contains(topic)) {
        assign(topic, correct);
        assign(topic, all);
        log.elect(any(all));
        Run run = compare("--partition=" + topic + "-0");
        assertEquals(0, run.gauge(errorsOf(topic)), () -> describe(run));
        checked.merge("after a rebuild", 1, Integer::sum);
      }
    }

    /** By a new value or a tombstone, which a cleaner may or may not have reached. */
    private void mend(Loss loss) {
      events.add("mend " + loss.key);
      loss.log.append(loss.key, random.nextBoolean() ? null : "new");
      if (random.nextBoolean()) {
        loss.log.replicas().forEach(node -> loss.log.remove(node, loss.offset));
      }
      losses.remove(loss);
    }

    private void toggleHidden(String topic) {
      boolean isHidden = hidden.add(topic) || !hidden.remove(topic);
      events.add((isHidden ? "hide " : "show ") + topic);
      cluster.brokers.setHidden(topic, isHidden);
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

    private void riskWithRecords(String topic) throws IOException {
      Run run = cluster.run(Stream.of("risk", "--state=" + cluster.state, "--topic=" + topic));
      noteFound(run);
      check("risk with the records of " + topic, run, "logdiff_risk_");
    }

    /** The offset of each value that a report says should be gone. */
    private void noteFound(Run run) {
      for (JsonNode partition : run.json().path("partitions")) {
        for (JsonNode finding : partition.findParents("fingerprint")) {
          if (finding.path("id").asText().equals("lost-tombstone")) {
            losses.stream()
                .filter(each -> partition.path("partition").asText().equals(each.topic + "-0"))
                .filter(
                    each ->
                        finding
                            .path("summary")
                            .asText()
                            .matches(".*offset " + each.offset + "\\b.*"))
                .forEach(found::add);
          }
        }
      }
    }

    private List<Loss> remaining() {
      return losses.stream().filter(each -> found.contains(each) && each.holders() > 0).toList();
    }

    private Run check(String command, Run run, String prefix) {
      events.add(command + " -> " + run.status());
      assertTrue(run.metrics().contains(prefix + "exit_status{"), () -> describe(run));
      assertTrue(!run.err().contains("internal error"), () -> describe(run));
      if (!remaining().isEmpty()) {
        assertNotEquals(0, run.gauge(prefix + "exit_status"), () -> describe(run));
        boolean hasSpread =
            remaining().stream().anyMatch(each -> each.holders() == each.log.replicas().size());
        checked.merge(
            hasSpread ? "with a found loss on all replicas" : "with a found loss", 1, Integer::sum);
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
