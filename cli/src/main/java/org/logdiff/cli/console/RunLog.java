package org.logdiff.cli.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Remembers enough of a run to report its failure to monitoring: the last complaints, and the exit
 * status with which the monitoring files were written. A signal handler reads it too.
 */
public final class RunLog {
  private static final int MOST_COMPLAINTS = 10;

  private final Deque<String> complaints = new ArrayDeque<>();
  private Integer monitoredStatus;
  private Object answer;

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

  /** Keeps the run's answer as data, for a caller in this process. */
  public synchronized void answered(Object value) {
    answer = value;
  }

  /** Empty if the run has failed, or has an answer of another type. */
  public synchronized <T> Optional<T> answer(Class<T> type) {
    return Optional.ofNullable(answer).filter(type::isInstance).map(type::cast);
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
