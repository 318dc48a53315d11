package org.logdiff.repair.step;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.analysis.advice.plan.NeededFact;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.row.Row;
import org.logdiff.cli.row.RowReader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.gate.TombstoneCheck;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.KeyWriter;

/** Writes the tombstones that a script lists: all of them, or none. */
final class Deletion {
  private final Run run;
  private final Backups backups;
  private final Pause pause;
  private final Path journal;
  private final boolean isOfCandidates;

  /** What the checks have shown. No candidate is deleted without the facts that it needs. */
  private final Set<NeededFact> facts = EnumSet.noneOf(NeededFact.class);

  Deletion(Run run, Backups backups, Pause pause, Path journal) {
    this.pause = pause;
    this.run = run;
    this.backups = backups;
    this.journal = journal;
    isOfCandidates = run.plan.kind() == RepairPlan.Kind.MISDIRECTED;
  }

  void established(NeededFact fact) {
    facts.add(fact);
  }

  /** The step of a plan. */
  static void step(Run run, Backups backups, Look look, Pause pause, Step step) throws IOException {
    Path rows = run.work("rows-of-step");
    Set<TopicPartition> partitions = Set.copyOf(step.partitions());
    long keys = 0;
    try (RowReader listed = new RowReader(run.file.list(Listing.KEYS));
        Writer out = Files.newBufferedWriter(rows)) {
      for (Row row = listed.take(); row != null; row = listed.take()) {
        if (partitions.contains(row.partition())) {
          out.write(row.line() + "\n");
          keys++;
        }
      }
    }
    run.operator.say("  " + keys + " keys, which are listed in this script");
    run.operator.confirm(
        "Kafka has no conditional write. Are the producers of these keys stopped?");
    pause.check();
    look.at(step.partitions());
    new Deletion(run, backups, pause, journalOfPlan(run)).write(rows);
  }

  /** An interrupted run of an earlier release has its journal outside the repair's folder. */
  private static Path journalOfPlan(Run run) {
    String name = "tombstones." + run.notes().planId() + ".journal";
    return run.state().allJournals().stream()
        .filter(each -> each.endsWith(name))
        .findFirst()
        .orElse(run.folder.path().resolve(name));
  }

  /**
   * @return the partitions of the rows
   */
  List<TopicPartition> write(Path rows) throws IOException {
    List<TopicPartition> partitions = partitionsIn(rows);
    if (partitions.isEmpty()) {
      return partitions;
    }
    KeyWrites.confirmReaders(run, run.plan.deletions().streamsReaders());
    Map<TopicPartition, Long> searched = new LinkedHashMap<>(run.plan.deletions().searchedUpTo());
    Optional<Path> backup = run.acts() ? Optional.of(backUp(partitions)) : Optional.empty();
    if (backup.isPresent()) {
      searched.putAll(passGate(rows, backup.get()));
    }
    Path watched = isOfCandidates ? withOtherSerializations(rows) : rows;
    run.picture.checkAllInSync(
        Stream.concat(partitions.stream(), searched.keySet().stream()).distinct().toList());
    checkAllSearched();
    established(NeededFact.ALL_REPLICAS_IN_ISR);
    if (run.writer(journal).countNewValues(watched, searched) > 0) {
      throw new Stop(
          "these keys were written since the comparison. No tombstone was written. %s for a new script."
              .formatted(isOfCandidates ? "Run logdiff key again" : "Compare again"));
    }
    established(NeededFact.NO_NEWER_VALUE);
    if (!run.acts()) {
      run.operator.say("None of these keys was written since the comparison.");
      return partitions;
    }
    if (isOfCandidates && !facts.containsAll(NeededFact.TO_DELETE_CANDIDATES)) {
      throw new IllegalStateException("a check before the deletion of candidates was skipped");
    }
    if (Files.size(run.work("released")) > 0) {
      showWayBack(backup.orElseThrow()); // before the writes, which a kill can interrupt
    }
    pauseIfAllowed(Lists.topics(partitions));
    run.state().rememberJournal(journal);
    KeyWrites.writeRows(run, journal, run.work("released"), KeyWriter.TOMBSTONES_JOB);
    if (isOfCandidates && run.writer(journal).countNewValues(watched, searched) > 0) {
      throw new Stop(
          "a producer wrote these keys while the tombstones were written. The topic has their new values, but a store that is filled from all partitions may have lost them. Have the application write them again.");
    }
    return partitions;
  }

