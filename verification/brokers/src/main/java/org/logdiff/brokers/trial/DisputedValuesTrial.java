package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Repairs the {@link DisputedTopics} of a cluster whose files no longer show the cause. The trial
 * runs the plan's script of each topic beside a producer, answers its question from what the
 * application wrote, and reads every record with each broker as the leader.
 *
 * <pre>DisputedValuesTrial EMPTY_DIRECTORY</pre>
 */
public final class DisputedValuesTrial {
  private static final String QUESTION = "Type none";
  private static final String CONFIRMATION = "Type yes";
  private static final String EXECUTE = "bash %s/plan.sh --execute";

  private final Path work;
  private final Cluster cluster;
  private final Stage stage;
  private final KafkaTools tools;
  private final DisputedTopics topics;

  private DisputedValuesTrial(Path work, Cluster cluster, Stage stage) throws IOException {
    this.work = work;
    this.cluster = cluster;
    this.stage = stage;
    topics = new DisputedTopics(stage);
    tools = new KafkaTools(work.resolve("bin"), cluster.release(), cluster.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
  }

  /** Exits with 1 at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    try (Cluster cluster = new Cluster(work, TrimmedMetadata.settings())) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        new DisputedValuesTrial(work, cluster, stage).run();
      }
    }
  }

  private void run() throws Exception {
    stage.awaitCluster();
    topics.play();
    tools.archiveClasses();
    TrimmedMetadata.await(cluster);
    compare("before", "", 1, "should exist today");
    for (TopicPartition partition : DisputedTopics.ALL) {
      repair(partition);
    }
    compare("after", "", 0, "");
  }

  private void repair(TopicPartition partition) throws Exception {
    String topic = partition.topic();
    Map<String, String> config = stage.control().topicConfig(topic);
    List<Integer> replicas = stage.control().replicas(partition);
    Map<String, String> onlyOnBroker2 = stage.readCommitted(partition, 2).finalState();
    onlyOnBroker2.keySet().retainAll(topics.disputed(partition));
    expect(topics.disputed(partition), onlyOnBroker2.keySet(), "the extra keys of broker 2");

    compare(topic, "--topic " + topic + " --plan-script plan.sh", 1, "should exist today");
    Run run = besideProducer(partition, () -> runScript(partition));
    expect(onlyOnBroker2, run.saved, "the saved values");
    Set<String> onlySaved = checkNothingIsGone(partition, run);

    // The owner gets the whole file after either answer.
    for (String key : run.isRebuilt ? onlySaved : run.saved.keySet()) {
      topics.write(partition, key, topics.truth(partition).get(key));
    }
    if (!run.isRebuilt) {
      String next = topic + "-next";
      compare(next, "--topic " + topic + " --plan-script plan.sh", 0, "");
      tools.start(EXECUTE.formatted(next)).ends(0, "is carried out");
    }
    expect(config, stage.control().topicConfig(topic), "the settings of " + topic);
    expect(replicas, stage.control().replicas(partition), "the replicas of " + topic);
    served(partition)
        .forEach(
            (broker, values) ->
                expect(topics.truth(partition), values, topic + " with leader " + broker));
    System.out.printf(
        "PASSED: %s: answered %s; %d values saved, and %d keys that should exist were only there%n",
        topic, run.isRebuilt ? "none" : "some", run.saved.size(), onlySaved.size());
  }

  /**
   * @param saved the values of broker 2 in the file that the script has saved
   */
  private record Run(boolean isRebuilt, Map<String, String> saved) {}

  private Run runScript(TopicPartition partition) throws Exception {
    Running script = tools.start(EXECUTE.formatted(partition.topic()));
    String said = script.until(QUESTION, CONFIRMATION);
    expect(true, said != null && said.contains(QUESTION), "the script asks about keys first");
    List<String> asked = found("(?m)^ +" + partition + ": (user-\\d+)", said);
    expect(false, asked.isEmpty(), "the question names no key");
    boolean areDeleted = asked.stream().noneMatch(topics.truth(partition)::containsKey);
    script.type(areDeleted ? "none" : "some");
    // No further question gets an answer.
    script.ends(areDeleted ? 0 : 1, areDeleted ? "is carried out" : "nothing is rebuilt");
    Map<String, String> saved = new TreeMap<>();
    for (String line : Files.readAllLines(Path.of(found("(/\\S+\\.jsonl)", said).get(0)))) {
      JsonNode key = new ObjectMapper().readTree(line);
      for (JsonNode replica : key.path("replicas")) {
        if (replica.path("replica").asText().endsWith("2")) {
          saved.put(key.at("/key/text").asText(), replica.at("/value/text").asText());
        }
      }
    }
    return new Run(areDeleted, saved);
  }

  /** Gives the keys that should exist, and that no replica has. */
  private Set<String> checkNothingIsGone(TopicPartition partition, Run run) throws Exception {
    Map<Integer, Map<String, String>> served = served(partition);
    if (run.isRebuilt) {
      expect(1, Set.copyOf(served.values()).size(), "the states of the replicas in " + served);
    } else {
      expect(true, served.get(2).entrySet().containsAll(run.saved.entrySet()), "broker 2 is kept");
    }
    Set<String> absent = new TreeSet<>(topics.truth(partition).keySet());
    served.values().forEach(values -> absent.removeAll(values.keySet()));
    expect(true, run.saved.keySet().containsAll(absent), "the saved values have " + absent);
    return absent;
  }

  /** What a consumer gets with each broker as the leader. The leadership ends as it was. */
  private Map<Integer, Map<String, String>> served(TopicPartition partition) throws Exception {
    List<Integer> replicas = stage.control().replicas(partition);
    Map<Integer, Map<String, String>> served = new HashMap<>();
    for (int i = replicas.size() - 1; i >= 0; i--) {
      int broker = replicas.get(i);
      stage.lead(partition, broker);
      served.put(broker, stage.readCommitted(partition, broker).finalState());
    }
    stage.control().assign(partition, replicas);
    return served;
  }

  private Run besideProducer(TopicPartition partition, Callable<Run> script) throws Exception {
    AtomicBoolean isOver = new AtomicBoolean();
    FutureTask<Void> producer =
        new FutureTask<>(
            () -> {
              while (!isOver.get()) {
                stage.fill(partition);
                Thread.sleep(200);
              }
              return null;
            });
    new Thread(producer).start();
    try {
      return script.call();
    } finally {
      isOver.set(true);
      producer.get();
    }
  }

  /** Copies the log dirs into a new folder, and runs logdiff there. */
  private void compare(String folder, String options, int status, String text) throws Exception {
    Path copies = Files.createDirectory(work.resolve(folder));
    for (Server broker : cluster.brokers()) {
      Waiting.until(
          "a copy of " + broker.name(),
          Server.WAIT_MS,
          () -> RepairTrial.copy(broker.home(), copies.resolve(broker.name())));
    }
    tools
        .start("cd " + folder + " && \"$LOGDIFF\" kafka1 kafka2 kafka3 " + options)
        .ends(status, text);
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }
}
