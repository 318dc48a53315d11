package org.logdiff.analysis.report;

import java.util.List;

/**
 * What consumers of one replica see because of a finding, while it leads.
 *
 * @param isolationLevel {@code read_uncommitted}, {@code read_committed}, or null for both
 */
public record Effect(String replica, String isolationLevel, String statement) {
  /** The replicas that {@link #replica} names, as in "kafka1 and kafka3"; empty for any. */
  public List<String> replicas() {
    return replica == null ? List.of() : List.of(replica.split(", | and "));
  }
}
