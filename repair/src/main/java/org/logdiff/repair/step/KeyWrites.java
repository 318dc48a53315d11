package org.logdiff.repair.step;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.cli.closing.RepairEvent;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.row.Row;
import org.logdiff.cli.row.RowReader;
import org.logdiff.repair.gate.KeyGate;
import org.logdiff.repair.gate.Passage;
import org.logdiff.repair.gate.SavedSummary;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.KeyWriter;

/** Writes the keys that the gate has released, and verifies them on all replicas. */
final class KeyWrites {
  private static final String ARE_READERS_STOPPED =
      "Are they stopped, and will they start again only with empty state directories? A table without a changelog (topology.optimization) must be restored while a replica leads that did not have the deleted keys.";

  /** A follower learns the high watermark with its next fetch. */
  private static final long FOLLOWER_LAG_MS = 1_000;

  private final Run run;
  private final SavedValues values;
  private final Look look;
  private final Proof proof;
  private final Gatekeeper gate;
  private final Pause pause;
  private final Set<TopicPartition> writtenBeforeRebuild = new HashSet<>();
  private final Set<String> stoppedReaders = new HashSet<>();

  KeyWrites(Run run, SavedValues values, Look look, Proof proof, Gatekeeper gate, Pause pause) {
    this.run = run;
    this.values = values;
    this.look = look;
    this.proof = proof;
    this.gate = gate;
    this.pause = pause;
  }

  /**
   * A replica that is dropped can be the only one that has a key as it is decided. Afterwards no
   * comparison would show that key, so a run that stopped there would lose the decision.
   */
  void writeBeforeDropping(Collection<TopicPartition> dropped) throws IOException {
    if (!run.acts() || Collections.disjoint(dropped, awaitingRecords())) {
      return;
    }
    askAgain();
    gate.approve();
    Passage passage = gate.passage().orElseThrow();
    run.picture.look();
    for (TopicPartition partition : Lists.those(awaitingRecords(), dropped::contains)) {
      new RebuildChecks(run)
          .checkSourceLeads(partition, passage.routes().get(partition).route().sources());
      if (!takesWrites(partition)) {
        throw new Stop(
            "the decided keys of %s must be written before its rebuild, but its ISR is smaller than min.insync.replicas. Bring another replica into the ISR, or lower min.insync.replicas meanwhile, and run this again."
                .formatted(partition));
      }
    }
    // All at once, because each look at the keys is a pass over the whole file.
    List<TopicPartition> due =
        Lists.those(
            awaitingRecords(),
            each -> {
              Route route = passage.routes().get(each).route();
              return !route.rebuilt().isEmpty()
                  && route.sources().contains(run.picture.of(each).leader())
                  && takesWrites(each);
            });
    if (!due.isEmpty()) {
      run.operator.say(
          "The decided keys of %s are written before the rebuild.".formatted(Lists.names(due)));
      confirmReaders(run, Lists.except(passage.readers(), stoppedReaders));
      stoppedReaders.addAll(passage.readers());
      send(due, rowsOf(passage.rows(), Set.copyOf(due)));
      writtenBeforeRebuild.addAll(due);
    }
  }

  private List<TopicPartition> awaitingRecords() {
    return Lists.except(
        gate.passage().map(Passage::written).orElse(List.of()), writtenBeforeRebuild);
  }

  private boolean takesWrites(TopicPartition partition) {
    return run.picture.of(partition).isr().size()
        >= run.picture.topics().get(partition.topic()).minInSyncReplicas();
  }

  private Path rowsOf(Path all, Set<TopicPartition> partitions) throws IOException {
    Path some = run.work("decided-before-rebuild");
    try (RowReader rows = new RowReader(all);
        Writer out = Files.newBufferedWriter(some, StandardCharsets.ISO_8859_1)) {
      for (Row row = rows.take(); row != null; row = rows.take()) {
        if (partitions.contains(row.partition())) {
          out.write(row.line() + "\n");
        }
      }
    }
    return some;
  }

  /** Rebuilds can take hours, so the gate looks again. */
  private void askAgain() throws IOException {
    if (!values.areSaved()) {
      throw new Stop(
          values.file().orElseThrow().path()
              + " is gone or has changed, so no key is written. If you have moved it, put it back. Then run this again.");
    }
    expectProof();
    gate.ask();
  }

