package org.logdiff.analysis.plan.words;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.plan.Replacement;
import org.logdiff.analysis.report.Words;
import org.logdiff.format.TopicPartition;

/** How to write exported records again, and how to put a salvaged directory in place. */
public final class RescueWords {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  /** Up to here it takes a few minutes at most to wait for each record's acknowledgement. */
  private static final int MOST_SENT_ONE_BY_ONE = 50_000;

  /** What both producers take by default, less room for a batch's header. */
  private static final int USUAL_RECORD_BYTES = 990_000;

  private final Replacement replacement;
  private final String name;
  private final String topic;

  private RescueWords(Replacement replacement) {
    this.replacement = replacement;
    name = replacement.partition().toString();
    topic = replacement.partition().topic();
  }

  /**
   * A file of records.
   *
   * @param file null if they went to standard output
   * @param partition empty if it is not known
   * @param settings of the program that reads it, as its options take them
   */
  public record ExportedFile(
      Path file,
      Optional<TopicPartition> partition,
      List<String> settings,
      long records,
      int largestRecordBytes) {}

  /** For the form that {@code kafka-console-producer.sh} reads. */
  public static Advice consoleProducer(ExportedFile exported) {
    Command command = TOOLS.consoleProducer().and("--topic " + topicOf(exported));
    boolean waits = exported.records() <= MOST_SENT_ONE_BY_ONE;
    command = waits ? command.and("--sync --timeout 0") : command;
    if (exported.largestRecordBytes() > USUAL_RECORD_BYTES) {
      command = command.and("--producer-property max.request.size=" + requestBytes(exported));
    }
    for (String setting : exported.settings()) {
      command = command.and("--property " + Shell.word(setting));
    }
    return produce(
        exported,
        command.and("<" + fileOf(exported)),
        "The records get new offsets and timestamps, and the producer chooses the partition: by the"
            + " key, or any for a record without one."
            + (waits ? "" : " It prints an error for a record that fails, but exits with 0."));
  }

  /** For the form that {@code kcat -P} reads. */
  public static Advice kcat(ExportedFile exported) {
    Command command =
        Command.of("kcat -P", "-b \"$BOOTSTRAP_SERVER\"", "${KCAT_CONFIG:+-F \"$KCAT_CONFIG\"}")
            .and("-t " + topicOf(exported))
            .and(exported.partition().map(named -> "-p " + named.partition()).stream().toList())
            .and("-X enable.idempotence=true");
    if (exported.largestRecordBytes() > USUAL_RECORD_BYTES) {
      command = command.and("-X message.max.bytes=" + requestBytes(exported));
    }
    return produce(
        exported,
        command
            .and(exported.settings().stream().map(Shell::word).toList())
            .and("<" + fileOf(exported)),
        "It needs kcat 1.7 or later. The records get new offsets and timestamps"
            + (exported.partition().isPresent()
                ? ", and keep their partition."
                : ", and kcat chooses the partition."));
  }

  private static long requestBytes(ExportedFile exported) {
    return 2L * exported.largestRecordBytes();
  }

  private static String topicOf(ExportedFile exported) {
    return exported.partition().map(named -> Shell.word(named.topic())).orElse("\"${TOPIC:?}\"");
  }

  private static String fileOf(ExportedFile exported) {
    return exported.file() == null ? "\"${FILE:?}\"" : Shell.path(exported.file());
  }

  private static Advice produce(ExportedFile exported, Command command, String losses) {
    if (exported.partition().filter(named -> named.topic().startsWith("__")).isPresent()) {
      return new AdviceBuilder("Do not produce these records")
          .say("Only Kafka's own coordinators may write to its internal topics.")
          .build();
    }
    return new AdviceBuilder("Produce the records that are still wanted")
        .say(losses, command)
        .risk(
            "They come after all that the topic has now, so they override newer values of their"
                + " keys, and consumers that have had them get them again.");
  }

