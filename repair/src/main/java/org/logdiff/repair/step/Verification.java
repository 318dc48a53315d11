package org.logdiff.repair.step;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.ScriptFile;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Logdiff;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/** Shows that the replicas are consistent and complete, before any change is undone. */
final class Verification {
  /** Marks a plan whose repair a comparison has proven. */
  static final String COMPARED = "compared";

  private final Run run;
  private final Postponement postponement;

  /** Those that this run has compared; empty until it has. */
  private Optional<List<TopicPartition>> compared = Optional.empty();

  Verification(Run run, Postponement postponement) {
    this.run = run;
    this.postponement = postponement;
  }

  /** A step without partitions needs the brokers' files. */
  void compareStep(Step step) throws IOException {
    run.operator.show(step.text());
    check(!step.partitions().isEmpty());
  }

  void check() throws IOException {
    check(true);
  }

  /** The next check compares again. */
  void forget() {
    compared = Optional.empty();
  }

  /** Covers the partitions of all rounds, and counts for this run only. */
  private void check(boolean canFetch) throws IOException {
    if (compared.isPresent()) {
      return;
    }
    List<TopicPartition> repaired =
        Stream.concat(
                run.plan.rounds().repaired().stream(), run.state().repairing.partitions().stream())
            .filter(each ->
                run.picture.topics().containsKey(each.topic()) && postponement.isFinished(each))
            .distinct()
            .sorted(
                Comparator.comparing(TopicPartition::topic)
                    .thenComparing(TopicPartition::partition))
            .toList();
    checkReplication(Lists.topics(repaired));
    if (run.acts() && !repaired.isEmpty()) {
      run.picture.checkAllInSync(repaired);
    }
    if (!canFetch || repaired.isEmpty() || !areConsistent(repaired)) {
      run.operator.confirm(
          "The script could not show that the replicas are consistent. Does a comparison of fresh copies find them so?"
              + (repaired.isEmpty()
                  ? ""
                  : repaired.stream()
                      .map(Object::toString)
                      .collect(Collectors.joining(", ", " It must cover ", "."))));
    }
    markCompared();
    compared = Optional.of(repaired);
  }

  void markCompared() throws IOException {
    if (!postponement.hasHeldBack()) {
      run.notes().markDone(COMPARED);
    }
  }

