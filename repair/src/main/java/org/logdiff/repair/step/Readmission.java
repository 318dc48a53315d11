package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * The second half of a rebuild by reassignment, also after an interruption. It adds the broker that
 * the state directory names, and never takes a replica away.
 */
record Readmission(
    Run run, Leadership leadership, Pause pause, Throttle throttle, RebuildChecks checks) {

  /** A row of the state's file {@code rebuild}. */
  record Entry(
      TopicPartition partition,
      String topicId,
      int broker,
      List<Integer> sources,
      List<Integer> replicas,
      Notes.Line doneRow) {

    static Entry parse(Notes.Line line) {
      return new Entry(
          line.partition(),
          line.field(2),
          Integer.parseInt(line.field(3)),
          line.ids(4),
          line.ids(5),
          line.from(6));
    }

    Notes.Line line() {
      return Notes.Line.of(
          partition, topicId, broker, Lists.ids(sources), Lists.ids(replicas), doneRow.text());
    }
  }

  /**
   * For the rebuild of an earlier run. A dry run only notes that its replicas would be back.
   *
   * @param pausedTopics they are to be paused while the broker copies
   */
  void takeOver(List<String> pausedTopics) throws IOException {
    if (run.acts()) {
      pause.relyOn(pausedTopics);
      takeOver();
      pause.relyOn(List.of());
    } else {
      run.notes()
          .addRows(
              entries().stream()
                  .filter(
                      each -> !run.picture.of(each.partition()).replicas().contains(each.broker()))
                  .map(Entry::doneRow)
                  .toList());
    }
  }

  /** For a rebuild that an earlier run, or a refusal, has left unfinished. */
  void takeOver() throws IOException {
    // A broker can still describe the replica that was taken out a moment ago.
    run.picture.lookUntil(() ->
        run.state().isDropped()
            || entries().stream()
                .noneMatch(
                    each -> run.picture.of(each.partition()).replicas().contains(each.broker())));
    finish();
  }

  private List<Entry> entries() {
    return run.state().rebuild.lines().stream().map(Entry::parse).toList();
  }

  /** It begins with the last look at the cluster. */
  void finish() throws IOException {
    List<Entry> entries = entries();
    int broker = entries.getFirst().broker();
    List<Entry> missing = new ArrayList<>();
    Map<TopicPartition, List<Integer>> whole = new LinkedHashMap<>();
    boolean isRebuild = true;
    for (Entry entry : entries) {
      PartitionState now = run.picture.of(entry.partition());
      if (!now.replicas().contains(broker)) {
        checkIsOnlyMissing(entry);
        missing.add(entry);
        whole.put(entry.partition(), entry.replicas());
      } else if (!run.state().isDropped()) {
        // It was never taken out, so the step is still to do.
        isRebuild = false;
        if (now.isBeingReassigned() && Lists.haveSameMembers(now.replicas(), entry.replicas())) {
          whole.put(entry.partition(), entry.replicas()); // this cancels a removal that still waits
        }
      }
    }
    List<TopicPartition> sourceless =
        missing.isEmpty() ? List.of() : prepare(broker, missing, isRebuild);
    sourceless.forEach(whole::remove);
    if (!whole.isEmpty()) {
      whole.forEach((partition, replicas) ->
          run.operator.say("  " + partition + ": replicas again " + Lists.ids(replicas)));
      leadership.reassign(whole, Leadership.Purpose.UNDO);
    }
    if (!sourceless.isEmpty()) {
      throw new Stop(
          "no correct replica of %s is in the ISR, so broker %s would copy a log that may be wrong. Check the broker that is down with logdiff start, start it, and run this again. Until then, only a lower min.insync.replicas lets the remaining replicas accept writes."
              .formatted(Lists.names(sourceless), broker));
    }
    List<Entry> copying = isRebuild ? entries : missing;
    if (!copying.isEmpty()) {
      run.waits.until(
          "broker " + broker + " is in the ISR",
          () -> hasCopied(copying),
          () -> checks.progress(broker, copying.stream().map(Entry::partition).toList()));
    }
    if (isRebuild) {
      run.log.add(
          "rebuilt",
          "broker %s is in the ISR of %s again"
              .formatted(broker, Lists.names(run.state().rebuild.partitions())));
      run.notes().addRows(entries.stream().map(Entry::doneRow).toList());
    }
    run.state().rebuild.replace(List.of());
    run.state().setDropped(false);
    throttle.remove();
  }

  private void checkIsOnlyMissing(Entry entry) {
    run.picture.checkNotReassigned(entry.partition());
    List<Integer> replicas = run.picture.of(entry.partition()).replicas();
    if (!Lists.haveSameMembers(replicas, Lists.except(entry.replicas(), List.of(entry.broker())))) {
      throw new Stop(
          "%s had the replicas %s, and somebody else has made that %s. See to its replication factor, take its line out of %s, and run this again."
              .formatted(
                  entry.partition(),
                  Lists.ids(entry.replicas()),
                  Lists.ids(replicas),
                  run.state().rebuild.file()));
    }
  }

  /**
   * Waits until the broker would begin with an empty log, and lets a source lead.
   *
   * @return the partitions without a source in the ISR, which must not keep the others waiting
   */
  private List<TopicPartition> prepare(int broker, List<Entry> missing, boolean isRebuild)
      throws IOException {
    List<TopicPartition> partitions = missing.stream().map(Entry::partition).toList();
    run.waits.until(
        "broker " + broker + " has deleted its directories",
        () -> Collections.disjoint(checks.directoriesOf(broker), partitions));
    if (isRebuild) {
      run.state().setDropped(true);
    }
    run.picture.lookUntil(() ->
        partitions.stream().noneMatch(each -> run.picture.of(each).replicas().contains(broker)));
    if (!isSettled(missing)) {
      run.waits.until(
          "each broker in the ISR answers, or has left it",
          () -> {
            run.picture.look();
            return isSettled(missing);
          });
    }
    pause.renew();
    List<TopicPartition> sourceless = new ArrayList<>();
    Map<TopicPartition, Step.Move> moves = new LinkedHashMap<>();
    for (Entry entry : missing) {
      PartitionState now = run.picture.of(entry.partition());
      if (now.hasLeader() && !Collections.disjoint(now.isr(), entry.sources())) {
        moves.put(entry.partition(), Step.Move.to(entry.sources()));
      } else {
        sourceless.add(entry.partition());
      }
    }
    // The lists lack a broker, and the rebuild restores them itself, so their order is not noted.
    Map<TopicPartition, List<Integer>> orders = leadership.ordersFor(moves);
    if (!orders.isEmpty()) {
      leadership.reorder(orders, Leadership.Purpose.UNDO);
    }
    return sourceless;
  }

  /**
   * A dead source still seems to lead until the controller fences it. If a replica that is no
   * source can take over then, the new replica would copy that one.
   */
  private boolean isSettled(List<Entry> missing) {
    return missing.stream()
        .filter(each -> !each.sources().containsAll(run.picture.of(each.partition()).replicas()))
        .flatMap(each ->
            Lists.those(run.picture.of(each.partition()).isr(), each.sources()::contains).stream())
        .distinct()
        .allMatch(source -> run.cluster().logDirs(source).isPresent());
  }

  /**
   * If another broker has taken over, the copy may have that broker's faults, and does not count.
   * Older controllers leave the reassignment open for as long as any replica is down.
   */
  private boolean hasCopied(List<Entry> entries) throws IOException {
    run.picture.look();
    pause.renew();
    boolean areAllCopied = true;
    for (Entry entry : entries) {
      PartitionState now = run.picture.of(entry.partition());
      if (now.hasLeader()
          && now.leader() != entry.broker()
          && !entry.sources().contains(now.leader())) {
        run.state().setDropped(false);
        throw new Stop(
            "the leader of %s is %s, but only the brokers %s are known to be correct, so broker %s may have copied a wrong log. Run this again when one of them is in the ISR, which repeats the rebuild."
                .formatted(
                    entry.partition(), now.leader(), Lists.ids(entry.sources()), entry.broker()));
      }
      areAllCopied &=
          now.isr().contains(entry.broker())
              && !(now.isBeingReassigned() && now.isr().containsAll(now.replicas()));
    }
    return areAllCopied;
  }
}
