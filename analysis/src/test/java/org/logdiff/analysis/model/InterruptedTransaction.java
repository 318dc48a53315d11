package org.logdiff.analysis.model;

import java.util.SplittableRandom;

/** How the transaction goes on within which a broker is killed. The broker misses its marker. */
public enum InterruptedTransaction {
  COMMITS("a=2 b=2", "commit begin a=3 b=3 commit", "commit"),
  ABORTS_AND_IS_RETRIED("a=2 b=2", "abort begin a=3 b=3 commit", "commit"),

  /** The producer's next COMMIT makes the broker serve the inserts. */
  ABORTS_INSERTS("x=2 y=2", "abort begin own=2 commit", "commit"),

  /** Likewise, and the broker's cleaner removes the committed values. */
  ABORTS_UPDATES("a=2 b=2", "abort begin own=2 commit", "commit"),

  /** The producer's next marker is an ABORT, which hides the tombstone. */
  COMMITS_DELETE("a=-", "commit", "abort"),

  /** The producer writes no more, so the broker's last stable offset is stuck. */
  ABORTS_AND_RETIRES("x=2 y=2", "abort", null),
  COMMITS_AND_RETIRES("a=2 b=2", "commit | a=3 b=3", null);

  private final String records;
  private final String ending;
  private final String nextMarker;

  /**
   * @param nextMarker of the producer's first transaction after the outage; null if there is none
   */
  InterruptedTransaction(String records, String ending, String nextMarker) {
    this.records = records;
    this.ending = ending;
    this.nextMarker = nextMarker;
  }

  /** Another producer inserts, updates and deletes other keys all the time. */
  public Workload workload(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return new Workload() {
      @Override
      public String daily(long nowMs) {
        return "k" + random.nextInt(12) + "=" + (random.nextInt(4) == 0 ? "-" : "v" + nowMs);
      }

      @Override
      public String beforeKill(long nowMs) {
        return (random.nextInt(3) == 0 ? "writer: protocol 1 | " : "")
            + (random.nextBoolean() ? "a=1 b=1" : "writer: begin a=1 b=1 commit")
            + " | writer: begin "
            + records
            + " | "
            + otherWrites(nowMs);
      }

      @Override
      public String afterKill(long nowMs) {
        return otherWrites(nowMs) + " | writer: " + ending;
      }

      @Override
      public String afterReturn() {
        return nextMarker == null ? "" : "writer: begin own=3 " + nextMarker;
      }

      private String otherWrites(long nowMs) {
        return random.nextBoolean() ? "" : daily(nowMs) + " " + daily(nowMs);
      }
    };
  }
}
