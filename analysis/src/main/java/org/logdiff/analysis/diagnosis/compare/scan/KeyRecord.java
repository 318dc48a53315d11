package org.logdiff.analysis.diagnosis.compare.scan;

/**
 * One record of a key under suspicion.
 *
 * @param mask replicas that have it
 * @param producerId -1 for none
 * @param sequence -1 for none
 * @param contentHash of the value, the leader epoch and the place within the batch
 */
public record KeyRecord(
    long offset,
    int mask,
    boolean isTombstone,
    boolean isTransactional,
    long batchBaseOffset,
    long producerId,
    short producerEpoch,
    int sequence,
    long timestamp,
    long contentHash) {

  public boolean isOn(int replica) {
    return (mask & 1 << replica) != 0;
  }

  /** Whether both are one record but for the base offset, which no checksum covers. */
  boolean isSameAs(KeyRecord other) {
    return contentHash == other.contentHash
        && timestamp == other.timestamp
        && producerId == other.producerId
        && producerEpoch == other.producerEpoch
        && sequence == other.sequence
        && (sequence >= 0 || timestamp >= 0);
  }
}