  /** What to do about transactions for which nothing is salvaged. */
  public static String undecided(long firstOffset, int count, boolean isNewTopic) {
    return ("nothing was written, since a guess could expose aborted records or hide committed"
            + " ones. Add the other brokers with --beside, for their replicas and"
            + " __transaction_state; or, if you know the outcome, add --outcome %d=commit%s"
            + " %1$d=abort%s%s")
        .formatted(
            firstOffset,
            isNewTopic ? " or" : ",",
            isNewTopic ? "" : " or " + firstOffset + "=open",
            count > 1 ? ", and likewise for the other " + (count - 1) : "");
  }

  /** The steps, in order. */
  public static List<Advice> of(Replacement replacement) {
    return new RescueWords(replacement).steps();
  }

  private List<Advice> steps() {
    if (!replacement.objections().isEmpty()) {
      return List.of(
          new AdviceBuilder("Do not put the new directory in place")
              .say(String.join(" ", replacement.objections()))
              .say(
                  "Compare the replicas with logdiff and follow its plan, or salvage the better"
                      + " replica. logdiff export reads the records of the new directory.")
              .build());
    }
    List<Advice> steps = new ArrayList<>();
    if (replacement.nodesNotGiven().map(nodes -> !nodes.isEmpty()).orElse(true)) {
      steps.add(otherReplicas());
    }
    if (replacement.topic() == Replacement.Topic.DELETED) {
      if (replacement.wasSetAside()) {
        steps.add(saveDeleted());
      }
      steps.add(create());
    } else if (replacement.expires()) {
      steps.add(
          new AdviceBuilder("Turn retention off for " + topic)
              .say(
                  "Note its settings, then change them while a broker is running.",
                  TOOLS.describeConfig(List.of(topic)),
                  TOOLS.alterConfig(List.of(topic), noRetention(), List.of()))
              .say(
                  "If none is running, start none with the old directory. From Kafka 3.9 on,"
                      + " log.initial.task.delay.ms=3600000 in server.properties gives you an hour"
                      + " after the last step to do this.")
              .build());
    }
    steps.add(replace());
    steps.add(start());
    return steps;
  }

  private Advice otherReplicas() {
    return new AdviceBuilder("Look at the other replicas first")
        .say(
            replacement
                    .nodesNotGiven()
                    .map(
                        nodes ->
                            (nodes.size() == 1 ? "Broker " : "Brokers ")
                                + Words.and(nodes.stream().map(String::valueOf).toList())
                                + " also had "
                                + name
                                + ", and may have what is lost here.")
                    .orElse("Other brokers may have what is lost here.")
                + " Run salvage again with each of them after --beside: it fills the holes and"
                + " gives the steps for all. Go on below only if no other copy is left, and keep"
                + " brokers that have lost theirs stopped until this one is the leader.",
            TOOLS.describe(List.of(topic)))
        .build();
  }

  private Advice saveDeleted() {
    return new AdviceBuilder("Move what is left of " + topic + " away before any broker starts")
        .say(
            "A broker removes -delete directories when it starts. Run this on each that had the"
                + " topic, and salvage its other partitions from there.",
            Command.of("(cd " + BrokerFiles.LOG_DIR + " &&", "old=" + backup(topic) + " &&")
                .and("find . -maxdepth 1 -name " + Shell.quoted(topic + "-[0-9]*-delete"))
                .and("-exec mv {} \"$old\" ';')"))
        .build();
  }

  private static String backup(String folder) {
    return "\"$(mktemp -d \"${BACKUP_DIR:?}\"/" + Shell.word(folder + ".XXXXXX") + ")\"";
  }

  private static Map<String, String> noRetention() {
    return new TreeMap<>(Map.of("retention.ms", "-1", "retention.bytes", "-1"));
  }

