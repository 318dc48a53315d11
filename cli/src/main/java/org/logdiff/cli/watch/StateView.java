package org.logdiff.cli.watch;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.logdiff.live.Scope;
import org.logdiff.live.state.ClusterState;
import org.logdiff.live.state.FollowUps;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StateSummary;
import picocli.CommandLine.ParameterException;

/** What the state file says of the watched partitions at one time. */
record StateView(StateSummary summary, FollowUps followUps) {
  /**
   * @param known reads the fingerprints of {@code --known} again
   */
  record Source(StateFile file, Scope scope, long maxAgeMs, Supplier<Set<String>> known) {
    /**
     * Empty if there is no file yet. {@link FollowUps#of} explains the times.
     *
     * @throws IOException if the file is refused
     */
    Optional<StateView> read(long nowMs, long seenSinceMs, long repeatBeforeMs) throws IOException {
      Optional<ClusterState> content = file.read();
      Set<String> muted = muted();
      return content.map(
          state ->
              new StateView(
                  StateSummary.of(state, scope, maxAgeMs, muted, nowMs),
                  FollowUps.of(state, scope, muted, seenSinceMs, repeatBeforeMs)));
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
