package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.KraftCluster;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * Follows the plans of {@code start} that need more nodes than a drill has. In a cluster of two
 * brokers and a dynamic quorum of three controllers, an eligible leader replica loses its log, and
 * then a voter gets a new disk.
 *
 * <pre>LostDisksTrial EMPTY_DIRECTORY</pre>
 */
public final class LostDisksTrial {
  private static final String CLUSTER = "Zk3dX0pTQ1aYwq5Rr7m9Ag";
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String FIRST_SEGMENT = "0".repeat(20) + ".log";
  private static final String LEAVE_ELR = "move-clean-shutdown-file";
  private static final String REPLACE_VOTER = "replace-voter";

  private final List<KraftNode> brokers = new ArrayList<>();
  private final List<KraftNode> voters = new ArrayList<>();
  private final KraftCluster cluster;
  private final KafkaTools tools;
  private final Control control;

  private LostDisksTrial(Path work) throws Exception {
    ClassArchives archives = new ClassArchives(work.resolve("classes"));
    for (int id : List.of(1, 2)) {
      brokers.add(new KraftNode(id, "broker", work, KafkaRelease.current(), archives));
    }
    for (int id : List.of(100, 101, 102)) {
      voters.add(new KraftNode(id, "controller", work, KafkaRelease.current(), archives));
    }
    cluster = new KraftCluster(work, Stream.concat(brokers.stream(), voters.stream()).toList());
    String servers = brokers.get(0).address + "," + brokers.get(1).address;
    control = new Control(servers);
    tools = new KafkaTools(work.resolve("bin"), KafkaRelease.current(), servers);
    KafkaTools.writeScript(
        tools.directory().resolve("logdiff"),
        "exec '%s' \"$@\"\n"
            .formatted(Path.of(System.getProperty("logdiff.launcher")).toAbsolutePath()));
  }

  public static void main(String[] arguments) throws Exception {
    LostDisksTrial trial =
        new LostDisksTrial(Files.createDirectories(Path.of(arguments[0])).toAbsolutePath());
    try {
      trial.begin();
      trial.eligibleReplicaLosesItsLog();
      trial.voterGetsNewDisk();
    } finally {
      trial.control.close();
      trial.cluster.close();
    }
    System.out.println("All went as expected.");
  }

  private void begin() throws Exception {
    String initial =
        voters.stream()
            .map(voter -> voter.asVoter() + ":" + Uuid.randomUuid())
            .collect(Collectors.joining(","));
    for (KraftNode node : cluster.nodes) {
      node.join(voters, true);
      node.set("initial.broker.registration.timeout.ms", Long.toString(Server.WAIT_MS));
      node.set("broker.session.timeout.ms", "20000");
      node.format(
          CLUSTER,
          voters.contains(node) ? "--initial-controllers=" + initial : "--no-initial-controllers");
    }
    cluster.start();
    cluster.createTopic(brokers);
    awaitBothInSync();
    control.setTopic(ORDERS.topic(), "min.insync.replicas", "2");
    cluster.write();
  }

  /**
   * Both brokers are stopped, and stay in the ELR. The host of the complete replica is out of
   * reach, and the other broker has to start first. With its clean shutdown file, it would be
   * elected.
   */
  private void eligibleReplicaLosesItsLog() throws Exception {
    KraftNode emptied = brokers.get(0);
    KraftNode complete = brokers.get(1);
    awaitBothInSync();
    complete.stop();
    emptied.stop();
    Path log = emptied.partition().resolve(FIRST_SEGMENT);
    long bytes = Files.size(log);
    Files.write(log, new byte[0]);

    PrintedPlan plan = plan("short-log", emptied, voters);
    List<String> topics = List.of(ORDERS.topic());
    plan.at("restore-missing-files", topics, action -> System.out.println("There is no backup."))
        .at(LEAVE_ELR, topics, plan::type)
        .at("keep-uncommitted-tail", List.of(), action -> saveTails(plan, action, brokers))
        .follow();
    expectNoLongerAdvised(LEAVE_ELR, plan("left-elr", emptied, voters));

    emptied.start();
    // The controller unfences a broker and elects it in one batch of records.
    Waiting.until("broker 1 is unfenced", Server.WAIT_MS, () -> control.hasBrokers(1));
    TopicPartitionInfo alone = cluster.await("it is described", partition -> true);
    expect(true, alone.leader() == null || alone.leader().isEmpty(), "whether nobody leads");
    expect(List.of(complete.id), alone.elr().stream().map(Node::id).toList(), "the ELR");

    complete.start();
    awaitBothInSync();
    expect(bytes, Files.size(log), "the bytes that broker 1 has fetched again");
    readFromEachBroker();
  }

