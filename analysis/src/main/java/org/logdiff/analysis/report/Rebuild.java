package org.logdiff.analysis.report;

/**
 * How to make a replica anew, wherever that is advised. A broker that was stopped in order can stay
 * an eligible leader replica (KIP-966): with an empty directory it could lead, and the others would
 * truncate to nothing.
 */
public final class Rebuild {
  static final String NOT_ELIGIBLE =
      "see in kafka-topics.sh --describe that the broker is in neither the ISR nor the ELR of the partition";

  private Rebuild() {}

  /** The steps, as the end of a sentence. */
  public static String steps(String partition) {
    return "stop its broker, move the directory "
        + partition
        + " out of the log dir, "
        + NOT_ELIGIBLE
        + ", and only then start it again.";
  }
}
