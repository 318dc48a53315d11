package org.logdiff.analysis.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Takes down what the controller notes while a history goes on. */
final class ControllerLog {

  private final List<ControllerNote> notes = new ArrayList<>();
  private final Map<Integer, Integer> disks = new TreeMap<>();
  private ControllerNote.PartitionState partition;
  private boolean isRecovering;

  /** Each node's log at each note. */
  private final List<Map<Integer, LogEnd>> logEnds = new ArrayList<>();

  private final Supplier<Map<Integer, LogEnd>> logEndsNow;

  ControllerLog(Supplier<Map<Integer, LogEnd>> logEndsNow) {
    this.logEndsNow = logEndsNow;
  }

  private void add(ControllerNote note) {
    notes.add(note);
    logEnds.add(logEndsNow.get());
  }

  /** The broker of the last note has started without its replica. */
  void emptied(int nodeId) {
    logEnds.get(logEnds.size() - 1).remove(nodeId);
  }

  List<Map<Integer, LogEnd>> logEnds() {
    return List.copyOf(logEnds);
  }

  List<ControllerNote> notes() {
    return List.copyOf(notes);
  }

  void configure(String name, String value, long nowMs) {
    add(new ControllerNote.TopicConfigured(nowMs, name, value));
  }

  void start(int nodeId, long nowMs) {
    add(new ControllerNote.BrokerRegistered(nowMs, nodeId, disks.computeIfAbsent(nodeId, n -> 0)));
  }

  void fence(int nodeId, long nowMs) {
    add(new ControllerNote.BrokerFenced(nowMs, nodeId, true));
  }

  void unfence(int nodeId, long nowMs) {
    add(new ControllerNote.BrokerFenced(nowMs, nodeId, false));
  }

  void replaceDisk(int nodeId) {
    disks.merge(nodeId, 1, Integer::sum);
  }

  /** All in sync are gone. */
  void leaderless(long nowMs) {
    note(state(nowMs, -1, partition.replicas(), List.of(), List.of(), List.of()));
  }

  /** The last one in sync is gone, and stays in the ISR. */
  void awaitLeader(long nowMs) {
    note(state(nowMs, -1, partition.replicas(), partition.isr(), List.of(), List.of()));
  }

  void bumpLeaderEpoch(long nowMs) {
    add(new ControllerNote.LeaderEpochBumped(nowMs));
  }

  /** The next leader was not in sync. */
  void recovering() {
    isRecovering = true;
  }

  void partition(long nowMs, int leader, List<Integer> replicas, List<Integer> isr) {
    isRecovering &= isr.size() == 1;
    note(state(nowMs, leader, replicas, isr, List.of(), List.of()));
  }

  /** A reassignment begins: the new replica stands before the others, which are copied from. */
  void reassign(long nowMs, int oldNodeId, int newNodeId) {
    List<Integer> replicas = new ArrayList<>(List.of(newNodeId));
    replicas.addAll(partition.replicas());
    note(
        state(
            nowMs,
            partition.leader(),
            replicas,
            partition.isr(),
            List.of(newNodeId),
            List.of(oldNodeId)));
  }

  /** A reassignment begins that only adds a replica. */
  void addReplica(long nowMs, int nodeId) {
    List<Integer> replicas = new ArrayList<>(partition.replicas());
    replicas.add(nodeId);
    note(state(nowMs, partition.leader(), replicas, partition.isr(), List.of(nodeId), List.of()));
  }

  private ControllerNote.PartitionState state(
      long nowMs,
      int leader,
      List<Integer> replicas,
      List<Integer> isr,
      List<Integer> adding,
      List<Integer> removing) {
    List<Integer> places = replicas.stream().map(disks::get).toList();
    return new ControllerNote.PartitionState(
        nowMs, leader, replicas, places, isr, adding, removing, isRecovering);
  }

  private void note(ControllerNote.PartitionState state) {
    if (partition == null || !partition.isSameAs(state)) {
      partition = state;
      add(state);
    }
  }
}
