package org.logdiff.brokers.trial.rebuilds;

import static org.logdiff.brokers.trial.rebuilds.Site.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.Hold;
import org.logdiff.brokers.cluster.Running;

/**
 * Makes plans and runs their scripts unattended. It goes by exit statuses and by the files that a
 * run writes, and not by its sentences. Each command's output is kept in a numbered file.
 */
final class Engineer {
  static final String EVERY_CHANGE = "(before|after).*";

  private static final int MOST_RUNS = 6;

  /** A run that has been started, and that can be held. */
  final class Held {
    private final Hold hold;
    private final Running running;

    private Held(Hold hold, Running running) {
      this.hold = hold;
      this.running = running;
    }

    /** Lets the program go from point to point, until the condition holds at one of them. */
    Held until(String what, Callable<Boolean> isReached) throws Exception {
      while (true) {
        while (!hold.isReached()) {
          expect(false, running.hasEnded(), "the program has ended before " + what);
          Thread.sleep(50);
        }
        if (isReached.call()) {
          return this;
        }
        hold.release();
      }
    }

    /** Lets the program go on until it ends, or for this long. */
    void goOn(long limitMs) throws Exception {
      long deadlineMs = System.currentTimeMillis() + limitMs;
      while (!running.hasEnded() && System.currentTimeMillis() < deadlineMs) {
        if (hold.isReached()) {
          hold.release();
        }
        Thread.sleep(50);
      }
    }

    int status() throws Exception {
      while (!running.hasEnded()) {
        goOn(1000);
      }
      return running.status();
    }

    void kill() throws Exception {
      hold.kill();
      running.status();
    }
  }

  final Path directory;

  private final Site site;
  private final List<Running> started = new ArrayList<>();
  private final Map<String, Topic> known = new HashMap<>();
  private final List<Topic> planned = new ArrayList<>();
  private String script;
  private String state = "state";
  private String answer = "";

  Engineer(Site site, Path directory) {
    this.site = site;
    this.directory = directory;
  }

  /** Elects the preferred leaders, and writes the script that later runs carry out. */
  void plan(String file, Topic... topics) throws Exception {
    planned.clear();
    for (Topic topic : topics) {
      topic.electPreferredLeader();
      topic.mark();
      planned.add(topic);
      known.put(topic.name, topic);
    }
    script = file;
    answer = "";
    String names = planned.stream().map(topic -> " -t " + topic.name).collect(Collectors.joining());
    expect(
        1,
        shell(
            "\"$LOGDIFF\" --bootstrap-server \"$BOOTSTRAP_SERVER\" --bootstrap-controller \"$CONTROLLER\"%s --plan --plan-script %s"
                .formatted(names, file)),
        "the status of the comparison");
  }

  void forget(Topic topic) {
    planned.remove(topic);
  }

  /** Later runs are as on another host. */
  void useStateDirectory(String name) {
    state = name;
  }

  /** Runs the script with the answer that it has got so far. */
  int run(String options) throws Exception {
    return start(command("", options)).status();
  }

  /** As {@link #run} with {@code --execute}. Status 0 must mean that each replica has the truth. */
  int execute(String options) throws Exception {
    return judged(run("--execute " + options + answer));
  }

  int judged(int status) throws Exception {
    for (Topic topic : planned) {
      if (status == 0) {
        topic.expectTruth();
      } else {
        topic.expectNoLoss();
      }
    }
    return status;
  }

  /** Starts a run with {@code --execute}, which is held at these points of a {@link Hold}. */
  Held executeHeld(String points, String options) throws IOException {
    Hold hold = new Hold(directory, points);
    return new Held(hold, start(command(hold.variable(), "--execute " + options + answer)));
  }

  /** Runs the script up to its question, and gives later runs the true answer. */
  void answerQuestion(String options) throws Exception {
    expect(1, execute(options), "the status at the question");
    fill(table().orElseThrow(() -> new IllegalStateException("the script has written no table")));
  }

  /** Runs the script, and each script that it writes, with true answers until one ends with 0. */
  void finish(String options) throws Exception {
    for (int runs = 0; runs < MOST_RUNS; runs++) {
      takeNextScript();
      for (Topic topic : planned) {
        topic.awaitAllInSync();
      }
      Optional<Path> earlier = table();
      if (execute(options) == 0) {
        return;
      } else if (!table().equals(earlier)) {
        fill(table().orElseThrow());
      }
    }
    throw new IllegalStateException(MOST_RUNS + " runs have not finished the repair");
  }

  Optional<Path> nextScript() throws IOException {
    return newest(".*\\.sh").filter(file -> file.toString().contains(".next"));
  }

  private void takeNextScript() throws IOException {
    String next = nextScript().map(file -> directory.relativize(file).toString()).orElse(script);
    if (!next.equals(script)) {
      script = next;
      answer = "";
    }
  }

  private Optional<Path> table() throws IOException {
    return newest(".*table-\\w+\\.csv");
  }

  /** The first columns are id, decision, proposal, topic, partition and key. */
  private void fill(Path table) throws IOException {
    List<String> rows = new ArrayList<>();
    for (String row : Files.readAllLines(table)) {
      String[] cells = row.split(",", -1);
      if (cells.length > 5 && known.get(cells[3]) instanceof Topic topic) {
        cells[1] = topic.exists(cells[5]) ? "keep" : "delete";
      }
      rows.add(String.join(",", cells));
    }
    Path filled = Files.write(directory.resolve("decisions-" + started.size() + ".csv"), rows);
    answer = " --decisions " + filled.getFileName() + " <<<approve";
  }

  /** The file below the directory whose name matches, and that was written last. */
  Optional<Path> newest(String pattern) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.getFileName().toString().matches(pattern))
          .filter(file -> file.toFile().length() > 0)
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()));
    }
  }

  private String command(String variable, String options) {
    return "%sSTATE_DIR=$PWD/%s bash %s %s".formatted(variable, state, script, options);
  }

  int shell(String command) throws Exception {
    return start(command).status();
  }

  private Running start(String command) throws IOException {
    Path output = outputOf(started.size() + 1);
    Files.writeString(output, "$ " + command + "\n");
    started.add(
        site.tools.start(
            "cd '%s'; exec </dev/null >>%s 2>&1; %s"
                .formatted(directory, output.getFileName(), command)));
    return started.getLast();
  }

  /** What the command has printed that was started last. */
  String lastOutput() throws IOException {
    return Files.readString(outputOf(started.size()));
  }

  private Path outputOf(int command) {
    return directory.resolve("%02d.txt".formatted(command));
  }

  void killAll() {
    started.forEach(Running::kill);
  }
}
