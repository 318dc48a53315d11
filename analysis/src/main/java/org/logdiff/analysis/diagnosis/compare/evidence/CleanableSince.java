package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerTransaction;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Relates times to offsets, by the clocks of brokers and controllers only: producers' clocks may be
 * days off. No cleaner reaches an offset before its leader epoch began, nor before the transactions
 * that began below it have ended (the open-transaction law). What it then removes stays for {@code
 * delete.retention.ms} more, so the clocks may differ by as much.
 */
final class CleanableSince {
  /** For each time, the lowest offset that no cleaner had reached by then. */
  private final TreeMap<Long, Long> offsets = new TreeMap<>();

  /**
   * @param timesMs all that will be asked about
   * @param events by the same clock
   * @param clockErrorMs by how much that clock can differ from those that date the markers; empty
   *     if that is unknown
   */
  CleanableSince(
      PartitionContext context,
      TransactionLedger ledger,
      Collection<Long> timesMs,
      List<PartitionEvent> events,
      OptionalLong clockErrorMs) {
    timesMs.forEach(timeMs -> offsets.put(timeMs, Long.MAX_VALUE));
    if (offsets.lowerKey(Long.MAX_VALUE) == null) {
      return;
    }
    int epochBefore = -1;
    for (PartitionEvent event : events) {
      if (event.leaderEpoch() > epochBefore && event.kind() != PartitionEvent.Kind.SNAPSHOT) {
        note(context.startOfEpoch(event.leaderEpoch()), event.timestampMs());
      }
      epochBefore = event.leaderEpoch();
    }
    for (ProducerTransaction transaction : ledger.transactions()) {
      TransactionPart last = transaction.parts().get(transaction.parts().size() - 1);
      transaction
          .end()
          .filter(end -> clockErrorMs.isPresent())
          .ifPresent(end ->
              note(
                  isOwnEnd(ledger, last, end) ? last.firstOffset() : end.offset(),
                  end.timestamp() - clockErrorMs.getAsLong()));
    }
    long lowest = Long.MAX_VALUE;
    for (Map.Entry<Long, Long> entry : offsets.descendingMap().entrySet()) {
      lowest = Math.min(lowest, entry.getValue());
      entry.setValue(lowest);
    }
  }

  private static boolean isOwnEnd(
      TransactionLedger ledger, TransactionPart part, TransactionEnd end) {
    return (end.kind().equals(Optional.of(ProducerEvent.Kind.COMMIT))
            && end.producerEpoch() == part.producerEpoch() + 1)
        || ledger.gapsBetween(part.lastOffset(), end.offset(), 1).isEmpty();
  }

  private void note(long offset, long timeMs) {
    Long before = offsets.lowerKey(timeMs);
    if (before != null) {
      offsets.merge(before, offset, Math::min);
    }
  }

  /** The offsets at which the answer of {@link #mayBeReached} changes. */
  LongStream bounds() {
    return offsets.values().stream()
        .mapToLong(Long::longValue)
        .filter(offset -> offset < Long.MAX_VALUE)
        .distinct();
  }

  /** Whether a cleaner can have reached an offset by a time. */
  boolean mayBeReached(long offset, long timeMs) {
    Map.Entry<Long, Long> reached = offsets.ceilingEntry(timeMs);
    return reached == null || offset < reached.getValue();
  }
}
