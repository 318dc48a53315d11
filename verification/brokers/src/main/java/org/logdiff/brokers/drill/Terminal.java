package org.logdiff.brokers.drill;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.server.ClassArchives;

/**
 * The operator's shell, with logdiff and the tools of the cluster's release on the PATH. All that
 * is typed and printed goes to {@code transcript.txt}.
 */
final class Terminal {
  static final String TRANSCRIPT = "transcript.txt";

  /** Has logdiff also write each answer as JSON, which is what the operator reads. */
  private static final String LOGDIFF =
      """
      #!/usr/bin/env bash
      case $1 in
        collect | explain | inspect | key) exec '%1$s' "$@" ;;
      esac
      [[ $1 != export || ! " $* " =~ ' --'(tails|transaction)' ' ]] || exec '%1$s' "$@"
      answers=('%2$s'/*)
      answer='%2$s'/$((100 + ${#answers[@]}))
      mkdir "$answer"
      '%1$s' "$@" --json "$answer/answer.json"
      status=$?
      echo "$status" >"$answer/status"
      exit "$status"
      """;

  private final Site cluster;
  private final ClassArchives archives;
  private final Path tools;
  private final Path answers;

  /**
   * @param answers of the runs of logdiff that the command included
   */
  record Result(int status, String printed, List<Answer> answers) {
    String firstLine() {
      return printed.lines().findFirst().orElse("");
    }
  }

  /** What happens while a command runs. */
  interface Meanwhile {
    void happen(Process command) throws Exception;
  }

  Terminal(Site cluster, ClassArchives archives) throws IOException {
    this.cluster = cluster;
    this.archives = archives;
    tools = new KafkaTools(cluster.directory.resolve("bin"), cluster.setup.kafka(), "").directory();
    answers = Files.createDirectories(cluster.directory.resolve("answers"));
  }

  Terminal withLogdiff(Path launcher) throws IOException {
    Files.writeString(answers.resolve("README"), "What logdiff answered, in order.\n");
    Path logdiff = tools.resolve("logdiff");
    Files.writeString(logdiff, LOGDIFF.formatted(launcher, answers));
    if (!logdiff.toFile().setExecutable(true)) {
      throw new IOException(logdiff + " cannot be made executable");
    }
    return this;
  }

  /** Saves {@code topics.txt}, as the runbook says for a cluster with ZooKeeper. */
  void describeTopics() throws Exception {
    List<String> options = archives.usingOrWriting(kind());
    Result result =
        run(
            "kafka-topics.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" --describe >topics.txt",
            Map.of("KAFKA_OPTS", String.join(" ", options)));
    archives.ended(kind(), options);
    if (result.status != 0) {
      throw new IOException("the topics could not be described: " + result.printed);
    }
  }

  private String kind() {
    return "%s-tools-%x"
        .formatted(cluster.setup.release(), cluster.setup.kafka().jars().hashCode());
  }

  Result run(String command, Map<String, String> variables) throws Exception {
    return run(command, variables, process -> {});
  }

  Result run(String command, Map<String, String> variables, Meanwhile meanwhile) throws Exception {
    List<Path> earlier = LogFiles.list(answers);
    Path printed = cluster.directory.resolve("printed.txt");
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-c", command)
            .directory(cluster.directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(printed.toFile());
    Map<String, String> environment = shell.environment();
    environment.merge("PATH", tools.toString(), (old, own) -> own + File.pathSeparator + old);
    environment.put("BOOTSTRAP_SERVER", cluster.bootstrapServers());
    environment.put(
        "BACKUP_DIR", Files.createDirectories(cluster.directory.resolve("backup")).toString());
    environment.put("KAFKA_OPTS", String.join(" ", archives.using(kind())));
    environment.putAll(archives.forLogdiff());
    environment.remove("COMMAND_CONFIG");
    environment.put("XDG_STATE_HOME", cluster.directory.resolve("state").toString());
    // A batch must fit into the small segments of the drill's topics.
    environment.put(
        "KCAT_CONFIG",
        Files.writeString(cluster.directory.resolve("kcat.conf"), "batch.num.messages=5\n")
            .toString());
    environment.putAll(KafkaTools.confirmations(command));
    environment.putAll(variables);
    note(
        "$ "
            + variables.entrySet().stream()
                .filter(variable -> command.contains(variable.getKey()))
                .map(variable -> variable + "; ")
                .collect(Collectors.joining())
            + command);
    Process process = shell.start();
    process.getOutputStream().close();
    try {
      meanwhile.happen(process);
      if (!process.waitFor(Site.WAIT_MS, TimeUnit.MILLISECONDS)) {
        throw new IOException("this command did not end: " + command);
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    String text = Files.readString(printed);
    append(text.indent(4) + "    [exit " + process.exitValue() + "]\n");
    return new Result(process.exitValue(), text, answersSince(earlier, text));
  }

  private List<Answer> answersSince(List<Path> earlier, String text) throws IOException {
    List<Answer> read = new ArrayList<>();
    for (Path answer : LogFiles.list(answers)) {
      Path json = answer.resolve("answer.json");
      if (!earlier.contains(answer) && Files.exists(json)) {
        int status = Integer.parseInt(Files.readString(answer.resolve("status")).trim());
        read.add(new Answer(status, text, new ObjectMapper().readTree(json.toFile())));
      }
    }
    return read;
  }

  /** Adds a line to the transcript. */
  void note(String line) throws IOException {
    append(LocalTime.now().truncatedTo(ChronoUnit.SECONDS) + " " + line + "\n");
  }

  private void append(String text) throws IOException {
    Files.writeString(
        cluster.directory.resolve(TRANSCRIPT),
        text,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
