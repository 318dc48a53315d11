package org.logdiff.analysis.command.start;

import java.util.List;
import java.util.function.Function;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.Finding;

/** Follows the long steps of {@link Starts}. */
public interface StartListener {
  /** Runs a step that reads records, and shows its progress meanwhile. */
  <T> T during(Function<Progress, T> step);

  /**
   * Called before each long step, if the start of a broker is already known to do harm.
   *
   * @param errors of that broker
   * @param bytesToRead of the logs that are still to be read
   */
  void harmFound(String broker, List<Finding> errors, long bytesToRead);
}
