package org.logdiff.repair.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.file.DurableFiles;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.ClusterFailure;

/** A command that writes without a script. It begins with HOST:PORT and CLIENT.PROPERTIES. */
public abstract class DirectCommand {
  protected final List<String> words;
  protected final Variables variables;
  private final String name;
  private final Console console;
  private final RepairLog log = new RepairLog();
  private boolean hasSent;

  protected DirectCommand(String name, List<String> words, Console console, Variables variables) {
    this.name = name;
    this.words = words;
    this.console = console;
    this.variables = variables;
  }

  protected abstract void carryOut() throws IOException;

  /** Begins the message of a failure that follows a change. */
  protected abstract String afterChange();

  /** Returns 0 if all is done, and otherwise 1. */
  public final int run() {
    log.add(
        "start",
        "%s@%s runs logdiff-repair %s: %s %s"
            .formatted(
                variables.user(),
                variables.get("HOSTNAME").orElse("host"),
                Build.current().version(),
                name,
                words.stream().map(PosixShell::word).collect(Collectors.joining(" "))));
    int status = 1;
    try {
      carryOut();
      status = 0;
    } catch (BadArguments e) {
      report(e.getMessage());
    } catch (IOException | UncheckedIOException | Stop | ClusterFailure | KafkaException e) {
      report(Stop.of(e).getMessage());
    } finally {
      log.add("end", "status " + status);
      log.inWords().ifPresent(this::say);
    }
    return status;
  }

  private void report(String problem) {
    console.advise((hasSent ? afterChange() : "Nothing was written") + ": " + problem);
    log.add("stop", problem);
  }

  protected final ClientSettings settings() {
    return Address.of(words, variables)
        .orElseThrow(() -> new Stop("HOST:PORT is empty."))
        .settings(console);
  }

  /** Begins the log, and returns the cluster's state directory, which has it. */
  protected final Path openLog(Cluster cluster) {
    Path directory = variables.stateDirectory(cluster.id());
    log.add("cluster", cluster.id());
    try {
      DurableFiles.createDirectories(directory);
      log.writeTo(directory.resolve(RepairLog.NAME));
    } catch (IOException e) {
      throw new Stop(
          "%s cannot be written (%s). Set STATE_DIR to a directory that can."
              .formatted(directory, OutputFile.reason(e)));
    }
    return directory;
  }

  /** Comes before the change. */
  protected final void logChange(String change) {
    hasSent = true;
    log.add("change", change);
  }

  /** Any other answer ends the run. */
  protected final boolean askYesOrNo(String question) throws IOException {
    Operator operator = new Operator(console, log, true);
    return switch (operator.ask(question, "Type yes or no:")) {
      case "yes" -> true;
      case "no" -> false;
      default ->
          throw new Stop(
              "the answer was neither yes nor no."
                  + (operator.isAttended()
                      ? ""
                      : " An unattended run takes it on standard input."));
    };
  }

  protected final void conclude(String result) {
    say(result);
    log.add("result", result);
  }

  protected final void say(String line) {
    console.out().println(console.printable().text(line));
    console.out().flush();
  }
}
