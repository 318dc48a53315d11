package org.logdiff.cli.remedy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.json.RunJson;
import org.logdiff.cli.json.ToolJson;

/**
 * Stand-ins for Kafka's tools, which answer as the real ones did in a run of {@code bin/drill DIR
 * repair}. After n calls that change the cluster, a tool gives the last answer that it gave after n
 * such calls. Nothing is connected to.
 */
final class ReplayedTools {
  static final String SERVER = "127.0.0.1:9092";
  static final ToolJson TOOL = ToolJson.of("1.0", null, List.of());
  static final RunJson RUN = new RunJson("a", "b", "c", null, "17", "Linux");
  private static final int MOST_CHANGES = 12;

  private final Path home;
  private final String recording;
  private final Map<String, String> answers = new HashMap<>();

  /**
   * @param changes all calls so far that would have changed a cluster
   */
  record Run(int status, String said, List<String> changes) {
    Run ends(int expected, String text) {
      assertEquals(expected, status, said);
      assertTrue(said.contains(text), said);
      return this;
    }
  }

  ReplayedTools(Path home, String name) throws Exception {
    this.home = Files.createTempDirectory(home, "run");
    recording = resource(name + ".txt");
    int changes = 0;
    for (String call : recording.split("(?m)^(?=\\$ )", -1)) {
      String command = call.lines().findFirst().orElse("");
      if (command.isEmpty()) {
        continue;
      }
      String tool = command.endsWith("--version") ? "version" : command.split(" ", -1)[1];
      // Before its first call, a tool would have answered as it did then.
      for (int later = answers.containsKey(tool + ".0.out") ? changes : 0;
          later <= MOST_CHANGES;
          later++) {
        answers.put(tool + "." + later + ".out", stream(call, "> "));
        answers.put(tool + "." + later + ".err", stream(call, "! "));
      }
      if (tool.matches("kafka-(reassign|leader|console-producer).*")
          || command.contains("--alter")) {
        changes++;
      }
    }
    Files.createDirectories(this.home.resolve("answers"));
    Files.writeString(this.home.resolve("stand-in"), resource("stand-in.sh"));
    // Another process writes them: were one open here, a process that a test beside this one
    // starts could still hold it open when it is run, which is refused ("Text file busy").
    String install =
        "mkdir bin; cp stand-in bin/sleep; chmod +x bin/sleep; for t in cluster configs"
            + " console-consumer console-producer get-offsets leader-election log-dirs"
            + " reassign-partitions topics transactions; do ln -s sleep bin/kafka-$t.sh; done";
    assertEquals(
        0,
        new ProcessBuilder("sh", "-ec", install).directory(this.home.toFile()).start().waitFor());
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = ReplayedTools.class.getResourceAsStream("/recorded/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String stream(String call, String lead) {
    StringBuilder text = new StringBuilder();
    call.lines()
        .filter(line -> line.startsWith(lead))
        .forEach(line -> text.append(line.substring(lead.length())).append('\n'));
    return text.toString();
  }

  /** The first group of the first match in the recording. */
  String recorded(String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(recording);
    assertTrue(matcher.find(), pattern);
    return matcher.group(1);
  }

  /** A comparison of the recorded cluster's brokers 1, 2 and 3. */
  PartitionReport compared(String partition, long logEnd, long notListed, List<Finding> findings) {
    List<ReplicaSummary> replicas = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      replicas.add(
          new ReplicaSummary(
              "kafka" + id, home, id, 0L, logEnd, logEnd, logEnd, 0L, 1, 1000, 0, null));
    }
    return new PartitionReport(
            partition,
            recorded("TopicId: (\\S+)"),
            Verdict.INCONSISTENT,
            replicas,
            findings,
            notListed,
            new OffsetRange(0, logEnd),
            List.of())
        .withBackground(
            PartitionBackground.NONE.withCluster(recorded("Cluster ID: (\\S+)"), List.of()));
  }

  /** Changes what a tool prints, from so many changes of the cluster on. */
  void edit(String tool, int from, UnaryOperator<String> edit) {
    String first = answers.getOrDefault(tool + "." + from + ".out", "");
    assertNotEquals(first, edit.apply(first), "the edit changes nothing");
    for (int changes = from; changes <= MOST_CHANGES; changes++) {
      String name = tool + "." + changes + ".out";
      answers.put(name, edit.apply(answers.getOrDefault(name, "")));
    }
  }

  /** What a tool says on standard error before any change. */
  void complain(String tool, String text) {
    answers.put(tool + ".0.err", text);
  }

  /** The file that makes a tool fail after so many changes, as long as it is there. */
  Path fail(String tool, int changes) throws IOException {
    return Files.createFile(home.resolve("answers").resolve(tool + "." + changes + ".fails"));
  }

  Path file(String name) {
    return home.resolve(name);
  }

  List<String> lines(String name) throws IOException {
    return Files.exists(file(name)) ? Files.readAllLines(file(name)) : List.of();
  }

  /** Runs the file {@code script} with sh. */
  Run run(String typed, String... arguments) throws Exception {
    for (Map.Entry<String, String> answer : answers.entrySet()) {
      Files.writeString(home.resolve("answers").resolve(answer.getKey()), answer.getValue());
    }
    List<String> command = new ArrayList<>(List.of("sh", "script"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder
        .environment()
        .merge("PATH", home.resolve("bin").toString(), (old, own) -> own + ":" + old);
    builder.environment().put("WAIT_SECONDS", "0");
    builder.redirectInput(Files.writeString(file("typed"), typed).toFile());
    Process process = builder.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Run(process.waitFor(), said, lines("changes"));
  }
}
