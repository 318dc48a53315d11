package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;

/**
 * One check of one replica. The walk calls it in the order of the log, and it reports to {@link
 * ReplicaFindings}. Its memory has a stated bound, or grows only with the number of producers.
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
