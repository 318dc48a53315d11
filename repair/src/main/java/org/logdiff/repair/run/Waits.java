package org.logdiff.repair.run;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

/** Waits for the cluster, and shows how far it has got. */
public record Waits(Operator operator, Outside outside, Duration limit) {
  private static final long FIRST_PAUSE_MS = 50;
  private static final long LONGEST_PAUSE_MS = 5_000;
  private static final long REPORT_INTERVAL_MS = 15_000;

  /** Looks at the cluster, and may stop the run. */
  public interface Condition {
    boolean isReached() throws IOException;
  }

  public void until(String what, Condition condition) throws IOException {
    until(what, condition, () -> "");
  }

  /**
   * @param progress a sentence about the last look
   */
  public void until(String what, Condition condition, Supplier<String> progress)
      throws IOException {
    operator.say("Waiting until " + what + ".");
    long startMs = outside.elapsedMs();
    long reportedMs = 0;
    while (!condition.isReached()) {
      long waitedMs = outside.elapsedMs() - startMs;
      if (waitedMs >= limit.toMillis()) {
        throw new Stop(
            "waited %s seconds (WAIT_SECONDS) until %s. Run this again to wait longer."
                .formatted(limit.toSeconds(), what));
      }
      if (waitedMs - reportedMs >= REPORT_INTERVAL_MS) {
        reportedMs = waitedMs;
        operator.say(
            "  Still waiting after %s seconds. %s"
                .formatted(waitedMs / 1000, progress.get())
                .stripTrailing());
      }
      outside.sleep(Math.clamp(waitedMs / 5, FIRST_PAUSE_MS, LONGEST_PAUSE_MS));
    }
  }
}
