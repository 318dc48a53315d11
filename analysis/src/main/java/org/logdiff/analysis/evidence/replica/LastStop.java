package org.logdiff.analysis.evidence.replica;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * How a broker stopped, which decides what it does with a log when it starts. Source: {@code
 * LogLoader.recoverLog}, Kafka 4.4.0.
 *
 * @param wasClean whether its log dir has the clean shutdown marker; empty if the log dir is not
 *     known
 * @param recoveryPoint below it the log was flushed; empty without an entry, which a broker takes
 *     for 0
 */
public record LastStop(Optional<Boolean> wasClean, OptionalLong recoveryPoint, BrokerCopy copy) {
  /** Without the files at the top of the log dir. */
  public static LastStop unknown(BrokerCopy.Reason reason) {
    return new LastStop(Optional.empty(), OptionalLong.empty(), BrokerCopy.because(reason));
  }

  /** False too if the log dir is not known. */
  public boolean isKnownClean() {
    return wasClean.orElse(false);
  }

  /**
   * The log end offset at which the broker has closed the log. A clean shutdown stores that offset
   * as the recovery point ({@code LogManager.shutdown}, Kafka 4.4.0). Empty after any other stop.
   */
  public OptionalLong closedAtOffset() {
    return isKnownClean() ? recoveryPoint : OptionalLong.empty();
  }

  public boolean hasClosedAt(long offset) {
    return closedAtOffset().equals(OptionalLong.of(offset));
  }
}
