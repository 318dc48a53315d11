package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.RebuildBatches;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.format.TopicPartition;

/** Command lines for the tools of Kafka 3.x and 4.x. */
public final class KafkaTools {
  /** The cluster is named by BOOTSTRAP_SERVER, and the client's properties by COMMAND_CONFIG. */
  public static final KafkaTools WITH_VARIABLES =
      new KafkaTools("\"$BOOTSTRAP_SERVER\"", "\"${COMMAND_CONFIG:-/dev/null}\"");

  private static final List<String> LAGS =
      List.of(CompactionPause.MIN_LAG, CompactionPause.MAX_LAG);

  /** Each is a JVM with a heap of up to 256 MiB. */
  private static final int TOOLS_AT_ONCE = 4;

  private final String server;
  private final String properties;

  private KafkaTools(String server, String properties) {
    this.server = server;
    this.properties = properties;
  }

  private Command tool(String name, String propertiesOption) {
    return Command.of(name + ".sh", "--bootstrap-server " + server)
        .and(propertiesOption + " " + properties);
  }

  private Command tool(String name) {
    return tool(name, "--command-config");
  }

  /** Shows topic ids, leaders, replicas, ISR and ELR. Its option takes a regular expression. */
  public Command describe(Collection<String> topics) {
    return tool("kafka-topics").and("--describe", "--topic " + PosixShell.word(pattern(topics)));
  }

  Command describeAll() {
    return tool("kafka-topics").and("--describe");
  }

  Command create(String topic) {
    return tool("kafka-topics").and("--create", "--topic " + PosixShell.word(topic));
  }

  /** Up to Kafka 4.1 this tool knows its properties as --producer.config only. */
  Command consoleProducer() {
    return tool("kafka-console-producer", "--producer.config");
  }

  private static String pattern(Collection<String> names) {
    return names.stream()
        .map(name -> name.replaceAll("[^\\w-]", "\\\\$0"))
        .collect(Collectors.joining("|"));
  }

  public Command describeConfig(Collection<String> topics) {
    return forEach(topics, "--describe", List.of());
  }

  /** Prints some settings of each topic, also those that it inherits. */
  Command showTopicSettings(Collection<String> topics, List<String> names) {
    return forEach(topics, "--describe --all", List.of()).and(only(names));
  }

  /** The same for each running broker. A release that lacks a setting prints no line for it. */
  Command showBrokerSettings(List<String> names) {
    return tool("kafka-configs").and("--describe --all", "--entity-type brokers").and(only(names));
  }

  /** Keeps the line "All configs for ...", which names the topic or the broker. */
  private static List<String> only(List<String> names) {
    return Stream.concat(
            Stream.of("| grep -o -e '^All.*'"),
            names.stream().map(name -> "-e '^ *" + name + "=[^ ]*'"))
        .toList();
  }

  /**
   * @param before by name, those of the two lags that the topics have
   */
  public Command pauseCompaction(Collection<String> topics, Map<String, String> before) {
    return alterConfig(topics, CompactionPause.settings(before), List.of());
  }

  /**
   * kafka-configs.sh takes one topic, and seconds to start, so several run side by side.
   *
   * @param before by topic, the most urgent first, those of the two lags that the topic has
   */
  Command pauseCompactionQuickly(Map<String, Map<String, String>> before) {
    List<Map<String, String>> lags = before.values().stream().distinct().toList();
    if (before.size() == 1) {
      return pauseCompaction(before.keySet(), lags.get(0));
    }
    boolean areAlike = lags.size() == 1;
    Command alter = tool("kafka-configs").and("--alter", "--entity-type topics");
    List<String> rows = new ArrayList<>();
    before.forEach(
        (topic, own) -> rows.add(PosixShell.word(areAlike ? topic : topic + " " + addPause(own))));
    return Command.of("printf '%s\\n'")
        .and(rows)
        .and("| xargs -L 1 -P " + TOOLS_AT_ONCE)
        .and(alter.parts())
        .and(areAlike ? List.of(addPause(lags.get(0))) : List.of())
        .and("--entity-name");
  }

