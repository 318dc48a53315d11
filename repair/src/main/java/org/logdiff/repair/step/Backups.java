package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Logdiff;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** The saves that logdiff makes before a step can destroy records. */
final class Backups {
  private static final String SAVED = "saved";
  private static final String BACKUP = "backup";

  private final Run run;
  private final Pause pause;
  private final Logdiff logdiff;

  /** Whole or not, the newest first. */
  private final List<Path> ofThisRun = new ArrayList<>();

  private Optional<Path> lastWhole = Optional.empty();
  private List<TopicPartition> inLastWhole = List.of();
  private boolean areCopiesSaved;

  /** Works on copies that are removed afterwards. */
  interface Use<T> {
    T of(Path copies, boolean areWhole) throws IOException;
  }

  Backups(Run run, Pause pause) {
    this.run = run;
    this.pause = pause;
    logdiff = new Logdiff(run);
  }

  /** Fetches whole copies of all replicas. Empty unless it got all. */
  Optional<Path> backUp(List<TopicPartition> partitions) throws IOException {
    Path backup = newDirectory(BACKUP);
    run.operator.say("Fetching all replicas into " + backup + ".");
    run.notes().markDone(BACKUP + " " + backup);
    ofThisRun.addFirst(backup);
    if (logdiff.show(logdiff.fetching(partitions, backup)) != 0) {
      return Optional.empty();
    }
    run.log.add(BACKUP, Lists.names(partitions) + " in " + backup);
    lastWhole = Optional.of(backup);
    inLastWhole = partitions;
    return lastWhole;
  }

  /** The backup that this run has made of all these partitions. */
  Optional<Path> having(List<TopicPartition> partitions) {
    return lastWhole.filter(any -> Set.copyOf(inLastWhole).containsAll(partitions));
  }

  /** Those of all runs of this plan, the newest first. */
  List<Path> ofThisPlan() {
    return run.notes().noted(BACKUP).reversed().stream().map(line -> Path.of(line.text())).toList();
  }

  boolean isOfThisRun(Path backup) {
    return ofThisRun.contains(backup);
  }

  /** Whether the operator or a step of this run has said that the replicas are saved. */
  boolean areCopiesSaved() {
    return areCopiesSaved;
  }

  private Path newDirectory(String name) throws IOException {
    try {
      return Files.createTempDirectory(run.backupDirectory(), name + ".");
    } catch (IOException e) {
      throw new Stop(
          "no backup can be made in %s (%s). Set BACKUP_DIR to a directory with room for all replicas."
              .formatted(
                  run.backupDirectory(),
                  e instanceof NoSuchFileException ? "it does not exist" : OutputFile.reason(e)));
    }
  }

  <T> T withFreshCopies(List<TopicPartition> partitions, Use<T> use) throws IOException {
    Path copies = TemporaryFiles.directory(run.backupDirectory());
    try {
      Path fetched = copies.resolve("copies");
      Logdiff.Said said = logdiff.showProgress(logdiff.fetching(partitions, fetched));
      if (said.status() != 0) {
        said.lines().forEach(run.operator::warn);
      }
      return use.of(Files.createDirectories(fetched), said.status() == 0);
    } finally {
      TemporaryFiles.remove(copies);
    }
  }

  void saveCopies(Step step) throws IOException {
    pause.check();
    if (step.partitions().isEmpty()) {
      run.operator.show(step.text());
    } else if (!run.acts()) {
      run.operator.say(
          "It would fetch all replicas of %s into a new directory in %s (BACKUP_DIR)."
              .formatted(Lists.names(step.partitions()), run.backupDirectory()));
      areCopiesSaved = true;
    } else if (backUp(step.partitions()).isPresent()) {
      run.notes().markDone(SAVED);
    } else {
      run.operator.say("logdiff could not fetch every replica. Save the others by hand:");
      run.operator.show(step.text());
    }
    checkCopiesSaved();
  }

  void checkCopiesSaved() throws IOException {
    if (!areCopiesSaved && !run.notes().isDone(SAVED)) {
      run.operator.confirm("Are copies of all these replicas saved?");
    }
    run.notes().markDone(SAVED);
    areCopiesSaved = true;
  }

  void saveTransactions(Step step) throws IOException {
    export("transactions", logdiff.onCluster(List.of("export")), step);
  }

  void saveTails(Step step) throws IOException {
    Optional<String> logDirs =
        step.broker() == null ? Optional.empty() : run.variables.logDirsOf(step.broker());
    if (logDirs.isPresent()) {
      export("tails", List.of("export", logDirs.get()), step);
    } else {
      ByHand.confirmDone(run, step);
    }
  }

  private void export(String name, List<String> command, Step step) throws IOException {
    if (!run.acts()) {
      run.operator.say(
          "It would save them with logdiff export, in a new directory in %s (BACKUP_DIR)."
              .formatted(run.backupDirectory()));
      return;
    }
    Path directory = newDirectory(name);
    List<String> words = new ArrayList<>(command);
    words.addAll(step.exportOptions());
    words.addAll(List.of("--out", directory + "/"));
    if (logdiff.show(words) == 0) {
      run.log.add(BACKUP, "the " + name + " in " + directory);
      run.operator.say(
          "They are saved in %s. This step in %s says how to put them back."
              .formatted(directory, run.file.name()));
    } else {
      run.operator.say("logdiff could not save everything. Save the rest by hand:");
      ByHand.confirmDone(run, step);
    }
  }

  /** Exports the latest values of one broker's replicas from the backup. */
  void saveValues(Step step) throws IOException {
    if (!run.acts()) {
      run.operator.say(
          "It would export the values of %s on broker %s into the backup."
              .formatted(Lists.names(step.partitions()), step.broker()));
      return;
    }
    Optional<Path> made = having(step.partitions());
    Optional<Path> backup = made.isPresent() ? made : backUp(step.partitions());
    for (TopicPartition partition : step.partitions()) {
      if (backup.isEmpty() || !exportValues(backup.get(), partition, step.broker())) {
        run.operator.say(
            "The script could not export all values of %s. %s Save the values by hand:"
                .formatted(
                    partition,
                    backup.isEmpty()
                        ? "It has no backup of all replicas."
                        : "For the records of an open transaction, give --isolation read_uncommitted instead of --latest --skip-open."));
        pause.check();
        ByHand.confirmDone(run, step);
        return;
      }
    }
  }

  /** Only status 0 proves that the file has every value. */
  private boolean exportValues(Path backup, TopicPartition partition, int broker) {
    Path file = backup.resolve("%s.broker-%s.values.jsonl".formatted(partition, broker));
    run.operator.say(
        "Exporting the values of %s on broker %s to %s.".formatted(partition, broker, file));
    return logdiff.show(
            List.of(
                "export",
                backup.resolve("broker-" + broker).toString(),
                "--partition=" + partition,
                "--latest",
                "--skip-open",
                "--out",
                file.toString()))
        == 0;
  }
}
