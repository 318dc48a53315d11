package org.logdiff.cli.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Remembers enough of a run to report its failure to monitoring: the last complaints, and the exit
 * status with which the monitoring files were written. A signal handler reads it too.
 */
public final class RunLog {
  private static final int MOST_COMPLAINTS = 10;

  private final Deque<String> complaints = new ArrayDeque<>();
  private Integer monitoredStatus;

  /** Notes a reason why the run may fail. */
  public synchronized void complained(String message) {
    if (complaints.size() == MOST_COMPLAINTS) {
      complaints.removeFirst();
    }
    complaints.addLast(message);
  }

  /** The last complaints, oldest first. */
  public synchronized List<String> complaints() {
    return List.copyOf(complaints);
  }

  /** Notes that the command has written its result for monitoring, with this exit status. */
  public synchronized void monitored(int exitStatus) {
    monitoredStatus = exitStatus;
  }

  /** Whether the monitoring files have this exit status already. */
  public synchronized boolean isMonitored(int exitStatus) {
    return monitoredStatus != null && monitoredStatus == exitStatus;
  }

  /** Whether the command has written a result for monitoring, with whatever status. */
  public synchronized boolean isMonitored() {
    return monitoredStatus != null;
  }
}