  /** Writes the keys of the other partitions, and verifies all. */
  void finish() throws IOException {
    gate.beginStep();
    if (gate.hasRowsToWrite()) {
      askAgain();
    } else if (!run.acts() && gate.passage().filter(each -> !each.routes().isEmpty()).isEmpty()) {
      run.operator.say("It would write keys only where no replica has all that was decided.");
      return;
    }
    write(ARE_READERS_STOPPED);
    stoppedReaders.clear();
  }

  /** The written keys count as newer records, and all others must stay as a source has them. */
  private void expectProof() throws IOException {
    if (!run.acts() || run.notes().isDone(Verification.COMPARED)) {
      return;
    }
    Passage passage = gate.passage().orElseThrow();
    look.at(passage.written());
    Map<TopicPartition, List<Integer>> sources = new LinkedHashMap<>();
    for (TopicPartition partition : passage.written()) {
      Set<Integer> routed = passage.routes().get(partition).route().sources();
      sources.put(partition, Lists.those(look.of(partition).sight().brokers(), routed::contains));
      if (sources.get(partition).isEmpty()) {
        throw new Stop(
            "the backup lacks the replicas of %s on the brokers %s, so no key is written. Run this again when logdiff can fetch them."
                .formatted(partition, Lists.ids(routed)));
      }
    }
    proof.expect(sources, look);
  }

  /** Empty if there was no key to write. */
  private Optional<KeyWriter.Outcome> write(String aboutReaders) throws IOException {
    gate.approve();
    if (!gate.hasRowsToWrite()) {
      return Optional.empty();
    }
    Passage passage = gate.passage().orElseThrow();
    confirmReaders(run, Lists.except(passage.readers(), stoppedReaders), aboutReaders);
    run.picture.checkAllInSync(passage.written());
    KeyWriter.Outcome outcome = send(passage.written(), passage.rows());
    if (run.acts()) {
      run.operator.say("Verifying the keys on all replicas.");
      run.outside.sleep(FOLLOWER_LAG_MS);
      if (!gate.verify(passage.written(), outcome.expiredOffsets())) {
        throw new Stop(
            "the keys are written, but the script could not show that every replica serves them. Run this again, or compare again for a new script.");
      }
      run.log.add(
          RepairEvent.PROVEN,
          "Every replica of %s serves the written keys as they were decided, or a newer record."
              .formatted(Lists.names(passage.written())));
    }
    return Optional.of(outcome);
  }

  private KeyWriter.Outcome send(List<TopicPartition> partitions, Path rows) throws IOException {
    pause.extendTo(Lists.topics(partitions));
    pause.check();
    run.state().rememberJournal(gate.journal());
    return writeRows(run, gate.journal(), rows, values.file().orElseThrow().id());
  }

  static KeyWriter.Outcome writeRows(Run run, Path journal, Path rows, String job)
      throws IOException {
    KeyWriter writer = run.writer(journal);
    KeyWriter.Outcome outcome = run.acts() ? writer.write(rows, job) : writer.dryRun(rows, job);
    if (run.acts() && outcome.openKeys() > 0) {
      throw new Stop(
          "the other keys are written, but those of an open transaction may still need their records. Run this again when that transaction has ended; logdiff txns shows it.");
    }
    return outcome;
  }

  static void confirmReaders(Run run, List<String> applications) throws IOException {
    confirmReaders(run, applications, ARE_READERS_STOPPED);
  }

  private static void confirmReaders(Run run, List<String> applications, String question)
      throws IOException {
    if (!applications.isEmpty()) {
      run.operator.confirm(
          "These Kafka Streams applications read the keys: "
              + String.join(", ", applications)
              + ". "
              + question);
    }
  }

