package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.campaign.Recording.View;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;

/**
 * Runs the script of the plan for a whole cluster, answers it truthfully, and reads every replica
 * again.
 */
record Repair(Path directory, Recording recording, Questions questions, Tally tally) {
  private static final int MOST_ROUNDS = 2;
  private static final Pattern STEP = Pattern.compile("(?m)^Step \\w+: (.*)");
  private static final Pattern SAVED = Pattern.compile("(/\\S+disputed-values\\.jsonl)");
  private static final Pattern TABLE = Pattern.compile("(/\\S+\\.table-\\w+\\.csv)");

  /** The steps that change the cluster, and that the script leaves to the operator. */
  private static final Set<String> BY_HAND = Set.of("abort-transaction", "commit-transaction");

  void run(ClassArchives archives) throws Exception {
    Path work = questions.folder();
    try (Site site = new Site(work, recording.release(), archives)) {
      site.resume(directory.resolve(History.STOPPED), Cluster.BROKERS);
      site.elect(ElectionType.PREFERRED, site.partitions().keySet());
      KafkaTools tools = site.tools(work, KafkaRelease.current());
      Running host = tools.hostInOneJvm();
      try {
        boolean isDone = false;
        for (int round = 1; round <= MOST_ROUNDS && !isDone; round++) {
          isDone = carryOutPlan(round, tools, site);
        }
      } finally {
        host.kill();
      }
      CleanerPasses.await(site.cluster.bootstrapServers());
      Map<String, Map<Integer, View>> after = Readers.ofEachReplica(site);
      new Recording(recording.release(), recording.writes(), List.of(), after).write(work);
      for (String partition : recording.views().keySet()) {
        tally.add(
            "plan of the comparison",
            work.resolve("round-1.json"),
            partition,
            outcome(recording, partition, after.get(partition)));
      }
    }
  }

  /** Whether the script says that nothing is left for another round. */
  private boolean carryOutPlan(int round, KafkaTools tools, Site site) throws Exception {
    String name = "round-" + round;
    Path copies = questions.folder().resolve(name);
    Path script = questions.folder().resolve(name + ".sh");
    site.copyTo(copies);
    Questions.Answer plan =
        questions.ask(name, List.of("--plan-script", script), copies, Cluster.BROKERS);
    for (JsonNode each : plan.json().path("partitions")) {
      if (round > 1 && each.path("verdict").asText().equals("inconsistent")) {
        countHelp(each.path("partition").asText(), Outcome.STILL_INCONSISTENT_IN_SECOND_ROUND);
      }
    }
    lowerMinIsr(plan, site);
    Running running = tools.start("bash '" + script + "' --execute");
    follow(running, plan, tools, site);
    site.settle();
    return running.hasSaid("The plan is carried out");
  }

  private void countHelp(String partition, Outcome help) throws IOException {
    tally.add(
        "help from the harness, in both rounds",
        questions.folder().resolve("help"),
        partition,
        help);
  }

  /** A question to which the operator cannot truthfully say yes ends the script. */
  private void follow(Running script, Questions.Answer plan, KafkaTools tools, Site site)
      throws Exception {
    StringBuilder said = new StringBuilder();
    Set<String> done = new HashSet<>();
    for (String part = script.until("Type "); part != null; part = script.until("Type ")) {
      said.append(part);
      String prompt = part.substring(part.lastIndexOf("Type "));
      if (prompt.contains("filled table") && done.add("the table")) {
        script.type(decide(Path.of(last(SAVED, said)), Path.of(last(TABLE, said))).toString());
      } else if (prompt.contains("Type yes") && !part.contains("could not show")) {
        String step = last(STEP, said);
        if (done.add(step)) {
          doByHand(
              plan.actions().stream()
                  .filter(action -> action.path("title").asText().equals(step))
                  .toList(),
              tools,
              site);
        }
        script.type("yes");
      } else {
        script.endInput();
      }
    }
  }

  /** The step {@code widen-isr} offers this, and the script only shows that step. */
  private void lowerMinIsr(Questions.Answer plan, Site site) throws Exception {
    Control control = new Control(site.cluster.bootstrapServers());
    for (JsonNode action : plan.actions()) {
      for (TopicPartition partition : targets(action, "widen-isr", site)) {
        control.setTopic(partition.topic(), "min.insync.replicas", "1");
        countHelp(partition.toString(), Outcome.MIN_ISR_LOWERED);
      }
    }
    control.close();
  }

