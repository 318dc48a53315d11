package org.logdiff.analysis.report;

import java.util.List;

/**
 * What consumers of one replica see because of a finding, while it leads.
 *
 * @param isolationLevel {@code read_uncommitted}, {@code read_committed}, or null for both
 * @param replicas those that {@code replica} names, as in "kafka1 and kafka3"; empty for any
 * @param seen the statement as data; null if it is only in words
 */
public record Effect(
    String replica, String isolationLevel, String statement, List<String> replicas, Seen seen) {
  public Effect {
    replicas = List.copyOf(replicas);
  }

  /** Of one replica. */
  public Effect(String replica, String isolationLevel, String statement, Seen seen) {
    this(replica, isolationLevel, statement, List.of(replica), seen);
  }

  /** What consumers get. */
  public enum Kind {
    /** Of a key, at last. */
    NOTHING,
    VALUE,
    TOMBSTONE,
    /** Not the record at the offset, which was committed. */
    RECORD_HIDDEN,
    /** Nothing from the offset on, which is the last stable one. */
    STUCK,
    /**
     * The data of the finding's transaction, or not. With an offset, that happens only when another
     * transaction no longer holds the last stable offset there.
     */
    DATA_SERVED,
    DATA_HIDDEN
  }

  /**
   * @param offset -1 where the kind has none
   * @param isCommitted the transaction's true outcome; null if that is not said
   * @param elsewhere what another replica serves of the key; null if that is not said
   */
  public record Seen(Kind kind, long offset, Boolean isCommitted, Effect elsewhere) {
    public Seen(Kind kind, long offset) {
      this(kind, offset, null, null);
    }
  }
}
