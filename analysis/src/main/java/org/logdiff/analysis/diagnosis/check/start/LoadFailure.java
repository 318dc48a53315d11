package org.logdiff.analysis.diagnosis.check.start;

import java.nio.file.Path;
import org.logdiff.analysis.diagnosis.assess.Hazard;

/**
 * Stands for the exception with which Kafka gives up loading a log. It never leaves this package.
 */
final class LoadFailure extends Exception {
  private final transient Hazard hazard;

  LoadFailure(Hazard.Cause cause, Path path, String seen) {
    super(seen, null, false, false);
    hazard = new Hazard(cause, path, seen);
  }

  Hazard hazard() {
    return hazard;
  }
}
