package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.decide.SavedFile;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.gate.SavedSummary;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Logdiff;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * The values on which the replicas differ. Where no replica is proven correct, a rebuild rests on
 * this file and on the owners' answer.
 */
final class SavedValues {
  /** The file of a backup's disputed values has the backup's name, and this ending. */
  private static final String ENDING = ".disputed-values.jsonl";

  /** Marks that a rebuild may have removed values. */
  static final String REBUILDING = "rebuilding";

  private final Run run;
  private final Backups backups;
  private final Look look;
  private final Pause pause;
  private final Schemas schemas;
  private Optional<ValuesFile> given = Optional.empty();
  private Read read;

  /** A file is parsed once, because it can have a million keys. */
  record Read(ValuesFile file, SavedFile keys, SavedSummary summary) {}

  SavedValues(Run run, Backups backups, Look look, Pause pause, Schemas schemas) {
    this.look = look;
    this.run = run;
    this.backups = backups;
    this.pause = pause;
    this.schemas = schemas;
  }

  /** The file that this plan has noted, or that the operator has named. */
  Optional<ValuesFile> file() {
    return given.or(() ->
        run.state().values.lines().reversed().stream()
            .filter(line -> line.field(0).equals(run.plan.origin().planId()))
            .findFirst()
            .map(line ->
                new ValuesFile(Path.of(line.from(3).text()), line.field(1) + " " + line.field(2))));
  }

  void use(ValuesFile file) {
    given = Optional.of(file);
  }

  boolean areSaved() throws IOException {
    return file().isPresent() && file().get().isUnchanged();
  }

  /**
   * @throws BadInput if the file is not whole
   */
  Read read() throws IOException {
    return read(file().orElseThrow());
  }

  private Read read(ValuesFile file) throws IOException {
    if (read == null || !read.file().equals(file)) {
      SavedFile keys = new SavedFile(file.path());
      read = new Read(file, keys, SavedSummary.of(keys));
    }
    return read;
  }

  /** Days can pass before the answer, so each rebuild looks at the file again. */
  void checkUnchanged() throws IOException {
    if (run.acts() && (file().isPresent() || run.plan.needsSavedValues()) && !areSaved()) {
      throw new Stop(
          "%s is gone or has changed, so the rebuild does not begin. Run this again, which saves the disputed values again."
              .formatted(
                  file()
                      .map(each -> each.path().toString())
                      .orElse("the file of the saved values")));
    }
  }

  void saveStep(Step step) throws IOException {
    pause.check();
    List<TopicPartition> partitions = step.targets();
    if (areSaved()) {
      return;
    }
    if (!run.acts() && run.arguments.answers().isEmpty()) {
      run.operator.say(
          "It would write the keys on which the replicas of %s differ, with their values, into a file beside the backup."
              .formatted(Lists.names(partitions)));
      return;
    }
    if (file().isPresent() && restore(file().get(), partitions)) {
      return;
    }
    Optional<Path> backup = backups.having(partitions);
    if (backup.isEmpty() && canStillBackUp()) {
      backup = look.wholeBackupOf(partitions);
    }
    if (backup.isEmpty() && !run.plan.needsSavedValues()) {
      if (file().isPresent()) {
        throw new Stop(
            "the values cannot be saved again, because the rebuild has begun and its backup is gone too. Put the folder %s back, and run this again. To accept the replicas as they are, run this with --restore."
                .formatted(file().get().path().getParent()));
      }
      run.operator.say(
          "The script cannot fetch every replica, so it saves no keys now. Each rebuild says what is saved of its replicas.");
      return;
    }
    Read saved = backup.isPresent() ? saveFrom(backup.get(), step) : saveByHand(step);
    run.state()
        .values
        .add(
            List.of(
                Notes.Line.of(
                    run.plan.origin().planId(), saved.file().checksum(), saved.file().path())));
    run.log.add("backup", Figures.count(saved.keys().size(), "key") + " in " + saved.file().path());
    run.operator.say(
        "Keys with their values in %s: %s. Keep this file."
            .formatted(saved.file().path(), saved.keys().size()));
    long planned = step.saves().values().stream().mapToLong(Step.Saving::keys).sum();
    if (saved.keys().size() < planned) {
      run.operator.say(
          "The plan had %s. The replicas no longer differ on the others, as after a producer's new record or an earlier repair."
              .formatted(Figures.count(planned, "key")));
    }
  }

  private boolean canStillBackUp() {
    return run.plan.needsSavedValues()
        || !run.acts()
        || (!backups.areCopiesSaved() && !run.notes().isDone(REBUILDING));
  }

  private Read saveFrom(Path backup, Step step) throws IOException {
    run.operator.announce(); // a million keys take a while
    Read saved = write(backup, Path.of(backup + ENDING), step.targets());
    if (run.acts()) {
      Files.createDirectories(saved.file().journal());
    }
    Optional<String> shortfall = shortfall(saved, step);
    if (pause.isPausedElsewhere() && shortfall.isPresent()) {
      run.operator.confirm(
          "Only %s still differ, and another run may have paused compaction. If it was interrupted while it wrote keys, only its STATE_DIR and journal can finish that. Has no such run written keys?"
              .formatted(shortfall.get()));
    }
    return saved;
  }

