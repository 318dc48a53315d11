package org.logdiff.analysis.evidence.replica.intake;

import java.nio.file.Path;

/**
 * A directory of a broker.
 *
 * @param path as it was given, or below what was given
 */
record BrokerDirectory(Path path, Kind kind) {
  enum Kind {
    LOG_DIR,
    PARTITION,
    /** Whoever reads it will say what is wrong with it, or what it is. */
    UNKNOWN
  }
}
