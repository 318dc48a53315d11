package org.logdiff.live.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.format.TopicPartition;

/**
 * A long run's view of a state file that other runs change meanwhile. A large file takes seconds to
 * rewrite, so changes are collected until the run has worked ten times as long as the last access
 * took. Serves several threads.
 */
public final class SharedState implements ObservedHistory.Source {
  private static final int WORK_PER_ACCESS = 10;
  private static final long PAUSE_AFTER_FAILURE_NANOS = 10_000_000_000L;

  private final StateFile file;
  private final String clusterId;
  private final List<Consumer<ClusterState>> pending = new ArrayList<>();
  private final LongSupplier nanos;
  private ClusterState state;
  private long nextWriteNanos;
  private long nextReadNanos;

  private SharedState(StateFile file, String clusterId, LongSupplier nanos) {
    this.file = file;
    this.clusterId = clusterId;
    this.nanos = nanos;
  }

  /**
   * Makes a first change to the file.
   *
   * @throws IOException if the file is refused or cannot be written
   */
  static SharedState after(
      Consumer<ClusterState> change, String clusterId, StateFile file, LongSupplier nanos)
      throws IOException {
    SharedState shared = new SharedState(file, clusterId, nanos);
    shared.changeNow(change);
    return shared;
  }

  /** As of the last access to the file, with this run's changes since. */
  synchronized ClusterState state() {
    return state;
  }

  synchronized void changeNow(Consumer<ClusterState> change) throws IOException {
    pending.add(change);
    write();
  }

  synchronized void changeSoon(Consumer<ClusterState> change) throws IOException {
    pending.add(change);
    if (isDue(nextWriteNanos)) {
      write();
    } else {
      change.accept(state);
    }
  }

  private void write() throws IOException {
    long startNanos = nanos.getAsLong();
    try {
      state = file.update(clusterId, this::applyPending);
      pending.clear();
    } finally {
      nextWriteNanos = nextAfter(startNanos);
      nextReadNanos = nextWriteNanos;
    }
  }

  private void applyPending(ClusterState fresh) {
    pending.forEach(change -> change.accept(fresh));
  }

  private boolean isDue(long dueNanos) {
    return nanos.getAsLong() - dueNanos >= 0;
  }

  private long nextAfter(long startNanos) {
    long nowNanos = nanos.getAsLong();
    return nowNanos + WORK_PER_ACCESS * (nowNanos - startNanos);
  }

  /** With what other runs have observed since this one began. It only reads, and takes no lock. */
  @Override
  public synchronized Optional<ObservedHistory> of(TopicPartition partition) {
    if (isDue(nextReadNanos)) {
      long startNanos = nanos.getAsLong();
      try {
        ClusterState fresh = file.read(clusterId);
        applyPending(fresh);
        state = fresh;
        nextReadNanos = nextAfter(startNanos);
      } catch (IOException e) {
        // The older history is still true, and the run's next change reports the problem.
        nextReadNanos = nextAfter(startNanos) + PAUSE_AFTER_FAILURE_NANOS;
      }
    }
    return state.of(partition).map(PartitionState::history);
  }
}