  /** A sample decides no key, so its partitions are not offered. */
  void offer(Step step) throws IOException {
    List<TopicPartition> offered =
        Lists.except(step.partitions(), run.notes().notedPartitions(Gatekeeper.SAMPLED));
    List<TopicPartition> sampled = Lists.except(step.partitions(), offered);
    if (!sampled.isEmpty()) {
      run.operator.say(
          "The answer none has decided no key of %s, so this step writes none there, and consumers keep what they have stored. To correct that, have the table of this command filled in: %s"
              .formatted(Lists.names(sampled), commandFor(Lists.topics(sampled))));
    }
    if (offered.isEmpty()) {
      return;
    }
    boolean hasNoKeys =
        values.areSaved() && offered.stream().mapToLong(values.read().summary()::keysOf).sum() == 0;
    if (hasNoKeys && !pause.isPausedElsewhere()) {
      return;
    }
    run.operator.show(step.text());
    if (!run.acts()) {
      run.operator.say("It would ask whether to do that, and go on in either case.");
      return;
    }
    if (!values.areSaved()) {
      run.operator.say(
          "These keys are not written. To write them later, compare the backup with --disputed-keys FILE --also-decided, and run: "
              + run.command(List.of("--write-keys", "FILE")));
      return;
    }
    if (hasNoKeys) {
      run.operator.say(
          "No key is written, because this run's backup shows none that differs. An earlier run may have removed the wrong replica before that. If consumers can have stored wrong data, take that run's file backup.disputed-values.jsonl, and not this run's empty one. This command writes its keys, and may first ask which of them should exist: "
              + run.command(List.of("--write-keys", "FILE")));
      return;
    }
    gate.select(offered, KeyGate.Writes.ALL);
    gate.offer();
    if (run.operator.wantsOfferedWrites()) {
      gate.ask();
      List<String> running = Lists.those(Lists.topics(offered), topic -> !pause.isPaused(topic));
      write("Have they restored their stores since the repair?");
      pause.endAfterWrites(running);
    } else {
      offered.forEach(each -> run.log.add(RepairEvent.NOT_WRITTEN, each.toString()));
      run.operator.say(
          "These keys are not written. To write them later: " + commandFor(Lists.topics(offered)));
    }
  }

  /** The command that works on the saved file again. */
  private String commandFor(List<String> onlyNames, String... options) {
    List<String> words =
        new ArrayList<>(List.of("--write-keys", values.file().orElseThrow().path().toString()));
    onlyNames.forEach(name -> words.addAll(List.of("--only", name)));
    words.addAll(List.of(options));
    return run.command(words);
  }

  private String wayBack(String... options) {
    return commandFor(run.arguments.onlyNames(), options);
  }

  /** For the end of a run that has decided keys. */
  void showWayBack() throws IOException {
    if ((run.notes().noted(Gatekeeper.ROUTE).isEmpty() && !gate.hasRowsToWrite())
        || !values.areSaved()
        || Files.size(values.file().orElseThrow().path()) == 0) {
      return;
    }
    run.notes().noted(Questions.UNCHECKED).reversed().stream()
        .findFirst()
        .filter(line -> !line.field(0).equals("0"))
        .ifPresent(line ->
            run.operator.say(
                "The answer none covered a sample: nobody checked " + line.text() + "."));
    if (run.arguments.putBack().isEmpty() && !run.arguments.putsBackAll()) {
      run.operator.say("To undo the change of all keys: " + wayBack("--put-back-all"));
    }
    run.operator.say(
        "If a decision was wrong, run this again with a corrected table or list after --decisions. To put one value back: "
            + wayBack("--put-back", "KEY"));
  }