  /** The names and the numbers need no quotes. */
  private static String addPause(Map<String, String> before) {
    return "--add-config "
        + CompactionPause.settings(before).entrySet().stream()
            .map(Object::toString)
            .collect(Collectors.joining(","));
  }

  /**
   * @param before by name, those of the two lags that the topics had
   */
  public Command resumeCompaction(Collection<String> topics, Map<String, String> before) {
    return alterConfig(
        topics, before, LAGS.stream().filter(name -> !before.containsKey(name)).toList());
  }

  /**
   * @param set values by name
   * @param deleted names
   */
  public Command alterConfig(
      Collection<String> topics, Map<String, String> set, Collection<String> deleted) {
    List<String> changes = new ArrayList<>();
    if (!set.isEmpty()) {
      changes.add("--add-config");
      changes.add(
          PosixShell.word(
              set.entrySet().stream()
                  .map(entry -> entry.getKey() + "=" + entry.getValue())
                  .collect(Collectors.joining(","))));
    }
    if (!deleted.isEmpty()) {
      changes.add("--delete-config " + String.join(",", deleted));
    }
    return forEach(topics, "--alter", changes);
  }

  /** kafka-configs.sh takes one topic at a time. */
  private Command forEach(Collection<String> topics, String mode, List<String> rest) {
    List<String> names = topics.stream().map(PosixShell::word).toList();
    Command one =
        tool("kafka-configs")
            .and(mode, "--entity-type topics")
            .and("--entity-name " + (names.size() == 1 ? names.get(0) : "\"$topic\""))
            .and(rest);
    return names.size() == 1
        ? one
        : Command.of("for topic in").and(names).and("; do").and(one.parts()).and("; done");
  }

  /** Writes the file that a reassignment and an election take. */
  Command writeAssignment(String file, Map<TopicPartition, List<Integer>> replicas) {
    return writePartitions(file, "replicas", replicas);
  }

  /**
   * @param values numbers, or lists of numbers
   */
  private static Command writePartitions(String file, String field, Map<TopicPartition, ?> values) {
    List<String> entries = new ArrayList<>();
    values.forEach((partition, value) ->
        entries.add(
            PosixShell.quoted(
                "%s{\"topic\":\"%s\",\"partition\":%d,\"%s\":%s}"
                    .formatted(
                        entries.isEmpty() ? "" : ",",
                        partition.topic().replaceAll("[\"\\\\]", "\\\\$0"),
                        partition.partition(),
                        field,
                        value.toString().replace(" ", "")))));
    Map<String, List<String>> byValue = new LinkedHashMap<>();
    values.forEach((partition, value) ->
        byValue
            .computeIfAbsent(value.toString().replace(" ", ""), any -> new ArrayList<>())
            .add(partition.toString()));
    List<String> fromLists = new ArrayList<>(List.of("\"$({"));
    byValue
        .keySet()
        .forEach(value ->
            fromLists.add(
                "LIST | sed -E 's/(.*)-(.*)/{\"topic\":\"\\1\",\"partition\":\\2,\"%s\":%s}/';"
                    .formatted(field, value)));
    fromLists.add("} | paste -sd, -)\"");
    return Command.of("echo", "'{\"version\":1,\"partitions\":['")
        .andListing(entries, List.copyOf(byValue.values()), fromLists)
        .and("']}' >" + file);
  }

  /** Without --additional the tool refuses while any other partition is being reassigned. */
  Command reassign(String file) {
    return tool("kafka-reassign-partitions")
        .and("--execute --additional", "--reassignment-json-file " + file);
  }

  /** Up to Kafka 4.1 this tool knows its properties as --admin.config only. */
  Command electUncleanly(String file) {
    return tool("kafka-leader-election", "--admin.config")
        .and("--election-type unclean", "--path-to-json-file " + file);
  }

  Command electPreferred(String file) {
    return tool("kafka-leader-election", "--admin.config")
        .and("--election-type preferred", "--path-to-json-file " + file);
  }

