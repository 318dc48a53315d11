package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.ExportedFile;
import org.logdiff.analysis.advice.plan.ExportedFile.Producer;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.RescueStep;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;

/** How exported records get back into their topics. No broker has to be stopped for that. */
final class ExportWords {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  private static final Command KCAT =
      Command.of("kcat -P", "-b \"$BOOTSTRAP_SERVER\"", "${KCAT_CONFIG:+-F \"$KCAT_CONFIG\"}");

  private ExportWords() {}

  static Advice of(RescueStep.OfExport step) {
    List<ExportedFile> files = step.files();
    return switch (step.action()) {
      case DO_NOT_PRODUCE_INTERNAL_RECORDS ->
          new AdviceBuilder("Do not produce these records")
              .say("Only Kafka's own coordinators may write to its internal topics.")
              .build();
      case DO_NOT_PRODUCE_SERVED_RECORDS ->
          new AdviceBuilder("Do not produce these records: none of them is deleted")
              .say(
                  "They are all in live segments, perhaps because the deleted segments have been put back. Consumers would get them twice. If the cluster does lack them, export again without --with-deleted.")
              .build();
      case ACCEPT_REFUSED_RECORDS -> incomplete();
      case MOVE_DELETED_SEGMENTS -> startWithoutDeleted(files);
      case CHECK_RETENTION -> retention(files.get(0).topic());
      case PRODUCE_RECORDS -> produce(step);
    };
  }

  private static Advice incomplete() {
    return new AdviceBuilder("Go on only if you can do without the refused records")
        .say(
            "This format cannot hold all records. The JSON export has them all, and"
                + " logdiff-repair produce sends them. logdiff salvage"
                + " keeps them too, but needs a stop of every broker that has the partition.")
        .build();
  }

  private static Advice startWithoutDeleted(List<ExportedFile> all) {
    String topic = Words.or(all.stream().map(ExportedFile::topic).distinct().toList());
    AdviceBuilder advice =
        new AdviceBuilder(
            "If a broker that has " + topic + " is stopped, start it without its .deleted files");
    for (Broker broker : RescueStep.OfExport.stoppedWith(all)) {
      advice
          .say(
              "On " + broker.name() + ", move the files away.",
              all.stream()
                  .filter(file -> file.origin().stopped().contains(broker))
                  .map(file -> moveDeleted(file.partition().orElseThrow().toString()))
                  .toList())
          .on(Nodes.of(broker));
    }
    return advice
        .checkAndStart(
            "Check each broker that is stopped.",
            "If that plan puts deleted segments of "
                + topic
                + " back, only save them, and mute that finding with --known. Otherwise consumers get the records twice.",
            "Start the brokers that are stopped.")
        .build();
  }

  private static Command moveDeleted(String partition) {
    return Command.changing(
            "(cd " + HostCommands.LOG_DIR + "/" + PosixShell.word(partition) + " &&")
        .and("old=" + HostCommands.newFolder(partition) + " &&")
        .and(
            "find . -maxdepth 1 -name '*.deleted'",
            "-exec sh -c 'mv \"$@\" \"$0\"' \"$old\" {} +)");
  }

  private static Advice retention(String topic) {
    return new AdviceBuilder(
            "Make sure that the retention settings of " + topic + " are right again")
        .say(
            "If retention.ms or retention.bytes is still too low, the records are deleted a second"
                + " time.",
            TOOLS.describeConfig(List.of(topic)))
        .build();
  }