  /**
   * Stops unless the file has each value in which the backup's replicas differ. Fetched copies can
   * prove a cause that the plan's evidence left open, and the rebuild must not depend on that.
   */
  private Read write(Path backup, Path file, List<TopicPartition> partitions) throws IOException {
    Path keyList = Path.of(backup + ".disputed-keys.txt");
    List<String> words = new Logdiff(run).comparing(partitions);
    FreshCopies.logDirs(backup).forEach(logDir -> words.add(logDir.toString()));
    words.addAll(
        List.of(
            "--quiet",
            "--disputed-keys",
            file.toString(),
            "--also-decided",
            "--keys",
            keyList.toString()));
    words.addAll(schemas.options());
    Logdiff.Said said = new Logdiff(run).capture(words);
    List<String> reasons = said.lines();
    if (said.status() != ExitStatus.NOT_DONE.code()
        && Files.isRegularFile(file)
        && Files.isRegularFile(keyList)
        && reasons.stream().noneMatch(line -> line.contains("list may be incomplete"))) {
      try (EvidenceView view = run.console.view().newRun()) {
        Read saved = read(ValuesFile.of(file));
        SavedSummary.checkAgainst(saved.keys(), FreshCopies.in(view, backup), keyList);
        return saved;
      } catch (BadInput e) {
        reasons = List.of(e.getMessage());
      }
    }
    throw new Stop(
        "logdiff could not write all disputed values to %s, so nothing is rebuilt. Run this again, or follow --plan by hand."
            .formatted(file),
        reasons);
  }

  /**
   * Only the earlier backup still has the values of a replica that was rebuilt since. The checksum
   * shows that this backup is whole. A file that somebody has edited stays, under another name.
   */
  private boolean restore(ValuesFile noted, List<TopicPartition> partitions) throws IOException {
    Path file = noted.path();
    Path backup = Path.of(file.toString().replace(ENDING, ""));
    Path again = run.work("values");
    if (Files.isDirectory(backup) && isWrittenAgain(backup, again, partitions, noted)) {
      if (Files.exists(file)) {
        Files.move(
            file,
            Files.createTempFile(file.getParent(), file.getFileName() + ".changed.", ""),
            StandardCopyOption.REPLACE_EXISTING);
      }
      Files.copy(again, file);
      run.operator.say(file + " was gone or had changed, and is written again from its backup.");
      return true;
    }
    run.operator.say(file + " is gone or has changed.");
    if (run.notes().isDone(REBUILDING)) {
      run.operator.say(
          "The rebuild has begun, so a new file may lack values of the earlier one. Decide the keys by the earlier file.");
    }
    return false;
  }

  private boolean isWrittenAgain(
      Path backup, Path file, List<TopicPartition> partitions, ValuesFile noted)
      throws IOException {
    try {
      return write(backup, file, partitions).file().checksum().equals(noted.checksum());
    } catch (Stop e) {
      e.reasons().forEach(run.operator::warn);
      return false;
    }
  }

  private Read saveByHand(Step step) throws IOException {
    run.operator.say(
        "The script cannot fetch every replica with logdiff. Save the values by hand:");
    run.operator.show(step.text());
    Path file =
        Path.of(run.operator.ask("", "Type the path of that file on this host:")).toAbsolutePath();
    if (!Files.isRegularFile(file)) {
      throw new Stop(
          "nothing is rebuilt without the file of the disputed values. Run this again when it is here.");
    }
    Read saved;
    try {
      saved = read(ValuesFile.of(file));
    } catch (BadInput e) {
      throw new Stop(
          "nothing is rebuilt without a whole file of the disputed values.",
          List.of(e.getMessage()));
    }
    Optional<String> shortfall = shortfall(saved, step);
    if (shortfall.isPresent()) {
      throw new Stop(
          "%s has only %s, so nothing is rebuilt. Write it from the copies that the plan was made from, or compare again for a new script."
              .formatted(file, shortfall.get()));
    }
    List<String> topics = Lists.topics(step.targets());
    saved
        .summary()
        .parts()
        .forEach((partition, part) -> {
          if (part.topicId() != null && topics.contains(partition.topic())) {
            run.picture.expect(partition.topic(), part.topicId());
          }
        });
    run.picture.describe();
    return saved;
  }

  /** Names the first partition whose rebuild waits for more keys than the file has. */
  private static Optional<String> shortfall(Read saved, Step step) {
    return step.saves().entrySet().stream()
        .filter(each -> each.getValue().required())
        .filter(each -> saved.summary().keysOf(each.getKey()) < each.getValue().keys())
        .findFirst()
        .map(each ->
            "%s of the %s keys of %s"
                .formatted(
                    saved.summary().keysOf(each.getKey()), each.getValue().keys(), each.getKey()));
  }
}