  /** Copies the batch with the number in BATCH from one file of replica lists into another. */
  Command writeBatch(String file, String batchFile) {
    return Command.of(
            "echo",
            "'{\"version\":1,\"partitions\":['",
            "\"$(" + entriesOf(file),
            "| LC_ALL=C sort")
        .and(
            "| awk -v n=\"${BATCH:?}\" 'int((NR - 1) / "
                + RebuildBatches.PARTITIONS
                + ") + 1 == n'")
        .and("| paste -sd, -)\"", "']}' >" + batchFile);
  }

  private static String entriesOf(String file) {
    return "grep -o '{\"topic[^}]*}' " + file;
  }

  private Command logDirs(int nodeId) {
    return tool("kafka-log-dirs").and("--describe", "--broker-list " + nodeId);
  }

  /** Prints those partitions in a file of replica lists of which a broker has a directory. */
  Command listDirectories(int nodeId, String file) {
    return logDirs(nodeId)
        .and(
            "| grep -oF \"$(" + entriesOf(file),
            "| sed -E 's/.*:(\".*)\",\"partition\":([0-9]+).*/\\1-\\2\"/')\"");
  }

  /** Prints those of the partitions of which a broker has a directory. */
  Command listDirectories(int nodeId, Collection<TopicPartition> partitions) {
    List<String> names = partitions.stream().map(Object::toString).toList();
    return logDirs(nodeId)
        .andListing(
            List.of("| grep -oE", PosixShell.quoted("\"(" + pattern(names) + ")\"")),
            List.of(names),
            List.of("| grep -oF \"$(LIST | sed 's/.*/\"&\"/')\""));
  }

  /**
   * @param nodeId null if it is not known
   */
  Command alterBrokerConfig(Integer nodeId, Map<String, String> set) {
    return tool("kafka-configs")
        .and(
            "--alter",
            "--entity-type brokers",
            "--entity-name " + (nodeId == null ? "NODE_ID" : nodeId))
        .and(
            "--add-config",
            PosixShell.word(
                set.entrySet().stream().map(Object::toString).collect(Collectors.joining(","))));
  }

  /** Writes the file of offsets, and moves each log start there. */
  List<Command> deleteRecords(Map<TopicPartition, Long> offsets) {
    return List.of(
        writePartitions("delete-records.json", "offset", offsets),
        tool("kafka-delete-records").and("--offset-json-file delete-records.json"));
  }

  Command describeQuorum() {
    return tool("kafka-metadata-quorum").and("describe --replication");
  }

  Command removeController(int nodeId, String directoryId) {
    return tool("kafka-metadata-quorum")
        .and("remove-controller", "--controller-id " + nodeId)
        // An id may begin with a hyphen, which would be taken for an option.
        .and("--controller-directory-id=" + PosixShell.word(directoryId));
  }

  /** The tool reads the new controller's id, directory and listeners from that file. */
  Command addController(String controllerProperties) {
    return new KafkaTools(server, controllerProperties)
        .tool("kafka-metadata-quorum")
        .and("add-controller");
  }

  Command underMinIsr() {
    return tool("kafka-topics").and("--describe", "--under-min-isr-partitions");
  }

  Command listTransactions() {
    return tool("kafka-transactions").and("list");
  }

  /**
   * @param startOffset of the transaction's first record
   */
  public Command abort(String topic, int partition, long startOffset) {
    return tool("kafka-transactions")
        // TransactionsCommand's parser takes a separate word with a leading hyphen for an option.
        .and(
            "abort",
            (topic.startsWith("-") ? "--topic=" : "--topic ") + PosixShell.word(topic),
            "--partition " + partition)
        .and("--start-offset " + startOffset);
  }

  /** Kafka has no tool that commits. */
  Command commit(TopicPartition partition, long startOffset) {
    return Command.of("logdiff-repair commit", server, properties)
        .and(PosixShell.word(partition.topic()) + " " + partition.partition() + " " + startOffset);
  }
}
