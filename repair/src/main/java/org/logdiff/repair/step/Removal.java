package org.logdiff.repair.step;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.step.Readmission.Entry;

/**
 * Brings the first reassignment of a rebuild to its end, also after an interruption. Afterwards the
 * broker is out of a list, or that list is as it was.
 */
record Removal(Run run, Pause pause, UncleanElections elections, RebuildChecks checks) {

  /**
   * Waits for the spares, and cancels what cannot or should not finish.
   *
   * @return why the copies of the spares were given up, if the rebuild was to go on
   */
  Optional<String> settle(List<Entry> entries) throws IOException {
    List<Entry> copying = Lists.those(underWay(entries), each -> each.spare().isPresent());
    Optional<String> obstacle = Optional.empty();
    if (!copying.isEmpty() && !run.arguments.restores()) {
      Map<Integer, List<TopicPartition>> bySpare = Entry.bySpare(copying);
      run.waits.until(
          bySpare.size() == 1
              ? "broker %s is in the ISR".formatted(copying.getFirst().spare().orElseThrow())
              : "the brokers %s are in the ISR".formatted(Lists.ids(bySpare.keySet())),
          () -> hasEnded(copying),
          () -> checks.progress(bySpare));
      obstacle = obstacle(underWay(copying));
    }
    List<Entry> unfinished = underWay(entries);
    if (!unfinished.isEmpty()) {
      cancel(Entry.partitionsOf(unfinished));
    }
    // The controller knows first that a reassignment is over, and then a broker lists the result.
    List<Entry> finished =
        Lists.those(Lists.except(entries, unfinished), each -> each.spare().isPresent());
    if (!finished.isEmpty()) {
      run.picture.lookUntil(() -> finished.stream().noneMatch(each -> each.isListed(run.picture)));
    }
    return obstacle;
  }

  /** A reassignment to any other broker is somebody else's. */
  private List<Entry> underWay(List<Entry> entries) {
    return Lists.those(
        entries,
        each -> {
          PartitionState now = run.picture.of(each.partition());
          return now.isBeingReassigned()
              && each.isListed(run.picture)
              && each.spare().stream()
                  .toList()
                  .containsAll(Lists.except(now.replicas(), each.replicas()));
        });
  }

  private boolean hasEnded(List<Entry> copying) throws IOException {
    run.picture.look();
    copying.forEach(
        each -> elections.checkCopy(each.partition(), each.spare().orElseThrow(), each.sources()));
    elections.renew(Entry.partitionsOf(copying));
    pause.renew();
    return underWay(copying).isEmpty() || obstacle(underWay(copying)).isPresent();
  }

  private Optional<String> obstacle(List<Entry> copying) {
    for (Entry entry : copying) {
      PartitionState now = run.picture.of(entry.partition());
      if (now.hasLeader() && !entry.sources().contains(now.leader())) {
        String reason =
            "the leader of %s is %s after an election, but only the brokers %s are known to be correct. Run this again, which moves the leadership back if one of them is in the ISR."
                .formatted(entry.partition(), now.leader(), Lists.ids(entry.sources()));
        if (now.leader() == entry.spare().orElseThrow()) {
          throw new Stop(reason); // cancelling would take the leader away
        }
        return Optional.of(reason);
      }
    }
    Collection<Integer> running = copying.isEmpty() ? List.of() : run.cluster().racks().keySet();
    return Lists.except(Entry.bySpare(copying).keySet(), running).stream()
        .findFirst()
        .map(spare ->
            "broker %s has gone down during its copy, which is cancelled. No replica is missing. Run this again."
                .formatted(spare));
  }

  /**
   * The earlier list would not do that: a KRaft controller keeps the replicas that it was adding or
   * removing (ReplicationControlManager.changePartitionReassignment).
   */
  private void cancel(List<TopicPartition> partitions) {
    Map<TopicPartition, List<Integer>> before = new HashMap<>();
    partitions.forEach(each -> before.put(each, run.picture.of(each).replicas()));
    run.operator.say("The reassignment of " + Lists.names(partitions) + " is cancelled.");
    run.changes.cancelReassignments(before.keySet());
    run.picture.lookUntil(() ->
        partitions.stream()
            .noneMatch(each -> run.picture.of(each).replicas().equals(before.get(each))));
  }
}