  /** The tombstones are also the repair for a cluster that lets nobody change a setting. */
  private void pauseIfAllowed(List<String> topics) throws IOException {
    try {
      pause.extendTo(
          Lists.those(
              topics,
              topic ->
                  run.picture.topics().get(topic).allowed().contains(AclOperation.ALTER_CONFIGS)));
    } catch (ClusterFailure e) {
      if (!e.isRefusal()) {
        throw e;
      }
      run.operator.warn("Compaction goes on while the tombstones are written: " + e.getMessage());
    }
  }

  static List<TopicPartition> partitionsIn(Path rows) throws IOException {
    Set<TopicPartition> partitions = new LinkedHashSet<>();
    try (RowReader reader = new RowReader(rows)) {
      for (Row row = reader.take(); row != null; row = reader.take()) {
        partitions.add(row.partition());
      }
    }
    return List.copyOf(partitions);
  }

  private Path backUp(List<TopicPartition> partitions) throws IOException {
    if (backups.having(partitions).isEmpty()) {
      backups.backUp(partitions);
    }
    return backups
        .having(partitions)
        .orElseThrow(() -> new Stop("the backup is not complete, so no tombstone was written."));
  }

  /** The gate saves the values, shows the change, and releases the writer's rows. */
  private Map<TopicPartition, Long> passGate(Path rows, Path backup) throws IOException {
    Map<TopicPartition, Long> searched;
    run.picture.describe();
    try (EvidenceView view = run.console.view().newRun()) {
      searched =
          new TombstoneCheck(
                  run.plan.deletions().chosenBy(),
                  run.picture.topics(),
                  run.plan.origin().partitionsAtCreation(),
                  run.operator::say)
              .run(
                  rows,
                  FreshCopies.in(view, backup),
                  backup,
                  Files.isDirectory(journal),
                  run.work("released"));
    } catch (BadInput e) {
      throw new Stop("no tombstone was written.", List.of(e.getMessage()));
    }
    if (run.operator.isAttended() && !run.operator.approves("this change")) {
      throw new Stop("the change is not approved, so no tombstone was written.");
    }
    established(NeededFact.BACKUP_IS_COMPLETE);
    return searched;
  }

  private void showWayBack(Path backup) {
    // Beside the journal, the saved values pass for that journal's own.
    String saved = PosixShell.word(journal.toString().replaceFirst("\\.journal$", "") + ".jsonl");
    run.operator.say(
        "To undo the change of all keys: cp %s %s && { %s %s --quiet --plan-script undo.sh || [ $? = 1 -o $? = 3 ]; } && bash undo.sh --execute --write-keys %s --put-back-all %s"
            .formatted(
                PosixShell.word(backup + ".jsonl"),
                saved,
                PosixShell.word(run.variables.logdiffProgram()),
                PosixShell.path(backup),
                saved,
                run.address().operands().stream()
                    .map(PosixShell::word)
                    .collect(Collectors.joining(" "))));
    run.operator.say(
        "To put only one value back, write --put-back KEY in place of --put-back-all.");
  }

  /**
   * A tombstone also deletes the key in the stores and databases that consumers fill from all
   * partitions. So a new value stops the script in any partition, and in any known serialization.
   */
  private Path withOtherSerializations(Path rows) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(rows, ISO_8859_1));
    lines.addAll(Files.readAllLines(run.file.list(Listing.OTHER_SERIALIZATIONS), ISO_8859_1));
    lines.sort(null);
    return Files.write(run.work("watched"), lines, ISO_8859_1);
  }

  private void checkAllSearched() {
    Set<TopicPartition> searched = run.plan.deletions().searchedUpTo().keySet();
    for (TopicPartition other :
        Lists.except(run.picture.partitionsOf(Lists.topics(searched)), searched)) {
      throw new Stop(
          other.topic()
              + " has partitions that logdiff has not searched. Run logdiff key again, with all partitions.");
    }
  }
}
