package org.logdiff.analysis.model;

import java.util.List;

/** What the controller notes of a history, as one that learns of each change at once. */
public sealed interface ControllerNote {

  /** Milliseconds since 1970. */
  long atMs();

  /**
   * A broker starts and names its log dir. It is fenced until it says that it has caught up.
   *
   * @param disk how many it has had before this one
   */
  record BrokerRegistered(long atMs, int nodeId, int disk) implements ControllerNote {}

  /** A broker is given up, or heard of again. */
  record BrokerFenced(long atMs, int nodeId, boolean isFenced) implements ControllerNote {}

  /** The leader stays, in a new epoch. */
  record LeaderEpochBumped(long atMs) implements ControllerNote {}

  /** A setting of the topic. */
  record TopicConfigured(long atMs, String name, String value) implements ControllerNote {}

  /**
   * The partition after a change.
   *
   * @param leader -1 if there is none
   * @param replicas node ids
   * @param disks where each of them lies, as in {@link BrokerRegistered}
   * @param isr in ascending order
   * @param adding of the replicas, those that are being added by a reassignment
   * @param removing likewise
   * @param isRecovering its leader was elected uncleanly, and nobody has joined it yet
   */
  record PartitionState(
      long atMs,
      int leader,
      List<Integer> replicas,
      List<Integer> disks,
      List<Integer> isr,
      List<Integer> adding,
      List<Integer> removing,
      boolean isRecovering)
      implements ControllerNote {

    public PartitionState {
      replicas = List.copyOf(replicas);
      disks = List.copyOf(disks);
      isr = List.copyOf(isr);
      adding = List.copyOf(adding);
      removing = List.copyOf(removing);
    }

    boolean isSameAs(PartitionState other) {
      return equals(
          new PartitionState(
              atMs,
              other.leader,
              other.replicas,
              other.disks,
              other.isr,
              other.adding,
              other.removing,
              other.isRecovering));
    }
  }
}
