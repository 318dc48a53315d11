package org.logdiff.analysis.evidence.config;

import java.io.Serializable;
import java.util.List;

/**
 * A partition as {@code kafka-topics.sh --describe} printed it, or as a running cluster described
 * it.
 *
 * @param leader a node id; -1 if there is none
 * @param replicas node ids, the preferred leader first
 * @param isr node ids
 * @param elr node ids of the eligible leader replicas; empty also if they are not known
 * @param atMs when it was described, in milliseconds since 1970; null if unknown
 */
public record DescribedPartition(
    int leader, List<Integer> replicas, List<Integer> isr, List<Integer> elr, Long atMs)
    implements Serializable {
  public DescribedPartition {
    replicas = List.copyOf(replicas);
    isr = List.copyOf(isr);
    elr = List.copyOf(elr);
  }
}
