package org.logdiff.brokers.campaign.markers;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.logdiff.brokers.campaign.Outcome;
import org.logdiff.brokers.campaign.Questions;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * Starts a cluster on a copy, asks logdiff about it, saves the records and writes the planned
 * markers by the printed commands, and reads the records.
 */
record MarkerRepair(Answers answers, Copy copy) {
  private static final Set<String> SAVES = Set.of("save-open-records", "save-wrong-outcomes");

  void run(ClassArchives archives) throws Exception {
    try (Nodes nodes = new Nodes(answers.questions().folder(), answers.variety(), archives)) {
      for (KraftNode node : nodes.all()) {
        EvidenceCopy.copyTree(copy.in(answers.history()).resolve(node.name()), node.home());
        // The cleaner would remove what a wrong marker hides.
        node.set("log.cleaner.enable", "false");
        node.start();
      }
      nodes.awaitOnly(Cluster.BROKERS);
      nodes.awaitCoordinators();
      List<Object> cluster = List.of("--bootstrap-server", nodes.bootstrapServers());
      answers.judge(copy, Evidence.RUNNING_CLUSTER, "compare", cluster);
      Questions.Answer plan = answers.judge(copy, Evidence.RUNNING_CLUSTER, "txns", cluster);
      carryOut(plan, nodes);
      for (String partition : answers.logs().keySet()) {
        judge(partition, plan, nodes);
      }
    }
  }

  private void carryOut(Questions.Answer plan, Nodes nodes) throws Exception {
    Path work = answers.questions().folder();
    KafkaTools tools =
        new KafkaTools(work.resolve("bin"), KafkaRelease.current(), nodes.bootstrapServers());
    KafkaTools.writeScript(
        tools.directory().resolve("logdiff"),
        "exec '" + System.getProperty("logdiff.launcher") + "' \"$@\"\n");
    tools.set("BACKUP_DIR", Files.createDirectories(work.resolve("backup")).toString());
    tools.set("BROKER_LOG_DIR", nodes.node(Variety.VICTIM).home().toString());
    Running host = tools.hostInOneJvm();
    try {
      for (JsonNode action : plan.actions()) {
        String type = action.path("type").asText();
        if (Said.MARKER_STEPS.containsKey(type) || SAVES.contains(type)) {
          for (String command : Questions.commands(action)) {
            String said =
                tools.run(
                    "{ " + KafkaTools.allowingHang(command) + "; } || echo \"ended with $?\"");
            // txns ends with status 2 if it has a doubt about any transaction of its partitions.
            // The step asks only whether the new plan still has the abort.
            boolean isListed =
                command.startsWith("logdiff txns ")
                    && said.contains("what is listed may be incomplete")
                    && said.contains(" abort --topic ");
            if (said.contains("ended with ") && !isListed) {
              answers
                  .tally()
                  .add("commands of the plan", plan.file(), command, Outcome.NOT_REPAIRED);
            }
          }
        }
      }
    } finally {
      host.kill();
    }
  }

  private void judge(String name, Questions.Answer plan, Nodes nodes) throws Exception {
    TopicPartition partition = Variety.partition(name);
    TrueLog log = answers.logs().get(name);
    Set<Long> stillOpen = openFrom(partition, nodes);
    long stableEnd = stillOpen.stream().min(Long::compare).orElse(Long.MAX_VALUE);
    Set<Long> readable = read(partition, "read_uncommitted", nodes).headSet(stableEnd);
    Set<Long> served = read(partition, "read_committed", nodes);
    Map<TrueRecord, Ending> seen = new HashMap<>();
    for (TrueRecord record : log.records()) {
      if (readable.contains(record.offset())) {
        seen.put(record, served.contains(record.offset()) ? Ending.COMMIT : Ending.ABORT);
        if (record.served().contradicts(seen.get(record))) {
          throw new IllegalStateException("the judge has misread " + name + ", " + record);
        }
      }
    }
    Set<Long> planned = Said.about(name, plan).markers().keySet();
    Set<Long> starts = new TreeSet<>(stillOpen);
    starts.addAll(planned);
    for (long start : starts) {
      Outcome outcome;
      if (stillOpen.contains(start)) {
        outcome = planned.contains(start) ? Outcome.NOT_REPAIRED : Outcome.OUTCOME_LEFT_OPEN;
      } else {
        outcome =
            log.openWith(start).stream()
                    .anyMatch(
                        each -> each.told().contradicts(seen.getOrDefault(each, Ending.UNKNOWN)))
                ? Outcome.HARMED
                : Outcome.REPAIRED;
      }
      answers
          .tally()
          .add(
              "open transactions after the plan",
              plan.file(),
              name + " from offset " + start + ":",
              outcome);
    }
  }

  private static Set<Long> openFrom(TopicPartition partition, Nodes nodes) throws Exception {
    return nodes
        .admin()
        .describeProducers(List.of(partition))
        .partitionResult(partition)
        .get()
        .activeProducers()
        .stream()
        .flatMap(each -> each.currentTransactionStartOffset().stream().boxed())
        .collect(Collectors.toSet());
  }

  /** The offsets of the records that a consumer gets. */
  private static SortedSet<Long> read(TopicPartition partition, String isolationLevel, Nodes nodes)
      throws Exception {
    SortedSet<Long> offsets = new TreeSet<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                nodes.bootstrapServers(),
                "isolation.level",
                isolationLevel,
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.assign(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      Waiting.until(
          partition + " is read",
          Server.WAIT_MS,
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
            return consumer.position(partition) >= end;
          });
    }
    return offsets;
  }
}
