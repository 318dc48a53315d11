package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Rebuild;
import org.logdiff.analysis.advice.repair.RebuildClearance;
import org.logdiff.analysis.advice.repair.RebuildNeed;
import org.logdiff.cli.compare.script.PlanFields;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.cli.key.history.DisputedKeysFile;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.gate.RebuildCheck;
import org.logdiff.repair.gate.RebuildResult;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * What must hold before a replica is dropped: a current {@link Look} has a source and still shows
 * the fault, and the keys that change are saved.
 */
record RebuildGate(
    Run run,
    SavedValues values,
    Look look,
    Proof proof,
    Fetches fetches,
    Gatekeeper gate,
    KeyWrites writes,
    Pause pause,
    Schemas schemas) {

  /** What becomes of the replica's directory. */
  enum Way {
    /** The broker deletes it. */
    REASSIGN,
    /** The operator moves it away, and keeps it. */
    MOVE
  }

  /**
   * Stops unless the rebuilds may begin.
   *
   * @return those whose reason is not gone
   */
  Map<TopicPartition, Step.Copying> pass(
      Way way, int broker, Map<TopicPartition, Step.Copying> planned) throws IOException {
    if (planned.isEmpty()) {
      return planned;
    }
    values.checkUnchanged();
    if (!run.acts()) {
      return planned;
    }
    lookAt(planned.keySet());
    Map<TopicPartition, Step.Copying> needed = new LinkedHashMap<>();
    List<Rebuild> rebuilds = new ArrayList<>();
    List<TopicPartition> unseen = new ArrayList<>();
    try (EvidenceView view = run.console.view().newRun()) {
      for (Rebuild rebuild : rebuilds(view, way, planned, _ -> broker)) {
        TopicPartition partition = PlanFields.partition(rebuild.partition());
        RepairPlan.Reason reason = run.plan.rebuilds().get(partition);
        Optional<RebuildNeed> need =
            look.of(partition).sight().need(rebuild, reason != null && reason.showInFetch());
        if (!need.equals(Optional.of(RebuildNeed.GONE))) {
          sourcesInBackup(partition, broker, planned.get(partition));
          needed.put(partition, planned.get(partition));
          rebuilds.add(rebuild);
          need.filter(RebuildNeed.UNSEEN::equals).ifPresent(_ -> unseen.add(partition));
        }
      }
      saySkipped(broker, Lists.except(planned.keySet(), needed.keySet()));
      if (!needed.isEmpty()) {
        clear(check(view).examine(rebuilds, run.work("dropped.jsonl")), broker, unseen);
      }
      return needed;
    } catch (BadInput e) {
      throw new Stop("the rebuild does not begin.", List.of(e.getMessage()));
    }
  }

  /**
   * Comes right before replicas that have passed are dropped. Questions and earlier batches can
   * take days, so the look may no longer be current.
   */
  void release(int broker, Map<TopicPartition, Step.Copying> rebuilds) throws IOException {
    if (!run.acts()) {
      return;
    }
    lookAt(rebuilds.keySet());
    Map<TopicPartition, List<Integer>> sources = new LinkedHashMap<>();
    rebuilds.forEach((partition, copying) ->
        sources.put(partition, sourcesInBackup(partition, broker, copying)));
    checkRetention(broker, rebuilds.keySet());
    writes.writeBeforeDropping(rebuilds.keySet());
    proof.discardSource(broker, sources.keySet());
    proof.expect(sources, look);
    sources.forEach((partition, ids) -> fetches.noteRebuild(partition, broker, ids.getFirst()));
  }

  /** The plan may not have known the broker's own settings, and its step about them is by hand. */
  private void checkRetention(int broker, Collection<TopicPartition> partitions) {
    run.picture.look();
    for (TopicPartition partition : partitions) {
      String difference = look.of(partition).sight().unequalRetention().get(broker);
      if (difference != null && !run.picture.topics().get(partition.topic()).hasRetentionOff()) {
        throw new Stop(
            "%s. So a rebuilt replica of %s would delete its records again, and as the leader would delete them on all replicas. Correct that broker, or turn the topic's retention off until then, and run this again."
                .formatted(difference, partition),
            List.of(
                "This turns retention off, and deletes nothing. Note any retention that the topic has of its own first:",
                "  "
                    + run.kafkaConfigs("topics", partition.topic())
                    + " --add-config retention.bytes=-1,retention.ms=-1"));
      }
    }
  }

  /** Only under the pause does a missing key show that the rebuild has lost it. */
  private void lookAt(Collection<TopicPartition> partitions) throws IOException {
    pause.extendTo(Lists.topics(partitions));
    look.at(partitions);
  }

  /** Any other replica can be a source if the plan does not know their ids. */
  private List<Integer> sourcesInBackup(
      TopicPartition partition, int broker, Step.Copying copying) {
    List<Integer> sources =
        Lists.those(
            look.of(partition).sight().brokers(),
            each ->
                each != broker
                    && (copying.sources().isEmpty() || copying.sources().contains(each)));
    if (sources.isEmpty()) {
      throw new Stop(
          "the backup has no replica of %s that broker %s is to copy, so the script can neither look at it nor prove the result, and the rebuild does not begin. Run this again when logdiff can fetch it."
              .formatted(partition, broker));
    }
    return sources;
  }

  private void saySkipped(int broker, List<TopicPartition> gone) {
    if (!gone.isEmpty()) {
      String skipped =
          "The backup shows no fault on broker %s in %s any more, so those replicas are not rebuilt."
              .formatted(broker, Lists.names(gone));
      run.operator.say(skipped + " Somebody may have carried out this plan already.");
      run.log.add("skip", skipped);
    }
  }

  private void clear(RebuildResult result, int broker, List<TopicPartition> unseen)
      throws IOException {
    Set<RebuildClearance> clearances = result.showClearances(run.operator::say);
    result.showKeys(run.folder.create(), run.operator::say);
    if (!unseen.isEmpty()) {
      run.operator.say(
          "The backup cannot show whether broker %s still has the faults of %s (%s). Approve unless somebody has rebuilt those replicas since %s. If in doubt, run logdiff check on that broker."
              .formatted(
                  broker,
                  Lists.names(unseen),
                  unseen.stream()
                      .flatMap(each -> Stream.ofNullable(run.plan.rebuilds().get(each)))
                      .flatMap(reason -> reason.faults().stream())
                      .distinct()
                      .collect(Collectors.joining(", ")),
                  run.plan.origin().madeAt()));
    }
    if (!unseen.isEmpty() || clearances.stream().anyMatch(RebuildClearance::needsApproval)) {
      if (!run.operator.approves("this rebuild")) {
        throw new Stop(
            "the rebuild is not approved. Answer yes at the question, or give approve in a pipe.");
      }
      run.log.add("approval", "the rebuild on broker " + broker + ", " + run.operator.source());
    }
  }

  /** Before a question. That drops no replica, so any copies with a source show the change. */
  void showChange(Map<TopicPartition, Step.Copying> planned) throws IOException {
    values.checkUnchanged();
    look.at(planned.keySet());
    try (EvidenceView view = run.console.view().newRun()) {
      check(view)
          .examine(
              rebuilds(
                  view,
                  Way.MOVE,
                  planned,
                  sources -> sources.stream().min(Integer::compare).orElse(-1)),
              run.work("dropped.jsonl"))
          .showFile(run.folder.create(), run.operator::say);
    } catch (BadInput e) {
      throw new Stop("the rebuild does not begin.", List.of(e.getMessage()));
    }
  }

  private RebuildCheck check(EvidenceView view) throws IOException {
    return new RebuildCheck(
        new DisputedKeysFile(view, run.console.brokerNames(), schemas.decoder()),
        run.plan.rebuilds(),
        run.picture.topics(),
        run.arguments.memoryBytes());
  }

  /**
   * @param dropped gives the broker for a partition's sources
   */
  private List<Rebuild> rebuilds(
      EvidenceView view,
      Way way,
      Map<TopicPartition, Step.Copying> planned,
      Function<List<Integer>, Integer> dropped)
      throws IOException {
    Map<Path, Copies> backups = new HashMap<>();
    for (Path backup :
        planned.keySet().stream().map(each -> look.of(each).backup()).distinct().toList()) {
      backups.put(backup, FreshCopies.in(view, backup));
    }
    Set<TopicPartition> released =
        gate.passage().map(each -> each.routes().keySet()).orElse(Set.of());
    List<Rebuild> rebuilds = new ArrayList<>();
    planned.forEach((partition, copying) -> {
      int broker = dropped.apply(copying.sources());
      Map<Integer, Path> copies =
          backups.get(look.of(partition).backup()).wholeCopiesOf(partition.toString());
      rebuilds.add(
          new Rebuild(
              partition.toString(),
              broker,
              Set.copyOf(copying.sources()),
              way == Way.MOVE,
              copies.containsKey(broker) ? copies : Map.of(),
              released.contains(partition)));
    });
    return rebuilds;
  }
}
