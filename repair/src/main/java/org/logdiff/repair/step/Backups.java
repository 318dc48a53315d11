package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.io.file.PathUtils;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.closing.IncidentFolder;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.compare.script.Task;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Logdiff;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** The saves that logdiff makes before a step can destroy records. */
final class Backups {
  private static final String SAVED = "saved";
  private static final String BACKUP = IncidentFolder.BACKUP;

  private final Run run;
  private final Pause pause;
  private final Logdiff logdiff;

  private final Fetches fetches;
  private Optional<Path> lastWhole = Optional.empty();
  private List<TopicPartition> inLastWhole = List.of();
  private boolean areCopiesSaved;

  Backups(Run run, Pause pause, Fetches fetches) {
    this.run = run;
    this.pause = pause;
    this.fetches = fetches;
    logdiff = new Logdiff(run);
  }

  /** Fetches whole copies of all replicas into the repair's folder. A dry run keeps none. */
  Fetches.Fetched backUp(List<TopicPartition> partitions) throws IOException {
    Path backup =
        run.acts()
            ? run.folder.newDirectory(BACKUP)
            : run.removedAtEnd(run.folder.newDirectory("dry-run"));
    run.operator.say("Fetching all replicas into " + backup + ".");
    Fetches.Fetched fetched =
        fetches.into(backup, partitions, run.acts() ? logdiff.withMetadataLog() : List.of());
    if (fetched.isWhole()) {
      run.log.add(BACKUP, Lists.names(partitions) + " in " + backup);
      lastWhole = Optional.of(backup);
      inLastWhole = partitions;
    } else if (PathUtils.isEmptyDirectory(backup)) {
      Files.delete(backup);
    }
    return fetched;
  }

  /** The backup that this run has made of all these partitions. */
  Optional<Path> having(List<TopicPartition> partitions) {
    return lastWhole.filter(any -> Set.copyOf(inLastWhole).containsAll(partitions));
  }

  /** Whether the operator or a step of this run has said that the replicas are saved. */
  boolean areCopiesSaved() {
    return areCopiesSaved;
  }

  void saveCopies(Step step, Look look) throws IOException {
    pause.check();
    if (step.partitions().isEmpty()) {
      run.operator.show(step.text());
    } else if (!run.acts()) {
      run.operator.say(
          "It would fetch all replicas of %s into %s (BACKUP_DIR moves that folder), and go on only if they still differ as the plan has seen."
              .formatted(Lists.names(step.partitions()), run.folder.path()));
      areCopiesSaved = true;
    } else if (look.wholeBackupOf(step.partitions()).isPresent()) {
      run.notes().markDone(SAVED);
    } else {
      checkCanLook(step, look);
      run.operator.say("logdiff could not fetch every replica. Save the others by hand:");
      run.operator.show(step.text());
    }
    checkCopiesSaved();
  }

  /** A copy by hand is a save, but a reassignment also needs a look. */
  private void checkCanLook(Step step, Look look) {
    List<TopicPartition> unseen =
        run.plan.steps().stream()
            .filter(each -> each.task() == Task.REBUILD_BY_REASSIGNMENT)
            .flatMap(each -> each.targets().stream())
            .filter(each ->
                step.partitions().contains(each) && look.of(each).sight().brokers().isEmpty())
            .distinct()
            .toList();
    if (!unseen.isEmpty()) {
      throw new Stop(
          "logdiff could not fetch %s, and no replica is rebuilt without a backup. Run this again when the cause above is gone. BACKUP_DIR names another disk."
              .formatted(Lists.names(unseen)));
    }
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
          "It would save them with logdiff export, in a new directory in %s."
              .formatted(run.folder.path()));
      return;
    }
    Path directory = run.folder.newDirectory(name);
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
  void saveValues(Step step, Look look) throws IOException {
    if (!run.acts()) {
      run.operator.say(
          "It would export the values of %s on broker %s into the backup."
              .formatted(Lists.names(step.partitions()), step.broker()));
      return;
    }
    Optional<Path> backup = look.wholeBackupOf(step.partitions());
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