  /** For --write-keys and --put-back, which do no step of the plan. */
  void onlyWrite() throws IOException {
    List<String> answers = run.arguments.answers();
    selectSavedFile();
    gate.ask(answers, run.arguments.putsBackAll());
    Passage passage = gate.passage().orElseThrow();
    if (run.arguments.putsBackAll() && passage.needsApproval() && answers.isEmpty()) {
      run.operator.say(
          "To put back only what fits a list of the keys that exist today, run this instead: "
              + wayBack("--put-back-all", "--decisions", "TOPIC=FILE"));
    }
    if (!passage.undecided().isEmpty()) {
      String again = wayBack("--decisions", "FILE");
      run.operator.say("Then run: " + (run.acts() ? again : again.replace(" --execute", "")));
      if (run.acts()) {
        run.operator.leaveOut("the undecided keys.");
      }
    }
    // The plan checks an answer with this dry run, also while a wrong replica must stay stopped.
    if (!run.acts() && !answers.isEmpty()) {
      if (!passage.refuted().isEmpty() && passage.undecided().isEmpty()) {
        refuseRebuildByHand(passage.refuted());
        return;
      } else if (!run.picture.areAllInSync(gate.gated())) {
        gate.approve();
        run.operator.say(
            "No key can be written until all replicas are in the ISR. Start no broker for that before the plan says so.");
        sayNothingChanged();
        return;
      }
    }
    Optional<KeyWriter.Outcome> outcome;
    try {
      outcome =
          write(
              "Have they restored their stores since the repair, or are they stopped until they do?");
    } finally {
      pause.endAfterWrites(
          Lists.except(run.state().paused.topics(), run.state().repairing.topics()));
    }
    if (outcome.isPresent() && !run.arguments.putsBackAll() && run.arguments.putBack().isEmpty()) {
      passage.written().forEach(each -> run.log.add(RepairEvent.WRITTEN, each.toString()));
    }
    if (outcome.isEmpty()) {
      run.operator.say("There is no key to write.");
    }
    if (run.arguments.putBack().isPresent()
        && outcome
            .filter(each -> !each.hasSkipped() && each.expiredOffsets().isEmpty())
            .isEmpty()) {
      throw new Stop(
          "the saved value is not put back, because the key has a newer record, or retention has passed it.");
    }
    sayNothingChanged();
  }

  private void sayNothingChanged() {
    if (!run.acts()) {
      run.operator.say("Nothing was changed. Add --execute to write the decided keys.");
    }
  }

  private void refuseRebuildByHand(List<TopicPartition> refuted) {
    run.operator.say(
        "DO NOT REBUILD %s BY HAND: the answer shows that a replica which the plan copies is wrong."
            .formatted(Lists.names(refuted)));
    run.operator.say(
        "This script rebuilds from a replica that is right, or else writes the keys. Run it instead of the remaining steps: "
            + run.command(
                run.arguments.answers().stream()
                    .flatMap(answer -> Stream.of("--decisions", answer))
                    .toList()));
    run.operator.noteOmission();
  }

  /**
   * Makes the partitions of a saved file those of the run. What the plan has proven holds only for
   * the file that its own run has saved. A topic keeps the plan's id if the file has none.
   */
  private void selectSavedFile() throws IOException {
    if (run.arguments.savedValues().isEmpty() && !values.areSaved()) {
      throw new Stop(
          "this script has no saved values here. Name their file with --write-keys FILE.");
    }
    Optional<ValuesFile> noted = values.file();
    ValuesFile file =
        ValuesFile.of(run.arguments.savedValues().orElseGet(() -> noted.orElseThrow().path()));
    boolean isOwn = noted.filter(each -> each.checksum().equals(file.checksum())).isPresent();
    if (!isOwn) {
      run.forgetPlan();
    }
    values.use(file);
    Map<String, String> plannedIds = run.plan.origin().topicIds();
    Map<TopicPartition, SavedSummary.Part> parts;
    try {
      parts =
          values
              .read()
              .summary()
              .select(
                  run.arguments.onlyNames(), plannedIds.keySet(), file.path(), run.operator::say);
    } catch (BadInput e) {
      throw new Stop("no key is written.", List.of(e.getMessage()));
    }
    Set<TopicPartition> planned = Set.copyOf(run.plan.gatedPartitions());
    Map<TopicPartition, Gatekeeper.Known> known = new LinkedHashMap<>();
    run.picture.expectOnly(Map.of());
    parts.forEach((partition, part) -> {
      Optional<RepairPlan.Keys> keys =
          Optional.of(partition).filter(planned::contains).map(run.plan.keys()::get);
      known.put(
          partition,
          isOwn && keys.isPresent()
              ? Gatekeeper.Known.of(keys.get())
              : new Gatekeeper.Known(
                  part.endOffset(), List.of(), keys.map(RepairPlan.Keys::scopeWithoutProposals)));
      run.picture.expect(
          partition.topic(),
          Objects.requireNonNullElse(
              part.topicId(), plannedIds.getOrDefault(partition.topic(), RepairPlan.UNKNOWN)));
    });
    run.picture.checkTopics();
    gate.select(known, KeyGate.Writes.ALL);
  }
}
