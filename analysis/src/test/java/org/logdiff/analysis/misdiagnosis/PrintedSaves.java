package org.logdiff.analysis.misdiagnosis;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.FileAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.repair.DisputedKeys;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.evidence.bulk.MemoryScratch;
import org.logdiff.format.disk.EvidenceView;

/**
 * Runs the commands of a step that save something, as they are printed, in bash. There {@code
 * logdiff} only hands its arguments to {@link ExportCall}, because the command line is in another
 * module than the models.
 */
public final class PrintedSaves {
  private static final String LOGDIFF = "logdiff() { printf '%s\\t' \"$@\"; echo; }; ";

  private final Path work;
  private final List<Path> given;
  private final List<Integer> nodes;
  private final IntFunction<Path> logDirs;
  private final Set<Value> values = new HashSet<>();

  /**
   * @param given the directories of the run that has printed the plan
   * @param logDirs by node id, the log dir that a broker has now
   */
  public PrintedSaves(Path work, List<Path> given, List<Integer> nodes, IntFunction<Path> logDirs) {
    this.work = work;
    this.given = given;
    this.nodes = nodes;
    this.logDirs = logDirs;
  }

  /** All that is saved so far. */
  public Set<Value> values() {
    return Set.copyOf(values);
  }

  public void run(Action action, Plan plan) throws IOException {
    if (action.type() instanceof FileAction) {
      return; // its commands change the log dir, which the models cannot follow
    }
    for (Advice.Instruction instruction : PlanWords.of(action).instructions()) {
      for (Command command : instruction.commands()) {
        String text = command.text();
        if (text.contains("--disputed-keys")) {
          saveDisputedKeys(action, plan);
        } else if (text.contains("cp -a ") || text.matches(".*logdiff export .*--out .*")) {
          for (int node :
              text.contains("BROKER_LOG_DIR") ? hosts(action, instruction) : nodes.subList(0, 1)) {
            runOn(node, text);
          }
        }
      }
    }
  }

  private List<Integer> hosts(Action action, Advice.Instruction instruction) {
    List<Broker> named =
        instruction.hosts() == null
            ? Stream.ofNullable(action.broker()).toList()
            : instruction.hosts().brokers();
    return named.isEmpty() ? nodes : named.stream().map(Broker::nodeId).toList();
  }

  private void runOn(int node, String command) throws IOException {
    Path backup = Files.createTempDirectory(work, "backup");
    String directories =
        given.stream().map(each -> "'" + each + "'").collect(Collectors.joining(" "));
    String script =
        command.replace(Command.ALL_BROKERS, directories).replace(Command.DIRS, directories);
    ProcessBuilder bash =
        new ProcessBuilder("bash", "-c", LOGDIFF + script)
            .directory(backup.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    bash.environment().keySet().retainAll(Set.of("PATH"));
    bash.environment().put("BACKUP_DIR", backup.toString());
    bash.environment().put("BROKER_LOG_DIR", logDirs.apply(node).toString());
    // A command that fails saves nothing, and the law then misses its values.
    try (BufferedReader calls = bash.start().inputReader(StandardCharsets.UTF_8)) {
      for (String call : calls.lines().filter(line -> line.startsWith("export\t")).toList()) {
        new ExportCall(List.of(call.split("\t")), values).run();
      }
    }
    readSegmentsIn(backup);
  }

  private void readSegmentsIn(Path backup) throws IOException {
    try (Stream<Path> files = Files.walk(backup)) {
      for (Path partition :
          files
              .filter(file -> file.toString().endsWith(".log"))
              .map(Path::getParent)
              .distinct()
              .toList()) {
        new ExportCall(
                List.of("export", partition.toString(), "--isolation", "read_uncommitted"), values)
            .run();
      }
    }
  }

  /** The printed comparison would make the same mistake again, so it has this plan. */
  private void saveDisputedKeys(Action action, Plan plan) throws IOException {
    for (Assessment partition : action.assessments()) {
      DisputedKeys.read(
          EvidenceView.shared(),
          plan,
          partition,
          new MemoryScratch(),
          key ->
              key.records()
                  .flatMap(each -> Value.of(partition.partition(), each))
                  .forEach(values::add),
          new ArrayList<>());
    }
  }
}
