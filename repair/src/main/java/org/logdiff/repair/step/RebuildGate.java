package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * What must hold before a replica is dropped: it is saved, its sources are sound, and it is wrong.
 */
record RebuildGate(
    Run run, SavedValues values, Backups backups, Gatekeeper gate, Pause pause, Schemas schemas) {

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
      run.operator.say(
          "It would check that the backup has these replicas and still shows their faults, and save and show each key that the rebuild changes.");
      return planned;
    }
    run.picture.describe();
    if (way == Way.REASSIGN) {
      backUpUnsaved(broker, planned);
    }
    try (EvidenceView view = run.console.view().newRun()) {
      List<Rebuild> rebuilds = rebuilds(view, way, planned, _ -> broker);
      Map<String, RebuildNeed> needs = check(view).needs(rebuilds);
      List<TopicPartition> gone = having(RebuildNeed.GONE, needs, planned);
      Map<TopicPartition, Step.Copying> needed = new LinkedHashMap<>(planned);
      gone.forEach(needed::remove);
      if (!gone.isEmpty()) {
        String skipped =
            "The backup shows no fault on broker %s in %s any more, so those replicas are not rebuilt."
                .formatted(broker, Lists.names(gone));
        run.operator.say(skipped + " Somebody may have carried out this plan already.");
        run.log.add("skip", skipped);
      }
      if (!needed.isEmpty()) {
        clear(
            check(view)
                .examine(
                    Lists.those(rebuilds, each -> needs.get(each.partition()) != RebuildNeed.GONE),
                    run.work("dropped.jsonl")),
            broker,
            having(RebuildNeed.UNSEEN, needs, planned));
      }
      return needed;
    } catch (BadInput e) {
      throw new Stop("the rebuild does not begin.", List.of(e.getMessage()));
    }
  }

  private static List<TopicPartition> having(
      RebuildNeed need, Map<String, RebuildNeed> needs, Map<TopicPartition, Step.Copying> planned) {
    return Lists.those(planned.keySet(), each -> needs.get(each.toString()) == need);
  }

  private void backUpUnsaved(int broker, Map<TopicPartition, Step.Copying> planned)
      throws IOException {
    List<TopicPartition> unsaved;
    try (EvidenceView view = run.console.view().newRun()) {
      unsaved =
          rebuilds(view, Way.REASSIGN, planned, _ -> broker).stream()
              .filter(Rebuild::needsNewBackup)
              .map(each -> PlanFields.partition(each.partition()))
              .toList();
    }
    if (!unsaved.isEmpty()) {
      run.operator.say(
          "No current backup of this script has whole copies of " + Lists.names(unsaved) + ".");
      backups.backUp(unsaved); // the gate decides by what has arrived
    }
  }

  private void clear(RebuildResult result, int broker, List<TopicPartition> unseen)
      throws IOException {
    Set<RebuildClearance> clearances = result.showClearances(run.operator::say);
    if (clearances.stream().anyMatch(RebuildClearance::isRefused)) {
      throw new Stop("the rebuild does not begin.");
    }
    result.showKeys(run.backupDirectory(), run.operator::say);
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
    run.picture.describe();
    try (EvidenceView view = run.console.view().newRun()) {
      check(view)
          .examine(
              rebuilds(
                  view,
                  Way.MOVE,
                  planned,
                  sources -> sources.stream().min(Integer::compare).orElse(-1)),
              run.work("dropped.jsonl"))
          .showFile(run.backupDirectory(), run.operator::say);
    } catch (BadInput e) {
      throw new Stop("the rebuild does not begin.", List.of(e.getMessage()));
    }
  }

  private RebuildCheck check(EvidenceView view) throws IOException {
    return new RebuildCheck(
        new DisputedKeysFile(view, run.console.brokerNames(), schemas.decoder()),
        run.plan.rebuilds(),
        run.picture.topics());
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
    List<Copies> all = new ArrayList<>();
    List<Copies> ofThisRun = new ArrayList<>();
    for (Path backup : Lists.those(backups.ofThisPlan(), Files::isDirectory)) {
      all.add(FreshCopies.in(view, backup));
      if (backups.isOfThisRun(backup)) {
        ofThisRun.add(all.getLast());
      }
    }
    Set<TopicPartition> released =
        gate.passage().map(each -> each.routes().keySet()).orElse(Set.of());
    List<Rebuild> rebuilds = new ArrayList<>();
    planned.forEach((partition, copying) ->
        rebuilds.add(
            Rebuild.of(
                partition.toString(),
                dropped.apply(copying.sources()),
                Set.copyOf(copying.sources()),
                way == Way.MOVE,
                // Whoever has ended the pause may have repaired the replicas since the earlier
                // backups.
                pause.wasLifted(partition.topic()) ? ofThisRun : all,
                released.contains(partition))));
    return rebuilds;
  }
}