  /** Stops if the comparison finds errors, and leaves the script of the next round. */
  private boolean areConsistent(List<TopicPartition> partitions) throws IOException {
    if (!run.acts()) {
      run.operator.say(
          "It would compare %s with logdiff, and go on only if the replicas are consistent."
              .formatted(Lists.names(partitions)));
      return true;
    }
    Path next = Path.of(run.file.name().replaceFirst("\\.sh$", "") + ".next.sh");
    Path written = Files.createDirectories(run.work("next")).resolve(next.getFileName());
    int status = compare(run, partitions, List.of("--plan-script", written.toString()));
    if (status == 0 && !run.state().paused.isEmpty()) {
      run.operator.say(
          "The script ends its pause itself, so leave out any command above that does that.");
    }
    if (status != 1) {
      return status == 0;
    }
    try {
      Path lists = Path.of(written + ScriptFile.LISTS_ENDING);
      if (Files.exists(lists)) {
        Files.copy(
            lists, next.resolveSibling(lists.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
      Files.copy(written, next, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new Stop(
          "the comparison still finds errors. Compare again with --plan-script for the next round.");
    }
    throw new Stop(
        "the comparison still finds errors. The next round is in "
            + next
            + ": read it, and run it in the same way.");
  }

  /**
   * It updates the state file that the plan came from, which ends the alerts of a proven repair.
   *
   * @return logdiff's exit status
   */
  static int compare(Run run, List<TopicPartition> partitions, List<String> options)
      throws IOException {
    List<String> words = new ArrayList<>(List.of("compare", "--require-all-replicas"));
    words.addAll(Logdiff.selection(partitions));
    String stateFile = run.variables.get("LOGDIFF_STATE").orElse(run.plan.origin().stateFile());
    if (!stateFile.isEmpty() && !stateFile.equals("none")) {
      Path file = Path.of(stateFile).toAbsolutePath();
      if (Files.isRegularFile(file)
          && Files.isWritable(file)
          && Files.isWritable(file.getParent())) {
        words.add("--state=" + stateFile);
      } else {
        run.operator.say(
            "The state file %s is not here, or you may not write to it, so its findings stay until a run with that file compares these partitions. LOGDIFF_STATE can name the file."
                .formatted(stateFile));
      }
    }
    Path known = run.file.list(Listing.KNOWN_FINDINGS);
    if (Files.size(known) > 0) {
      words.addAll(List.of("--known", known.toString()));
    }
    words.addAll(run.plan.origin().statements());
    words.addAll(options);
    run.operator.say("Comparing the replicas on the running brokers.");
    Logdiff logdiff = new Logdiff(run);
    return logdiff.show(logdiff.onCluster(words));
  }

  /** A pause that no script has noted may protect any partition of its topic. */
  void checkOtherPartitions(List<String> topics) throws IOException {
    List<TopicPartition> others =
        Lists.except(run.picture.partitionsOf(topics), compared.orElse(List.of()));
    if (others.isEmpty()) {
      return;
    }
    if (!run.acts()) {
      run.operator.say(
          "It would first compare " + Lists.names(others) + ", which the pause may protect too.");
    } else if (compare(run, others, List.of()) != 0) {
      run.operator.confirm(
          "The pause may also protect %s, and the script could not show that those replicas are consistent. Does a comparison of fresh copies find them so?"
              .formatted(Lists.names(others)));
    }
  }

  /**
   * Stops for a partition that has fewer replicas than before the repair. The answer is not yes,
   * which a pipe may give to every question.
   */
  void checkReplication(Collection<String> topics) throws IOException {
    Map<TopicPartition, List<Integer>> reduced = run.state().replicas.listsOf(topics);
    // A dry run leaves an interrupted rebuild as it is, but a real run would have finished it.
    run.state().rebuild.partitions().forEach(reduced::remove);
    Predicate<Map.Entry<TopicPartition, List<Integer>>> isWhole =
        each -> run.picture.of(each.getKey()).replicas().size() >= each.getValue().size();
    if (!reduced.isEmpty()) {
      run.picture.lookUntil(() -> reduced.entrySet().stream().allMatch(isWhole));
    }
    reduced.entrySet().removeIf(isWhole);
    if (reduced.isEmpty()) {
      return;
    }
    run.operator.say("These partitions have fewer replicas than before the repair:");
    Map<TopicPartition, List<Integer>> present = new LinkedHashMap<>();
    reduced.forEach((partition, earlier) -> {
      present.put(partition, run.picture.of(partition).replicas());
      run.operator.say(
          "  %s: %s instead of %s"
              .formatted(partition, Lists.ids(present.get(partition)), Lists.ids(earlier)));
    });
    if (!run.acts() || !isLowerFactorAccepted(reduced)) {
      throw new Stop(
          "replicas of "
              + Lists.names(reduced.keySet())
              + " are missing. Add them, and run this again.");
    }
    run.state().replicas.forget(line -> reduced.containsKey(line.partition()));
    run.state().replicas.rememberLists(present);
  }

  private boolean isLowerFactorAccepted(Map<TopicPartition, List<Integer>> earlier)
      throws IOException {
    Path file = run.state().directory.resolve("earlier-replicas.json");
    ObjectNode lists = JsonNodeFactory.instance.objectNode().put("version", 1);
    ArrayNode partitions = lists.putArray("partitions");
    earlier.forEach((partition, replicas) ->
        replicas.forEach(
            partitions
                    .addObject()
                    .put("topic", partition.topic())
                    .put("partition", partition.partition())
                    .putArray("replicas")
                ::add));
    Files.writeString(file, lists + "\n");
    run.operator.say(
        "A new replica copies the leader. While these brokers run and a correct replica leads, this command adds them again:");
    run.operator.say(
        "  kafka-reassign-partitions.sh --bootstrap-server %s%s --execute --additional --reassignment-json-file %s"
            .formatted(
                PosixShell.word(run.address().server()),
                run.address()
                    .propertiesFile()
                    .map(each -> " --command-config " + PosixShell.word(each))
                    .orElse(""),
                PosixShell.path(file)));
    return run.operator
        .ask("", "Type accept to keep the lower replication factor, or anything else to stop:")
        .equals("accept");
  }
}
