package org.logdiff.analysis.report;

/**
 * One node's metadata log.
 *
 * @param isVoter null if nothing says
 * @param isLatest by epoch, then log end; a log that was begun anew never is
 * @param canBeElected null if that turns on voters that were not given
 */
public record MetadataCopy(
    String name,
    int nodeId,
    Boolean isVoter,
    int lastEpoch,
    long logStartOffset,
    long logEndOffset,
    boolean isLatest,
    Boolean canBeElected,
    Joining joining) {

  /** What becomes of a node's metadata log once the quorum has a leader. */
  public enum Joining {
    LEADS("can be elected"),
    FOLLOWS("follows the leader"),
    TRUNCATES("truncates its metadata log to follow the leader"),
    MIXES_HISTORIES("keeps a part of its metadata log, and appends the leader's other history"),
    FAILS("exits when it joins the leader"),
    UNKNOWN("no leader can be elected among these"),
    HANGS(
        "hangs at startup until the leader's epoch has reached its own, and then exits or truncates");

    private final String words;

    Joining(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }
  }
}
