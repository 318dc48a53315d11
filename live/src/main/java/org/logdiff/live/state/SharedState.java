package org.logdiff.live.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.logdiff.analysis.fetched.ObservedHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.Observation;

/**
 * A long run's view of a state file that other runs change meanwhile. A large file takes seconds to
 * rewrite, so changes are collected until the run has worked ten times as long as the last access
 * took. Serves several threads.
 */
public final class SharedState implements ObservedHistory.Source {
  private static final int WORK_PER_ACCESS = 10;

  private final StateFile file;
  private final String clusterId;
  private final List<Consumer<ClusterState>> pending = new ArrayList<>();
  private ClusterState state;
  private long nextAccessNanos;

  private SharedState(StateFile file, String clusterId) {
    this.file = file;
    this.clusterId = clusterId;
  }

  /**
   * Adds an observation to the file.
   *
   * @throws IOException if the file is refused or cannot be written
   */
  public static SharedState after(Observation observation, StateFile file) throws IOException {
    SharedState shared = new SharedState(file, observation.clusterId());
    shared.changeNow(state -> state.add(observation));
    return shared;
  }

  /** As of the last access to the file. */
  synchronized ClusterState state() {
    return state;
  }

  synchronized void changeNow(Consumer<ClusterState> change) throws IOException {
    pending.add(change);
    write();
  }

  synchronized void changeSoon(Consumer<ClusterState> change) throws IOException {
    pending.add(change);
    if (isAccessDue()) {
      write();
    }
  }

  private void write() throws IOException {
    long startNanos = System.nanoTime();
    state = file.update(clusterId, fresh -> pending.forEach(change -> change.accept(fresh)));
    pending.clear();
    accessed(startNanos);
  }

  private boolean isAccessDue() {
    return System.nanoTime() - nextAccessNanos >= 0;
  }

  private void accessed(long startNanos) {
    long nowNanos = System.nanoTime();
    nextAccessNanos = nowNanos + WORK_PER_ACCESS * (nowNanos - startNanos);
  }

  /** With what other runs have observed since this one began. */
  @Override
  public synchronized Optional<ObservedHistory> of(TopicPartition partition) {
    if (isAccessDue()) {
      try {
        write();
      } catch (IOException e) {
        // The older history is still true, and the run's next change reports the problem.
        return state.of(partition).map(PartitionState::history);
      }
    }
    return state.of(partition).map(PartitionState::history);
  }
}
