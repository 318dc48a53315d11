package org.logdiff.analysis.diagnosis.transaction;

import java.util.List;
import java.util.Optional;

/**
 * The end of a transaction, on all replicas together: a marker, or what is left of it.
 *
 * @param kind empty if only gravestones are left; there without any holder of the full marker, if
 *     only a segment that awaits deletion has it
 * @param fullMask replicas that have the full marker
 * @param gravestoneMask replicas that have an empty control batch there
 */
public record TransactionEnd(
    long offset,
    short producerEpoch,
    Optional<ProducerEvent.Kind> kind,
    int fullMask,
    int gravestoneMask,
    long timestamp) {

  /** Joins the events of one producer that have the offset of the event at an index. */
  static TransactionEnd at(List<ProducerEvent> events, int start) {
    ProducerEvent first = events.get(start);
    Optional<ProducerEvent.Kind> kind = Optional.empty();
    int full = 0;
    int gravestones = 0;
    for (int i = start;
        i < events.size() && events.get(i).firstOffset() == first.firstOffset();
        i++) {
      if (events.get(i).kind().isEnd()) {
        kind = Optional.of(events.get(i).kind());
        full |= events.get(i).mask();
      } else {
        gravestones |= events.get(i).mask();
      }
    }
    return new TransactionEnd(
        first.firstOffset(), first.producerEpoch(), kind, full, gravestones, first.lastTimestamp());
  }

  /** Whether only a segment that awaits deletion still has the marker. */
  public boolean isInDeletedOnly() {
    return kind.isPresent() && fullMask == 0;
  }
}
