package org.logdiff.analysis.model;

/**
 * A record of {@code __transaction_state}.
 *
 * @param transactionalId the producer's name in the history
 * @param topic whose partition 0 the transaction has written to; empty if the record names none
 * @param startMs of the transaction; -1 for none
 * @param clientTransactionVersion 0 or 2
 */
public record CoordinatorNote(
    long offset,
    long atMs,
    String transactionalId,
    long producerId,
    short producerEpoch,
    State state,
    String topic,
    long startMs,
    int clientTransactionVersion) {

  /** The transaction.timeout.ms of all producers: the Java client's default. */
  public static final int TIMEOUT_MS = 60_000;

  /** In the order of their ids in {@code TransactionState}. */
  public enum State {
    EMPTY,
    ONGOING,
    PREPARE_COMMIT,
    PREPARE_ABORT,
    COMPLETE_COMMIT,
    COMPLETE_ABORT
  }
}