  private static Advice produce(RescueStep.OfExport step) {
    List<ExportedFile> files = step.files();
    Producer producer = step.producer();
    Map<List<Object>, List<ExportedFile>> alike = new LinkedHashMap<>();
    for (ExportedFile file : files) {
      alike
          .computeIfAbsent(List.of(file.topic(), file.settings()), key -> new ArrayList<>())
          .add(file);
    }
    boolean waits = step.awaitsEachRecord();
    List<Command> commands =
        alike.values().stream()
            .map(some ->
                forEach(
                    some, producer == Producer.KCAT ? kcat(some) : consoleProducer(some, waits)))
            .toList();
    String effect =
        producer == Producer.KCAT
            ? "This needs kcat 1.7 or later. The records get new offsets and timestamps"
                + (files.get(0).partition().isPresent()
                    ? ", and keep their partition."
                    : ", and kcat chooses the partition.")
            : "The records get new offsets and timestamps, and the producer chooses the partition:"
                + " by the key, or any for a record without one."
                + (waits
                    ? ""
                    : " The producer prints an error for a record that fails, but exits with 0.");
    // The plan of start for the same broker can have this step too.
    String once =
        step.isForDeletedTopics()
            ? "Skip this step if another plan has produced these records already. "
            : "";
    return new AdviceBuilder("Produce the records that are still wanted")
        .say(once + effect, commands)
        .sayIf(
            ExportedFile.requestBytes(files).isPresent(),
            "The command compresses the records, because one may be above the topic's max.message.bytes otherwise. If it fails part way, a second run writes the earlier records twice. The safer way is to export JSON, and use logdiff-repair produce, which tries each codec and can be run again.")
        .risk(
            step.isForDeletedTopics()
                ? "The consumer groups lost their offsets with the topic. They begin where"
                    + " auto.offset.reset says, and may process records a second time. If the new"
                    + " topic already has records, the old records override their keys' values."
                : "These records are appended to the topic, so they override newer values of"
                    + " their keys. Consumers that have already read them get them again.");
  }

  /** The files of one topic are named after their partitions, so a loop can name them all. */
  private static Command forEach(List<ExportedFile> files, Command producer) {
    ExportedFile first = files.get(0);
    if (files.size() == 1) {
      return producer.and(
          "<" + (first.file() == null ? "\"${FILE:?}\"" : PosixShell.path(first.file())));
    }
    String name = first.file().getFileName().toString();
    String path =
        PosixShell.path(first.file().resolveSibling(first.topic() + "-"))
            + "\"$partition\""
            + name.substring(name.lastIndexOf('.'));
    return Command.of("(for partition in")
        .and(files.stream().map(ExportWords::numberOf).toList())
        .and("; do")
        .and(producer.parts())
        .and("<" + path, "|| exit; done)");
  }

  private static Command consoleProducer(List<ExportedFile> files, boolean waits) {
    Command command = TOOLS.consoleProducer().and("--topic " + topicOf(files.get(0)));
    command = waits ? command.and("--sync --timeout 0") : command;
    return command
        .and(ifLarge(files, "--compression-codec gzip", "--producer-property max.request.size="))
        .and(
            files.get(0).settings().stream()
                .map(each -> "--property " + PosixShell.word(each))
                .toList());
  }

  private static Command kcat(List<ExportedFile> files) {
    ExportedFile first = files.get(0);
    return KCAT.and("-t " + topicOf(first))
        .and(
            first
                .partition()
                .map(named -> "-p " + (files.size() == 1 ? numberOf(first) : "\"$partition\""))
                .stream()
                .toList())
        .and("-X enable.idempotence=true")
        .and(ifLarge(files, "-z gzip", "-X message.max.bytes="))
        .and(first.settings().stream().map(PosixShell::word).toList());
  }

  /** A broker applies its limit to the compressed batch, and a client to the record itself. */
  private static List<String> ifLarge(
      List<ExportedFile> files, String compression, String limitOption) {
    return ExportedFile.requestBytes(files).stream()
        .boxed()
        .flatMap(bytes -> Stream.of(compression, limitOption + bytes))
        .toList();
  }

  private static String numberOf(ExportedFile file) {
    return Integer.toString(file.partition().orElseThrow().partition());
  }

  static String topicOf(ExportedFile file) {
    return file.partition().isPresent() ? PosixShell.word(file.topic()) : "\"${TOPIC:?}\"";
  }
}
