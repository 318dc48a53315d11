package org.logdiff.analysis.report;

import org.logdiff.analysis.advice.plan.words.ReleasedRecords;
import org.logdiff.format.message.InternalTopic;

/**
 * How to make a replica anew, wherever that is advised. A broker that was stopped in order can stay
 * an eligible leader replica (KIP-966): with an empty directory it could lead, and the others would
 * truncate to nothing.
 */
public final class Rebuild {
  private Rebuild() {}

  /** The steps, as the end of a sentence. */
  public static String steps(String partition) {
    return ReleasedRecords.rebuildOnDisk(
        partition, partition.equals(InternalTopic.CLUSTER_METADATA.topic() + "-0"));
  }
}