  private static void saveTails(PrintedPlan plan, JsonNode action, List<KraftNode> stopped)
      throws Exception {
    for (KraftNode node : stopped) {
      for (String command : PrintedPlan.commands(action, "commands")) {
        plan.start("BROKER_LOG_DIRS='" + node.logDir + "'; " + command).ends(0, "");
      }
    }
  }

  private void voterGetsNewDisk() throws Exception {
    KraftNode replaced = voters.get(2);
    List<KraftNode> others = voters.subList(0, 2);
    replaced.stop();
    replaced.format(CLUSTER, "--no-initial-controllers");

    PrintedPlan plan = plan("new-disk", replaced, others);
    plan.at(
            "keep-uncommitted-tail",
            List.of(),
            action -> saveTails(plan, action, List.of(replaced)))
        .at(REPLACE_VOTER, List.of(), action -> replaceVoter(plan, action, replaced))
        .follow();

    // Without another voter, the quorum takes a change only if the new one votes.
    others.get(0).stop();
    control.createTopic("later", Map.of(0, List.of(brokers.get(0).id)), Map.of());
    readFromEachBroker();
    others.get(0).start();
    replaced.stop();
    PrintedPlan again = plan("voter-again", replaced, others);
    expectNoLongerAdvised(REPLACE_VOTER, again);
    expect(false, again.report().toString().contains("voter-disk-replaced"), "the finding");
  }

  private void replaceVoter(PrintedPlan plan, JsonNode action, KraftNode node) throws Exception {
    List<String> commands = PrintedPlan.commands(action, "commands");
    String describe = commands.get(0);
    plan.start(describe).ends(0, "Leader");
    node.start();
    awaitWithoutLag(plan, describe, node, "Observer");
    for (String command : commands.subList(1, commands.size())) {
      plan.start(command).ends(0, "");
    }
    awaitWithoutLag(plan, describe, node, "Follower|Leader");
  }

  /** The columns begin with the node id, the directory id, the log end offset and the lag. */
  private static void awaitWithoutLag(
      PrintedPlan plan, String describe, KraftNode node, String status) throws Exception {
    Pattern row =
        Pattern.compile("(?m)^%d\\s+\\S+\\s+\\d+\\s+0\\s.*(%s)".formatted(node.id, status));
    Waiting.until(
        node.name() + " is listed as " + status,
        Server.WAIT_MS,
        () -> row.matcher(plan.start(describe).ends(0, "")).find());
  }

  private PrintedPlan plan(String name, KraftNode node, List<KraftNode> beside) throws Exception {
    tools.set("SERVER_PROPERTIES", node.settingsFile().toString());
    String others =
        beside.stream().map(other -> other.logDir.toString()).collect(Collectors.joining(" "));
    tools.set("BROKER_LOG_DIRS", node.logDir.toString());
    tools.set("OTHER_LOG_DIRS", others);
    return new PrintedPlan(tools, control, name, "start", node.logDir + " --beside " + others);
  }

  private static void expectNoLongerAdvised(String step, PrintedPlan plan) {
    expect(false, plan.types().contains(step), "whether logdiff still advises " + step);
  }

  private void awaitBothInSync() throws Exception {
    cluster.await("both are in the ISR", partition -> partition.isr().size() == 2);
  }

  private void readFromEachBroker() throws Exception {
    for (List<Integer> replicas : List.of(List.of(1, 2), List.of(2, 1))) {
      control.assign(ORDERS, replicas);
      if (control.leader(ORDERS) != replicas.get(0)) {
        control.elect(ORDERS, replicas.get(0));
      }
      cluster.read();
    }
    expect(
        List.of(),
        cluster.nodes.stream().filter(Server::hasFailed).map(Server::name).toList(),
        "the nodes that have exited");
    System.out.println("Each broker serves all records.");
  }
}
