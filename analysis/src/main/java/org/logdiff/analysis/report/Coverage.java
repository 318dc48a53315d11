package org.logdiff.analysis.report;

import java.util.List;

/**
 * How much of a partition was there to be compared.
 *
 * @param replicasAssigned null if neither the metadata nor a description tells
 * @param replicasNotCompared of those assigned
 * @param missing which they are; empty if that cannot be told
 * @param isTiered whether the topic is known to use tiered storage, so that log starts are local
 * @param unknown the evidence of which it is not known whether the brokers have it
 * @param isRestUnavailable whether the operator has said that no more can be supplied
 */
public record Coverage(
    Integer replicasAssigned,
    int replicasNotCompared,
    List<MissingReplica> missing,
    boolean isTiered,
    List<UnknownEvidence> unknown,
    boolean isRestUnavailable) {

  /** Nothing was found out. */
  public static final Coverage NONE = new Coverage(null, 0, List.of(), false, List.of(), false);

  public Coverage {
    missing = List.copyOf(missing);
    unknown = List.copyOf(unknown);
  }

  /**
   * @param isInIsr in the last state that is known
   * @param hasLeftIsr whether it is known to have left the ISR at some time
   */
  public record MissingReplica(int nodeId, boolean isInIsr, boolean hasLeftIsr) {}

  /**
   * @param kind as in {@code producer-snapshots}
   * @param words the same for people
   * @param mayHideFault whether the comparison can miss a loss without it
   * @param replicas by name
   */
  public record UnknownEvidence(
      String kind, String words, boolean mayHideFault, List<String> replicas) {
    public UnknownEvidence {
      replicas = List.copyOf(replicas);
    }
  }

  /** Whether all replicas that the cluster has are known to have been compared. */
  public boolean hasAllReplicas() {
    return replicasAssigned != null && replicasNotCompared == 0;
  }
}
