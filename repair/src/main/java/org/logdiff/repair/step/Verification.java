package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Has the replicas proven, and shows that they are consistent, before any change is undone. */
final class Verification {
  /** Marks a plan whose repair a comparison has proven. */
  static final String COMPARED = "compared";

  private final Run run;
  private final Postponement postponement;
  private final Fetches fetches;
  private final Proof proof;
  private final Comparisons comparisons;

  /** Those that this run has compared; empty until it has. */
  private Optional<List<TopicPartition>> compared = Optional.empty();

  private boolean isShownByLogdiff;

  Verification(Run run, Postponement postponement, Fetches fetches, Proof proof) {
    this.fetches = fetches;
    this.proof = proof;
    comparisons = new Comparisons(run);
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
    if (compared.isPresent() && !hasReplicaReturned()) {
      return;
    }
    List<TopicPartition> repaired =
        Stream.of(
                run.plan.rounds().repaired(),
                run.state().repairing.partitions(),
                run.state().unproven.partitions())
            .flatMap(List::stream)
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
      fetches.watchAnew(repaired);
    }
    List<TopicPartition> uncompared = Lists.except(repaired, prove(proof.awaitedOf(repaired)));
    isShownByLogdiff = canFetch && !repaired.isEmpty() && areConsistent(uncompared);
    if (!isShownByLogdiff) {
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

  /** A replica that has been away since the comparison may no longer be as it was compared. */
  private boolean hasReplicaReturned() {
    if (!run.acts()) {
      return false;
    }
    List<TopicPartition> partitions =
        Lists.those(compared.orElseThrow(), each -> run.picture.find(each).isPresent());
    return run.picture.areAllInSync(partitions)
        && partitions.stream()
            .anyMatch(each -> run.isrs.hasChanged(each, run.picture.of(each).replicas()));
  }

  /** For the end of a run. */
  void checkAgainIfReplicaReturned() throws IOException {
    if (compared.isPresent()) {
      check();
    }
  }

  /**
   * Stops if the proof fails.
   *
   * @return the partitions whose copies have also shown that they are consistent
   */
  private List<TopicPartition> prove(List<TopicPartition> partitions) throws IOException {
    if (!run.acts() || partitions.isEmpty()) {
      return List.of();
    }
    run.operator.say(
        "Fetching all replicas of %s, to prove that they serve what the backup has."
            .formatted(Lists.names(partitions)));
    Fetches.Fetched present = fetches.temporarily(partitions);
    if (!present.isWhole()) {
      throw new Stop(
          "logdiff could not fetch every replica, so the repair is not proven. Run this again when it can.");
    }
    Optional<Proof.Failure> failure = proof.prove(partitions, present.directory());
    if (failure.isPresent()) {
      checkIsOwn(proof.awaitedOf(partitions));
    }
    boolean areEqual = comparisons.areConsistent(present.directory(), partitions);
    if (failure.isPresent()) {
      failure.get().lines().forEach(run.operator::warn);
      stopAfter(failure.get(), areEqual, partitions);
    }
    return areEqual && !comparisons.updatesStateFile() ? partitions : List.of();
  }

  /** Only the script of another topic knows whether its repair has failed, or is half done. */
  private void checkIsOwn(List<TopicPartition> unproven) {
    Set<String> own = run.plan.origin().topicIds().keySet();
    if (!run.plan.steps().isEmpty() && Collections.disjoint(own, Lists.topics(unproven))) {
      throw new Stop(
          "an earlier script has not finished its repair of %s. Run that script again, which also undoes the changes of this one."
              .formatted(Lists.names(unproven)),
          proof.inWords().stream().toList());
    }
  }

  /** If some replica still has the records, a rebuild gets them back without a new event. */
  private void stopAfter(Proof.Failure failure, boolean areEqual, List<TopicPartition> partitions)
      throws IOException {
    if (!areEqual) {
      planNextRound(partitions, List.of(), "the proof has failed, and the replicas differ");
    }
    if (!failure.ways().isEmpty()) {
      run.operator.warn(
          "These commands produce the backup's records again, and skip those that the log has or has replaced:");
      failure.ways().forEach(run.operator::warn);
    }
    throw new Stop(
        "the proof has failed. Keep the backup, and run this again once the records are back. To accept the replicas as they are, run this with --restore.");
  }

  /** Stops if the comparison finds errors, and leaves the script of the next round. */
  private boolean areConsistent(List<TopicPartition> partitions) throws IOException {
    if (!run.acts()) {
      run.operator.say(
          "It would compare %s, and go on only if the replicas are consistent, and each that it has changed serves what the backup's source served."
              .formatted(Lists.names(partitions)));
      return true;
    }
    comparisons.sayIfStateFileStays();
    return partitions.isEmpty()
        || planNextRound(
            partitions, run.plan.origin().statements(), "the comparison still finds errors");
  }

  private boolean planNextRound(
      List<TopicPartition> partitions, List<String> statements, String why) throws IOException {
    Comparisons.Outcome outcome = comparisons.planNextRound(partitions, statements);
    if (outcome == Comparisons.Outcome.ERRORS) {
      throw new Stop(
          "%s. The next round is in %s: read it, and run it in the same way."
              .formatted(why, comparisons.nextScript()));
    }
    return outcome == Comparisons.Outcome.CONSISTENT;
  }

  /** The partitions that a comparison of this run has found consistent. */
  Optional<List<TopicPartition>> consistent() {
    return compared.filter(_ -> isShownByLogdiff);
  }

  /** What this run has shown, for its last line. */
  Optional<String> inWords() {
    return proof
        .inWords()
        .or(() ->
            consistent()
                .map(partitions ->
                    "The replicas of %s are consistent. No rebuild or write awaited a proof."
                        .formatted(Lists.names(partitions))));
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
    } else if (!comparisons.showsConsistent(others)) {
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
