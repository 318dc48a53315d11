package org.logdiff.cli.compare.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.writer.KeyWriter;
import org.logdiff.cli.writer.ModelLeaders;

/**
 * Brokers 1, 2 and 3 as Kafka's tools show them, with one partition for each topic. The writer is
 * the real one, on logs in memory. The answers have the form of Kafka 4.4.0's, which the drills
 * check.
 */
final class ModelCluster {
  static final String ID = "O3IgtqWmTB2ivtQPBCpRkw";
  private static final Answer DENIED =
      Answer.failed("org.apache.kafka.common.errors.AuthorizationException: denied");

  final Map<String, Topic> topics = new TreeMap<>();
  final Map<String, String> brokerSettings = new TreeMap<>();

  /** A test takes these brokers out of the ISRs itself. */
  final Set<Integer> stopped = new HashSet<>();

  /** As in "Alter -" and "Read foo". */
  final Set<String> denied = new HashSet<>();

  /** Each call, and each call that has changed something. */
  final List<String> calls = new ArrayList<>();

  final List<String> changes = new ArrayList<>();

  /** By the number of changes after which it happens. */
  final Map<Integer, Runnable> events = new HashMap<>();

  /** By a regular expression that is found in the call. */
  final Map<String, UnaryOperator<Answer>> edits = new HashMap<>();

  /** Answers the calls of logdiff, by their arguments. */
  Function<List<String>, Answer> logdiff = arguments -> Answer.of("");

  final Map<String, Answer> refusals = new HashMap<>();
  final Map<String, Answer> refusedOnce = new HashMap<>();
  final ModelLeaders leaders = new ModelLeaders();
  String version = "4.4.0";
  String annotation = "";

  /** The KafkaTopic's annotation strimzi.io/managed and the reason of its condition. */
  String resourceStatus = "|";

  /** A topic's only partition. */
  static final class Topic {
    final Map<String, String> settings =
        new TreeMap<>(Map.of("cleanup.policy", "compact", "min.insync.replicas", "2"));

    List<Integer> replicas = List.of(2, 1, 3);
    Set<Integer> isr = new TreeSet<>(replicas);
    int leader = 2;
    String id;

    /** The leader at each time that a replica was added. */
    final List<Integer> copiedLeaders = new ArrayList<>();

    Topic(String name) {
      id = "id-of-" + name;
    }
  }

  /** Standard output has a character for each byte. */
  record Answer(int status, String out, String err) {
    static Answer of(String out) {
      return new Answer(0, out, "");
    }

    static Answer failed(String err) {
      return new Answer(1, "", err + "\n");
    }
  }

  Topic topic(String name) {
    return topics.computeIfAbsent(name, Topic::new);
  }

  void edit(String call, String pattern, String other) {
    edits.put(call, was -> new Answer(was.status, was.out.replaceAll(pattern, other), was.err));
  }

  /** All that a repair must leave as it was. */
  String state() {
    return describe(".*") + brokerSettings + annotation;
  }

  synchronized Answer answer(List<String> words) throws IOException {
    String call = String.join(" ", words);
    calls.add(call);
    Map<String, Answer> all = new HashMap<>(refusals);
    all.putAll(refusedOnce);
    for (Map.Entry<String, Answer> refusal : all.entrySet()) {
      if (Pattern.compile(refusal.getKey()).matcher(call).find()) {
        refusedOnce.remove(refusal.getKey());
        return refusal.getValue();
      }
    }
    int before = changes.size();
    Answer answer = words.contains("--version") ? Answer.of(version + "\n") : run(words);
    for (Map.Entry<String, UnaryOperator<Answer>> edit : edits.entrySet()) {
      if (Pattern.compile(edit.getKey()).matcher(call).find()) {
        answer = edit.getValue().apply(answer);
      }
    }
    if (changes.size() > before && events.containsKey(changes.size())) {
      events.remove(changes.size()).run();
    }
    return answer;
  }

