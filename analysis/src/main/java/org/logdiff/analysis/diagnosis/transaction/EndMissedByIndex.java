package org.logdiff.analysis.diagnosis.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.format.index.AbortedTxn;

/**
 * A marker that a replica has missed, as its own transaction index shows. An entry there reaches
 * from data before that marker to an ABORT after it, which cannot happen if the marker has ended
 * the data. No replica has any of the data left (docs/internals/semantics.md, section 6).
 *
 * @param replica number of the replica
 * @param firstOffset of the data, by the entry
 * @param endOffset of the end that others have, in full or emptied
 * @param kind of that end; empty if it is emptied everywhere
 * @param abortOffset of the ABORT that ended the data there instead
 */
public record EndMissedByIndex(
    int replica,
    long producerId,
    long firstOffset,
    long endOffset,
    Optional<ProducerEvent.Kind> kind,
    long abortOffset) {

  /**
   * Finds them.
   *
   * @param indexes per replica: the entries of its transaction indexes
   * @param events of all replicas
   */
  public static List<EndMissedByIndex> find(
      List<List<AbortedTxn>> indexes, List<ReplicaRange> ranges, EventsByProducer events) {
    List<EndMissedByIndex> missed = new ArrayList<>();
    for (int r = 0; r < indexes.size(); r++) {
      for (AbortedTxn entry : indexes.get(r)) {
        of(r, entry, ranges.get(r), events.of(entry.producerId())).ifPresent(missed::add);
      }
    }
    return missed;
  }

  /** The first such end of an entry; what comes before data that is left is that data's affair. */
  private static Optional<EndMissedByIndex> of(
      int r, AbortedTxn entry, ReplicaRange range, EventsByProducer.OfProducer events) {
    Optional<EndMissedByIndex> missed = Optional.empty();
    for (int i = events.firstAbove(entry.firstOffset() - 1); i < events.size(); i++) {
      ProducerEvent event = events.get(i);
      if (event.firstOffset() >= entry.lastOffset()) {
        break;
      }
      boolean isSameEnd = missed.isPresent() && missed.get().endOffset() == event.firstOffset();
      if (missed.isPresent() && !isSameEnd) {
        break;
      }
      if (event.kind() == ProducerEvent.Kind.DATA || !range.covers(event.firstOffset())) {
        return Optional.empty();
      }
      if (event.kind().isEnd() || (event.kind() == ProducerEvent.Kind.GRAVESTONE && !isSameEnd)) {
        missed =
            Optional.of(
                new EndMissedByIndex(
                    r,
                    entry.producerId(),
                    entry.firstOffset(),
                    event.firstOffset(),
                    event.kind().isEnd() ? Optional.of(event.kind()) : Optional.empty(),
                    entry.lastOffset()));
      }
    }
    return missed;
  }

  /** Whether a committed transaction was taken for aborted. */
  public boolean isCommit() {
    return kind.filter(k -> k == ProducerEvent.Kind.COMMIT).isPresent();
  }
}