  private Advice create() {
    Map<String, String> settings = new TreeMap<>(replacement.topicConfig());
    settings.putAll(noRetention());
    boolean isKnown = !replacement.assignment().isEmpty();
    Command command =
        TOOLS
            .create(topic)
            .and(
                isKnown
                    ? "--replica-assignment "
                        + replacement.assignment().stream()
                            .map(
                                nodes ->
                                    nodes.stream()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(":")))
                            .collect(Collectors.joining(","))
                    : "--partitions \"${PARTITIONS:?}\"");
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      command = command.and("--config " + Shell.word(setting.getKey() + "=" + setting.getValue()));
    }
    return new AdviceBuilder("Start the brokers, and create " + topic + " again")
        .say(
            "Keep its producers and consumers stopped. "
                + (isKnown
                    ? "It gets its old replicas and settings, but no retention for now."
                    : "Give it as many partitions as it had, and add its settings. It gets no"
                        + " retention for now."),
            command)
        .build();
  }

  private Advice replace() {
    boolean isNewTopic = replacement.topic() != Replacement.Topic.SAME;
    List<String> brokers = replacement.brokers().stream().map(Replacement.Broker::name).toList();
    boolean isEmptyThere = isNewTopic || replacement.wasSetAside();
    AdviceBuilder advice =
        new AdviceBuilder(
            isEmptyThere
                ? "Stop every broker that has " + name + ", and replace its empty directory"
                : "Stop " + Words.and(brokers) + ", and replace " + name);
    String how =
        " as the user that runs Kafka, with the new directory copied to that host. The old one is"
            + " kept, and nothing is changed if "
            + (isEmptyThere ? "it has records." : "its log has changed since it was read.");
    if (isEmptyThere) {
      advice.say("Run this on each," + how, swap(0));
    } else {
      for (Replacement.Broker broker : replacement.brokers()) {
        boolean isFirst = broker.name().equals(brokers.get(0));
        advice.say(
            isFirst ? "Run this on " + broker.name() + how : "Likewise on " + broker.name() + ".",
            swap(broker.logBytes()));
      }
    }
    if (replacement.resetsCleaner()) {
      String entry = topic.replace(".", "\\.") + " " + replacement.partition().partition() + " ";
      advice.say(
          "Make the cleaner begin anew "
              + (brokers.size() > 1 ? "on each" : "there")
              + ", or it could remove a tombstone and keep its value.",
          Command.of("sed -i", Shell.quoted("s/^\\(" + entry + "\\).*/\\10/"))
              .and(BrokerFiles.LOG_DIR + "/cleaner-offset-checkpoint"));
    }
    return advice.build();
  }

  private Command swap(long logBytes) {
    String directory = Shell.path(name);
    String metadata = directory + "/partition.metadata";
    String salvaged = Shell.path(replacement.directory());
    Command command =
        Command.of("(cd " + BrokerFiles.LOG_DIR + " &&")
            .and(
                "test \"$(wc -c "
                    + directory
                    + "/*.log | awk 'END {print $1}')\" = "
                    + logBytes
                    + " &&");
    if (replacement.topic() == Replacement.Topic.CREATED_AGAIN) {
      command = command.and("cmp " + metadata, salvaged + "/partition.metadata &&");
    }
    command =
        command
            .and("test -d " + salvaged + " &&")
            .and("old=" + backup(name) + " &&")
            .and("mv " + directory + " \"$old\" &&")
            .and("cp -R " + salvaged, directory + " &&");
    if (replacement.topic() == Replacement.Topic.DELETED) {
      command = command.and("cp \"$old\"/" + metadata, directory + " &&");
    }
    return command.and(
        "sync ||", "{ echo " + Shell.quoted(name + " is NOT replaced") + "; false; })");
  }

  private Advice start() {
    boolean isNewTopic = replacement.topic() != Replacement.Topic.SAME;
    boolean hasNoId = !replacement.hasTopicId() && !isNewTopic;
    return new AdviceBuilder("Check each of these brokers, and start it")
        .say(
            hasNoId
                ? "The topic id is unknown, and a KRaft broker needs it: give salvage --topic-id if"
                    + " this says that the directory becomes a stray."
                : "Start none before all have the new directory.",
            Command.of("logdiff start " + BrokerFiles.LOG_DIR))
        .say(
            (isNewTopic
                    ? "If the topic was deleted, its consumer groups lost their offsets, and begin by"
                        + " auto.offset.reset. "
                    : "")
                + (replacement.topic() == Replacement.Topic.DELETED || replacement.expires()
                    ? "Turn retention on again once consumers have the records."
                    : ""))
        .build();
  }
}
