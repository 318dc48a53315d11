package org.logdiff.cli.sweep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.sweep.ServedByKafka.Served;
import org.logdiff.samples.Sample;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What every command says about one replica, and which records each of them leaves. */
final class Answers {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Before any record of the samples expires. */
  private static final String START_TIME = "2026-12-01T00:00:00Z";

  enum Command {
    CHECK,
    START,
    SALVAGE,
    EXPORT,
    COMPARE,
    START_BESIDE,
    SALVAGE_BESIDE,
    EXPORT_TOPIC;

    boolean hasOtherReplicas() {
      return compareTo(COMPARE) >= 0;
    }
  }

  /**
   * @param records that a consumer gets after the command; null unless it is green and leaves any
   */
  record Answer(int status, JsonNode json, String text, SortedMap<Long, Served> records) {
    boolean isGreen() {
      return status == 0;
    }
  }

  private final Path scratch;
  private final Map<Command, Answer> answers = new EnumMap<>(Command.class);

  /**
   * @param directory of the partition, in the broker's log dir or in a second one
   * @param scratch an empty directory
   */
  Answers(Sample sample, String broker, Path directory, Path scratch) throws IOException {
    this.scratch = scratch;
    String partition = directory.getFileName().toString();
    Path first = sample.broker(broker);
    String own =
        directory.startsWith(first) ? first.toString() : first + "," + directory.getParent();
    List<String> all =
        sample.brokers().stream().map(each -> each.equals(first) ? own : each.toString()).toList();
    List<String> others = all.stream().filter(each -> !each.equals(own)).toList();
    List<String> one = List.of("-p", partition);
    String topic = partition.substring(0, partition.lastIndexOf('-'));
    String number = partition.substring(topic.length() + 1);
    run(Command.CHECK, null, "check", own, one);
    run(Command.COMPARE, null, "compare", all, one);
    run(Command.START, directory, "start", own, "--at", START_TIME);
    run(Command.START_BESIDE, directory, "start", own, "--at", START_TIME, "--beside", others);
    Path out = scratch.resolve("alone").resolve(partition);
    run(Command.SALVAGE, out, "salvage", own, one, "--out", out);
    out = scratch.resolve("beside").resolve(partition);
    run(Command.SALVAGE_BESIDE, out, "salvage", own, one, "--out", out, "--beside", others);
    out = scratch.resolve("alone.jsonl");
    run(Command.EXPORT, out, "export", own, one, "--out", out);
    out = scratch.resolve("topic.jsonl");
    run(
        Command.EXPORT_TOPIC,
        out,
        "export",
        all,
        "--topic",
        topic,
        "--partition",
        number,
        "--out",
        out);
  }

  Answer of(Command command) {
    return answers.get(command);
  }

  private void run(Command command, Path result, Object... words) throws IOException {
    Path report = scratch.resolve(command + ".json");
    List<String> arguments = new ArrayList<>();
    for (Object word : words) {
      (word instanceof List<?> several ? several : List.of(word))
          .forEach(each -> arguments.add(each.toString()));
    }
    arguments.addAll(List.of("--json", report.toString()));
    TestConsole console = new TestConsole();
    int status = Program.run(console.console, arguments.toArray(String[]::new));
    answers.put(
        command,
        new Answer(
            status,
            Files.exists(report) ? JSON.readTree(report.toFile()) : JSON.createObjectNode(),
            console.out() + console.err(),
            status != 0 || result == null
                ? null
                : Files.isDirectory(result)
                    ? ServedByKafka.of(result, scratch.resolve("kafka"))
                    : exported(result)));
  }

  private static SortedMap<Long, Served> exported(Path file) throws IOException {
    SortedMap<Long, Served> records = new TreeMap<>();
    for (String line : Files.readAllLines(file)) {
      JsonNode record = JSON.readTree(line);
      records.put(
          record.path("offset").asLong(),
          new Served(record.path("key").stringValue(null), record.path("value").stringValue(null)));
    }
    return records;
  }
}
