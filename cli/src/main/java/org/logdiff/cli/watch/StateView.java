package org.logdiff.cli.watch;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.logdiff.live.Scope;
import org.logdiff.live.state.ClusterState;
import org.logdiff.live.state.ErrorHistory;
import org.logdiff.live.state.FollowUps;
import org.logdiff.live.state.ReplicaCounts;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StateSchedule;
import org.logdiff.live.state.StateSummary;
import picocli.CommandLine.ParameterException;

/** What the state file says of the watched partitions at one time. */
record StateView(
    StateSummary summary,
    ReplicaCounts replicas,
    List<ErrorHistory.Ended> endedErrors,
    FollowUps followUps) {
  /**
   * @param known reads the fingerprints of {@code --known} again
   */
  record Source(
      StateFile file, Scope scope, StateSchedule.Limits limits, Supplier<Set<String>> known) {
    /**
     * Empty if there is no file yet.
     *
     * @throws IOException if the file is refused
     */
    Optional<StateView> read(long nowMs, FollowUps.Times times) throws IOException {
      Optional<ClusterState> content = file.read();
      Set<String> muted = muted();
      return content.map(state -> {
        StateSummary summary = StateSummary.of(state, scope, limits.maxAgeMs(), muted, nowMs);
        return new StateView(
            summary,
            ReplicaCounts.of(state, summary),
            state.endedErrors(),
            FollowUps.of(state, scope, muted, times));
      });
    }

    private Set<String> muted() {
      try {
        return known.get();
      } catch (ParameterException e) {
        return Set.of(); // the observation fails for the same reason, and says so
      }
    }
  }
}
