package org.logdiff.analysis.diagnosis.assess;

import java.util.Collection;
import java.util.stream.Collectors;

/**
 * An unlikely event that fits the files too, and that would make an answer about a transaction
 * false. An answer with a proviso is only the most likely one, and every view names the event.
 */
public enum Proviso {
  /** Only a broker without transaction verification takes such data (KAFKA-12671). */
  LATE_DATA("the data arrived outside a transaction"),
  CLOCKS_APART("the clocks differ by more than a second"),
  CLOCK_JUMP("the coordinator's clock has jumped ahead"),
  OLDER_COORDINATOR_LOG("__transaction_state was copied before the data was written"),
  /** The end of a log does not show when it was copied, because the partition may be idle. */
  OLDER_PARTITION("the partition was copied long before its broker's metadata log"),
  /** The cleaner can merge a segment into one that was already copied. */
  SKIPPED_SEGMENT("the copy has skipped the segment with the marker"),
  WRITTEN_BY_HAND("an operator has written the marker"),
  DELETED_TOPIC("the skip was in a deleted topic of the same name");

  private final String event;

  Proviso(String event) {
    this.event = event;
  }

  /** The end of a sentence, from its comma on; empty without a proviso. */
  public static String unless(Collection<Proviso> provisos) {
    return provisos.isEmpty()
        ? ""
        : provisos.stream()
            .sorted()
            .map(each -> each.event)
            .collect(Collectors.joining(", or ", ", unless ", ""));
  }
}
