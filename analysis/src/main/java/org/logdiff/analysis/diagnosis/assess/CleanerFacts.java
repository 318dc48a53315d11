package org.logdiff.analysis.diagnosis.assess;

/** What holds a stalled cleaner up. */
public record CleanerFacts(boolean waitsForTransaction, Obstacle obstacle) {
  static final CleanerFacts NONE = new CleanerFacts(false, Obstacle.NONE);

  public enum Obstacle {
    NONE,
    DAMAGED_BATCH,
    /** A batch that was too large for the cleaner up to Kafka 1.1. */
    LARGE_BATCH
  }
}