  /** Empty if the action is of another type. */
  private static List<TopicPartition> targets(JsonNode action, String type, Site site) {
    List<String> names =
        action.path("type").asText().equals(type)
            ? action.path("targets").findValuesAsText("partition")
            : List.of();
    return site.partitions().keySet().stream()
        .filter(each -> names.contains(each.toString()))
        .toList();
  }

  /** The owner writes the committed value of each key on which the replicas differ. */
  private void chooseValues(TopicPartition partition, Site site) throws Exception {
    Collection<View> views = recording.views().get(partition.toString()).values();
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", site.cluster.bootstrapServers()),
            new StringSerializer(),
            new StringSerializer())) {
      for (Map.Entry<String, List<String>> key :
          recording.allowed(partition.toString()).entrySet()) {
        if (views.stream().map(view -> view.values().get(key.getKey())).distinct().count() > 1) {
          producer
              .send(
                  new ProducerRecord<>(
                      partition.topic(),
                      partition.partition(),
                      key.getKey(),
                      key.getValue().get(0)))
              .get();
        }
      }
    }
  }

  private void doByHand(List<JsonNode> actions, KafkaTools tools, Site site) throws Exception {
    for (JsonNode action : actions) {
      for (TopicPartition partition : targets(action, "choose-values", site)) {
        chooseValues(partition, site);
        countHelp(partition.toString(), Outcome.TRUE_VALUES_WRITTEN);
      }
      if (BY_HAND.contains(action.path("type").asText())) {
        // The consumers will show what a command that refuses has left undone.
        for (String command : Questions.commands(action)) {
          tools.run("{ " + command + "; } || echo \"ended with $?\"");
        }
      }
    }
  }

  /**
   * The owner keeps the latest value that the application may have committed, or else deletes the
   * key.
   */
  private Path decide(Path saved, Path table) throws IOException {
    String asked = Files.readString(table);
    List<String> rows = new ArrayList<>(List.of("id,decision"));
    for (String line : Files.readAllLines(saved)) {
      JsonNode key = new ObjectMapper().readTree(line);
      if (asked.contains(key.path("id").asText())) {
        List<String> allowed =
            recording
                .allowed(key.path("topic").asText() + "-" + key.path("partition"))
                .get(key.at("/key/text").asText());
        OptionalLong kept =
            key.path("replicas")
                .valueStream()
                .flatMap(replica ->
                    Stream.concat(Stream.of(replica), replica.path("open").valueStream()))
                .filter(record -> allowed.contains(record.at("/value/text").asText()))
                .mapToLong(record -> record.path("offset").asLong())
                .max();
        rows.add(
            key.path("id").asText() + (kept.isPresent() ? ",keep " + kept.getAsLong() : ",delete"));
      }
    }
    return Files.write(Files.createTempFile(questions.folder(), "decisions", ".csv"), rows);
  }

  private static String last(Pattern pattern, CharSequence text) {
    return pattern.matcher(text).results().reduce((earlier, later) -> later).orElseThrow().group(1);
  }

  /** It is harm if a key that some replica had right is now wrong on all. */
  static Outcome outcome(Recording before, String partition, Map<Integer, View> after) {
    Map<Integer, View> earlier = before.views().get(partition);
    Set<String> wrong = wrongOnAll(before, partition, after.values());
    if (!wrongOnAll(before, partition, earlier.values()).containsAll(wrong)) {
      return Outcome.HARMED;
    }
    if (!ComparisonJudge.agree(after) || after.values().stream().anyMatch(View::stuck)) {
      return Outcome.NOT_REPAIRED;
    }
    if (!wrong.isEmpty()) {
      return ComparisonJudge.agree(earlier) && earlier.values().stream().noneMatch(View::stuck)
          ? Outcome.SHARED_LOSS_REMAINS
          : Outcome.LEFT_TO_THE_APPLICATION;
    }
    return ComparisonJudge.agree(earlier)
            && earlier.values().stream().allMatch(view -> before.isRight(partition, view))
        ? Outcome.STILL_SOUND
        : Outcome.REPAIRED;
  }

  private static Set<String> wrongOnAll(
      Recording recording, String partition, Collection<View> views) {
    Set<String> wrong = recording.allowed(partition).keySet();
    views.forEach(view -> wrong.retainAll(recording.wrongKeys(partition, view)));
    return wrong;
  }
}
