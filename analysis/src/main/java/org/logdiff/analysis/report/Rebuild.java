package org.logdiff.analysis.report;

import org.logdiff.format.message.InternalTopic;

/**
 * How to make a replica anew, wherever that is advised. A broker that was stopped in order can stay
 * an eligible leader replica (KIP-966): with an empty directory it could lead, and the others would
 * truncate to nothing.
 */
public final class Rebuild {
  static final String NOT_ELIGIBLE =
      "see in kafka-topics.sh --describe that the broker is in neither the ISR nor the ELR of the partition";

  /** The metadata log has no ISR, and a voter without it votes for anybody. */
  private static final String OF_METADATA =
      "stop the node, keep a copy of its __cluster_metadata-0, and replace all in it but quorum-state with the files of the node whose metadata log is the latest (logdiff start --beside names it). Never leave a controller without this directory: it can cost all topics.";

  private Rebuild() {}

  /** The steps, as the end of a sentence. */
  public static String steps(String partition) {
    if (partition.equals(InternalTopic.CLUSTER_METADATA.topic() + "-0")) {
      return OF_METADATA;
    }
    return "stop its broker, move the directory "
        + partition
        + " out of the log dir, "
        + NOT_ELIGIBLE
        + ", and only then start it again.";
  }
}
