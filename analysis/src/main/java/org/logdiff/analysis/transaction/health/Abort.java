package org.logdiff.analysis.transaction.health;

import java.nio.file.Path;

/**
 * An aborted transaction in one partition, and why it was aborted.
 *
 * @param directory of the partition, in the replica that was read
 * @param cause null if the coordinator's log does not show it
 */
public record Abort(String partition, Path directory, AbortedData data, AbortCause cause) {
  public boolean isTimeout() {
    return cause != null && cause.kind() == AbortCause.Kind.TIMEOUT;
  }
}
