package org.logdiff.analysis.diagnosis.cleaner;

/**
 * What one replica's own files say about an offset.
 *
 * @param type {@code UNKNOWN} if the replica has no record there
 * @param transactionalProducerId of the batch that covers the offset; null outside a transaction
 */
public record Forecast(RecordType type, Long transactionalProducerId, OffsetRuling ruling) {
  public boolean isPresent() {
    return type != RecordType.UNKNOWN;
  }

  /** The same in a segment that retention deletes. */
  public Forecast expired() {
    return isPresent() ? new Forecast(type, transactionalProducerId, ruling.expired()) : this;
  }
}
