package org.logdiff.analysis.config;

import java.io.Serializable;
import java.util.List;

/**
 * A partition as {@code kafka-topics.sh --describe} printed it.
 *
 * @param leader a node id; -1 if there is none
 * @param replicas node ids, the preferred leader first
 * @param isr node ids
 */
public record DescribedPartition(int leader, List<Integer> replicas, List<Integer> isr)
    implements Serializable {
  public DescribedPartition {
    replicas = List.copyOf(replicas);
    isr = List.copyOf(isr);
  }
}