  private Answer run(List<String> words) throws IOException {
    String topic = after(words, "--topic");

    return switch (words.get(0)) {
      case "kafka-cluster.sh" -> Answer.of("Cluster ID: " + ID + "\n");
      case "kafka-topics.sh" ->
          denied.stream().anyMatch(right -> right.matches("DescribeConfigs \\w+"))
              ? DENIED
              : Answer.of(describe(topic));
      case "kafka-configs.sh" -> configs(words);
      case "kafka-reassign-partitions.sh" -> reassign(words);
      case "kafka-leader-election.sh" -> elect(words);
      case "kafka-log-dirs.sh" -> logDirs(Integer.parseInt(after(words, "--broker-list")));

      case "kafka-transactions.sh" -> denied.contains("Read " + topic) ? DENIED : Answer.of("");
      case "kafka-run-class.sh" -> write(words.subList(2, words.size()));
      case "kubectl" -> kubectl(words);
      case "logdiff" -> logdiff(words);
      default -> throw new IllegalArgumentException(words.get(0));
    };
  }

  private static String after(List<String> words, String option) {
    return words.contains(option) ? words.get(words.indexOf(option) + 1) : "";
  }

  private static String list(Collection<?> items) {
    return items.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  private String describe(String pattern) {
    StringBuilder out = new StringBuilder();
    topics.forEach((name, topic) -> {
      if (name.matches(pattern) && !denied.contains("Describe " + name)) {
        out.append(
            "Topic: %s\tTopicId: %s\tPartitionCount: 1\tReplicationFactor: %d\tConfigs: %s\n"
                .formatted(name, topic.id, topic.replicas.size(), list(topic.settings.entrySet())));
        out.append(
            "\tTopic: %s\tPartition: 0\tLeader: %d\tReplicas: %s\tIsr: %s\tElr: \tLastKnownElr: \n"
                .formatted(name, topic.leader, list(topic.replicas), list(topic.isr)));
      }
    });
    return out.toString();
  }

  private Answer configs(List<String> words) {
    String name = after(words, "--entity-name");
    boolean isTopic = words.contains("topics");
    Map<String, String> settings = isTopic ? topics.get(name).settings : brokerSettings;
    String right = words.contains("--alter") ? "AlterConfigs " : "DescribeConfigs ";
    if (denied.contains(right + (isTopic ? name : "-"))) {
      return DENIED;
    }
    if (words.contains("--describe")) {
      return Answer.of(
          "Dynamic configs for %s %s are:\n".formatted(isTopic ? "topic" : "broker", name)
              + settings.entrySet().stream()
                  .map(each -> "  " + each + " sensitive=false synonyms={}\n")
                  .collect(Collectors.joining()));
    }
    String added = after(words, "--add-config");
    if (added.matches(".*\\.ms=\\D.*")) {
      return Answer.failed("InvalidConfigurationException: Not a number of type LONG");
    }
    List<String> deleted = List.of(after(words, "--delete-config").split(","));
    if (words.contains("--delete-config") && !settings.keySet().containsAll(deleted)) {
      return Answer.failed("Invalid config(s): " + deleted);
    }
    deleted.forEach(settings::remove);
    Matcher pair = Pattern.compile("([\\w.]+)=(?:\\[(.*?)]|([^,]*))").matcher(added);
    while (pair.find()) {
      settings.put(pair.group(1), pair.group(2) != null ? pair.group(2) : pair.group(3));
    }
    return change("configure " + name);
  }

  private Answer change(String what) {
    changes.add(what);
    return Answer.of("");
  }

  private static JsonNode partitionsIn(String file) throws IOException {
    return new ObjectMapper().readTree(Path.of(file).toFile()).get("partitions");
  }

  private Answer reassign(List<String> words) throws IOException {
    if (words.contains("--list")) {
      return denied.contains("Describe -") ? DENIED : Answer.of("");
    }
    for (JsonNode each : partitionsIn(after(words, "--reassignment-json-file"))) {
      for (JsonNode id : each.get("replicas")) {
        if (stopped.contains(id.asInt())) {
          return Answer.failed("Unknown broker id " + id);
        }
      }
    }
    Map<TopicPartition, List<Integer>> lists = new LinkedHashMap<>();
    for (JsonNode each : partitionsIn(after(words, "--reassignment-json-file"))) {
      List<Integer> replicas = new ArrayList<>();
      each.get("replicas").forEach(id -> replicas.add(id.asInt()));
      lists.put(new TopicPartition(each.get("topic").asText(), 0), replicas);
    }
    return assign(lists);
  }

  private Answer assign(Map<TopicPartition, List<Integer>> lists) {
    lists.forEach((partition, replicas) -> {
      Topic topic = topics.get(partition.topic());
      for (int id : replicas) {
        if (!topic.replicas.contains(id)) {
          topic.copiedLeaders.add(topic.leader);
          if (!stopped.contains(id)) {
            topic.isr.add(id);
          }
        }
      }
      topic.isr.retainAll(replicas);
      topic.replicas = replicas;
    });
    return change(
        lists.values().stream()
            .map(ModelCluster::list)
            .collect(Collectors.joining(" ", "reassign ", "")));
  }

  void kill(int broker) {
    stopped.add(broker);
    for (Topic topic : topics.values()) {
      topic.isr.remove(broker);
      if (topic.leader == broker) {
        topic.leader =
            topic.replicas.stream().filter(topic.isr::contains).findFirst().orElseThrow();
      }
    }
  }

  void start(int broker) {
    stopped.remove(broker);
    topics.values().stream()
        .filter(topic -> topic.replicas.contains(broker))
        .forEach(topic -> topic.isr.add(broker));
  }

  private Answer elect(List<String> words) throws IOException {
    if (words.contains("--partition")) {
      return denied.contains("Alter -") ? DENIED : Answer.failed("UnknownTopicOrPartition");
    }
    for (JsonNode each : partitionsIn(after(words, "--path-to-json-file"))) {
      Topic topic = topics.get(each.get("topic").asText());
      if (stopped.contains(topic.replicas.get(0))) {
        return Answer.failed("PreferredLeaderNotAvailableException");
      }
      topic.leader = topic.replicas.get(0);
    }
    return change("elect");
  }

  private Answer logDirs(int broker) {
    if (stopped.contains(broker)) {
      return Answer.failed("ERROR: The given brokers do not exist from --broker-list: " + broker);
    }
    return Answer.of(
        "{\"brokers\":[{\"broker\":%d,\"logDirs\":[{\"partitions\":[%s],\"error\":null,\"logDir\":\"d\"}]}]}\n"
            .formatted(
                broker,
                topics.keySet().stream()
                    .filter(name -> topics.get(name).replicas.contains(broker))
                    .map(name -> "{\"partition\":\"" + name + "-0\",\"size\":1}")
                    .collect(Collectors.joining(","))));
  }

  private Answer write(List<String> arguments) {
    if (arguments.isEmpty()) {
      return Answer.of("The writer is ready.\n");
    }
    leaders.controller = this::assign;
    leaders.mayWrite = topic -> !denied.contains("Write " + topic);
    int before = leaders.sent.size();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int status = KeyWriter.run(arguments, leaders, new PrintStream(out, true, ISO_8859_1));
    if (leaders.sent.size() > before) {
      change("produce");
    }
    return new Answer(status, out.toString(ISO_8859_1), "");
  }

  /** The topic foo has the KafkaTopic "resource", and another cluster has a topic of that name. */
  private Answer kubectl(List<String> words) {
    String last = words.get(words.size() - 1);
    if (words.contains("get")) {
      return Answer.of(
          "foo||id-of-another|||\nresource|foo|id-of-foo|"
              + annotation
              + "|"
              + resourceStatus
              + "\n");
    }
    if (words.contains("wait")) {
      return resourceStatus.equals("|")
          ? Answer.of("")
          : Answer.failed("error: timed out waiting for the condition on kafkatopics/resource");
    }
    annotation = last.endsWith("-") ? "" : last.substring(last.indexOf('=') + 1);
    return change("annotate " + words.get(words.size() - 2).replaceAll(".*/", ""));
  }

  private Answer logdiff(List<String> words) throws IOException {
    if (words.contains("--plan-script")) {
      Files.writeString(Path.of(after(words, "--plan-script")), "the next round");
    }
    return logdiff.apply(words.subList(1, words.size()));
  }
}
