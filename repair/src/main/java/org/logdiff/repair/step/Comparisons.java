package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.closing.IncidentFolder;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.ScriptFile;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Logdiff;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** The comparisons of a run, whose own advice is shown only if the run cannot go on. */
record Comparisons(Run run) {
  /** What a comparison of the running brokers has found. */
  enum Outcome {
    CONSISTENT,
    ERRORS,
    OPEN
  }

  /** Whether fetched copies are consistent, which spares another fetch. */
  boolean areConsistent(Path copies, List<TopicPartition> partitions) throws IOException {
    List<String> words = words(partitions, run.plan.origin().statements());
    words.add("--quiet");
    FreshCopies.logDirs(copies).forEach(logDir -> words.add(logDir.toString()));
    return new Logdiff(run).capture(words).status() == 0;
  }

  /** Writes the incident document of a backup, for the plan's partitions in it. */
  void describe(Path backup) throws IOException {
    List<Path> brokers = FreshCopies.logDirs(backup);
    List<TopicPartition> partitions =
        run.plan.steps().stream()
            .flatMap(step -> Stream.concat(step.partitions().stream(), step.targets().stream()))
            .distinct()
            .filter(each ->
                brokers.stream()
                        .filter(broker -> Files.isDirectory(broker.resolve(each.toString())))
                        .count()
                    > 1)
            .toList();
    if (!partitions.isEmpty()) {
      List<String> words = words(partitions, run.plan.origin().statements());
      words.addAll(
          List.of("--quiet", "--incident=" + IncidentFolder.incidentOf(backup), backup.toString()));
      new Logdiff(run).showProgress(words);
    }
  }

  boolean showsConsistent(List<TopicPartition> partitions) throws IOException {
    return compare(partitions, run.plan.origin().statements(), List.of()) == Outcome.CONSISTENT;
  }

  /**
   * Leaves the script of the next round at {@link #nextScript} if there are errors.
   *
   * @param statements of the operator, as far as they still hold
   */
  Outcome planNextRound(List<TopicPartition> partitions, List<String> statements)
      throws IOException {
    Path next = nextScript();
    Path written = Files.createDirectories(run.work("next")).resolve(next.getFileName());
    Outcome outcome = compare(partitions, statements, List.of("--plan-script", written.toString()));
    if (outcome == Outcome.ERRORS) {
      try {
        Path lists = Path.of(written + ScriptFile.LISTS_ENDING);
        if (Files.exists(lists)) {
          Files.copy(
              lists, next.resolveSibling(lists.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.copy(written, next, StandardCopyOption.REPLACE_EXISTING);
      } catch (IOException _) {
        throw new Stop(
            "the comparison finds errors, and %s cannot be written. Compare again with --plan-script for the next round."
                .formatted(next));
      }
    }
    return outcome;
  }

  Path nextScript() {
    return Path.of(run.file.name().replaceFirst("\\.sh$", "") + ".next.sh");
  }

  /**
   * It updates the state file that the plan came from, which ends the alerts of a proven repair.
   */
  private Outcome compare(
      List<TopicPartition> partitions, List<String> statements, List<String> options)
      throws IOException {
    List<String> words = words(partitions, statements);
    if (updatesStateFile()) {
      words.add("--state=" + stateFile().orElseThrow());
    }
    words.addAll(options);
    run.operator.say("Comparing " + Lists.names(partitions) + " on the running brokers.");
    Logdiff logdiff = new Logdiff(run);
    Logdiff.Said said = logdiff.showProgress(logdiff.onCluster(words));
    run.log.add("logdiff", "compare has ended with status " + said.status());
    if (said.status() == 0) {
      return Outcome.CONSISTENT;
    }
    said.lines().forEach(run.operator::say);
    return said.status() == 1 ? Outcome.ERRORS : Outcome.OPEN;
  }

  private List<String> words(List<TopicPartition> partitions, List<String> statements)
      throws IOException {
    List<String> words = new Logdiff(run).comparing(partitions);
    words.add("--require-all-replicas");
    Path known = run.file.list(Listing.KNOWN_FINDINGS);
    if (Files.size(known) > 0) {
      words.addAll(List.of("--known", known.toString()));
    }
    words.addAll(statements);
    return words;
  }

  private Optional<String> stateFile() {
    return Optional.of(run.variables.get("LOGDIFF_STATE").orElse(run.plan.origin().stateFile()))
        .filter(file -> !file.isEmpty() && !file.equals("none"));
  }

  /** Only a comparison of the running brokers can do that. */
  boolean updatesStateFile() {
    return stateFile()
        .map(name -> Path.of(name).toAbsolutePath())
        .filter(file ->
            Files.isRegularFile(file)
                && Files.isWritable(file)
                && Files.isWritable(file.getParent()))
        .isPresent();
  }

  void sayIfStateFileStays() {
    stateFile()
        .filter(_ -> !updatesStateFile())
        .ifPresent(file ->
            run.operator.say(
                "The state file %s is not here, or you may not write to it, so its findings stay until a run with that file compares these partitions. LOGDIFF_STATE can name the file."
                    .formatted(file)));
  }
}
