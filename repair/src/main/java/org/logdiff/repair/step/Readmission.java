package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Picture;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * The second half of a rebuild by reassignment, also after an interruption. It adds the broker that
 * the state directory names, and takes no replica away but the spare, which Kafka drops only when
 * the broker is in the ISR.
 */
record Readmission(
    Run run,
    Leadership leadership,
    Pause pause,
    Throttle throttle,
    UncleanElections elections,
    RebuildChecks checks) {

  private static final String NO_SOURCE =
      "no correct replica of %s is in the ISR, so broker %s would copy a log that may be wrong. Check the broker that is down with logdiff start, start it, and run this again. If writes fail until then, only a lower min.insync.replicas lets the remaining replicas accept them.";

  /**
   * A removed replica joins the ELR like any other (PartitionChangeBuilder.maybePopulateTargetElr).
   */
  private static final String ELECTABLE =
      "the ELR of %s still has broker %s, which could therefore lead with an empty log. Kafka empties the ELR when min.insync.replicas are in sync. Start any broker that is down, after checking it with logdiff start, and run this again.";

  /** A row of the state's file {@code rebuild}, with that of {@code spares}. */
  record Entry(
      TopicPartition partition,
      String topicId,
      int broker,
      Optional<Integer> spare,
      List<Integer> sources,
      List<Integer> replicas,
      Notes.Line doneRow) {

    static Entry parse(Notes.Line line, Map<TopicPartition, List<Integer>> spares) {
      return new Entry(
          line.partition(),
          line.field(2),
          Integer.parseInt(line.field(3)),
          Optional.ofNullable(spares.get(line.partition())).map(List::getFirst),
          line.ids(4),
          line.ids(5),
          line.from(6));
    }

    Notes.Line line() {
      return Notes.Line.of(
          partition, topicId, broker, Lists.ids(sources), Lists.ids(replicas), doneRow.text());
    }

    /** The list between the two reassignments. */
    List<Integer> withoutBroker() {
      return replicas.stream()
          .flatMap(each -> each == broker ? spare.stream() : Stream.of(each))
          .toList();
    }

    boolean isListed(Picture picture) {
      return picture.of(partition).replicas().contains(broker);
    }

    static List<TopicPartition> partitionsOf(List<Entry> entries) {
      return entries.stream().map(Entry::partition).toList();
    }

    static Map<Integer, List<TopicPartition>> bySpare(List<Entry> entries) {
      Map<Integer, List<TopicPartition>> partitions = new TreeMap<>();
      for (Entry entry : entries) {
        entry
            .spare()
            .ifPresent(id ->
                partitions.computeIfAbsent(id, _ -> new ArrayList<>()).add(entry.partition()));
      }
      return partitions;
    }
  }

  /** From now on any run finishes this rebuild. */
  void note(List<Entry> entries) throws IOException {
    run.state().setDropped(false);
    run.state()
        .spares
        .replace(
            entries.stream()
                .flatMap(
                    each -> each.spare().map(id -> Notes.Line.of(each.partition(), id)).stream())
                .toList());
    run.state().rebuild.replace(entries.stream().map(Entry::line).toList());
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
                  .filter(each -> !each.isListed(run.picture) || isUnderWay(each))
                  .map(Entry::doneRow)
                  .toList());
    }
  }

  /** For a rebuild that an earlier run, or a refusal, has left unfinished. */
  void takeOver() throws IOException {
    // A broker can still describe the replica that was taken out a moment ago.
    run.picture.lookUntil(() ->
        run.state().isDropped()
            || entries().stream().noneMatch(each -> each.isListed(run.picture)));
    finish();
  }

  private boolean isUnderWay(Entry entry) {
    return entry.spare().isPresent() && run.picture.of(entry.partition()).isBeingReassigned();
  }

  private List<Entry> entries() {
    Notes spares = run.state().spares;
    Map<TopicPartition, List<Integer>> lists = spares.listsOf(spares.topics());
    return run.state().rebuild.lines().stream().map(line -> Entry.parse(line, lists)).toList();
  }

  /** It begins with the last look at the cluster. */
  void finish() throws IOException {
    List<Entry> begun = entries();
    Optional<String> cancelled =
        run.state().isDropped()
            ? Optional.empty()
            : new Removal(run, pause, elections, checks).settle(begun);
    leaveToOthers(Lists.those(begun, this::isMovedByOthers));
    List<Entry> missing = Lists.those(entries(), each -> !each.isListed(run.picture));
    // A broker that was never taken out of a list is still to be rebuilt.
    boolean isRebuild = run.state().isDropped() || missing.size() == entries().size();
    Map<TopicPartition, String> blocked =
        missing.isEmpty() ? Map.of() : prepare(missing, isRebuild);
    Map<TopicPartition, List<Integer>> whole = new LinkedHashMap<>();
    for (Entry entry : entries()) {
      if (missing.contains(entry) ? !blocked.containsKey(entry.partition()) : isShuffled(entry)) {
        whole.put(entry.partition(), entry.replicas());
        run.operator.say(
            "  " + entry.partition() + ": replicas again " + Lists.ids(entry.replicas()));
      }
    }
    if (!whole.isEmpty()) {
      leadership.reassign(whole, Leadership.Purpose.UNDO);
    }
    if (!blocked.isEmpty()) {
      String reason = blocked.values().iterator().next();
      throw new Stop(
          reason.formatted(
              Lists.names(Lists.those(blocked.keySet(), each -> blocked.get(each).equals(reason))),
              begun.getFirst().broker()));
    }
    awaitCopies(isRebuild ? entries() : missing);
    end(begun, isRebuild);
    if (cancelled.isPresent()) {
      throw new Stop(cancelled.get());
    }
  }

  /** A cancelled reassignment leaves the broker last in the list (PartitionReassignmentRevert). */
  private boolean isShuffled(Entry entry) {
    PartitionState now = run.picture.of(entry.partition());
    return !run.state().isDropped()
        && !now.isBeingReassigned()
        && !now.replicas().equals(entry.replicas())
        && now.replicas()
            .equals(
                entry.replicas().stream()
                    .sorted(Comparator.comparing(each -> each == entry.broker()))
                    .toList());
  }

  private void awaitCopies(List<Entry> copying) throws IOException {
    if (copying.isEmpty()) {
      return;
    }
    int broker = copying.getFirst().broker();
    run.waits.until(
        "broker " + broker + " is in the ISR",
        () -> hasCopied(Lists.those(entries(), copying::contains)),
        () -> checks.progress(broker, Entry.partitionsOf(copying)));
    // The next rebuild may need the same spares, and takes none that has the partition.
    Map<Integer, List<TopicPartition>> spares = Entry.bySpare(entries());
    if (!spares.isEmpty()) {
      run.picture.lookUntil(() ->
          spares.entrySet().stream().allMatch(each -> hasLeft(each.getKey(), each.getValue())));
    }
  }

  private boolean hasLeft(int spare, List<TopicPartition> partitions) {
    return partitions.stream().noneMatch(each -> run.picture.of(each).replicas().contains(spare))
        && run.cluster().logDirs(spare).stream()
            .allMatch(dirs -> Collections.disjoint(dirs.sizesInBytes().keySet(), partitions));
  }

  private void end(List<Entry> begun, boolean isRebuild) throws IOException {
    List<Entry> entries = entries();
    if (isRebuild && !entries.isEmpty()) {
      run.log.add(
          "rebuilt",
          "broker %s is in the ISR of %s again"
              .formatted(entries.getFirst().broker(), Lists.names(Entry.partitionsOf(entries))));
      run.notes().addRows(entries.stream().map(Entry::doneRow).toList());
    }
    for (Notes each :
        List.of(run.state().rebuild, run.state().spares, run.state().highWatermarks)) {
      each.replace(List.of());
    }
    run.state().setDropped(false);
    throttle.removeIfPossible();
    for (String topic : Lists.topics(Entry.partitionsOf(begun))) {
      elections.restore(topic);
    }
  }

  private boolean isMovedByOthers(Entry entry) {
    if (entry.isListed(run.picture)) {
      return false;
    }
    run.picture.checkNotReassigned(entry.partition());
    List<Integer> replicas = run.picture.of(entry.partition()).replicas();
    return !Lists.haveSameMembers(replicas, entry.withoutBroker())
        && !Lists.haveSameMembers(
            replicas, Lists.except(entry.replicas(), List.of(entry.broker())));
  }

  /**
   * The wrong replica is gone, which is what the step was for. The end of the repair compares the
   * new replicas, and counts them.
   */
  private void leaveToOthers(List<Entry> moved) throws IOException {
    for (Entry entry : moved) {
      run.operator.warn(
          "%s had the replicas %s, and somebody else has made that %s. That list stays."
              .formatted(
                  entry.partition(),
                  Lists.ids(entry.replicas()),
                  Lists.ids(run.picture.of(entry.partition()).replicas())));
      run.notes().addRows(List.of(entry.doneRow()));
      run.state().rebuild.forget(line -> line.partition().equals(entry.partition()));
    }
  }

  /**
   * Waits until the broker would begin with an empty log, and lets a source lead.
   *
   * @return the partitions that must wait, without keeping the others waiting, each with its reason
   */
  private Map<TopicPartition, String> prepare(List<Entry> missing, boolean isRebuild)
      throws IOException {
    int broker = missing.getFirst().broker();
    List<TopicPartition> partitions = Entry.partitionsOf(missing);
    missing.forEach(this::checkSpare);
    run.waits.until(
        "broker " + broker + " has deleted its directories",
        () -> Collections.disjoint(checks.directoriesOf(broker), partitions),
        () ->
            "A broker that was down when it was taken out can keep them. Then stop it, move them out of its log dirs, and start it.");
    if (isRebuild) {
      run.state().setDropped(true);
    }
    run.picture.lookUntil(() -> missing.stream().noneMatch(each -> each.isListed(run.picture)));
    if (!isSettled(missing)) {
      run.waits.until(
          "each broker in the ISR answers, or has left it",
          () -> {
            run.picture.look();
            return isSettled(missing);
          });
    }
    pause.renew();
    elections.switchOff(partitions);
    missing.forEach(this::checkSpare);
    Map<TopicPartition, String> blocked = new LinkedHashMap<>();
    Map<TopicPartition, Step.Move> moves = new LinkedHashMap<>();
    for (Entry entry : missing) {
      PartitionState now = run.picture.of(entry.partition());
      if (!now.hasLeader() || Collections.disjoint(now.isr(), entry.sources())) {
        blocked.put(entry.partition(), NO_SOURCE);
      } else if (now.electable().contains(broker)) {
        blocked.put(entry.partition(), ELECTABLE);
      } else {
        moves.put(entry.partition(), Step.Move.to(entry.sources()));
      }
    }
    // The lists lack a broker, and the rebuild restores them itself, so their order is not noted.
    Map<TopicPartition, List<Integer>> orders = leadership.ordersFor(moves);
    if (!orders.isEmpty()) {
      leadership.reorder(orders, Leadership.Purpose.UNDO);
    }
    return blocked;
  }

  /** A spare is never a source: a wrong replica may have led during its copy, unseen. */
  private void checkSpare(Entry entry) {
    entry.spare().ifPresent(id -> elections.checkCopy(entry.partition(), id, entry.sources()));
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
    run.picture.lookUntil(() -> entries.stream().allMatch(each -> each.isListed(run.picture)));
    boolean areAllCopied = true;
    for (Entry entry : entries) {
      PartitionState now = run.picture.of(entry.partition());
      if (!entry.isListed(run.picture) && !now.isBeingReassigned()) {
        noticeRemoval(entry);
        continue;
      }
      checkSpare(entry);
      elections.checkCopy(entry.partition(), entry.broker(), entry.sources());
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
              && !(now.isBeingReassigned() && now.isr().containsAll(entry.replicas()));
    }
    elections.renew(Entry.partitionsOf(entries));
    pause.renew();
    return areAllCopied;
  }

  /** For a broker that was added again, and is out of the list once more. */
  private void noticeRemoval(Entry entry) throws IOException {
    if (!isMovedByOthers(entry)
        && run.picture.of(entry.partition()).replicas().size() < entry.replicas().size()) {
      throw new Stop(
          "somebody has cancelled the reassignment that adds broker %s to %s. Run this again, which adds it."
              .formatted(entry.broker(), entry.partition()));
    }
    leaveToOthers(List.of(entry));
  }
}
