package org.logdiff.analysis.diagnosis.transaction;

import java.util.List;
import java.util.Optional;

/**
 * Data of a producer that certainly belongs to one transaction: no end can hide within. Under the
 * older protocol, which keeps epochs, a gap inside what looks like one transaction can hide an end;
 * then there are several parts, and each may have had an outcome of its own.
 *
 * <p>If the epoch rises after the data of one epoch, that data counts as one transaction. But
 * fencing raises the epoch too, so under an unknown protocol the lost marker may have been anywhere
 * after the replica's own data. If a later part has certainly lost a marker of unknown kind, that
 * also explains the keys of the earlier parts.
 *
 * @param outcome as the replicas together, or the coordinator, prove it
 * @param proof why; null without one
 * @param decision the coordinator's: what proves the outcome, or, if the outcome is unproven, a
 *     hint that rests on clocks
 * @param nextOffset of the producer's next batch of any kind, on any replica; MAX_VALUE for none
 * @param holders replicas that have any of its data, even emptied
 */
public record TransactionPart(
    long producerId,
    short producerEpoch,
    List<DataRange> data,
    Outcomes.Outcome outcome,
    String proof,
    Optional<CoordinatorWord.Decision> decision,
    long nextOffset,
    int holders) {
  public TransactionPart {
    data = List.copyOf(data);
  }

  public TransactionPart(
      long producerId,
      short producerEpoch,
      List<DataRange> data,
      Outcomes.Outcome outcome,
      String proof,
      Optional<CoordinatorWord.Decision> decision,
      long nextOffset) {
    this(
        producerId,
        producerEpoch,
        data,
        outcome,
        proof,
        decision,
        nextOffset,
        DataRange.holders(data));
  }

  /** By what tells the parts of one ledger apart, which makes them anew when asked. */
  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof TransactionPart part
            && producerId == part.producerId
            && producerEpoch == part.producerEpoch
            && nextOffset == part.nextOffset
            && data.equals(part.data));
  }

  /** Of what no two parts share: parts are keys of large maps, and their data may be long. */
  @Override
  public int hashCode() {
    return 31 * Long.hashCode(producerId) + Long.hashCode(firstOffset());
  }

  public long firstOffset() {
    return data.get(0).firstOffset();
  }

  public long lastOffset() {
    return data.get(data.size() - 1).lastOffset();
  }

  public CoordinatorWord.Question question() {
    return new CoordinatorWord.Question(
        producerId, producerEpoch, data.get(data.size() - 1).lastTimestamp());
  }

  /** First offset of the data that a replica has, even emptied; MAX_VALUE if it has none. */
  public long firstOffsetOn(int replica) {
    return data.stream()
        .filter(range -> (range.mask() & 1 << replica) != 0)
        .mapToLong(DataRange::firstOffset)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Last offset of the data that a replica has, even emptied; -1 if it has none. */
  public long lastOffsetOn(int replica) {
    return data.stream()
        .filter(range -> (range.mask() & 1 << replica) != 0)
        .mapToLong(DataRange::lastOffset)
        .max()
        .orElse(-1);
  }
}
