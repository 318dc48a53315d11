package org.logdiff.repair.cluster;

import java.util.List;

/**
 * A partition as a broker has described it.
 *
 * @param electable the ELR and the last known ELR (KIP-966)
 */
public record PartitionState(
    int leader,
    List<Integer> replicas,
    List<Integer> isr,
    List<Integer> electable,
    boolean isBeingReassigned) {
  public static final int NO_LEADER = -1;

  public boolean hasLeader() {
    return leader != NO_LEADER;
  }

  public int preferredLeader() {
    return replicas.getFirst();
  }

  public boolean isWhollyInSync() {
    return !isBeingReassigned && isr.containsAll(replicas);
  }

  public String leaderInWords() {
    return hasLeader() ? Integer.toString(leader) : "none";
  }
}
