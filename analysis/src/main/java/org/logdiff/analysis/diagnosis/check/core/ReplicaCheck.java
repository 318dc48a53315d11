package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;

/**
 * One check of one replica. Told what a walk comes to, in the order of the log; tells {@link
 * ReplicaFindings} what it has found. What it keeps has a stated bound, or grows with the number of
 * producers only.
 */
public interface ReplicaCheck {

  /** A segment begins. */
  default void segment(int segment) throws IOException {}

  /** The records of the batch told last cannot be read although its checksum holds. */
  default void undecodable(WalkedBatch batch, String trouble) {}

  /** A stretch that is no intact batch. */
  default void span(WalkedSpan span) throws IOException {}

  /** The segment told last ends. */
  default void endOfSegment(WalkedLog state) throws IOException {}

  /**
   * The log ends.
   *
   * @param state the producers' state there
   */
  default void end(WalkedLog state) throws IOException {}
}
